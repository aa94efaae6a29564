/**
 * Imports the guests as the design's services: those with a configuration file, and those that only the HA manager's
 * files name.
 */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import type {ServiceSpec, StackSpec} from '../../../model/design/design.types.ts';
import {DESIGN_LIMITS} from '../../../model/design/limits.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import {plainName, serverNameOfHost} from '../cluster/names.ts';
import type {MachineFacts, GuestConfig} from '../facts.types.ts';
import {noteDropped, EVERYTHING, noteMinor, type Notes} from '../../../model/draft/import-notes.ts';
import {hasNamed} from '../named.ts';
import {ask, cite} from '../notes.ts';
import {stated, unlessEmpty} from '../stated.ts';
import {askAboutQdevice, findGuestMachine} from './guest-machines.ts';
import {
	allowedNodes,
	hasUnknownNeeds,
	obstaclesOf,
	reportObstacles,
	withoutBlockedNodes,
	type Obstacle,
} from './guest-needs.ts';
import {findGuestStorage, type Doubt} from './guest-storage.ts';
import {findTagConflicts, reportTagConflicts, type TagConflict} from './guest-tags.ts';
import {keepApartOrTogether, managedBy, managedIds, nodeRuleOf} from './managed.ts';
import {formatRoundedGib} from './servers.ts';

const MIB = 2 ** 20;
const GIB = 2 ** 30;

type Question = Doubt | 'no-configuration' | 'no-node';

/** The text of each question. `mayFail` says that the assumption may be what makes a failure look costly. */
const QUESTIONS: Readonly<
	Record<Question, readonly [text: (names: string) => string, mayFail: boolean]>
> = {
	'no-configuration': [
		names =>
			`Where are the disks of ${names}, and how much memory is needed? Only the HA manager’s files name these guests. Add /etc/pve/nodes and storage.cfg.`,
		true,
	],
	'unknown-storage': [
		names =>
			`Is the storage of ${names} shared? The design does not have it. Add /etc/pve/storage.cfg.`,
		true,
	],
	'no-replication-file': [
		names =>
			`Are there replication jobs for ${names}? None are assumed, so HA cannot move these guests. Add /etc/pve/replication.cfg.`,
		true,
	],
	'no-node': [
		names =>
			`Which node runs ${names}? No file says so. Add /etc/pve/nodes or \`ha-manager status\`.`,
		false,
	],
	'several-stores': [
		names =>
			`Which storage matters most to ${names}? The disks are on several, and the design has the first.`,
		false,
	],
	schedule: [
		names =>
			`How often does replication run for ${names}? The schedule was not understood; once a day is assumed.`,
		false,
	],
	'host-device': [
		names =>
			`Do the other nodes have the devices, folders, CPUs and huge pages that the configuration of ${names} names? ` +
			`That is assumed; without them HA cannot start a guest. If not, write the nodes that do as its \`group\`. For mapped devices, add /etc/pve/mapping.`,
		false,
	],
};

