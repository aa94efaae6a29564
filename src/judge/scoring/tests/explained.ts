/** Why a test's run failed, or a container in it did, and the timeline that led there. */
import {groupBy} from '../../../core/group-by.ts';
import {capital} from '../../../core/text.ts';
import type {CommandClaim, Claim} from '../../../engines/interface/expectation.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {runTimeline} from '../../../engines/interface/timeline.ts';
import type {JudgedClaim} from '../../expectations/answer.types.ts';
import {type Symptom, eventsBefore} from '../../../engines/readings/story/cause.ts';
import type {FailedClaim} from '../../../engines/readings/story/change.types.ts';
import type {ClaimRow} from '../../expectations/claim-rows.ts';
import {
	expectsAbsence,
	isAboutGuest,
	isMomentary,
	limitsData,
} from '../../../engines/readings/claims.ts';
import {
	healthChanges,
	healthWords,
	unhealthyAt,
} from '../../../engines/readings/containers/container-health.ts';
import {
	crashesIn,
	crashTexts,
	lifeEventsIn,
	lifeWords,
	containerNameOf,
	whenWords,
} from '../../../engines/readings/containers/container-life.ts';
import {brokenWords, firstStepMs} from '../../../engines/readings/faults/fault-words.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {AssessedRun} from './assess-run.ts';
import {REQUIREMENTS_KEY, type TestResult, SPLIT_BRAIN_KEY} from './schema.ts';
import {HARM_KEY} from './run-rows.ts';
import {type KeyEvent, keyEvents} from '../../../outcome/words/key-events.ts';
import {explainSymptom} from '../../../outcome/words/test-cause.ts';
import {
	configTroubles,
	troubleWords,
} from '../../../engines/readings/measurements/config-answers.ts';
import {withStatus} from '../../../core/named-items.ts';
import {inState} from '../../../outcome/disruptions.ts';
import {maxOf, minOf} from '../../../core/lists.ts';
import {readSplitBrains} from '../../../outcome/history/lasting-harm.ts';
import {uniqBy} from 'es-toolkit/array';

type Explained = Pick<TestResult, 'cause' | 'timeline'>;

const UNEXPLAINED: Explained = {cause: null, timeline: []};

export function explainTestRun(network: Network, {run, rows, harm}: AssessedRun): Explained {
	const failures = withStatus(rows, 'fail');
	const [failed] = failures;
	if (failed !== undefined && failed.key !== HARM_KEY) {
		return explainedRows(network, run, failures);
	}
	const [worstHarm] = harm;

	if (worstHarm === undefined) {
		return UNEXPLAINED;
	}
	const trouble = findContainerTrouble(run, worstHarm.atMs);
	const isOfContainer = trouble !== undefined && worstHarm.kind === 'containers';
	if (failed === undefined && !isOfContainer) {
		return UNEXPLAINED;
	}
	const untilMs = trouble === undefined ? worstHarm.atMs : Infinity;
	return {
		cause: isOfContainer
			? containerCause(network, run, trouble)
			: causeOf(network, run, worstHarm).cause,
		timeline: timelineOf(network, run, {untilMs, failed: []}),
	};
}

/** The first crash of a container, or else one that is unhealthy at this time. */
function findContainerTrouble(run: ScenarioRun, atMs: number): KeyEvent | undefined {
	const [crash] = crashesIn(run);
	const [unhealthy] = unhealthyAt(run, atMs);
	return crash
		? {atMs: crash.atMs, text: lifeWords(crash)}
		: unhealthy && {atMs: unhealthy.atMs, text: healthWords(unhealthy)};
}

/** A failure's cause, and the time up to which the timeline has to go to show it. */
type Failure = {
	readonly cause: string | null;
	/** The part of the cause that only names the active faults. */
	readonly broken?: string | null;
	readonly untilMs: number;
};

function causeOf(network: Network, run: ScenarioRun, symptom: Symptom) {
	const sentences = (parts: readonly (string | undefined)[]): string | null =>
		parts
			.filter(Boolean)
			.map(part => `${part}.`)
			.join(' ') || null;
	const state = [
		brokenAt(network, run, symptom.atMs),
		...configTroubles(eventsBefore(run, symptom)).map(troubleWords),
	];
	return {
		cause: sentences([...state, explainSymptom(network, run, symptom)]),
		broken: sentences(state),
	};
}

