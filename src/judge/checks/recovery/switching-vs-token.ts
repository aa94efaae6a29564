import {formatDurationMs} from '../../../core/units.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Check} from '../check.types.ts';
import {failed, forCluster, notApplicable, passed} from '../_outcome.ts';
import {listGapCosts, failoverGaps, gapCaveat} from './_gaps.ts';
import {listFailoverMechanisms, passAsCovered} from './_failover-mechanisms.ts';
import {listUncoveredFailovers, whyUncovered} from './_uncovered.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {figures} from '../_figures.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {reformMsOf} from '../../../engines/readings/recovery.ts';
import {maxBy} from 'es-toolkit/array';

const TEXT = {
	late: 'Nodes behind the cable drop out of the cluster.',
	lateBySwitch: 'Nodes can then drop out of the cluster.',
};

export const switchingVsToken: Check = {
	id: 'switching-vs-token',
	titles: {
		pass: 'Layer-2 failover completes before corosync times out',
		fail: 'Corosync times out before layer-2 failover completes',
	},
	category: 'recovery',
	source:
		'IEEE 802.1D-1998, 8.6 (STP: 20 s and twice 15 s); 802.1D-2004, 17.21.23 (RSTP: three hellos of 2 s); ' +
		'802.1AX, 6.4.4 (LACP: three times 1 s or 30 s), against corosync’s token and consensus.',
	gate: false,
	figures: {silentMs: 'estimate'},
	costs: network => listGapCosts(listGaps(network)),
	caveats: (network, {status}) =>
		status === 'fail' ? listGaps(network).map(gap => gapCaveat(gap)) : [],
	judge: forCluster(({network}, cluster) => {
		const slowest = maxBy(
			workingLinks(network).flatMap(ring => listFailoverMechanisms(network, ring)),
			({silentMs}) => silentMs,
		);
		if (slowest === undefined) {
			return notApplicable('The corosync path has no spanning tree and no LACP.');
		}
		const [uncovered] = listUncoveredFailovers(network);
		const {title, silentMs, carrierMs, remedy} = uncovered ?? slowest;
		const reformMs = reformMsOf(cluster);
		const values = {...figures({silentMs}), carrierMs, tokenAndConsensusMs: reformMs};
		const summary = `${title} needs ${formatDurationMs(silentMs)} to fail over when a cable goes silent; corosync times out after ${formatDurationMs(reformMs)}`;
		if (uncovered === undefined) {
			return passAsCovered(summary, values, silentMs > reformMs);
		}
		return silentMs <= reformMs
			? passed(`${summary}. ${describeEffect(cluster, silentMs)}`, values)
			: failed(
					{
						reason: `${summary}. ${whyUncovered(network, uncovered)}${uncovered.switches === undefined ? TEXT.late : TEXT.lateBySwitch}`,
						remedy: `${remedy}.`,
					},
					values,
				);
	}),
};

/**
 * Says whether corosync notices a failover. kronosnet drops a link after half the token timeout, and a lost token forces a new
 * membership even if no node leaves.
 */
function describeEffect({transport, totem}: Cluster, silentMs: number): string {
	const unnoticedMs = transport === 'knet' ? totem.effectiveTokenMs / 2 : totem.effectiveTokenMs;
	return silentMs < unnoticedMs
		? 'Corosync does not notice.'
		: 'The token is lost, but all nodes rejoin.';
}

const listGaps = (network: Network) =>
	network.cluster === null ? [] : failoverGaps(network, reformMsOf(network.cluster));
