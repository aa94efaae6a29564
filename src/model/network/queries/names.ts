/** Which address a server's name resolves to. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, Server} from '../network.types.ts';
import {LOOPBACK} from '../routing.types.ts';
import {pathTo} from './path.ts';

/**
 * What a server's name means unless the design says so: the address beside its gateway, as the installer has it, or else its first one that all members
 * reach. SSH and migration follow the name. corosync 2 may do so too, and gets its first ring.
 */
const managementAddresses = memoize(
	(network: Network): ReadonlyMap<DeviceId, string> =>
		new Map(
			network.devices.flatMap(server => {
				const address = server.kind === 'server' ? managementAddress(network, server) : undefined;
				return address === undefined ? [] : [[server.id, address] as const];
			}),
		),
);

function managementAddress(network: Network, {id, ports}: Server): string | undefined {
	const {cluster} = network;
	const onRing = cluster?.rings[0]?.addresses.find(({device}) => device === id)?.address;
	const preferred = [
		...ports.filter(({gateway}) => gateway !== null),
		...ports.filter(({name}) => name === 'vmbr0'),
		...inNicOrder(ports).filter(({name}) => name !== LOOPBACK),
	].flatMap(({addresses}) => addresses.slice(0, 1).map(({address}) => address));
	const isReached = (address: string): boolean =>
		(cluster?.members ?? []).every(
			({device: from}) => from === id || pathTo(network, {from, address}) !== null,
		);
	return (
		(cluster?.corosyncVersion === 2 ? onRing : undefined) ??
		preferred.find(isReached) ??
		onRing ??
		ports.flatMap(({addresses}) => addresses)[0]?.address
	);
}

/** A bond takes the place of its first NIC, so that bonding a NIC does not move the name to another network. */
function inNicOrder(ports: Server['ports']): Server['ports'] {
	const placeOf = ({name, over}: Server['ports'][number]): number =>
		ports.findIndex(
			candidate =>
				candidate.name === name || (over?.kind === 'bond' && over.ports.includes(candidate.name)),
		);
	return ports.toSorted((a, b) => placeOf(a) - placeOf(b));
}

export function addressOfName(
	network: Network,
	{name, at}: {readonly name: DeviceId; readonly at: DeviceId},
): string | undefined {
	const stated = network.names.find(entry => entry.at === at && entry.name === name);
	return stated?.address ?? managementAddresses(network).get(name);
}
