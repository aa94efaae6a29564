/** The words of a row are made from its facts, and leave out no guest that is down. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import fc from 'fast-check';
import {workloadCell} from '../../../src/outcome/words/short-cells.ts';
import {proveWithoutAdvice} from '../../_support/without-advice.ts';
import type {Row} from '../../../src/outcome/row.schema.ts';
import {UNTIL_REPAIR} from '../../../src/outcome/disruptions.ts';
import type {Disruption} from '../../../src/outcome/outcome.types.ts';
import {describeDisruption} from '../../../src/outcome/words/disruption.ts';

/** Each group has a size that no other has, and that is no sum of others or a duration. */
const SIZES = {twice: 11, stopped: 13, unreachable: 17, restarted: 19, paused: 23};
const TOTAL = 100;

type Group = keyof typeof SIZES;

const LASTING = {...UNTIL_REPAIR, evidence: 'simulated'} as const;

const guestsOf = (group: Group) =>
	({
		...LASTING,
		subject: 'guest',
		ids: Array.from({length: SIZES[group]}, (_, index) => `${group}${index}`),
	}) as const;

const DISRUPTIONS: Record<Group, Disruption> = {
	twice: {...guestsOf('twice'), state: 'runs-twice', cause: {kind: 'runs-twice'}},
	stopped: {...guestsOf('stopped'), state: 'down', cause: {kind: 'not-started'}},
	unreachable: {...guestsOf('unreachable'), state: 'unreachable', cause: {kind: 'address-stays'}},
	restarted: {...guestsOf('restarted'), state: 'down', toMs: 150_000, cause: {kind: 'restarted'}},
	paused: {
		...guestsOf('paused'),
		state: 'paused',
		toMs: 30_000,
		cause: {kind: 'no-disk-path', store: 'ceph'},
	},
};

const STORAGE_DOWN: Disruption = {
	...LASTING,
	subject: 'store',
	ids: ['ceph'],
	state: 'stalled',
	cause: {kind: 'store-unreachable'},
};

function rowWith(groups: readonly Group[], isStorageDown: boolean): Row {
	const disruptions = [
		...groups.map(group => DISRUPTIONS[group]),
		...(isStorageDown ? [STORAGE_DOWN] : []),
	];
	return {
		id: 'switch:sw',
		class: 'shared',
		title: 'switch sw',
		demand: 'accept',
		status: 'accepted',
		outcome: {disruptions, unseen: []},
		evidence: 'simulated',
		runs: [],
		reason: null,
	};
}

test('a cell counts every group that is down, whatever else happens in the failure', t => {
	const someGroups = fc.subarray(Object.keys(SIZES) as Group[], {minLength: 1});
	fc.assert(
		fc.property(someGroups, fc.boolean(), (groups, isStorageDown) => {
			const rows = [rowWith(groups, isStorageDown)];
			const size = (group: Group): number => (groups.includes(group) ? SIZES[group] : 0);
			const counts = [size('stopped'), size('restarted'), size('unreachable')].filter(Boolean);
			const text = workloadCell(rows, {
				topic: 'guests',
				title: 'Guests',
				guests: TOTAL,
				stores: ['ceph'],
			}).join('; ');
			// The guests of a group are numbered from 0, and a range names them.
			counts.forEach(count => t.regex(text, new RegExp(`\\D0 to [a-z]+${count - 1}\\b`)));
			t.is(text.includes('data at risk'), groups.includes('twice'), text);
			t.notRegex(text, /keep running/);
		}),
		{seed: 1, numRuns: 300},
	);
});

test('what a run showed reads in the same tense as what is forecast', async t => {
	const design = readFileSync('topology/tap-overlay.yaml', 'utf8');
	const {network, result} = await proveWithoutAdvice(design, {scenario: 'node-crash', seed: 1});
	const seen = result.consequences.filter(({evidence}) => evidence === 'simulated');
	const texts = seen
		.flatMap(({outcome}) => outcome.disruptions.map(entry => describeDisruption(network, entry)))
		.join('\n');
	t.regex(texts, / restarts within \d/);
	t.regex(texts, /the cluster takes no changes/);
	t.notRegex(texts, /\b(was|were|took|could|did)\b/);
});
