import {difference, partition} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {poweredDevices} from '../../../model/edit/power.ts';
import {copyOf, nextName} from '../../../model/edit/spec.ts';
import type {DesignAsWritten, RepairKind, Repair} from '../_change.ts';
import {eachOf, formatNamesBriefly} from '../_repair.ts';
import {
	feedsAt,
	deviceKindInSpec,
	hasTwoSupplies,
	listSwitchPairs,
	plugInto,
	singlyFed,
} from './_supplies.ts';
import {hasId} from '../../../core/named-items.ts';
import {hasKey} from '../_sections.ts';
import {joinSentences} from '../../checks/_sentences.ts';
import {REPAIRS} from '../_repair-names.ts';

/**
 * Repairs a power feed whose loss stops too much. One device of each pair moves to another feed, and a device without a standby
 * gets a supply on both. One that has both plugs in that feed only moves a plug.
 */
export const secondSupply: RepairKind = (design, {losses}) => {
	const {spec} = design;
	const lost = [...singlyFed(spec).keys()].find(feed => hasId(losses, `shared-risk:${feed}`));
	return lost === undefined ? [] : listPlans(spec, lost).map(plan => rewire(design, plan));
};

function listPlans(spec: DesignSpec, lost: string): readonly Plan[] {
	const single = singlyFed(spec);
	const onLost = single.get(lost) ?? [];
	const replugged = onLost.filter(device => hasTwoSupplies(spec, device));
	const devices = difference(onLost, replugged);
	const {site} = poweredDevices(spec).get(onLost[0] ?? '') ?? {};
	const isDeclared = (feed: string): boolean => hasKey(spec.power, feed);
	const nodesOn = (feed: string): readonly string[] =>
		(single.get(feed) ?? []).filter(
			device => deviceKindInSpec(spec, device) === 'member' && !hasTwoSupplies(spec, device),
		);
	const present = feedsAt(spec, site)
		.filter(feed => feed !== lost && isDeclared(feed) === isDeclared(lost))
		.sort((a, b) => nodesOn(a).length - nodesOn(b).length);
	const [other = nextName(lost, Object.keys({...spec.power, ...spec.sharedRisks}))] = present;
	const onOther = (single.get(other) ?? []).filter(device => !hasTwoSupplies(spec, device));
	const sides = {devices, onOther};
	const moved = pickDevicesToMove(spec, sides);
	const plan = {lost, other, isNew: present.length === 0, replugged, moved, dual: []};
	// Over three feeds, nodes can be spread so that none takes the majority.
	const surplus = Math.floor((nodesOn(lost).length - nodesOn(other).length) / 2);
	const spread = present.length > 1 && surplus > 0 ? nodesOn(lost).slice(-surplus) : [];
	const dual = pickDevicesForTwoSupplies(spec, sides, moved);
	return [
		replugged.length > 0 && {...plan, moved: []},
		moved.length > 0 && plan,
		spread.length > 0 && {...plan, moved: [...moved, ...spread]},
		dual.length > 0 && {...plan, dual},
	].filter(choice => choice !== false);
}

/** The devices whose only power supply is on the lost feed, and those whose only one is on the other feed. */
type Sides = Readonly<Record<'devices' | 'onOther', readonly string[]>>;

/** Picks the servers and arrays on either feed. Without any on the lost one, and with no plug to move, it picks the kinds that are there. */
function pickDevicesForTwoSupplies(
	spec: DesignSpec,
	{devices, onOther}: Sides,
	moved: readonly string[],
): readonly string[] {
	const kinds = devices.map(device => deviceKindInSpec(spec, device));
	const ofServers = kinds.filter(kind => !['switch', 'firewall', 'arbiter'].includes(kind));
	const wanted = ofServers.length + moved.length > 0 ? ofServers : kinds;
	return [...devices, ...onOther].filter(device => wanted.includes(deviceKindInSpec(spec, device)));
}

