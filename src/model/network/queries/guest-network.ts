/**
 * How guests are attached where the design does not say: through which interface of each server, and to which gateway.
 * Everything here is a guess, and reports state it as one.
 */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize, memoizeByKey} from '../../../core/memoize.ts';
import type {Device, Network, Port, PortRef} from '../network.types.ts';
import type {GuestGateway} from '../workload.types.ts';
import {deadEndAt} from './dead-ends.ts';
import {switchesReachedFrom} from './flood.ts';
import {deviceOf, masterOf, namesBelow, type Plug, plugAt, portKey, portOf} from './lookup.ts';
import {isNic} from './nics.ts';
import {hearersOf} from './path.ts';
import {NOTHING_REMOVED, type Removal} from './removal.ts';
import {isRoutedBridge} from './routed-bridge.ts';
import {viewOf} from './view.ts';
import {forwards} from './address-holders.ts';

/** One way from a guest to its users. */
export type Attachment = {
	readonly port: PortRef;
	readonly gateway: GuestGateway | null;
	/** Where the users are. Empty: wherever the way ends, at the gateway or else at the switches of the port's network. */
	readonly at: readonly DeviceId[];
	/** The guest's bridge, if its node routes between that and `port`. */
	readonly routedBridge?: PortRef;
};

export type GuestPorts = {
	readonly ports: readonly PortRef[];
	/** `false`: nothing in the design tells which of these ports the guests use. */
	readonly isKnown: boolean;
};

export function guestPortsOf(network: Network, server: DeviceId): GuestPorts {
	return guestPorts(network)(deviceOf(network, server));
}

/** A bridge that guests use on other nodes is theirs on this one too, even if it has no cable here. */
const guestPorts = memoize((network: Network) =>
	memoize((device: Device): GuestPorts => {
		const isUsedElsewhere = (name: string): boolean =>
			guestHostsOf(network)
				.map(host => cabledGuestPorts(network)(deviceOf(network, host)))
				.some(({ports, isKnown}) => isKnown && ports.some(({port}) => port === name));
		const unplugged = device.ports
			.map(({name}) => ({device: device.id, port: name}))
			.filter(ref => isBridged(network, ref) && !hasLinkBeneath(network, ref, NOTHING_REMOVED))
			.filter(({port}) => isUsedElsewhere(port));
		return unplugged.length > 0
			? {ports: unplugged, isKnown: true}
			: cabledGuestPorts(network)(device);
	}),
);

/** Whether the port is a bridge, or a VLAN on one. */
export function isBridged(network: Network, ref: PortRef): boolean {
	const {over} = portOf(network, ref);
	return over?.kind === 'vlan'
		? isBridged(network, {...ref, port: over.port})
		: over?.kind === 'bridge';
}

/** Guesses the guests' ports by the rules below, in their order. The first rule that any port meets decides. */
const cabledGuestPorts = memoize((network: Network) =>
	memoize(({id: server, ports}: Device): GuestPorts => {
		const refOf = ({name}: Port): PortRef => ({device: server, port: name});
		const leadsTo = (port: Port) =>
			plugsBelow(network, refOf(port)).map(({to}) => deviceOf(network, to.device));
		const outward = ports.filter(
			port =>
				masterOf(network, refOf(port)) === undefined &&
				leadsTo(port).some(device => device.kind !== 'server' || device.forwards),
		);
		const vlansOn = ({name}: Port) =>
			ports.filter(({over}) => over?.kind === 'vlan' && over.port === name);
		const bridges = outward.filter(({over}) => over?.kind === 'bridge');
		const addressed = outward.filter(({addresses}) => addresses.length > 0);
		// A bridge in which the server has no address is there for guests only.
		const isForGuests = (bridge: Port): boolean =>
			[bridge, ...vlansOn(bridge)].every(({addresses}) => addresses.length === 0);
		const bridgesTunnel = ({over}: Port): boolean =>
			over?.kind === 'bridge' &&
			ports.some(({name, overlay}) => overlay !== null && over.ports.includes(name));
		const [chosen] = [
			bridges.filter(
				bridge => isForGuests(bridge) && leadsTo(bridge).some(({kind}) => kind === 'switch'),
			),
			ports.filter(port => isForGuests(port) && bridgesTunnel(port)),
			bridges.flatMap(bridge => [bridge, ...vlansOn(bridge)]).filter(hasGateway),
			// Proxmox VE's installer creates this bridge, and new guests are attached to it.
			bridges.filter(({name}) => name === 'vmbr0'),
			bridges.length === 1 ? bridges : [],
			// A NIC on a provider's routed network carries the server's own address only.
			addressed.filter(
				port => hasGateway(port) && leadsTo(port).every(({kind}) => kind !== 'router'),
			),
			addressed.length === 1 ? addressed : [],
			bridges.length === 0 ? ports.filter(isRoutedBridge).slice(0, 1) : [],
		].filter(found => found.length > 0);
		return {ports: (chosen ?? addressed).map(refOf), isKnown: chosen !== undefined};
	}),
);

