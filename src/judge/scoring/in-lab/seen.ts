/** Reads what corosync did in the run for each of the live lab's questions. The same code reads the lab's run and the simulator's. */
import {difference} from 'es-toolkit/array';
import {maxOf} from '../../../core/lists.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {splitBrainSpans} from '../../../engines/interface/quorum-time.ts';
import {atLeast} from '../../../engines/interface/round-trip-bounds.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {clip, lengthOf, longestMsOf, mergeSpans} from '../../../engines/interface/spans.ts';
import {inTimeOrder, runTimeline, type Span} from '../../../engines/interface/timeline.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import {formatNameList, nodesText} from '../../../engines/readings/words.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {awaitsFence} from '../../../model/network/queries/fencing.ts';
import {idlePairs} from '../../checks/latency/_latency.ts';
import {isBelowTarget, TARGET_RTT_MS} from '../../../model/network/two-ms.ts';
import {cutCablesOf} from './runs.ts';
import type {LabRow} from './schema.ts';
import {describeRunOutages} from '../../../outcome/words/story-outages.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {about, disruptionsOf, idsOf, isLasting} from '../../../outcome/disruptions.ts';
import {faultsSpanOf, readOutcome} from '../../../outcome/history/read.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {readLastingSplits} from '../../../outcome/history/lasting-harm.ts';

export type LabObservation = {
	/** The first words, which name the fault or give the answer. */
	readonly lead: string;
	/** A clause on what happened. If there is a figure, it follows the clause: `every node lost quorum after` and `7 s`. */
	readonly clause: string;
	readonly ms: number | null;
	/** A sentence on what limits the figure. */
	readonly caveat?: string;
	/** The part of a round trip that the lab takes from the design, because it cannot time a tunnel. */
	readonly tunnelMs?: number;
};

type Read = (network: Network, run: ScenarioRun) => LabObservation;

export const LAB_RUN_READERS: Readonly<Record<LabRow['id'], Read>> = {
	latency,
	cut,
	multicast,
	partition,
	failure,
};

/** The number of round trips that a 99th percentile needs. */
const SAMPLES_MIN = 100;

/** The lab's figure is an upper bound. It misses the target only if the lower bound does too. */
function latency(network: Network, run: ScenarioRun): LabObservation {
	const pairs = idlePairs({network, runs: [run]});
	const [slowest] = pairs.toSorted((a, b) => (b.pair.p99Ms ?? 0) - (a.pair.p99Ms ?? 0));
	if (slowest === undefined || pairs.some(({pair}) => pair.received < SAMPLES_MIN)) {
		return {lead: 'Unknown', clause: 'too few round trips came back', ms: null};
	}
	const ms = slowest.pair.p99Ms ?? 0;
	const certainMs = maxOf(pairs.map(({pair}) => atLeast(pair).p99Ms ?? 0));
	const target = formatDurationMs(TARGET_RTT_MS);
	const notBelow = isBelowTarget(certainMs)
		? `Too close to ${target} to tell`
		: `Not below ${target}`;
	return {
		lead: isBelowTarget(ms) ? `Below ${target}` : notBelow,
		clause: '99 % took at most',
		ms,
		tunnelMs: slowest.tunnels?.tunnelMs ?? 0,
	};
}

/** Round trips are given in the target's unit, however short they are. */
export const millisecondsText = (ms: number): string =>
	ms > 0 && ms < 1 ? `${Number(ms.toPrecision(2))} ms` : formatDurationMs(ms);

/** Who had quorum just before the repair, and when it was lost and regained. */
function underFault(network: Network, run: ScenarioRun) {
	const timeline = runTimeline(network, run);
	const span = faultsSpanOf(network, run);
	const {disruptions} = readOutcome(network, run);
	const spansOf = (entries: readonly Disruption[]): readonly Span[] =>
		mergeSpans(
			entries
				.filter(({state}) => state !== 'overfilled' && state !== 'split-brain')
				.map(({fromMs, toMs}) => ({fromMs, toMs: toMs ?? lengthOf(span)})),
		);
	const nodes = memberIds(network);
	const lost = about(disruptions, 'nodes').filter(
		entry => isLasting(entry) && entry.state !== 'overfilled',
	);
	const others = idsOf(lost);
	const quorum = about(disruptions, 'quorum');
	const latest = timeline.nodes.map(({spans}) => spans.findLast(({fromMs}) => fromMs < span.toMs));
	return {
		timeline,
		span,
		quorate: difference(nodes, others),
		others,
		lostAfterMs: maxOf(
			others.map(node => spansOf(disruptionsOf(disruptions, 'nodes', node)).at(-1)?.fromMs ?? 0),
			0,
		),
		// A side that needs the QDevice's vote has no quorum until that arrives.
		regainedAfterMs: quorum.find(({state}) => state === 'without-quorum')?.toMs ?? null,
		stallMs: longestMsOf(spansOf(quorum)),
		isHealthy: others.length === 0 && latest.every(last => last?.members.length === nodes.length),
		formedAfterMs: maxOf(latest.map(last => last?.fromMs ?? span.fromMs)) - span.fromMs,
		nameNodes: (names: readonly string[]): string => nodesText(network, names),
	};
}

