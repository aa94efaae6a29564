/** Finds the expectations that are worse than in a baseline, and the tests that are no longer judged. */
import {uniq} from 'es-toolkit/array';
import {pairTables} from './pairing.ts';
import {joined} from '../../core/text.ts';
import type {Blocker} from '../scoring/pipeline.schema.ts';
import {blockerOf, listRunExpectations} from '../scoring/pipeline.ts';
import type {Result, ScenarioResult} from '../scoring/result.types.ts';
import {testOutcomeOf, testsOf} from '../scoring/tests/outcome.ts';
import {type ClaimResult, REQUIREMENTS_KEY, type TestResult} from '../scoring/tests/schema.ts';
import type {Cost, Measure} from '../checks/check.types.ts';
import {findRises} from './amounts.ts';
import {statusCost} from '../checks/_costs.ts';

/**
 * Lists the expectations that do not pass, except those that are no worse than in the baseline. `bySeeds` says for an expectation's id whether
 * further seeds have shown it to be worse. Without an entry there, the two statuses and amounts are compared.
 */
export function findWorseExpectations(
	baseline: Result,
	result: Result,
	bySeeds?: ReadonlyMap<string, boolean>,
): readonly Blocker[] {
	const findEarlier = lookUpInBaseline(baseline, result);
	// Two simulations of one design differ only by their seeds.
	const isRepeat =
		baseline.design.sha256 === result.design.sha256 && result.engine.kind === 'simulator';
	const ran = new Set(
		result.scenarios.flatMap(({id, status}) => (status === 'completed' ? id : [])),
	);
	const withAnswers = runsWithAnswers(result);
	const isNoWorse = (expectation: RunExpectation): boolean => {
		const isWorse = bySeeds?.get(expectation.id);
		const old = findEarlier(expectation);
		const wasUnmet = old?.status === 'fail' || old?.status === expectation.status;
		const isKnown =
			isWorse === undefined
				? wasUnmet && (isRepeat || !missesByMore(expectation, old, earlierNames(baseline, result)))
				: !isWorse;
		return (
			isKnown &&
			(expectation.status === 'fail' ||
				(ran.has(expectation.run) && withAnswers.has(expectation.run)))
		);
	};
	// A baseline from before shipped scenarios were tests has no answers for them. Its checks and failures are compared instead.
	const shipped = new Set(
		listRunExpectations(result).flatMap(({key, run}) => (key === REQUIREMENTS_KEY ? run : [])),
	);
	const answered = new Set(listRunExpectations(baseline).map(({run}) => run));
	return listRunExpectations(result).flatMap(expectation =>
		isNoWorse(expectation) || (shipped.has(expectation.run) && !answered.has(expectation.run))
			? []
			: blockerOf({...expectation, reason: expectation.found}),
	);
}

type RunExpectation = ReturnType<typeof listRunExpectations>[number];

export type Expectation = ScenarioResult['expectations'][number] & Pick<ScenarioResult, 'evidence'>;

const MEASURES: Readonly<Record<string, Measure>> = {
	roundTripMax: 'time',
	dataLostMax: 'time',
	membershipsMax: 'figure',
};

/** Lists what an expectation that is not met costs: its status, its figure, and each guest or node that a limit on all of them has hit. */
export function listExpectationCosts(
	{status, key = '', measured, hit, measuredByGuest, evidence}: Expectation,
	subject: string,
): readonly Cost[] {
	if (status !== 'fail' || measured === undefined) {
		return status === 'pass' ? [] : [statusCost(status, subject)];
	}
	const measure = MEASURES[key.split('.')[0] ?? key] ?? 'outage';
	const amounts = new Map(Object.entries(measuredByGuest ?? {}));
	return (hit ?? [subject]).map(name => ({
		subject: name,
		measure,
		amount: amounts.get(name) ?? measured ?? Infinity,
		evidence,
	}));
}

/** Returns the name that a guest or a node had in the other design, or `undefined` if it is new. */
type EarlierName = (name: string) => string | undefined;

export const earlierNames =
	(baseline: Result, result: Result): EarlierName =>
	name =>
		pairTables(baseline, result).names.get(name);

/**
 * Whether an expectation fails in both, and worse than in the other: by a clearly larger figure, for more guests or nodes, or for one that was better off.
 * What one guest gains excuses nothing that another loses.
 */
export function missesByMore(
	expectation: Expectation,
	other: Expectation | undefined,
	earlierName: EarlierName,
): boolean {
	if (other?.status !== 'fail') {
		return false;
	}
	const costsOf = (some: Expectation): readonly Cost[] => [
		...listExpectationCosts({...some, hit: undefined}, ''),
		...(some.hit ? [{subject: '', measure: 'count', amount: some.hit.length} as const] : []),
	];
	const ofSubjects = expectation.hit && other.hit ? listExpectationCosts(expectation, '') : [];
	const known = ofSubjects.flatMap(cost => {
		const subject = earlierName(cost.subject);
		return subject === undefined ? [] : {...cost, subject};
	});
	return (
		known.some(({subject}) => other.hit?.includes(subject) === false) ||
		findRises(
			[...costsOf(other), ...listExpectationCosts(other, '')],
			[...costsOf(expectation), ...known],
		).length > 0
	);
}

