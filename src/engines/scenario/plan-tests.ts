/** Plans the scenarios that somebody named: a test runs once for each of its seeds, and may take its targets in turn. */
import {difference} from 'es-toolkit/array';
import type {TestRun} from '../interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {unmetNeed} from './needs.ts';
import {planRuns} from './plan.ts';
import type {PlannedRun, PlannedStep} from './plan.types.ts';
import type {Scenario} from './scenario.types.ts';

export type TestOptions = {
	readonly network: Network;
	/** The first seed. Further seeds count up from it. */
	readonly seed: number;
	/** The number of seeds, which overrides each test's own. */
	readonly seeds?: number | undefined;
};

export const isTestScenario = ({steps, expectAfterRepair, failsOnHarm}: Scenario): boolean =>
	failsOnHarm === true ||
	expectAfterRepair !== null ||
	steps.some(({kind}) => kind === 'expect' || kind === 'run');

/** Throws the mistakes of all scenarios at once, as `planRuns` does. */
export function planNamed(
	scenarios: readonly Scenario[],
	options: TestOptions,
): readonly PlannedRun[] {
	const {network, seed} = options;
	// This is called only for its errors.
	planRuns(scenarios, {network, seed, areNamed: true});
	// A user's scenario that expects nothing asks for a verdict, and the shipped ones beside it then count towards that.
	const wantsVerdict = scenarios.some(
		scenario =>
			scenario.isShipped !== true && !isTestScenario(scenario) && scenario.compose === undefined,
	);
	return withDistinctIds(
		scenarios.flatMap(scenario =>
			plansOf(scenario, options)
				.map(plan =>
					scenario.isShipped !== true || wantsVerdict ? plan : asShippedTest(plan, scenario, seed),
				)
				.map(plan => ({
					...plan,
					hasOneEngine: plan.test === undefined || plan.compose !== undefined,
				})),
		),
	);
}

/** A shipped scenario is a test even without expectations: the design's requirements take their place. */
function asShippedTest(plan: PlannedRun, scenario: Scenario, seed: number): PlannedRun {
	const {test} = asTest(plan, scenario, {seed, isRepeated: false});
	const isSkipped = plan.refusal !== null && plan.applies !== true;
	return plan.test !== undefined || test === undefined
		? plan
		: {...plan, test: {...test, isSkipped, isByRequirements: true}};
}

function plansOf(scenario: Scenario, {network, seed, seeds}: TestOptions): readonly PlannedRun[] {
	const plannedWith = (chosen: number): readonly PlannedRun[] => {
		const plans = planRuns([scenario], {network, seed: chosen, areNamed: true});
		return scenario.each === 'in-turn' ? inTurn(scenario, plans) : plans;
	};
	const first = plannedWith(seed);
	// A scenario that the user named is reported as skipped, even if it has no expectations.
	if (first.every(({refusal}) => refusal !== null)) {
		const applies = hasToFit(scenario) && unmetNeed(scenario.needs, network) === null;
		return first.map(plan =>
			asTest(applies ? {...plan, applies} : plan, scenario, {seed, isRepeated: false}),
		);
	}
	if (!isTestScenario(scenario)) {
		return first.map(plan => withHealthTest(plan, scenario, seed));
	}
	const count = seeds ?? scenario.seeds ?? 1;
	return Array.from({length: count}, (_, index) => seed + index).flatMap(chosen =>
		plannedWith(chosen).map(plan => asTest(plan, scenario, {seed: chosen, isRepeated: count > 1})),
	);
}

/** A user's test that is silently left out would guard nothing. */
const hasToFit = ({isShipped, needs}: Scenario): boolean => isShipped !== true && !needs.namedParts;

function withHealthTest(plan: PlannedRun, scenario: Scenario, seed: number): PlannedRun {
	const {test} = asTest(plan, {...scenario, failsOnHarm: true}, {seed, isRepeated: false});
	return test === undefined || scenario.compose === undefined ? plan : {...plan, healthTest: test};
}

