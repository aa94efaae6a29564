/**
 * A master's round (Manager.pm, manage): which nodes are there, and what becomes of each service.
 *
 *   started ──its node is gone for the fence delay──▶ fence ──the node's lock is got──▶ recovery ──▶ started elsewhere
 *      ▲ └──it prefers another node, or cannot start here──▶ migrate ─────┐
 *      └──────────────────────────────────────────────────────────────────┘
 *
 * A service of a node in maintenance moves as well, and returns to it afterwards unless its failback is off.
 *
 * Services of a node that reboots in order, or whose LRM is restarted, are frozen meanwhile: nobody fences or moves them.
 *
 * To have a node's lock is to know that the node is down: it has not renewed it for 120 s, and its watchdog gives it 70.
 */
import {agentLock, setService, tryLock, writeFiles, type HeldLocks} from './files.ts';
import type {HaFiles, HaNode, HaService, ServiceEntry} from './ha.types.ts';
import {isUnfinished} from './orders.ts';
import {bestNode, migrationTarget, type RunningService} from './place.ts';
import {FENCE_DELAY_MS, RELOCATIONS_MAX, wholeSecondsMs} from './times.ts';

export type HaMasterState = {
	readonly node: HaNode;
	readonly held: HeldLocks;
	readonly lastOnlineMs: Map<string, number>;
	/** What the last round began with, and the services that time alone may change. */
	settled: {readonly inputs: readonly unknown[]; readonly waiting: readonly HaService[]} | null;
};

export function direct(master: HaMasterState): void {
	const {node, settled} = master;
	writeFiles(node, files => {
		updateNodeStates(master, files);
		if (node.isDisarmAsked()) {
			disarm(master, files);
			return;
		}
		files.armedState = 'armed';
		takeMoveOrders(node, files);
		// If none of these has changed since the last round, only the services that wait for time to pass are looked at.
		const inputs = [
			files,
			files.lastUid,
			...files.nodes.values(),
			...files.results.values(),
			...files.restarting,
		];
		const isSame =
			settled?.inputs.length === inputs.length &&
			inputs.every((input, index) => input === settled.inputs[index]);
		let services = isSame ? settled.waiting : node.services;
		addServices(services, files);
		while (advance(master, files, services)) {
			services = node.services;
		}
		const waiting = services.filter(({name}) => {
			const entry = files.services.get(name);
			return entry?.state !== 'started' || files.nodes.get(entry.node) !== 'online';
		});
		master.settled = {inputs, waiting};
	});
}

/** Manager.pm, handle_resource_motion_command: a service keeps an order until it is at rest, and drops one to a node that is not online. */
function takeMoveOrders(node: HaNode, files: HaFiles): void {
	for (const {name, to, take} of node.moveOrders?.() ?? []) {
		const entry = files.services.get(name);
		if (entry?.state === 'started') {
			take();
			if (to !== entry.node && files.nodes.get(to) === 'online') {
				change(files, name, {...entry, state: 'migrate', target: to, leftNode: null});
			}
		}
	}
}

/** Manager.pm, handle_disarm: what is under way is finished first, and nodes that are offline do not count. */
function disarm(master: HaMasterState, files: HaFiles): void {
	const {node} = master;
	master.settled = null;
	if (files.armedState === 'disarmed') {
		return;
	}
	files.armedState = 'disarming';
	const unfinished = node.services.filter(({name}) => isUnfinished(files.services.get(name)));
	// As in any round, a migration that has failed is ordered again at once.
	let isChanging = unfinished.length > 0;
	while (isChanging) {
		isChanging = advance(master, files, unfinished);
	}
	if (unfinished.length === 0 && node.online().every(name => files.released.has(name))) {
		files.armedState = 'disarmed';
	}
}

/** Whether any of them got into another state. */
function advance(master: HaMasterState, files: HaFiles, services: readonly HaService[]): boolean {
	const moved = services.map(service => {
		const isNew = nextState(master, files, service);
		return freeze(files, service.name) || isNew;
	});
	return fenceNodes(master, files, services) || moved.includes(true);
}

/** NodeStatus.pm, update. */
function updateNodeStates({node, lastOnlineMs}: HaMasterState, {nodes, leaving}: HaFiles): void {
	const online = node.online();
	for (const name of online) {
		lastOnlineMs.set(name, wholeSecondsMs(node.nowMs()));
		const state = nodes.get(name) ?? 'unknown';
		// A node that has to be fenced stays so until its lock is got. One that returns is online for a round, even in maintenance.
		if (state !== 'fence') {
			nodes.set(name, state !== 'unknown' && leaving.has(name) ? 'maintenance' : 'online');
		}
	}
	for (const [name, state] of nodes) {
		const isKept = state === 'fence' || (state === 'maintenance' && leaving.has(name));
		if (!isKept && !online.includes(name)) {
			nodes.set(name, 'unknown');
		}
	}
}

/** A new service is taken for running where it belongs. */
function addServices(services: readonly HaService[], files: HaFiles): void {
	for (const {name, home} of services) {
		if (!files.services.has(name)) {
			change(files, name, {state: 'started', node: home});
		}
	}
}

type Change = Pick<ServiceEntry, 'state' | 'node'> & Partial<ServiceEntry>;

function change(files: HaFiles, name: string, next: Change): true {
	files.lastUid += 1;
	const before = files.services.get(name);
	const {
		state,
		node,
		target = null,
		failedNodes = before?.failedNodes ?? [],
		leftNode = before?.leftNode ?? null,
	} = next;
	const entry = {state, node, target, failedNodes, leftNode, uid: files.lastUid};
	setService(files, name, entry);
	return true;
}

