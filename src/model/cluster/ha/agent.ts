/**
 * The local resource manager (LRM.pm): carries out the orders for its node while it holds the node's lock.
 *
 *   waiting ──a service is here, lock got──▶ active ──lock lost, or to be fenced──▶ lost
 *      ▲                                       │ ▲                                   │
 *      └─────────nothing here for long─────────┘ └───────────lock got again──────────┘
 *
 * The watchdog is fed with every renewal of the lock and only then: in `lost` it fires unless the lock comes back.
 */
import {agentLock, releaseLock, tryLock, writeFiles, type HeldLocks} from './files.ts';
import type {HaFiles, HaNode, ServiceEntry} from './ha.types.ts';
import {isUnfinished, ordersOf, type NodeOrders} from './orders.ts';
import {
	IDLE_ROUNDS_MAX,
	LOCK_RETRY_MS,
	LOCK_TRIES,
	RESTARTS_MAX,
	HA_ROUND_MS,
	WAITING_ROUND_MS,
} from './times.ts';

/**
 * `restart`: only the LRM, as by an upgrade of its package; otherwise its machine ends too, for a while or for long. `leave`: the
 * same, but not before its services have moved away.
 */
export type AgentEnd = 'restart' | 'reboot' | 'shutdown' | 'leave';

/** datacenter.cfg, `ha: shutdown_policy=…`. */
export type ShutdownPolicy = 'conditional' | 'freeze' | 'failover' | 'migrate';

/** LRM.pm, shutdown_request. */
export function endUnder(policy: ShutdownPolicy, how: Exclude<AgentEnd, 'leave'>): AgentEnd {
	return how === 'restart' || policy === 'conditional'
		? how
		: ({freeze: 'reboot', failover: 'shutdown', migrate: 'leave'} as const)[policy];
}

export type Agent = {
	readonly node: HaNode;
	readonly held: HeldLocks;
	state: 'waiting' | 'active' | 'lost';
	tries: number;
	idleRounds: number;
	/** The result of each order, by its uid. */
	results: ReadonlyMap<number, boolean>;
	/** What it has carried out in full, and how many guests ran then. */
	obeyed: {readonly orders: NodeOrders; readonly running: number} | null;
	/** Why it was asked to end; `null`: it was not. */
	ending: AgentEnd | null;
	/** Whether the others know that it is back. */
	isAnnounced: boolean;
	/** Whether a migration has begun whose result it does not have yet. */
	isMigrating: boolean;
	/** Whether guests wait for a worker. They get one with `takeTurn`, and not in a round. */
	isQueued: boolean;
	/** Starts that failed, by service. */
	readonly restarts: Map<string, number>;
};

export function createAgent(node: HaNode): Agent {
	return {
		node,
		held: new Map(),
		state: 'waiting',
		tries: 0,
		idleRounds: 0,
		results: new Map(),
		obeyed: null,
		restarts: new Map(),
		ending: null,
		isAnnounced: false,
		isMigrating: false,
		isQueued: false,
	};
}

/** One round; returns how long to wait for the next, or `null` when the agent has ended. */
export function agentRound(agent: Agent): number | null {
	const {node, state} = agent;
	const files = node.files();
	announce(agent, files);
	stopAsAsked(agent);
	if (hasNothingToEnd(agent)) {
		return exitAgent(agent);
	}
	if (isFenceAsked(files, node.name)) {
		agent.state = state === 'waiting' ? 'waiting' : 'lost';
		return WAITING_ROUND_MS;
	}
	if (isDisarmed(agent, files)) {
		return agent.ending === null ? WAITING_ROUND_MS : exitAgent(agent);
	}
	if (isEmptied(agent, files)) {
		releaseLock(node, agent.held, agentLock(node.name));
		node.closeWatchdog('agent');
		return agent.ending === null ? WAITING_ROUND_MS : exitAgent(agent);
	}
	if (wantsNoLock(agent)) {
		return WAITING_ROUND_MS;
	}
	if (!tryLock(node, agent.held, agentLock(node.name))) {
		return afterRefusedLock(agent);
	}
	agent.tries = 0;
	agent.state = 'active';
	node.feedWatchdog('agent');
	return work(agent);
}

/** LRM.pm, run_workers: the workers have finished their starts, and take the next ones. */
export function takeTurn(agent: Agent): void {
	agent.isQueued = false;
	if (agent.state === 'active' && agent.ending === null && agent.node.quorate()) {
		carryOutOrders(agent);
	}
}

