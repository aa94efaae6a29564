/** The use cases with their arguments checked. */
import * as z from 'zod';
import {PURPOSES} from '../model/design/presets/purposes.ts';
import {type ImportOptions, importFiles as importUnchecked} from '../operations/import/import.ts';
import {ROLLING_KINDS} from '../operations/plan/rolling.ts';
import {parseScenario as loadUnchecked} from '../engines/scenario/load-scenario.ts';
import {findShippedScenario as findUnchecked} from '../engines/scenario/suite.ts';
import {migrateRun} from '../stored/run.ts';
import {
	checked,
	checkedAsync,
	design,
	fileName as file,
	hasKeys,
	made,
	options,
} from './arguments.ts';
import type {AdviseOptions} from './advise/advise.ts';
import {audit as auditUnchecked} from './audit/audit.ts';
import {type CheckOptions, check as checkUnchecked} from './check/check.ts';
import {compareResults} from './compare/compare.ts';
import {
	type DesignSource,
	type OpenedDesign,
	openDesign as openUnchecked,
} from './design/design.ts';
import type {ExplainOptions} from './explain/explain.ts';
import type {ExploreOptions} from './explore/explore.ts';
import {exportDesign as exportUnchecked} from './export/export.ts';
import type {FindOptions} from './find/find.types.ts';
import type {PingOptions} from './ping/ping.ts';
import type {PlanOptions} from './plan/plan.ts';
import type {LoadedScenario} from './prove/named-scenarios.ts';
import type {LibraryProveOptions} from './prove/prove.ts';
import {recheck as recheckUnchecked} from './recheck/recheck.ts';
import {RESULT_SCHEMA_VERSION} from '../judge/scoring/result.schema.ts';
import type {Result} from '../judge/scoring/result.types.ts';
import {migrateResult} from '../stored/result.ts';
import type {ReportInput} from '../report/report.types.ts';
import type {WhatIfOptions} from './what-if/what-if.types.ts';
import {withWaysOut} from '../stored/ways-out.ts';

/** Loads a use case when it is called, so that importing the library stays quick. */
const onFirstUse =
	<Args extends unknown[], Answer>(load: () => Promise<(...args: Args) => Promise<Answer>>) =>
	async (...args: Args): Promise<Answer> =>
		(await load())(...args);

const files = z.array(z.object({name: z.string(), text: z.string()}));
const result = made('the `result` of a run', ['design', 'checks', 'verdict']);
const run = made('what `prove` or `check` returns', ['result', 'network', 'runs']);

/** A caller may pass what it has stored. */
const upToDate = (kept: Result): Result =>
	(kept.schemaVersion as number) === RESULT_SCHEMA_VERSION ? kept : migrateResult(kept);

const runUpToDate = (kept: ReportInput): ReportInput => ({
	...kept,
	result: withWaysOut(upToDate(kept.result), kept.network),
	runs: kept.runs.map(migrateRun),
});

const isIterable = (value: unknown): boolean =>
	hasKeys(value, [Symbol.iterator]) || hasKeys(value, [Symbol.asyncIterator]);

const logList = z.array(z.object({name: z.string(), text: z.string().or(z.custom(isIterable))}));

const logs = z.custom(
	value => (Array.isArray(value) ? logList.safeParse(value).success : isIterable(value)),
	'expected a list of {name, text}',
);

const isScenario = (value: unknown): boolean =>
	typeof value === 'string' || hasKeys(value, ['steps']);

const scenario = z.custom(
	value => [value].flat().every(isScenario),
	'expected a scenario’s text, an object with its `steps`, a shipped name, what `findScenario` or `loadScenario` returns, or a list of them',
);

const engine = z.custom(
	value => typeof value === 'function',
	'expected `liveLab` of ringproof/node, or nothing for the simulator',
);

const faults = z.array(z.object({fault: z.string()})).min(1);

const proveOptions = options<LibraryProveOptions>({
	scenario,
	seeds: z.int().positive(),
	every: z.boolean(),
	engine,
	labs: z.int().positive(),
	notes: z.array(z.string()),
	command: z.string(),
});

const exploreOptions = options<ExploreOptions>({
	depth: z.literal([1, 2, 3]),
	simulate: z.enum(['none', 'timed', 'all']),
	schedules: z.int().nonnegative(),
});

