import test from 'ava';
import type {Category, Status} from '../../../src/judge/checks/check.types.ts';
import type {CheckResult} from '../../../src/judge/scoring/result.types.ts';
import {calculateScore} from '../../../src/judge/scoring/score.ts';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import type {Finding} from '../../../src/judge/scoring/findings/schema.ts';
import {findingsOfChecks, madeUpFinding} from '../../_support/findings.ts';
import {sumBy} from 'es-toolkit/math';
import {findById} from '../../../src/core/named-items.ts';

// Nothing can fail in it, so the checks are all that there is to find.
const network = loadNetwork(
	'{schemaVersion: 1, name: a, title: A, servers: {a: {interfaces: {eth0: {address: 10.0.0.1/24}}}}, stack: {preset: none}}',
	'a.yaml',
);

const scoreChecks = (checks: readonly CheckResult[]) =>
	calculateScore({findings: findingsOfChecks(network, checks), checks, answers: {}});

const scoreFindings = (...findings: readonly Finding[]) =>
	calculateScore({findings, checks: [], answers: {}});

const weighing = (state: Finding['state'], weight: number, more: Partial<Finding> = {}): Finding =>
	madeUpFinding(state, {weight, ...more});

test('a better verdict always has the better score', t => {
	const score = (finding: Finding): number => scoreFindings(finding).score;
	t.true(score(weighing('blocks', 0)) < score(weighing('blocks', 1e9, {unanswered: true})));
	t.true(score(weighing('blocks', 0, {unanswered: true})) < score(weighing('to-decide', 1e9)));
});

test('what is accepted or only noted leaves a design ready, and still costs of its score', t => {
	const scored = scoreFindings(weighing('accepted', 2), weighing('note', 1));
	// A weight of three is halfway down the band from 100 to 70.
	t.like(scored, {verdict: 'ready', score: 85, findings: [{scoreCost: 10}, {scoreCost: 5}]});
});

test('the finding that blocks bears the fall to its band', t => {
	const scored = scoreFindings(weighing('blocks', 0), weighing('to-decide', 3));
	t.like(scored, {score: 49 / 2, findings: [{scoreCost: 100 - 49}, {scoreCost: 49 / 2}]});
});

test('an open question costs at least one point', t => {
	t.is(scoreFindings(weighing('note', 0)).score, 100);
	t.is(scoreFindings(weighing('note', 0, {unanswered: true})).score, 99);
	t.is(scoreFindings(weighing('to-decide', 0)).score, 99);
});

test('a check without an answer weighs as much as its failure', t => {
	for (const gate of [true, false]) {
		const [failed, open] = (['fail', 'unknown'] as const).map(
			status =>
				findById(findingsOfChecks(network, [check('quorum', status, {gate})]), `quorum-${status}`)
					?.weight,
		);
		t.is(failed, gate ? 2 : 0.5);
		t.is(open, failed);
	}
});

test('a failed gate makes the design not ready, however high the score is', t => {
	const scored = scoreChecks([
		check('split-brain', 'fail', {gate: true, reason: 'Two halves were quorate.'}),
		...many('quorum', 'pass'),
		...many('latency', 'pass'),
	]);
	t.is(scored.verdict, 'not-ready');
	t.is(scored.reasons[0], 'Two halves were quorate.');
});

test('an unknown gate is inconclusive, and never counts as a pass', t => {
	const scored = scoreChecks([
		check('quorum', 'unknown', {gate: true}),
		check('quorum', 'pass', {gate: true}),
	]);
	t.is(scored.verdict, 'inconclusive');
	t.is(scored.categories.find(({category}) => category === 'quorum')?.score, 50);
});

test('a failed gate outranks an unknown one, whose answer nobody waits for any more', t => {
	const checks = [
		check('latency', 'unknown', {gate: true, reason: 'unknown gate'}),
		check('latency', 'fail', {gate: false, reason: 'failed advice'}),
		check('quorum', 'fail', {gate: true, reason: 'failed gate'}),
	];
	const scored = scoreChecks(checks);
	t.is(scored.verdict, 'not-ready');
	t.deepEqual(scored.reasons, ['failed gate', 'failed advice']);
});

