/** Each thing that one side lacks is named, and nothing else is. */
import test from 'ava';
import {listNotCompared} from '../../../src/app/compare/not-compared.ts';
import type {CheckResult, Result} from '../../../src/judge/scoring/result.types.ts';
import {edited, forecast, HARMFUL_EDITS, TARGET_BRANCH} from '../../_support/pull-requests.ts';
import {proveWithoutAdvice} from '../../_support/without-advice.ts';
import {storedWithout} from '../../_support/migrated.ts';
import type {BySeeds} from '../../../src/judge/compare/changes.ts';

const {network, result: WHOLE} = forecast(TARGET_BRANCH);

const SEEDS: BySeeds = {
	isWorse: new Map(),
	steady: WHOLE,
	blockers: [],
	harm: [],
	notRepeated: [],
	notes: [],
};

const shortened = (notes: readonly string[]) =>
	notes.map(note => note.replace('Not compared, because ', ''));

const gaps = (baseline: Result, result: Result, bySeeds = SEEDS) =>
	shortened(listNotCompared(result, {baseline, earlier: {network, result: baseline}}, bySeeds));

const asEdited = (result: Result): Result => ({
	...result,
	design: {...result.design, sha256: 'edited'},
});

const withCheck = (result: Result, id: string, keys: Partial<CheckResult>): Result => ({
	...result,
	checks: result.checks.map(check => (check.id === id ? {...check, ...keys} : check)),
});

test('two whole results leave no gap', t => {
	t.deepEqual(gaps(WHOLE, WHOLE), []);
	t.deepEqual(gaps(WHOLE, asEdited(WHOLE)), []);
});

test('what needs the earlier design, or its runs, is named without them', t => {
	const [withoutDesign, ...more] = listNotCompared(WHOLE, {baseline: WHOLE}, undefined);
	t.regex(
		withoutDesign ?? '',
		/design is missing or no longer valid: silent failures, protections/,
	);
	t.deepEqual(more, []);
	const earlier = {network, result: WHOLE};
	t.deepEqual(shortened(listNotCompared(WHOLE, {baseline: WHOLE, earlier}, undefined)), [
		'the scenarios do not fit the earlier design: harm outside the failure table.',
	]);
	t.deepEqual(gaps(WHOLE, WHOLE, {...SEEDS, notRepeated: ['hang', 'hang']}), [
		'the earlier design cannot run the same fault: the harm of hang.',
	]);
});

test('each part that a result lacks is named', t => {
	const withoutGuests = storedWithout(WHOLE, 'guest-names');
	const noTable = {...WHOLE, consequences: []};
	t.deepEqual(gaps(noTable, WHOLE), [
		'the baseline has no failure table: what each failure costs.',
	]);
	t.deepEqual(gaps(WHOLE, noTable), ['this run has no failure table: what each failure costs.']);
	t.deepEqual(gaps(noTable, noTable), []);
	t.deepEqual(gaps(storedWithout(WHOLE, 'findings'), WHOLE), [
		'the baseline has none: findings and answers.',
	]);
	t.deepEqual(gaps(withoutGuests, WHOLE), [
		'the baseline has only the worst guest of each failure: the cost to each guest.',
	]);
	t.deepEqual(gaps(WHOLE, {...WHOLE, engine: {...WHOLE.engine, evidence: 'measured'}}), [
		'the baseline is from another engine: the lengths of outages.',
	]);
});

test('a cost or a way to the users that only one side knows is named', t => {
	const consequences = WHOLE.consequences.map(row =>
		row.id === 'server:n1'
			? {
					...row,
					outcome: {...row.outcome, unseen: [{about: 'guests', why: 'not-modelled'} as const]},
				}
			: row,
	);
	t.deepEqual(gaps(WHOLE, {...WHOLE, consequences}), [
		'this run cannot determine it: the whole cost of node n1.',
	]);
	t.deepEqual(gaps({...WHOLE, consequences}, WHOLE), []);
	const blind = structuredClone(WHOLE);
	Object.assign(blind.subjects.guests.find(({name}) => name === 'till') ?? {}, {isReached: false});
	t.deepEqual(gaps(WHOLE, blind), [
		'only one design says how they reach their guests: the users of till.',
	]);
});

test('a check that has lost its answer is named, unless that is a regression', t => {
	const as = (status: CheckResult['status'], more = {}) =>
		withCheck(WHOLE, 'nodeid-order', {status, gate: false, ...more});
	const named = ['only the baseline has an answer: nodeid-order.'];
	t.deepEqual(gaps(as('fail'), as('unknown')), named);
	t.deepEqual(gaps(as('pass'), as('unknown', {isNote: true})), named);
	t.deepEqual(gaps(as('pass'), as('unknown')), []);
	t.deepEqual(gaps(as('unknown'), as('unknown', {isNote: true})), []);
	t.deepEqual(gaps(as('fail'), as('pass')), []);
});

test('a known failure of a check is named if its figure cannot be compared', t => {
	const slow = forecast(edited(TARGET_BRANCH, ['1Gbit', '1Gbit, oneWayDelay: 4ms'])).result;
	const old = (keys: Partial<CheckResult>) => withCheck(slow, 'ring-latency', keys);
	const named = ['a figure is missing on one side or both: the known failure of ring-latency.'];
	t.deepEqual(gaps(slow, asEdited(slow)), []);
	t.deepEqual(gaps(old({values: {}}), asEdited(slow)), named);
	t.deepEqual(gaps(old({evidence: 'measured'}), asEdited(slow)), named);
	t.deepEqual(gaps(old({values: {}, status: 'pass'}), asEdited(slow)), []);
	// The same design cannot have got worse.
	t.deepEqual(gaps(old({values: {}}), slow), []);
});

test('a known failure of a test is named if its figure cannot be compared', async t => {
	const scenario = `schemaVersion: 2
name: crash
steps: [{fault: node-kill, target: 'node:n1'}, {expect: {downtimeMax: 1s}}]`;
	const design = edited(TARGET_BRANCH, ...HARMFUL_EDITS['no-rule']);
	const {result} = await proveWithoutAdvice(design, {scenario, seed: 1});
	const altered = (keys: object, ofRun: object = {}): Result => ({
		...result,
		scenarios: result.scenarios.map(run => ({
			...run,
			...ofRun,
			expectations: run.expectations.map(part => ({...part, ...keys})),
		})),
	});
	const isNamed = (baseline: Result, now = result): boolean =>
		gaps(baseline, asEdited(now)).some(gap => gap.endsWith('the known failure of crash.'));
	const noFigure = altered({measured: undefined});
	t.false(isNamed(result));
	t.true(isNamed(noFigure));
	t.true(isNamed(altered({}, {evidence: 'measured'})));
	t.true(isNamed(result, altered({status: 'unknown'})));
	t.false(isNamed(noFigure, altered({status: 'pass'})));
	t.false(isNamed(altered({status: 'pass', measured: undefined})));
	t.false(
		isNamed(altered({key: 'requirements', measured: undefined}), altered({key: 'requirements'})),
	);

	const others = result.scenarios.map(run => ({...run, id: 'other'}));
	t.deepEqual(gaps({...result, scenarios: [...result.scenarios, ...others]}, result), [
		'this run leaves them out: what the baseline’s other scenarios showed.',
	]);
});
