/** A VPS keeps the network that its hoster gave it, which cloud-init or DHCP sets up. */
import type {Network, Server} from '../../model/network/network.types.ts';
import {cableOf, deviceOf, overlayOf} from '../../model/network/queries/lookup.ts';
import {comesWithNetwork} from './steps/tunnels.ts';

/** Whether a server outside the cluster has nothing but one NIC on a provider's routed network, and maybe a VPN over it. */
export function isVps(network: Network, {role, ports, routes}: Server): boolean {
	const [nic, ...others] = ports.filter(
		({overlay}) => overlay === null || comesWithNetwork(overlayOf(network, overlay)),
	);
	const far = nic?.cable ? deviceOf(network, cableOf(network, nic.cable).b.device) : undefined;
	return (
		network.cluster !== null &&
		role !== 'member' &&
		far?.kind === 'router' &&
		others.length === 0 &&
		routes.every(({port}) => port !== nic?.name)
	);
}
