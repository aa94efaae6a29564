import {difference, uniq, uniqBy} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {
	deviceOfEnd,
	writtenDevices,
	entryOf,
	nextName,
	nicOf,
	writtenNodes,
} from '../../../model/edit/spec.ts';
import {joinsSites} from '../../../model/edit/routes.ts';
import {controllersOf, diskEnds, pathsOf} from '../../../model/network/queries/disk-paths.ts';
import {listUserEntryPoints} from '../../../model/network/queries/entry-switches.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {isOfKind, isOfStack} from '../../../model/network/failure-ids.ts';
import {bondOf, cablesToMove, type SecondLeg} from './_bond.ts';
import {ONE_NIC_CARRIES} from './_bond-modes.ts';
import {
	findMovableLine,
	nicsBeneath,
	isSwitch,
	leadsAt,
	switchIslands,
	trunksAt,
} from './_cabling.ts';
import {type CausedLoss, listLostDevices, isCut, isDeviceLost} from '../_caused-losses.ts';
import type {AnyRepair, RepairKind, DesignAsWritten} from '../_change.ts';
import {multipathDisks, usesBonds} from '../storage/_disk-paths.ts';
import {withControllers} from './_machines.ts';
import {networksByNic} from './_nic-networks.ts';
import {isWithinReach, mlagCondition} from './_other-switch.ts';
import {
	applyPlan,
	isSpared,
	listSplitAggregates,
	type Plan,
	uplinksAt,
	wantsMlag,
} from './_second-switch-edit.ts';
import {describeUsersLeft, secondSwitchText, type NewPartnerSwitch} from './_second-switch-text.ts';
import {joinSentences} from '../../checks/_sentences.ts';
import {REPAIRS} from '../_repair-names.ts';

/** Gives each server that depends on one switch or cable a bond with a second NIC and cable (a "leg"), to a switch that survives (the "partner"). */
export const secondSwitch: RepairKind = withControllers((design, {losses}) => {
	const proposals = [true, false]
		.map(usesNeighbours => buildPlan(design, losses, usesNeighbours))
		.flatMap(plan => [{...plan, avoidsMlag: true}, plan])
		.flatMap(plan => buildRepair(design, plan) ?? []);
	return uniqBy(proposals, ({id}) => id);
});

/** Plans the switches and cables for all these losses. With `usesNeighbours`, a switch that is joined to a lost one may serve in place of a new one. */
function buildPlan(
	design: DesignAsWritten,
	losses: readonly CausedLoss[],
	usesNeighbours: boolean,
): Plan {
	const {spec} = design;
	const neighbourOf = (name: string, loss: CausedLoss): string | undefined =>
		trunksAt(spec, name).find(
			({far}) => usesNeighbours && !isDeviceLost(loss, far) && isWithinReach(design, name, far),
		)?.far;
	const plan: Plan = {
		partners: new Map(),
		newSwitches: new Map(),
		legs: new Map(),
		lost: new Set(),
		sparedLines: [],
		sparedUplinks: [],
		avoidsMlag: false,
		neighbourOf,
	};
	// Switch failures come first, so that a second cable goes to the new switch and not to the old one.
	const isOfSwitch = (loss: CausedLoss): number =>
		Number(listLostDevices(loss).some(id => isSwitch(spec, id)));
	// A stack has its second switch already.
	const unstacked = losses.filter(({id}) => !isOfStack(design.network, id));
	for (const loss of unstacked.toSorted((a, b) => isOfSwitch(b) - isOfSwitch(a))) {
		planForLoss(design, plan, loss);
	}
	addEqualNodes(design, plan);
	return {...plan, legs: withFirstNodesNics(design, plan.legs)};
}

function withFirstNodesNics(design: DesignAsWritten, legs: Plan['legs']): Plan['legs'] {
	const nodes = writtenNodes(design.spec);
	const keys = networksByNic(design);
	const ofNodes = [...legs].filter(([end, {server}]) => nodes.includes(server) && keys.has(end));
	const named = [...groupBy(ofNodes, ([end]) => keys.get(end)).values()].flatMap(alike =>
		alike.map(([end, leg]) => [end, {...leg, firstNodesNic: alike[0][1].nic}] as const),
	);
	return new Map([...legs, ...named]);
}

