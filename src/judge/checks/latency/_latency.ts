/** The effects of latency on corosync, based on measurements over delayed cables. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {areSkewed} from '../../../engines/interface/busyness.ts';
import {pathEnds} from '../../../engines/interface/probe-ends.ts';
import type {RttPair} from '../../../engines/interface/probe.types.ts';
import {atLeast} from '../../../engines/interface/round-trip-bounds.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {isOpenVswitch} from '../../../model/network/queries/needed-daemons.ts';
import {ringPaths} from '../../../model/network/queries/reach.ts';
import {tunnelCost, type TunnelCost} from '../../../model/network/queries/tunnel-cost.ts';
import {unjoinedPairs} from '../../../model/network/queries/unjoined-pairs.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import type {CheckInput} from '../check.types.ts';
import {listFaultFreeProbes} from '../_probes.ts';
import type {PairBudget} from './_round-trips.ts';

export type TokenTiming = {
	/** The time of one token rotation: the one-way delay times the number of nodes. It omits 0.3 to 1 ms of processing for each hop. */
	readonly rotationMs: number;
	/** Median time until an ordered message is delivered everywhere: half a rotation. */
	readonly orderedWriteMs: number;
	/** The round trip above which a rotation outlasts the token timeout: twice the timeout divided by the number of nodes. */
	readonly breaksAtRttMs: number;
	/** Above this rotation a healthy ring begins to resend its token needlessly. */
	readonly resendsAboveRotationMs: number;
};

/** corosync divides the token timeout by this to get the retransmit timeout (totemconfig.c). */
const RETRANSMITS = 4.2;

/** What a round trip means for corosync's token, or `null` without a cluster. */
export function calculateTokenTiming({cluster}: Network, rttMs: number): TokenTiming | null {
	if (cluster === null) {
		return null;
	}
	const count = cluster.members.length;
	const {effectiveTokenMs} = cluster.totem;
	const rotationMs = (count * rttMs) / 2;
	return {
		rotationMs,
		orderedWriteMs: rotationMs / 2,
		breaksAtRttMs: (2 * effectiveTokenMs) / count,
		// What the retransmit timeout leaves after an idle ring has held the token, which it does for 80 % of that timeout less 10 ms.
		resendsAboveRotationMs: 0.2 * Math.floor(effectiveTokenMs / RETRANSMITS) + 10,
	};
}

/**
 * Lists the bridges and switches on corosync's paths that a live lab runs with Open vSwitch in user space. A frame takes tenths
 * of a millisecond or more there, but only microseconds in hardware or in the kernel.
 */
export function userspaceSwitches(network: Network): readonly DeviceId[] {
	const devices = ringPaths(network, linksInUse(network)).flatMap(path => path.devices);
	return uniq(devices).filter(id =>
		network.devices.some(device => device.id === id && isOpenVswitch(device)),
	);
}

/** Lists the idle round trips that runs measured on these links, each with the delay that is assumed for its tunnels. */
export function idlePairs(
	{network, runs}: CheckInput,
	links: readonly Ring[] = linksInUse(network),
): readonly IdlePair[] {
	return listFaultFreeProbes(runs, 'rtt').flatMap(({run, result}) => {
		const link = links.find(({linkNumber}) => result.path === `ring:${linkNumber}`);
		if (link === undefined) {
			return [];
		}
		const isJoined = ({from, to}: RttPair): boolean =>
			!unjoinedPairs(network)(link).some(pair => pair.includes(from) && pair.includes(to));
		const ends = new Map(pathEnds(network, result.path).map(end => [end.device, end]));
		const isSkewed = areSkewed(network, run, result.pairs);
		return result.pairs.filter(isJoined).map(pair => {
			const [from, to] = [ends.get(pair.from), ends.get(pair.to)];
			// A lab that ran at real speed has measured its own tunnel daemons.
			const isAssumed = run.evidence !== 'measured' || pair.slowMotion !== undefined;
			return {
				run,
				pair,
				isSkewed,
				tunnels: isAssumed && from && to ? tunnelsBetween(network, {from, to}) : null,
			};
		});
	});
}

export type IdlePair = {
	readonly run: ScenarioRun;
	readonly pair: RttPair;
	/** Whether the host was so busy that the figures are only upper bounds. */
	readonly isSkewed: boolean;
	readonly tunnels: TunnelCost | null;
};

/** Returns a pair's p99. For a live lab, the delay that its host may have added is taken off. */
export const certainP99Ms = ({run, pair}: IdlePair): number =>
	(run.evidence === 'measured' ? atLeast(pair) : pair).p99Ms ?? 0;

/** The delay that tunnels add between two nodes, or `null` if they add none. */
export function tunnelsBetween(
	network: Network,
	ends: Pick<PairBudget, 'from' | 'to'>,
): TunnelCost | null {
	const cost = tunnelCost(network, ends);
	return cost.tunnelMsMax === 0 ? null : cost;
}

/** Returns `null` if no round trip came back, or for what is no statistic of round trips. */
export const rttStatistic = (
	{p50Ms, p95Ms, p99Ms, maxMs}: RttPair,
	statistic: string,
): number | null => ({p50: p50Ms, p95: p95Ms, p99: p99Ms, max: maxMs})[statistic] ?? null;
