/** The table, the reasons and the stories say of a guest what its outcome says. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {findShippedScenario} from '../../src/engines/scenario/suite.ts';
import type {Disruption} from '../../src/outcome/outcome.types.ts';
import {describeOtherHarm} from '../../src/outcome/words/harm.ts';
import {workloadCell} from '../../src/outcome/words/short-cells.ts';
import {networkOf} from '../_support/networks.ts';
import {proveWithoutAdvice, withoutAdvice} from '../_support/without-advice.ts';

const BRANCH = readFileSync('test/fixtures/statements/branch-office.yaml', 'utf8');

const SEEN = {subject: 'guest', fromMs: 0, evidence: 'simulated'} as const;

async function storyOfCrash(design: string, node: string): Promise<string> {
	const {result} = await proveWithoutAdvice(design, {
		scenario: [findShippedScenario('node-crash')],
	});
	return result.scenarios.find(({id}) => id === `node-crash:${node}`)?.happened ?? '';
}

test('a guest that is stranded in another subnet is not said to be back with the repair', async t => {
	t.regex(await storyOfCrash(BRANCH, 'h1'), /crm unreachable even after the repair/);
});

test('a guest is back only when its address has followed it', async t => {
	const design = readFileSync('test/fixtures/statements/rerouted-address.yaml', 'utf8');
	t.regex(await storyOfCrash(design, 'r1'), /shop back 4 min \d+ s after the fault/);
});

test('guests that users reach at home are not unavailable from the start', t => {
	const textOf = (design: string) => withoutAdvice(design).answers.guests?.text ?? '';
	t.notRegex(textOf(BRANCH), /from the start/);
	t.regex(textOf(BRANCH.replace('users: bsw', 'users: hsw')), /from the start/);
});

test('guests that only lose their users do not pause', t => {
	const [row] = withoutAdvice(BRANCH).consequences;
	const cutOff = {state: 'unreachable', cause: {kind: 'no-answer'}} as const;
	const paused = {state: 'paused', cause: {kind: 'no-disk-path', store: 'ceph'}} as const;
	const cellOf = (...states: readonly (typeof cutOff | typeof paused)[]) => {
		const disruptions = states.map(state => ({...SEEN, ids: ['crm'], toMs: 30_000, ...state}));
		const rows = row ? [{...row, caveats: {}, stops: [], outcome: {disruptions, unseen: []}}] : [];
		return workloadCell(rows, {topic: 'guests', title: 'Guests', guests: 3, stores: []}).join();
	};
	t.deepEqual(
		[cellOf(cutOff), cellOf(paused), cellOf(cutOff, paused)],
		['crm is unreachable for 30 s', 'crm pauses for 30 s', 'crm pauses or is unreachable for 30 s'],
	);
});

test('the harm of a run without a row names the guests without HA too', t => {
	const lost = (name: string): Disruption => ({
		...SEEN,
		ids: [name],
		state: 'unreachable',
		toMs: null,
		cause: {kind: 'no-answer'},
	});
	const outcome = {disruptions: [lost('crm'), lost('wiki')], unseen: []};
	t.regex(
		describeOtherHarm(networkOf(BRANCH), {resets: [], notable: [lost('crm')], outcome}),
		/^crm and wiki are unreachable/,
	);
});