function buildRepair(design: DesignAsWritten, plan: Plan): AnyRepair | undefined {
	const {spec} = design;
	const legs = [...plan.legs.values()];
	if (legs.length + plan.newSwitches.size === 0) {
		return undefined;
	}
	const change = (draft: DesignSpec): void => applyPlan(draft, plan);
	const oldSwitches = [...plan.newSwitches.keys()];
	const newSwitches = [...plan.newSwitches].map(([old, name]) =>
		specifyNewSwitch(spec, plan, {old, name}),
	);
	const isInPlaceOfMlag = plan.avoidsMlag && oldSwitches.some(old => wantsMlag(spec, old));
	const splitBonds = listSplitAggregates(spec, plan);
	const userSwitches = oldSwitches.filter(old =>
		Object.values(spec.services ?? {}).some(({users = []}) => [users].flat().includes(old)),
	);
	const routerCables = countRouterCables(design, plan);
	const place = oldSwitches.length > 0 ? oldSwitches : uniq(legs.map(({to}) => to));
	const work = {
		newSwitches,
		legs,
		splitBonds,
		sparedLines: plan.sparedLines,
		userSwitches,
		hasUserCable: routerCables > 0,
	};
	const mlag = newSwitches.some(({join}) => join === 'mlag') ? mlagCondition(spec) : {};
	const drawbacks = [
		mlag.weakens,
		splitBonds.length > 0 && ONE_NIC_CARRIES,
		userSwitches.length > 0 && describeUsersLeft(userSwitches),
	];
	return {
		id: `${REPAIRS.secondSwitch}:${oldSwitches.length > 0 ? '' : 'cable-to-'}${place.join('+')}${isInPlaceOfMlag ? ':without-mlag' : ''}`,
		title: after => secondSwitchText(design, work, after),
		...mlag,
		weakens: joinSentences(...drawbacks) || null,
		extras: {'router-cable': routerCables},
		listLeaner: () => [
			...listPlansWithFewerBonds(design, plan).flatMap(lean => buildRepair(design, lean) ?? []),
			...[...listPlansWithFewerSwitches(plan), ...listPlansWithFewerLines(spec, plan)]
				.flatMap(lean => buildRepair(design, lean) ?? [])
				.map((lean): AnyRepair => ({...lean, mustDoAsWell: true})),
		],
		change,
	};
}

/**
 * Returns cheaper variants of the plan, each without the new bonds of one network, in the nodes or in other servers, or at
 * the two ends of a direct cable. Cables that only move stay in all.
 */
function listPlansWithFewerBonds(design: DesignAsWritten, plan: Plan): readonly Plan[] {
	const {spec} = design;
	const added = [...plan.legs.values()].filter(leg => cablesToMove(spec, leg).length === 0);
	const bondKeyOf = ({server, nic, to}: SecondLeg): string => {
		const from = `${server}.${nic}`;
		return to.includes('.') ? String([from, to].sort()) : (networksByNic(design).get(from) ?? from);
	};
	return [...groupBy(added, bondKeyOf).values()]
		.filter(bond => bond.length < plan.legs.size)
		.map(bond => ({
			...plan,
			legs: new Map([...plan.legs].filter(([, leg]) => !bond.includes(leg))),
		}));
}

/** Returns the variants of the plan that each buy one switch less, with the cables to it. */
function listPlansWithFewerSwitches(plan: Plan): readonly Plan[] {
	const {newSwitches, partners, legs} = plan;
	return [...(newSwitches.size > 1 ? newSwitches.values() : [])].map(spared => ({
		...plan,
		newSwitches: new Map([...newSwitches].filter(([, name]) => name !== spared)),
		partners: new Map([...partners].filter(([, name]) => name !== spared)),
		legs: new Map([...legs].filter(([, {to}]) => to !== spared)),
	}));
}

/** Returns the variants of the plan that each lay one line less between sites, or leave one switch's uplinks as they are. */
function listPlansWithFewerLines(spec: DesignSpec, plan: Plan): readonly Plan[] {
	const pairs = [...plan.newSwitches.keys()]
		.flatMap(name => trunksAt(spec, name).map(({far}) => [name, far] as const))
		.filter(pair => joinsSites(spec, pair) && !isSpared(plan, pair));
	const withUplinks = [...plan.partners.keys()].filter(name => uplinksAt(spec, name).length > 0);
	return [
		...uniqBy(pairs, pair => String(pair.toSorted())).map(pair => ({
			...plan,
			sparedLines: [...plan.sparedLines, pair],
		})),
		...difference(withUplinks, plan.sparedUplinks).map(name => ({
			...plan,
			sparedUplinks: [...plan.sparedUplinks, name],
		})),
	];
}

