/** The storage's round trips, and the limits on them. */
import {memoize} from '../../core/memoize.ts';
import {budgetOf} from '../../model/network/delays/budget.ts';
import type {Network, Requirement} from '../../model/network/network.types.ts';
import type {StoragePath} from '../../model/network/queries/storage-paths.ts';
import {isRttGate} from '../../model/network/rtt-gate.ts';
import {storagePaths} from '../../model/workload/storage-paths.ts';
import {requirementsFor} from './_requirements.ts';
import type {PairBudget} from './latency/_ranges.ts';

export const USUAL_STORAGE_LIMIT: Requirement = {
	metric: 'storage-rtt',
	statistic: 'p99',
	relation: '<=',
	value: 10,
	text: 'storage-rtt: p99 <= 10ms',
	origin: 'other-platform',
	source:
		'Red Hat OpenShift Data Foundation, stretch clusters: at most 10 ms of round trip between zones with data.',
};

/** The owner's lines, or else the usual limit. Without corosync, `--max-rtt` holds for the storage too. The lowest comes first. */
export function storageLimits(network: Network): readonly Requirement[] {
	const own = requirementsFor(network, 'storage-rtt');
	const gates = network.cluster === null ? network.requirements.lines.filter(isRttGate) : [];
	return [...gates, ...(own.length > 0 ? own : [USUAL_STORAGE_LIMIT])].sort(
		(a, b) => a.value - b.value,
	);
}

/** The ranges of those paths that a write waits for. */
export const awaitedBudgets = (
	network: Network,
	ways: readonly StoragePath[],
): readonly PairBudget[] =>
	ways
		.filter(({isAsynchronous}) => isAsynchronous !== true)
		.map(way => ({...way, ...budgetOf(network, way.path)}));

export const storageBudgets = memoize((network: Network) =>
	awaitedBudgets(network, storagePaths(network)),
);
