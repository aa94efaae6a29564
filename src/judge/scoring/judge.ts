/** Runs every check, and derives the verdict from the network and the histories. */
import {difference} from 'es-toolkit/array';
import type {Network} from '../../model/network/network.types.ts';
import {listUsedAssumptions} from '../assumptions/index.ts';
import type {Check, CheckInput} from '../checks/check.types.ts';
import {listed} from '../../core/text.ts';
import {findFailedStart} from './findings/not-up.ts';
import {FORM_FIRST, withRemedy, askForRun} from '../checks/_outcome.ts';
import {CHECKS} from '../checks/index.ts';
import {decideAnswers} from './answers/decide.ts';
import {collectAnswerFacts} from './answers/facts.ts';
import {decideStorageLatencyAnswer} from './answers/storage-latency.ts';
import {evaluateCheck} from './evaluate-check.ts';
import {withGuesses} from './assumed.ts';
import {withCaveats} from './caveats.ts';
import {isRare, timingRisksOf, withFrequency, findFailedGates} from './timing-risks.ts';
import type {CheckResult, Result} from './result.types.ts';
import {listFindings} from './findings/list.ts';
import {doubtTitle} from './findings/read.ts';
import {latencyOf} from './latency.ts';
import {calculateScore} from './score.ts';
import {listSlowFailovers} from './slow-failovers.ts';
import {summariseRun} from './summarise-run.ts';
import {judgeTests} from './tests/judge-tests.ts';
import {withOpenQuestions} from './unconfirmed.ts';
import {readOutcomeFlags} from '../checks/_flags.ts';
import {withoutUntestedPasses} from './premises.ts';
import {withEntriesToAccept} from './findings/to-accept.ts';
import {withUnknownsAsRisks} from './findings/unknown-answers.ts';
import {hasNothingToJudge} from '../impact/nothing-to-judge.ts';
import {listSilentRows} from '../impact/silent/costs.ts';
import {listHarmOutsideTable} from '../impact/summary.ts';
import {forecastMemoryLeft} from '../impact/memory-left.ts';
import {buildImpactTable} from '../impact/table.ts';
import {summariseUserOutages} from '../impact/users-summary.ts';
import {estimateYearlyDowntime} from '../impact/yearly-downtime.ts';
import {listTableSubjects} from '../impact/subjects.ts';
import {isUnformed} from './answers/state-and-mark.ts';
import {resultOfCheck} from './check-result.ts';

/** The part of a result that can be recalculated from the saved histories. */
export type Judgement = Pick<
	Result,
	| 'verdict'
	| 'score'
	| 'reasons'
	| 'findings'
	| 'consequences'
	| 'categories'
	| 'checks'
	| 'scenarios'
	| 'otherHarm'
	| 'timingRisks'
	| 'readyFor'
	| 'silentFailures'
	| 'outcome'
	| 'tests'
	| 'subjects'
	| 'users'
	| 'yearlyDowntime'
	| 'memoryLeft'
	| 'assumed'
	| 'latency'
	| 'answers'
	| 'afterNeededSteps'
> &
	Partial<Pick<Result, 'nextSteps'>>;

/** A judgement or a complete result, as a comparison takes it. */
export type Compared = Judgement & Partial<Result>;

/** Judges a design. The same network and runs always give the same judgement. */
export function judge(input: CheckInput, checks: readonly Check[] = CHECKS): Judgement {
	const {network, runs} = input;
	const consequences = buildImpactTable(network, runs) ?? [];
	const assumed = listUsedAssumptions(network);
	const results = withOpenQuestions(
		withoutUntestedPasses(
			checks.map(check => withGuesses(askCheck(check, input), assumed)),
			network,
		),
		network,
		consequences,
	).map((result, index, all) => withRunRequest(withDoubtTitle(result, checks[index]), all, input));
	const scenarios = summariseRuns(input, checks, results);
	const latency = latencyOf(network, results);
	const findings = listFindings(
		input,
		{checks: results, scenarios, latency},
		{rules: checks, forecastDelays: other => forecastDelays(other, checks)},
	);
	const readyFor = purposesMet(input, results);
	const yearlyDowntime = isBrokenAsBuilt(results)
		? undefined
		: estimateYearlyDowntime(network, runs);
	const memoryLeft = forecastMemoryLeft(network, consequences);
	const scoreOf = (drafts: typeof findings) =>
		calculateScore(drafts, results, hasNothingToJudge(network));
	const judged = {
		...scoreOf(findings),
		consequences,
		silentFailures: listSilentRows(network, consequences, {
			runs,
			slowFailovers: listSlowFailovers(network, results),
		}),
		subjects: listTableSubjects(network),
		users: summariseUserOutages(network, consequences),
		otherHarm: listHarmOutsideTable(network, runs, consequences),
		timingRisks: timingRisksOf(input),
		...(yearlyDowntime && {yearlyDowntime}),
		...(memoryLeft && {memoryLeft}),
		...(readyFor && {readyFor}),
		assumed,
		...(latency && {latency}),
		checks: results,
		scenarios,
		...judgeTests(network, runs),
	};
	const facts = collectAnswerFacts(input, latency);
	const answers = decideAnswers({...judged, requirements: network.requirements}, facts);
	const answered = {
		...judged,
		answers,
		...(network.cluster === null && {storageLatency: decideStorageLatencyAnswer(network, judged)}),
	};
	return {
		...answered,
		...scoreOf(withEntriesToAccept(withUnknownsAsRisks(findings, answered), network, answered)),
		consequences: withCaveats(network, answered, checks),
	};
}

