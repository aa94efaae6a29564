/**
 * A bridge with an address and no port, whose guests are routed by their own node (pve-docs, Network Configuration, "Routed
 * Configuration" and "Masquerading (NAT) with iptables"). Their users reach them wherever they reach that node.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, Port, PortRef} from '../network.types.ts';
import {overlaps, subnetOf} from '../subnet.ts';
import {deviceOf, portOf, segmentAt} from './lookup.ts';

export const isRoutedBridge = ({
	over,
	addresses,
	gateway,
}: Pick<Port, 'over' | 'addresses' | 'gateway'>): boolean =>
	over?.kind === 'bridge' && over.ports.length === 0 && addresses.length > 0 && gateway === null;

/**
 * Returns the interface through which a node routes the guests of `bridge` to their `users`, or `null` if it does not route them.
 * That is its only other interface with an address, or the one with its default gateway unless the users are on another one.
 */
export function wayOutOf(
	network: Network,
	bridge: PortRef,
	users: readonly DeviceId[],
): PortRef | null {
	if (!isRoutedBridge(portOf(network, bridge)) || isMeantToBeCabled(network, bridge)) {
		return null;
	}
	const outward = deviceOf(network, bridge.device).ports.filter(
		port => port.addresses.length > 0 && !isRoutedBridge(port),
	);
	const usual = outward.length === 1 ? outward[0] : outward.find(({gateway}) => gateway !== null);
	if (usual === undefined) {
		return null;
	}
	const hasUsers = ({name}: Port): boolean => {
		const {ports = [], switches = []} = segmentAt(network, {...bridge, port: name}) ?? {};
		return [...switches, ...ports.map(({device}) => device)].some(id => users.includes(id));
	};
	return {device: bridge.device, port: ([usual, ...outward].find(hasUsers) ?? usual).name};
}

/** If the bridge's subnet is on a cable elsewhere, its port was forgotten. */
function isMeantToBeCabled(network: Network, bridge: PortRef): boolean {
	const subnets = portOf(network, bridge).addresses.map(subnetOf);
	return network.devices
		.flatMap(({ports}) => ports)
		.filter(port => !isRoutedBridge(port))
		.flatMap(({addresses}) => addresses.map(subnetOf))
		.some(other => subnets.some(subnet => overlaps(subnet, other)));
}
