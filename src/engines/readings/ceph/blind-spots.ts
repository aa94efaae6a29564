/** The times in a run at which writes to Ceph may have waited without any engine seeing it. */
import {difference} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {groupBy} from '../../../core/group-by.ts';
import {unorderedPairs} from '../../../core/lists.ts';
import {memoizePair} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cephPool, lacksReporters} from '../../../model/network/queries/ceph-pool.ts';
import {areEndsJoined} from '../../../model/network/queries/joined-ends.ts';
import type {Ceph} from '../../../model/network/workload.types.ts';
import {nodesOf} from '../../../model/workload/participants.ts';
import {OSD_STALL_MS_MAX} from '../../../model/workload/storage/ceph.ts';
import {devicesOfEnds, guestsOn} from '../../../model/workload/storage/kind.ts';
import type {RunState} from '../../interface/effective.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {inTimeOrder, runTimeline, type Span} from '../../interface/timeline.ts';
import {followSituation, type RunSituation, guestHosts} from '../situation.ts';
import {type BrokenParts, cephPaths} from '../tcp-paths.ts';

export type BlindSpot = {
	/**
	 * `osds`: the node's OSDs were lost, which stalls every client. `path`: the node's guests may have lost their way
	 * to Ceph.
	 */
	readonly kind: 'osds' | 'path';
	readonly node: DeviceId;
	readonly fromMs: number;
	readonly toMs: number;
	/** The place in the history of the event with which it began. */
	readonly seq: number;
	/** The longest that a write can have waited. It is infinite if only the repair would end the wait. */
	readonly stallMsMax: number;
};

type OpenSpot = Omit<BlindSpot, 'stallMsMax' | 'toMs'> & {
	/** How long Ceph takes to go on by itself. */
	readonly failoverMs: number;
	/** Whether the node goes on where it was as soon as the fault ends. */
	readonly isRunning: boolean;
};

/** TCP doubles its pause after each lost retransmission, and begins with about this (RFC 6298). */
const FIRST_RETRANSMIT_MS = 1000;

export const blindSpots = memoizePair(
	(network: Network, run: ScenarioRun): readonly BlindSpot[] => {
		const {ceph} = network.workload;
		if (ceph === null) {
			return [];
		}
		const {repairMs} = runTimeline(network, run);
		const situation = followSituation(network);
		const open = new Map<string, OpenSpot>();
		const states = new Map<DeviceId, RunState>();
		const spots: BlindSpot[] = [];
		const close = (key: string, {failoverMs, isRunning, ...spot}: OpenSpot, atMs: number): void => {
			// TCP's pause has been doubling, so its next retransmission may come as long after the spot's end as the spot lasted.
			const resumesBeforeRepair = isRunning && atMs < repairMs;
			const resumedMs = resumesBeforeRepair
				? 2 * (atMs - spot.fromMs) + FIRST_RETRANSMIT_MS
				: Infinity;
			spots.push({...spot, toMs: atMs, stallMsMax: Math.min(failoverMs, resumedMs)});
			open.delete(key);
		};
		for (const event of inTimeOrder(run.events)) {
			const now = situation.see(event);
			if (!['fault', 'device', 'storage', 'holder'].includes(event.kind)) {
				continue;
			}
			if (event.kind === 'device') {
				states.set(event.device, event.state);
			}
			const found = new Map(
				[...lostOsds(network, now, states), ...unprovenHosts(network, now)].map(spot => [
					`${spot.kind} ${spot.node}`,
					{...spot, fromMs: event.atMs, seq: event.seq},
				]),
			);
			for (const [key, opening] of open) {
				if (!found.has(key)) close(key, opening, event.atMs);
			}
			for (const [key, opening] of found) {
				const before = open.get(key);
				const isRunning = opening.isRunning && before?.isRunning !== false;
				const failoverMs = Math.max(opening.failoverMs, before?.failoverMs ?? 0);
				open.set(key, {...opening, ...before, isRunning, failoverMs});
			}
		}
		open.forEach((opening, key) => close(key, opening, Infinity));
		return spots;
	},
);

/** Whether Ceph lost OSDs that no engine ran. The pause that the run shows is then only that of the monitors. */
export const hasUnseenPause = (network: Network, run: ScenarioRun, {toMs}: Span): boolean =>
	cephPool(network) === null &&
	blindSpots(network, run).some(({kind, fromMs}) => kind === 'osds' && fromMs < toMs);

type Found = Omit<OpenSpot, 'fromMs' | 'seq'>;

function unprovenHosts(network: Network, situation: RunSituation): readonly Found[] {
	const hasGuest = (node: DeviceId): boolean =>
		guestsOn(network.workload, 'ceph').some(({name}) =>
			guestHosts(network, name, situation).includes(node),
		);
	return situation.unprovenCephUsers
		.filter(hasGuest)
		.map(node => ({kind: 'path', node, failoverMs: Infinity, isRunning: true}));
}

/** Where the design names no OSDs, any node may have some. */
const osdHostsOf = (network: Network, {osdHosts}: Ceph): readonly DeviceId[] =>
	osdHosts.length > 0 ? devicesOfEnds(osdHosts) : nodesOf(network);

function lostOsds(
	network: Network,
	{broken}: RunSituation,
	states: ReadonlyMap<DeviceId, RunState>,
): readonly Found[] {
	const {ceph} = network.workload;
	const isIntact = broken.effects.length + broken.devices.length === 0;
	if (ceph === null || cephPool(network) !== null || isIntact) {
		return [];
	}
	const hosts = osdHostsOf(network, ceph);
	const lost = hosts.filter(
		host => broken.devices.includes(host) || cutOffHosts(network, broken).includes(host),
	);
	const named = {...ceph, osdHosts: hosts.map(device => ({device, osds: 1}))};
	const silentMs = lacksReporters(named, host => !broken.devices.includes(host))
		? Infinity
		: OSD_STALL_MS_MAX.silent;
	return lost.map(node => {
		const state = states.get(node) ?? 'running';
		const failoverMs = state === 'stopped' ? OSD_STALL_MS_MAX.shutdown : silentMs;
		return {kind: 'osds', node, failoverMs, isRunning: state === 'running' || state === 'frozen'};
	});
}

/** The running hosts of OSDs that may have lost others. Of two that have lost each other, it is the one that has lost more. */
const cutOffHosts = memoizePair((network: Network, broken: BrokenParts): readonly DeviceId[] => {
	const {ceph} = network.workload;
	const running = difference(ceph === null ? [] : osdHostsOf(network, ceph), broken.devices);
	const {reach} = cephPaths(network, broken);
	const lostPairs = [ceph?.publicNetwork ?? [], ceph?.clusterNetwork ?? []]
		.flatMap(ends => unorderedPairs(ends.filter(({device}) => running.includes(device))))
		.filter(pair => reach(pair, new Set()) !== 'yes' && areEndsJoined(network, pair));
	const losses = groupBy(lostPairs.flat(), ({device}) => device);
	const most = Math.max(0, ...[...losses.values()].map(({length}) => length));
	return running.filter(host => losses.get(host)?.length === most);
});
