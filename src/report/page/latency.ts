/** The round trips that the probes saw, and how far injected faults raised those. */
import {rampRoundTrips, rampSteps} from '../../judge/checks/latency/_ramps.ts';
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {slowestUnderLoad} from '../../judge/checks/latency/_loaded.ts';
import {linksInUse} from '../../model/workload/traffic/round-trips.ts';
import {latencyDrawing} from '../drawing/latency.ts';
import {faultedRows, healthyRows} from '../latency.ts';
import {type Markup, markup} from '../markup.ts';
import {EVIDENCE_MEANINGS, latencyText} from '../words.ts';
import {drawing, section} from '../document/blocks.ts';
import type {Section} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {listedLines} from '../../model/network/default-limit.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';

/** The most measurements under faults to show. `samples.csv` has all of them. */
const INJECTED_MAX = 4;

/** A forecast that exceeds a run by more than this needs a word. */
const NOTICEABLE_FACTOR = 1.2;

const MIXED =
	'Each row says whether it is simulated or from the lab, which emulates the design’s cables and measures no hardware.';

const CIRCLES =
	'Circles: the median on each link at each step of a fault, or what its delay gives where probes timed out.';

/** A run under load can show far less than the answer, which is the worst case of the forecast. */
function loadedNote({network, runs, result}: ReportInput): string {
	const seenMs = slowestUnderLoad(runs, linksInUse(network))?.p99Ms ?? Infinity;
	const {typicalMs = 0} = result.answers.latency?.loaded ?? {};
	return typicalMs > NOTICEABLE_FACTOR * seenMs
		? ` The answer’s ${formatRoundTrips(typicalMs)} under load is forecast, and includes bursts and failures that a run need not show.`
		: '';
}

export const latencySection = (input: ReportInput): Section => ({
	...section('Latency', drawing(probesFigure(input))),
	id: 'latency',
});

function probesFigure(input: ReportInput): Markup | null {
	const {network, runs} = input;
	const healthy = healthyRows(network, runs);
	const injected = faultedRows(runs)
		.slice(0, INJECTED_MAX)
		.map(({run, mediansMs}) => {
			const steps = rampSteps(network, [run], 'oneWayDelayMs');
			const {heldMs, brokeMs} = rampRoundTrips(steps);
			return {
				title: run.title,
				evidence: run.evidence,
				mediansMs:
					heldMs === null || mediansMs.includes(heldMs) ? mediansMs : [...mediansMs, heldMs],
				brokeMs,
				hasBroken: steps.some(({broke}) => broke),
			};
		});
	if (healthy.length + injected.length === 0) {
		return null;
	}
	const required = listedLines(network.requirements)
		.filter(({metric, relation}) => metric === 'rtt' && relation.startsWith('<'))
		.map(({value: ms, statistic, relation}) => ({
			ms,
			text: `required: ${statistic} ${relation} ${latencyText(ms)}`,
		}));
	const limits = required.some(({ms}) => ms === TARGET_RTT_MS)
		? required
		: [...required, {ms: TARGET_RTT_MS, text: `target: ${latencyText(TARGET_RTT_MS)}`}];
	const [evidence = 'simulated', other] = new Set(
		[...healthy, ...injected].map(row => row.evidence),
	);
	const isMixed = other !== undefined;
	return markup`<figure tabindex="0" role="group" aria-label="Round trips">${latencyDrawing({healthy, injected, limits, isMixed})}</figure>
<p class="aside">Round trips on a logarithmic scale. Dot: p99, on a line from minimum to maximum.${injected.length === 0 ? '' : ` ${CIRCLES}${loadedNote(input)}`} ${isMixed ? MIXED : EVIDENCE_MEANINGS[evidence]}</p>`;
}
