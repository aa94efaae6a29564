import {capital} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {certainMs} from '../../../model/network/delays/budget.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import type {StoragePath} from '../../../model/network/queries/storage-paths.ts';
import {isRttGate, isOwnersLimit} from '../../../model/network/rtt-gate.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {failed, notApplicable, passed, unknown} from '../_outcome.ts';
import {isMet, formatRequirementLimit} from '../_requirements.ts';
import {storageLimits, USUAL_STORAGE_LIMIT} from '../_storage-limit.ts';
import {roundedMs, SLOW_REPLIES_ADVICE} from '../_words.ts';
import {describeHowToMeasure, highEndMs, leavesOpen} from '../latency/_ranges.ts';
import {storageBudgets, judgedRttMs, type PairBudget} from '../latency/_round-trips.ts';
import {storageIsKnown} from '../_premises.ts';
import {listSlowPaths} from '../_costs.ts';
import {maxBy} from 'es-toolkit/array';
import {limitAboveMs, offer} from '../_acceptance.ts';
import {maxOf} from '../../../core/lists.ts';

const TEXT = {
	rtt: ({title, from, to, rttMs}: TimedPath, limit: string) =>
		`${capital(title)} has a round trip of ${formatDurationMs(rttMs)} between ${from.device} and ${to.device}; required: ${limit}.`,
};

export const storageLatency: Check = {
	id: 'storage-latency',
	titles: {
		pass: 'Idle round trips of the storage are within the limit',
		fail: 'Storage replicas are too far apart',
	},
	category: 'storage',
	source: `Ceph and Gluster answer a write when every copy has it. ${USUAL_STORAGE_LIMIT.source}`,
	gate: true,
	premises: [storageIsKnown],
	figures: {rttMs: 'time'},
	costs: network => listSlowPaths(storageBudgets(network), storageLimits(network), judgedRttMs),
	judge({network}) {
		const outcomes = storageLimits(network).flatMap(limit => {
			const slowest = slowestPair(network, limit);
			return slowest === null ? [] : judgeLimit(network, limit, slowest);
		});
		return (
			outcomes.find(({status}) => status === 'fail') ??
			outcomes[0] ??
			notApplicable('No write waits for the network.')
		);
	},
};

function judgeLimit(network: Network, limit: Requirement, slowest: TimedPath): CheckOutcome {
	const {from, to, rttMs, slowReplies} = slowest;
	const reason = TEXT.rtt(slowest, formatRequirementLimit(limit));
	const values = {rttMs, from: from.device, to: to.device};
	if (isMet(limit, rttMs)) {
		return passed(
			isRttGate(limit) ? `${reason} Its round trips under load are not modelled.` : reason,
			values,
		);
	}
	if (isRttGate(limit) && slowReplies === null && isMissOnlyEstimated(network, limit)) {
		return {
			...unknown(
				`At typical delays, the storage has a round trip of ${formatDurationMs(rttMs)}.`,
				describeHowToMeasure(network, slowest),
			),
			values,
		};
	}
	const limitMs = limitAboveMs(
		maxOf(
			storageBudgets(network).map(({typicalMs, highMs}) => highMs ?? typicalMs),
			rttMs,
		),
	);
	return failed(
		{
			reason:
				slowReplies === null
					? reason +
						` Every guest write waits that long, so one thread manages at most ${Math.floor(1000 / rttMs)} writes per second.`
					: `${reason} ${slowReplies}`,
			remedy:
				slowReplies === null
					? 'Keep all copies on servers in one data centre, and send only backups to distant sites.'
					: SLOW_REPLIES_ADVICE,
			...(isOwnersLimit(limit)
				? {acceptance: `To accept this latency, raise your limit to ${limitMs}ms.`}
				: offer({lines: [`storage-rtt: max < ${limitMs}ms`]})),
		},
		values,
	);
}

/** Whether every path keeps the limit, or may keep it at the low end of a range that the design does not state. */
const isMissOnlyEstimated = (network: Network, limit: Requirement): boolean =>
	storageBudgets(network).every(budget =>
		isMet(limit, leavesOpen(budget, limit) ? budget.lowMs : highEndMs(budget)),
	);

/** A storage path whose `rttMs` is the figure that is judged. It keeps `slowReplies` only if a ping's slow replies cause that figure. */
type TimedPath = StoragePath & PairBudget;

/** Returns the slowest path that a write waits for. A ping's figure counts wherever it is higher. */
function slowestPair(network: Network, limit: Requirement): TimedPath | null {
	const pairs = storageBudgets(network).map((budget): TimedPath => {
		const pingedMs = network.delays.pings.length === 0 ? 0 : certainMs(budget, limit.statistic);
		return {
			...budget,
			rttMs: roundedMs(Math.max(judgedRttMs(budget, limit), pingedMs)),
			slowReplies: pingedMs > 2 * budget.rttMs ? budget.slowReplies : null,
		};
	});
	return maxBy(pairs, ({rttMs}) => rttMs) ?? null;
}
