import {uniq} from 'es-toolkit/array';
import {counted, listed} from '../../../core/text.ts';
import type {Check} from '../check.types.ts';
import {evidenceOf, failed, notApplicable, passed, unknown} from '../_outcome.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import {describeWorstRun} from '../_words.ts';
import {failsFor} from '../_costs.ts';
import {listDivergedStores} from '../../../outcome/history/lasting-harm.ts';
import {reportedStores} from '../../../engines/readings/left-out/gaps.ts';

export const storageSplitBrainNever: Check = {
	id: 'storage-split-brain-never',
	titles: {
		pass: 'Storage replicas never diverge',
		fail: 'Storage replicas can diverge',
	},
	category: 'split-brain',
	source:
		'Gluster documentation, Split brain and the ways to deal with it: ' +
		'two copies that each took a write without the other; reads give EIO until somebody throws one of them away. ' +
		'DRBD 9 User’s Guide, Configuring quorum: without it both sides of a partition may be Primary.',
	gate: true,
	costs: network =>
		failsFor(
			sharedStores(network)
				.filter(({mayDiverge}) => mayDiverge)
				.map(({name}) => name),
		),
	judge({network, runs}) {
		const stores = sharedStores(network).flatMap(({name, mayDiverge, splitBrain}) =>
			splitBrain === null ? [] : {name, mayDiverge, ...splitBrain},
		);
		if (stores.length === 0) {
			return notApplicable('The design has no replicated storage.');
		}
		const seen = runs.filter(run => reportedStores(run).size > 0);
		const split = seen.filter(run => listDivergedStores(network, run).length > 0);
		if (split.length > 0) {
			const names = split.flatMap(run => listDivergedStores(network, run));
			const scenarios = split.map(({id}) => id);
			const remedies = stores.filter(({name}) => names.includes(name)).map(({remedy}) => remedy);
			return failed(
				{
					reason: describeWorstRun(
						split.map(run => ({run})),
						([{run}], test) =>
							`Copies of ${listed(listDivergedStores(network, run).map(storeText))} diverged in ${test}: both sides had written.`,
					),
					remedy: uniq(remedies).join(' '),
				},
				{splitBrains: split.length, scenarios: scenarios.join(', ')},
				evidenceOf(split),
			);
		}
		const open = stores.filter(({mayDiverge}) => mayDiverge);
		const [first] = open;
		if (first !== undefined) {
			const names = open
				.filter(({remedy}) => remedy === first.remedy)
				.map(({name}) => name.slice(name.indexOf(':') + 1));
			const reason = first.risk(listed(names));
			return failed({reason, remedy: first.remedy}, {splitBrains: 0});
		}
		const rule = uniq(stores.map(store => store.rule)).join('. ');
		return seen.length === 0
			? unknown(`${rule}, but no scenario tested it.`)
			: passed(
					`No copies diverged in ${counted(seen.length, 'scenario')}. ${rule}.`,
					{
						splitBrains: 0,
						scenarios: seen.length,
					},
					evidenceOf(seen),
				);
	},
};
