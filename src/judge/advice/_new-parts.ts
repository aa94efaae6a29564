/** What has to be bought or rented to get from one design to another. A "line" is any cable or uplink, and the part `lines` is one between sites. */
import {difference, uniq} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {parseLengthKm, parseMemoryBytes, parseRateBps, parseSizeBytes} from '../../core/units.ts';
import type {CableSpec, DesignSpec} from '../../model/design/design.types.ts';
import {listingControllers} from '../../model/edit/arrays.ts';
import {poweredDevices} from '../../model/edit/power.ts';
import {QUALITY_KEYS} from '../../model/edit/prices.ts';
import {joinsSites, siteOf} from '../../model/edit/routes.ts';
import {
	type CableOrUplink,
	deviceOfEnd,
	writtenCablesAndUplinks,
	writtenNodes,
} from '../../model/edit/spec.ts';
import {serverRateAt, fastestRateAt} from '../../model/edit/speeds.ts';
import type {Network} from '../../model/network/network.types.ts';
import {isRented} from '../../model/network/queries/rented.ts';
import {groupByMovedAddress, needsPublicSubnet} from '../../model/workload/public-addresses.ts';
import type {DesignAsWritten, Repair} from './_change.ts';
import {compileSpecIfValid} from './_edited.ts';
import {listAsParts, type PartToBuy} from './_purchase.ts';
import {installedGiB} from './guests/_modules.ts';
import {hasTwoSupplies, deviceKindInSpec, singlyFed} from './shared-risks/_supplies.ts';
import {hasKey, listEntries, writtenRateBps} from './_sections.ts';

const GIB = 2 ** 30;
const GIGABIT_BPS = 1e9;

type Difference = {
	/** In `before` and `after`, the controllers of arrays are listed as servers. */
	readonly before: DesignSpec;
	readonly after: DesignSpec;
	/** The owner's own design, before any repair. */
	readonly original: DesignSpec;
	readonly suffices: Repair['suffices'];
	/** The machines that are bought or rented. Each comes with its ports, memory and disk space. */
	readonly newMachines: readonly string[];
	/** The machines that are in both designs. */
	readonly keptMachines: readonly string[];
	readonly lines: readonly CableOrUplink[];
};

export function listNewParts(
	{spec, network, original = spec}: DesignAsWritten,
	edited: DesignSpec,
	suffices?: Repair['suffices'],
): readonly PartToBuy[] {
	const [before, after] = [listingControllers(spec), listingControllers(edited)];
	const oldMachines = listMachines(before);
	const machines = listMachines(after);
	// A rented server cannot be carried to another site, so moving it counts as renting a new one.
	const newMachines = machines.filter(
		name =>
			!oldMachines.includes(name) ||
			(siteOf(before, name) !== siteOf(after, name) && isRented(network)),
	);
	const keptMachines = difference(machines, newMachines);
	const change = {
		before,
		after,
		original,
		suffices,
		newMachines,
		keptMachines,
		lines: listLines(after),
	};
	return [
		...[buyMachines, buySwitches, buyLines, buyPorts, buyCapacity, buyPower, buyPlaces].flatMap(
			buy => buy(change),
		),
		...rentAddresses({spec, network}, edited),
	];
}

const listGuestMachines = ({services = {}}: DesignSpec): ReadonlySet<string | undefined> =>
	new Set(Object.values(services).map(({machine}) => machine));

function listMachines(spec: DesignSpec): readonly string[] {
	const virtual = listGuestMachines(spec);
	return Object.keys(spec.servers).filter(name => !virtual.has(name));
}

/** Leaves out the virtual cables of guests. */
function listLines(spec: DesignSpec): readonly CableOrUplink[] {
	const virtual = listGuestMachines(spec);
	return writtenCablesAndUplinks(spec).filter(
		({ends}) => !ends.some(end => virtual.has(deviceOfEnd(end))),
	);
}

export const listAdded = (before: object = {}, after: object = {}): readonly string[] =>
	Object.keys(after).filter(name => !Object.hasOwn(before, name));

