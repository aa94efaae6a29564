/** How fast migrations to known targets run. As in `jobs.ts`, nothing else uses their cables, and they spread evenly over a bond. */
import {minOf} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../network/network.types.ts';
import {NOTHING_REMOVED, type Removal} from '../../network/queries/removal.ts';
import type {StackEnd} from '../../network/workload.types.ts';
import {type FlowEnds, lanesOf, type RouteChannel} from './channels.ts';
import {migratedBytes} from './jobs.ts';
import {migrationDataPairs, type GuestMove} from './networks.ts';

/** Returns the rate of each of some migrations that run at once. It is infinite if no cable states a rate and no limit is set. */
export function migrationRatesBps(
	network: Network,
	moves: readonly GuestMove[],
	removal: Removal,
): readonly number[] {
	const routes = moves.map(move => {
		const left = routesOf(network, move, removal);
		return left.length > 0 ? left : routesOf(network, move, NOTHING_REMOVED);
	});
	const users = new Map<RouteChannel, number>();
	for (const lanes of routes) {
		for (const channel of lanes.flat()) {
			users.set(channel, (users.get(channel) ?? 0) + 1 / lanes.length);
		}
	}
	const shareBps = (channel: RouteChannel): number =>
		(channel.rateBps ?? Infinity) / Math.max(1, users.get(channel) ?? 0);
	const limitBps = network.traffic.migration.limitBps ?? Infinity;
	return routes.map(lanes => minOf([limitBps, ...lanes.flat().map(shareBps)]));
}

/** Returns the time until all these migrations are done, with as many at once as the design allows. */
export function migrationsMs(
	network: Network,
	moves: readonly GuestMove[],
	removal: Removal,
): number {
	let queue = moves.map(move => ({...move, bits: 8 * migratedBytes(move.guest)}));
	let seconds = 0;
	while (queue.length > 0) {
		const running = queue.slice(0, network.traffic.migrationsAtOnce);
		const ratesBps = migrationRatesBps(network, running, removal);
		const neededS = running.map(({bits}, index) => bits / (ratesBps[index] ?? Infinity));
		const stepS = minOf(neededS);
		seconds += stepS;
		queue = queue.flatMap((move, index) => {
			const ownS = neededS[index] ?? Infinity;
			return ownS === stepS ? [] : {...move, bits: move.bits * (1 - stepS / ownS)};
		});
	}
	return 1000 * seconds;
}

/** The channels that a migration crosses, once for each choice of the bonds. */
function routesOf(
	network: Network,
	move: GuestMove,
	removal: Removal,
): readonly (readonly RouteChannel[])[] {
	const [pair] = migrationDataPairs(network, move);
	const routes = pair
		? lanesOf(network, removal).map(lane => lane(flowEnds(pair[0])(pair[1])))
		: [];
	return routes.filter(route => route !== null).map(({channels}) => channels);
}

/** A lane remembers its routes by this object. */
const flowEnds = memoize((from: StackEnd) =>
	memoize((to: StackEnd): FlowEnds => ({from, to, address: to.address})),
);
