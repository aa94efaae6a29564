/** Edits of cables. A new cable gets its NIC, address and name automatically. */
import {overlaps} from '../network/subnet.ts';
import type {CableSpec, DesignSpec, InterfaceSpec} from '../design/design.types.ts';
import {freshSubnet, nextAddress, routedAddress} from './addresses.ts';
import {nextInterfaceName} from './cards.ts';
import {cableReferences, dropReferences, replaceAll, replaceInFailures} from './references.ts';
import {joinsSites, routeBetween} from './routes.ts';
import {
	applySetting,
	type CableOrUplink,
	copyOf,
	deviceOfEnd,
	drop,
	endsFrom,
	entryOf,
	freeName,
	isProvider,
	isSwitch,
	lineNames,
	linesAt,
	nicOf,
	portsUnder,
	refuseEdit,
	writtenCablesAndUplinks,
} from './spec.ts';
import {findSlowCables} from './speeds.ts';

/** Adds a cable between two devices, and returns its name. */
export function addCable(spec: DesignSpec, [from, to]: readonly [string, string]): string {
	if (from === to) {
		refuseEdit(`A cable needs two devices, and both ends are at \`${from}\`.`);
	}
	const first = endAt(spec, from, to);
	return writeLine(spec, {
		ends: [first, endAt(spec, to, first)],
		settings: routeBetween(spec, [from, to]),
	});
}

/** Adds a cable with the rate, route, MTU and VLANs of another one, but without its defects. Within a site, it is Ethernet. */
export function addCableLike(
	spec: DesignSpec,
	ends: readonly [string, string],
	like: Partial<CableSpec> = {},
): CableSpec {
	const {oneWayDelay, length, medium, mtu, vlans, lag} = like;
	// The copy of a trunk may join no LAG, and then has no peers to show that its model is slow.
	const rate = (lag === undefined ? undefined : findSlowCables(spec).get(like)) ?? like.rate;
	const route = {oneWayDelay, length, ...(joinsSites(spec, ends) && {medium})};
	const name = writeLine(spec, {ends, settings: copyOf({rate, ...route, mtu, vlans})});
	return entryOf(spec.cables, name);
}

type Move = {readonly cable: string; readonly end: 0 | 1; readonly to: string};

/** Moves one end of a cable to another device, keeping its rate and delay. A cable that is named after its ends is renamed. The message is empty. */
export function moveCable(spec: DesignSpec, {cable, end, to}: Move): string {
	leaveLag(spec, cable);
	const {ends, section, settings} = lineCalled(spec, cable);
	const stays = ends[end === 0 ? 1 : 0];
	if (deviceOfEnd(stays) === to) {
		refuseEdit(`The other end of \`${cable}\` is at \`${to}\` already.`);
	}
	drop(spec[section], cable);
	const moved = endAt(spec, to, stays);
	const name = writeLine(spec, {
		ends: end === 0 ? [moved, stays] : [stays, moved],
		settings,
		...(cable !== ends.map(deviceOfEnd).join('-') && {name: cable}),
	});
	replaceAll(cableReferences(spec, cable), cable, name);
	replaceInFailures(spec, cable, name);
	return '';
}

export function removeCable(spec: DesignSpec, cable: string): string {
	lineCalled(spec, cable);
	leaveLag(spec, cable);
	// The cable's own entry is among its references.
	dropReferences(cableReferences(spec, cable));
	replaceInFailures(spec, cable, null);
	return `Removed the cable ${cable}.`;
}

/** Takes a cable out of its LAG, and dissolves the LAG if only one cable is left. */
export function leaveLag({cables = {}}: DesignSpec, cable: string): void {
	const {lag} = cables[cable] ?? {};
	drop(cables[cable], 'lag');
	drop(cables[cable], 'lacpRate');
	const left = Object.values(cables).filter(other => lag !== undefined && other.lag === lag);
	if (left.length === 1) {
		drop(left[0], 'lag');
		drop(left[0], 'lacpRate');
	}
}

