/** A pipeline, `compare` and `advise` agree on what got worse, and a pull request can accept exactly that. */
import test from 'ava';
import {advise} from '../../src/app/advise/advise.ts';
import {compareWithBaseline, decideByBaseline} from '../../src/app/compare/baseline.ts';
import {asWritten} from '../../src/app/compare/improve.ts';
import {rankOffers} from '../../src/app/compare/rank.ts';
import {otherSide} from '../../src/report/comparison/differing-findings.ts';
import {rankDesigns} from '../_support/ranked.ts';
import {findShippedScenario} from '../../src/engines/scenario/suite.ts';
import {conclusionOf} from '../../src/report/comparison/conclusion.ts';
import {github} from '../../src/report/formats/github.ts';
import {html} from '../../src/report/formats/html.ts';
import {junit} from '../../src/report/formats/junit.ts';
import {markdown} from '../../src/report/formats/markdown.ts';
import {sarif} from '../../src/report/formats/sarif.ts';
import {ACTIVE_BACKUP_OFFICE, LACP_OFFICE} from '../_support/office.ts';
import {
	accepting,
	edited,
	forecast,
	gate,
	HARMFUL_EDITS,
	HARMLESS_EDITS,
	TARGET_BRANCH,
} from '../_support/pull-requests.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

async function provenGate(before: string, after: string, options = {}) {
	const earlier = await proveWithoutAdvice(before, options);
	const proof = await proveWithoutAdvice(after, options);
	return (await compareWithBaseline(proof, {baseline: earlier.result, earlier}, options)).result
		.pipeline;
}

const CHEAPER = ['700 EUR', '600 EUR'] as const;

for (const [name, edits] of Object.entries(HARMFUL_EDITS)) {
	const after = edited(TARGET_BRANCH, ...edits, CHEAPER);

	test(`${name} stops a pipeline, and wins by a lower price only with its drawback named`, t => {
		t.not(gate(TARGET_BRANCH, after).exitCode, 0);
		const [first, second] = [forecast(TARGET_BRANCH), forecast(after)];
		const ranked = rankDesigns([first, second]);
		t.true(
			ranked.better !== 1 ||
				/But .* only if you cannot accept that/.test(conclusionOf(ranked).reasons),
		);
		t.is(
			rankDesigns([second, first]).better,
			ranked.better === null ? null : otherSide(ranked.better),
		);
		const barelyCheaper = forecast(after.replace(CHEAPER[1], '690 EUR'));
		t.not(rankDesigns([first, barelyCheaper]).better, 1);
	});

	test(`${name} passes with its one printed line, but not with an old one`, t => {
		const {acceptable = [], causes} = gate(TARGET_BRANCH, after);
		t.like(gate(TARGET_BRANCH, accepting(after, acceptable)), {exitCode: 0, unusedEntries: []});
		t.is(causes?.length, 1);
		const later = gate(accepting(TARGET_BRANCH, acceptable), accepting(after, acceptable));
		t.not(later.exitCode, 0);
		t.deepEqual(
			later.unusedEntries,
			acceptable.map(id => ({id, isInBaseline: true})),
		);
	});
}

for (const [name, edits] of Object.entries(HARMLESS_EDITS)) {
	test(`${name} passes a pipeline for every purpose, and is not the worse design`, t => {
		for (const purpose of ['company-ha', 'home-ha', 'home']) {
			const before = edited(TARGET_BRANCH, ['company-ha', purpose]);
			const after = edited(before, ...edits, CHEAPER);
			t.deepEqual(gate(before, after).blockers, [], purpose);
			t.not(rankDesigns([forecast(before), forecast(after)]).better, 0, purpose);
		}
	});
}

test('of any two edits, the cheaper wins without a drawback only if a pipeline would take it for the other', t => {
	const designs = Object.values({...HARMFUL_EDITS, ...HARMLESS_EDITS}).map((edits, index) =>
		forecast(edited(TARGET_BRANCH, ...edits, ['700 EUR', `${500 + index} EUR`])),
	);
	const claims = designs.flatMap(earlier =>
		designs.flatMap(changed => {
			const {better, advantages, needs} = rankDesigns([earlier, changed]);
			const isClaimed =
				better === 1 &&
				needs[1].length === 0 &&
				advantages[0].every(({weight}) => weight === 'speed');
			return isClaimed
				? decideByBaseline(changed, {baseline: earlier.result, earlier}).exitCode
				: [];
		}),
	);
	t.deepEqual([...new Set(claims)], [0]);
});

test('a lower price does not make a design with fewer guests the better one', t => {
	const cheaper = forecast(edited(TARGET_BRANCH, CHEAPER));
	const larger = forecast(edited(TARGET_BRANCH, ...HARMLESS_EDITS['new-guest']));
	t.is(rankDesigns([forecast(TARGET_BRANCH), cheaper]).better, 1);
	t.like(rankDesigns([larger, cheaper]).decision, {side: 0, by: 'job'});
});

test('a design that is not ready is not to be bought, although the other has a further flaw', t => {
	const flawed = edited(TARGET_BRANCH, ["'switch:front': We have a spare.", '']);
	const pair = [
		forecast(flawed),
		forecast(edited(flawed, ['1Gbit', '1Gbit, oneWayDelay: 20ms'])),
	] as const;
	t.deepEqual(
		pair.map(({result}) => result.verdict),
		['not-ready', 'not-ready'],
	);
	t.regex(conclusionOf(rankDesigns(pair)).headline, /^Choose .*, but do not buy it yet$/);
});

