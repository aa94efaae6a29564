/** Drafts the guests, and sizes the nodes to carry them after the loss of a node, or of a site if the purpose requires that. */
import {uniq} from 'es-toolkit/array';
import {range, sumBy} from 'es-toolkit/math';
import {groupBy} from '../../core/group-by.ts';
import type {DesignSpec} from '../design/design.types.ts';
import {type Answers, GUEST_SIZE} from './answers.types.ts';
import {
	disksGibOf,
	guestNames,
	type SizedGuest,
	sizedGuests,
	spreadByMemory,
} from './guest-list.ts';
import {draftRules} from './guest-rules.ts';
import {isHa, isStretched, survivesSite} from './machines.ts';
import {diskFor, formatMib, parseSizeGib, roundUp} from './sizes.ts';
import {DRAFT_OSDS_PER_NODE} from './storage.ts';
import type {DraftWiring} from './wiring.types.ts';

type Resources = NonNullable<DesignSpec['servers'][string]['resources']>;

/** The memory reserved for the host, for ZFS's cache and for a recovering OSD. These margins are chosen, not measured. */
const HOST_GIB = 8;
const ZFS_CACHE_GIB_MAX = 16;
const OSD_GIB = 8;
const GUEST_CORES_PER_CORE = 3;

/** Each node that takes replicas of another adds an entry to the design, so there are only two unless the memory is short. */
const REPLICA_NODES_MIN = 2;

/** The numbers of a guest's node and of the node with its replica, from 0. */
type Placement = {readonly node: number; readonly replica: number};

type DraftGuest = Placement & {
	readonly name: string;
	readonly title?: string;
	readonly highlyAvailable?: boolean;
	readonly apartFrom?: readonly string[];
	readonly size: {readonly cpuCores: number; readonly memory: string; readonly disk: string};
};

type Surroundings = {
	/** What a guest names as its storage; `null`: its own server. */
	readonly disk: string | null;
	readonly access: DraftWiring['access'];
	/** The names of the design's other parts. */
	readonly taken: readonly string[];
};

export function draftGuests(
	answers: Answers,
	{disk, access, taken}: Surroundings,
): NonNullable<DesignSpec['services']> {
	const {guestList, storage, nodes} = answers;
	const guests = guestList
		? listedGuests(answers, guestNames(guestList, taken))
		: equalGuests(answers);
	return Object.fromEntries(
		guests.map(({name, title, size, highlyAvailable, apartFrom = [], ...placement}) => {
			const isManaged = isHa(answers) && highlyAvailable !== false;
			const server = `node${placement.node + 1}`;
			const replica = storage === 'zfs' ? `node${placement.replica + 1}` : undefined;
			const guest = {
				...(title !== undefined && {title}),
				server,
				...(disk !== null && {storage: disk}),
				...(replica !== undefined && {replication: {to: [replica], every: '15min'}}),
				...(isManaged && {highlyAvailable: true}),
				...(isManaged && replica !== undefined && nodes > 2 && {group: [server, replica]}),
				...(apartFrom.length > 0 && {apartFrom: [...apartFrom]}),
				...size,
				...structuredClone(access),
			};
			return [name, guest];
		}),
	);
}

function equalGuests(answers: Answers): readonly DraftGuest[] {
	const {nodes, guests = nodes, guestCores, guestMemory, guestDisk} = {...GUEST_SIZE, ...answers};
	const replicated = answers.storage === 'zfs' ? replicaPlacements(answers) : [];
	return Array.from({length: guests}, (_, index) => ({
		name: `guest${index + 1}`,
		size: {cpuCores: guestCores, memory: guestMemory, disk: guestDisk},
		...(replicated[index] ?? {node: index % nodes, replica: 0}),
	}));
}

/** A guest whose name had to change keeps the old one as its title. */
function listedGuests(answers: Answers, names: readonly string[]): readonly DraftGuest[] {
	const {apart} = draftRules(answers);
	return placedGuests(answers).map(({name, cpuCores, memoryMib, diskMib, ...placement}, index) => ({
		name: names[index] ?? name,
		...(names[index] !== name && {title: name}),
		size: {cpuCores, memory: formatMib(memoryMib), disk: formatMib(diskMib)},
		apartFrom: [...(apart.get(index) ?? [])].flatMap(other => names[other] ?? []),
		...placement,
	}));
}

