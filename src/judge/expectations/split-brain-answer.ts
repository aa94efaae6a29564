/** Judges `splitBrain: none`, and words the split brains that fail a test. */
import type {ClaimAnswer} from './answer.types.ts';
import type {Covered} from './covered.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {clip, longestMsOf, overlapsSpan} from '../../engines/interface/spans.ts';
import {describeDivergence, describeTwoQuorums} from '../../engines/readings/split-words.ts';
import {formatDurationMs} from '../../core/units.ts';
import {formatNameList, guestsText} from '../../engines/readings/words.ts';
import {idsOf, inState, spanOf} from '../../outcome/disruptions.ts';
import {isFaultStart} from '../../engines/interface/events.ts';
import {isFencedFirst} from '../../model/network/queries/fencing.ts';
import {minOf} from '../../core/lists.ts';
import {orderedEvents} from './positions.ts';
import {readSplitBrains} from '../../outcome/history/lasting-harm.ts';
import {readDisruptions} from '../../outcome/history/read.ts';
import {type Span, runTimeline} from '../../engines/interface/timeline.ts';
import {splitBrainSpans} from '../../engines/interface/quorum-time.ts';

/** A split brain may show late, so the faults so far are watched until the next one begins. */
export function judgeSplitBrainClaim({
	network,
	run,
	watched,
	end,
}: Pick<Covered, 'network' | 'run' | 'watched' | 'end'>): ClaimAnswer {
	const next = orderedEvents(run).find(
		event => isFaultStart(event) && event.seq > end.seq && event.atMs >= end.atMs,
	);
	const within = {fromMs: watched.fromMs, toMs: next?.atMs ?? Infinity};
	const found = readSplitBrains(network, run).filter(entry =>
		overlapsSpan([spanOf(entry)], within),
	);
	if (found.length > 0) {
		return failForSplitBrains(network, run, found);
	}
	return {status: 'pass', found: describeNoSplitBrain(network, run, within)};
}

/** Names what only looks like a split brain, because the screen shows it beside the pass. */
function describeNoSplitBrain(network: Network, run: ScenarioRun, within: Span): string {
	const overlapMs = longestMsOf(clip(splitBrainSpans(runTimeline(network, run)), within));
	if (overlapMs >= HARM_MS.outage) {
		return `both sides had quorum for ${formatDurationMs(overlapMs)}, but Pacemaker starts nothing until it has fenced one`;
	}
	const unheard = inState(readDisruptions(network, run), 'held-twice').filter(entry =>
		overlapsSpan([spanOf(entry)], within),
	);
	return unheard.length === 0
		? 'there was no split brain'
		: `two servers held ${formatNameList(idsOf(unheard))}, but one was cut off, so nobody heard both`;
}

/** Sums up the split brains of a run, with one clause for each kind. */
export function failForSplitBrains(
	network: Network,
	run: ScenarioRun,
	found: readonly Disruption[],
) {
	const [guests, addresses] = [
		idsOf(inState(found, 'runs-twice')),
		idsOf(inState(found, 'held-twice')),
	];
	const clauses = [
		describeTwoQuorums(network, run, inState(found, 'split-brain').map(spanOf)),
		guests.length === 0 ? null : `${guestsText(network, guests)} ran on two nodes at once`,
		describeDivergence(idsOf(inState(found, 'diverged'))),
		addresses.length === 0 ? null : `two servers held ${formatNameList(addresses)} at once`,
	];
	return {
		status: 'fail',
		found: clauses.filter(clause => clause !== null).join('; '),
		failedAtMs: minOf(found.map(({fromMs}) => fromMs)),
		isCertain: found.some(entry => isCertainSplitBrain(network, entry)),
	} as const;
}

/** Whether no timer could have prevented it, so that a busy host is no excuse. */
export const isCertainSplitBrain = ({cluster}: Network, {state}: Disruption): boolean =>
	state === 'diverged' ||
	(state === 'split-brain' && cluster?.qdevice === null && !isFencedFirst(cluster));