test('what fails outside the gates leaves a design ready with risks', t => {
	const scored = scoreChecks([
		check('quorum', 'pass', {gate: true}),
		check('configuration', 'fail', {gate: false}),
	]);
	t.is(scored.verdict, 'ready-with-risks');
});

test('without a gate that applies nothing was shown', t => {
	t.is(scoreChecks([]).verdict, 'inconclusive');
	t.is(scoreChecks([check('quorum', 'not-applicable', {gate: true})]).verdict, 'inconclusive');
	t.is(scoreChecks([check('latency', 'pass', {gate: false})]).verdict, 'inconclusive');
});

test('a category in which nothing applied has no score', t => {
	const scored = scoreChecks([
		check('quorum', 'pass', {gate: true}),
		check('quorum', 'fail', {gate: false}),
		check('latency', 'pass', {gate: true}),
		check('storage', 'not-applicable', {gate: true}),
	]);
	t.is(scored.categories.find(({category}) => category === 'storage')?.score, null);
	t.is(scored.categories.find(({category}) => category === 'quorum')?.status, 'fail');
});

test('the weights add up to one hundred and name every category once', t => {
	const {categories} = scoreChecks([]);
	t.is(
		sumBy(categories, ({weight}) => weight),
		100,
	);
	t.is(new Set(categories.map(entry => entry.category)).size, 8);
});

function check(
	category: Category,
	status: Status,
	{gate, reason = status}: {gate: boolean; reason?: string},
): CheckResult {
	return {
		id: `${category}-${status}` as CheckResult['id'],
		title: category,
		category,
		gate,
		source: 'this test',
		status,
		evidence: 'simulated',
		reason,
		remedy: null,
		values: {},
	};
}

function many(category: Category, status: Status): readonly CheckResult[] {
	return Array.from({length: 9}, () => check(category, status, {gate: true}));
}

test('without a failure or an open question the gates give the reasons', t => {
	const scored = scoreChecks([
		check('quorum', 'pass', {gate: true, reason: 'first gate'}),
		check('latency', 'pass', {gate: false, reason: 'no gate'}),
		check('storage', 'not-applicable', {gate: true, reason: 'does not apply'}),
		check('latency', 'pass', {gate: true, reason: 'second gate'}),
	]);
	t.is(scored.verdict, 'ready');
	t.deepEqual(scored.reasons, ['first gate', 'second gate']);
	t.deepEqual(scoreChecks([check('latency', 'pass', {gate: false})]).reasons, [
		'No mandatory check applies to this design.',
	]);
});

test('other failures come before other open questions, gates before both', t => {
	const scored = scoreChecks([
		check('latency', 'unknown', {gate: false, reason: 'open question'}),
		check('latency', 'fail', {gate: false, reason: 'failure'}),
		check('quorum', 'pass', {gate: true, reason: 'passed'}),
		check('quorum', 'unknown', {gate: true, reason: 'open gate'}),
	]);
	t.deepEqual(scored.reasons, ['open gate', 'failure', 'open question']);
});

test('a category’s score is the share that passed, and nothing at all scores nothing', t => {
	const categoryOf = (checks: readonly CheckResult[]) =>
		scoreChecks(checks).categories.find(({category}) => category === 'quorum');
	const two = [check('quorum', 'pass', {gate: true}), check('quorum', 'unknown', {gate: true})];
	// One of three, to one decimal.
	t.like(categoryOf([...two, check('quorum', 'fail', {gate: true})]), {
		score: Math.round((1000 * 1) / 3) / 10,
		status: 'fail',
	});
	t.like(categoryOf(two), {score: 50, status: 'unknown'});
	t.like(categoryOf(two.slice(0, 1)), {score: 100, status: 'pass'});
	t.like(categoryOf([]), {score: null, status: 'not-applicable'});
	t.like(categoryOf([check('quorum', 'fail', {gate: true})]), {score: 0});
});
