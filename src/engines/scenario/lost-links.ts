/** A cluster with two corosync links looks healthy as soon as one is back. A fault that then hits the link that is still down would do nothing. */
import type {HistoryEvent} from '../interface/history.types.ts';
import {ofKind} from '../../core/of-kind.ts';

/** Whether a corosync link that once worked is down at the end of the history. */
export function hasLostLink(history: readonly HistoryEvent[]): boolean {
	const isUp = new Map<string, boolean>();
	for (const {node, peer, link, state} of ofKind(history, 'knet-link')) {
		const key = `${node} ${peer} ${link}`;
		if (state === 'up' || isUp.has(key)) {
			isUp.set(key, state === 'up');
		}
	}
	return [...isUp.values()].includes(false);
}
