/** Plans a scenario's probes for each path of a network, and limits their size in a large cluster. */
import {pathEnds} from '../interface/probe-ends.ts';
import type {Probe, ProbePath} from '../interface/probe.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {ProbeSpec} from './scenario.types.ts';
import {sendingLinks} from '../../model/workload/traffic/round-trips.ts';
import {devicesOfEnds} from '../../model/workload/storage/kind.ts';

/**
 * The most round trips on one path, over all pairs. The lab makes 2000 a second, so this takes half a minute. Eight
 * nodes stay below the limit, while 32 would need eight minutes without it.
 */
const ROUND_TRIPS_MAX = 60_000;

/** The fewest round trips per pair that give a p99. */
const ROUND_TRIPS_A_PAIR_MIN = 100;

/**
 * Returns one probe for each path. A link without tunnels has no separate underlay. Without corosync, the probes run
 * between the servers.
 */
export function plannedProbes(
	{
		kind,
		count,
		intervalMs,
		...where
	}: ProbeSpec & {readonly kind: Exclude<Probe['kind'], 'quorum' | 'names' | 'flows'>},
	network: Network,
): readonly Probe[] {
	return (
		pathsOf(where, network)
			// Only corosync links have a multicast group.
			.filter(probedPath => kind !== 'multicast' || probedPath !== 'servers')
			.map(probedPath =>
				kind === 'rtt'
					? {kind, path: probedPath, count: bounded(count, network), intervalMs}
					: {kind, path: probedPath},
			)
	);
}

function pathsOf(
	{path, isActiveOnly}: Pick<ProbeSpec, 'path' | 'isActiveOnly'>,
	network: Network,
): readonly ProbePath[] {
	if (network.cluster === null) {
		return path === 'rings' ? ['servers'] : [];
	}
	if (path === 'rings') {
		return isActiveOnly === true
			? sendingLinks(network).map(({linkNumber}) => `ring:${linkNumber}` as const)
			: ringsOf(network);
	}
	// Nodes cannot probe the underlay of a tunnel that runs between their firewalls.
	const tunnelEnds = network.overlays.flatMap(({members}) => devicesOfEnds(members));
	const hasTunnel = network.cluster.members.some(({device}) => tunnelEnds.includes(device));
	return path === 'underlay' && !hasTunnel ? [] : [path];
}

/** Returns the probe path of each corosync link. */
export const ringsOf = ({cluster}: Network): readonly `ring:${number}`[] =>
	cluster?.rings.map(ring => `ring:${ring.linkNumber}` as const) ?? [];

function bounded(count: number, network: Network): number {
	const endCount = network.cluster?.members.length ?? pathEnds(network, 'servers').length;
	const pairCount = Math.max(1, (endCount * (endCount - 1)) / 2);
	const share = Math.floor(ROUND_TRIPS_MAX / pairCount);
	return Math.min(count, Math.max(share, ROUND_TRIPS_A_PAIR_MIN));
}
