/** Simulates the devices behind Pacemaker's fence agents, from the order to its effect. */
import {SBD_LOOP_MS} from '../../../model/cluster/pacemaker/times.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {intersects} from '../../../core/lists.ts';
import {bmcTimes, fencersNow} from '../../interface/fence-device.ts';
import type {Fencing} from '../../../model/network/cluster.types.ts';
import {
	attemptMsMax,
	fenceDeviceOf,
	isNeverConfirmed,
} from '../../../model/network/queries/fencing.ts';
import {resetHost} from '../hosts/reset.ts';
import {activeEffects, after, type World} from '../world.ts';

type Order = {
	readonly fencing: Fencing;
	readonly target: DeviceId;
	/** Whether `priority-fencing-delay` protects the target. */
	readonly hasPriority: boolean;
	/** Returns the nodes of the partition that requests the fencing. Any of them that reaches the device can send the request. */
	readonly by: () => readonly DeviceId[];
	readonly beforePowerChanges: () => void;
	readonly done: (isOff: boolean) => void;
};

export function orderFencing(world: World, order: Order): void {
	const {fencing, target, by, done} = order;
	const delayMs = drawDelayMs(world, order);
	const {leavesMs, actsMs, confirmsMs} = timesOf(world, fencing);
	if (leavesMs >= attemptMsMax(fencing)) {
		// The agent is ended before it has logged in.
		after(world, delayMs + attemptMsMax(fencing), () => {
			done(false);
		});
		return;
	}
	after(world, delayMs + leavesMs, () => {
		const senders = by();
		if (senders.length === 0) {
			// The requesting nodes were fenced first.
			return;
		}
		const isReached = intersects(fencersIn(world, target), senders);
		if (!isReached) {
			after(world, fencing.timeoutMs, () => {
				done(false);
			});
			return;
		}
		if (fencing.agent !== 'fence_watchdog') {
			after(world, actsMs, () => {
				switchOff(world, order);
			});
		}
		const timesOut = isNeverConfirmed(world.network, fencing);
		after(world, timesOut ? attemptMsMax(fencing) - leavesMs : confirmsMs, () => {
			if (timesOut) {
				done(false);
			} else if (by().length > 0) {
				world.journal.record({kind: 'fence', node: target, state: 'acknowledged'});
				const host = world.hosts.get(target);
				if (host !== undefined) {
					host.fencedMs = world.nowMs;
				}
				done(true);
			}
		});
	});
}

/**
 * Draws whole seconds, as the fencer does (fenced_commands.c, schedule_stonith_command). A few seeds would usually miss the worst draw, in which both
 * nodes wait the longest and tie. So every fourth seed has it, beginning with the second.
 */
function drawDelayMs(
	{network, seed, prng, nowMs}: World,
	{fencing, target, hasPriority}: Order,
): number {
	const {delayMs = 0, delayMsMax = delayMs} = fenceDeviceOf(network.cluster, target) ?? {};
	const spreadS = Math.floor((delayMsMax - delayMs) / 1000);
	const drawnS =
		seed % 4 === 2 ? spreadS : prng.fork(`fence ${target} ${nowMs}`).below(spreadS + 1);
	return (hasPriority ? (fencing.priorityDelayMs ?? 0) : 0) + delayMs + 1000 * drawnS;
}

/** The times until a fence order has left its sender, until it takes effect, and until it is confirmed. */
function timesOf({network}: World, {agent, watchdogMs, assumedAfterMs}: Fencing) {
	const bmc = bmcTimes(network);
	return agent === 'fence_ipmilan'
		? {leavesMs: bmc.loginMs, actsMs: bmc.powerOffMs, confirmsMs: bmc.confirmsMs}
		: agent === 'fence_sbd'
			? {leavesMs: 0, actsMs: SBD_LOOP_MS, confirmsMs: 2 * watchdogMs}
			: {leavesMs: 0, actsMs: 0, confirmsMs: assumedAfterMs};
}

/** Resets the target. A BMC does that from outside, but the node itself has to read sbd's message. */
function switchOff(world: World, {fencing, target, beforePowerChanges}: Order): void {
	const host = world.hosts.get(target);
	const takesEffect = fencing.agent === 'fence_ipmilan' || readsDisk(world, target);
	if (host?.device.powered === true && takesEffect) {
		resetHost(world, host, beforePowerChanges);
	}
}

/** Whether a node can read its sbd slot. All slots are on one disk, so it can if it could fence another node. */
export function readsDisk(world: World, node: DeviceId): boolean {
	const {cluster} = world.network;
	const other = cluster?.members.find(({device}) => device !== node)?.device;
	return other !== undefined && fencersIn(world, other).includes(node);
}

function fencersIn(world: World, target: DeviceId): readonly DeviceId[] {
	const off = world.fabric.devices.filter(({powered}) => !powered).map(({device}) => device.id);
	return fencersNow(world.network, target, {off, active: activeEffects(world)});
}
