/** The failures after which corosync has no path for a while, although one is left, and the warnings on them in the impact table. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import {broadcastRelays} from '../../../model/network/queries/broadcast-relays.ts';
import {distinctRingDetours} from '../../../model/network/queries/detours.ts';
import {memberIds, overlayOf} from '../../../model/network/queries/lookup.ts';
import {tunnelName} from '../../../model/network/queries/removal.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import type {Caveat, Cost} from '../check.types.ts';
import {
	cableFailuresAt,
	RESET_CELLS,
	silencingFailures,
	withEquivalentFailures,
} from '../_caveats.ts';
import {tunnelsOfLinks} from '../_reach-causes.ts';
import type {FailoverMechanism} from './_failover-mechanisms.ts';
import {listUncoveredFailovers} from './_uncovered.ts';
import {costOf} from '../_costs.ts';
import {FORMS} from '../../../outcome/words/forms.ts';
import {usesMulticast} from '../_network.ts';

type Gap = {
	readonly failures: readonly string[];
	/** The longest time to recover. */
	readonly ms: number;
	/** Whether it takes that long only if the part keeps its link. */
	readonly isSilent: boolean;
};

export function gapCaveat({failures, ms, isSilent}: Gap, resetsNodes = false): Caveat {
	const quorum = FORMS.atRiskFor({ms, isSilent});
	return {failures, cells: {quorum, ...(resetsNodes && RESET_CELLS)}, cutsOffNodes: true};
}

/** Lists the failures of the tunnels that carry corosync. If all nodes have direct tunnels to each other, those to other machines are left out. */
export function tunnelGaps(network: Network, msOf: (overlay: Overlay) => number): readonly Gap[] {
	const overlays = tunnelsOfLinks(network);
	const nodes = new Set(memberIds(network));
	const gaps = uniq(overlays).map(overlay => {
		const direct = overlay.tunnels.filter(({a, b}) => nodes.has(a) && nodes.has(b));
		const isFullMesh = 2 * direct.length === nodes.size * (nodes.size - 1);
		const tunnels = isFullMesh ? direct : overlay.tunnels;
		return {
			failures: tunnels.map(tunnel => `tunnel:${tunnelName(overlay.id, tunnel)}`),
			ms: msOf(overlay),
			isSilent: false,
		};
	});
	return [...gaps, ...multicastGaps(network, msOf)];
}

/** Corosync's multicast between two nodes may run through a third member of a mesh. */
function multicastGaps(network: Network, msOf: (overlay: Overlay) => number): readonly Gap[] {
	const rings = usesMulticast(network) ? workingLinks(network) : [];
	return rings
		.flatMap(({addresses}) => broadcastRelays(network, addresses))
		.map(({overlay, relays}) => ({
			failures: relays.flatMap(port => silencingFailures(network, port)),
			ms: msOf(overlay),
			isSilent: true,
		}));
}

/** The failures that LACP, a spanning tree or routing covers in more than this time, while no other corosync link does. */
export function failoverGaps(network: Network, limitMs: number): readonly Gap[] {
	const slow = listUncoveredFailovers(network).filter(({silentMs}) => silentMs > limitMs);
	return [...groupBy(slow, ({silentMs}) => silentMs)].map(([ms, failovers]) => ({
		failures: [
			...listCoveredFailures(
				network,
				failovers.filter(({switches}) => switches === undefined),
			),
			...new Set(failovers.flatMap(({switches = []}) => switches.map(id => `switch:${id}`))),
		],
		ms,
		isSilent: true,
	}));
}

/** Lists the failures that these mechanisms recover from: any cable of a bond, but for a spanning tree or routing only the cables with a detour. */
function listCoveredFailures(
	network: Network,
	failovers: readonly FailoverMechanism[],
): readonly string[] {
	const detoured = failovers.every(({isBond}) => isBond === true)
		? []
		: uniq(distinctRingDetours(network).map(({failure}) => failure.id));
	const hasDetour = new Set(detoured.flatMap(id => withEquivalentFailures(network, id)));
	return failovers.flatMap(({covers, isBond}) =>
		covers.flatMap(part => {
			if (!('overlay' in part)) {
				return cableFailuresAt(network, part).filter(id => isBond === true || hasDetour.has(id));
			}
			const ends = [part.from, part.to];
			return overlayOf(network, part.overlay)
				.tunnels.filter(({a, b}) => ends.includes(a) && ends.includes(b))
				.map(tunnel => `tunnel:${tunnelName(part.overlay, tunnel)}`);
		}),
	);
}

export const listGapCosts = (gaps: readonly Gap[]): readonly Cost[] =>
	gaps.flatMap(({failures, ms}) => failures.map(id => costOf(id, 'estimate', ms)));