const brokenAt = (network: Network, run: ScenarioRun, atMs: number): string =>
	brokenWords(
		runTimeline(network, run).faults.filter(({fromMs, toMs}) => fromMs <= atMs && atMs <= toMs),
	);

const SYMPTOMS: Partial<Record<Claim['kind'], Symptom['about']>> = {
	service: 'guests',
	downtime: 'guests',
	users: 'users',
	stall: 'storage',
	storage: 'storage',
	quorate: 'quorum',
	'without-quorum': 'quorum',
	reset: 'reset',
};

/** If the claim expected something to be down, there is no harm to explain. */
function symptomOf({asked, longestOutage}: JudgedClaim, atMs: number): Symptom {
	if (asked.kind === 'downtime' && longestOutage?.state === 'unreachable') {
		return {atMs, about: 'users', guest: longestOutage.guest};
	}
	return {
		atMs,
		about: expectsAbsence(asked) || limitsData(asked) ? undefined : SYMPTOMS[asked.kind],
		guest: isAboutGuest(asked) ? asked.name : undefined,
	};
}

const CAUSES_MAX = 3;

/** Gives the cause of each step that failed. A split brain comes first. */
function explainedRows(network: Network, run: ScenarioRun, rows: readonly ClaimRow[]): Explained {
	const isSplit = ({key}: ClaimRow): boolean => key === SPLIT_BRAIN_KEY;
	const bySteps = groupBy(
		rows.toSorted((a, b) => Number(isSplit(b)) - Number(isSplit(a))),
		({moment}) => moment,
	);
	const failures = [...bySteps].flatMap(([moment, [row]]) => {
		const failure: Failure | null = isSplit(row)
			? splitBrainFailed(network, run)
			: row.key === REQUIREMENTS_KEY
				? {cause: null, untilMs: runTimeline(network, run).repairMs}
				: claimFailed(network, run, row.worst);
		return failure === null ? [] : {...failure, label: isSplit(row) ? 'split brain' : moment};
	});
	if (failures.length === 0) {
		return UNEXPLAINED;
	}
	const causes = failures
		.flatMap(({label, cause, broken}) => (cause === null ? [] : {label, cause, broken}))
		.filter(
			({cause}, index, all) =>
				!all.slice(0, index).some(earlier => cause === earlier.cause || cause === earlier.broken),
		)
		.slice(0, CAUSES_MAX);
	const failed = rows.flatMap(failedClaimOf);
	return {
		cause:
			causes.length > 1
				? causes.map(({label, cause}) => `${capital(label)}: ${cause}`).join(' ')
				: (causes[0]?.cause ?? null),
		timeline: timelineOf(network, run, {
			untilMs: Math.max(...failures.map(({untilMs}) => untilMs), ...failed.map(({atMs}) => atMs)),
			failed,
		}),
	};
}

function failedClaimOf({worst}: ClaimRow): readonly FailedClaim[] {
	const atMs = worst?.failedAtMs ?? worst?.mark?.atMs;
	return worst === null || atMs === undefined ? [] : [{asked: worst.asked, atMs}];
}

function splitBrainFailed(network: Network, run: ScenarioRun): Failure {
	const {cluster} = network;
	const splits = readSplitBrains(network, run);
	// Diverged copies show only once the fault has ended.
	const failedAtMs = minOf(splits.map(({fromMs}) => fromMs));
	const {faults} = runTimeline(network, run);
	const endMs = Math.max(...faults.flatMap(({fromMs, toMs}) => (fromMs <= failedAtMs ? toMs : [])));
	const {broken} = causeOf(network, run, {atMs: Math.min(failedAtMs, endMs)});
	const why =
		cluster?.quorum.twoNode === true && inState(splits, 'split-brain').length > 0 ? TWO_NODE : null;
	return {
		cause: [broken, why].filter(text => text !== null).join(' ') || null,
		broken,
		untilMs: maxOf(uniqBy(splits, ({state}) => state).map(({fromMs}) => fromMs)) + HARM_MS.noticed,
	};
}

