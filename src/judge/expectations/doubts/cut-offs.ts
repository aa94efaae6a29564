/** What `users: reached` would have answered for each guest through a run. It shows when a run cannot tell. */
import {memoizePair} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {inTimeOrder} from '../../../engines/interface/timeline.ts';
import {stretchesOf, type TruthStretch} from '../truth.ts';

type GuestReach = {
	readonly guest: Guest;
	readonly stretches: readonly TruthStretch[];
};

export const reachInRun = memoizePair(
	(network: Network, {events}: ScenarioRun): readonly GuestReach[] => {
		const asked = network.workload.services.map(
			guest => ({guest, claim: {kind: 'users', name: guest.name, at: 'any'}}) as const,
		);
		const claims = asked.map(({claim}) => claim);
		const history = claims.length === 0 ? [] : inTimeOrder(events);
		const all = stretchesOf(network, claims, {history, countsMemory: false});
		return asked.map(({guest, claim}) => {
			// The first stretch is the time before the steps.
			return {guest, stretches: all.get(claim)?.slice(1) ?? []};
		});
	},
);