/** Returns the cable or uplink of this name, and refuses the edit if there is none. */
const lineCalled = (spec: DesignSpec, cable: string): CableOrUplink =>
	writtenCablesAndUplinks(spec).find(({name}) => name === cable) ??
	refuseEdit(`The design has no cable \`${cable}\`.`);

type NewLine = Pick<CableOrUplink, 'ends' | 'settings'> & {readonly name?: string};

/** Writes a cable, or an uplink if one end is a provider. Returns its unique name. */
export function writeLine(spec: DesignSpec, {ends, settings, name: wanted}: NewLine): string {
	const [to, ...others] = ends.filter(end => isProvider(spec, end));
	if (others.length > 0) {
		refuseEdit(
			`\`${ends[0]}\` and \`${ends[1]}\` are providers: only a server or switch has a cable.`,
		);
	}
	const name = freeName(wanted ?? ends.map(deviceOfEnd).join('-').slice(0, 60), lineNames(spec));
	const from = ends.find(end => end !== to);
	applySetting(spec, {
		path: [to === undefined ? 'cables' : 'uplinks', name],
		value: {...(to === undefined ? {ends: [...ends]} : {from, to}), ...settings},
	});
	return name;
}

/** Returns the name of a cable's end at this device. A server gets a new NIC, unless it has one without a cable. */
function endAt(spec: DesignSpec, device: string, far: string): string {
	const interfaces = spec.servers[device]?.interfaces;
	if (interfaces === undefined) {
		return device;
	}
	const plugged = linesAt(spec, device).flatMap(({ends}) => ends);
	const free = Object.keys(interfaces).find(
		nic => (interfaces[nic]?.kind ?? 'card') === 'card' && !plugged.includes(`${device}.${nic}`),
	);
	const nic = free ?? freeInterface(spec, [device], 'eth0');
	interfaces[nic] ??= addressBeside(spec, far, Object.values(interfaces));
	return `${device}.${nic}`;
}

export const freeLag = ({cables = {}}: DesignSpec, wanted: string): string =>
	freeName(
		wanted,
		Object.values(cables).flatMap(({lag}) => lag ?? []),
	);

/** The NICs of a server that have no cable, no address and no other use. */
export function spareNics(spec: DesignSpec, server: string): readonly string[] {
	const {interfaces} = entryOf(spec.servers, server);
	const used = new Set([
		...linesAt(spec, server).map(line => nicOf(endsFrom(line, server)[0])),
		...Object.values(interfaces).flatMap(portsUnder),
	]);
	return Object.entries(interfaces)
		.filter(
			([nic, {kind = 'card', address}]) =>
				kind === 'card' && address === undefined && !used.has(nic),
		)
		.map(([nic]) => nic);
}

/** Returns an interface name that none of these servers uses. */
export const freeInterface = (spec: DesignSpec, servers: readonly string[], like: string): string =>
	nextInterfaceName(
		like,
		servers.flatMap(name => Object.keys(entryOf(spec.servers, name).interfaces)),
	);

/**
 * Picks an address in the subnet of the far end, or of the NICs on that switch. A second NIC in one subnet gets none,
 * so that a bond can take it.
 */
function addressBeside(
	spec: DesignSpec,
	far: string,
	serverInterfaces: readonly InterfaceSpec[],
): InterfaceSpec {
	if (isProvider(spec, far)) {
		return routedAddress(spec);
	}
	const neighbours = isSwitch(spec, far)
		? linesAt(spec, far).map(line => endsFrom(line, far)[1])
		: [far];
	const known = neighbours
		.map(end => spec.servers[deviceOfEnd(end)]?.interfaces[nicOf(end)]?.address)
		.findLast(address => address !== undefined);
	if (known === undefined) {
		return {address: `${freshSubnet(spec)}.1/24`};
	}
	const isAlreadyInSubnet = serverInterfaces.some(({address = ''}) => overlaps(address, known));
	return isAlreadyInSubnet ? {} : {address: nextAddress(spec, known)};
}