const hasGateway = ({gateway}: Port): boolean => gateway !== null;

/** The cables beneath a port, through its bridges, bonds and VLANs. */
export function plugsBelow(network: Network, {device, port}: PortRef): readonly Plug[] {
	const plug = plugAt(network, {device, port});
	if (plug !== undefined) {
		return [plug];
	}
	return namesBelow(portOf(network, {device, port}).over).flatMap(name =>
		plugsBelow(network, {device, port: name}),
	);
}

/** Follows a port to the port's default gateway or, in a bridge without one, to the only router there; and on to that router's providers. */
export const attachmentAt = (network: Network, port: PortRef): Attachment =>
	attachments(network)(port);

const attachments = memoize((network: Network) =>
	memoizeByKey((port: PortRef) => guessAttachment(network, port), portKey),
);

function guessAttachment(network: Network, port: PortRef): Attachment {
	const [gateway, ...others] = gatewaysAt(network, port);
	return gateway === undefined || others.length > 0
		? {port, gateway: null, at: providersAt(network, port)}
		: {port, gateway, at: providersBehind(network, gateway)};
}

export function providersBehind(network: Network, gateway: GuestGateway): readonly DeviceId[] {
	const providers = gatewayRoutersOf(network, gateway).flatMap(router =>
		deviceOf(network, router).ports.flatMap(({name}) =>
			providersAt(network, {device: router, port: name}),
		),
	);
	return uniq(providers);
}

function gatewaysAt(network: Network, ref: PortRef): readonly GuestGateway[] {
	if (!hasForwarder(network) && network.workload.addresses.length === 0) {
		return [];
	}
	const {gateway: named} = portOf(network, ref);
	const heard = hearersOf(network, ref);
	const moving = network.workload.addresses.filter(
		({address, holders}) =>
			holders.some(holder => heard.has(portKey(holder))) &&
			(named === null ? holders.every(({device}) => forwards(network, device)) : address === named),
	);
	if (moving.length > 0) {
		return moving.map(({name}) => ({kind: 'address', address: name}));
	}
	const routers = [...heard.values()]
		.filter(
			({port}) =>
				forwards(network, port.device) &&
				portOf(network, port).addresses.some(({address}) => named === null || address === named),
		)
		.map(({port}) => port.device);
	return uniq(routers).map(device => ({kind: 'server', device}));
}

/** Most designs have neither a gateway nor a provider, and need no search through a broadcast domain for one. */
const hasForwarder = memoize((network: Network) =>
	network.devices.some(({id}) => forwards(network, id)),
);

const hasProvider = memoize(({devices}: Network) => devices.some(({kind}) => kind === 'router'));

export function gatewayRoutersOf({workload}: Network, gateway: GuestGateway): readonly DeviceId[] {
	return gateway.kind === 'server'
		? [gateway.device]
		: workload.addresses
				.filter(({name}) => name === gateway.address)
				.flatMap(({holders}) => holders.map(({device}) => device));
}

/** The providers whose router is the default gateway of this port. */
function providersAt(network: Network, ref: PortRef): readonly DeviceId[] {
	if (!hasProvider(network) || !hasGateway(portOf(network, ref))) {
		return [];
	}
	const heard = hearersOf(network, ref);
	const devices = new Set([...heard.values()].map(({port}) => port.device));
	return [...devices].filter(id => deviceOf(network, id).kind === 'router');
}

/** Whether any cable beneath the port shows a link. A tunnel has no cable to lose, and neither has a bridge that has no port on any node. */
export function hasLinkBeneath(network: Network, port: PortRef, removal: Removal): boolean {
	if (deadEndAt(network, port) !== undefined) {
		return false;
	}
	return (
		plugsBelow(network, port).some(
			({cable, to}) => !removal.cables.has(cable.id) && !removal.devices.has(to.device),
		) || needsNoCable(network, port)
	);
}