function specifyNewSwitch(
	spec: DesignSpec,
	plan: Plan,
	{old, name}: Pick<NewPartnerSwitch, 'old' | 'name'>,
): NewPartnerSwitch {
	const {kind, spanningTree} = entryOf(spec.switches, old);
	const isMlag = !plan.avoidsMlag && wantsMlag(spec, old);
	const hasTrunks = trunksAt(spec, old).some(
		({far}) => !isSpared(plan, [old, far]) || findMovableLine(spec, [old, far]) !== undefined,
	);
	const uplinks = uplinksAt(spec, old);
	const hasUplinks = uplinks.length > 0 && !plan.sparedUplinks.includes(old);
	return {
		old,
		name,
		join: isMlag ? 'mlag' : kind === 'unmanaged' ? 'cable' : 'lag',
		hasUplinks: hasTrunks || hasUplinks,
		sparesUplinks: uplinks.length > 0 && !hasUplinks,
		needsRstp: hasTrunks && !isMlag && spanningTree !== 'rstp',
	};
}

/**
 * Counts the switches at which users come in only after the repair. Each needs a cable to the users' router, which no design shows. None is bought
 * while the guests' network is unknown.
 */
function countRouterCables(
	{network}: DesignAsWritten,
	{partners, newSwitches, legs}: Plan,
): number {
	const entries = listUserEntryPoints(network).filter(({isKnown}) => isKnown);
	const present: readonly string[] = entries.flatMap(({switches}) => switches);
	const added = entries.flatMap(({port, switches, isStated}) =>
		isStated
			? switches.flatMap(name => newSwitches.get(name) ?? [])
			: nicsBeneath(network, port)
					.flatMap(nic => legs.get(portKey(nic))?.to ?? [])
					.filter(to => switches.some(name => partners.get(name) === to)),
	);
	return difference(uniq(added), present).length;
}