const partNames = z.string().or(z.array(z.string()));

const planOptions = options<PlanOptions>({
	stop: partNames,
	rolling: z.enum(ROLLING_KINDS),
	shutdown: z.boolean(),
	to: design,
	now: z.date(),
	down: partNames,
	reports: files,
	simulate: z.boolean(),
});

const pingOptions = options<PingOptions>({
	between: z.array(z.string()),
	over: z.string(),
	target: z.string(),
	outputFile: z.string(),
});

export const addPing = checkedAsync(
	'addPing',
	{design, output: z.string(), options: pingOptions},
	async (source: DesignSource, output: string, given?: PingOptions) =>
		(await import('./ping/ping.ts')).addPing(source, output, given),
);
export const advise = checkedAsync(
	'advise',
	{design, options: options<AdviseOptions>({alone: z.boolean(), choose: z.int()})},
	onFirstUse(async () => (await import('./advise/advise.ts')).advise),
);
export const audit = checked(
	'audit',
	{design, files, options: options<NonNullable<Parameters<typeof auditUnchecked>[2]>>({})},
	auditUnchecked,
);
export const check = checked('check', {design, options: options<CheckOptions>({})}, checkUnchecked);
export const compare = checked(
	'compare',
	{first: result, second: result},
	(first: Result, second: Result) => compareResults(upToDate(first), upToDate(second)),
);
export const explain = checkedAsync(
	'explain',
	{logs, options: options<ExplainOptions>({design, mask: z.boolean()})},
	onFirstUse(async () => (await import('./explain/explain.ts')).explain),
);
export const explore = checkedAsync(
	'explore',
	{design, options: exploreOptions},
	onFirstUse(async () => (await import('./explore/explore.ts')).explore),
);
export const findBorders = checkedAsync(
	'findBorders',
	{design, path: z.string(), options: options<FindOptions>({faults, every: z.boolean()})},
	onFirstUse(async () => (await import('./find/find.ts')).findBorders),
);
export const findScenario: (name: string) => LoadedScenario = checked(
	'findScenario',
	{name: z.string()},
	findUnchecked,
);
export const importFiles = checked(
	'importFiles',
	{
		files,
		options: options<Omit<ImportOptions, 'strictArp'>>({
			switches: z.string(),
			purpose: z.enum(Object.keys(PURPOSES)),
			storages: z.array(z.string()),
			confirmed: z.array(z.string()),
		}),
	},
	importUnchecked,
);
export const loadScenario: (text: string, file?: string) => LoadedScenario = checked(
	'loadScenario',
	{text: z.string(), file},
	loadUnchecked,
);
export const openDesign: (source: DesignSource, file?: string) => OpenedDesign = checked(
	'openDesign',
	{design, file},
	openUnchecked,
);
export const plan = checkedAsync(
	'plan',
	{design, options: planOptions},
	onFirstUse(async () => (await import('./plan/plan.ts')).plan),
);
export const renderPlan = checkedAsync(
	'renderPlan',
	{
		plan: made('what `plan` returns', ['answer', 'sections', 'steps']),
		format: z.enum(['markdown', 'html', 'scenario', 'json']),
	},
	onFirstUse(async () => (await import('../operations/plan/render/index.ts')).renderPlan),
);
export const prove = checkedAsync(
	'prove',
	{design, options: proveOptions},
	async (source: DesignSource, given?: LibraryProveOptions) =>
		(await import('./prove/prove.ts')).prove(source, given),
);
export const recheck = checked('recheck', {run}, (kept: ReportInput) =>
	recheckUnchecked(runUpToDate(kept)),
);
export const report = checkedAsync(
	'report',
	{run, format: z.string()},
	async (kept: ReportInput, format: string) =>
		(await import('./report/report.ts')).report(runUpToDate(kept), format),
);
export const whatIf = checkedAsync(
	'whatIf',
	{
		design,
		faults,
		options: options<WhatIfOptions>({engine, seeds: z.int().positive()}),
	},
	onFirstUse(async () => (await import('./what-if/what-if.ts')).whatIf),
);

export const exportDesign = checked(
	'exportDesign',
	{design, options: options<{readonly file?: string}>({})},
	(source: DesignSource, given: {readonly file?: string} = {}) =>
		exportUnchecked(openUnchecked(source, given.file)),
);