/** Picks one of each pair of switches, and every second other switch or firewall unless the other feed already has one of their kind. */
function pickDevicesToMove(spec: DesignSpec, {devices, onOther}: Sides): readonly string[] {
	// A router inside the cluster does not stand in for a firewall.
	const jobOf = (device: string): string =>
		`${deviceKindInSpec(spec, device)} ${spec.servers[device]?.role ?? ''}`;
	const paired = devices.filter(device =>
		['switch', 'firewall'].includes(deviceKindInSpec(spec, device)),
	);
	const picked = new Set(
		[...groupBy(paired, jobOf)]
			.filter(([job]) => !onOther.some(device => jobOf(device) === job))
			.flatMap(([, peers]) => peers.filter((_, index) => index % 2 === 1)),
	);
	for (const [first, second] of listSwitchPairs(spec, paired)) {
		if (picked.has(first) === picked.has(second)) {
			picked.delete(first);
			picked.add(second);
		}
	}
	return paired.filter(device => picked.has(device));
}

type Plan = {
	readonly lost: string;
	readonly other: string;
	readonly isNew: boolean;
	/** The devices that have both their plugs in the lost feed. */
	readonly replugged: readonly string[];
	readonly moved: readonly string[];
	readonly dual: readonly string[];
};

/**
 * For each device, lists the plan in which it keeps its one supply: on its present feed, or on the other. Against a mere risk, a node with guests
 * is not tried, as its guests are then always worse off.
 */
function listLeanerPlans(
	{spec, network}: DesignAsWritten,
	plan: Plan,
	isNeeded: boolean,
): readonly Plan[] {
	const onLost = singlyFed(spec).get(plan.lost) ?? [];
	const [nodes, others] = partition(plan.dual, device =>
		network.workload.services.some(({server}) => server === device),
	);
	return [...others, ...(isNeeded ? nodes : [])].flatMap(device => {
		const stays = {...plan, dual: plan.dual.filter(other => other !== device)};
		const moves = {...stays, moved: [...plan.moved, device]};
		return onLost.includes(device) ? [stays, moves] : [stays];
	});
}

function rewire(design: DesignAsWritten, plan: Plan): Repair {
	const {spec} = design;
	const {lost, other, isNew, replugged, moved, dual} = plan;
	const title = joinSentences(
		isNew && `Add a second power feed, ${other}, beside ${lost}.`,
		replugged.length > 0 &&
			`Move one plug of ${eachOf(replugged)} to ${other}: both are in ${lost}.`,
		dual.length > 0 &&
			`Give ${eachOf(dual)} a second power supply, with one on ${lost} and one on ${other}.`,
		moved.length > 0 && `Plug ${formatNamesBriefly(moved)} into ${other} instead of ${lost}.`,
	);
	return {
		id: `${REPAIRS.secondSupply}:${dual[0] ?? `move-${[...replugged, ...moved].join('+')}`}`,
		title,
		listLeaner: isNeeded =>
			listLeanerPlans(design, plan, isNeeded).map(lean => ({
				...rewire(design, lean),
				mustDoAsWell: true,
			})),
		// A feed that is a shared risk appears in the design only if some device depends on it alone. Otherwise its purchase has to be stated here.
		extras: {
			'power-feed': Number(isNew && spec.power?.[lost] === undefined && moved.length === 0),
		},
		change(draft) {
			const feed = spec.power?.[lost];
			if (feed !== undefined) {
				(draft.power ??= {})[other] ??= copyOf({...feed, title: undefined});
			} else if (moved.length > 0) {
				const {title = lost, reliability} = spec.sharedRisks?.[lost] ?? {};
				(draft.sharedRisks ??= {})[other] ??= copyOf({
					kind: 'power',
					title: `second ${title}`,
					reliability,
				});
			}
			moved.forEach(device => plugInto(draft, device, [other]));
			[...replugged, ...dual].forEach(device => plugInto(draft, device, [lost, other]));
		},
	};
}