const rateOf = ({settings: {rate}}: CableOrUplink): number =>
	(typeof rate === 'string' ? parseRateBps(rate) : undefined) ?? 0;

const onePiece = (kind: PartToBuy['kind'], rateBps = 0): PartToBuy => ({
	kind,
	count: 1,
	...(rateBps > 0 && {rateBps}),
});

const fastestAt = (lines: readonly CableOrUplink[], end: string): number =>
	Math.max(0, ...lines.filter(({ends}) => ends.includes(end)).map(rateOf));

/** The speed at which a switch of this design has to be bought, so that it has ports for all its cables. It is 0 if the design states none. */
export const switchRateBps = (spec: DesignSpec, name: string): number =>
	writtenRateBps(fastestRateAt(spec, [name]));

function buyMachines({before, after, newMachines}: Difference): readonly PartToBuy[] {
	const arrays = listEntries(after.arrays);
	const controllers = arrays.flatMap(([, array]) => Object.keys(array.controllers));
	const servers = difference(newMachines, controllers).map(name => {
		const isPresent = Object.hasOwn(before.servers, name);
		const {role = 'member', monthlyPriceEur: monthlyEur} = after.servers[name] ?? {};
		if (role === 'member') {
			// A node that was a guest replaces no machine.
			const replaces = listMachines(before).includes(name);
			const rent = !replaces && monthlyEur !== undefined && {monthlyEur};
			return {...onePiece(replaces ? 'replacements' : 'servers'), ...rent};
		}
		return onePiece(
			!isPresent && deviceKindInSpec(after, name) === 'firewall' ? 'firewalls' : 'smallMachines',
		);
	});
	return [
		...servers,
		...listAsParts({
			arrays: listAdded(before.arrays, after.arrays).length,
			controllers: arrays.filter(([name, array]) => {
				const old = before.arrays?.[name];
				return old !== undefined && listAdded(old.controllers, array.controllers).length > 0;
			}).length,
		}),
	];
}

/** Lists the switches that are new or become managed. One that joins an MLAG pair is listed too, since the design does not say whether it supports MLAG. */
function buySwitches({before, after, original, suffices}: Difference): readonly PartToBuy[] {
	const added = listAdded(before.switches, after.switches);
	return listEntries(after.switches).flatMap(([name, {kind, mlag}]) => {
		const old = before.switches?.[name];
		// A switch that an earlier repair has added is bought only once.
		if (old !== undefined && !hasKey(original.switches, name)) {
			return [];
		}
		if (old === undefined || (old.kind === 'unmanaged' && kind !== 'unmanaged')) {
			const switchKind = suffices === 'small-switch' ? 'smallSwitches' : 'switches';
			return onePiece(switchKind, switchRateBps(after, name));
		}
		if (mlag === undefined || old.mlag !== undefined) {
			return [];
		}
		const hasNewPeer = added.some(peer => after.switches?.[peer]?.mlag === mlag);
		return onePiece(hasNewPeer ? 'mlagPeers' : 'mlagSwitches', switchRateBps(after, name));
	});
}