/** Tells the others that it is back, and whether its node is in maintenance. */
function announce(agent: Agent, files: HaFiles): void {
	const {node} = agent;
	if (!hasAnnounced(agent, files) && agent.ending === null) {
		agent.isAnnounced = writeFiles(node, ({restarting, leaving}) => {
			restarting.delete(node.name);
			leaving[node.isMaintained() ? 'add' : 'delete'](node.name);
		});
	}
}

const hasAnnounced = ({node, isAnnounced}: Agent, {leaving}: HaFiles): boolean =>
	leaving.has(node.name) === node.isMaintained() && isAnnounced;

/** Stops the services whose requested state is `stopped`. Without quorum, no such request can arrive. */
function stopAsAsked({node}: Agent): void {
	for (const name of node.quorate() ? node.stoppedServices() : []) {
		if (node.isRunning(name)) {
			node.stop(name);
		}
	}
}

/** Carries out LRM.pm's mode `disarm`, and returns whether it is in effect. The agent releases its lock and its watchdog once none of its workers runs. */
function isDisarmed(agent: Agent, files: HaFiles): boolean {
	const {node, state} = agent;
	if (files.armedState === 'armed') {
		if (files.released.has(node.name)) {
			writeFiles(node, ({released}) => released.delete(node.name));
		}
		return false;
	}
	if (state !== 'waiting' && (!node.quorate() || agent.isMigrating || isEvacuating(agent, files))) {
		return false;
	}
	if (state !== 'waiting') {
		releaseLockAndWatchdog(agent);
	}
	if (!files.released.has(node.name)) {
		writeFiles(node, ({released}) => released.add(node.name));
	}
	return true;
}

/** Whether services are still leaving for maintenance, which delays disarming. The master freezes no service while any is unfinished. */
const isEvacuating = (agent: Agent, {leaving, services}: HaFiles): boolean =>
	leaving.has(agent.node.name) && !isIdle(agent) && [...services.values()].some(isUnfinished);

/** Whether it has yet to end, to start guests, to announce its mode, or to take or release its lock. */
export function isAgentBehind(agent: Agent, files: HaFiles): boolean {
	const {node, state, held, ending} = agent;
	if (ending !== null || agent.isQueued || !hasAnnounced(agent, files)) {
		return true;
	}
	return isEmptied(agent, files)
		? held.size > 0
		: files.armedState === 'armed' &&
				!isIdle(agent) &&
				(state !== 'active' || !held.has(agentLock(node.name)));
}

function hasNothingToEnd(agent: Agent): boolean {
	const {ending, state} = agent;
	return ending !== null && (state === 'waiting' || (state === 'lost' && isIdle(agent)));
}

/** Whether an LRM in maintenance has no service left. It then gives up its lock and its watchdog. */
function isEmptied(agent: Agent, {leaving}: HaFiles): boolean {
	return agent.state === 'active' && leaving.has(agent.node.name) && isIdle(agent);
}

function wantsNoLock(agent: Agent): boolean {
	const {node, state} = agent;
	return state !== 'active' && (!node.quorate() || (state === 'waiting' && isIdle(agent)));
}

/** What it does while it has its lock. */
function work(agent: Agent): number | null {
	if (agent.ending === 'leave' && !isIdle(agent)) {
		carryOutOrders(agent);
		return HA_ROUND_MS;
	}
	if (agent.ending !== null) {
		// Before a restart the master has to freeze what is here; what stays until then is at work.
		return agent.ending === 'shutdown' || isIdle(agent) ? exitAgent(agent) : HA_ROUND_MS;
	}
	if (hasBeenIdle(agent)) {
		releaseLockAndWatchdog(agent);
		return WAITING_ROUND_MS;
	}
	carryOutOrders(agent);
	return HA_ROUND_MS;
}

/**
 * LRM.pm, shutdown_request. It takes rounds that hold the lock: without quorum nothing
 * ends, and the watchdog resets the machine. In maintenance mode the shutdown policy does not count.
 */
export function endAgent(agent: Agent, asked: AgentEnd): void {
	const how = agent.node.isMaintained() ? 'leave' : asked;
	agent.ending = how;
	if (how !== 'shutdown') {
		const mode = how === 'leave' ? 'leaving' : 'restarting';
		writeFiles(agent.node, files => files[mode].add(agent.node.name));
	}
}

/** The whole cluster is taken down, manager and all: nobody is left to ask. */
export function dismissAgent(agent: Agent): void {
	agent.ending = 'shutdown';
	exitAgent(agent);
}