function cut(network: Network, run: ScenarioRun): LabObservation {
	return quorumAfter(network, run, `Without “${formatNameList(cutCablesOf(network, run))}”`);
}

/** The run behind the most severe finding. That finding may be about storage, so other outages are named too: quorum alone could read like good news. */
function failure(network: Network, run: ScenarioRun): LabObservation {
	const timeline = runTimeline(network, run);
	const outages = describeRunOutages(network, run, timeline.steps ?? timeline);
	return {
		...quorumAfter(network, run, `“${run.title}”`),
		...(outages.length > 0 && {caveat: `Also seen: ${outages.join('; ')}.`}),
	};
}

function quorumAfter(network: Network, run: ScenarioRun, lead: string): LabObservation {
	const {span, quorate, lostAfterMs, regainedAfterMs, stallMs, isHealthy, nameNodes} = underFault(
		network,
		run,
	);
	if (quorate.length === 0) {
		return {lead, clause: 'every node lost quorum after', ms: lostAfterMs};
	}
	if (readLastingSplits(network, run).length > 0) {
		return {lead, clause: 'both sides kept quorum', ms: null};
	}
	const verb = regainedAfterMs === null ? 'kept' : 'regained';
	const kept = `${isHealthy ? '' : 'only '}${nameNodes(quorate)} ${verb} quorum`;
	if (stallMs >= HARM_MS.outage) {
		return {lead, clause: `${kept}, after a pause of`, ms: stallMs};
	}
	const down = inTimeOrder(run.events).find(
		event =>
			event.kind === 'knet-link' &&
			event.state === 'down' &&
			event.atMs >= span.fromMs &&
			event.atMs < span.toMs,
	);
	return down === undefined
		? {lead, clause: kept, ms: null}
		: {
				lead,
				clause: `${kept}, and noticed ${cutCablesOf(network, run).length > 0 ? 'the cut' : 'it'} after`,
				ms: down.atMs - span.fromMs,
			};
}

function multicast(network: Network, run: ScenarioRun): LabObservation {
	const {quorate, isHealthy, formedAfterMs, nameNodes} = underFault(network, run);
	const lead = 'Blocked';
	if (!isHealthy) {
		const rest = quorate.length === 0 ? 'no node' : `only ${nameNodes(quorate)}`;
		return {lead, clause: `the cluster did not form, and ${rest} had quorum`, ms: null};
	}
	return {lead, clause: `${nameNodes(quorate)} still joined in`, ms: formedAfterMs};
}

function partition(network: Network, run: ScenarioRun): LabObservation {
	const faulted = underFault(network, run);
	const {timeline, span, others, isHealthy} = faulted;
	if (isHealthy) {
		return {lead: 'Unknown', clause: 'the cluster did not split', ms: null};
	}
	if (readLastingSplits(network, run).length > 0 || others.length === 0) {
		const lead = awaitsFence(network.cluster) ? 'Left to fencing' : 'Split brain';
		return {lead, clause: 'both sides kept quorum', ms: null};
	}
	const overlapMs = longestMsOf(clip(splitBrainSpans(timeline), span));
	const hasOverlap = overlapMs >= HARM_MS.outage;
	return {
		lead: hasOverlap ? 'No lasting split brain' : 'No split brain',
		...sides(faulted),
		...(hasOverlap && {caveat: `Both sides had quorum for ${formatDurationMs(overlapMs)}.`}),
	};
}

function sides(faulted: ReturnType<typeof underFault>): Pick<LabObservation, 'clause' | 'ms'> {
	const {quorate, others, lostAfterMs, regainedAfterMs, nameNodes} = faulted;
	if (quorate.length === 0) {
		return {clause: 'both sides lost quorum after', ms: lostAfterMs};
	}
	return regainedAfterMs === null
		? {
				clause: `${nameNodes(quorate)} kept quorum, and ${nameNodes(others)} lost it after`,
				ms: lostAfterMs,
			}
		: {
				clause: `both sides lost quorum, and only ${nameNodes(quorate)} regained it after`,
				ms: regainedAfterMs,
			};
}
