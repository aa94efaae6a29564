/**
 * Pacemaker's designated controller (DC): one node of each partition says what runs where. A node that is gone without a word is
 * unclean, and while there is any, nothing is started (`requires=fencing`, Pacemaker Explained, resource meta-attributes):
 *
 *   online ──gone without a word──▶ fence ──its device confirms that it is off──▶ unknown: its guests start elsewhere
 *      └────shut down in order────────────────────────────────────────────────────▶
 *
 * Without quorum a partition fences nobody (lib/pengine/utils.c, pe_can_fence) and does what `no-quorum-policy` says.
 */
import {setService} from '../ha/files.ts';
import type {HaFiles, HaNode, HaService, ServiceEntry} from '../ha/ha.types.ts';
import {bestNode, betterNode} from '../ha/place.ts';
import {DC_DEADTIME_MS, QUORUM_GAINED_MS, REACTION_ROUNDS} from './times.ts';

/** What a node's controller finds around it. It gives its orders to all nodes of its partition. */
export type PacemakerNode = Pick<
	HaNode,
	'name' | 'services' | 'nowMs' | 'quorate' | 'files' | 'otherGuests' | 'stoppedServices'
> & {
	/** Every node that Pacemaker knows. */
	readonly members: readonly string[];
	/** Returns the nodes of this partition whose Pacemaker runs. */
	readonly online: () => readonly string[];
	/** The nodes in the order in which their controllers started. The first of a partition leads it (election.c: the longest uptime). */
	readonly joined: Set<string>;
	readonly isMaintained: (node: string) => boolean;
	/** The node that `crm_resource --move` has made the guest prefer to all others, until `--clear`. */
	readonly movedTo: (guest: string) => string | undefined;
	readonly isRunning: (guest: string, on: string) => boolean;
	/** `false`: it cannot be started there. */
	readonly start: (guest: string, on: string) => boolean;
	readonly stop: (guest: string, on: string) => void;
	/** Tries it once; `done` hears whether the node is known to be off. */
	readonly fence: (node: string, done: (isOff: boolean) => void) => void;
};

export type Controller = {
	readonly node: PacemakerNode;
	/** `stonith-enabled`. */
	readonly fences: boolean;
	readonly withoutQuorum: 'stop' | 'freeze' | 'demote' | 'suicide' | 'ignore';
	/** Whom somebody is trying to fence on its behalf. */
	readonly fencing: Set<string>;
	readonly startedMs: number;
	/** Who was there when it last looked, and how many rounds ago it first saw them. */
	seen: string;
	seenRounds: number;
	/** When it last led these nodes without quorum. */
	inquorateMs: number;
};

export function controllerRound(controller: Controller): void {
	const {node, withoutQuorum} = controller;
	const online = node.online();
	const seen = online.join(' ');
	controller.seenRounds += 1;
	if (seen !== controller.seen) {
		Object.assign(controller, {seen, seenRounds: 0, inquorateMs: -Infinity});
	}
	const leader = [...node.joined].find(name => online.includes(name));
	if (leader === undefined && node.nowMs() - controller.startedMs < DC_DEADTIME_MS) {
		return;
	}
	node.joined.add(node.name);
	const isLeader = (leader ?? node.name) === node.name;
	if (!isLeader || controller.seenRounds < REACTION_ROUNDS) {
		return;
	}
	const files = node.files();
	files.version += 1;
	updateNodeStates(node, files, online);
	if (!node.quorate() && withoutQuorum !== 'ignore') {
		if (withoutQuorum !== 'freeze') {
			stopAll(node, online);
		}
		controller.inquorateMs = node.nowMs();
		return;
	}
	if (node.nowMs() - controller.inquorateMs > QUORUM_GAINED_MS) {
		giveOrders(controller, files, online);
	}
}

function giveOrders(controller: Controller, files: HaFiles, online: readonly string[]): void {
	const {node} = controller;
	fenceLost(controller, files);
	// Nothing is started while any node is unclean or has no state yet.
	if (node.members.every(name => ![undefined, 'fence'].includes(files.nodes.get(name)))) {
		for (const guest of node.services) {
			placeGuest(node, files, {guest, online});
		}
	}
}

