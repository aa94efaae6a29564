/** One run of the simulator: what the engine's calls do to its world. */
import {bug} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {DaemonName} from '../interface/effect.types.ts';
import type {Condition} from '../interface/engine.types.ts';
import {workloadDaemons} from '../interface/workload-daemons.ts';
import {quantised} from './clock.ts';
import {ending} from './effects.ts';
import {
	daemonsOfCluster,
	startHostCluster,
	stopHostCluster,
	type ClusterContext,
	type Processes,
} from './hosts/cluster.ts';
import type {Ha} from './ha/ha.types.ts';
import type {Corosync} from './hosts/corosync.types.ts';
import type {SimulatedOverlay} from './overlays/overlay.types.ts';
import {daemonName} from './overlays/tunnels.ts';
import {speakBeforeChange} from './switching/bonds.ts';
import {isSwitchingSettled, noticeLinks} from './switching/switching.ts';
import {runWorld, type World, simulatedHostOf} from './world.ts';
import type {GuestMachines} from './workload/guest-machines.ts';

export type Session = {
	readonly world: World;
	readonly overlays: readonly SimulatedOverlay[];
	readonly processes: Processes;
	readonly ha: Ha | null;
	readonly machines: GuestMachines;
};

/** From the first message to the last forwarding port, with STP's default timers and several bridges in a row. */
const SWITCHING_SETTLED_MS_MAX = 120_000;
/** Tunnels that are not up by then are left to their daemons; the live lab waits as long. */
const TUNNELS_UP_MS_MAX = 15_000;
/** A timed condition is looked at this often without an event. */
const RECHECK_MS = 50;
/** Orderly ends take no longer than this, unless they wait for guests to leave. */
const ENDINGS_MS_MAX = 60_000;

/** Power on everything, let bonds and spanning trees settle, and give every tunnel the chance to come up. */
export function bringUpSimulation({world, overlays}: Session): void {
	for (const {device} of world.fabric.devices) {
		world.journal.record({kind: 'device', device: device.id, state: 'running'});
	}
	noticeLinks(world);
	passSimulatedTime(world, SWITCHING_SETTLED_MS_MAX, () => isSwitchingSettled(world));
	for (const host of world.hosts.values()) {
		for (const start of host.wanted.values()) {
			start(world.nowMs);
		}
	}
	passSimulatedTime(world, TUNNELS_UP_MS_MAX, () =>
		overlays.every(overlay => overlay.allTunnelsUp()),
	);
	// A tunnel may be a port of a bridge.
	passSimulatedTime(world, SWITCHING_SETTLED_MS_MAX, () => isSwitchingSettled(world));
}

export function startCluster(session: Session, nodes: readonly DeviceId[]): void {
	const [first] = nodes;
	if (first === undefined) {
		return;
	}
	const context = clusterOf(session);
	const {members} = context.cluster;
	if (members.every(({device}) => corosyncOn(session, device) === undefined)) {
		const listed = simulatedHostOf(session.world, first).disk.config?.members ?? members;
		// No corosync runs yet. Starting only a part of the members stands for a cold start after a power cut.
		session.machines.begin(nodes.length < listed.length ? 'cold' : 'warm');
	}
	const arbiter = context.cluster.qdevice?.device;
	// The arbiter serves whoever comes; it is started with the first of them and stays.
	const isNew =
		arbiter !== undefined && !simulatedHostOf(session.world, arbiter).wanted.has('corosync-qnetd');
	const all = isNew ? [arbiter, ...nodes] : nodes;
	for (const node of new Set(all)) {
		startHostCluster(context, simulatedHostOf(session.world, node));
	}
}

/** Ends the daemons in good order; returns when they have ended. */
export function stopCluster(session: Session, nodes: readonly DeviceId[]): void {
	if (nodes.length === 0) {
		return;
	}
	const context = clusterOf(session);
	for (const node of nodes) {
		stopHostCluster(context, simulatedHostOf(session.world, node), ending(session.world));
	}
	settleEndings(session.world);
}

/** Runs `change`, which applies or heals effects, and waits for the orderly stops that it began. Tunnels and LACP first count as just heard. */
export function changeNetwork({world, overlays}: Session, change: () => void): void {
	for (const overlay of overlays) {
		overlay.hearEverybody();
	}
	speakBeforeChange(world);
	change();
	settleEndings(world);
}

export function waitFor(world: World, condition: Condition, limitMs: number): 'met' | 'limit' {
	const {journal} = world;
	const endMs = world.nowMs + quantised(limitMs);
	const stepMs = condition.isTimed === true ? RECHECK_MS : Infinity;
	for (;;) {
		if (condition.holds(journal.history(), world.nowMs)) {
			return 'met';
		}
		if (world.nowMs >= endMs) {
			return 'limit';
		}
		const seen = journal.history().length;
		runWorld(world, Math.min(endMs, world.nowMs + stepMs), () => journal.history().length > seen);
	}
}

export function passSimulatedTime(
	world: World,
	durationMs: number,
	isDone: () => boolean = never,
): void {
	if (!isDone()) {
		runWorld(world, world.nowMs + quantised(durationMs), isDone);
	}
}

/** The node's corosync, if it runs. */
export function corosyncOn(
	{processes}: Pick<Session, 'processes'>,
	device: DeviceId,
): Corosync | undefined {
	const corosync = processes.get(device);
	return corosync === undefined || corosync.gone ? undefined : corosync;
}

export function simulatedDaemonsOn({world}: Session, device: DeviceId): readonly DaemonName[] {
	const {overlays} = world.network;
	const tunnels = overlays.filter(({members}) => members.some(member => member.device === device));
	return [
		...tunnels.map(daemonName),
		...workloadDaemons(world.network, device),
		...daemonsOfCluster(world.network, device),
	];
}

const never = (): boolean => false;

function settleEndings(world: World): void {
	const waitsMs = [...world.hosts.values()].map(
		host => (host.ending?.forcedAtMs ?? 0) - world.nowMs,
	);
	passSimulatedTime(world, ENDINGS_MS_MAX + Math.max(0, ...waitsMs), () => world.endings === 0);
}

function clusterOf({world, processes, ha}: Session): ClusterContext {
	const cluster = world.network.cluster ?? bug(`${world.network.name} has no cluster to start`);
	return {world, processes, ha, cluster};
}
