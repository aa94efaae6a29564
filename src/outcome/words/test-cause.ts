/** Says which first consequence of its faults led to a test's symptom. */
import type {Network} from '../../model/network/network.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {type Symptom, explainByEvents, explainByFence} from '../../engines/readings/story/cause.ts';
import {firstStepMs} from '../../engines/readings/faults/fault-words.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import {minOf} from '../../core/lists.ts';
import {readOutcome, readDisruptions} from '../history/read.ts';
import {failureOfFaults} from '../catalogue/of-faults.ts';
import {forecastFailures} from '../forecast/forecast.ts';
import {mergeOutcomes} from '../merge.ts';
import {
	NO_OUTCOME,
	coversMoment,
	onlyFor,
	idsOf,
	isRestart,
	hasState,
	topicOf,
	disruptionsOf,
	spanOf,
} from '../disruptions.ts';
import type {Disruption, Topic} from '../outcome.types.ts';
import {worstFirst, needsRepair} from '../severity.ts';
import {isLeftWithNode} from '../causes.ts';
import {describeDisruption} from './disruption.ts';
import {guestsText, nodesText} from '../../engines/readings/words.ts';
import {oneOrMany} from '../../core/text.ts';
import {lastsTo, touching} from '../../engines/interface/spans.ts';
import {resetterOf, restartedGuests} from '../../model/network/queries/moved-guests.ts';
import {difference} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {explainCause} from './cause-text.ts';
import {readUnusable} from '../history/unusable.ts';

/** The part of an outcome that shows each kind of symptom. */
const TOPICS: Readonly<Record<NonNullable<Symptom['about']>, Topic>> = {
	guests: 'guests',
	users: 'guests',
	storage: 'storage',
	quorum: 'quorum',
	reset: 'quorum',
};

export function explainSymptom(
	network: Network,
	run: ScenarioRun,
	symptom: Symptom,
): string | undefined {
	const {atMs, guest} = symptom;
	if (symptom.about === undefined) {
		return undefined;
	}
	const {begun, now} = readUpTo(network, run, atMs);
	const topic = TOPICS[symptom.about];
	// A store that only some nodes have lost shows in their guests.
	const shown = now.filter(
		entry => topicOf(entry) === topic || (topic === 'storage' && entry.state === 'paused'),
	);
	const [own] = onlyFor(shown, id => (guest ?? id) === id).toSorted(worstFirst);
	const roots = now.filter(
		entry =>
			needsRepair(entry) &&
			(entry.subject === 'store'
				? entry.cause.kind === own?.cause.kind
				: entry.subject === 'cluster' && topic !== 'storage'),
	);
	return (
		describeStates(network, roots) ??
		explainCutOff(network, run, symptom) ??
		explainByEvents(network, run, symptom) ??
		(own && explainLostNode({network, run, atMs}, own)) ??
		(topic === 'storage' ? undefined : describeResets(network, begun)) ??
		// A guest that has not started yet may only have lacked the time.
		describeStates(network, own && !isRestart(own) && own.cause.kind !== 'not-started' ? [own] : [])
	);
}

function explainCutOff(network: Network, run: ScenarioRun, {about, guest = '', atMs}: Symptom) {
	const all = about === 'users' ? [readDisruptions(network, run), readUnusable(network, run)] : [];
	const cutOff = all
		.flatMap(entries => disruptionsOf(entries, 'users', guest))
		.find(entry => touching(atMs)(spanOf(entry)));
	return (
		cutOff &&
		`Users did not reach ${guest}: ${explainCause(network, {...cutOff, ids: [guest]}, false)}`
	);
}

/** What is still disrupted at the next start or end of a fault counts as lasting, and so has its first cause. The forecast adds why. */
function readUpTo(network: Network, run: ScenarioRun, atMs: number) {
	const {faults, toMs: endMs} = runTimeline(network, run);
	const changesMs = faults.flatMap(({fromMs, toMs}) => [fromMs, toMs]).filter(ms => ms >= atMs);
	const within = {fromMs: firstStepMs(network, run), toMs: minOf(changesMs, endMs)};
	const {failure} = failureOfFaults(
		network,
		faults.filter(fault => lastsTo(fault, atMs)),
	);
	const [forecast = {failure, outcome: NO_OUTCOME}] = forecastFailures(network, [failure]) ?? [];
	const {outcome} = mergeOutcomes(network, forecast, [
		{run, lasted: true, outcome: readOutcome(network, run, within)},
	]);
	const sinceMs = Math.round(atMs - within.fromMs);
	const begun = outcome.disruptions.filter(
		({evidence, fromMs}) => evidence !== 'static' && fromMs <= sinceMs,
	);
	return {begun, now: begun.filter(entry => coversMoment(entry, sinceMs))};
}

const describeStates = (network: Network, entries: readonly Disruption[]): string | undefined =>
	entries.length === 0
		? undefined
		: `In that state, ${[...groupBy(entries, ({subject}) => subject).values()].map(([first]) => describeDisruption(network, first)).join('; ')}`;

type Moment = {readonly network: Network; readonly run: ScenarioRun; readonly atMs: number};

/** Explains guests that went down with their node. */
function explainLostNode(
	{network, run, atMs}: Moment,
	{ids, cause}: Disruption,
): string | undefined {
	if (cause.kind !== 'node-lost' && !isLeftWithNode(cause)) {
		return undefined;
	}
	const left = difference(
		ids,
		restartedGuests(network).map(({name}) => name),
	);
	if (left.length > 0) {
		return `No other node restarts ${guestsText(network, left)}, which ${oneOrMany(left, 'is', 'are')} not highly available`;
	}
	const fault = runTimeline(network, run).faults.findLast(({fromMs}) => fromMs <= atMs);
	return fault && cause.kind === 'node-lost'
		? explainByFence(run, cause.node, fault.fromMs)
		: undefined;
}

function describeResets(network: Network, begun: readonly Disruption[]): string | undefined {
	const nodes = idsOf(begun.filter(({state}) => state === 'reset'));
	const why = nodes.every(node => hasState(begun, node, 'without-quorum'))
		? ' after the loss of quorum'
		: '';
	return nodes.length === 0
		? undefined
		: `${nodesText(network, nodes)} had been reset by ${resetterOf(network)}${why}`;
}
