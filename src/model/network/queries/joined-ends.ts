/** Whether two daemons can talk to each other, by default while nothing has failed. */
import type {Network} from '../network.types.ts';
import type {EndPair, StackEnd} from '../workload.types.ts';
import {pathTo} from './path.ts';
import {NOTHING_REMOVED} from './removal.ts';
import {questionFrom} from './routes.ts';

export function areEndsJoined(
	network: Network,
	[end, other]: EndPair,
	removal = NOTHING_REMOVED,
): boolean {
	const reaches = (from: StackEnd, to: StackEnd): boolean =>
		pathTo(network, questionFrom(network, from, to.address), removal) !== null;
	return end.device === other.device || (reaches(end, other) && reaches(other, end));
}
