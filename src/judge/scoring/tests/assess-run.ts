/**
 * Assesses one run as a test: which of its claims hold, whether a busy host makes that unreliable, and any harm that no claim mentions.
 */
import {describeUnmodelled, findUnmodelledFact} from '../../expectations/doubts/unmodelled.ts';
import {memoizePair} from '../../../core/memoize.ts';
import {stallOf} from '../../../engines/interface/busyness.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {JudgedClaim} from '../../expectations/answer.types.ts';
import {type ClaimRow, claimRows} from '../../expectations/claim-rows.ts';
import {
	loadDoubts,
	unlessLoadResets,
	unlessRebuildResets,
} from '../../checks/latency/_resetting-load.ts';
import type {ScenarioResult} from '../result.types.ts';
import {demandedRoundTrips, judgeByRequirements} from './by-requirements.ts';
import {findForbiddenHarm} from './forbidden-harm.ts';
import {findUnmentionedHarm} from './harm.ts';
import {findBrokenPremises} from './premises.ts';
import {judgeAllowingForBusyHost, unlessQueueIsHidden} from './busy-host.ts';
import {
	forbiddenHarmRow,
	HARM_KEY,
	harmRow,
	leftOutOfRun,
	runRow,
	type RunRow,
	splitBrainRows,
} from './run-rows.ts';
import {
	describeUnwatched,
	isAnsweredByThisRun,
	isMisleading,
	markIfSimulated,
	rowsOfThisEngine,
	unwatchedBy,
} from './two-engines.ts';
import type {TestHarm, ForbiddenHarm} from './harm.types.ts';

export type AssessedRun = {
	readonly run: ScenarioRun;
	/** There is one expectation for each guest, address and store. */
	readonly expectations: ScenarioResult['expectations'];
	/** There is one row for each claim as it is written, and for each further condition that the run missed or was asked about. */
	readonly rows: readonly ClaimRow[];
	readonly harm: readonly TestHarm[];
	/** A sentence on the harm that this engine cannot show, or `null` if there is none. */
	readonly unwatched: string | null;
	/** The part of `harm` that the design's requirements forbid, if that fails this test. */
	readonly forbidden: ForbiddenHarm | null;
};

export const isTest = ({test, expectations = []}: ScenarioRun): boolean =>
	test !== undefined || expectations.length > 0;

export const assessRun = memoizePair((network: Network, run: ScenarioRun): AssessedRun => {
	if (!isTest(run)) {
		return {run, expectations: [], rows: [], harm: [], unwatched: null, forbidden: null};
	}
	const claims = unlessQueueIsHidden(network, run, judgeAllowingForBusyHost(network, run));
	const isMisled = isMisleading(run);
	const unmentioned = findUnmentionedHarm(network, run, claims).filter(
		({kind}) => !isMisled || kind === 'data',
	);
	const judged =
		run.test?.isByRequirements === true && !isMisled
			? judgeByRequirements(network, run, unmentioned)
			: {rows: demandedRoundTrips(network, run), harm: unmentioned};
	const harm = judged.harm.map(found => ({...found, text: markIfSimulated(run, found.text)}));
	const doubts = loadDoubts(network, run);
	const unseen =
		doubts.find(({affects}) => affects('quorate')) ?? unwatchedBy(network, run, claims);
	const answers = unlessLoadResets(claims, doubts)
		.map(claim => unlessRebuildResets(network, claim))
		.filter(claim => isAnsweredByThisRun(run, claim));
	const written = rowsOfThisEngine(run, claimRows(network, run, answers));
	const forbidden = findForbiddenHarm(network, run, harm);
	const unlessUnmodelled = <Row extends Pick<RunRow, 'status' | 'found'>>(row: Row): Row => {
		const fact =
			row.status === 'unknown'
				? undefined
				: findUnmodelledFact(network, run, {isPass: row.status === 'pass'});
		return fact === undefined ? row : {...row, status: 'unknown', found: describeUnmodelled(fact)};
	};
	const furtherRows = [
		...[...findBrokenPremises(network, run), ...judged.rows.map(unlessUnmodelled)].map(row =>
			runRow({...row, found: markIfSimulated(run, row.found)}),
		),
		...splitBrainRows(network, run, answers),
		...(run.test?.failsOnHarm === true
			? harmRow(run, harm, {
					doubt: unseen ?? leftOutOfRun(run, HARM_KEY),
					stall: stallOf(network, run),
				})
			: forbiddenHarmRow(network, run, forbidden)
		).map(unlessUnmodelled),
	];
	return {
		run,
		expectations: [
			...answers.map(answer => ({
				...toExpectationResult({...answer, key: answer.asked.key}),
				...guestOf(answer),
				...(answer.status === 'fail' && amountOf(answer)),
			})),
			...[...written.filter(isAboutNobody), ...furtherRows].map(toExpectationResult),
		],
		rows: [...written, ...furtherRows],
		harm,
		unwatched: describeUnwatched(network, run, unseen),
		forbidden,
	};
});

type ExpectationResult = AssessedRun['expectations'][number];

function toExpectationResult({
	moment,
	claim,
	status,
	found,
	place,
	key,
}: ExpectationResult): ExpectationResult {
	return {moment, claim, status, found, place, ...(key !== undefined && {key})};
}

/** By how much a claim fails, which a comparison with a baseline needs. */
const amountOf = ({
	measured,
	hit,
	measuredByGuest,
}: JudgedClaim): Pick<ExpectationResult, 'measured' | 'hit' | 'measuredByGuest'> => ({
	measured: measured ?? null,
	...(hit && {hit}),
	...(measuredByGuest && {measuredByGuest}),
});

/** Such a row has no answer of a guest or node behind it, and still has to decide the exit code. */
const isAboutNobody = (row: ClaimRow): row is RunRow =>
	row.status === 'unknown' && row.worst === null;

const guestOf = ({asked}: JudgedClaim): Pick<ExpectationResult, 'guest'> =>
	asked.kind === 'service' || asked.kind === 'users' ? {guest: asked.name} : {};
