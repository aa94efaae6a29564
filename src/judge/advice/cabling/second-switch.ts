import {firstOfEach, groupBy} from '../../../core/group-by.ts';
import type {DesignSpec, SwitchSpec} from '../../../model/design/design.types.ts';
import {addCableLike, freeLag} from '../../../model/edit/cables.ts';
import {
	copyOf,
	deviceOf,
	devicesOf,
	entryOf,
	freeName,
	lineNames,
	nextName,
	nodesOf,
} from '../../../model/edit/spec.ts';
import {joinSwitches} from '../../../model/edit/switches.ts';
import {controllersOf, diskEnds, pathsOf} from '../../../model/network/queries/disk-paths.ts';
import {entriesOf} from '../../../model/network/queries/entry-switches.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {isOfKind, isOfStack} from '../../../model/network/failure-ids.ts';
import {addLegs, bondOf, cablesToMove, type SecondLeg} from './_bond.ts';
import {
	nicsBeneath,
	enableSpanningTree,
	isSwitch,
	type Lead,
	leadsAt,
	siteOf,
	switchIslands,
	trunksAt,
} from './_cabling.ts';
import {type CausedLoss, deadOf, isCut, isDead} from '../_caused-losses.ts';
import type {Change, DesignAsWritten, Repair} from '../_change.ts';
import {multipathDisks, usesBonds} from '../storage/_disk-paths.ts';
import {withControllers} from './_machines.ts';
import {repair, unique} from '../_repair.ts';
import {isWithinReach, mlagCondition} from './_other-switch.ts';
import {secondSwitchText, type Twin} from './_second-switch-text.ts';

/** Gives each server that depends on one switch or cable a bond with a second NIC, cabled to a switch that survives the failure. */
export const secondSwitch: Change = withControllers({
	id: 'second-switch',
	propose(design, {hits}) {
		const proposals = [true, false].flatMap(
			usesNeighbours => proposalOf(design, planOf(design, hits, usesNeighbours)) ?? [],
		);
		return firstOfEach(proposals, ({id}) => id);
	},
});

function planOf(
	design: DesignAsWritten,
	hits: readonly CausedLoss[],
	usesNeighbours: boolean,
): Plan {
	const {spec} = design;
	const neighbourOf = (name: string, hit: CausedLoss): string | undefined =>
		trunksAt(spec, name).find(
			({far}) => usesNeighbours && !isDead(hit, far) && isWithinReach(design, name, far),
		)?.far;
	const plan: Plan = {
		partners: new Map(),
		twins: new Map(),
		legs: new Map(),
		lost: new Set(),
		neighbourOf,
	};
	// Switch failures come first, so that a second cable goes to the new switch and not to the old one.
	const isOfSwitch = (hit: CausedLoss): number =>
		Number(deadOf(hit).some(id => isSwitch(spec, id)));
	// A stack has its second switch already.
	const single = hits.filter(({id}) => !isOfStack(id));
	for (const hit of single.toSorted((a, b) => isOfSwitch(b) - isOfSwitch(a))) {
		addHit(design, plan, hit);
	}
	addEqualNodes(spec, plan);
	return plan;
}

function proposalOf(design: DesignAsWritten, plan: Plan): Repair | undefined {
	const {spec} = design;
	const legs = [...plan.legs.values()];
	if (legs.length + plan.twins.size === 0) {
		return undefined;
	}
	const change = (draft: DesignSpec): void => carryOut(draft, plan);
	const olds = [...plan.twins.keys()];
	const twins = olds.map(old => twinOf(spec, old));
	const routerCables = routerCablesOf(design, plan);
	const place = olds.length > 0 ? olds : unique(legs.map(({to}) => to));
	return repair({
		id: `second-switch:${olds.length > 0 ? '' : 'cable-to-'}${place.join('+')}`,
		title: secondSwitchText(design, {twins, legs, hasUserCable: routerCables > 0}),
		outsideDesign: {cables: routerCables},
		listLeaner: () => listLeanerPlans(spec, plan).flatMap(lean => proposalOf(design, lean) ?? []),
		...(twins.some(({join}) => join === 'mlag') && mlagCondition(spec)),
		change,
	});
}

