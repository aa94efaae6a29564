/** Builds a container's /etc/hosts. */
import type {DeviceId} from '../../core/ids.ts';
import type {Device, Network} from '../../model/network/network.types.ts';
import {serversOf} from '../../model/network/queries/lookup.ts';
import type {AttachRequest} from '../interface/attach.types.ts';

/** The names that only attached containers know. */
type FurtherNames = Pick<AttachRequest, 'extraHosts'> & {
	readonly aliases: readonly {readonly name: string; readonly server: DeviceId}[];
};

const LOOPBACK = ['127.0.0.1 localhost', '::1 localhost ip6-localhost ip6-loopback'];

export function hostsText(
	network: Network,
	device: Pick<Device, 'id'>,
	{aliases, extraHosts}: FurtherNames = {aliases: [], extraHosts: []},
): string {
	const lines = [
		...LOOPBACK,
		...extraHosts.map(({name, address}) => `${address} ${name}`),
		...hostsLines(network, device),
		...aliases.flatMap(({name, server}) => lineFor(network, name, {server, at: device.id})),
	];
	return `${lines.join('\n')}\n`;
}

/** The line `address name` for every server. */
export function hostsLines(network: Network, {id: at}: Pick<Device, 'id'>): readonly string[] {
	return serversOf(network).flatMap(({id}) => lineFor(network, id, {server: id, at}));
}

type Lookup = {readonly server: DeviceId; readonly at: DeviceId};

function lineFor(network: Network, name: string, lookup: Lookup): readonly string[] {
	const address = addressOf(network, lookup);
	return address === undefined ? [] : [`${address} ${name}`];
}

/**
 * Resolves a server's name on a device. Unless the design says otherwise, a node resolves to its address on the first
 * corosync link, and any other server to its first address.
 */
export function addressOf(
	{names, cluster, devices}: Network,
	{server, at}: Lookup,
): string | undefined {
	const ports = devices.find(({id}) => id === server)?.ports ?? [];
	return (
		names.find(name => name.at === at && name.name === server)?.address ??
		cluster?.rings[0]?.addresses.find(({device}) => device === server)?.address ??
		ports.flatMap(({addresses}) => addresses)[0]?.address
	);
}
