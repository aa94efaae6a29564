/** Whether users at a branch get to a guest's network by routes through a tunnel. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, PortRef} from '../network.types.ts';
import {deviceOf, portKey, portOf, portRefsOf} from './lookup.ts';
import {hearersOf, pathTo} from './path.ts';
import type {Removal} from './removal.ts';

type Question = {
	/** The users' machine or switch. */
	readonly place: DeviceId;
	/** A port with an address in the guest's network: its gateway's, or its node's. */
	readonly inside: PortRef;
	readonly removal: Removal;
};

/** Packets have to get through in both directions. */
export function isRoutedThroughTunnel(network: Network, question: Question): boolean {
	const {inside, removal} = question;
	// A tunnel that ends on a node, such as the cluster's own mesh, does not carry that node's guests.
	const isNode = network.workload.services.some(({group}) => group.includes(inside.device));
	const endsOnNode = ({overlay}: {readonly overlay: string}): boolean =>
		isNode &&
		network.overlays.some(
			({id, members}) => id === overlay && members.some(({device}) => device === inside.device),
		);
	const leads = (from: PortRef, to: PortRef): boolean =>
		portOf(network, to).addresses.some(
			({address}) =>
				pathTo(network, {from: from.device, address}, removal)?.steps.some(
					step => step.kind === 'tunnel' && !endsOnNode(step),
				) === true,
		);
	return (
		network.overlays.length > 0 &&
		portsOfUsers(network, question).some(port => leads(inside, port) && leads(port, inside))
	);
}

/** A switch has no address, so the routers that are plugged into its network stand for its users. */
function portsOfUsers(network: Network, {place, removal}: Question): readonly PortRef[] {
	const placePorts = portRefsOf(network, place);
	const {kind} = deviceOf(network, place);
	if (kind !== 'switch') {
		return kind === 'server' ? placePorts : [];
	}
	const heard = placePorts.map(start => hearersOf(network, start, {removal}));
	return network.devices
		.filter(device => device.kind === 'server' && device.forwards)
		.flatMap(({id}) => portRefsOf(network, id))
		.filter(port => heard.some(hearers => hearers.has(portKey(port))));
}