/** Summarizes each run, with the mandatory checks that it fails. Checks that read the impact table are left out, because its rows already name their runs. */
function summariseRuns(
	{network, runs}: CheckInput,
	checks: readonly Check[],
	results: readonly CheckResult[],
): Judgement['scenarios'] {
	const blocking = checks.filter(
		check =>
			check.readsTable !== true &&
			results.some(({id, gate, status}) => id === check.id && gate && status === 'fail'),
	);
	return runs.map(run => {
		const failedGates = findFailedGates(network, run, blocking);
		return {...summariseRun(network, run), ...(failedGates.length > 0 && {failedGates})};
	});
}

/** Answers the checks that rest on delays, without any run. */
function forecastDelays(network: Network, checks: readonly Check[]): readonly CheckResult[] {
	const assumed = listUsedAssumptions(network);
	return checks
		.filter(({id, category}) => category === 'latency' || id === 'storage-latency')
		.map(check => withGuesses(askCheck(check, {network, runs: []}), assumed));
}

/** Whether the cluster fails without any fault, which makes yearly figures meaningless. */
const isBrokenAsBuilt = (results: readonly CheckResult[]): boolean =>
	results.some(
		({category, gate, status}) => category === 'reachability' && gate && status === 'fail',
	);

/**
 * Lists the purposes that the design would meet. Returns `undefined` if it states its purpose, or the runs left a gate
 * unanswered.
 */
function purposesMet(
	{network, runs}: CheckInput,
	results: readonly CheckResult[],
): readonly string[] | undefined {
	// Load that may reset nodes is fatal for every purpose but a home cluster's.
	const overloads = results.filter(result => {
		const {resetsNodes, missesRttGate} = readOutcomeFlags(result);
		return resetsNodes === true && missesRttGate !== true;
	});
	const isRuledOut =
		hasNothingToJudge(network) ||
		results.some(({id, status}) => id === 'import-confirmed' && status === 'unknown') ||
		difference(results, overloads).some(
			({id, gate, status}) => gate && status === 'fail' && id !== 'required-failures-survived',
		);
	const isOpen = results.some(
		({id, gate, status}) => gate && status === 'unknown' && id !== 'required-failures-survived',
	);
	if (isOpen && !isRuledOut && runs.length > 0) {
		return undefined;
	}
	const withoutRare = runs.some(run => isRare(network, run))
		? runs.filter(run => !isRare(network, run))
		: runs;
	return network.requirements.survival.candidates
		?.filter(
			demands =>
				!isRuledOut &&
				(overloads.length === 0 || demands.purpose === 'home') &&
				buildImpactTable(network, withoutRare, demands)?.every(
					({status}) => status === 'survived' || status === 'accepted',
				) === true,
		)
		.map(({purpose}) => purpose);
}

/** Gives an unanswered check a title that says so: `Unknown whether …`. */
function withDoubtTitle(result: CheckResult, check: Check | undefined): CheckResult {
	if (result.status !== 'unknown' || check === undefined) {
		return result;
	}
	const {pass, afterFailure = pass} = check.titles;
	const {isAfterFailure, isSlowAtRest} = readOutcomeFlags(result);
	const claim = isAfterFailure === true ? afterFailure : pass;
	return {...result, title: doubtTitle(isSlowAtRest === true ? result.title : claim)};
}

/** Asks for the run that a check awaits, unless the cluster or its storage does not come up, because no run would help then. */
function withRunRequest(
	result: CheckResult,
	all: readonly CheckResult[],
	input: CheckInput,
): CheckResult {
	if (result.status !== 'unknown' || result.awaits !== 'run') {
		return result;
	}
	if (isUnformed({checks: all})) {
		return withRemedy(result, FORM_FIRST);
	}
	const start = findFailedStart(input);
	const remedy =
		start === null
			? askForRun(input.network)
			: `First fix what keeps ${listed(start.parts)} from coming up.`;
	return {...result, remedy};
}

const askCheck = (check: Check, input: CheckInput): CheckResult =>
	resultOfCheck(check, input, asked => withFrequency(check, evaluateCheck(check, asked), asked));
