/** The guests that an admin has shut down or moved. */
import {ofKind} from '../../core/of-kind.ts';
import type {Effect} from './effect.types.ts';

/** The assumed time for a container to stop and start. */
export const CONTAINER_RESTART_MS = 10_000;

export function stoppedGuests(active: readonly Effect[]): ReadonlySet<string> {
	return new Set(active.flatMap(effect => (effect.kind === 'guests-off' ? effect.guests : [])));
}

/** The last active order to move each guest. */
export const askedMoves = (active: readonly Effect[]) =>
	new Map(
		ofKind(active, 'guests-moved').flatMap(effect =>
			effect.guests.map(name => [name, effect] as const),
		),
	);
