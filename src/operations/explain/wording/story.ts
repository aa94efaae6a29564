/** Describes one outage from its cause to its damage, or the trouble in logs that show no outage. */
import {uniq, uniqBy} from 'es-toolkit/array';
import {bug} from '../../../core/errors.ts';
import {type Absence, failedReturnMs} from '../timeline/absences.ts';
import {describeEventChain} from './chain.ts';
import type {ChainStep, OutageStory} from '../explanation.types.ts';
import type {OutageFacts} from './outage-facts.types.ts';
import {type CauseRanking, rankCauses} from '../weighing/first-cause.ts';
import {describeOutageLosses} from './lost.ts';
import {listPreventionAdvice} from './next-time.ts';
import type {Observation} from '../reading/observation.types.ts';
import {type ReconstructedCluster, type Onset, findOnset} from '../timeline/onset.ts';
import type {Outage} from '../timeline/outages.ts';
import {findCauseRemedies} from './remedies.ts';
import type {Suspicion} from '../weighing/suspicion.types.ts';
import {stepOf, stepAt} from './describe.ts';
import {indexAt, itemsBetween} from '../reading/time-search.ts';
import {findLoggedTrouble} from '../weighing/trouble.ts';
import {weighSuspicions} from '../weighing/weigh.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {fenceAgentError} from './fencing.ts';
import {portTroubles} from './ports.ts';
import {byTime} from '../reading/lines.ts';
import {incidentStory} from './story-parts.ts';

type Diagnosis = CauseRanking & {readonly onset: Onset};

export function outageStory(
	outage: Outage,
	state: ReconstructedCluster,
	suspicions: readonly Suspicion[],
): OutageStory {
	const {losses, fromMs, toMs, nobodySinceMs} = outage;
	// No node is lost in a split brain, but every running node is cut off from some other.
	const sides: readonly Absence[] = state.log.members.map(({name}) => ({
		node: name,
		fromMs,
		toMs,
		status: 'no-quorum',
		isBack: false,
		isPlanned: false,
		isFailedReturn: false,
	}));
	const diagnosisOf = (loss: Absence): Diagnosis =>
		diagnose(loss, suspicions, sides.includes(loss) ? {...state, absences: sides} : state);
	const firstLoss =
		losses[0]?.fromMs === fromMs ? losses[0] : (sides[0] ?? bug('An outage has a node.'));
	// A brief drop-out may open an outage whose real damage has a cause of its own.
	const decisive =
		losses.find(loss => loss.fromMs === nobodySinceMs) ??
		losses.reduce((a, b) => (b.toMs - b.fromMs > a.toMs - a.fromMs ? b : a), firstLoss);
	const early = diagnosisOf(firstLoss);
	const late =
		decisive.fromMs - firstLoss.fromMs > state.log.detectionMs ? diagnosisOf(decisive) : early;
	const isNamed = ({first}: Diagnosis): boolean => (first?.cause ?? null) !== null;
	const main =
		isNamed(late) && (firstLoss.toMs <= decisive.fromMs || !isNamed(early)) ? late : early;
	const failedReturns = losses.slice(0, 20).flatMap(loss => {
		const sinceMs = loss.isFailedReturn ? null : failedReturnMs(loss, state.log);
		return sinceMs === null ? [] : [diagnosisOf({...loss, fromMs: sinceMs, isFailedReturn: true})];
	});
	// The other causes that were found become steps of the chain.
	const further = [early, late, ...failedReturns].filter(
		candidate => isNamed(candidate) && candidate.first?.quote !== main.first?.quote,
	);
	const facts = factsOf(outage, main, state);
	const story = storyOf(facts, main, describeOutageLosses(facts));
	const causes = further.flatMap(({first}) => first ?? []);
	const steps = uniqBy(causes, ({quote}) => quote).map(first => stepAt(first, first.text));
	return {
		...story,
		// Failed fencing is reported as a loss, and not as a possible cause.
		runnersUp: story.runnersUp.filter(({cause}) => cause !== 'fence-failed'),
		chain: [...story.chain, ...steps].sort(byTime),
		nextTime: uniq([
			...story.nextTime,
			...further.flatMap(({first}) => findCauseRemedies(first, facts)),
		]),
	};
}

function diagnose(
	loss: Absence,
	suspicions: readonly Suspicion[],
	state: ReconstructedCluster,
): Diagnosis {
	const {log} = state;
	const onset = findOnset(loss, state);
	const weighed = weighSuspicions(suspicions, {onset, loss, log, absences: state.absences});
	const atLoss = log.between(loss.fromMs - 1000, loss.fromMs + 1000);
	// An error that no rule knows, just before all else, is the best lead there is.
	const beginMs = onset.symptoms[0]?.atMs ?? loss.fromMs;
	const sign =
		itemsBetween(log.ofKind('unknown-error'), beginMs - log.detectionMs, beginMs)[0] ??
		onset.symptoms[0] ??
		atLoss.find(({left = []}) => left.length > 0) ??
		atLoss.find(({kind}) => !NOT_IN_TIMELINE.has(kind)) ??
		atLoss[0];
	return {...rankCauses(weighed, {onset, log, sign}), onset};
}