function exitAgent(agent: Agent): null {
	const {node} = agent;
	for (const {name} of agent.ending === 'restart' ? [] : node.services) {
		if (node.isRunning(name)) {
			node.stop(name);
		}
	}
	releaseLockAndWatchdog(agent);
	return null;
}

function releaseLockAndWatchdog(agent: Agent): void {
	const {node, held} = agent;
	releaseLock(node, held, agentLock(node.name));
	node.closeWatchdog('agent');
	agent.state = 'waiting';
	agent.idleRounds = 0;
}

/** A refused lock is tried again within the round before it counts as lost. */
function afterRefusedLock(agent: Agent): number {
	agent.tries += 1;
	if (agent.tries < LOCK_TRIES) {
		return LOCK_RETRY_MS;
	}
	agent.tries = 0;
	agent.state = agent.state === 'waiting' ? 'waiting' : 'lost';
	return WAITING_ROUND_MS;
}

function isFenceAsked(files: HaFiles, name: string): boolean {
	return files.nodes.get(name) === 'fence' || ordersOf(files, name).awaitsFence;
}

/** Whether the node has no active service. As in Tools.pm, count_active_services, stopped ones do not count. */
function isIdle({node}: Agent): boolean {
	const {isActive, entries} = ordersOf(node.files(), node.name);
	const stopped = node.stoppedServices();
	const areAllStopped =
		stopped.size > 0 && entries.size > 0 && [...entries.keys()].every(name => stopped.has(name));
	return !isActive || areAllStopped;
}

/** Counts the rounds without a service, and returns whether there have been too many to keep the lock. */
function hasBeenIdle(agent: Agent): boolean {
	const {node} = agent;
	const hasServices = ordersOf(node.files(), node.name).entries.size > 0;
	agent.idleRounds = hasServices ? 0 : agent.idleRounds + 1;
	return agent.idleRounds > IDLE_ROUNDS_MAX;
}

/**
 * The real manager renews every order in every round, to have the node look whether the guest still runs. That finds something
 * only after a guest has stopped, so only then does the agent look.
 */
function carryOutOrders(agent: Agent): void {
	const {node, results: before, obeyed} = agent;
	const orders = ordersOf(node.files(), node.name);
	if (obeyed?.orders === orders && obeyed.running === node.runningCount()) {
		return;
	}
	const results = new Map<number, boolean>();
	const workers = workersOf(agent, orders);
	let retries = 0;
	agent.isMigrating = false;
	for (const [name, entry] of orders.entries) {
		const known = before.get(entry.uid);
		const isStarted = entry.state === 'started';
		const result =
			known === undefined || (known && isStarted) ? carryOut(agent, [name, entry], workers) : known;
		if (result === null) {
			retries += Number(isStarted || entry.state === 'migrate');
			agent.isMigrating ||= entry.state === 'migrate';
		} else {
			results.set(entry.uid, result);
		}
	}
	agent.results = results;
	agent.obeyed = retries > 0 ? null : {orders, running: node.runningCount()};
	writeFiles(node, files => files.results.set(node.name, results));
}

type Workers = {free: number; readonly passedOver: ReadonlySet<string>};

/** While guests wait, all workers are busy. */
const workersOf = ({node, isQueued}: Agent, {entries}: NodeOrders): Workers => ({
	free: isQueued ? 0 : node.workers,
	passedOver: new Set(node.withoutWorker?.([...entries.keys()])),
});

/** Carries out one order, and returns whether it succeeded. `null` means that there is nothing to report, or that it will be tried again. */
function carryOut(
	agent: Agent,
	[name, {state, target}]: readonly [string, ServiceEntry],
	workers: Workers,
): boolean | null {
	const {node} = agent;
	if (state === 'migrate') {
		return target !== null && node.migrate(name, target);
	}
	if (state !== 'started' || node.stoppedServices().has(name)) {
		return null;
	}
	if (!node.isRunning(name) && workers.passedOver.has(name)) {
		return null;
	}
	if (!node.isRunning(name) && workers.free-- <= 0) {
		agent.isQueued = true;
		return null;
	}
	return keepRunning(agent, name);
}

function keepRunning({node, restarts}: Agent, name: string): boolean | null {
	if (node.isRunning(name) || node.start(name)) {
		restarts.delete(name);
		return true;
	}
	const failures = (restarts.get(name) ?? 0) + 1;
	const limit = node.services.find(service => service.name === name)?.maxRestart ?? RESTARTS_MAX;
	restarts.set(name, failures % (limit + 1));
	return failures > limit ? false : null;
}