/** A node that has never been seen is fenced as well (`startup-fencing`). */
function updateNodeStates(
	node: PacemakerNode,
	{nodes, leaving}: HaFiles,
	online: readonly string[],
): void {
	for (const name of node.members) {
		if (online.includes(name)) {
			leaving.delete(name);
			nodes.set(name, node.isMaintained(name) ? 'maintenance' : 'online');
		} else if (leaving.has(name)) {
			nodes.set(name, 'unknown');
		} else if (nodes.get(name) !== 'unknown') {
			nodes.set(name, 'fence');
		}
	}
}

function stopAll(node: PacemakerNode, online: readonly string[]): void {
	for (const {name} of node.services) {
		for (const on of online.filter(place => node.isRunning(name, place))) {
			node.stop(name, on);
		}
	}
}

function fenceLost({node, fences, fencing}: Controller, {nodes}: HaFiles): void {
	const lost = [...nodes].flatMap(([name, state]) => (state === 'fence' ? [name] : []));
	for (const name of lost.filter(other => !fencing.has(other))) {
		if (!fences) {
			nodes.set(name, 'unknown');
			continue;
		}
		fencing.add(name);
		node.fence(name, isOff => {
			fencing.delete(name);
			const now = node.files();
			if (isOff && now.nodes.get(name) === 'fence') {
				now.version += 1;
				now.nodes.set(name, 'unknown');
			}
		});
	}
}

type Order = {readonly guest: HaService; readonly online: readonly string[]};

/** A guest that moves is stopped first, and started in the next round: guests migrate only with `allow-migrate`. */
function placeGuest(node: PacemakerNode, files: HaFiles, {guest, online}: Order): void {
	const {name} = guest;
	const places = online.filter(on => node.isRunning(name, on));
	const [on] = places;
	if (node.stoppedServices().has(name)) {
		places.forEach(place => node.stop(name, place));
		return;
	}
	if (on === undefined) {
		start(node, files, guest);
		return;
	}
	const entry = recordPlacement(files, name, {node: on});
	const isInStandby = files.nodes.get(on) === 'maintenance';
	const target =
		askedNode(node, files, name) ??
		(isInStandby
			? bestNode(node, files, {service: guest, without: [on]})
			: betterNode(node, files, {service: guest, entry}));
	// What runs twice is stopped everywhere and started once (`multiple-active=stop_start`).
	if (places.length > 1 || (target !== null && target !== on)) {
		for (const place of places) {
			node.stop(name, place);
		}
	}
}

/** Starts a guest, the first time on the node that the design gives it. A node on which the start has failed is not tried again. */
function start(node: PacemakerNode, files: HaFiles, guest: HaService): void {
	const {name, home} = guest;
	const known = files.services.get(name);
	const without = known?.failedNodes ?? [];
	const isNew = known === undefined && files.nodes.get(home) === 'online';
	const target =
		askedNode(node, files, name) ??
		(isNew ? home : bestNode(node, files, {service: guest, without}));
	if (target !== null) {
		const isStarted = node.start(name, target);
		recordPlacement(files, name, {
			node: target,
			failedNodes: isStarted ? without : [...without, target],
		});
	}
}

function askedNode(
	node: PacemakerNode,
	{nodes, services}: HaFiles,
	guest: string,
): string | undefined {
	const to = node.movedTo(guest) ?? '';
	return nodes.get(to) === 'online' && services.get(guest)?.failedNodes.includes(to) !== true
		? to
		: undefined;
}

function recordPlacement(
	files: HaFiles,
	name: string,
	changes: Partial<ServiceEntry>,
): ServiceEntry {
	const {node = '', failedNodes = []} = {...files.services.get(name), ...changes};
	const entry: ServiceEntry = {
		node,
		failedNodes,
		state: 'started',
		target: null,
		uid: 0,
		leftNode: null,
	};
	setService(files, name, entry);
	return entry;
}