/** Like `hasLinkBeneath`, but a tunnel has a link only while the port beneath it has one. */
function hasCarrier(network: Network, ref: PortRef, removal: Removal): boolean {
	const {over, overlay} = portOf(network, ref);
	const end = network.overlays
		.find(({id}) => id === overlay)
		?.members.find(({device}) => device === ref.device);
	if (end !== undefined) {
		return hasLinkBeneath(network, {...ref, port: end.underlayPort}, removal);
	}
	const below = namesBelow(over);
	return (
		hasLinkBeneath(network, ref, removal) &&
		(below.length === 0 || below.some(port => hasCarrier(network, {...ref, port}, removal)))
	);
}

function needsNoCable(network: Network, ref: PortRef): boolean {
	const port = portOf(network, ref);
	if (port.cable !== null || isNic(port)) {
		return false;
	}
	const below = namesBelow(port.over);
	return below.length === 0 || below.some(name => needsNoCable(network, {...ref, port: name}));
}

/**
 * Whether the port still reaches most of the servers in its network. Where the design has no gateway, that stands in for
 * it: a gateway can be on one side of a partition only.
 */
export function isWithMostHosts(network: Network, port: PortRef, removal: Removal): boolean {
	const known = majorities(network)(removal);
	const answer = known.get(portKey(port));
	if (answer !== undefined) {
		return answer;
	}
	const {side, apart} = sidesOf(network, port, removal);
	const isMajority = side.length >= apart.length && !isSilenced(network, port, removal);
	// Behind a cable that works one way only, those who hear this port may not be heard themselves.
	for (const peer of removal.oneWayCuts.size === 0 ? [port, ...side] : [port]) {
		known.set(portKey(peer), isMajority);
	}
	return isMajority;
}

/** The guest ports of the other servers in the port's network that still have a working link: those that hear it, and those that do not. */
export function sidesOf(network: Network, port: PortRef, removal: Removal) {
	// A server that has no link beneath its tunnel is no rival for one that has.
	const isLinked =
		network.overlays.length > 0 && hasCarrier(network, port, removal) ? hasCarrier : hasLinkBeneath;
	const linked = hostPortsBeside(network, port).filter(
		peer =>
			!removal.devices.has(peer.device) &&
			isLinked(network, peer, removal) &&
			!isSilenced(network, peer, removal),
	);
	const heard = hearersOf(network, port, {removal});
	return {
		side: linked.filter(peer => heard.has(portKey(peer))),
		apart: linked.filter(peer => !heard.has(portKey(peer))),
	};
}

/** Whether a port that shows a link no longer exchanges frames with any switch. It is then as lost as one without a link. */
const isSilenced = (network: Network, port: PortRef, removal: Removal): boolean =>
	removal.silentCables.size + removal.oneWayCuts.size > 0 &&
	!reachesSwitch(network, port, removal) &&
	reachesSwitch(network, port, NOTHING_REMOVED);

export const reachesSwitch = (network: Network, port: PortRef, removal: Removal): boolean =>
	[...listReachedBridges(network, port, removal)].some(
		id => deviceOf(network, id).kind === 'switch',
	);

/** The switches and bridging servers that exchange frames with a port, in any VLAN. */
export const listReachedBridges = (network: Network, port: PortRef, removal: Removal) =>
	switchesReachedFrom(viewOf(network, silentBothWays(removal)), port);

/** Users need both directions of a cable, so one that works one way serves them no better than a silent one. */
export const silentBothWays = memoize((removal: Removal): Removal =>
	removal.oneWayCuts.size === 0
		? removal
		: {
				...removal,
				cables: new Set([...removal.cables, ...removal.oneWayCuts.keys()]),
				silentCables: new Set([...removal.silentCables, ...removal.oneWayCuts.keys()]),
				oneWayCuts: NOTHING_REMOVED.oneWayCuts,
			},
);

const majorities = memoize<Network, (removal: Removal) => Map<string, boolean>>(() =>
	memoize(() => new Map()),
);

/** The guest ports of other servers that hear this one while nothing is broken. */
function hostPortsBeside(network: Network, port: PortRef): readonly PortRef[] {
	const heard = hearersOf(network, port);
	return guestHostsOf(network)
		.filter(host => host !== port.device)
		.flatMap(
			host =>
				[...guestPortsOf(network, host).ports, {device: host, port: port.port}].find(peer =>
					heard.has(portKey(peer)),
				) ?? [],
		);
}

/** The servers that may run a guest. */
export const guestHostsOf = memoize(({workload}: Network): readonly DeviceId[] =>
	uniq(workload.services.flatMap(({server, group}) => [server, ...group])),
);
