/** The migrations that an admin can make where the plan's own placement makes none. */
import type {DeviceId} from '../../../core/ids.ts';
import {naturalOrder} from '../../../core/name-ranges.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {reachableHosts} from '../../../model/network/queries/moved-guests.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {freeMemoryBytes} from '../../../model/workload/capacity.ts';
import {haGuestsByName} from '../../../model/workload/ha-view.ts';
import {isProxmoxNode} from '../../procedures/servers.ts';
import {isKeptApartFrom} from '../evacuation.ts';
import {withGuestsAt} from '../../../model/workload/maintenance.ts';
import type {StopAssessment} from './assess.ts';
import {migrationTarget} from '../migrations.ts';

/** The nodes that take guests during the stop. */
function openNodes({start, halted}: StopAssessment): readonly DeviceId[] {
	const {network, surviving, maintenance} = start;
	return memberIds(network).filter(
		node =>
			surviving.powered.has(node) &&
			surviving.quorate?.has(node) !== false &&
			!halted.includes(node) &&
			!maintenance.has(node),
	);
}

/**
 * Whether the HA rules let a guest go to a node. The manager refuses a migration against them, also one by hand (pve-ha-manager,
 * Manager.pm, `queue_resource_motion`).
 */
function isAllowedByRules(network: Network, {name}: Guest, node: DeviceId): boolean {
	const haGuest = haGuestsByName(network).get(name);
	return haGuest?.tiers.flat().includes(node) !== false && !isKeptApartFrom(network, name, node);
}

/** Where an admin would put the HA guests that the manager cannot place. One that returns to its node by itself is left out. */
export function placesByHand(assessment: StopAssessment): ReadonlyMap<Guest, DeviceId> {
	const {start, stuck, moves} = assessment;
	const places = new Map<Guest, DeviceId>();
	const guests = stuck
		.map(({guest}) => guest)
		.filter(({name}) => {
			const managed = haGuestsByName(start.network).get(name);
			return managed !== undefined && !(managed.failback && managed.tiers.length > 1);
		});
	for (const guest of guests) {
		const network = withGuestsAt(start.network, new Map([...moves, ...places]));
		const free = (node: DeviceId): number => freeMemoryBytes(network, node);
		const partnerNode = [...places].find(([{name}]) => guest.togetherWith.includes(name))?.[1];
		const [target] = openNodes(assessment)
			.filter(
				node =>
					(partnerNode ?? node) === node &&
					reachableHosts(guest).includes(node) &&
					start.surviving.users.get(guest.storage)?.has(node) !== false &&
					free(node) >= guest.memoryBytes &&
					isAllowedByRules(network, guest, node),
			)
			.sort((a, b) => free(b) - free(a) || naturalOrder(a, b));
		if (target !== undefined) {
			places.set(guest, target);
		}
	}
	return places;
}

/** The guests that are shut down for their local disks alone. Proxmox VE can copy those during a migration (pve-docs, qm.adoc). */
export function copyableGuests(assessment: StopAssessment): readonly Guest[] {
	const {start, network, pinned} = assessment;
	const suits = (guest: Guest, node: DeviceId): boolean =>
		isAllowedByRules(network, guest, node) &&
		(migrationTarget(start.live, guest.name, node)?.refusal ?? null) === null;
	return pinned.filter(
		guest =>
			guest.storage === 'local' &&
			isProxmoxNode(network, guest.server) &&
			start.live?.unmovable.has(guest.name) !== true &&
			openNodes(assessment).some(node => suits(guest, node)),
	);
}