/** Returns the plan without each of its bonds, which take a NIC in every server that has that port. Cables that only move stay. */
function listLeanerPlans(spec: DesignSpec, plan: Plan): readonly Plan[] {
	const added = [...plan.legs.values()].filter(leg => cablesToMove(spec, leg).length === 0);
	return [...groupBy(added, ({nic}) => nic).values()]
		.filter(bond => bond.length < plan.legs.size)
		.map(bond => ({
			...plan,
			legs: new Map([...plan.legs].filter(([, leg]) => !bond.includes(leg))),
		}));
}

function twinOf(spec: DesignSpec, old: string): Twin {
	const {kind, spanningTree} = entryOf(spec.switches, old);
	const isMlag = needsMlag(spec, old);
	const hasTrunks = trunksAt(spec, old).length > 0;
	return {
		old,
		join: isMlag ? 'mlag' : kind === 'unmanaged' ? 'cable' : 'lag',
		hasUplinks: hasTrunks || uplinksAt(spec, old).length > 0,
		needsRstp: hasTrunks && !isMlag && spanningTree !== 'rstp',
	};
}

/** Counts the switches at which the changed design takes users to come in, and the present one does not. Their router is in no design. */
function routerCablesOf({network}: DesignAsWritten, {partners, twins, legs}: Plan): number {
	const entries = entriesOf(network);
	const present: readonly string[] = entries.flatMap(({switches}) => switches);
	const added = entries.flatMap(({port, switches, isStated}) =>
		isStated
			? switches.flatMap(name => twins.get(name) ?? [])
			: nicsBeneath(network, port)
					.flatMap(nic => legs.get(portKey(nic))?.to ?? [])
					.filter(to => switches.some(name => partners.get(name) === to)),
	);
	return unique(added).filter(name => !present.includes(name)).length;
}

type Plan = {
	/** For each switch, the partner switch that the bonds' second cables go to. */
	readonly partners: Map<string, string>;
	/** The partner switches that have to be bought. */
	readonly twins: Map<string, string>;
	readonly legs: Map<string, SecondLeg>;
	/** Switches whose site is lost with them. */
	readonly lost: Set<string>;
	/** Finds a switch that is joined to this one, and that the bonds' second cables can go to. */
	readonly neighbourOf: (name: string, hit: CausedLoss) => string | undefined;
};

function addHit(design: DesignAsWritten, plan: Plan, hit: CausedLoss): void {
	const {spec, network} = design;
	const disks = multipathDisks(design);
	const portsOnDisks = (isBonded: boolean) =>
		disks.filter(disk => usesBonds(design, disk) === isBonded).flatMap(diskEnds);
	// Separate paths are repaired by another path, and not by a bond. Multipath does nothing for guests on the same port.
	const forGuests = hit.cause === 'users' ? hit.ports.map(portKey) : [];
	const paths = new Set(
		portsOnDisks(false)
			.map(portKey)
			.filter(end => !forGuests.includes(end)),
	);
	const targets = network.workload.sharedDisks.flatMap(pathsOf).map(({target}) => target);
	const controllers: readonly string[] = disks.flatMap(controllersOf);
	const portalsOf = (server: string): readonly string[] | undefined =>
		controllers.includes(server)
			? unique(
					portsOnDisks(true)
						.filter(({device}) => device === server)
						.map(({port}) => port),
				)
			: undefined;
	const addLeg = (from: string, to: string): void => {
		const [server = '', nic = ''] = from.split('.');
		const portals = portalsOf(server);
		const key = portals === undefined ? from : server;
		plan.legs.set(key, plan.legs.get(key) ?? {server, nic, to, portals});
	};
	const cut = new Map(hit.cutPorts.map(port => [portKey(port), port]));
	for (const port of [...cut.values()].filter(
		one => !isDead(hit, one.device) && !paths.has(portKey(one)),
	)) {
		// A controller is cut off only with all of its ports.
		const own = targets.filter(({device}) => device === port.device);
		const ports = own.some(end => end.port === port.port) ? own : [port];
		const leads = ports
			.flatMap(one => nicsBeneath(network, one))
			.flatMap(nic => leadsAt(spec, portKey(nic)).map(lead => ({...lead, from: portKey(nic)})));
		const isLost = leads.every(({far, name}) => isDead(hit, far) || isCut(hit, name));
		for (const {from, far} of leads.slice(0, Number(isLost))) {
			if (isSwitch(spec, far)) {
				addLeg(from, partnerOf(spec, plan, {name: far, hit}));
			} else if (!isDead(hit, deviceOf(far))) {
				addLeg(from, far);
				addLeg(far, from);
			}
		}
	}
	// A core switch, or the one with the only uplink, may have no server on it that the failure cuts off.
	const isCore = (name: string): boolean =>
		trunksAt(spec, name).length + uplinksAt(spec, name).length > 0;
	if (isOfKind(hit.id, 'switch') && hit.cutPorts.length > 0) {
		deadOf(hit)
			.filter(isCore)
			.forEach(name => partnerOf(spec, plan, {name, hit}));
	}
}