const TWO_NODE = 'With `two_node`, each node has quorum alone.';

function claimFailed(
	network: Network,
	run: ScenarioRun,
	claim: JudgedClaim | null,
): Failure | null {
	const mark = claim?.mark ?? null;
	if (claim === null || mark === null) {
		return null;
	}
	const {asked, failedAtMs = mark.atMs, measured = 0} = claim;
	const endMs = isMomentary(asked) ? mark.sinceMs + measured + 1 : 0;
	const {cause: ofFaults, broken} = causeOf(network, run, symptomOf(claim, failedAtMs));
	return {
		cause:
			asked.kind === 'command'
				? commandCause(network, run, {asked, failedAtMs, ofFaults})
				: ofFaults,
		broken,
		untilMs: Math.max(mark.atMs, endMs),
	};
}

type FailedCommand = {
	readonly asked: CommandClaim;
	readonly failedAtMs: number;
	readonly ofFaults: string | null;
};

/**
 * Explains a failed command. If its own container had crashed or finished, that is the cause. Otherwise other containers' troubles are named before
 * the faults.
 */
function commandCause(
	network: Network,
	run: ScenarioRun,
	{asked, failedAtMs, ofFaults}: FailedCommand,
): string | null {
	const before = lifeEventsIn(run).filter(({atMs}) => atMs <= failedAtMs);
	const last = before.findLast(event => containerNameOf(event) === containerNameOf(asked));
	if (last?.state === 'crashed' || last?.state === 'finished') {
		return containerCause(network, run, {atMs: last.atMs, text: lifeWords(last)});
	}
	const beginMs = firstStepMs(network, run);
	const crashes = before.filter(({state}) => state === 'crashed');
	const sentences = [
		...crashTexts(crashes, beginMs),
		...unhealthyAt(run, failedAtMs).map(
			event => `${healthWords(event)} ${whenWords(event.atMs, beginMs)}`,
		),
	].map(text => `${text}.`);
	if (sentences.length > 0) {
		return [...sentences, ofFaults ?? ''].join(' ').trim();
	}
	return ofFaults === null || asked.way !== 'until-met' ? ofFaults : `${ofFaults} ${NO_CRASH}`;
}

const NO_CRASH = 'No container crashed, so the service reacted wrongly, too late or not at all.';

/** Says what happened to a container, and what was broken then. */
function containerCause(network: Network, run: ScenarioRun, {atMs, text}: KeyEvent): string {
	const broken = brokenAt(network, run, atMs);
	const when = whenWords(atMs, firstStepMs(network, run));
	return `${text} ${when}, while ${broken === '' ? 'no fault was in force' : broken}.`;
}

const LIFE_LINES_MAX = 24;

/** The key events, with every change of health, and every exit and restart that no fault asked for. */
function timelineOf(
	network: Network,
	run: ScenarioRun,
	shown: Parameters<typeof keyEvents>[2],
): TestResult['timeline'] {
	const {untilMs} = shown;
	const beginMs = firstStepMs(network, run);
	const exits = lifeEventsIn(run)
		.filter(({state}) => state !== 'started' && state !== 'halted')
		.filter(({state, atMs}) => state !== 'finished' || atMs >= beginMs);
	const lines = [...exits, ...healthChanges(run)]
		.filter(({atMs}) => atMs <= untilMs)
		.sort((a, b) => a.atMs - b.atMs)
		.map(event => ({
			atMs: Math.max(0, event.atMs - beginMs),
			text:
				(event.kind === 'health' ? healthWords(event) : lifeWords(event)) +
				(event.atMs < beginMs ? ', before the first step' : ''),
		}));
	const more = lines.slice(LIFE_LINES_MAX, LIFE_LINES_MAX + 1).map(({atMs}) => ({
		atMs,
		text: `${lines.length - LIFE_LINES_MAX} more changes of containers, which the logs mark`,
	}));
	return [...lines.slice(0, LIFE_LINES_MAX), ...more, ...keyEvents(network, run, shown)].sort(
		(a, b) => a.atMs - b.atMs,
	);
}
