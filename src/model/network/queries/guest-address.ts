/** Whether a guest's address still works on another node. A guest keeps its address when it moves. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize, memoizeByKey} from '../../../core/memoize.ts';
import {intersects} from '../../../core/lists.ts';
import {broadcastDomains} from '../compile/segments.ts';
import type {Network, PortRef} from '../network.types.ts';
import {isPrivateAddress, overlaps, subnetOf} from '../subnet.ts';
import type {Guest} from '../workload.types.ts';
import {isBridged} from './guest-network.ts';
import {guestUplinks} from './guest-uplinks.ts';
import {deviceOf, lookupOf, portOf, segmentAt} from './lookup.ts';
import {accessOf} from './users.ts';
import {describeUnreached} from './unreached-text.ts';

/** Why packets for a moved guest's address do not arrive at its new node, until somebody or something reroutes them. */
export type AddressTie =
	/** The provider routes the address to one server only. */
	| {readonly kind: 'provider'; readonly provider: DeviceId}
	/** The guest is behind its own node, and its users go on calling that node. */
	| {readonly kind: 'node'}
	/** The address is in the subnet `from`, and the guests of `server` are in the subnet `to`. */
	| {
			readonly kind: 'subnet';
			readonly from: string;
			readonly to: string;
			readonly server: DeviceId;
	  };

/** Returns what ties the guest's address to its own node if it runs on `server`, or `null` if the address works there. */
export const addressTieAt = (network: Network, guest: Guest, server: DeviceId): AddressTie | null =>
	knownTies(network)(guest)(server);

/** Like `addressTieAt`, but `null` also if the design says that the address is rerouted (`addressMovesIn`). */
export function lastingTieAt(network: Network, guest: Guest, server: DeviceId): AddressTie | null {
	return (guest.users?.addressMovesMs ?? null) === null
		? addressTieAt(network, guest, server)
		: null;
}

/** Explains a tie in a clause about one guest. */
export function describeAddressTie(guest: Guest, tie: AddressTie): string {
	switch (tie.kind) {
		case 'provider':
			return `${tie.provider} still sends their traffic to ${guest.server}`;
		case 'node':
			return `their traffic still goes to ${guest.server}`;
		case 'subnet':
			return describeUnreached({...tie, kind: 'other-subnet'}).text;
	}
}

/** Whether the guest has no public address of its own: it is on a routed bridge with private addresses, or on no bridge at all. */
export function sharesNodeAddress(network: Network, guest: Guest): boolean {
	return accessOf(network, guest, guest.server).attachments.some(({port, routedBridge}) =>
		routedBridge === undefined
			? !isBridged(network, port)
			: portOf(network, routedBridge).addresses.some(({address}) => isPrivateAddress(address)),
	);
}

/** The guests of one server that have the same users share their answers. */
const knownTies = memoize((network: Network) => {
	const tiesOf = (guest: Guest) =>
		memoizeByKey((server: DeviceId) =>
			server === guest.server
				? null
				: (providerTie(network, guest) ??
					nodeTie(network, guest) ??
					subnetTie(network, guest, server)),
		);
	return memoize(memoizeByKey(tiesOf, ({server, users}) => JSON.stringify([server, users])));
});

function providerTie(network: Network, guest: Guest): AddressTie | null {
	const {basis, attachments} = accessOf(network, guest, guest.server);
	const direct = basis === 'unknown' ? [] : attachments.filter(({gateway}) => gateway === null);
	const providers = direct
		.flatMap(({at}) => at)
		.filter(id => deviceOf(network, id).kind === 'router');
	// Users may come in at several hosters, but the address is from the one at which the guest's node is.
	const own = guestUplinks(network, guest, guest.server).map(uplink => uplink.provider.id);
	const provider = providers.find(id => own.includes(id)) ?? providers[0];
	return provider === undefined ? null : {kind: 'provider', provider};
}

function nodeTie(network: Network, guest: Guest): AddressTie | null {
	const {attachments} = accessOf(network, guest, guest.server);
	return attachments.some(({routedBridge}) => routedBridge !== undefined) ? {kind: 'node'} : null;
}

/** The nodes' own addresses count only where the guests' networks on the two nodes are not joined on layer 2. */
function subnetTie(network: Network, guest: Guest, server: DeviceId): AddressTie | null {
	const portsOn = (node: DeviceId): readonly PortRef[] => {
		const {basis, attachments} = accessOf(network, guest, node);
		return basis === 'unknown' ? [] : attachments.map(({port}) => port);
	};
	const newPorts = portsOn(server);
	const newSubnets = newPorts.flatMap(port => subnetsAt(network, port));
	const isNamed = (guest.users?.ports.length ?? 0) > 0;
	for (const old of portsOn(guest.server)) {
		const oldSubnets = subnetsAt(network, old);
		const [[from], [to]] = [oldSubnets, newSubnets];
		if (
			from !== undefined &&
			to !== undefined &&
			!oldSubnets.some(subnet =>
				newSubnets.some(other => subnet === other || overlaps(subnet, other)),
			) &&
			!newPorts.some(port => areJoined(network, [old, port], {isNamed}))
		) {
			return {kind: 'subnet', from, to, server};
		}
	}
	return null;
}

/** A bridge without an address is in the subnets of the others on its network, such as a router. */
function subnetsAt(network: Network, port: PortRef): readonly string[] {
	const {addresses} = portOf(network, port);
	return addresses.length > 0 ? addresses.map(subnetOf) : (segmentAt(network, port)?.subnets ?? []);
}

/**
 * Whether a guest can be in one broadcast domain on both nodes. The design has no VLAN tags of guests. So the guest is taken to
 * be in its old node's VLAN, or in one that both bridges share and that the nodes do not use themselves. `isNamed` says that the design
 * names the guest's ports; a VLAN interface then stands for its own VLAN only.
 */
export function areJoined(
	network: Network,
	[old, next]: readonly [PortRef, PortRef],
	{isNamed}: {readonly isNamed: boolean},
): boolean {
	const {tags, domainOf} = domainsOf(network);
	const domainsBelow = (ref: PortRef): readonly string[] => {
		const {over} = portOf(network, ref);
		const carrier = over?.kind === 'vlan' && !isNamed ? {...ref, port: over.port} : ref;
		return tags.map(tag => domainOf(carrier, tag));
	};
	const usedByNodes = new Set(
		[old, next].flatMap(({device}) =>
			deviceOf(network, device)
				.ports.filter(({addresses}) => addresses.length > 0)
				.map(({name}) => domainOf({device, port: name}, UNTAGGED)),
		),
	);
	const possible = [
		domainOf(old, UNTAGGED),
		...domainsBelow(old).filter(domain => !usedByNodes.has(domain)),
	];
	return intersects(domainsBelow(next), possible);
}

const UNTAGGED = 0;

const domainsOf = memoize((network: Network) =>
	broadcastDomains({...network, devices: lookupOf(network).devices}),
);
