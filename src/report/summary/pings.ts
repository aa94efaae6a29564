/** What the first screen and page 1 say about pings beside the answer on latency. */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {isLatencyUnknown} from '../../judge/scoring/answers/state-and-mark.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {asksForRoundTrip} from './steps.ts';

/** Names the pings that were used although the answer is about another pair, or returns `null` if there are none. */
export function otherPingsText({latency}: Result): string | null {
	const [first, ...others] = latency?.otherPings ?? [];
	if (latency === undefined || first === undefined) {
		return null;
	}
	const [from, to] = first.between;
	const where = from === to ? `within ${from}` : `between ${from} and ${to}`;
	const used =
		others.length === 0
			? `Your ping ${where} (usually ${formatRoundTrips(first.usualMs)}) was used`
			: `Your ${others.length + 1} pings were used`;
	return `${used}, but none covers ${latency.from} and ${latency.to}.`;
}

/** Says how to settle an unknown latency, unless something blocks or a step says it already. */
export function pingRequest(result: Result): string | null {
	const {latency, storageLatency, nextSteps, verdict} = result;
	const settling = latency?.settling ?? storageLatency?.settling;
	const isAsked = nextSteps.some(
		step => asksForRoundTrip(step) || (step.request?.question ?? step.text) === settling,
	);
	if (!isLatencyUnknown(result) || settling === undefined || isAsked || verdict === 'not-ready') {
		return null;
	}
	const pair = latency === undefined ? '' : ` between ${latency.from} and ${latency.to}`;
	return `The ${TARGET_RTT_MS} ms${pair} are not shown yet. ${settling}`;
}
