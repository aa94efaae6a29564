/** Reads one step of a scenario file. Its action key, such as `fault`, selects the schema that validates it. */
import * as z from 'zod';

import {pushAll} from '../../core/lists.ts';
import type {Problem} from '../../core/errors.ts';
import type {DocumentPath, PlaceOf} from '../../core/places.ts';
import {checkShape} from '../../core/shape.ts';
import {impairmentHint, SCENARIO_HINTS} from './key-hints.ts';
import type {ProbePath} from '../interface/probe.types.ts';
import type {Fault} from '../faults/_fault.ts';
import {FAULTS} from '../faults/index.ts';
import type {Action, ProbeSpec, Step} from './scenario.types.ts';
import {
	editConfigStepSchema,
	expectStepSchema,
	faultStepSchemas,
	healStepSchema,
	probeStepSchema,
	rampStepSchema,
	reloadStepSchema,
	restartStepSchema,
	runStepSchema,
	startStepSchema,
	stopStepSchema,
	waitStepSchema,
} from './schema.ts';
import {expectsNothing, problemAt} from './cross-step-checks.ts';
import {suggestFaults} from './nearest-faults.ts';
import {memoize} from '../../core/memoize.ts';
import {isMapping} from '../../core/ranges.ts';
import {unknownNameProblem} from '../faults/_unknown-name.ts';

export type ReadStep = {
	/** The step, or `null` if its mistakes make it unreadable. */
	readonly step: Step | null;
	readonly problems: readonly Problem[];
};

type Reading = {
	readonly written: Readonly<Record<string, unknown>>;
	readonly index: number;
	readonly placeOf: PlaceOf;
	readonly problems: Problem[];
};

/** Makes the reader of an action from its schema, and from what becomes of the valid keys. */
const reader =
	<S extends z.ZodType>(schema: S, make: (value: z.output<S>, reading: Reading) => Action) =>
	(reading: Reading): Step | null =>
		validateStep(reading, schema, value => make(value, reading));

const READERS = {
	fault: readFault,
	ramp: readRamp,
	heal: reader(healStepSchema, ({heal}) => ({kind: 'heal', id: heal})),
	wait: reader(waitStepSchema, ({wait, limit}) => ({
		kind: 'wait',
		until: typeof wait === 'number' ? {durationMs: wait} : wait,
		limitMs: limit ?? null,
	})),
	probe: reader(probeStepSchema, ({probe, ...rest}) => ({
		kind: 'probe',
		probe: probeSpec({kind: probe, ...rest}),
	})),
	startCluster: reader(startStepSchema, step => ({
		kind: 'cluster',
		action: 'start',
		targets: step.startCluster,
	})),
	stopCluster: reader(stopStepSchema, step => ({
		kind: 'cluster',
		action: 'stop',
		targets: step.stopCluster,
	})),
	editConfig: reader(editConfigStepSchema, ({editConfig, file, target = []}) => ({
		kind: 'config',
		edit: editConfig,
		file,
		targets: target,
	})),
	reloadCorosync: reader(reloadStepSchema, step => ({
		kind: 'corosync',
		action: 'reload',
		targets: step.reloadCorosync,
	})),
	restartCorosync: reader(restartStepSchema, step => ({
		kind: 'corosync',
		action: 'restart',
		targets: step.restartCorosync,
	})),
	run: reader(runStepSchema, ({within, background, id, ...command}) => ({
		kind: 'run',
		command,
		limitMs: within ?? null,
		isBackground: background,
		id: id ?? null,
	})),
	expect: reader(expectStepSchema, ({expect}, {problems, index, placeOf}) => {
		if (problems.length === 0) {
			problems.push(...expectsNothing(expect, ['steps', index], placeOf));
		}
		return {kind: 'expect', expected: expect};
	}),
};

const ACTIONS = Object.keys(READERS) as (keyof typeof READERS)[];

export function readStep(written: unknown, index: number, placeOf: PlaceOf): ReadStep {
	if (!isMapping(written)) {
		// The schema of the whole document has already reported this.
		return {step: null, problems: []};
	}
	const reading = {
		written: resolveAliases(written),
		index,
		placeOf,
		problems: [],
	};
	const word = actionOf(reading);
	const step = word === null ? null : READERS[word](reading);
	return {step, problems: reading.problems};
}

/** Shipped scenarios that consist of one fault with another name. */
const FAULTS_OF_SCENARIOS = new Map<unknown, string>([
	['node-shutdown', 'node-stop'],
	['switch-restarts', 'switch-restart'],
	['switch-hangs', 'switch-hang'],
	['shared-risk-strikes', 'shared-risk'],
]);

/** Accepts the names that users copy from reports: a scenario's name for its fault, and `daemon:node1/corosync` for a daemon. */
function resolveAliases(written: Reading['written']): Reading['written'] {
	const fault = FAULTS_OF_SCENARIOS.get(written['fault']);
	const {target} = written;
	const [, node, daemon] =
		/^daemon:([^/]+)\/(.+)$/.exec(typeof target === 'string' ? target : '') ?? [];
	return {
		...(daemon !== undefined && {daemon}),
		...written,
		...(fault !== undefined && {fault}),
		...(node !== undefined && {target: `node:${node}`}),
	};
}