/** What `failOnHarm` means for a test's runs. */
export const harmRules = (
	failOnHarm: boolean | undefined,
): Pick<TestRun, 'failsOnHarm' | 'failsOnForbiddenHarm' | 'allowsSplitBrain'> => ({
	failsOnHarm: failOnHarm === true,
	...(failOnHarm === undefined && {failsOnForbiddenHarm: true}),
	...(failOnHarm === false && {allowsSplitBrain: true}),
});

const targetOf = ({id, scenario}: PlannedRun): string | null =>
	id === scenario ? null : id.slice(scenario.length + 1);

function asTest(
	plan: PlannedRun,
	scenario: Scenario,
	{seed, isRepeated}: Pick<TestRun, 'seed' | 'isRepeated'>,
): PlannedRun {
	const {name, source = name, title, failsOnHarm, placeOf} = scenario;
	const harmPlace = failsOnHarm === true ? placeOf(['failOnHarm'], 'key') : undefined;
	const test: TestRun = {
		source,
		title,
		...harmRules(failsOnHarm),
		...(scenario.isShipped !== true && {isOwn: true}),
		...(hasToFit(scenario) && {hasToFit: true}),
		target: targetOf(plan),
		seed,
		isRepeated,
		isSkipped: plan.refusal !== null && !(plan.applies === true && isTestScenario(scenario)),
		...(harmPlace && {harmPlace}),
	};
	return isRepeated
		? {...plan, test, id: `${plan.id}~seed${seed}`, title: `${plan.title}, seed ${seed}`}
		: {...plan, test};
}

/** Plans one run in which the steps are repeated for each target. Targets that cannot be broken this way stay skipped runs. */
function inTurn(
	{name, title, tags}: Scenario,
	plans: readonly PlannedRun[],
): readonly PlannedRun[] {
	const turns = plans.filter(({refusal}) => refusal === null);
	const last = turns.at(-1);
	if (last === undefined) {
		return plans;
	}
	const steps = turns.flatMap(plan =>
		withBegin(plan.steps).map(step => forTurn(step, targetOf(plan) ?? '')),
	);
	return [{...last, id: name, title, tags, steps}, ...difference(plans, turns)];
}

/** Marks the first step that is no wait as the start of a turn, which is the pass for one target. A wait before it is for the previous turn's recovery. */
function withBegin(steps: readonly PlannedStep[]): readonly PlannedStep[] {
	const first = steps.find(({kind}) => kind !== 'wait');
	return steps.map(step => (step === first ? {...step, beginsTurn: true} : step));
}

/** Gives a step's faults and expectations names that are unique to this turn. */
function forTurn(step: PlannedStep, turn: string): PlannedStep {
	const withTurnId = <Named extends {readonly id: string}>(named: Named): Named => ({
		...named,
		id: `${named.id}@${turn}`,
	});
	if (step.kind === 'expect') {
		const {expectation} = step;
		const claims = expectation.claims.map(claim =>
			claim.kind === 'command' && claim.job !== null
				? {...claim, job: `${claim.job}@${turn}`}
				: claim,
		);
		return {
			...step,
			expectation: {...expectation, claims, turn, moment: `${expectation.moment} for ${turn}`},
		};
	}
	if (step.kind === 'fault') {
		return {...step, fault: withTurnId(step.fault)};
	}
	if (step.kind === 'ramp') {
		return {
			...step,
			faults: step.faults.map(fault => ({...withTurnId(fault), ramp: `${fault.ramp}@${turn}`})),
		};
	}
	return step.kind === 'heal' || step.kind === 'job' ? withTurnId(step) : step;
}

/** Makes the ids of runs unique, because a shipped scenario keeps its name beside a copy of it. */
function withDistinctIds(plans: readonly PlannedRun[]): readonly PlannedRun[] {
	const counts = new Map<string, number>();
	return plans.map(plan => {
		const count = (counts.get(plan.id) ?? 0) + 1;
		counts.set(plan.id, count);
		return count === 1 ? plan : {...plan, id: `${plan.id}~${count}`};
	});
}
