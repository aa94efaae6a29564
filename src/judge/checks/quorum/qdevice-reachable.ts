import {isIpv6} from '../../../core/address-family.ts';
import {listed, oneOrMany} from '../../../core/text.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {arbiterReach} from '../../../model/network/queries/arbiter.ts';
import {deviceOf, lookupOf, memberIds, overlayOf} from '../../../model/network/queries/lookup.ts';
import {natRouterBefore} from '../../../model/network/queries/nat.ts';
import {subnetOf} from '../../../model/network/subnet.ts';
import type {Check} from '../check.types.ts';
import {findLossOnRoute} from '../_broken-routes.ts';
import {findLostFrames} from '../_lost-frames.ts';
import {behindIpv6Firewall, findNatCause} from '../_nat-cause.ts';
import {failed, passed} from '../_outcome.ts';
import {failsFor} from '../_costs.ts';
import {NO_QDEVICE} from '../_nothing-to-check.ts';

type QDevice = NonNullable<Cluster['qdevice']>;

export const qdeviceReachable: Check = {
	id: 'qdevice-reachable',
	titles: {
		pass: 'Every node reaches the QDevice',
		fail: 'Nodes do not reach the QDevice',
	},
	category: 'quorum',
	source:
		'corosync-qdevice(8), model net: each node keeps a TCP connection of its own to corosync-qnetd, and gets the vote over it.',
	gate: false,
	costs: network => failsFor(memberIds(network).filter(node => !arbiterReach(network).has(node))),
	judge({network}) {
		const qdevice = network.cluster?.qdevice ?? null;
		if (qdevice === null) {
			return NO_QDEVICE;
		}
		const connectedNodes = arbiterReach(network);
		const cutOff = memberIds(network).filter(node => !connectedNodes.has(node));
		const values = {arbiter: qdevice.device, cutOff: cutOff.join(', ')};
		const [first] = cutOff;
		if (first === undefined) {
			return passed(`Every node reaches ${qdevice.device} at ${qdevice.address}.`, values);
		}
		const what =
			connectedNodes.size === 0
				? `No node reaches ${qdevice.device} at ${qdevice.address}, so it never votes`
				: `${listed(cutOff)} cannot reach ${qdevice.device} at ${qdevice.address}, and never ${oneOrMany(cutOff, 'gets', 'get')} its vote`;
		const {why, remedy} =
			findLossOnRoute(network, {from: first, address: qdevice.address}) ??
			findNatCause(network, {from: first, address: qdevice.address}) ??
			findObstacle(network, first, qdevice);
		return failed({reason: `${what}: ${why}.`, remedy}, values);
	},
};

function findObstacle(network: Network, node: DeviceId, {device, address}: QDevice) {
	const [arbiterPort] = deviceOf(network, device).ports.flatMap(({overlay, addresses}) =>
		addresses
			.filter(assigned => assigned.address === address)
			.map(assigned => ({overlay, subnet: subnetOf(assigned)})),
	);
	const {overlay = null, subnet = address} = arbiterPort ?? {};
	if (overlay !== null) {
		return overlayOf(network, overlay).members.some(member => member.device === node)
			? {
					why: `the tunnel ${overlay} does not come up between it and ${node}`,
					remedy: `Let ${device} and the nodes reach each other’s endpoints of ${overlay}. That needs a route in both directions.`,
				}
			: {
					why: `${node} is no member of its tunnel ${overlay}`,
					remedy: `Make every node a member of the tunnel ${overlay}.`,
				};
	}
	const router = natRouterBefore(network, node, address);
	if (router !== null && isIpv6(address)) {
		return behindIpv6Firewall([{end: device, router}], 'TCP port 5403');
	}
	if (router !== null) {
		return {
			why: `${device} is behind the NAT of ${router}`,
			remedy: `Make ${device} and the nodes members of a Tailscale or ZeroTier network, or give ${device} a public address.`,
		};
	}
	const near = deviceOf(network, node).ports.find(({addresses}) =>
		addresses.some(assigned => subnetOf(assigned) === subnet),
	);
	const far = lookupOf(network).serverPorts.get(address);
	return near !== undefined
		? ((far && findLostFrames(network, [{device: node, port: near.name}, far])) ?? {
				why: `${node} is in its subnet, but no cable or VLAN joins the two`,
				remedy: `Connect ${device} to the switch and VLAN that the nodes use for ${subnet}.`,
			})
		: {
				why: `${node} is not in its subnet ${subnet}, and has no route there and back`,
				remedy: `Give ${device} an address in a subnet of the nodes, or route between them with a gateway on both sides.`,
			};
}