/** Adds a second cable for the same NIC on every node, so that nodes which are wired alike stay alike, even across sites. */
function addEqualNodes(spec: DesignSpec, plan: Plan): void {
	const nodes = nodesOf(spec);
	const legs = [...plan.legs.values()].filter(
		({server, to}) => nodes.includes(server) && !to.includes('.'),
	);
	for (const [nic, [{to}]] of groupBy(legs, leg => leg.nic)) {
		const isToTwin = [...plan.twins.values()].includes(to);
		for (const server of nodes.filter(node => !plan.legs.has(`${node}.${nic}`))) {
			addEqualLeg(spec, plan, {server, nic, isToTwin});
		}
	}
}

/** Plans a second cable for one node's NIC, unless its bond already spans two switches. */
function addEqualLeg(
	spec: DesignSpec,
	plan: Plan,
	{server, nic, isToTwin}: Pick<SecondLeg, 'server' | 'nic'> & {readonly isToTwin: boolean},
): void {
	const nics = bondOf(spec, server, nic)?.ports ?? [nic];
	const leads = nics.flatMap(one => leadsAt(spec, `${server}.${one}`));
	const [far = '', ...others] = unique(leads.map(lead => lead.far));
	const hasLeg = nics.some(one => plan.legs.has(`${server}.${one}`));
	if (isSwitch(spec, far) && others.length === 0 && !hasLeg) {
		const known = plan.partners.get(far) ?? existingPartner(spec, far, new Set());
		const partner = known ?? (isToTwin ? newTwin(spec, plan, far) : far);
		if (partner !== far || leads.length === 1) {
			plan.legs.set(`${server}.${nic}`, {server, nic, to: partner});
		}
	}
}

function newTwin(spec: DesignSpec, {twins, partners}: Plan, name: string): string {
	const twin = nextName(name, [...devicesOf(spec), ...twins.values()]);
	twins.set(name, twin);
	partners.set(name, twin);
	return twin;
}

/** Finds or plans the partner of a switch. Returns the switch itself if it has no partner and only a cable to it fails. */
function partnerOf(
	spec: DesignSpec,
	plan: Plan,
	{name, hit}: {readonly name: string; readonly hit: CausedLoss},
): string {
	const found =
		plan.partners.get(name) ??
		existingPartner(spec, name, new Set(deadOf(hit))) ??
		(isDead(hit, name) ? plan.neighbourOf(name, hit) : undefined);
	if (found === undefined && !isDead(hit, name)) {
		return name;
	}
	const partner = found ?? newTwin(spec, plan, name);
	plan.partners.set(name, partner);
	if (isOfKind(hit.id, 'site')) {
		plan.lost.add(name);
	}
	return partner;
}

const uplinksAt = (spec: DesignSpec, name: string) =>
	Object.entries(spec.uplinks ?? {}).filter(([, {from}]) => from === name);

/** Finds an existing partner for a switch: its MLAG peer, the other switch of its bonds, or one at another site if its own is lost. */
function existingPartner(
	spec: DesignSpec,
	name: string,
	dead: ReadonlySet<string>,
): string | undefined {
	const switches = spec.switches ?? {};
	const {mlag, site} = switches[name] ?? {};
	const others = Object.keys(switches).filter(other => other !== name && !dead.has(other));
	const mates = leadsAt(spec, name).flatMap(({far}) => {
		const [server = '', nic = ''] = far.split('.');
		const machine = spec.servers[server];
		// A witness is bonded to both sites, which does not make their switches a pair.
		const isLocal =
			machine !== undefined && (site === undefined || (machine.site ?? site) === site);
		const nics = isLocal ? (bondOf(spec, server, nic)?.ports ?? []) : [];
		return nics.flatMap(one => leadsAt(spec, `${server}.${one}`).map(lead => lead.far));
	});
	const islandOf = switchIslands(spec);
	const isSiteLost =
		site !== undefined &&
		Object.entries(spec.servers).every(([id, server]) => server.site !== site || dead.has(id)) &&
		dead.size > 1;
	return (
		others.find(other => mlag !== undefined && switches[other]?.mlag === mlag) ??
		others.find(other => mates.includes(other)) ??
		others.find(other => isSiteLost && islandOf(other) === islandOf(name))
	);
}