/** Lists the new or better cables and uplinks, and the faster ports for them. An unplugged cable is used again, as is a line between the same two sites. */
function buyLines(change: Difference): readonly PartToBuy[] {
	const {before, after, suffices, lines} = change;
	const routeOf = (spec: DesignSpec, {section, ends}: CableOrUplink): string =>
		joinsSites(spec, ends) ? String(ends.map(end => siteOf(spec, end) ?? '').sort()) : section;
	const nodeSites = writtenNodes(after).map(node => siteOf(after, node));
	const oldLines = new Map(listLines(before).map(line => [line.name, line]));
	const routes = new Map(lines.map(line => [line.name, routeOf(after, line)]));
	const isKept = (old: CableOrUplink): boolean => routes.get(old.name) === routeOf(before, old);
	const spare = [...oldLines.values()].filter(old => !isKept(old)).map(old => routeOf(before, old));
	const bought = lines.flatMap(line => {
		const old = oldLines.get(line.name);
		if (old !== undefined && isKept(old)) {
			return replaceLine(change, old, line);
		}
		const reused = spare.indexOf(routeOf(after, line));
		if (reused !== -1) {
			spare.splice(reused, 1);
			return [];
		}
		if (line.section === 'uplinks') {
			// A rented server comes with its port, and a machine that was a guest keeps its line.
			const isOrdered =
				['switch', 'firewall'].includes(deviceKindInSpec(after, deviceOfEnd(line.ends[0]))) &&
				before.uplinks?.[line.name] === undefined;
			return isOrdered ? asPart('uplinks', line) : [];
		}
		// Only the line to a witness may be slow, and not one between the nodes' sites that the same repair lays.
		const isToWitness = line.ends.some(end => !nodeSites.includes(siteOf(after, end)));
		const longLine = suffices === 'slow-line' && isToWitness ? 'slowLines' : 'lines';
		return asPart(joinsSites(after, line.ends) ? longLine : 'cables', line);
	});
	const upgraded = lines.filter(line => needsFasterPorts(change, oldLines.get(line.name), line));
	const ends = uniq(upgraded.flatMap(line => line.ends));
	// A switch that serves other servers at this speed has such ports.
	const hasSuchPorts = (end: string): boolean =>
		writtenRateBps(serverRateAt(before, [end])) >= fastestAt(upgraded, end);
	return [
		...bought,
		...ends
			.filter(end => end.includes('.') || !hasSuchPorts(end))
			.map(end =>
				onePiece(
					deviceKindInSpec(after, deviceOfEnd(end)) === 'switch' ? 'fasterSwitches' : 'nics',
					fastestAt(upgraded, end),
				),
			),
	];
}

function asPart(kind: PartToBuy['kind'], line: CableOrUplink): PartToBuy {
	const {length} = line.settings as Partial<CableSpec>;
	const lengthKm = parseLengthKm(length ?? '');
	return {
		// Any speed will do for a slow line.
		...onePiece(kind, kind === 'slowLines' ? 0 : rateOf(line)),
		ends: line.ends,
		...(lengthKm !== undefined && {lengthKm}),
	};
}

function replaceLine(
	{after, suffices, newMachines}: Difference,
	old: CableOrUplink,
	line: CableOrUplink,
): readonly PartToBuy[] {
	const isSame = QUALITY_KEYS.every(
		key => JSON.stringify(old.settings[key]) === JSON.stringify(line.settings[key]),
	);
	if (isSame || newMachines.includes(deviceOfEnd(line.ends[0]))) {
		return [];
	}
	if (line.section === 'uplinks') {
		return [
			asPart(rateOf(line) > rateOf(old) && suffices !== 'cable' ? 'upgrades' : 'uplinks', line),
		];
	}
	return [asPart(joinsSites(after, line.ends) ? 'lines' : 'cables', line)];
}

/** Whether a cable's higher rate takes new ports at its ends. Every port is assumed to manage 1 Gbit/s. */
const needsFasterPorts = (
	{suffices}: Difference,
	old: CableOrUplink | undefined,
	line: CableOrUplink,
): boolean =>
	old?.section === 'cables' &&
	suffices !== 'cable' &&
	rateOf(line) > Math.max(GIGABIT_BPS, rateOf(old));

function buyPorts({before, after, keptMachines, lines}: Difference): readonly PartToBuy[] {
	const portsOf = ({servers}: DesignSpec, machine: string, wanted: string): readonly string[] =>
		listEntries(servers[machine]?.interfaces).flatMap(([name, {kind = 'card'}]) =>
			kind === wanted ? name : [],
		);
	return keptMachines.flatMap(machine =>
		(['card', 'hba'] as const).flatMap(kind => {
			const [old, ports] = [portsOf(before, machine, kind), portsOf(after, machine, kind)];
			return difference(ports, old)
				.slice(0, Math.max(0, ports.length - old.length))
				.map(port =>
					onePiece(kind === 'hba' ? 'hbas' : 'nics', fastestAt(lines, `${machine}.${port}`)),
				);
		}),
	);
}

