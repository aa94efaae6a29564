import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {poweredDevices} from '../../../model/edit/power.ts';
import {copyOf, deviceOfEnd, nextName} from '../../../model/edit/spec.ts';
import type {RepairKind, Repair} from '../_change.ts';
import {formatNamesBriefly, defineRepair, unique} from '../_repair.ts';
import {isSwitch, leadsAt} from '../cabling/_cabling.ts';
import {feedsAt, deviceKindInSpec, plugInto, singlyFed} from './_supplies.ts';

/**
 * Repairs a power feed whose loss stops too much. One device of each pair moves to another feed, and a device without a standby
 * gets a supply on both.
 */
export const secondSupply: RepairKind = {
	id: 'second-supply',
	propose({spec}, {losses}) {
		const single = singlyFed(spec);
		const failed = [...single.keys()].filter(feed =>
			losses.some(({id}) => id === `shared-risk:${feed}`),
		);
		const [lost] = failed;
		const devices = single.get(lost ?? '') ?? [];
		if (lost === undefined || devices.length === 0) {
			return [];
		}
		const {site} = poweredDevices(spec).get(devices[0] ?? '') ?? {};
		const isDeclared = (feed: string): boolean => Object.hasOwn(spec.power ?? {}, feed);
		const present = feedsAt(spec, site).find(
			feed => feed !== lost && isDeclared(feed) === isDeclared(lost),
		);
		const other = present ?? nextName(lost, Object.keys({...spec.power, ...spec.sharedRisks}));
		const sides = {devices, onOther: single.get(other) ?? []};
		const moved = pickDevicesToMove(spec, sides);
		const plan = {lost, other, isNew: present === undefined, moved};
		return listDualSupplyChoices(spec, sides, moved.length > 0).map(dual =>
			rewire(spec, {...plan, dual}),
		);
	},
};

/** The devices whose only power supply is on the lost feed, and those whose only one is on the other feed. */
type Sides = Readonly<Record<'devices' | 'onOther', readonly string[]>>;

/**
 * Lists alternative sets of devices to get two supplies: the empty set if moving plugs is possible, and the servers and arrays. If neither
 * applies, it is the devices that have no standby on the other feed.
 */
function listDualSupplyChoices(spec: DesignSpec, {devices, onOther}: Sides, canMove: boolean) {
	const isKindAmong = (some: readonly string[], device: string): boolean =>
		some.some(other => deviceKindInSpec(spec, other) === deviceKindInSpec(spec, device));
	// All devices of one kind are treated the same, whichever of the two feeds they are on.
	const allOfSameKinds = (some: readonly string[]): readonly string[] =>
		[...devices, ...onOther].filter(device => isKindAmong(some, device));
	const servers = allOfSameKinds(
		devices.filter(
			device => !['switch', 'firewall', 'arbiter'].includes(deviceKindInSpec(spec, device)),
		),
	);
	const choices = [...(canMove ? [[]] : []), ...(servers.length > 0 ? [servers] : [])];
	const alone = devices.filter(device => !isKindAmong(onOther, device));
	return choices.length > 0 ? choices : [alone.length > 0 ? alone : allOfSameKinds(devices)];
}

/** Picks every second switch and firewall to move to the other feed, unless that feed already has one of their kind. */
function pickDevicesToMove(spec: DesignSpec, {devices, onOther}: Sides): readonly string[] {
	// A router inside the cluster does not stand in for a firewall.
	const jobOf = (device: string): string =>
		`${deviceKindInSpec(spec, device)} ${spec.servers[device]?.role ?? ''}`;
	const paired = devices.filter(device =>
		['switch', 'firewall'].includes(deviceKindInSpec(spec, device)),
	);
	return [...groupBy(paired, jobOf)]
		.filter(([job]) => !onOther.some(device => jobOf(device) === job))
		.flatMap(([, peers]) => pickOneOfEachPair(spec, peers));
}

/** Takes every second device, but never both or neither of two switches that stand in for each other. */
function pickOneOfEachPair(spec: DesignSpec, devices: readonly string[]): readonly string[] {
	const picked = new Set(devices.filter((_, index) => index % 2 === 1));
	for (const [first, second] of listSwitchPairs(spec, devices)) {
		if (picked.has(first) === picked.has(second)) {
			picked.delete(first);
			picked.add(second);
		}
	}
	return devices.filter(device => picked.has(device));
}

/** Two switches are a pair if a bond spans them, or else if they alone serve the same machines, as the two paths to an array do. */
function listSwitchPairs(spec: DesignSpec, devices: readonly string[]) {
	const switches = devices.filter(device => isSwitch(spec, device));
	const ofBonds = Object.entries(spec.servers).flatMap(([server, {interfaces}]) =>
		Object.values(interfaces)
			.filter(({kind}) => kind === 'bond')
			.map(({ports = []}) => ports.flatMap(port => leadsAt(spec, `${server}.${port}`)))
			.map(leads => switches.filter(name => leads.some(({far}) => far === name))),
	);
	const listMachinesAt = (name: string): readonly string[] =>
		unique(leadsAt(spec, name).map(({far}) => deviceOfEnd(far))).filter(
			far => !isSwitch(spec, far),
		);
	const unbonded = switches.filter(
		name => !ofBonds.some(spanned => spanned.length > 1 && spanned.includes(name)),
	);
	const ofMachines = groupBy(unbonded, name => String(listMachinesAt(name).toSorted())).values();
	return [...ofBonds, ...ofMachines].flatMap(([first, second, ...others]) =>
		first === undefined || second === undefined || others.length > 0
			? []
			: [[first, second] as const],
	);
}

type Plan = {
	readonly lost: string;
	readonly other: string;
	readonly isNew: boolean;
	readonly moved: readonly string[];
	readonly dual: readonly string[];
};

function rewire(spec: DesignSpec, {lost, other, isNew, moved, dual}: Plan): Repair {
	const sentences = [
		...(isNew ? [`Add a second power feed, ${other}, beside ${lost}.`] : []),
		...(dual.length > 0
			? [`Give ${formatNamesBriefly(dual)} two power supplies, one on ${lost} and one on ${other}.`]
			: []),
		...(moved.length > 0
			? [`Plug ${formatNamesBriefly(moved)} into ${other} instead of ${lost}.`]
			: []),
	];
	return defineRepair({
		id: `second-supply:${dual[0] ?? `move-${moved.join('+')}`}`,
		title: sentences.join(' '),
		// A feed that is a shared risk appears in the design only if some device depends on it alone. Otherwise its purchase has to be stated here.
		outsideDesign: {
			powerFeeds: Number(isNew && spec.power?.[lost] === undefined && moved.length === 0),
		},
		change(draft) {
			const feed = spec.power?.[lost];
			if (feed !== undefined) {
				(draft.power ??= {})[other] ??= copyOf({...feed, title: undefined});
			} else if (moved.length > 0) {
				const {title = lost, reliability} = spec.sharedRisks?.[lost] ?? {};
				(draft.sharedRisks ??= {})[other] ??= copyOf({title: `second ${title}`, reliability});
			}
			moved.forEach(device => plugInto(draft, device, [other]));
			dual.forEach(device => plugInto(draft, device, [lost, other]));
		},
	});
}
