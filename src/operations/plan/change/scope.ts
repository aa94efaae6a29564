/** What two designs of one cluster differ in, as far as corosync is concerned: its nodes, and the hardware beneath its links. */
import {difference, intersection, compact} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {Cluster, Ring} from '../../../model/network/cluster.types.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {
	deviceOf,
	portKey,
	portOf,
	serverIds,
	namesBelow,
} from '../../../model/network/queries/lookup.ts';
import {subnetOf} from '../../../model/network/subnet.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';
import {addressesOf, linkEndsOf} from '../../procedures/servers.ts';

/** One of the two designs. */
export type ChangeSide = Network & {
	readonly file: string;
	readonly spec: DesignSpec;
	/** The cluster with the defaults that its corosync.conf was created with. */
	readonly corosync: Cluster;
};

export type ChangeScope = {
	readonly old: ChangeSide;
	readonly next: ChangeSide;
	readonly kept: readonly DeviceId[];
	readonly added: readonly DeviceId[];
	readonly removed: readonly DeviceId[];
	/** `coming` is what the new nodes, links and QDevice need, and `going` what only the old ones needed. Both designs may contain either. */
	readonly coming: Hardware;
	readonly going: Hardware;
};

export type Hardware = {
	/** Nodes and arbiters. */
	readonly machines: ReadonlySet<string>;
	/** The ports, as `device.port`. */
	readonly ports: ReadonlySet<string>;
	readonly cables: ReadonlySet<string>;
	/** Switches and providers. */
	readonly forwarders: ReadonlySet<string>;
	readonly overlays: ReadonlySet<string>;
};

export const memberDevicesOf = ({members}: Cluster): readonly DeviceId[] => devicesOfEnds(members);

export function scopeOf(old: ChangeSide, next: ChangeSide): ChangeScope {
	const [before, after] = [memberDevicesOf(old.corosync), memberDevicesOf(next.corosync)];
	return {
		old,
		next,
		kept: intersection(before, after),
		added: difference(after, before),
		removed: difference(before, after),
		coming: hardwareOnlyOf(next, old.corosync),
		going: hardwareOnlyOf(old, next.corosync),
	};
}

/** Whether the nodes that stay have the same addresses on both links. */
export const isSameLink = (ring: Ring, other: Ring, kept: readonly DeviceId[]): boolean =>
	kept.every(node => addressOnRing(ring, node) === addressOnRing(other, node));

export const addressOnRing = ({addresses}: Ring, node: DeviceId): string | undefined =>
	addresses.find(({device}) => device === node)?.address;

function hardwareOnlyOf(network: ChangeSide, other: Cluster): Hardware {
	const cluster = network.corosync;
	const arbiter = cluster.qdevice?.device;
	const machines = new Set<string>([
		...difference(memberDevicesOf(cluster), memberDevicesOf(other)),
		...(arbiter === undefined || arbiter === other.qdevice?.device ? [] : [arbiter]),
	]);
	const known = new Set(addressesOf(linkEndsOf({cluster: other})));
	const linkEnds = linkEndsOf(network).filter(({address}) => !known.has(address));
	const subnets = linkEnds.flatMap(end => portOf(network, end).addresses.map(subnetOf));
	// An arbiter that stays moves with the links, or to another address of its own.
	const arbiterEnds = (arbiter === undefined ? [] : deviceOf(network, arbiter).ports)
		.filter(({addresses}) =>
			addresses.some(
				held =>
					subnets.includes(subnetOf(held)) ||
					(held.address === cluster.qdevice?.address && held.address !== other.qdevice?.address),
			),
		)
		.flatMap(({name}) => (arbiter === undefined ? [] : {device: arbiter, port: name}));
	const ends: readonly PortRef[] = [...linkEnds, ...arbiterEnds];
	const ports = new Set(ends.flatMap(end => withPortsBeneath(network, end)).map(portKey));
	const isOwn = (end: PortRef): boolean => machines.has(end.device) || ports.has(portKey(end));
	const attachedCables = network.cables.filter(({a, b}) => isOwn(a) || isOwn(b));
	const servers = new Set(serverIds(network));
	const forwarders = new Set([
		...attachedCables
			.flatMap(({a, b}) => [a.device, b.device])
			.filter(device => !servers.has(device)),
		...network.segments
			.filter(segment => segment.ports.some(isOwn))
			.flatMap(({switches}) => switches),
	]);
	const trunks = network.cables.filter(
		({a, b}) => forwarders.has(a.device) && forwarders.has(b.device),
	);
	return {
		machines,
		ports,
		cables: new Set([...attachedCables, ...trunks].map(({id}) => id)),
		forwarders,
		overlays: new Set(ends.flatMap(end => portOf(network, end).overlay ?? [])),
	};
}

/** Lists an interface and all that it is built on, the NICs last. */
export function withPortsBeneath(network: Network, {device, port}: PortRef): readonly PortRef[] {
	const {over} = portOf(network, {device, port});

	return [
		{device, port},
		...namesBelow(over).flatMap(name => withPortsBeneath(network, {device, port: name})),
	];
}

/** The ends of corosync's links, and the QDevice's. */
export const corosyncEndsOf = (side: ChangeSide) => [
	...linkEndsOf(side),
	...compact([side.corosync.qdevice]),
];