function planForLoss(design: DesignAsWritten, plan: Plan, loss: CausedLoss): void {
	const {spec, network} = design;
	const disks = multipathDisks(design);
	const portsOnDisks = (isBonded: boolean) =>
		disks.filter(disk => usesBonds(design, disk) === isBonded).flatMap(diskEnds);
	// A port that is one path of a multipath disk gets no bond, since `second-path` repairs it. The exception is a port that also connects guests to their
	// users, whom multipath does not help.
	const forGuests = loss.cause === 'users' ? loss.ports.map(portKey) : [];
	const multipathPorts = new Set(difference(portsOnDisks(false).map(portKey), forGuests));
	const targets = network.workload.sharedDisks.flatMap(pathsOf).map(({target}) => target);
	const controllers: readonly string[] = disks.flatMap(controllersOf);
	const portalsOf = (server: string): readonly string[] | undefined =>
		controllers.includes(server)
			? uniq(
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
	const cut = new Map(loss.cutPorts.map(port => [portKey(port), port]));
	for (const port of [...cut.values()].filter(
		end => !isDeviceLost(loss, end.device) && !multipathPorts.has(portKey(end)),
	)) {
		// A controller is cut off only with all of its ports.
		const targetPorts = targets.filter(({device}) => device === port.device);
		const ports = targetPorts.some(end => end.port === port.port) ? targetPorts : [port];
		const leads = ports
			.flatMap(end => nicsBeneath(network, end))
			.flatMap(nic => leadsAt(spec, portKey(nic)).map(lead => ({...lead, from: portKey(nic)})));
		const isLost = leads.every(({far, name}) => isDeviceLost(loss, far) || isCut(loss, name));
		for (const {from, far} of leads.slice(0, Number(isLost))) {
			if (isSwitch(spec, far)) {
				addLeg(from, findOrPlanPartner(spec, plan, {name: far, hit: loss}));
			} else if (!isDeviceLost(loss, deviceOfEnd(far))) {
				addLeg(from, far);
				addLeg(far, from);
			}
		}
	}
	// A core switch, or the one with the only uplink, needs a partner even if the failure cuts off no server that is plugged into it.
	const isCore = (name: string): boolean =>
		trunksAt(spec, name).length + uplinksAt(spec, name).length > 0;
	if (isOfKind(loss.id, 'switch') && loss.cutPorts.length > 0) {
		listLostDevices(loss)
			.filter(isCore)
			.forEach(name => findOrPlanPartner(spec, plan, {name, hit: loss}));
	}
}

/** Adds a second cable for the same network on every node, so that nodes which have the same wiring keep it, even across sites. */
function addEqualNodes(design: DesignAsWritten, plan: Plan): void {
	const {spec} = design;
	const nodes = writtenNodes(spec);
	const keys = networksByNic(design);
	const legs = [...plan.legs.values()].filter(
		({server, to}) => nodes.includes(server) && !to.includes('.'),
	);
	for (const [key, [{to}]] of groupBy(legs, ({server, nic}) => keys.get(`${server}.${nic}`))) {
		const isToNewSwitch = [...plan.newSwitches.values()].includes(to);
		for (const [end] of [...keys].filter(([, other]) => other === key)) {
			addEqualLeg(spec, plan, {server: deviceOfEnd(end), nic: nicOf(end), isToNewSwitch});
		}
	}
}

/** Plans a second cable for one node's NIC, unless its bond already spans two switches. */
function addEqualLeg(
	spec: DesignSpec,
	plan: Plan,
	{
		server,
		nic,
		isToNewSwitch,
	}: Pick<SecondLeg, 'server' | 'nic'> & {readonly isToNewSwitch: boolean},
): void {
	const nics = bondOf(spec, server, nic)?.ports ?? [nic];
	const leads = nics.flatMap(member => leadsAt(spec, `${server}.${member}`));
	const [far = '', ...others] = uniq(leads.map(lead => lead.far));
	const hasLeg = nics.some(member => plan.legs.has(`${server}.${member}`));
	if (isSwitch(spec, far) && others.length === 0 && !hasLeg) {
		const known = plan.partners.get(far) ?? findExistingPartner(spec, far, new Set());
		const partner = known ?? (isToNewSwitch ? planNewSwitch(spec, plan, far) : far);
		if (partner !== far || leads.length === 1) {
			plan.legs.set(`${server}.${nic}`, {server, nic, to: partner});
		}
	}
}

function planNewSwitch(spec: DesignSpec, {newSwitches, partners}: Plan, name: string): string {
	const newSwitch = nextName(name, [...writtenDevices(spec), ...newSwitches.values()]);
	newSwitches.set(name, newSwitch);
	partners.set(name, newSwitch);
	return newSwitch;
}

/** Finds or plans the partner of a switch. Returns the switch itself if it has no partner and only a cable to it fails. */
function findOrPlanPartner(
	spec: DesignSpec,
	plan: Plan,
	{name, hit: loss}: {readonly name: string; readonly hit: CausedLoss},
): string {
	const found =
		plan.partners.get(name) ??
		findExistingPartner(spec, name, new Set(listLostDevices(loss))) ??
		(isDeviceLost(loss, name) ? plan.neighbourOf(name, loss) : undefined);
	if (found === undefined && !isDeviceLost(loss, name)) {
		return name;
	}
	const partner = found ?? planNewSwitch(spec, plan, name);
	plan.partners.set(name, partner);
	if (isOfKind(loss.id, 'site')) {
		plan.lost.add(name);
	}
	return partner;
}

/** Finds an existing partner for a switch: its MLAG peer, the other switch of its bonds, or one at another site if its own is lost. */
function findExistingPartner(
	spec: DesignSpec,
	name: string,
	dead: ReadonlySet<string>,
): string | undefined {
	const switches = spec.switches ?? {};
	const {mlag, site} = switches[name] ?? {};
	const others = Object.keys(switches).filter(other => other !== name && !dead.has(other));
	const bondedSwitches = leadsAt(spec, name).flatMap(({far}) => {
		const [server = '', nic = ''] = far.split('.');
		const machine = spec.servers[server];
		// A witness is bonded to both sites, which does not make their switches a pair.
		const isLocal =
			machine !== undefined && (site === undefined || (machine.site ?? site) === site);
		const nics = isLocal ? (bondOf(spec, server, nic)?.ports ?? []) : [];
		return nics.flatMap(member => leadsAt(spec, `${server}.${member}`).map(lead => lead.far));
	});
	const islandOf = switchIslands(spec);
	const isSiteLost =
		site !== undefined &&
		Object.entries(spec.servers).every(([id, server]) => server.site !== site || dead.has(id)) &&
		dead.size > 1;
	return (
		others.find(other => mlag !== undefined && switches[other]?.mlag === mlag) ??
		others.find(other => bondedSwitches.includes(other)) ??
		others.find(other => isSiteLost && islandOf(other) === islandOf(name))
	);
}
