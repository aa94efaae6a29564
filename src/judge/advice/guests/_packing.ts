/**
 * Plans by arithmetic alone where guests run and restart, and which nodes grow, so that no failure overfills a node. It is greedy, and
 * fast enough for hundreds of tries. What it finds is only a candidate, which the HA manager's own placement has to confirm.
 */
import {maxBy, minBy, uniqBy} from 'es-toolkit/array';
import {sum, sumBy} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {reachableHosts} from '../../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {serverMemory} from '../../../model/workload/capacity.ts';
import {
	type HaGuest,
	haGuests,
	largestFirst,
	startObstacle,
} from '../../../model/workload/ha-rules.ts';
import {installedGiB, orderableGiB} from './_modules.ts';

const GIB = 2 ** 30;

/** Nobody migrates more guests than this on one piece of advice, or gives them rules. */
export const GUESTS_CHANGED_MAX = 40;

/** The nodes that fail together. */
export type Lost = readonly DeviceId[];

/** The guests that move to another home, and the nodes that get more memory, with their new size in bytes. */
export type Layout = {
	readonly moves: ReadonlyMap<Guest, DeviceId>;
	readonly sizes: ReadonlyMap<DeviceId, number>;
};

const AS_WRITTEN: Layout = {moves: new Map(), sizes: new Map()};

type Item = {
	readonly guest: Guest;
	/** The nodes on which it can start, by priority. */
	readonly tiers: readonly (readonly DeviceId[])[];
	/** The guests that stay on one node with it. */
	readonly partners: readonly string[];
	/** Whether a node rule may choose among its equal nodes. */
	readonly takesRule: boolean;
	readonly mayMove: boolean;
};

export type Packer = {
	readonly network: Network;
	readonly losses: readonly Lost[];
	/** Those with the least choice come first, and then the largest. */
	readonly items: readonly Item[];
};

export function createPacker(network: Network, losses: readonly Lost[]): Packer {
	const managed = new Map(haGuests(network).map(entry => [entry.guest, entry]));
	const items = network.workload.services
		.toSorted(largestFirst)
		.map(guest => toItem(network, guest, managed.get(guest)));
	return {
		network,
		losses,
		items: items.toSorted((a, b) => Number(a.takesRule) - Number(b.takesRule)),
	};
}

function toItem(network: Network, guest: Guest, managed: HaGuest | undefined): Item {
	const {tiers, apartFrom, togetherWith} = managed ?? guest;
	const hosts = reachableHosts(guest).filter(
		node =>
			serverMemory(network).has(node) &&
			[null, 'memory'].includes(startObstacle(network, guest, node)),
	);
	const [isAlone, hasNoRule] = [togetherWith.length === 0, guest.nodeRule === 'none'];
	const isFree = apartFrom.length === 0 && guest.memoryBytes > 0;
	const hasChoice = managed !== undefined && !guest.isFailbackOff && hosts.length > 2;
	return {
		guest,
		tiers: tiers.map(tier => tier.filter(node => hosts.includes(node))),
		partners: togetherWith,
		takesRule: isFree && hasChoice && (isAlone || hasNoRule),
		mayMove: isFree && isAlone && hasNoRule && guest.storage !== 'local' && guest.machine === null,
	};
}

/**
 * Sends each guest to the node that has the most room in the worst of its failures. The first of `rooms` is the memory left while nothing has failed.
 * `margins` is what each node has to keep free.
 */
export function pack(
	{network, losses, items}: Packer,
	{moves, sizes}: Layout,
	margins?: ReadonlyMap<DeviceId, number>,
) {
	const homeOf = (guest: Guest): DeviceId => moves.get(guest) ?? guest.server;
	const byHome = groupBy(network.workload.services, homeOf);
	const atRest = [...serverMemory(network)].map(([node, {totalBytes, reservedBytes}]) => {
		const guestBytes = sumBy(byHome.get(node) ?? [], ({memoryBytes}) => memoryBytes);
		const usedBytes = reservedBytes + guestBytes + (margins?.get(node) ?? 0);
		return [node, (sizes.get(node) ?? totalBytes) - usedBytes] as const;
	});
	const rooms = [[], ...losses].map((lost: Lost) => ({
		lost,
		free: new Map(atRest.filter(([node]) => !lost.includes(node))),
	}));
	const targets = new Map<string, DeviceId>();
	for (const {guest, tiers, partners, takesRule} of items) {
		const own = rooms.filter(
			({lost, free}) => lost.includes(homeOf(guest)) && tiers.flat().some(node => free.has(node)),
		);
		const [shared] = partners.flatMap(name => targets.get(name) ?? []);
		const target = takesRule ? (shared ?? findRoomiest(tiers, own)) : undefined;
		if (target !== undefined) {
			targets.set(guest.name, target);
		}
		for (const room of own) {
			const node = target ?? findRoomiest(tiers, [room]);
			if (node !== undefined) {
				room.free.set(node, (room.free.get(node) ?? 0) - guest.memoryBytes);
			}
		}
	}
	const lacking = rooms.flatMap(({free}) => [...free.values()].filter(bytes => bytes < 0));
	return {targets, rooms, lackingBytes: -sum(lacking)};
}

