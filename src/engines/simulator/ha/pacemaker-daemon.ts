/** Pacemaker of one host, with sbd where the cluster has it. */
import type {HaFiles} from '../../../model/cluster/ha/ha.types.ts';
import {askedMoves} from '../../interface/guests-by-hand.ts';
import {uniq} from 'es-toolkit/array';
import {
	controllerRound,
	type Controller,
	type PacemakerNode,
} from '../../../model/cluster/pacemaker/controller.ts';
import {PACEMAKER_ROUND_MS, SBD_SILENCE_MS} from '../../../model/cluster/pacemaker/times.ts';
import {viewFiles} from '../../../model/cluster/ha/replicas.ts';
import {deviceId, type DeviceId} from '../../../core/ids.ts';
import type {Fencing} from '../../../model/network/cluster.types.ts';
import type {Watcher} from '../hosts/corosync.types.ts';
import {hasSbd, hasTopPriority} from '../../../model/network/queries/fencing.ts';
import {daemonStarted} from '../hosts/daemons.ts';
import type {Daemon, Host} from '../hosts/host.ts';
import {resetHost} from '../hosts/reset.ts';
import {ringCarries} from '../hosts/ring-carries.ts';
import {createTimers} from '../hosts/timers.ts';
import {activeEffects, after, type World} from '../world.ts';
import {orderFencing, readsDisk} from './fence-order.ts';
import type {HaContext} from './ha-daemon.ts';
import {isRunning, losePowerOf, startService, stoppedServices, stopService} from './services.ts';

type Context = HaContext & {readonly fencing: Fencing};

export function startPacemaker(world: World, host: Host, context: Context): void {
	const {ha, fencing, corosync} = context;
	const localNode = host.server.id;
	const cycle = host.powerCycles;
	let isFrozen = false;
	const timers = createTimers<'round'>(world, () => isFrozen);
	const controller = controllerOf(nodeOf(world, host, context), fencing, world.nowMs);
	const reset = (): void => {
		if (host.powerCycles === cycle && host.device.powered) {
			resetHost(world, host, ha.beforePowerChanges);
		}
	};
	const isResetDue = createResetCheck(world, localNode, context);
	// A ring may break again within a round, as beside a node that only sends. Corosync tells Pacemaker of each one, so none is missed.
	const watcher: Watcher = {quorumChanged: () => timers.arm('round', 0, round)};
	const end = (): void => {
		timers.cancelAll();
		corosync()?.watchers.delete(watcher);
		ha.joined.delete(localNode);
	};
	const round = (): void => {
		if (isResetDue()) {
			reset();
			return;
		}
		const ring = corosync();
		ring?.watchers.add(watcher);
		if (ring !== undefined && ringCarries(ring)) {
			controllerRound(controller);
		}
		timers.arm('round', PACEMAKER_ROUND_MS, round);
	};
	const daemon: Daemon = {
		kill: () => {
			end();
			if (hasSbd(fencing) && host.device.powered) {
				after(world, SBD_SILENCE_MS + fencing.watchdogMs, reset);
			}
		},
		// An orderly stop ends the node's guests and announces that it leaves, so that it is not fenced.
		stop: (atMs, ended) => {
			end();
			ha.services.forEach(({name: guest}) => {
				stopService(world, {ha, guest, on: localNode});
			});
			const files = controller.node.files();
			files.version += 1;
			files.leaving.add(localNode);
			ended(atMs);
		},
		freeze: () => {
			isFrozen = true;
			if (hasSbd(fencing)) {
				after(world, fencing.watchdogMs, () => {
					if (isFrozen) {
						reset();
					}
				});
			}
		},
		thaw: () => {
			isFrozen = false;
			timers.catchUp();
		},
	};
	host.endGuests = () => {
		losePowerOf(world, ha, localNode);
	};
	forgetStatus(ha, localNode);
	daemonStarted(world, host, {name: 'pacemaker', daemon});
	timers.arm('round', PACEMAKER_ROUND_MS, round);
}

/**
 * Pacemaker keeps the states of nodes only in memory (lib/cib/cib_file.c, cib_file_prepare_xml). So a node that starts alone does not know
 * that it has fenced its peer before, and does so again. Any running node's copy is newer.
 */
function forgetStatus({replicas}: HaContext['ha'], node: DeviceId): void {
	const files = viewFiles(replicas, node, [node]);
	files.version = 0;
	files.nodes.clear();
	files.leaving.clear();
}

