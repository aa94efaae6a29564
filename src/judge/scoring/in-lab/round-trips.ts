/** What the lab's line on round trips says besides a verdict. */
import {maxOf} from '../../../core/lists.ts';
import {formatBytes} from '../../../core/quantity-text.ts';
import type {RttPair} from '../../../engines/interface/probe.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {spansTarget} from '../../../model/network/two-ms.ts';
import {listTrafficLoads} from '../../../model/workload/traffic/loads.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import {idlePairs} from '../../checks/latency/_latency.ts';
import {
	slowestUnderLoad,
	slowestWithoutFailure,
	unlessHostWasBusy,
} from '../../checks/latency/_loaded.ts';
import type {Answers} from '../answers/schema.ts';
import {millisecondsText} from './seen.ts';

/**
 * The lab emulates the design's delays, so where those are open, its round trips only read back a guess. This then says what the lab's own
 * software added. It returns `null` where the answer on latency has a verdict.
 */
export function describeWithoutVerdict(
	network: Network,
	run: ScenarioRun,
	{latency: answer}: Answers = {},
): string | null {
	const isOpen =
		answer !== undefined &&
		((answer.idle !== null && spansTarget(answer.idle)) ||
			(answer.state === 'unknown' && answer.belowTarget !== 'no'));
	const pairs = idlePairs({network, runs: [run]}).map(({pair}) => pair);
	if (!isOpen || pairs.every(({received}) => received === 0)) {
		return null;
	}
	const added = millisecondsText(maxOf(pairs.map(addedMs)));
	const parts = network.overlays.length > 0 ? 'daemons and tunnels' : 'daemons and switches';
	return `No verdict: the lab only emulates the design’s delays. Its ${parts} added up to ${added} to them.`;
}

const addedMs = ({slowMotion, labMsMax = 0}: RttPair): number =>
	slowMotion === undefined ? labMsMax : slowMotion.labMs + (slowMotion.beyondCables?.p50Ms ?? 0);

/** Gives the lab's round trips under the design's traffic, with the buffer that they depend on. It returns `null` if the lab has none. */
export function describeUnderLoad(network: Network, run: ScenarioRun | undefined): string | null {
	const runs = run?.status === 'completed' ? [run] : [];
	const measured = slowestUnderLoad(runs, linksInUse(network));
	if (measured === null) {
		return null;
	}
	if (unlessHostWasBusy(network, measured) === null) {
		return 'Under load, the host was too busy to time them.';
	}
	const [fullest] = slowestWithoutFailure(network, listTrafficLoads(network))?.queues ?? [];
	const buffer = fullest ? `, assuming a buffer of ${formatBytes(fullest.queueBytes)}` : '';
	return `Under load, 99 % took at most ${millisecondsText(measured.p99Ms)}${buffer}.`;
}
