/**
 * Describes guests for the search for symmetries. A guest's behaviour (its storage, rules and users) distinguishes its node from nodes
 * without such a guest. The number and size of a node's guests do not: they are compared separately, as the node's load.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Guest} from '../workload.types.ts';

/** One record for each behaviour, with the nodes that are home to such a guest. */
export function guestKinds(guests: readonly Guest[]): readonly object[] {
	const kinds = new Map<string, {readonly behaviour: object; readonly homes: Set<DeviceId>}>();
	for (const guest of guests) {
		const behaviour = behaviourOf(guest);
		const key = JSON.stringify(behaviour);
		const kind = kinds.get(key) ?? {behaviour, homes: new Set()};
		kinds.set(key, kind);
		kind.homes.add(guest.server);
	}
	return [...kinds.values()].map(({behaviour, homes}) => ({...behaviour, devices: [...homes]}));
}

/** Returns a guest without its name, number, size and home. "Prefer the home node, then any other" counts as one rule, whichever node is home. */
function behaviourOf(guest: Guest): object {
	const {
		name,
		title,
		vmid,
		server,
		cpuCores,
		memoryBytes,
		diskBytes,
		group,
		tiers,
		users,
		...rest
	} = guest;
	const [first = [], second = [], ...further] = tiers;
	const prefersHome = first.length === 1 && first[0] === server;
	return {
		...rest,
		prefersHome,
		group: group.toSorted(),
		tiers: (prefersHome ? [[server, ...second], ...further] : tiers).map(tier => ({
			group: tier.toSorted(),
		})),
		users: users && {
			...users,
			ports: users.ports.toSorted((a, b) => (a.device < b.device ? -1 : 1)),
		},
	};
}

/** The guests that have to restart elsewhere when nodes fail: their total memory, the memory of the largest, and their number. */
export type GuestLoad = {
	readonly memoryBytes: number;
	readonly largestBytes: number;
	readonly count: number;
};

export function guestLoadOf(guests: readonly Guest[]): GuestLoad {
	return {
		memoryBytes: guests.reduce((sum, {memoryBytes}) => sum + memoryBytes, 0),
		largestBytes: guests.reduce((most, {memoryBytes}) => Math.max(most, memoryBytes), 0),
		count: guests.length,
	};
}

/** Whether the first load is at least as heavy in every respect. */
export const coversLoad = (a: GuestLoad, b: GuestLoad): boolean =>
	a.memoryBytes >= b.memoryBytes && a.largestBytes >= b.largestBytes && a.count >= b.count;

/** Sorts loads so that each comes before all lighter ones that it covers. */
export const heaviestFirst = (a: GuestLoad, b: GuestLoad): number =>
	b.memoryBytes - a.memoryBytes || b.largestBytes - a.largestBytes || b.count - a.count;
