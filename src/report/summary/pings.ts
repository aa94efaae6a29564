/** Asks for the ping that the answer on latency lacks. */
import {isLatencyUnknown} from '../../judge/scoring/answers/state-and-mark.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {asksForRoundTrip} from './steps.ts';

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
	return `Round trips${pair} may exceed ${TARGET_RTT_MS} ms. ${settling}`;
}
