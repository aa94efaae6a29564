import {counted, listed} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {inTimeOrder, aroundPhase} from '../../../engines/interface/timeline.ts';
import {followWorkload} from '../../../engines/interface/workload-state.ts';
import type {LeasedDisk} from '../../../model/network/queries/leases.ts';
import type {Check} from '../check.types.ts';
import {evidenceOfReadings, failed, passed, unknown} from '../_outcome.ts';
import {roundedMs, nameTests, describeWorstRun} from '../_words.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {NO_LEASES} from '../_nothing-to-check.ts';
import {bug} from '../../../core/errors.ts';
import {maxBy} from 'es-toolkit/array';
import {findUsedLeases} from '../_network.ts';
import {disruptionsOf, inState, isLasting} from '../../../outcome/disruptions.ts';
import {faultsSpanOf, readOutcome} from '../../../outcome/history/read.ts';
import {lengthOf} from '../../../engines/interface/spans.ts';
import {maxOf} from '../../../core/lists.ts';

const TEXT = {
	left: (guests: readonly string[], tests: string) =>
		`${listed(guests)} did not restart in ${tests}, though a node of the group could reach the disk.`,
};

export const leasesMove: Check = {
	id: 'leases-move',
	titles: {
		pass: 'Leased guests restart where the disk is reachable',
		fail: 'Leased guests do not restart',
	},
	category: 'recovery',
	source:
		'sanlock, src/timeouts.h: host_dead_seconds after the last renewal the lease of a lost owner can be taken by others.',
	gate: false,
	figures: {longestMs: 'outage'},
	costs: 'runs',
	judge({network, runs}) {
		const leased = findUsedLeases(network);
		if (leased === null) {
			return NO_LEASES;
		}
		const outages = runs.flatMap(run => outagesIn(network, run, leased));
		if (outages.length === 0) {
			return unknown('No scenario broke anything while guests ran under leases.');
		}
		const evidence = evidenceOfReadings(outages);
		const stranded = outages.filter(({isStranded}) => isStranded);
		const longest = maxBy(outages, ({outageMs}) => outageMs) ?? bug('There are outages.');
		const values = {left: stranded.length, longestMs: roundedMs(longest.outageMs)};
		return stranded.length === 0
			? passed(
					`In ${counted(outages.length, 'case')}, no leased guest stayed down while a node of its group reached the disk; ` +
						`the longest outage was ${formatDurationMs(longest.outageMs)}, in ${nameTests([longest.run])}.`,
					values,
					evidence,
				)
			: failed(
					{
						reason: describeWorstRun(stranded, (cases, test) =>
							TEXT.left(
								cases.map(({guest}) => guest),
								test,
							),
						),
						remedy:
							'Set `highlyAvailable: true` on the guest, and add a second node to its `group`.',
					},
					values,
					evidence,
				);
	},
};

type Outage = {
	readonly run: ScenarioRun;
	readonly guest: string;
	readonly outageMs: number;
	/** Whether the guest was still down when the faults ended, although it could have run. */
	readonly isStranded: boolean;
};

/** The outage of each guest that ran when the first fault came. The time after the faults ended is left out. */
function outagesIn(network: Network, run: ScenarioRun, leased: LeasedDisk): readonly Outage[] {
	const {upToEnd} = aroundPhase(inTimeOrder(run.events), 'faults');
	const first = upToEnd.findIndex(({kind}) => kind === 'fault');
	if (first === -1) {
		return [];
	}
	const within = faultsSpanOf(network, run);
	const {disruptions, unseen} = readOutcome(network, run);
	const unwatched = unseen.flatMap(({about, ids = []}) => (about === 'guests' ? ids : []));
	const {holders} = followWorkload().read(upToEnd.slice(0, first));
	const views = followWorkload().read(upToEnd).stores.get(leased.store);
	const running = leased.guests.filter(
		({name}) => (holders.get(`lease:${name}`)?.size ?? 0) > 0 && !unwatched.includes(name),
	);
	return running.map(({name, hosts}) => {
		const stops = inState(disruptionsOf(disruptions, 'guests', name), 'down');
		const outageMs = maxOf(
			stops.map(({fromMs, toMs}) => (toMs ?? lengthOf(within)) - fromMs),
			0,
		);
		const reachesDisk = hosts.some(host => views?.get(host)?.state === 'available');
		return {run, guest: name, outageMs, isStranded: stops.some(isLasting) && reachesDisk};
	});
}