function carryOut(draft: DesignSpec, {partners, twins, legs, lost}: Plan): void {
	const trunks = new Map([...twins.keys()].map(name => [name, trunksAt(draft, name)]));
	for (const [name, twin] of twins) {
		const settings = addTwin(draft, name, twin);
		const leg = [...legs.values()].find(({to}) => to === twin);
		if (leg !== undefined && lost.has(name)) {
			settings.site = siteOf(draft, leg.server);
		}
	}
	for (const [name, twin] of twins) {
		for (const trunk of trunks.get(name) ?? []) {
			copyTrunk(draft, trunk, [twin, twins.get(trunk.far) ?? trunk.far]);
		}
	}
	partners.forEach((partner, name) => copyUplinks(draft, name, partner));
	addLegs(draft, [...legs.values()]);
	// The twin gets the same uplinks, so users who come in at a switch come in there too.
	for (const guest of Object.values(draft.services ?? {})) {
		const places = [guest.users ?? []].flat();
		const added = places.flatMap(place => twins.get(place) ?? []);
		if (added.length > 0) {
			guest.users = [...places, ...added];
		}
	}
}

/** Copies a trunk to the new switch. Both trunks form a LAG if each end acts as one switch. Otherwise RSTP has to break the loop. */
function copyTrunk(
	draft: DesignSpec,
	{cable, far}: Lead,
	[twin, to]: readonly [string, string],
): void {
	if (trunksAt(draft, twin).some(lead => lead.far === to)) {
		return;
	}
	const second = addCableLike(draft, [twin, to], cable);
	const isPaired = (id: string): boolean => draft.switches?.[id]?.mlag !== undefined;
	const isFarAble = to === far ? draft.switches?.[far]?.kind !== 'unmanaged' : isPaired(to);
	if (isPaired(twin) && isFarAble) {
		cable.lag ??= freeLag(draft, `${far}-lag`);
		second.lag = cable.lag;
	} else {
		enableSpanningTree(draft, twin);
	}
}

function copyUplinks(draft: DesignSpec, name: string, partner: string): void {
	for (const [id, uplink] of uplinksAt(draft, name)) {
		if (!uplinksAt(draft, partner).some(([, {to}]) => to === uplink.to)) {
			(draft.uplinks ??= {})[freeName(id, lineNames(draft))] = {
				...copyOf(uplink),
				from: partner,
			};
		}
	}
}

/** Whether a switch and its twin need MLAG. They do if aggregating bonds end at the switch, or if it has trunks and no spanning tree. */
function needsMlag(spec: DesignSpec, name: string): boolean {
	const {stack, kind, spanningTree} = entryOf(spec.switches, name);
	const hasAggregates = leadsAt(spec, name).some(({far}) => {
		const [server = '', nic = ''] = far.split('.');
		const {mode = ''} = bondOf(spec, server, nic) ?? {};
		return ['802.3ad', 'balance-xor', 'balance-rr', 'balance-tcp'].includes(mode);
	});
	const hasTree = spanningTree === 'rstp' || spanningTree === 'stp';
	const joinsOthers = kind !== 'unmanaged' && !hasTree && trunksAt(spec, name).length > 0;
	return stack === undefined && (hasAggregates || joinsOthers);
}

function addTwin(draft: DesignSpec, name: string, twin: string): SwitchSpec {
	const switches = (draft.switches ??= {});
	const old = switches[name] ?? {};
	if (old.mlag === undefined && needsMlag(draft, name)) {
		Object.assign(old, {mlag: `${name}-pair`, keepalive: true});
	}
	const settings = copyOf({...old, title: undefined, priority: undefined, stack: undefined});
	switches[twin] = settings;
	if (old.kind === 'unmanaged') {
		addCableLike(draft, [name, twin]);
	} else {
		joinSwitches(draft, name, twin);
	}
	return settings;
}
