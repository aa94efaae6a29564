/** How a history shows the migrations of HA guests: the node that a guest leaves holds `migration:GUEST` until it has arrived or failed. */
import {memoize} from '../../core/memoize.ts';
import {removal} from '../../model/network/queries/removal.ts';
import type {Effect} from './effect.types.ts';
import type {WorkloadState} from './workload-state.ts';
import {listCutCables} from './effect-lists.ts';

const PREFIX = 'migration:';

export const migrationKey = (guest: string): string => PREFIX + guest;

/** Returns the guest whose migration a holder's resource is, or `null` for any other resource. */
export const migratingGuest = (of: string): string | null =>
	of.startsWith(PREFIX) ? of.slice(PREFIX.length) : null;

/** The topic of the note that a migration could not connect. Its values are the nodes `from` and `to`. */
export const NO_MIGRATION_PATH = 'no-migration-path';

export function migratingGuests({holders}: WorkloadState): readonly string[] {
	const guests: string[] = [];
	holders.forEach((nodes, of) => {
		const guest = nodes.size === 0 ? null : migratingGuest(of);
		if (guest !== null) {
			guests.push(guest);
		}
	});
	return guests;
}

/** The cables and devices that a migration has to get around. A node that is to shut down still sends its guests away. */
export const removalForMigration = memoize((effects: readonly Effect[]) =>
	removal({
		cables: listCutCables(effects),
		devices: effects.flatMap(effect =>
			effect.kind === 'device' && effect.action === 'kill' ? effect.device : [],
		),
	}),
);
