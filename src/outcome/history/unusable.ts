/** What was wrong with guests before any fault, on the run’s own clock. */
import type {Disruption} from '../outcome.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {followGuests, listReachedGuests, whyLostNow} from './paths.ts';
import {lacksPathToDisk} from '../../model/workload/storage-gaps.ts';
import {memoizePair} from '../../core/memoize.ts';
import {partition} from 'es-toolkit/array';
import {timesOf, wholeRun} from './reading.ts';
import {unreachable} from '../forecast/users.ts';

/**
 * Lists the guests that never start, and the times in which users did not reach a guest that they never had. No fault is to blame for that, so
 * an outcome leaves it out, but no expectation may pass on it.
 */
export const readUnusable = memoizePair(
	(network: Network, run: ScenarioRun): readonly Disruption[] => {
		const reading = wholeRun(network, run);
		const reached = listReachedGuests(reading);
		const [diskless, unreached] = partition(
			network.workload.services.filter(({name}) => !reached.has(name)),
			guest => lacksPathToDisk(network, guest, guest.server),
		);
		const cutOffsOf = followGuests(reading, unreached, whyLostNow);
		return [
			...diskless.map(({name, storage}): Disruption => ({
				subject: 'guest',
				ids: [name],
				state: 'down',
				...timesOf(reading, reading.within),
				cause: {kind: 'no-disk-path', store: storage},
			})),
			...unreached.flatMap(guest =>
				cutOffsOf(guest).map(({found, ...span}) => ({
					...unreachable(guest, found),
					...timesOf(reading, span),
				})),
			),
		];
	},
);