/** Spreads the guests of a list over the nodes, and those of each node over the nodes that may take their replicas. */
function placedGuests(answers: Answers): readonly (SizedGuest & Placement)[] {
	const guests = sizedGuests({...GUEST_SIZE, ...answers});
	const homes = spreadByMemory(guests, range(answers.nodes), draftRules(answers).apart);
	const replicas = new Map(
		[...groupBy(guests, guest => homes.get(guest) ?? 0)].flatMap(([node, own]) => [
			...spreadByMemory(own, replicaTargets(answers, node)),
		]),
	);
	return guests.map(guest => ({
		...guest,
		node: homes.get(guest) ?? 0,
		replica: replicas.get(guest) ?? 0,
	}));
}

/**
 * Spreads the replicas of each node's guests, so that no single node has to take them all. Guests are numbered by their node and then
 * by their replica's, so that they fold into ranges.
 */
function replicaPlacements(
	answers: Answers,
	targetCount = replicaNodeCount(answers),
): readonly Placement[] {
	const {nodes, guests = nodes} = answers;
	return Array.from({length: nodes}, (_, node) => {
		const count = Math.ceil(((node + 1) * guests) / nodes) - Math.ceil((node * guests) / nodes);
		const targets = replicaTargets(answers, node).slice(0, targetCount);
		return [...Array.from({length: count}).keys()]
			.map(guest => targets[guest % targets.length] ?? node)
			.sort((a, b) => a - b)
			.map(replica => ({node, replica}));
	}).flat();
}

/** The fewest nodes that have the memory for one node's guests between them. */
function replicaNodeCount(answers: Answers): number {
	const {nodes, guests = nodes, nodeMemory, guestMemory} = {...GUEST_SIZE, ...answers};
	const guestsPerNode = Math.ceil(guests / nodes);
	const guestGib = parseSizeGib(guestMemory);
	const availableGib = nodeMemory === undefined ? Infinity : parseSizeGib(nodeMemory);
	let count = REPLICA_NODES_MIN;
	while (
		count < nodes &&
		memoryGibFor(answers, (guestsPerNode + Math.ceil(guestsPerNode / count)) * guestGib) >
			availableGib
	) {
		count += 1;
	}
	return count;
}

/**
 * The nodes that may take a node's replicas, the first choice first. They are in the other room or site, so that they survive its
 * own. That does not help the place with most of the nodes, because quorum is lost with it.
 */
function replicaTargets({nodes, where}: Answers, node: number): readonly number[] {
	const firstPlaceSize = Math.ceil(nodes / 2);
	const isInFirst = (index: number): boolean => index < firstPlaceSize;
	const leavesPlace =
		(where === 'rooms' || where === 'sites') && (nodes % 2 === 0 || !isInFirst(node));
	if (!leavesPlace) {
		return Array.from({length: nodes - 1}, (_, step) => (node + 1 + step) % nodes);
	}
	const start = isInFirst(node) ? firstPlaceSize : 0;
	return Array.from(
		{length: firstPlaceSize},
		(_, step) => start + ((node + step) % firstPlaceSize),
	);
}

/** The most disks on one node, of its own guests and of replicas. */
function mostReplicatedDisks(answers: Answers): number {
	const holders = replicaPlacements(answers).flatMap(({node, replica}) => [node, replica]);
	return Math.max(...[...groupBy(holders, node => node).values()].map(({length}) => length));
}

function memoryGibFor({storage}: Answers, guestsGib: number): number {
	const osds = storage === 'ceph' ? DRAFT_OSDS_PER_NODE : 0;
	const neededGib = guestsGib + HOST_GIB + osds * OSD_GIB;
	return neededGib + (storage === 'zfs' ? Math.min(ZFS_CACHE_GIB_MAX, neededGib / 8) : 0);
}

/** How many of Ceph's copies of each guest a node needs room for. Without a spare node, a lost OSD is rebuilt on the other OSDs of its node. */
const copiesPerNode = (copies: number, nodes: number): number =>
	nodes > copies ? copies / (nodes - 1) : DRAFT_OSDS_PER_NODE / (DRAFT_OSDS_PER_NODE - 1);

