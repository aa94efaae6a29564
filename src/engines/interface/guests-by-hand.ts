/** The guests that an admin has shut down. */
import type {Effect} from './effect.types.ts';

export function stoppedGuests(active: readonly Effect[]): ReadonlySet<string> {
	return new Set(active.flatMap(effect => (effect.kind === 'guests-off' ? effect.guests : [])));
}
