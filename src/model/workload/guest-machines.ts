/** Guests that the cluster itself depends on: a firewall, QDevice, monitor or NAS that runs on one of its servers. */
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../network/network.types.ts';
import {hasHaManager} from '../network/queries/moved-guests.ts';
import type {Guest} from '../network/workload.types.ts';
import {
	farEnd,
	restartsWithout,
	routerStandIns,
	type StandIn,
	standInCables,
} from '../network/queries/stand-in-cables.ts';

export type GuestMachine = Guest & {readonly machine: DeviceId};

export const guestMachines = memoize(({workload}: Network): readonly GuestMachine[] =>
	workload.services.filter((guest): guest is GuestMachine => guest.machine !== null),
);

/**
 * Whether a guest needs quorum to start. All guests do in Proxmox VE (pve-docs, pvecm, Cluster Cold Start), and HA
 * guests do under Pacemaker.
 */
export function needsQuorumToStart({cluster}: Network, {server, highlyAvailable}: Guest): boolean {
	return (
		cluster?.members.some(({device}) => device === server) === true &&
		(highlyAvailable || hasHaManager(cluster.preset))
	);
}

/**
 * Returns the ids of the failure domains that cannot fail by themselves: a guest that the HA manager restarts at once,
 * and virtual cables.
 */
export const virtualParts = memoize((network: Network): ReadonlySet<string> => {
	const guests = guestMachines(network);
	const cables = [
		...guests.flatMap(({machine, server}) =>
			network.cables.filter(cable => farEnd(cable, machine) === server),
		),
		...standInCables(network).flatMap(standIn =>
			failsByItself(network, standIn) ? [] : standIn.cable,
		),
	];
	return new Set([
		...guests.flatMap(({machine, highlyAvailable}) => (highlyAvailable ? `server:${machine}` : [])),
		...cables.map(({kind, id}) => `${kind}:${id}`),
	]);
});

/**
 * The stand-in of a guest that is no router fails like the host's own cable. It does not if the host has several to that switch,
 * or if losing the only one gets the guest restarted.
 */
function failsByItself(network: Network, standIn: StandIn): boolean {
	const real = standIn.real.map(({id}) => id);
	return (
		!routerStandIns(network).includes(standIn) &&
		real.length < 2 &&
		!restartsWithout(network, standIn.guest, real)
	);
}
