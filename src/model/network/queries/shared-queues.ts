/**
 * Directions of several cables that are one queue in reality:
 *
 *   one NIC          A hoster's private network is a VLAN on the public NIC. A design has an uplink for each, and both share the wire.
 *   broadcast bond   Every frame is sent through all NICs, so whatever fills one of their queues fills all.
 */
import type {CableId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Cable, Device, Network, Port} from '../network.types.ts';
import {plugAt} from './lookup.ts';
import type {CableDirection} from './removal.ts';

type DirectedCable = {readonly cable: Cable; readonly direction: CableDirection};

/** Returns the direction whose rate and queue stand for this one. Most stand for themselves. */
const queueOwner = (network: Network, directed: DirectedCable): DirectedCable =>
	ownersOf(network)[directed.direction].get(directed.cable.id) ?? directed;

const ownersOf = memoize((network: Network) => {
	const owners = {aToB: new Map<CableId, DirectedCable>(), bToA: new Map<CableId, DirectedCable>()};
	for (const [owner, ...others] of network.devices.flatMap(device => groupsAt(network, device))) {
		if (owner !== undefined) {
			others.forEach(({cable, direction}) => owners[direction].set(cable.id, owner));
		}
	}
	return owners;
});

/**
 * Returns the groups of a device's cables that share a queue. The queue's owner comes first: the fastest uplink of a
 * NIC, or the slowest cable of a bond.
 */
function groupsAt(network: Network, device: Device): readonly (readonly DirectedCable[])[] {
	const bonds = device.ports.flatMap(({over}) =>
		over?.kind === 'bond' && over.mode === 'broadcast'
			? [sentBy(network, device, over.ports).toSorted((a, b) => rateOf(a) - rateOf(b))]
			: [],
	);
	const nics = uplinksOfOneNic(network, device).flatMap(lines => [
		lines,
		lines.map(reversed).toSorted(fastestFirst),
	]);
	return [...bonds, ...nics];
}

/** Returns a group for each NIC that has VLANs with uplinks of their own: the outgoing directions, the fastest first. */
export function uplinksOfOneNic(
	network: Network,
	device: Device,
): readonly (readonly DirectedCable[])[] {
	return device.ports.flatMap(({name}) => {
		const vlans = device.ports.filter(port => isPluggedVlanOf(port, name)).map(port => port.name);
		return vlans.length === 0
			? []
			: [sentBy(network, device, [name, ...vlans]).toSorted(fastestFirst)];
	});
}

const sentBy = (
	network: Network,
	{id}: Device,
	ports: readonly string[],
): readonly DirectedCable[] => ports.flatMap(port => plugAt(network, {device: id, port}) ?? []);

const fastestFirst = (a: DirectedCable, b: DirectedCable): number => rateOf(b) - rateOf(a);

const isPluggedVlanOf = ({over, cable}: Port, nic: string): boolean =>
	cable !== null && over?.kind === 'vlan' && over.port === nic;

const rateOf = ({cable, direction}: DirectedCable): number =>
	cable.impairment[direction].rateBps ?? Number.MAX_VALUE;

const reversed = ({cable, direction}: DirectedCable): DirectedCable => ({
	cable,
	direction: direction === 'aToB' ? 'bToA' : 'aToB',
});

/** Returns the queues that a frame passes in this direction: the shared one, and its own if that is slower. */
export function queuesOf(network: Network, directed: DirectedCable): readonly DirectedCable[] {
	const owner = queueOwner(network, directed);
	return rateOf(directed) < rateOf(owner) ? [owner, directed] : [owner];
}