export function importServices(
	cluster: ImportedCluster,
	stack: StackSpec,
	notes: Notes,
): Record<string, ServiceSpec> {
	const {facts} = cluster;
	const haOf = managedBy(cluster, notes);
	const places = placesIn(cluster, stack);
	const services = new Map<string, ServiceSpec>();
	const names = new Map<string, string>();
	const open: {question: Question; id: string; service: ServiceSpec}[] = [];
	const obstacles: Obstacle[] = [];
	const conflicts: TagConflict[] = [];
	for (const [id, guest] of guestsOf(cluster, notes)) {
		const node = nodeOf(id, guest, cluster);
		const server = node ?? likelyNode(id, services.size, cluster);
		const placed = {...serviceOf(id, guest), server, ...haOf(id, server)};
		const {spec, doubts} = findGuestStorage(
			{number: id.slice(3), server: placed.server, guest},
			cluster,
			places,
		);
		const name = freeName(id, guest, services);
		const service = withSurroundings({...placed, ...spec}, {guest, cluster, obstacles}, notes);
		if (guest !== undefined) {
			cite(notes, ['services', name], guest.from);
			conflicts.push(...findTagConflicts(guest, service, cluster));
		}
		services.set(name, stated({...service, vmid: vmidOf(id, service, name !== guest?.name)}));
		names.set(id, name);
		const questions: Question[] =
			service.highlyAvailable === true ? [...doubts, ...doubtsAbout(guest, facts)] : [];
		if (node === undefined) questions.push('no-node');
		open.push(...questions.map(question => ({question, id, service})));
	}
	for (const [question, [text, mayFail]] of Object.entries(QUESTIONS)) {
		const affected = open.filter(entry => entry.question === question);
		const cannotMove = affected.some(
			({service}) => service.storage === undefined && service.replication === undefined,
		);
		if (affected.length > 0) {
			ask(notes, text(listed(affected.map(({id}) => id))), {
				weight: 89,
				path: ['services'],
				...(mayFail && cannotMove && IMMOVABLE_GUEST_SCOPE),
			});
		}
	}
	reportObstacles(obstacles, notes);
	reportTagConflicts(conflicts, notes);
	if ([...services.values()].every(({machine}) => machine === undefined))
		askAboutQdevice(cluster, notes);
	keepApartOrTogether(services, facts, names);
	return Object.fromEntries(services);
}

type Surroundings = {
	readonly guest: GuestConfig | undefined;
	readonly cluster: ImportedCluster;
	/** The obstacles of all guests so far, to which this guest's are added. */
	readonly obstacles: Obstacle[];
};

/** Completes a guest with the nodes that can start it, the machine that it is, and its bridge if the nodes have several. */
function withSurroundings(
	given: ServiceSpec,
	{guest, cluster, obstacles}: Surroundings,
	notes: Notes,
): ServiceSpec {
	if (guest === undefined) return given;
	const guestObstacles = given.highlyAvailable === true ? obstaclesOf(guest, given, cluster) : [];
	obstacles.push(...guestObstacles);
	const service = withoutBlockedNodes(given, guestObstacles, cluster);
	const machine = findGuestMachine({guest, server: service.server}, cluster, notes);
	const allowed = allowedNodes(service, cluster);
	const hosts = cluster.members.filter(
		({name}) => name === service.server || allowed.includes(name),
	);
	const network = guest.nics
		.map(({bridge}) => bridge)
		.find(bridge => hosts.every(({guestBridges = []}) => guestBridges.includes(bridge)));
	const hasChoice = hosts.some(
		({interfaces}) => interfaces.filter(({kind}) => kind === 'bridge').length > 1,
	);
	return stated({...service, machine, network: hasChoice ? network : null});
}

const IMMOVABLE_GUEST_SCOPE = {
	failures: EVERYTHING.failures,
	checks: ['services-can-move', 'capacity-with-one-node-down'] as const,
};

const doubtsAbout = (guest: GuestConfig | undefined, facts: MachineFacts): readonly Question[] =>
	guest === undefined ? ['no-configuration'] : hasUnknownNeeds(guest, facts) ? ['host-device'] : [];

/** Returns `Stores.places` without the storages whose store is left out of the design. */
function placesIn(
	{stores}: ImportedCluster,
	{ceph, gluster, drbd}: StackSpec,
): ReadonlyMap<string, string> {
	const isLeftOut = (place: string): boolean => {
		const [kind, name = ''] = place.split(':');
		return (
			(kind === 'ceph' && ceph === undefined) ||
			(kind === 'gluster' && gluster?.volumes[name] === undefined) ||
			(kind === 'drbd' && drbd?.[name] === undefined)
		);
	};
	// Without storage.cfg, Ceph is still the likely place.
	return new Map(
		[...stores.places, ['', 'ceph'] as const].filter(([, place]) => !isLeftOut(place)),
	);
}

