/** The guests that an admin has shut down or moved. */
import type {Effect} from './effect.types.ts';

/** The assumed time for a container to stop and start. */
export const CONTAINER_RESTART_MS = 10_000;

export function stoppedGuests(active: readonly Effect[]): ReadonlySet<string> {
	return new Set(active.flatMap(effect => (effect.kind === 'guests-off' ? effect.guests : [])));
}
