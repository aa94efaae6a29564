/** Counts the guests that a failure takes until somebody acts. */
import {readEffect, type Row} from '../../judge/impact/index.ts';

export const countStopped = (row: Row): number => readEffect(row).guests.stopped?.count ?? 0;

/** The stopped ones, and those that users cannot reach. */
export function countLost(row: Row): number {
	const {kind, count = 0} = readEffect(row).usersOutage ?? {};
	return Math.max(countStopped(row), kind === 'too-slow' || count === 'all' ? 0 : count);
}
