/** The numbers of guests in Proxmox VE, which decide the order in which its HA manager places them. */
import {memoize} from '../../core/memoize.ts';
import type {Guest} from '../network/workload.types.ts';

const FIRST_VMID = 100;

/** Each guest's VMID. One that states none gets the next free number in the design's order, and the runbook says so. */
export const vmidsOf = memoize((guests: readonly Guest[]): ReadonlyMap<Guest, number> => {
	const stated = new Set(guests.map(({vmid}) => vmid));
	let last = FIRST_VMID - 1;
	const nextFree = (): number => {
		do {
			last += 1;
		} while (stated.has(last));
		return last;
	};
	return new Map(guests.map(guest => [guest, guest.vmid ?? nextFree()]));
});

/** The HA manager sorts these ids as text (Manager.pm, manage), so containers come before VMs, and 1000 before 200. */
export const resourceId = (guests: readonly Guest[], guest: Guest): string =>
	`${guest.kind === 'vm' ? 'vm' : 'ct'}:${vmidsOf(guests).get(guest)}`;