/** Returns a function that finds an expectation in the baseline, where its guest may have had another name. */
export function lookUpInBaseline(
	baseline: Result,
	result: Result,
): (expectation: RunExpectation) => RunExpectation | undefined {
	const earlier = listRunExpectations(baseline);
	const byId = new Map(earlier.map(expectation => [expectation.id, expectation]));
	const keyOf = ({run, moment, key}: RunExpectation, guest = ''): string =>
		[run, moment, key, guest].join();
	const byGuest = new Map(
		earlier.map(expectation => [keyOf(expectation, expectation.guest), expectation]),
	);
	return expectation => {
		const {old} = pairTables(baseline, result).guests.get(expectation.guest ?? '') ?? {};
		const isRenamed = old !== undefined && old.name !== expectation.guest;
		return isRenamed ? byGuest.get(keyOf(expectation, old.name)) : byId.get(expectation.id);
	};
}

/** Returns a blocker for each run outside a test that ended in the baseline and broke off now, because it may hide anything. */
export function findBrokenRuns(baseline: Result, result: Result): readonly Blocker[] {
	const ofTests = new Set(testsOf(result).flatMap(({runs}) => runs));
	const hadEnded = (id: string): boolean =>
		baseline.scenarios.some(old => old.id === id && old.status === 'completed');
	return result.scenarios
		.filter(({id, status}) => status === 'failed' && !ofTests.has(id) && hadEnded(id))
		.map(({id, title, reason}) => ({
			id: `run:${id}`,
			status: 'unknown',
			reason: `“${title}” ran to its end in the baseline, and does not now. ${reason ?? ''}`.trim(),
		}));
}

/** Returns a blocker if scenarios were named to prove the design, and none of them ran to its end. */
export function blockIfNothingRan(result: Result): readonly Blocker[] {
	const {named, scenarios} = result;
	if (
		named !== true ||
		testOutcomeOf(result) !== null ||
		scenarios.some(({status}) => status === 'completed')
	) {
		return [];
	}
	const why = scenarios[0]?.reason ?? result.reasons.join(' ');
	return [{id: 'verdict', status: 'unknown', reason: `No scenario ran. ${why}`.trim()}];
}

/**
 * Returns the runs in which an unknown expectation is tolerated if the baseline has it too: those of a simulated test that answered another claim.
 * In a lab, an unknown comes from a busy host or from a feature that the lab lacks, and may hide any failure.
 */
function runsWithAnswers(result: Result): ReadonlySet<string> {
	const answered = testsOf(result).filter(({claims}) => claims.some(isAnswered));
	return new Set(result.engine.kind === 'simulator' ? answered.flatMap(({runs}) => runs) : []);
}

const isAnswered = ({status, cannotFail}: ClaimResult): boolean =>
	status === 'fail' || (status === 'pass' && cannotFail !== true);

/** Returns the tests that the baseline answered, and that the design no longer has the parts for, wholly or in part. */
export function findLostTests(baseline: Result, result: Result): readonly Blocker[] {
	return testsOf(result).flatMap(test => {
		const earlier = testsOf(baseline).filter(({name}) => name === test.name);
		const reason = describeLostClaims(
			earlier.flatMap(({claims}) => claims).filter(isAnswered),
			test,
		);
		return reason === null ? [] : {id: test.name, status: 'unknown', reason};
	});
}

/** Returns the names of the baseline's tests that the result lacks. A test that was only renamed has the same digest. */
export function testsOnlyIn(baseline: Result, result: Result): readonly string[] {
	const names = new Set(testsOf(result).map(({name}) => name));
	const digests = new Set<string | undefined>(Object.values(result.inputs?.scenarios ?? {}));
	const gone = testsOf(baseline).filter(
		({name}) => !names.has(name) && !digests.has(baseline.inputs?.scenarios[name]),
	);
	return uniq(gone.map(({name}) => name));
}

function describeLostClaims(answered: readonly ClaimResult[], test: TestResult): string | null {
	if (test.outcome === 'skipped') {
		return answered.length === 0
			? null
			: `It ran in the baseline, and is skipped now. ${test.reason ?? ''}`.trim();
	}
	const lost = test.claims.filter(
		({status, moment, key}) =>
			status === 'not-applicable' && answered.some(old => old.moment === moment && old.key === key),
	);
	const texts = lost.map(({claim, found}) => `\`${claim}\` (${found})`);
	return lost.length === 0 ? null : `The baseline judged what this run cannot: ${joined(texts)}.`;
}
