/** Resolves the selectors of a step for one run, and gives each mistake the place of its step. */
import {ifRefused, invalidInput, type Problem, RingproofError} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import {formatPath} from '../../core/places.ts';
import type {Prng} from '../../core/prng.ts';
import type {Network} from '../../model/network/network.types.ts';
import {isAllSelector, isEachSelector, resolveSelector} from '../faults/_selectors.ts';
import type {Target} from '../faults/_target.types.ts';
import type {ComposeRequest, ContainerOnNode} from '../interface/containers.ts';
import {describeMissingTargets} from './needs.ts';
import type {Scenario, Step} from './scenario.types.ts';
import {devicesOfTargets} from '../faults/_effects.ts';
import {problemAt} from './cross-step-checks.ts';

export type Aim = {
	readonly network: Network;
	readonly scenario: Scenario;
	readonly prng: Prng;
	readonly compose: ComposeRequest | undefined;
	readonly containers: readonly ContainerOnNode[];
	/** The target that `each:…` stands for in this run. */
	readonly each: Target | null;
	/** Whether a user wrote the scenario, so that it is no part of a proof or a search. */
	readonly isOwnTest: boolean;
	/** Whether the user asked for the scenario, which may be a shipped one. */
	readonly isNamed: boolean;
	/** The words that the key at hand takes besides selectors, for a suggestion. */
	readonly words?: readonly string[] | undefined;
};

/** A step, or a key of the scenario, that has selectors. */
export type AimedStep = Pick<Step, 'path'> & {readonly targets: readonly string[]};

/** Thrown when a generic scenario does not apply to the design. The run is skipped, and no error is reported. */
export class Refused extends Error {}

/** Thrown when a step applies to the design, but cannot be done as it is written. A test then has no answer. */
export class Unanswerable extends Refused {}

/** Only `all:` may find nothing beside other targets, because it names no part. */
export function targetsOf(step: AimedStep, aim: Aim): readonly Target[] {
	const found = step.targets.map(text => resolveAt(text, step, aim));
	const empty = step.targets.filter((_, index) => found[index]?.length === 0);
	if (empty.length === found.length) {
		throw new Refused(describeMissingTargets(empty));
	}
	const missing = empty.find(text => !isAllSelector(text));
	if (missing !== undefined) {
		throw new Unanswerable(
			`The target \`${missing}\` finds nothing. ${describeMissingTargets([missing])}`,
		);
	}
	return found.flat();
}

export function resolveAt(text: string, step: Pick<Step, 'path'>, aim: Aim): readonly Target[] {
	if (isEachSelector(text) && aim.each !== null) {
		return [aim.each];
	}
	return withStepPlace(step, aim, () => resolveSelector(text, aim));
}

/** The devices at which the scenario's faults are aimed. A wrong target is left out, because its own step reports it. */
export function hitDevices(aim: Aim): ReadonlySet<DeviceId> {
	const found = (step: AimedStep): readonly Target[] => {
		try {
			return step.targets.flatMap(text => resolveAt(text, step, aim));
		} catch (error) {
			return ifRefused([])(error);
		}
	};
	const faults = aim.scenario.steps.filter(step => 'fault' in step);
	return new Set(devicesOfTargets(faults.flatMap(found)));
}

/** Gives a mistake that has no place in the file that of the step. */
export function withStepPlace<Result>(
	step: Pick<Step, 'path'>,
	aim: Pick<Aim, 'scenario'>,
	work: () => Result,
): Result {
	try {
		return work();
	} catch (error) {
		const problem = error instanceof RingproofError ? error.problems[0] : undefined;
		throw problem === undefined || problem.place !== undefined ? error : atStep(step, aim, problem);
	}
}

export function atStep(
	step: Pick<Step, 'path'>,
	{scenario}: Pick<Aim, 'scenario'>,
	problem: Problem,
): RingproofError {
	const message = `${scenario.name}, ${formatPath(step.path)}: ${problem.message}`;
	const placed = problemAt(scenario.placeOf, step.path, {...problem, message});
	return invalidInput([scenario.isStepwise === true ? problem : placed]);
}