test('lost data is worth a tenth of the price, whatever the scores are', t => {
	const safer = forecast(`${TARGET_BRANCH}\nquote: {price: 1100 EUR}`);
	const lossyAt = (price: number) =>
		forecast(
			`${edited(TARGET_BRANCH, ...HARMFUL_EDITS['rare-replication'])}\nquote: {price: ${price} EUR}`,
		);
	t.like(rankDesigns([safer, lossyAt(1000)]).decision, {side: 0, by: 'safety'});
	t.like(rankDesigns([safer, lossyAt(990)]).decision, {side: 1, by: 'price'});
});

test('a guest that moves to a node with a risk that it did not have is worse off', t => {
	const before = edited(
		TARGET_BRANCH,
		['back: {}', 'back: {}, desk: {}'],
		[
			'n1..3-front: {ends: [n$n.eth0, front], rate: 10Gbit}',
			[
				'a: {ends: [n1.eth0, front]}',
				'b: {ends: [n2.eth0, desk]}',
				'c: {ends: [n3.eth0, front]}',
				'd: {ends: [desk, front]}',
			].join('\n  '),
		],
	);
	t.is(gate(before, edited(before, ...HARMLESS_EDITS['moved-guest'])).exitCode, 1);
});

test('a failure that is accepted hides no other', t => {
	const after = edited(TARGET_BRANCH, ['n3]}', 'n3], every: 12h}']);
	const onFirstNode = TARGET_BRANCH.replaceAll(/(server: n1\b.*n3\])\}/g, '$1, every: 12h}');
	const {acceptable} = gate(TARGET_BRANCH, onFirstNode);
	const {exitCode, causes = []} = gate(TARGET_BRANCH, accepting(after, acceptable));
	t.is(exitCode, 1);
	t.deepEqual(
		causes.flatMap(({failures = []}) => failures.map(({id}) => id)),
		['server:n3', 'daemon:n3/corosync'],
	);
});

test('every report has the reason, and names an entry that matches nothing', async t => {
	const edit = edited(TARGET_BRANCH, ...HARMFUL_EDITS['no-rule']);
	const [key] = gate(TARGET_BRANCH, edit).acceptable ?? [];
	const after = `${edit}acceptRegressions: {"${key}": Anycast covers it, "protection:bakup => db: lost": x}`;
	const input = forecast(after);
	const result = {...input.result, pipeline: gate(TARGET_BRANCH, after)};
	for (const {id, render} of [html, markdown, junit, sarif, github]) {
		t.regex(
			await render({...input, result}),
			/Anycast covers it.*bakup.*matches no regression/s,
			id,
		);
	}
});

test('a failed expectation is accepted as it is written', async t => {
	const scenario = `schemaVersion: 2
steps: [{fault: node-kill, target: 'node:n1'}, {expect: {services: running, within: 10min}}]`;
	const after = edited(TARGET_BRANCH, ...HARMFUL_EDITS['no-ha']);
	const {acceptable} = await provenGate(TARGET_BRANCH, after, {scenario, seed: 1});
	t.regex(acceptable?.join() ?? '', /till: never met/);
	t.like(await provenGate(TARGET_BRANCH, accepting(after, acceptable), {scenario, seed: 1}), {
		exitCode: 0,
	});
});

test('a node without guests is no regression, although a partition then lasts longer (long)', async t => {
	const before = `${TARGET_BRANCH}times: {serverBoot: 2min}`;
	const options = {scenario: [findShippedScenario('one-pair-apart')]};
	for (const after of [
		edited(before, ...HARMLESS_EDITS['emptied-node']),
		edited(before, ['n1..3', 'n1..5'], ['n2, n3]', 'n2, n3, n4, n5]']),
	]) {
		t.deepEqual((await provenGate(before, after, options)).blockers, []);
	}
});

test('compare sees the harm that only a run outside the table shows (long)', async t => {
	const options = {scenario: [findShippedScenario('storage-cable-one-way')]};
	const ranked = await rankOffers([
		asWritten(await proveWithoutAdvice(LACP_OFFICE.twoLinks, options)),
		asWritten(await proveWithoutAdvice(ACTIVE_BACKUP_OFFICE.twoLinks, options)),
	]);
	const [{changes}, {better}] = [ranked, conclusionOf(ranked)];
	t.like(
		changes.find(({kind}) => kind === 'harm'),
		{id: 'harm:storage-cable-one-way', direction: 'worse'},
	);
	t.not(better, 1);
});

test('the lines that advice prints are those that its pull request needs (long)', async t => {
	const before = ACTIVE_BACKUP_OFFICE.oneLink;
	const {advice, changedText} = await advise(before);
	const ids = advice.improving[0]?.regressions;
	const {exitCode, accepted = []} = await provenGate(before, accepting(changedText ?? '', ids));
	t.is(exitCode, 0);
	t.not(accepted.length, 0);
	t.deepEqual(new Set(accepted.map(({id}) => id)), new Set(ids));
});
