/**
 * What a network means, as far as configuration files can say it. The rest stands here by name, so that nothing is left out of a
 * comparison in silence.
 */
import {clusterName} from '../../../src/operations/export/corosync.ts';
import {addressOfName} from '../../../src/model/network/queries/names.ts';
import {serversWithoutHbas} from '../../../src/operations/procedures/servers.ts';
import type {Network, Overlay, Port, Server} from '../../../src/model/network/network.types.ts';
import {memberReach} from '../../../src/model/network/queries/reach.ts';

/*
 * Not compared, since no file on a machine has it:
 * - Switches, cables, delays and hosters’ networks: the import asks for them, and assumes one switch a network.
 * - Titles, assumptions, sites, prices, requirements: they are the owner’s.
 * - Interfaces without an address on top of them, which nobody reaches.
 * - Which Proxmox VE and Debian it is, beyond what its corosync.conf looks like.
 * - Ceph, Gluster, iSCSI and sanlock are set up by commands in the runbook.
 * - That a hoster’s VLAN shares its card: it comes back as a card of its own, which fails with the other.
 * - Guests are made on the cluster, and with them whether its HA manager fences.
 * - ucarp has no configuration file, only a command line.
 * - Whether the QDevice uses TLS: pvecm and pcs turn it on.
 * - Which of the machines beside the cluster is a quorum device without members that use it.
 */

export function meaningOf(network: Network) {
	const servers = network.devices.filter(device => device.kind === 'server');
	const {cluster} = network;
	return {
		machines: Object.fromEntries(
			servers.map(server => [server.id, machineOf(server, network)] as const),
		),
		cluster: cluster === null ? null : clusterOf(network),
		routing: routingOf(network),
		overlays: network.overlays.map(overlay => overlayOf(overlay)).toSorted(byText),
		addresses: network.workload.addresses
			.filter(({kind}) => kind === 'keepalived')
			.map(address => ({...address, holders: address.holders.toSorted(byText)}))
			.toSorted(byText),
	};
}

const byText = (a: object, b: object): number => JSON.stringify(a).localeCompare(JSON.stringify(b));

function machineOf(server: Server, network: Network) {
	const {ports} = server;
	const used = new Set<string>();
	const use = (name: string): void => {
		const port = ports.find(candidate => candidate.name === name);
		if (port === undefined || used.has(name)) return;
		used.add(name);
		below(port).forEach(use);
	};
	ports
		.filter(({addresses}) => addresses.length > 0)
		.forEach(({name}) => {
			use(name);
		});
	return {
		forwards: server.forwards,
		routes: server.routes.toSorted(byText),
		names: serversWithoutHbas(network)
			.map(({id}) => `${id} ${addressOfName(network, {name: id, at: server.id})}`)
			.toSorted(),
		ports: ports
			.filter(({name}) => used.has(name))
			.map(({name, addresses, gateway, mtuBytes, over, vlans, overlay, cable}) => ({
				name,
				addresses,
				gateway,
				mtuBytes,
				vlans,
				isTunnel: overlay !== null,
				over:
					over?.kind === 'bridge'
						? bridgeOf(over)
						: over?.kind === 'vlan' && cable !== null
							? null
							: over,
			}))
			.toSorted((a, b) => a.name.localeCompare(b.name)),
	};
}

const below = ({over}: Port): readonly string[] =>
	over === null ? [] : over.kind === 'vlan' ? [over.port] : over.ports;

/** Who is the root matters to a spanning tree only; the kernel has no RSTP, and `bridge-stp` cannot ask for it. */
function bridgeOf(over: Extract<Port['over'], {kind: 'bridge'}>) {
	const isKernel = over.implementation === 'linux-bridge';
	return {
		...over,
		ports: over.ports.toSorted(),
		spanningTree: isKernel && over.spanningTree === 'rstp' ? 'stp' : over.spanningTree,
		priority: over.spanningTree === 'none' ? null : over.priority,
	};
}

const routingOf = ({routing}: Network) =>
	routing === null
		? null
		: {
				...routing,
				servers: routing.servers
					.map(server => ({...server, ports: server.ports.toSorted()}))
					.toSorted(byText),
			};

function clusterOf(network: Network) {
	const {cluster} = network;
	if (cluster === null) return null;
	const {preset: _, haFencing: _fencing, debian: _release, rings, ...rest} = cluster;
	return {
		...rest,
		name: clusterName(cluster),
		qdevice: cluster.qdevice && {...cluster.qdevice, tls: null},
		isProxmox: cluster.preset.startsWith('proxmox'),
		rings: rings.map(({over: _over, ...ring}) => ring),
		/** Who hears whom, whatever lies between. */
		reach: Object.fromEntries(
			[...memberReach(network)].map(([member, others]) => [member, [...others].toSorted()]),
		),
	};
}

/** An overlay's name is the design's own; its interface names it on every machine. */
/** No configuration file says what a tunnel adds to a round trip. */
function overlayOf({id: _, addedRttMs: _addedRttMs, ...overlay}: Overlay) {
	const {members, tunnels, relays, options} = overlay;
	return {
		port: members[0]?.port,
		...overlay,
		members: members.toSorted(byText),
		tunnels: tunnels.map(({a, b}) => [a, b].toSorted()).toSorted(byText),
		relays: relays.toSorted(),
		options: Object.fromEntries(
			Object.entries(options).map(([key, value]) => [
				key,
				(value as unknown) instanceof Map
					? Object.fromEntries(
							[...(value as Map<string, unknown>)].map(([name, inner]) => [
								name,
								Array.isArray(inner) ? inner.toSorted() : inner,
							]),
						)
					: value,
			]),
		),
	};
}
