import {formatDurationMs} from '../../../core/units.ts';
import type {Check} from '../check.types.ts';
import {failed, forCluster, passed} from '../_outcome.ts';
import {aloneReadyAfterMs, readyAfterMs} from './_failover-mechanisms.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {timeOfCluster} from '../_costs.ts';

const TEXT = {
	figures: (readyMs: number, consensusMs: number) =>
		`Bonds and switches forward no traffic for ${formatDurationMs(readyMs)} after link-up; corosync’s consensus timeout is ${formatDurationMs(consensusMs)}`,
};

export const networkBeforeCluster: Check = {
	id: 'network-before-cluster',
	titles: {
		pass: 'The network forwards traffic before a booting node forms a cluster of its own',
		fail: 'Corosync starts before the network forwards traffic',
	},
	category: 'recovery',
	source:
		'IEEE 802.1AX, 6.4.15 (2 s before a cable is attached), ' +
		'802.1D (twice 15 s with STP, 3 s behind a port of RSTP), against consensus: ' +
		'a corosync that hears nobody for so long forms a ring of its own (totemsrp.c, memb_consensus_timeout).',
	gate: false,
	costs: timeOfCluster('readyMs'),
	judge: forCluster(({network}, cluster) => {
		// It is enough that one link is ready in time.
		const readyMs = Math.min(...workingLinks(network).map(ring => readyAfterMs(network, ring)));
		const aloneMs = Math.min(
			...workingLinks(network).map(ring => aloneReadyAfterMs(network, ring)),
		);
		const withoutPeer =
			aloneMs === 0
				? ''
				: ` If only one switch of an MLAG pair returns from a power cut, the cluster forms ${formatDurationMs(aloneMs)} later.`;
		if (readyMs === 0) {
			return passed(
				'Corosync has a link on which neither spanning tree nor LACP delays traffic after link-up.' +
					withoutPeer,
				{readyMs},
			);
		}
		const {consensusMs} = cluster.totem;
		const values = {readyMs, consensusMs};
		const figures = TEXT.figures(readyMs, consensusMs);
		return readyMs < consensusMs
			? passed(`${figures}.${withoutPeer}`, values)
			: failed(
					{
						reason: `${figures}. A booting node forms a cluster of its own first, and its boot-time tasks (fencing, leases, mounts) fail.${withoutPeer}`,
						remedy:
							'Make the switch ports to nodes edge ports without STP, and start corosync only when another node answers.',
					},
					values,
				);
	}),
};