function buyCapacity({before, after, keptMachines}: Difference): readonly PartToBuy[] {
	const growth = (
		names: readonly string[],
		sizeOf: (spec: DesignSpec, name: string) => number | undefined,
	) =>
		sum(
			names.map(name =>
				Math.max(0, (sizeOf(after, name) ?? 0) - (sizeOf(before, name) ?? Infinity)),
			),
		);
	const memoryGiB = growth(keptMachines, ({servers}, name) => {
		const bytes = parseMemoryBytes(servers[name]?.resources?.memory ?? '');
		return bytes === undefined ? undefined : installedGiB(bytes);
	});
	const diskBytes = growth(
		[...keptMachines, ...Object.keys(before.arrays ?? {})],
		({servers, arrays}, name) =>
			parseSizeBytes(servers[name]?.resources?.disk ?? arrays?.[name]?.capacity ?? ''),
	);
	return listAsParts({
		memoryGiB: Math.ceil(memoryGiB),
		diskGiB: Math.ceil(diskBytes / GIB),
		osds: growth(Object.keys(after.servers), ({stack}, name) => stack.ceph?.osds?.[name] ?? 0),
	});
}

/** Lists the new power feeds, and a second power supply for each device that no longer depends on one feed. */
function buyPower({before, after}: Difference): readonly PartToBuy[] {
	const onOneFeed = (spec: DesignSpec): readonly string[] => [...singlyFed(spec).values()].flat();
	const stillSingle = new Set([
		...onOneFeed(after),
		...listAdded(before.sharedRisks, after.sharedRisks).flatMap(
			risk => after.sharedRisks?.[risk]?.devices ?? [],
		),
	]);
	const [poweredBefore, poweredAfter] = [poweredDevices(before), poweredDevices(after)];
	const dualFed = onOneFeed(before).filter(
		name =>
			!stillSingle.has(name) &&
			!hasTwoSupplies(before, name) &&
			poweredAfter.has(name) &&
			poweredAfter.get(name)?.site === poweredBefore.get(name)?.site,
	);
	return listAsParts({
		powerFeeds: listAdded(before.power, after.power).length,
		supplies: dualFed.length,
	});
}

/** Lists the new sites and provider networks, and the racks, routes or feeds that split a shared risk. A rented server comes with its site. */
function buyPlaces({before, after, newMachines, lines}: Difference): readonly PartToBuy[] {
	const isRentedAt = (site: string): boolean =>
		newMachines.some(
			name =>
				siteOf(after, name) === site &&
				lines.some(({section, ends}) => section === 'uplinks' && deviceOfEnd(ends[0]) === name),
		);
	const separations = listAdded(before.sharedRisks, after.sharedRisks).map(name => {
		const {kind, devices = [], cables = []} = after.sharedRisks?.[name] ?? {};
		return onePiece(
			kind === 'power'
				? 'powerFeeds'
				: devices.length === 0 && cables.length > 0
					? 'routes'
					: 'racks',
		);
	});
	return [
		...separations,
		...listAsParts({
			sites: listAdded(before.sites, after.sites).filter(site => !isRentedAt(site)).length,
			networks: listAdded(before.providers, after.providers).filter(
				name => after.providers?.[name]?.preset !== 'internet',
			).length,
		}),
	];
}

/** Lists the failover IPs and public subnets to rent. Counting them means compiling the design, which is skipped unless the guests' access changed. */
function rentAddresses({spec, network}: DesignAsWritten, edited: DesignSpec): readonly PartToBuy[] {
	const accessIn = ({services = {}, providers = {}}: DesignSpec): string =>
		JSON.stringify(
			Object.values(services).map(({addressMovesIn, users = []}) => [
				addressMovesIn,
				[users].flat().filter(place => Object.hasOwn(providers, place)),
			]),
		);
	const isSame = accessIn(spec) === accessIn(edited);
	const changed = isSame ? undefined : compileSpecIfValid(edited)?.network;
	const countSubnets = (design: Network): number =>
		design.devices.filter(device => device.kind === 'switch' && needsPublicSubnet(design, device))
			.length;
	return changed === undefined
		? []
		: listAsParts({
				addresses: groupByMovedAddress(changed).length - groupByMovedAddress(network).length,
				subnets: countSubnets(changed) - countSubnets(network),
			});
}