/** Returns a check for each round: whether a node that was once healthy has to reset itself, by the `suicide` policy or by sbd's watchdog. */
function createResetCheck(
	world: World,
	localNode: DeviceId,
	{fencing, cluster, corosync}: Context,
): () => boolean {
	const {agent, withoutQuorum, watchdogMs} = fencing;
	const isSuicide = (isQuorate: boolean): boolean => !isQuorate && withoutQuorum === 'suicide';
	/** When sbd last fed the watchdog. It is `null` until the node is first healthy, and no reset happens before that. */
	let fedMs: number | null = null;
	// sbd-cluster.c: with two_node, sbd trusts quorum only while both nodes are there.
	const membersMin = cluster.quorum.twoNode ? 2 : 1;
	// With a disk, sbd needs the cluster only once it cannot read that any more.
	const needsCluster = (): boolean =>
		agent === 'fence_watchdog' || (agent === 'fence_sbd' && !readsDisk(world, localNode));
	return () => {
		const quorum = corosync()?.quorum;
		const isQuorate = quorum?.quorate === true;
		const isHealthy = isQuorate && quorum.members.length >= membersMin;
		if (agent === null || (fedMs === null && !isHealthy)) {
			return false;
		}
		if (fedMs === null || isHealthy || !needsCluster()) {
			fedMs = world.nowMs;
		}
		return isSuicide(isQuorate) || world.nowMs - fedMs >= SBD_SILENCE_MS + watchdogMs;
	};
}

function controllerOf(node: PacemakerNode, fencing: Fencing, nowMs: number): Controller {
	return {
		node,
		fences: fencing.agent !== null,
		withoutQuorum: fencing.withoutQuorum,
		fencing: new Set(),
		startedMs: nowMs,
		seen: '',
		seenRounds: 0,
		inquorateMs: -Infinity,
	};
}

function nodeOf(
	world: World,
	host: Host,
	{ha, cluster, fencing, corosync}: Context,
): PacemakerNode {
	const localNode = host.server.id;
	const online = (): readonly DeviceId[] => {
		const members = corosync()?.quorum.members ?? [];
		return cluster.members
			.filter(
				({nodeid, device}) =>
					members.includes(nodeid) && world.hosts.get(device)?.running.has('pacemaker') === true,
			)
			.map(({device}) => device);
	};
	// Unlike Proxmox VE's, its files can be written without quorum.
	const files = () => viewFiles(ha.replicas, localNode, uniq([localNode, ...online()]));
	// Pacemaker reads corosync's nodelist when it starts. A node that a reload adds is unknown until it joins, and so is not fenced.
	const listed = new Set((host.disk.config ?? cluster).members.map(({device}) => device));
	const isKnown = (node: DeviceId): boolean =>
		listed.has(node) || online().includes(node) || files().nodes.has(node);
	return {
		name: localNode,
		services: ha.services,
		get members() {
			return (corosync()?.cluster ?? cluster).members.map(({device}) => device).filter(isKnown);
		},
		nowMs: () => world.nowMs,
		quorate: () => corosync()?.quorum.quorate === true,
		online,
		joined: ha.joined,
		isMaintained: name =>
			activeEffects(world).some(effect => effect.kind === 'maintenance' && effect.device === name),
		movedTo: guest => askedMoves(activeEffects(world)).get(guest)?.to,
		files,
		stoppedServices: () => stoppedServices(world),
		otherGuests: name => ha.otherGuests.get(name) ?? 0,
		isRunning: (guest, on) => isRunning({ha, guest, on: deviceId(on)}),
		start: (guest, on) => startService(world, {ha, guest, on: deviceId(on)}),
		stop: (guest, on) => {
			stopService(world, {ha, guest, on: deviceId(on)});
		},
		fence: (target, done) => {
			const cycle = host.powerCycles;
			orderFencing(world, {
				fencing,
				target: deviceId(target),
				hasPriority: isProtected(target, {listed: [...listed], online: online(), files: files()}),
				done,
				by: () => (host.powerCycles === cycle && host.device.powered ? online() : []),
				beforePowerChanges: ha.beforePowerChanges,
			});
		},
	};
}

type Sides = {
	readonly listed: readonly string[];
	readonly online: readonly string[];
	readonly files: HaFiles;
};

/** A side with more than half of the nodes does not wait. A lost node counts with the guests that it had. */
const isProtected = (target: string, {listed, online, files}: Sides): boolean =>
	online.length <= listed.length / 2 &&
	hasTopPriority(target, listed, node => files.guestCounts.get(node) ?? 0);
