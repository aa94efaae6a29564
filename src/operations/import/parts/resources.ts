/** Pacemaker's resources as the design's guests: a group or a primitive is one, and its constraints say where it may run. */
import {uniq} from 'es-toolkit/array';
import {sum, sumBy} from 'es-toolkit/math';
import {withoutEmpty} from '../../../core/merge-patch.ts';
import {listed} from '../../../core/text.ts';
import type {ServiceSpec, StackSpec} from '../../../model/design/design.types.ts';
import {DESIGN_LIMITS} from '../../../model/design/limits.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import {plainName, serverNameOfHost} from '../cluster/names.ts';
import type {Sourced} from '../facts.types.ts';
import {isTrue, MANDATORY} from '../formats/cib.ts';
import {
	noteDropped,
	noteMinor,
	noteSerious,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {namesOf} from '../named.ts';
import type {Cib, CibResource} from '../pacemaker.types.ts';
import {
	byId,
	hasUnknownDisk,
	isOptIn,
	newestCib,
	scoresOf,
	UNKNOWN_DISK,
	withNeeded,
} from '../pacemaker.ts';
import {recordOf} from '../stated.ts';

export function importPacemakerResources(
	{facts, members}: ImportedCluster,
	{drbd = {}}: StackSpec,
	notes: Notes,
): Record<string, ServiceSpec> {
	const cib = newestCib(facts);
	if (cib === undefined) return {};
	const nodes = namesOf(members);
	const isFrozen = reportState(cib, nodes, notes);
	const moving = movingResources(cib, notes);
	const services = new Map<CibResource, ServiceSpec>();
	for (const resource of moving) {
		const needed = withNeeded(resource, cib);
		const beside = moving.filter(
			other =>
				other !== resource && (needed.includes(other) || withNeeded(other, cib).includes(resource)),
		);
		const partner = beside.map(other => services.get(other)).find(Boolean);
		const place = placeOf([resource, ...new Set([...needed.slice(1), ...beside])], {
			cib,
			nodes,
			at: partner?.server,
			taken: [...services.values()].map(({server}) => server),
		});
		if (place === null) {
			noteSerious(
				notes,
				`Pacemaker’s constraints let ${nameOf(resource)} run on no node. The design leaves it out.`,
				cib.from,
			);
			continue;
		}
		const store = needed
			.flatMap(({drbdResources}) => drbdResources.map(plainName))
			.find(name => Object.hasOwn(drbd, name));
		const shared = hasUnknownDisk(resource, cib, facts) ? `iscsi:${UNKNOWN_DISK}` : 'none';
		const storage = store === undefined ? shared : `drbd:${store}`;
		const earlier = (others: readonly CibResource[]) =>
			others.filter(other => services.has(other)).map(nameOf);
		const [togetherWith, apartFrom] = [earlier(beside), earlier(keptApart(resource, cib))];
		services.set(resource, {
			title: `Pacemaker: ${listed(uniq(resource.agents))}`,
			...(resource.isManaged && !isFrozen
				? {...place, highlyAvailable: true, ...withoutEmpty({togetherWith, apartFrom})}
				: {server: place.server}),
			storage,
		});
	}
	reportOrders(cib, {services, nodes}, notes);
	const diskless = [...services.keys()].filter(one => services.get(one)?.storage === 'none');
	if (diskless.length > 0)
		noteMinor(
			notes,
			`Pacemaker moves no disk with ${listed(diskless.map(nameOf))}. Data that a resource keeps or replicates by itself is not judged.`,
		);
	return recordOf([...services], ([resource, service]) => [nameOf(resource), service]);
}

const nameOf = ({ids: [id]}: CibResource): string => plainName(id) || 'resource';

/** A clone runs everywhere. Its promoted role moves, and stands for itself where nothing is colocated with it. */
function movingResources(cib: Sourced<Cib>, notes: Notes): readonly CibResource[] {
	const singles = cib.resources.filter(({kind}) => kind === 'single');
	const most = DESIGN_LIMITS.services;
	const needed = new Set(singles.slice(0, most).flatMap(single => withNeeded(single, cib)));
	const all = [
		...singles,
		...cib.resources.filter(candidate => candidate.kind === 'promotable' && !needed.has(candidate)),
	];
	const clones = cib.resources.filter(({kind}) => kind === 'clone').map(nameOf);
	if (clones.length > 0)
		noteMinor(
			notes,
			`Clones run on every node and are no guests of the design: ${listed(clones)}.`,
			cib.from,
		);
	if (all.length > most)
		noteDropped(notes, `${all.length - most} resources are left out: a design takes ${most}.`);
	return all.slice(0, most);
}

/** Reports what keeps Pacemaker from recovering resources, and returns whether it moves nothing at all. */
function reportState(cib: Sourced<Cib>, nodes: readonly string[], notes: Notes): boolean {
	const modes = ['maintenance-mode', 'stop-all-resources'].filter(key =>
		isTrue(cib.properties.get(key)),
	);
	const unmanaged = cib.resources.filter(({isManaged}) => !isManaged).map(nameOf);
	const strangers = cib.locations
		.map(({node}) => serverNameOfHost(node))
		.filter(node => !nodes.includes(node));
	const findings = [
		[modes, 'Pacemaker recovers nothing while this is on'],
		[unmanaged, 'Pacemaker does not manage, and so does not recover'],
		[cib.standbyNodes, 'In standby or maintenance, and so no place for Pacemaker’s resources'],
		[uniq(strangers), 'Pacemaker’s constraints name nodes that corosync.conf does not'],
	] as const;
	for (const [names, text] of findings)
		if (names.length > 0) noteSerious(notes, `${text}: ${listed(names)}.`, cib.from);
	return modes.length > 0;
}

const keptApart = ({ids}: CibResource, cib: Cib): readonly CibResource[] =>
	cib.colocations
		.filter(({score}) => score <= -MANDATORY)
		.flatMap(({resource, other}) =>
			ids.includes(resource) ? byId(other, cib) : ids.includes(other) ? byId(resource, cib) : [],
		);

type Known = {
	readonly cib: Cib;
	readonly nodes: readonly string[];
	/** The node of a colocated resource that has been placed. */
	readonly at: string | undefined;
	/** The node of each resource that has been placed. */
	readonly taken: readonly string[];
};

/** Places resources that run together. Returns `null` if no node is left. */
function placeOf(
	together: readonly CibResource[],
	{cib, nodes, at, taken}: Known,
): Pick<ServiceSpec, 'server' | 'group' | 'failback'> | null {
	const sumAt = (node: string): number =>
		sum(together.flatMap(candidate => scoresOf(candidate, node, cib)));
	const isAllowed = (node: string): boolean =>
		!cib.standbyNodes.map(serverNameOfHost).includes(node) &&
		sumAt(node) >= 0 &&
		together
			.map(candidate => scoresOf(candidate, node, cib))
			.every(scores => (scores.length === 0 ? !isOptIn(cib) : !scores.includes(-MANDATORY)));
	const allowed = nodes.filter(isAllowed).toSorted((a, b) => sumAt(b) - sumAt(a));
	const [best] = allowed;
	if (best === undefined) return null;
	const scoreSpread = sumAt(best) - sumAt(allowed.at(-1) ?? best);
	const failback = scoreSpread > sumBy(together, ({stickiness}) => stickiness);
	const running = together.flatMap(({runsOn, kind}) =>
		runsOn === null || kind === 'clone' ? [] : serverNameOfHost(runsOn),
	);
	const load = (node: string): number => taken.filter(other => other === node).length;
	// Of equally good nodes, Pacemaker takes the one with the fewest resources.
	const [emptiest = best] = allowed
		.filter(node => sumAt(node) === sumAt(best))
		.toSorted((a, b) => load(a) - load(b));
	const server =
		[at ?? '', ...running].find(
			node => allowed.includes(node) && (!failback || sumAt(node) === sumAt(best)),
		) ?? emptiest;
	if (scoreSpread === 0) return {server, ...(allowed.length < nodes.length && {group: allowed})};
	return {
		server,
		failback,
		group: recordOf(allowed, node => [node, Math.min(MANDATORY, sumAt(node))]),
	};
}

/** A design has no start order. That matters where the first resource cannot follow the next one to another node. */
function reportOrders(
	cib: Sourced<Cib>,
	{
		services,
		nodes,
	}: {readonly services: ReadonlyMap<CibResource, ServiceSpec>; readonly nodes: readonly string[]},
	notes: Notes,
): void {
	const owners = new Map(
		cib.resources.flatMap(candidate => candidate.ids.map(id => [id, candidate] as const)),
	);
	const isConfined = (resource: CibResource): boolean => {
		const {highlyAvailable = false, group = nodes} = services.get(resource) ?? {};
		return (
			resource.kind === 'single' && (!highlyAvailable || Object.keys(group).length < nodes.length)
		);
	};
	for (const order of cib.orders.slice(0, ORDERS_MAX)) {
		const [first, next] = [owners.get(order.first), owners.get(order.next)];
		if (
			first &&
			next &&
			services.has(next) &&
			isConfined(first) &&
			!withNeeded(next, cib).includes(first)
		) {
			noteDropped(
				notes,
				`Pacemaker stops ${nameOf(next)} while ${nameOf(first)} is down, which cannot run on every node. The design has no start order.`,
				{from: cib.from},
			);
		}
	}
}

const ORDERS_MAX = 1000;