type Room = {readonly free: ReadonlyMap<DeviceId, number>};

/** Chooses within the first tier that has a node which survives all these failures. */
function findRoomiest(tiers: Item['tiers'], rooms: readonly Room[]): DeviceId | undefined {
	const freeOn = (node: DeviceId): number =>
		rooms.reduce((least, {free}) => Math.min(least, free.get(node) ?? -Infinity), Infinity);
	return maxBy(tiers.find(tier => tier.some(node => freeOn(node) > -Infinity)) ?? [], freeOn);
}

/** Returns a layout in which all guests fit, or `null`. It moves guests while that helps, and only then adds memory. */
export function findLayout(packer: Packer): Layout | null {
	const lackOf = (layout: Layout): number => pack(packer, layout).lackingBytes;
	let layout: Layout | undefined = AS_WRITTEN;
	for (let changes = 0; layout !== undefined && changes <= 2 * GUESTS_CHANGED_MAX; changes++) {
		const lackingBytes = lackOf(layout);
		if (lackingBytes === 0) {
			return withoutNeedless(layout, other => lackOf(other) === 0);
		}
		const bestOf = (options: readonly Option[]): Layout | undefined => {
			const best = maxBy(options, ({next, cost}) => (lackingBytes - lackOf(next)) / cost)?.next;
			return best && lackOf(best) < lackingBytes ? best : undefined;
		};
		const moves: readonly Option[] =
			layout.moves.size < GUESTS_CHANGED_MAX ? listMoves(packer, layout) : [];
		layout = bestOf(moves) ?? bestOf(listRaises(packer, layout));
	}
	return null;
}

type Option = {readonly next: Layout; readonly cost: number};

/** Tries a guest of each size from the worst failure's fullest or lost nodes, on the lost ones and on the emptiest before and after it. */
function listMoves(packer: Packer, layout: Layout): readonly Option[] {
	const {network, items} = packer;
	const ranked = pack(packer, layout).rooms.map(({lost, free}) => {
		const nodes = [...free].sort(([, a], [, b]) => a - b);
		return {lost, nodes: nodes.map(([node]) => node), leastBytes: nodes[0]?.[1] ?? 0};
	});
	const emptiest = ranked[0]?.nodes.slice(-2) ?? [];
	const {lost = [], nodes = []} = minBy(ranked, ({leastBytes}) => leastBytes) ?? {};
	const movable = items.filter(
		({guest, mayMove}) =>
			mayMove && !layout.moves.has(guest) && [nodes[0], ...lost].includes(guest.server),
	);
	return uniqBy(movable, ({guest}) => `${guest.server} ${guest.memoryBytes}`).flatMap(
		({guest, tiers}) =>
			tiers
				.flat()
				.filter(
					node =>
						node !== guest.server && [...emptiest, ...nodes.slice(-2), ...lost].includes(node),
				)
				.filter(node => deviceOf(network, node).site === deviceOf(network, guest.server).site)
				.map(node => ({next: {...layout, moves: new Map(layout.moves).set(guest, node)}, cost: 1})),
	);
}

/** Gives one node its next size. The smallest come first, so that they win a tie. */
const listRaises = ({network}: Packer, layout: Layout): readonly Option[] =>
	[...serverMemory(network)]
		.map(([node, {totalBytes}]) => [node, layout.sizes.get(node) ?? totalBytes] as const)
		.sort(([, a], [, b]) => a - b)
		.map(([node, bytes]) => {
			const nextBytes = orderableGiB(installedGiB(bytes) + 1) * GIB;
			const sizes = new Map(layout.sizes).set(node, nextBytes);
			return {next: {...layout, sizes}, cost: nextBytes - bytes};
		});

/** Takes back each purchase, and then each move, that the later ones have made needless. */
function withoutNeedless(layout: Layout, fits: (other: Layout) => boolean): Layout {
	const without = <Key, Value>(map: ReadonlyMap<Key, Value>, key: Key) =>
		new Map([...map].filter(([other]) => other !== key));
	const leaner = [
		...[...layout.sizes.keys()].map(node => ({...layout, sizes: without(layout.sizes, node)})),
		...[...layout.moves.keys()].map(guest => ({...layout, moves: without(layout.moves, guest)})),
	].find(fits);
	return leaner === undefined ? layout : withoutNeedless(leaner, fits);
}