/** Returns the step's action key. In a ramp, `probe` is a parameter and not a second action. */
function actionOf(reading: Reading): (typeof ACTIONS)[number] | null {
	const words = ACTIONS.filter(word => Object.hasOwn(reading.written, word));
	const [first = null, ...others] = words.filter(
		word => word !== 'probe' || !words.includes('ramp'),
	);
	if (first !== null && others.length === 0) {
		return first;
	}
	const what = first === null ? 'has no known action' : `has several actions: ${words.join(', ')}`;
	report(reading, [], {
		code: 'unknown-step',
		message: `Step ${reading.index + 1} ${what}.`,
		remedy: `Give each step exactly one of: ${ACTIONS.join(', ')}.`,
	});
	return null;
}

function readFault(reading: Reading): Step | null {
	const fault = faultNamed(reading, 'fault');
	const schema = fault === null ? undefined : faultStepSchemas.get(fault);
	return fault === null || schema === undefined
		? null
		: validateStep(reading, schema, value => {
				const {target = [], id, for: forMs} = value;
				const params = Object.fromEntries(
					Object.keys(fault.params.shape).map(name => [name, value[name as keyof typeof value]]),
				);
				return {
					kind: 'fault',
					fault,
					params,
					targets: target.flat(),
					...(target.some(Array.isArray) && {nested: target}),
					id: id ?? null,
					forMs: forMs ?? null,
				};
			});
}

function readRamp(reading: Reading): Step | null {
	const fault = faultNamed(reading, 'ramp');
	if (fault === null) {
		return null;
	}
	return validateStep(reading, rampStepSchema, written => {
		const {target, parameter, values, hold, confirm, probe, id} = written;
		const names = Object.keys(fault.params.shape);
		if (!names.includes(parameter)) {
			report(
				reading,
				['parameter'],
				unknownNameProblem(
					`The fault "${fault.kind}" has no parameter "${parameter}".`,
					parameter,
					names,
				),
			);
			return null;
		}
		return {
			kind: 'ramp',
			fault,
			parameter,
			values: values.flatMap((value, position) =>
				rampValue(reading, {fault, parameter, value, position}),
			),
			holdMs: hold,
			...(confirm !== undefined && {confirmMs: confirm}),
			probe: probe === undefined ? null : probeSpec(probe),
			targets: target,
			id: id ?? null,
		};
	});
}

function rampValue(
	reading: Reading,
	given: {fault: Fault; parameter: string; value: string | number; position: number},
): Extract<Action, {kind: 'ramp'}>['values'] {
	const {fault, parameter, value, position} = given;
	const parsed = fault.params.safeParse({[parameter]: value});
	if (parsed.success) {
		return [{text: String(value), params: parsed.data}];
	}
	report(reading, ['values', position], {
		code: 'wrong-form',
		message: `"${String(value)}" is no value for "${parameter}".`,
		remedy: `Write ${parsed.error.issues[0]?.message ?? 'what the parameter takes'}.`,
	});
	return [];
}

function faultNamed(reading: Reading, word: 'fault' | 'ramp'): Fault | null {
	const name = reading.written[word];
	const fault = FAULTS.find(({kind}) => kind === name);
	if (fault === undefined) {
		const shown = typeof name === 'string' ? name : '';
		report(reading, [word], {
			code: 'unknown-name',
			message: `There is no fault "${shown}".`,
			remedy: impairmentHint(shown, word) ?? suggestFaults(shown),
		});
	}
	return fault ?? null;
}

type Timed = {readonly at?: number | undefined; readonly after?: number | undefined};

/** zod takes longer to compile a schema than to validate many steps with it, so the wrappers are kept. */
const wrappersOf = memoize<z.ZodType, Record<string, z.ZodType>>(() => ({}));

const underKey = (key: string, schema: z.ZodType): z.ZodType =>
	(wrappersOf(schema)[key] ??= z.strictObject({[key]: schema}));

/** Validates a step against its schema. Messages refer to it by number, as in `step 3`. */
function validateStep<S extends z.ZodType>(
	reading: Reading,
	schema: S,
	make: (value: z.output<S>) => Action | null,
): Step | null {
	const {written, index, placeOf} = reading;
	const name = `step ${index + 1}`;
	const shape = checkShape(
		underKey(name, schema),
		{
			value: {[name]: written},
			placeOf: ([, ...path], part) => placeOf(['steps', index, ...path], part),
		},
		SCENARIO_HINTS,
	);
	pushAll(reading.problems, shape.problems);
	const value = ((shape.value as Record<string, unknown> | null)?.[name] ??
		null) as z.output<S> | null;
	const action = value === null ? null : make(value);
	if (value === null || action === null) {
		return null;
	}
	const {at, after} = value as Timed;
	if (at !== undefined && after !== undefined) {
		report(reading, ['after'], {
			code: 'conflicting-times',
			message: `Step ${index + 1} has both \`at\` and \`after\`.`,
			remedy: 'Keep one of the two.',
		});
	}
	return {...action, atMs: at ?? null, afterMs: after ?? 0, path: ['steps', index]};
}

function probeSpec(written: {
	kind: ProbeSpec['kind'];
	path: string;
	count: number;
	interval: number;
}): ProbeSpec {
	const {kind, path, count, interval} = written;
	return path === 'active-rings'
		? {kind, path: 'rings', isActiveOnly: true, count, intervalMs: interval}
		: {kind, path: path as ProbePath | 'rings', count, intervalMs: interval};
}

function report({problems, placeOf, index}: Reading, path: DocumentPath, problem: Problem): void {
	problems.push(problemAt(placeOf, ['steps', index, ...path], problem));
}