/** The nodes that remain after the worst loss that has to be survived: that of the larger site, or else of one node. */
const nodesLeft = (answers: Answers): number =>
	survivesSite(answers) ? Math.floor(answers.nodes / 2) : answers.nodes - 1;

/** How many guests a node is sized to run, and how many of their disks to hold. */
export function nodeLoad(answers: Answers): {readonly hosted: number; readonly disks: number} {
	const {nodes, guests = nodes, storage} = answers;
	const left = nodesLeft(answers);
	const hosted = storage === 'zfs' ? mostReplicatedDisks(answers) : Math.ceil(guests / left);
	return {hosted, disks: disksOnNode(answers, hosted, guests)};
}

/** How much of `all` disks a node needs room for, if its `own` are those of its guests and replicas. */
function disksOnNode(answers: Answers, own: number, all: number): number {
	const copies = isStretched(answers)
		? copiesPerNode(2, nodesLeft(answers))
		: copiesPerNode(3, answers.nodes);
	return {local: own, zfs: own, ceph: copies * all, gluster: all, san: 0}[answers.storage];
}

/** The most guests that a node has to run after a failure, if their replicas are spread as widely as they can be. */
export function mostRunning(answers: Answers): number {
	const {nodes, guests = nodes, storage} = answers;
	if (storage !== 'zfs') {
		return Math.ceil(guests / (storage === 'local' && !isHa(answers) ? nodes : nodesLeft(answers)));
	}
	const placements = replicaPlacements(answers, nodes);
	// Nodes with the same number fail together: those of one site, or else each by itself.
	const failureUnitOf = (node: number): number =>
		survivesSite(answers) ? Number(node < nodes / 2) : node;
	const counts = uniq(placements.map(({node}) => failureUnitOf(node))).flatMap(lost =>
		[
			...groupBy(placements, ({node, replica}) =>
				failureUnitOf(node) === lost ? replica : node,
			).values(),
		].map(({length}) => length),
	);
	return Math.max(...counts);
}

/** What the guests take of the busiest node after a failure. */
type Needs = Readonly<Record<'cores' | 'memoryGib' | 'disksGib', number>>;

function equalNeeds(answers: Answers): Needs {
	const {guestCores, guestMemory, guestDisk} = {...GUEST_SIZE, ...answers};
	const {hosted, disks} = nodeLoad(answers);
	return {
		cores: Math.max(guestCores, (hosted * guestCores) / GUEST_CORES_PER_CORE),
		memoryGib: hosted * parseSizeGib(guestMemory),
		disksGib: disks * parseSizeGib(guestDisk),
	};
}

function listedNeeds(answers: PlacedAnswers): Needs {
	const guests = placedGuests(answers);
	const shareOf = (key: 'cpuCores' | 'memoryMib' | 'diskMib'): number =>
		sumBy(guests, guest => guest[key]) / nodesLeft(answers);
	const heldGib = range(answers.nodes).map(id =>
		disksGibOf(
			guests.filter(
				({node, replica}) => node === id || (answers.storage === 'zfs' && replica === id),
			),
		),
	);
	return {
		cores: Math.max(
			shareOf('cpuCores') / GUEST_CORES_PER_CORE,
			...guests.map(({cpuCores}) => cpuCores),
		),
		memoryGib: Math.max(shareOf('memoryMib') / 1024, answers.busiestNodeGib ?? 0),
		disksGib: disksOnNode(
			answers,
			Math.max(shareOf('diskMib') / 1024, ...heldGib),
			disksGibOf(guests),
		),
	};
}

/** `busiestNodeGib` is the most memory that the guests of a list take on one node, which only the compiled network shows. */
type PlacedAnswers = Answers & {readonly busiestNodeGib?: number | undefined};

export function nodeResources(answers: PlacedAnswers): Resources {
	const {cores, memoryGib, disksGib} = answers.guestList
		? listedNeeds(answers)
		: equalNeeds(answers);
	const osds = answers.storage === 'ceph' ? DRAFT_OSDS_PER_NODE : 0;
	const disk = answers.nodeDisk ?? (disksGib > 0 ? diskFor(disksGib) : undefined);
	return {
		cpuCores: answers.nodeCores ?? roundUp(cores + osds, 8),
		memory: answers.nodeMemory ?? `${roundUp(memoryGibFor(answers, memoryGib), 32)}GiB`,
		...(disk !== undefined && {disk}),
	};
}