/** Lists each guest once, with an id such as `vm:100`. Every copy of /etc/pve has all guests. */
function guestsOf(
	{facts}: ImportedCluster,
	notes: Notes,
): readonly (readonly [string, GuestConfig | undefined])[] {
	const guests = new Map<string, GuestConfig | undefined>();
	for (const guest of facts.guests) {
		const id = `${guest.kind === 'vm' ? 'vm' : 'ct'}:${guest.id}`;
		if (typeof guests.get(id)?.node !== 'string') guests.set(id, guest);
	}
	const managed = managedIds(facts);
	for (const id of managed) guests.set(id, guests.get(id));
	const stopped = [...guests.keys()].filter(
		id =>
			!managed.has(id) &&
			facts.listedGuests.some(guest => guest.id === id.slice(3) && guest.status === 'stopped'),
	);
	for (const id of stopped) guests.delete(id);
	if (stopped.length > 0) noteMinor(notes, `Stopped guests: ${listed(stopped)}.`);
	const isUnknown = (number: string): boolean =>
		!guests.has(`vm:${number}`) && !guests.has(`ct:${number}`);
	reportListedOnly(
		facts.listedGuests.filter(({id, status}) => status !== 'stopped' && isUnknown(id)),
		notes,
	);
	const jobs = uniq(facts.replication.map(({guest}) => guest).filter(isUnknown));
	if (jobs.length > 0)
		noteMinor(
			notes,
			`replication.cfg has jobs for guests that are not in the design: ${listed(jobs)}.`,
		);
	const {services: most} = DESIGN_LIMITS;
	if (guests.size > most)
		noteDropped(notes, `${guests.size - most} guests are left out: a design takes ${most}.`);
	return [...guests].slice(0, most);
}

/** A list of guests shows neither their disks nor their networks, so they cannot be placed in the design. */
function reportListedOnly(missing: MachineFacts['listedGuests'], notes: Notes): void {
	const names = uniq(missing.map(({id, name}) => `${id} ${plainName(name)}`.trim()));
	if (names.length > 0) {
		noteDropped(
			notes,
			`Running guests are left out, because only \`qm list\` or \`pct list\` names them: ` +
				`${listed(names, 12)}. Add /etc/pve/nodes, or the output of \`pvereport\`.`,
			{from: missing[0]?.from},
		);
	}
}

function nodeOf(
	id: string,
	guest: GuestConfig | undefined,
	{facts, members}: ImportedCluster,
): string | undefined {
	return [
		guest?.node,
		members.find(member => member.facts.guests.some(candidate => candidate === guest))?.name,
		facts.haServices.find(service => service.id === id)?.node,
		facts.replication.find(job => job.guest === id.slice(3))?.source,
	]
		.flatMap(name => name ?? [])
		.map(serverNameOfHost)
		.find(name => hasNamed(members, name));
}

function likelyNode(id: string, index: number, cluster: ImportedCluster): string {
	const {members} = cluster;
	const rule = nodeRuleOf(id, cluster)?.nodes ?? [];
	const allowed = members.filter(({name}) => rule.some(({node}) => node === name));
	const nodes = unlessEmpty(allowed) ?? members;
	return nodes[index % nodes.length]?.name ?? '';
}

function freeName(
	id: string,
	guest: GuestConfig | undefined,
	taken: ReadonlyMap<string, unknown>,
): string {
	if (guest === undefined) return id.replace(':', '-');
	const clean = plainName(guest.name);
	return clean === '' ? `guest-${guest.id}` : taken.has(clean) ? `${clean}-${guest.id}` : clean;
}

/** An HA guest's VMID decides where it restarts. Another guest needs it only if its name in the design cannot find it. */
const vmidOf = (id: string, {highlyAvailable}: ServiceSpec, isRenamed: boolean): number | null =>
	// VMIDs begin at 100.
	(highlyAvailable === true || isRenamed) && Number(id.slice(3)) >= 100
		? Number(id.slice(3))
		: null;

function serviceOf(id: string, guest: GuestConfig | undefined): Omit<ServiceSpec, 'server'> {
	const {cpuCores = null, memoryMib = null, diskGib = 0} = guest ?? {};
	const isVm = id.startsWith('vm');
	return stated({
		title: `${isVm ? 'VM' : 'Container'} ${id.slice(3)}`,
		kind: isVm ? null : 'container',
		cpuCores,
		memory: memoryMib === null ? null : formatRoundedGib(memoryMib * MIB),
		disk: diskGib > 0 ? formatRoundedGib(diskGib * GIB) : null,
	});
}
