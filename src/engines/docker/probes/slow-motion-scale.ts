/** How far a lab's cables can be slowed down without its daemons noticing, and what the design's tunnels add to the result. */
import {maxOf, minOf} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {removal, type Removal, tunnelName} from '../../../model/network/queries/removal.ts';
import {tunnelCost} from '../../../model/network/queries/tunnel-cost.ts';
import {bfdDetectionMs} from '../../../model/overlays/_bfd.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {cableSpreadMs} from '../../interface/cable-spread.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {effectiveCable, partedPeers} from '../../interface/effective.ts';
import {FULL_SCALE, PROBE_BITS, type Scale} from '../traffic/scale.ts';
import type {PairRoundTrips} from './round-trips.ts';

const FACTOR_MAX = 50;

/** The longest slowed round trip. A write to shared storage takes many of them, and must not look blocked. */
const RTT_MS_MAX = {plain: 100, withStorage: 40};

/** Jitter reorders frames in slow motion, and OpenVPN drops a packet that more than 64 others have overtaken. */
const JITTER_MS_MAX = 8;

/** `slowestMs` is the longest median at real speed. `null`: the cables cannot be slowed to half their speed. */
export function slowMotionScale(
	network: Network,
	active: readonly Effect[],
	slowestMs: number,
): Scale | null {
	const wires = network.cables
		.map(cable => effectiveCable(network, cable, active))
		.flatMap(({aToB, bToA}) => [aToB, bToA])
		.filter(({oneWayDelayMs}) => oneWayDelayMs <= slowestMs);
	const rttMs = harmlessRttMs(network);
	const slowdown = Math.floor(
		Math.min(
			FACTOR_MAX,
			rttMs / slowestMs,
			// Other links and storage may use slower cables than the probes do.
			rttMs /
				2 /
				maxOf(
					wires.map(({oneWayDelayMs}) => oneWayDelayMs),
					0,
				),
			JITTER_MS_MAX /
				maxOf(
					wires.map(({jitterMs}) => jitterMs),
					0,
				),
		),
	);
	return slowestMs === 0 || slowdown < 2
		? null
		: {...FULL_SCALE, slowdown, idle: {delayMsMax: slowestMs, frameBits: probeFrameBits(network)}};
}

/** The size of a probe on a cable, inside the largest of the design's tunnels. */
export function probeFrameBits({overlays}: Network): number {
	const overheadsBytes = overlays.map(({overheadBytes}) => overheadBytes);
	return PROBE_BITS + 8 * maxOf(overheadsBytes, 0);
}

/** Returns the longest slowed round trip that the daemons' timers allow. A token's rotation, half a round trip a member, may take a tenth of its timeout. */
function harmlessRttMs(network: Network): number {
	const {cluster, overlays} = network;
	return minOf([
		sharedStores(network).length > 0 ? RTT_MS_MAX.withStorage : RTT_MS_MAX.plain,
		cluster === null ? Infinity : cluster.totem.effectiveTokenMs / (5 * cluster.members.length),
		...overlays.flatMap(({bfd}) => (bfd === null ? [] : bfdDetectionMs(bfd) / 3)),
	]);
}

/**
 * How much of the spread of round trips may count as the cables'. On a starved host none does, because the lab cannot tell their
 * jitter from the waits of its switches and tunnels.
 */
export function certainJitterMs(
	network: Network,
	active: readonly Effect[],
	isStarved: boolean,
): number {
	const cables = network.cables.map(cable => effectiveCable(network, cable, active));
	// The fastest round trip is as far below the median as the slowest is above it.
	return isStarved ? 0 : 2 * cableSpreadMs(cables);
}

/** Calculates what the tunnels add to a pair's round trips. A detour around a fault can cross more of them than the usual path. */
export function tunnelMsUnder(
	network: Network,
	active: readonly Effect[],
): (pair: Pick<PairRoundTrips, 'from' | 'to'>) => number {
	const broken = removalUnderEffects(network, active);
	return pair =>
		Math.max(tunnelCost(network, pair).tunnelMs, tunnelCost(network, pair, broken).tunnelMs);
}

/** The parts that the active effects take away. */
export function removalUnderEffects(network: Network, active: readonly Effect[]): Removal {
	return removal({
		cables: active.flatMap(effect => (effect.kind === 'cut' ? effect.cable : [])),
		devices: active.flatMap(effect => (effect.kind === 'device' ? effect.device : [])),
		tunnels: network.overlays.flatMap(({id, tunnels}) =>
			tunnels
				.filter(({a, b}) => partedPeers(a, active).includes(b))
				.map(tunnel => tunnelName(id, tunnel)),
		),
	});
}
