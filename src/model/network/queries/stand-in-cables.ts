/**
 * A guest machine is a server of the design that runs as a guest, such as a virtual firewall. Its cable to a switch or provider does not exist
 * in reality. It is a "stand-in" for the cables that its node has to that device.
 */
import type {CableId, DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Cable, Network} from '../network.types.ts';
import type {Guest} from '../workload.types.ts';
import {cableOf, deviceOf} from './lookup.ts';
import {memberReach} from './reach.ts';
import {type Removal, removal} from './removal.ts';

export type StandIn = {
	readonly guest: Guest;
	readonly cable: Cable;
	/** The cables of the guest's node that it stands for. */
	readonly real: readonly Cable[];
};

export const standInCables = memoize(({workload, cables}: Network): readonly StandIn[] =>
	workload.services.flatMap(guest => {
		const {machine, server} = guest;
		return machine === null
			? []
			: cables.flatMap(cable => {
					const far = farEnd(cable, machine);
					return far === null || far === server
						? []
						: {guest, cable, real: cables.filter(candidate => farEnd(candidate, server) === far)};
				});
	}),
);

/**
 * The stand-ins of routers and firewalls, which fail only with their node's cable. One whose failure the design accepts by name
 * stays a failure of its own.
 */
export const routerStandIns = memoize((network: Network): readonly StandIn[] =>
	standInCables(network).filter(({guest: {machine}, cable: {kind, id}, real}) => {
		const device = machine && deviceOf(network, machine);
		const isAccepted = Object.hasOwn(network.requirements.survival.accepted, `${kind}:${id}`);
		return device?.kind === 'server' && device.forwards && real.length > 0 && !isAccepted;
	}),
);

/** Whether only cables of one node have failed, and its router VM has lost its link or its disk with them. */
export function cutsOnlyRoutersNode(network: Network, {devices, cables}: Removal): boolean {
	const all = routerStandIns(network);
	const isOn = (node: DeviceId, device: DeviceId): boolean =>
		network.workload.services.some(({server, machine}) => server === node && machine === device);
	const isOf = (node: DeviceId, id: CableId): boolean =>
		farEnd(cableOf(network, id), node) !== null ||
		all.some(({guest, cable}) => guest.server === node && cable.id === id);
	return all.some(
		({guest: {server, machine}, cable}) =>
			(cables.has(cable.id) || (cables.size > 0 && machine !== null && devices.has(machine))) &&
			[...devices].every(device => isOn(server, device)) &&
			[...cables].every(id => isOf(server, id)),
	);
}

/** Whether the loss of these cables gets the guest's node fenced, and the guest restarted on another. */
export function restartsWithout(
	network: Network,
	{server, highlyAvailable}: Guest,
	cables: readonly CableId[],
): boolean {
	return (
		highlyAvailable &&
		[...(memberReach(network, removal({cables})).get(server) ?? [])].every(peer => peer === server)
	);
}

export const farEnd = ({a, b}: Cable, device: DeviceId): DeviceId | null =>
	a.device === device ? b.device : b.device === device ? a.device : null;
