/** pve-ha-lrm, pve-ha-crm and watchdog-mux of one host, which start and end together. */
import {quantised} from '../clock.ts';
import {
	type Agent,
	agentRound,
	createAgent,
	dismissAgent,
	endAgent,
	endUnder,
	takeTurn,
} from '../../../model/cluster/ha/agent.ts';
import type {HaNode} from '../../../model/cluster/ha/ha.types.ts';
import {createManager, endManager, managerRound} from '../../../model/cluster/ha/manager.ts';
import {hasPendingWork} from '../../../model/cluster/ha/pending.ts';
import {viewFiles} from '../../../model/cluster/ha/replicas.ts';
import {LOCK_RETRY_MS, SAFE_STALL_MS} from '../../../model/cluster/ha/times.ts';
import {
	closeWatchdog,
	createWatchdog,
	feedWatchdog,
	resetDueMs,
	type Watchdog,
} from '../../../model/cluster/ha/watchdog.ts';
import {deviceId, type DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {firstMaster, guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {guestsWithoutWorker, haGuestsPerNodeMax} from '../../../model/workload/start-turns.ts';
import {timeMs} from '../../../model/network/times.ts';
import {staticScheduler} from '../../../model/workload/scheduler.ts';
import type {Corosync} from '../hosts/corosync.types.ts';
import {daemonStarted} from '../hosts/daemons.ts';
import type {Daemon, Host} from '../hosts/host.ts';
import {createTimers, type Timers} from '../hosts/timers.ts';
import {activeEffects, after, type World} from '../world.ts';
import {limitShutdown} from './blocked-shutdown.ts';
import type {Ha} from './ha.types.ts';
import {migrateService} from './migrations.ts';
import {createPmxcfs, type Pmxcfs} from './pmxcfs.ts';
import {runRounds} from './rounds.ts';
import {resetHost} from '../hosts/reset.ts';
import {
	listMoveOrders,
	isRunning,
	losePowerOf,
	startService,
	stoppedServices,
	stopService,
} from './services.ts';

export type HaContext = {
	readonly cluster: Cluster;
	readonly ha: Ha;
	/** The host's corosync, while it runs. */
	readonly corosync: () => Corosync | undefined;
};

export function startHa(world: World, host: Host, context: HaContext): void {
	const {ha, corosync} = context;
	const localNode = host.server.id;
	let isFrozen = false;
	const timers = createTimers<'agent' | 'manager' | 'workers'>(world, () => isFrozen);
	const watchdog = createWatchdog();
	const guard = armedGuard(world, host, {context, watchdog});
	const pmxcfs = createPmxcfs(world, corosync);
	const node = nodeOf(world, host, {context, watchdog, guard, pmxcfs});
	const agent = createAgent(node);
	const manager = createManager(node);
	let ended: (atMs: number) => void = () => undefined;
	// systemd ends the LRM first: until then the master may be needed to freeze what runs here.
	const end = (): void => {
		endManager(manager);
		timers.cancelAll();
		guard.end();
		ha.watchdogs.delete(localNode);
		ended(world.nowMs);
	};
	const kill = (): void => {
		timers.cancelAll();
		if (!host.device.powered) {
			guard.end();
			ha.watchdogs.delete(localNode);
		} else if (watchdog.fedMs.size > 0) {
			watchdog.brokenMs = world.nowMs;
			guard.look();
		}
	};
	const daemon: Daemon = {
		kill,
		stop: (_atMs, whenEnded) => {
			ended = whenEnded;
			if (ha.dismissed.has(localNode)) {
				dismissAgent(agent);
				end();
			} else {
				endAgent(agent, endUnder(context.cluster.haShutdownPolicy, host.ending?.how ?? 'restart'));
				limitShutdown(world, host, {ha, agent});
			}
		},
		freeze: atMs => {
			isFrozen = true;
			watchdog.frozenMs = atMs;
			guard.look();
		},
		thaw: () => {
			isFrozen = false;
			watchdog.frozenMs = null;
			timers.catchUp();
		},
	};
	noteBoot(world, host, ha);
	ha.agents.set(localNode, agent);
	ha.isQuorate.set(localNode, () => corosync()?.quorum.quorate === true);
	host.endGuests = () => losePowerOf(world, ha, localNode);
	daemonStarted(world, host, {name: 'pve-ha-manager', daemon});
	const lead = () => (yieldsFirstElection(world, node) ? LOCK_RETRY_MS : managerRound(manager));
	const common = {localNode, timers, pmxcfs, end};
	runRounds(world, {...common, name: 'manager', round: lead});
	runRounds(world, {...common, name: 'agent', round: roundWithTurns(world, agent, timers)});
}

/** The LRM's round. While guests wait for a worker, the next ones start whenever a start's time has passed. */
function roundWithTurns({network}: World, agent: Agent, timers: Timers<'workers'>) {
	const planTurn = (): void => {
		if (agent.isQueued) {
			timers.arm('workers', timeMs(network, 'guest-start'), () => {
				takeTurn(agent);
				planTurn();
			});
		}
	};
	return (): number | null => {
		const isPlanned = agent.isQueued;
		const waitMs = agentRound(agent);
		if (!isPlanned) {
			planTurn();
		}
		return waitMs;
	};
}

/** Whether a running LRM or its master is about to act, or a watchdog has missed its updates. */
export function isHaAtWork({hosts, nowMs}: World, {agents, watchdogs}: Ha): boolean {
	return (
		[...watchdogs.values()].some(watchdog => resetDueMs(watchdog) < nowMs + SAFE_STALL_MS) ||
		[...agents].some(
			([node, agent]) =>
				hosts.get(node)?.running.has('pve-ha-manager') === true && hasPendingWork(agent),
		)
	);
}

/** Whether a CRM leaves the lock to `firstMaster`, whose failure is the worst case. It does so until a master has given its first order. */
function yieldsFirstElection({network, hosts}: World, node: HaNode): boolean {
	const first = firstMaster(network);
	return (
		first !== null &&
		first !== node.name &&
		node.files().lastUid === 0 &&
		node.online().includes(first) &&
		hosts.get(first)?.running.has('pve-ha-manager') === true
	);
}

/** Watches a node's watchdog. It resets the node only if the cluster uses fencing. */
function armedGuard(
	world: World,
	host: Host,
	{context, watchdog}: {readonly context: HaContext; readonly watchdog: Watchdog},
): Guard {
	const {ha, cluster} = context;
	if (cluster.haFencing) {
		ha.watchdogs.set(host.server.id, watchdog);
	}
	return createGuard(world, watchdog, () => {
		if (cluster.haFencing) {
			resetHost(world, host, ha.beforePowerChanges);
		}
	});
}

/** Notes the first start after each boot. The cluster file system counts the age of a lock from no earlier than that. */
function noteBoot(world: World, {server, powerCycles: powerCycle}: Host, ha: Ha): void {
	if (ha.filesSince.get(server.id)?.powerCycle !== powerCycle) {
		ha.filesSince.set(server.id, {powerCycle, atMs: world.nowMs});
	}
}

type Guard = {
	/** Plans a check for the watchdog's deadline. Call it whenever that may have become earlier. */
	readonly look: () => void;
	readonly end: () => void;
};

/** Calls `due` once, when the watchdog runs out. A check that finds it fed plans the next check. */
function createGuard(world: World, watchdog: Watchdog, due: () => void): Guard {
	let nextCheckMs = Infinity;
	let isOver = false;
	const look = (): void => {
		const dueMs = resetDueMs(watchdog);
		if (dueMs < nextCheckMs && !isOver) {
			nextCheckMs = dueMs;
			after(world, dueMs - world.nowMs, expire);
		}
	};
	const expire = (): void => {
		nextCheckMs = Infinity;
		if (isOver) {
			return;
		}
		// The check comes at the nearest time that the clock can hold, which may be just before the deadline.
		if (quantised(resetDueMs(watchdog)) <= world.nowMs) {
			isOver = true;
			due();
		} else {
			look();
		}
	};
	return {
		look,
		end: () => {
			isOver = true;
		},
	};
}

/** Whether a node is in maintenance. A request that came while HA was disarmed is dropped for good (Manager.pm, update_crm_commands). */
function isMaintained(world: World, {dropped}: Ha, node: DeviceId): boolean {
	const active = activeEffects(world);
	const disarmed = active.findIndex(({kind}) => kind === 'ha-disarmed');
	const requests = active.filter(effect => effect.kind === 'maintenance' && effect.device === node);
	for (const request of requests.filter(
		candidate => disarmed !== -1 && active.indexOf(candidate) > disarmed,
	)) {
		dropped.add(request);
	}
	return requests.some(request => !dropped.has(request));
}

type NodeParts = {
	readonly context: HaContext;
	readonly watchdog: Watchdog;
	readonly guard: Guard;
	readonly pmxcfs: Pmxcfs;
};

function nodeOf(world: World, host: Host, {context, watchdog, guard, pmxcfs}: NodeParts): HaNode {
	const {ha, cluster, corosync} = context;
	const on = host.server.id;
	const races = world.prng.fork(`unlock ${on} ${world.nowMs}`);
	const recordArmed = (held: boolean): void => {
		world.journal.record({kind: 'holder', node: on, of: `ha-lock:${on}`, held});
	};
	const quorate = (): boolean => corosync()?.quorum.quorate === true;
	const devicesIn = memoize((members: readonly number[]) =>
		cluster.members
			.filter(({nodeid, device}) => device === on || members.includes(nodeid))
			.map(({device}) => device),
	);
	const lowestOf = memoize((members: readonly number[]) =>
		cluster.members.find(({nodeid}) => nodeid === Math.min(...members)),
	);
	const online = (): readonly DeviceId[] => devicesIn(corosync()?.quorum.members ?? []);
	return {
		name: on,
		services: ha.services,
		nowMs: () => world.nowMs,
		quorate: () => quorate() && !pmxcfs.isRefusing,
		online,
		isMaintained: () => isMaintained(world, ha, on),
		isDisarmAsked: () => activeEffects(world).some(({kind}) => kind === 'ha-disarmed'),
		stoppedServices: () => stoppedServices(world),
		moveOrders: () => listMoveOrders(world, ha),
		files: () => viewFiles(ha.replicas, on, quorate() ? online() : null),
		locksWatchedSinceMs: () => {
			const lowest = lowestOf(corosync()?.quorum.members ?? []);
			return lowest === undefined ? 0 : (ha.filesSince.get(lowest.device)?.atMs ?? 0);
		},
		// Two more messages round the ring race the master's next attempt. Measured masters both won and lost.
		unlockMs: () => (races.next() < 0.5 ? 0 : 1),
		otherGuests: name => ha.otherGuests.get(name) ?? 0,
		scheduler: staticScheduler(world.network),
		// A run begins with its guests running, so their first starts take no turns.
		get workers() {
			return world.hasBegun ? world.network.traffic.migrationsAtOnce : Infinity;
		},
		withoutWorker: names => namesWithoutWorker(world, names),
		runningCount: () => ha.running.get(on)?.size ?? 0,
		isRunning: guest => isRunning({ha, guest, on}),
		start: guest => startService(world, {ha, guest, on}),
		stop: guest => {
			stopService(world, {ha, guest, on});
		},
		migrate: (guest, to) => migrateService(world, {ha, guest, on}, deviceId(to)),
		feedWatchdog: client => {
			if (client === 'agent' && !watchdog.fedMs.has('agent')) {
				recordArmed(true);
			}
			feedWatchdog(watchdog, client, world.nowMs);
			guard.look();
		},
		closeWatchdog: client => {
			if (closeWatchdog(watchdog, client, world.nowMs) && client === 'agent') {
				recordArmed(false);
			}
		},
		fenced: lost => {
			world.journal.record({kind: 'fence', node: deviceId(lost), state: 'acknowledged'});
		},
	};
}

function namesWithoutWorker(
	{network, hasBegun}: World,
	names: readonly string[],
): readonly string[] {
	if (!hasBegun || names.length <= haGuestsPerNodeMax(network)) {
		return [];
	}
	const guests = names.flatMap(name => guestNamed(network, name) ?? []);
	return guestsWithoutWorker(network, guests).map(({name}) => name);
}
