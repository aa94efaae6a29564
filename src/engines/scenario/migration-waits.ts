/** A migration can take hours without any event, so the runner's own timeouts do not count that time. */
import type {Condition, Engine} from '../interface/engine.types.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import {migratingGuest, migratingGuests} from '../interface/migrations.ts';
import type {followWorkload} from '../interface/workload-state.ts';
import type {Agenda} from './agenda.ts';

/** How often and for how long one wait is extended. Both are chosen, and end a run whose guests never come to rest. */
const EXTENSIONS_MAX = 3;
const MIGRATIONS_MS_MAX = 24 * 3_600_000;

type Outcome = 'met' | 'limit';

export type MigrationWaits = {
	readonly areDone: Condition;
	/** Repeats a wait that ran out while guests migrated, once they have arrived. */
	readonly outlast: (wait: () => Promise<Outcome>, untilMs?: number) => Promise<Outcome>;
};

export function watchMigrations(
	{history, nowMs}: Engine,
	agenda: Agenda,
	workload: ReturnType<typeof followWorkload>,
): MigrationWaits {
	const areDone: Condition = {
		title: 'every migration has ended',
		holds: events => migratingGuests(workload.read(events)).length === 0,
	};
	const outlast: MigrationWaits['outlast'] = async (wait, untilMs = Infinity) => {
		const endMs = Math.min(untilMs, nowMs() + MIGRATIONS_MS_MAX);
		for (let extensions = 0; ; extensions++) {
			const begin = history().length;
			const wasMigrating = !areDone.holds(history(), nowMs());
			const outcome = await wait();
			const hasMigrated = (): boolean => wasMigrating || history().slice(begin).some(isOfMigration);
			if (
				outcome === 'met' ||
				extensions === EXTENSIONS_MAX ||
				nowMs() >= endMs ||
				!hasMigrated()
			) {
				return outcome;
			}
			await agenda.waitFor(areDone, Math.max(0, endMs - nowMs()));
		}
	};
	return {areDone, outlast};
}

const isOfMigration = (event: HistoryEvent): boolean =>
	event.kind === 'holder' && migratingGuest(event.of) !== null;
