/** Lists the properties of each machine that an audit compares: interfaces, routes, tunnels, names and sizes. */
import type {DeviceId} from '../../core/ids.ts';
import {intersects} from '../../core/lists.ts';
import {USUAL_MIIMON_MS} from '../../model/network/bond-timing.ts';
import type {Device, Network, Port} from '../../model/network/network.types.ts';
import {namesBelow} from '../../model/network/queries/lookup.ts';
import {formatGiB} from '../../model/workload/capacity.ts';
import type {Add, Amount} from './traits.types.ts';

/** Adds the interfaces by their addresses, because the same NIC can have another name on another machine. */
export function addInterfaces(
	{id, ports}: {readonly id: DeviceId; readonly ports: readonly Port[]},
	add: Add,
): void {
	for (const port of ports) {
		const {addresses, mtuBytes, gateway} = port;
		for (const {address, prefixLength} of addresses) {
			const what = `${address} on ${id}`;
			add(`MTU of ${what}`, `${mtuBytes} bytes`);
			add(what, `/${prefixLength}${gateway === null ? '' : `, gateway ${gateway}`}`);
			add(`what carries ${what}`, describePortLayers(port, ports));
			const others = ports
				.filter(
					other =>
						other !== port && intersects(nicsUnderPort(other, ports), nicsUnderPort(port, ports)),
				)
				.flatMap(other => other.addresses);
			if (others.length > 0)
				add(`addresses that share a NIC with ${what}`, formatAddressList(others));
		}
	}
}

/**
 * Returns the ports that a port is built on. A VLAN with its own uplink has none: it is a provider's network, which is
 * imported as a NIC.
 */
function portsBelow({over, cable}: Port, ports: readonly Port[]): readonly Port[] {
	const names = cable === null ? namesBelow(over) : [];
	return ports.filter(({name}) => names.includes(name));
}

export function nicsUnderPort(port: Port, ports: readonly Port[]): readonly Port[] {
	const below = portsBelow(port, ports);
	return below.length === 0 ? [port] : below.flatMap(part => nicsUnderPort(part, ports));
}

/** Describes the layers of a port, such as `bridge on 802.3ad bond (LACP fast) on [NIC, NIC]`. */
export function describePortLayers(port: Port, ports: readonly Port[]): string {
	const parts = portsBelow(port, ports)
		.map(
			part =>
				`${describePortLayers(part, ports)}${part.mtuBytes < port.mtuBytes ? ` with MTU ${part.mtuBytes}` : ''}${filterOf(part)}`,
		)
		.toSorted();
	if (port.over === null || parts.length === 0) return port.overlay === null ? 'NIC' : 'tunnel';
	return `${layerOf(port.over)} on ${parts.length === 1 ? parts.join('') : `[${parts.join(', ')}]`}`;
}

const filterOf = ({vlans}: Port): string =>
	vlans === null
		? ''
		: ` (untagged ${vlans.untagged ?? 'none'}, tagged ${String(vlans.tagged) || 'none'})`;

/** Describes a bond's link monitoring if it differs from the default. */
function monitoringOf({
	miimonMs = USUAL_MIIMON_MS,
	downdelayMs = 0,
}: Extract<Port['over'], {kind: 'bond'}>): string {
	return miimonMs === USUAL_MIIMON_MS && downdelayMs === 0
		? ''
		: ` (miimon ${miimonMs}, downdelay ${downdelayMs})`;
}

function layerOf(over: NonNullable<Port['over']>): string {
	switch (over.kind) {
		case 'bond':
			return `${over.mode} bond${over.lacpRate === null ? '' : ` (LACP ${over.lacpRate})`}${monitoringOf(over)}`;
		case 'vlan':
			return `VLAN ${over.tag}`;
		case 'bridge':
			return (
				`${over.implementation === 'openvswitch' ? 'OVS ' : ''}bridge${
					over.spanningTree === 'none'
						? ''
						: ` with ${over.spanningTree.toUpperCase()} (priority ${over.priority})`
				}` +
				`${over.igmpSnooping ? ', IGMP snooping' : ''}${over.igmpQuerier ? ', IGMP querier' : ''}`
			);
	}
}

/** Adds the switch's LACP rate, but only if the files show it for each fast bond of the machine. */
export function addSwitchRate({id, ports}: Device, found: Network, add: Add): void {
	const fastBonds = (all: readonly Port[]) =>
		all.flatMap(({over}) => (over?.kind === 'bond' && over.lacpRate === 'fast' ? over : []));
	const running = fastBonds(portsOf(found, id) ?? []);
	if (running.length > 0 && running.every(({switchLacpRate}) => switchLacpRate !== undefined)) {
		const slow = fastBonds(ports).filter(({switchLacpRate}) => switchLacpRate === 'slow');
		add(`fast bonds of ${id} whose switch has the slow LACP rate`, slow.length);
	}
}

