/** The plan of `second-switch`, and how it is written into a design. */
import {isSubset} from 'es-toolkit/array';
import type {CableSpec, DesignSpec, SwitchSpec} from '../../../model/design/design.types.ts';
import {addCableLike, freeLag, leaveLag} from '../../../model/edit/cables.ts';
import {
	copyOf,
	deviceOfEnd,
	entryOf,
	freeName,
	lineNames,
	matesOf,
	nicOf,
} from '../../../model/edit/spec.ts';
import {joinSwitches} from '../../../model/edit/switches.ts';
import {addLegs, bondOf, listWrittenBonds, type SecondLeg} from './_bond.ts';
import {isAggregate, makeActiveBackup} from './_bond-modes.ts';
import {
	enableSpanningTree,
	findMovableLine,
	type Lead,
	leadsAt,
	siteOf,
	trunksAt,
} from './_cabling.ts';
import {type CausedLoss} from '../_caused-losses.ts';
import {findInterface, interfaceOf, listEntries} from '../_sections.ts';

export type Plan = {
	/** For each switch, the partner switch that the bonds' second cables go to. */
	readonly partners: Map<string, string>;
	/** For each switch whose partner has to be bought, the name of the new switch. */
	readonly newSwitches: Map<string, string>;
	/** The second cables to add, by `server.nic`, or by the server alone for an array's controller. */
	readonly legs: Map<string, SecondLeg>;
	/** The switches that fail with their entire site. A new partner goes to the site of the first server that is cabled to it. */
	readonly lost: Set<string>;
	/** The pairs of switches at different sites whose line is not laid again for the new switch. If they have several, one moves there. */
	readonly sparedLines: readonly (readonly [string, string])[];
	/** The switches whose lines to providers are not ordered again for the partner. */
	readonly sparedUplinks: readonly string[];
	/** Whether new switches stay independent. Bonds across two of them then run as active-backup, and RSTP breaks their loops. */
	readonly avoidsMlag: boolean;
	/** Finds a switch that is joined to this one, and that the bonds' second cables can go to. */
	readonly neighbourOf: (name: string, loss: CausedLoss) => string | undefined;
};

export const isSpared = ({sparedLines}: Plan, pair: readonly string[]): boolean =>
	sparedLines.some(ends => isSubset(pair, ends));

export const uplinksAt = (spec: DesignSpec, name: string) =>
	listEntries(spec.uplinks).filter(([, {from}]) => from === name);

export function applyPlan(draft: DesignSpec, plan: Plan): void {
	const {partners, newSwitches, legs, lost} = plan;
	const trunks = [...newSwitches.keys()].flatMap(from =>
		trunksAt(draft, from).map(lead => ({...lead, from})),
	);
	for (const {server, nic} of listSplitAggregates(draft, plan)) {
		makeActiveBackup(interfaceOf(draft, server, nic));
	}
	for (const [name, newSwitch] of newSwitches) {
		const old = entryOf(draft.switches, name);
		if (!plan.avoidsMlag && old.mlag === undefined && wantsMlag(draft, name)) {
			Object.assign(old, {mlag: `${name}-pair`, keepalive: true});
		}
		const settings = addNewSwitch(draft, name, newSwitch);
		const leg = [...legs.values()].find(({to}) => to === newSwitch);
		if (leg !== undefined && lost.has(name)) {
			settings.site = siteOf(draft, leg.server);
		}
	}
	trunks.forEach(trunk => copyTrunk(draft, plan, trunk));
	[...partners]
		.filter(([name]) => !plan.sparedUplinks.includes(name))
		.forEach(([name, partner]) => copyUplinks(draft, name, partner));
	addLegs(draft, [...legs.values()]);
	// The title tells users who are at the old switch to connect to the new one too.
	for (const guest of Object.values(draft.services ?? {})) {
		const places = [guest.users ?? []].flat();
		const added = places.flatMap(place => newSwitches.get(place) ?? []);
		if (added.length > 0) {
			guest.users = [...places, ...added];
		}
	}
}

