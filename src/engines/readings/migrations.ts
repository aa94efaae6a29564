/** Lists the migrations of a run, whether the HA manager ordered them or an admin. */
import {memoizePair} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import {migrationsMs} from '../../model/workload/traffic/migration-rates.ts';
import type {GuestMove} from '../../model/workload/traffic/networks.ts';
import {migratingGuest, removalForMigration} from '../interface/migrations.ts';
import type {ScenarioRun} from '../interface/run.types.ts';
import {inTimeOrder, runTimeline, type Span} from '../interface/timeline.ts';
import type {Effect} from '../interface/effect.types.ts';
import {listChangesByHand} from './guests-by-hand.ts';
import {ofKind} from '../../core/of-kind.ts';

export type MigrationInRun = GuestMove &
	Span & {
		/** The time that a migration by hand takes, for which the run's clock stands still. */
		readonly uncountedMs: number;
		/** No engine sent its packets, and the paths do not show whether they get through. */
		readonly isUnproven: boolean;
	};

export const listRunMigrations = memoizePair((network: Network, run: ScenarioRun) => [
	...byManager(network, run),
	...byHand(network, run),
]);

/** The effects of the faults that were active at any time of a span. */
export const effectsDuring = (network: Network, run: ScenarioRun, span: Span): readonly Effect[] =>
	runTimeline(network, run)
		.faults.filter(({fromMs, toMs}) => fromMs <= span.toMs && span.fromMs < toMs)
		.flatMap(({effects}) => effects);

function byManager(network: Network, {events}: ScenarioRun): readonly MigrationInRun[] {
	const changes = inTimeOrder(ofKind(events, 'holder')).filter(
		({of}) => migratingGuest(of) !== null,
	);
	return changes.flatMap(({of, held, node: from, movesTo: to, atMs: fromMs}, index) => {
		const guest = guestNamed(network, migratingGuest(of) ?? '');
		if (!held || guest === undefined || to === undefined) {
			return [];
		}
		const toMs = changes.find((other, place) => place > index && other.of === of)?.atMs ?? Infinity;
		return {guest, from, to, fromMs, toMs, uncountedMs: 0, isUnproven: false};
	});
}

function byHand(network: Network, run: ScenarioRun): readonly MigrationInRun[] {
	return listChangesByHand(network, run).flatMap(({event, state}) => {
		const moves = (state.moves ?? []).filter(({reach}) => reach !== 'no');
		if (moves.length === 0) {
			return [];
		}
		const span = {fromMs: event.atMs, toMs: event.atMs};
		const uncountedMs = migrationsMs(
			network,
			moves,
			removalForMigration(effectsDuring(network, run, span)),
		);
		return moves.map(({reach, ...move}) => ({
			...move,
			...span,
			uncountedMs,
			isUnproven: reach === 'unknown',
		}));
	});
}