/** Adds `arp_ignore` where the design asks for it. Its absence is minor, because it can also be set for each NIC, which is not read. */
export function addStrictArp(device: Device, proven: Network, add: Add): void {
	const isStrict = (candidate: Device): boolean =>
		candidate.kind === 'server' && candidate.strictArp;
	if (proven.devices.some(candidate => candidate.id === device.id && isStrict(candidate)))
		add(`arp_ignore of ${device.id}`, isStrict(device), 'minor');
}

/** Adds the NICs that bonds return to. It is minor, because the same NIC can have another name on another machine. */
export function addPrimaryNics({id, ports}: Device, add: Add): void {
	const primaries = ports.flatMap(({over}) =>
		over?.kind === 'bond' && over.failsBack === true ? over.ports.slice(0, 1) : [],
	);
	if (primaries.length > 0) add(`primary NICs of ${id}`, sortedList(primaries), 'minor');
}

export function addRouting({routing}: Network, add: Add): void {
	if (routing !== null)
		add(
			'routing',
			`${routing.protocol}, hello ${routing.helloMs} ms, neighbour timeout ${routing.deadMs} ms`,
		);
	for (const {device, ports} of routing?.servers ?? []) add(`mesh NICs of ${device}`, ports.length);
}

/** Adds the tunnel ends by their inner addresses, because a design and the files often name a tunnel differently. */
export function addTunnels({overlays}: Network, add: Add): void {
	for (const {kind, members, tunnels, recovery, encrypts, options} of overlays) {
		for (const {device, port, address, underlayAddress, role} of members) {
			const what = `tunnel end ${address ?? kind} of ${device}`;
			const peers = tunnels.flatMap(({a, b}) => (a === device ? [b] : b === device ? [a] : []));
			add(what, `${kind} ${role} at ${underlayAddress}`);
			add(`interface of ${what}`, port, 'minor');
			add(`peers of ${what}`, sortedList(peers));
		}
		const what = `the ${kind} tunnels of ${formatDeviceList(members)}`;
		add(`time to notice a lost peer in ${what}`, `${recovery.peerLossNoticedMsMax} ms`);
		add(`encryption of ${what}`, encrypts);
		for (const [key, value] of Object.entries(options)) {
			if (typeof value !== 'object') add(`${key} of ${what}`, String(value), 'minor');
		}
	}
}

/** Lists texts so that their order makes no difference. */
export const sortedList = (texts: readonly string[]): string => texts.toSorted().join(', ');

export const formatDeviceList = (ends: readonly {readonly device: string}[]): string =>
	sortedList(ends.map(({device}) => device));

export const formatAddressList = (ends: readonly {readonly address: string}[]): string =>
	sortedList(ends.map(({address}) => address));

export function addVirtualIps({workload}: Network, add: Add): void {
	for (const {
		address,
		prefixLength,
		routerId,
		intervalMs,
		unicast,
		holders,
		kind,
	} of workload.addresses) {
		if (kind !== 'keepalived') continue;
		const what = `virtual IP ${address}`;
		add(what, `/${prefixLength}, ${unicast ? 'unicast' : 'multicast'} every ${intervalMs} ms`);
		add(`router id of ${what}`, routerId, 'minor');
		for (const {device, address: holderAddress, priority, tracked} of holders) {
			add(
				`${what} on ${device}`,
				`from ${holderAddress}, priority ${priority}, ${tracked.length} tracked`,
			);
		}
	}
}

export function addNames({names}: Network, add: Add): void {
	for (const {name, at, address} of names) {
		if (name === at) add(`address of the name ${name}`, address);
	}
}

export const sizeOf = (bytes: number, worse: Amount['worse']): Amount => ({
	amount: bytes,
	text: formatGiB(bytes),
	worse,
});

export function addResources({devices}: Network, add: Add): void {
	for (const device of devices) {
		const {cpuCores = null, memoryBytes = null} =
			(device.kind === 'server' ? device.resources : null) ?? {};
		if (memoryBytes !== null) add(`memory of ${device.id}`, sizeOf(memoryBytes, 'less'));
		if (cpuCores !== null) add(`cores of ${device.id}`, cpuCores, 'minor');
	}
}

export const portsOf = ({devices}: Network, id: string): readonly Port[] | undefined =>
	devices.find(device => device.id === id)?.ports;