type Trunk = Lead & {readonly from: string};

/**
 * Copies a trunk to the new switch, unless that line is spared. Both trunks form a LAG if each end acts as one switch. Otherwise RSTP has to break
 * the loop.
 */
function copyTrunk(draft: DesignSpec, plan: Plan, trunk: Trunk): void {
	const {cable, far, from} = trunk;
	const [newSwitch = from, to = far] = [from, far].map(name => plan.newSwitches.get(name));
	const isJoined = trunksAt(draft, newSwitch).some(lead => lead.far === to);
	const second = isJoined ? undefined : layLine(draft, plan, {trunk, ends: [newSwitch, to]});
	if (second === undefined) {
		return;
	}
	const isPaired = (id: string): boolean => draft.switches?.[id]?.mlag !== undefined;
	const farEndTakesLag = to === far ? draft.switches?.[far]?.kind !== 'unmanaged' : isPaired(to);
	if (isPaired(newSwitch) && farEndTakesLag) {
		cable.lag ??= freeLag(draft, `${far}-lag`);
		second.lag = cable.lag;
	} else {
		enableSpanningTree(draft, newSwitch);
	}
}

/** Returns the cable for the new switch: a new one, or for a spared line one that moves over, if any can. */
function layLine(
	draft: DesignSpec,
	plan: Plan,
	{
		trunk: {cable, from, far},
		ends,
	}: {readonly trunk: Trunk; readonly ends: readonly [string, string]},
): CableSpec | undefined {
	if (!isSpared(plan, [from, far])) {
		return addCableLike(draft, ends, cable);
	}
	const moved = findMovableLine(draft, [from, far]);
	if (moved !== undefined && plan.avoidsMlag) {
		leaveLag(draft, moved.name);
	}
	return moved && Object.assign(moved.cable, {ends: [...ends]});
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

/**
 * Whether a switch and its new partner need MLAG if all other settings are to stay. They do if aggregating bonds end at the switch,
 * or if it has trunks and no spanning tree.
 */
export function wantsMlag(spec: DesignSpec, name: string): boolean {
	const {stack, kind, spanningTree} = entryOf(spec.switches, name);
	const hasAggregates = leadsAt(spec, name).some(({far}) =>
		isAggregate(bondOf(spec, deviceOfEnd(far), nicOf(far))?.mode),
	);
	const hasTree = spanningTree === 'rstp' || spanningTree === 'stp';
	const joinsOthers = kind !== 'unmanaged' && !hasTree && trunksAt(spec, name).length > 0;
	return stack === undefined && (hasAggregates || joinsOthers);
}

/** Lists the aggregating bonds that the plan would spread over two independent switches. */
export function listSplitAggregates(spec: DesignSpec, {avoidsMlag, legs}: Plan) {
	const leavesSwitch = ({server, nic, to}: SecondLeg): boolean =>
		!to.includes('.') &&
		leadsAt(spec, `${server}.${nic}`).some(({far}) => ![far, ...matesOf(spec, far)].includes(to));
	const spread = [...legs.values()]
		.filter(leg => avoidsMlag && leavesSwitch(leg))
		.map(({server, nic}) => bondOf(spec, server, nic));
	return listWrittenBonds(spec).filter(
		({server, nic, mode}) => isAggregate(mode) && spread.includes(findInterface(spec, server, nic)),
	);
}

function addNewSwitch(draft: DesignSpec, name: string, newSwitch: string): SwitchSpec {
	const switches = (draft.switches ??= {});
	const old = switches[name] ?? {};
	const settings = copyOf({...old, title: undefined, priority: undefined, stack: undefined});
	switches[newSwitch] = settings;
	if (old.kind === 'unmanaged') {
		addCableLike(draft, [name, newSwitch]);
	} else {
		joinSwitches(draft, name, newSwitch);
	}
	return settings;
}
