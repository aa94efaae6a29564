/** Each flow takes two processes, and Ceph on 32 nodes has 992 flows. A few of each sender's fill the same queues. */
import {groupBy} from '../../../core/group-by.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {activeFlows} from '../../interface/effective.ts';
import type {Flow} from '../../../model/network/traffic.types.ts';

const FLOWS_MAX = 48;

/** The active flows that the lab runs. Limits add up, so every flow that has one is among them. */
export function chosenFlows(active: readonly Effect[]): readonly Flow[] {
	const flows = activeFlows(active);
	const unlimited = flows.filter(({limitBps}) => limitBps === null);
	if (unlimited.length <= FLOWS_MAX) {
		return flows;
	}
	const bySender = [...groupBy(unlimited, ({from}) => from.device).values()];
	const countEach = Math.max(2, Math.floor(FLOWS_MAX / bySender.length));
	// Each sender begins one receiver further on, and spaces its flows evenly, so that all receivers get their part.
	const chosen = new Set(
		bySender.flatMap((sent, sender) =>
			Array.from(
				{length: countEach},
				(_, index) => sent[(sender + Math.floor((index * sent.length) / countEach)) % sent.length],
			),
		),
	);
	return flows.filter(flow => flow.limitBps !== null || chosen.has(flow));
}
