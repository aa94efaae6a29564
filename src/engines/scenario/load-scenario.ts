/** Parses and validates a scenario file. */
import type * as z from 'zod';

import {invalidInput, type Problem} from '../../core/errors.ts';
import {withTypingCauses} from '../../core/typing-causes.ts';
import type {PlaceOf} from '../../core/places.ts';
import {isMapping} from '../../core/ranges.ts';
import {checkShape} from '../../core/shape.ts';
import {readYaml} from '../../core/yaml.ts';
import {problemsOfCommands} from './commands/command-problems.ts';
import {type composeSchema, isCommandText} from './commands/command.schema.ts';
import {SCENARIO_HINTS} from './key-hints.ts';
import {nameOfFile} from './names.ts';
import {readStep} from './read-step.ts';
import type {Scenario} from './scenario.types.ts';
import {scenarioSchema} from './schema.ts';
import {expectsNothing, faultsTooLong, problemsOfSteps, unusedKeys} from './cross-step-checks.ts';
import {isCopyOfShipped, migrateScenario} from '../../stored/scenario.ts';
import {AT_ONCE} from './driver/step-kinds.ts';

/** Throws all mistakes at once, as invalid input (exit code 65). */
export function parseScenario(text: string, file = 'scenario.yaml'): Scenario {
	const document = readYaml(text, file, {isText: isCommandText});
	const {placeOf} = document;
	const {value: head, problems: headProblems} = checkShape(
		scenarioSchema,
		document,
		SCENARIO_HINTS,
	);
	const read = writtenSteps(document.value).map((step, index) => readStep(step, index, placeOf));
	const steps = read.flatMap(({step}) => step ?? []);
	steps.push(...expectSteps(head, 'expect'));
	const unreadIds = writtenSteps(document.value).flatMap((step, index) =>
		isMapping(step) && read[index]?.step === null ? [step['id']] : [],
	);
	const ofForm = [...headProblems, ...read.flatMap(stepResult => stepResult.problems)];
	const problems = [
		...ofForm,
		...problemsOfSteps(steps, placeOf, unreadIds),
		...problemsOfCommands([...steps, ...expectSteps(head, 'expectAfterRepair')], placeOf),
		...(headProblems.length > 0 ? [] : emptyExpectations(head, placeOf)),
		// What the whole scenario seems to lack may be in a part that could not be read.
		...(head === null || ofForm.length > 0
			? []
			: [...unusedKeys(head, steps, placeOf), ...faultsTooLong(steps, placeOf)]),
	];
	if (head === null || problems.length > 0) {
		throw invalidInput(withTypingCauses(problems, text));
	}
	return scenarioOf(head, {steps, placeOf}, {text, file});
}

function scenarioOf(
	head: z.output<typeof scenarioSchema>,
	{steps, placeOf}: Pick<Scenario, 'steps' | 'placeOf'>,
	{text, file}: {readonly text: string; readonly file: string},
): Scenario {
	const compose = head.compose && composeBeside(file, head.compose);
	const {name = nameOfFile(file), title = name, purpose = ''} = head;
	const scenario = {
		name,
		title,
		purpose,
		...settingsOf(head),
		...(compose && {compose}),
		steps,
		placeOf,
		source: file,
	};
	return isCopyOfShipped(name, text)
		? {...scenario, isShipped: true}
		: migrateScenario(scenario, head);
}

function composeBeside(
	scenarioFile: string,
	{file, place}: z.output<typeof composeSchema>,
): NonNullable<Scenario['compose']> {
	const path = beside(scenarioFile, file ?? 'compose.yaml');
	return {file: path, place, ...(file === undefined && {isDefault: true})};
}

/** Resolves a path from the folder of a file. */
const beside = (file: string, path: string): string =>
	/^(\/|[A-Za-z]:)/.test(path) ? path : file.replace(/[^/\\]*$/, '') + path;

/** An expectation at the top of the file, as a step. */
function expectSteps(
	head: z.output<typeof scenarioSchema> | null,
	key: 'expect' | 'expectAfterRepair',
) {
	const expected = head?.[key];
	return expected === undefined
		? []
		: [{kind: 'expect', expected, ...AT_ONCE, path: [key]} as const];
}

function emptyExpectations(
	head: z.output<typeof scenarioSchema> | null,
	placeOf: PlaceOf,
): readonly Problem[] {
	return (['expect', 'expectAfterRepair'] as const)
		.flatMap(key => expectSteps(head, key))
		.flatMap(({expected, path}) => expectsNothing(expected, path, placeOf));
}

function settingsOf(
	head: z.output<typeof scenarioSchema>,
): Omit<Scenario, 'name' | 'title' | 'purpose' | 'steps' | 'placeOf'> {
	const {tags, needs, startCluster, recovery, expectAfterRepair} = head;
	return {
		tags,
		needs,
		startCluster,
		recovery,
		expectAfterRepair: expectAfterRepair ?? null,
		...(head.configBefore !== undefined && {configBefore: head.configBefore}),
		...(head.designPatch !== undefined && {designPatch: head.designPatch}),
		...(head.each === 'in-turn' && {each: head.each}),
		...(head.seeds !== undefined && {seeds: head.seeds}),
		...(head.failOnHarm !== undefined && {failsOnHarm: head.failOnHarm}),
	};
}

/** Returns the raw steps even if other keys are wrong, so that all mistakes are reported together. */
function writtenSteps(document: unknown): readonly unknown[] {
	const steps = (document as {steps?: unknown} | null)?.steps;
	return Array.isArray(steps) ? steps : [];
}
