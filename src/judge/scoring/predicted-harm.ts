/** Lists the scenarios that would show the harm which a failed check predicts. Such a check does not block by itself, so these scenarios have to run. */
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {findCheck} from '../checks/index.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

/** The checks whose harm each scenario shows. Where one of them fails, the default suite runs that scenario too. */
export const SHOWN_BY_SCENARIO: Readonly<Record<string, readonly CheckId[]>> = {
	'cable-silent': ['corosync-bond-mode', 'switching-vs-token', 'switching-vs-watchdog'],
};

/** The names of the scenarios in which the design's checks expect harm. */
export const predictedHarm = memoize(
	(network: Network): ReadonlySet<string> =>
		new Set(
			Object.entries(SHOWN_BY_SCENARIO).flatMap(([scenario, ids]) =>
				ids.some(id => findCheck(id)?.judge({network, runs: []}).status === 'fail') ? scenario : [],
			),
		),
);
