/** Lists the scenarios that would show the harm which a failed check predicts. Such a check does not block by itself, so these scenarios have to run. */
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {CHECKS} from '../checks/index.ts';

/** The names of the scenarios in which the design's checks expect harm. */
export const predictedHarm = memoize(
	(network: Network): ReadonlySet<string> =>
		new Set(
			CHECKS.flatMap(check =>
				check.shownBy !== undefined && check.judge({network, runs: []}).status === 'fail'
					? check.shownBy
					: [],
			),
		),
);
