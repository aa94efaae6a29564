/** What a server's port is part of, and the spanning tree that decides its use. */
import {difference} from 'es-toolkit/array';
import type {Device, Network, Port, PortRef} from '../network.types.ts';
import {deviceOf, masterOf, portOf} from './lookup.ts';

/** The bonds and bridges that a server's port is part of, from below. */
export function mastersOf(network: Network, {device, port}: PortRef): readonly Port[] {
	const master = masterOf(network, {device, port});
	return master === undefined ? [] : [master, ...mastersOf(network, {device, port: master.name})];
}

/** The ports that a switch forwards between: cables of an aggregate are one. */
export function bridgedPorts({
	ports,
}: {
	readonly ports: readonly Pick<Port, 'name' | 'over'>[];
}): readonly string[] {
	const names = ports.map(({name}) => name);
	const bonds = ports
		.filter(({over}) => over !== null)
		.flatMap(({over}) => (over?.kind === 'bond' ? over.ports : []));
	return bonds.length === 0 ? names : difference(names, bonds);
}

/** Open vSwitch runs no spanning tree on a bond. It forwards there, and drops the BPDUs (vswitchd/bridge.c, port_configure_stp and port_configure_rstp). */
export const isOutsideTree = ({over}: Port): boolean =>
	over?.kind === 'bond' && over.isOvs === true && over.ports.length > 1;

/** The protocol of the switch or bridge that the port belongs to; `null`: none. */
export function treeAt(network: Network, end: PortRef): 'stp' | 'rstp' | null {
	const device: Device = deviceOf(network, end.device);
	if (
		device.kind === 'server' &&
		[portOf(network, end), ...mastersOf(network, end)].some(isOutsideTree)
	) {
		return null;
	}
	const configured =
		device.kind === 'switch'
			? device.spanningTree
			: mastersOf(network, end)
					.map(({over}) => (over?.kind === 'bridge' ? over.spanningTree : 'none'))
					.find(protocol => protocol !== 'none');
	return configured === undefined || configured === 'none' ? null : configured;
}