/** Describes trouble that caused no outage, or returns `null` if the logs are quiet. */
export function troubleStory(
	state: ReconstructedCluster,
	suspicions: readonly Suspicion[],
): OutageStory | null {
	const ports = portTroubles(suspicions, state.log);
	const unrest = findLoggedTrouble(state, suspicions, ports[0]?.first);
	if (unrest === null) {
		return null;
	}
	const {sentences, onset, weighed, sign, fromMs, toMs} = unrest;

	const outage = {
		fromMs,
		toMs,
		losses: [],
		ends: [],
		nobodyMs: 0,
		nobodySinceMs: null,
		isSplit: false,
	};
	const diagnosis = {...rankCauses(weighed, {onset, log: state.log, sign}), onset};
	return storyOf(factsOf(outage, diagnosis, state), diagnosis, [
		...sentences,
		...ports.map(({text}) => text),
	]);
}

function factsOf(
	outage: Outage,
	{first, onset}: Diagnosis,
	{log, absences, timelines}: ReconstructedCluster,
): OutageFacts {
	const {fromMs, toMs, ends, losses} = outage;
	const outageLosses = new Set(losses);
	const beginMs = Math.max(Math.min(first?.atMs ?? fromMs, fromMs), fromMs - BESIDES_MS);
	return {
		...log,
		outage,
		ends,

		isRestQuorate: [...timelines.values()].some(states => {
			const since = states.slice(
				Math.max(0, indexAt(states, fromMs) - 1),
				indexAt(states, toMs + 1),
			);
			// Nothing is known about a node that first appears when the outage ends.
			const isKnown =
				(since[0]?.atMs ?? Infinity) <= Math.min(toMs - 1, fromMs + 2 * log.detectionMs);
			return isKnown && since.every(({status}) => status === 'quorate');
		}),
		during: log.between(Math.min(beginMs, onset.breakMs) - 2000, toMs + 5000),
		earlier: absences.filter(
			absence =>
				!outageLosses.has(absence) && absence.fromMs <= fromMs + 5000 && absence.toMs > fromMs,
		),
	};
}

function storyOf(
	facts: OutageFacts,
	{first, runnersUp}: Diagnosis,
	lost: readonly string[],
): OutageStory {
	const {fromMs, toMs} = facts.outage;
	const firstMs = Math.min(first?.atMs ?? fromMs, fromMs);
	const around = facts.between(firstMs - 60_000, toMs + 30_000);
	const quoted = new Set([first, ...runnersUp, fenceAgentError(facts)].map(cited => cited?.quote));
	const lines = around.filter(({kind}) => !NOT_IN_TIMELINE.has(kind));
	return incidentStory(
		facts,
		{fromMs, toMs, lines},
		{
			lost,
			first,
			runnersUp,
			chain: describeEventChain(facts).filter(
				({quote, text}) => text !== first?.text && (quote === null || quote !== first?.quote),
			),
			nextTime: uniq([...findCauseRemedies(first, facts), ...listPreventionAdvice(facts, first)]),
			besides: besidesOf(facts, firstMs).filter(({quote}) => !quoted.has(quote)),
		},
	);
}

/** How far before the first event other activity is quoted. An administrator would look back about as far. */
const BESIDES_MS = 900_000;
const ASIDE: ReadonlySet<LogEventKind> = new Set(['clock-stepped', 'backup', 'migration']);
/** Errors that no rule knows are quoted if they are this near to the damage. */
const ERRORS_MS = 120_000;

function besidesOf(facts: OutageFacts, firstMs: number): readonly ChainStep[] {
	const {between, outage} = facts;
	const firstFew = (list: readonly Observation[]): readonly Observation[] =>
		uniqBy(list, ({kind, node, what = ''}) => `${kind} ${node} ${what.slice(0, 30)}`).slice(0, 3);
	const before = between(firstMs - BESIDES_MS, outage.fromMs + 5000).filter(({kind}) =>
		ASIDE.has(kind),
	);
	const errors = between(firstMs - BESIDES_MS, outage.fromMs + ERRORS_MS)
		.filter(({kind, lastMs}) => kind === 'unknown-error' && lastMs >= firstMs - ERRORS_MS)
		.sort((a, b) => Math.abs(a.atMs - firstMs) - Math.abs(b.atMs - firstMs));
	return [...firstFew(before), ...firstFew(errors)].sort(byTime).map(line => stepOf(facts, line));
}

const NOT_IN_TIMELINE: ReadonlySet<LogEventKind> = new Set([
	'members',
	'ring-members',
	'ring-left',
	'link-chosen',
	'no-links',
	'synced',
	'went-silent',
	'log-closed',
	'address-back',
	'guest-ended',
	'guest-fenced',
]);
