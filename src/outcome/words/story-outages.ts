/** What a run's story says of guests, addresses and storage. */
import {groupBy} from '../../core/group-by.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {mergeSpans} from '../../engines/interface/spans.ts';
import {runTimeline, type Span} from '../../engines/interface/timeline.ts';
import {hasUnseenPause} from '../../engines/readings/ceph/blind-spots.ts';
import type {Network} from '../../model/network/network.types.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import {disruptionsOf, idsOf, isLasting, isRestart, topicOf} from '../disruptions.ts';
import {readOutcome} from '../history/read.ts';
import type {Reading} from '../history/reading.ts';
import type {Disruption} from '../outcome.types.ts';
import {describeState, type Group, nameSubjects} from './disruption.ts';
import {describePeak} from './harm.ts';
import {lengthText} from '../../engines/readings/words.ts';
import {ENDING_WORDS, type Ending, endingOf} from './test-harm.ts';

/** What is told of one subject. `longestMs` is the length in this run, without the slowest timing. */
type OutagePhrase = {
	readonly entry: Disruption;
	readonly words: string;
	readonly longestMs: number;
};

/** Returns a short phrase each for what ran twice, what was down when the steps had ended, what had come back by then, and what only stalled. */
export function describeRunOutages(
	network: Network,
	run: ScenarioRun,
	steps: Span,
): readonly string[] {
	const outcome = readOutcome(network, run, steps);
	const entries = outcome.disruptions
		.filter(({subject}) => !['node', 'cluster'].includes(subject))
		.filter(({state}) => state !== 'diverged' && state !== 'failed')
		.sort((a, b) => rankOf(a) - rankOf(b) || lengthOf(b) - lengthOf(a))
		.flatMap(entry => entry.ids.map(id => ({...entry, ids: [id]})));
	// Where no client writes, not even an election of the monitors shows how long guests wait.
	const isUntimed =
		hasUnseenPause(network, run, steps) && !idsOf(entries.filter(isLasting)).includes('ceph');
	const waitsForCeph = ({state, ids: [id = '']}: Disruption): boolean =>
		['paused', 'stalled'].includes(state) && (guestNamed(network, id)?.storage ?? id) === 'ceph';
	// Each subject is told once. What runs twice is told a second time.
	const bySubject = groupBy(entries, entry => [entry.subject, entry.ids, isTwice(entry)].join());
	const told = [...bySubject.values()]
		.filter(([worst]) => !isUntimed || isLasting(worst) || !waitsForCeph(worst))
		.map(own => tell({network, run, within: steps}, own));
	const phrases = [...groupBy(told, ({entry, words}) => entry.subject + words).values()].map(
		alike => {
			const [{entry, words}] = alike;
			const who = nameSubjects(network, entry.subject, idsOf(alike.map(own => own.entry)));
			return `${who} ${words.replace(LENGTH, lengthText(alike))}`;
		},
	);
	return [
		...describePeak(network, outcome),
		...phrases,
		...(isUntimed ? ['Ceph and its guests stalled for an unknown time'] : []),
	];
}

/** It stands for the length in words that several subjects share. */
const LENGTH = '{length}';

const isTwice = ({state}: Disruption): boolean => state === 'runs-twice' || state === 'held-twice';

const lengthOf = ({fromMs, toMs}: Disruption): number => (toMs ?? fromMs) - fromMs;

/** The gravest comes first. */
function rankOf(entry: Disruption): number {
	const {state} = entry;
	const lasts = isLasting(entry);
	const tests = [isTwice(entry), lasts && state === 'read-only', lasts && state !== 'unreachable'];
	return [...tests, lasts, isRestart(entry), true].indexOf(true);
}

function tell(reading: Reading, own: Group): OutagePhrase {
	const {network, run, within} = reading;
	const [entry] = own;
	const state = describeState(network, entry);
	// The story tells of the faults and the resets, but nothing else in it shows a full node.
	const why = entry.cause.kind === 'no-memory' ? ' (too little memory)' : '';
	if (isLasting(entry)) {
		const ending = ENDING_WORDS[findEnding(reading, entry)];
		return {entry, words: `${state} ${ending}${why}`, longestMs: 0};
	}
	// A guest on a node that is cut off runs on until the reset, so its users have waited since the fault.
	const faultMs = runTimeline(network, run)
		.faults.map(({fromMs}) => Math.round(fromMs - within.fromMs))
		.findLast(atMs => atMs <= entry.fromMs);
	if (!isRestart(entry) || faultMs === undefined) {
		return {entry, words: `${state} for ${LENGTH}${why}`, longestMs: lengthOf(entry)};
	}
	// It is back only once its users reach it, which may wait for its address or its gateway.
	const outages = mergeSpans(own.map(({fromMs, toMs}) => ({fromMs, toMs: toMs ?? Infinity})));
	const backMs = outages.findLast(({fromMs}) => fromMs <= entry.fromMs)?.toMs ?? 0;
	return {entry, words: `back ${LENGTH} after the fault`, longestMs: backMs - faultMs};
}

/** Says whether the repair has ended what lasted to the end of the steps. The steps may have repaired everything themselves. */
export function findEnding({network, run, within}: Reading, entry: Disruption): Ending {
	const {faults, toMs} = runTimeline(network, run);
	const isRepaired = faults.length > 0 && faults.every(fault => fault.toMs < within.toMs);
	const whole = readOutcome(network, run, {fromMs: within.fromMs, toMs}).disruptions;
	const own = disruptionsOf(whole, topicOf(entry), entry.ids[0] ?? '');
	const isLeft = toMs > within.toMs ? own.some(isLasting) : isRepaired && run.endedEarly !== true;
	return endingOf(network, run, isLeft);
}