/** Whether the service got into another state. */
function nextState(master: HaMasterState, files: HaFiles, service: HaService): boolean {
	const entry = files.services.get(service.name);
	switch (entry?.state) {
		case 'started':
			return afterStarted(master, files, {service, entry});
		case 'migrate':
			return afterMigration(master, files, {service, entry});
		case 'recovery':
			return recover(master, files, service);
		case 'freeze':
			return (
				!files.restarting.has(entry.node) &&
				change(files, service.name, {state: 'started', node: entry.node})
			);
		case 'fence':
		case 'error':
		case undefined:
			return false;
	}
}

/** Freezes a service whose node has announced a restart, and returns whether it did. The service stays there, however long that takes. */
function freeze(files: HaFiles, name: string): boolean {
	const entry = files.services.get(name);
	return (
		entry?.state === 'started' &&
		files.restarting.has(entry.node) &&
		change(files, name, {state: 'freeze', node: entry.node})
	);
}

/** Manager.pm, next_state_started. */
function afterStarted(
	master: HaMasterState,
	files: HaFiles,
	{service, entry}: RunningService,
): boolean {
	const state = files.nodes.get(entry.node);
	if (state === 'online') {
		return place(master, files, {service, entry});
	}
	return (
		fenceIfGone(master, files, {service, entry}) ||
		(state === 'maintenance' && place(master, files, {service, entry}))
	);
}

/** Whether a service on a node that is there has to move, or is given up. */
function place(master: HaMasterState, files: HaFiles, {service, entry}: RunningService): boolean {
	const {node} = entry;
	const state = files.nodes.get(node);
	const leftNode = state === 'maintenance' ? node : entry.leftNode;
	const result = resultOf(files, entry);
	if (result === false) {
		return relocate(master, files, {service, entry: {...entry, leftNode}});
	}
	const hasRecovered = result === true && entry.failedNodes.length > 0;
	const next =
		hasRecovered || leftNode !== entry.leftNode
			? {...entry, leftNode, failedNodes: hasRecovered ? [] : entry.failedNodes}
			: entry;
	// In maintenance it stays where no other node can take it, and keeps its node from shutting down.
	const target = migrationTarget(master.node, files, {service, entry: next});
	if (target !== null) {
		return migrate(files, {service, entry: next}, target);
	}
	if (state === 'online' && leftNode === node) {
		change(files, service.name, {...next, leftNode: null});
	} else if (next !== entry) {
		change(files, service.name, next);
	}
	return false;
}

/** A start that failed is tried on another node, or on the same if none is left; after that only a person can help. */
function relocate(
	master: HaMasterState,
	files: HaFiles,
	{service, entry}: RunningService,
): boolean {
	const failedNodes = [...entry.failedNodes, entry.node];
	const failed = {...entry, failedNodes};
	if (failedNodes.length > (service.maxRelocate ?? RELOCATIONS_MAX)) {
		return change(files, service.name, {...failed, state: 'error'});
	}
	const {leftNode} = entry;
	const target = bestNode(master.node, files, {service, without: failedNodes, leftNode});
	return target === null
		? change(files, service.name, failed)
		: migrate(files, {service, entry: failed}, target);
}

/** The node in maintenance is remembered for the move away from it, and forgotten with any later one. */
function migrate(files: HaFiles, {service, entry}: RunningService, target: string): true {
	const leftNode = entry.leftNode === entry.node ? entry.leftNode : null;
	return change(files, service.name, {...entry, state: 'migrate', target, leftNode});
}

function afterMigration(
	master: HaMasterState,
	files: HaFiles,
	{service, entry}: RunningService,
): boolean {
	const result = resultOf(files, entry);
	if (result !== null) {
		const node = result ? (entry.target ?? entry.node) : entry.node;
		return change(files, service.name, {state: 'started', node});
	}
	return fenceIfGone(master, files, {service, entry});
}

function resultOf({results}: HaFiles, {node, uid}: ServiceEntry): boolean | null {
	return results.get(node)?.get(uid) ?? null;
}

/** NodeStatus.pm, node_is_offline_delayed: a master that never saw the node begins to count now. */
function fenceIfGone(
	{node, lastOnlineMs}: HaMasterState,
	files: HaFiles,
	{service, entry}: RunningService,
): boolean {
	const nowMs = wholeSecondsMs(node.nowMs());
	const seenMs = lastOnlineMs.get(entry.node) ?? nowMs;
	lastOnlineMs.set(entry.node, seenMs);
	const isGone = files.nodes.get(entry.node) !== 'online' && nowMs - seenMs >= FENCE_DELAY_MS;
	return isGone && change(files, service.name, {state: 'fence', node: entry.node});
}

/** Whether some service may be recovered now. */
function fenceNodes(
	{node, held}: HaMasterState,
	files: HaFiles,
	services: readonly HaService[],
): boolean {
	const waiting = services.flatMap(({name}) => {
		const entry = files.services.get(name);
		return entry?.state === 'fence' ? [{name, on: entry.node}] : [];
	});
	let recovers = false;
	for (const lost of new Set(waiting.map(({on}) => on))) {
		files.nodes.set(lost, 'fence');
		if (tryLock(node, held, agentLock(lost))) {
			node.fenced(lost);
			files.nodes.set(lost, 'unknown');
			for (const {name} of waiting.filter(({on}) => on === lost)) {
				recovers = change(files, name, {state: 'recovery', node: lost});
			}
		}
	}
	return recovers;
}

/** Recovers a service on another node. If no node fits, the next round tries again. */
function recover(master: HaMasterState, files: HaFiles, service: HaService): boolean {
	const leftNode = files.services.get(service.name)?.leftNode ?? null;
	const node = bestNode(master.node, files, {service, without: [], leftNode});
	return node !== null && change(files, service.name, {state: 'started', node});
}
