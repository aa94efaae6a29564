/** Reads what a search varies, and tries one value of it as `prove` or `what-if` would. */
import type * as z from 'zod';
import {bug} from '../../core/errors.ts';
import {faultStepSchemas} from '../../engines/scenario/schema.ts';
import {LONGER_MS} from '../../judge/compare/amounts.ts';
import {runSuite} from '../../judge/explore/run/prove-network.ts';
import {simulatorFor} from '../../judge/explore/run/simulator-jobs.ts';
import {judge} from '../../judge/scoring/judge.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {designSchema} from '../../model/design/schema/design.ts';
import {listedLines} from '../../model/network/default-limit.ts';
import type {Network} from '../../model/network/network.types.ts';
import {rttGateMs, withRttGate} from '../../model/network/rtt-gate.ts';
import type {Design} from '../design/design.ts';
import {readSetting, withSettings} from '../design/settings.ts';
import {testOfFaults, withSelectors} from '../what-if/test-of-faults.ts';
import {countSeeds, runWhatIf} from '../what-if/what-if.ts';
import type {WhatIfFault} from '../what-if/what-if.types.ts';
import {listJudgedEffects, listOutcomeEffects} from './effects.ts';
import type {FindOptions, Reading} from './find.types.ts';
import {quantityOf} from './quantity.ts';

export type Question = ReturnType<typeof openQuestion>;

/** @throws RingproofError (64) for a path that the design or the faults do not have, or that is no quantity */
export function openQuestion(design: Design, asked: string, options: FindOptions) {
	const {seed = 1, every = false} = options;
	const [path = '', range] = asked.split(/=(.*)/s).map(part => part.trim());
	const setting = `--find ${asked}`;
	// A target that is left to chance is drawn once, so that every try breaks the same part.
	const faults = (options.faults ?? []).map(fault => withSelectors(design.network, fault, seed));
	const varied = /[.[]/.test(path) ? [] : listVaried(faults, path);
	const [first] = varied;
	const faultsWith = (text: string) =>
		faults.map(fault => (varied.includes(fault) ? {...fault, [path]: text} : fault));
	const key = first
		? readFaultKey(design.network, first, path)
		: readDesignKey(design, path, setting);
	const quantity = quantityOf({...key, range, setting});

	const designWith = (value: number): Design => {
		const changed = withSettings(design, [`${path}=${quantity.format(value)}`]);
		return {...changed, network: withRttGate(changed.network, rttGateMs(design.network))};
	};
	return {
		design,
		path,
		quantity,
		seed,
		every,
		faults,
		faultsWith,
		withValue: (value: number) => ({
			design: first ? design : designWith(value),
			faults: faultsWith(quantity.format(value)),
		}),
	};
}

function readDesignKey(design: Design, path: string, setting: string) {
	const keys = readSetting(design, path, setting);
	const stated = keys.find(({value}) => value !== undefined)?.value;
	return {schema: designSchema, path: keys[0]?.path ?? [], stated};
}

function readFaultKey(network: Network, fault: WhatIfFault, key: string) {
	const schema = schemaOf(fault);
	if (schema === undefined) {
		// This throws the usual error for a mistyped fault.
		testOfFaults(network, [fault], {seed: 1, waits: []});
	}
	return {schema: schema ?? bug('An unknown fault was accepted'), path: [key], stated: fault[key]};
}

const schemaOf = ({fault}: WhatIfFault): z.ZodObject | undefined =>
	[...faultStepSchemas].find(([{kind}]) => kind === fault)?.[1];

/** The faults that state the key, or else the last one that takes it. If none does, the last one gets the blame. */
function listVaried(faults: readonly WhatIfFault[], key: string): readonly WhatIfFault[] {
	const stating = faults.filter(fault => Object.hasOwn(fault, key));
	const taking = faults.filter(fault => Object.hasOwn(schemaOf(fault)?.shape ?? {}, key));
	return stating.length > 0 ? stating : (taking.length > 0 ? taking : faults).slice(-1);
}

export const forecastValue = (question: Question, value: number): Reading =>
	readJudgement(question.withValue(value).design.network, []);

function readJudgement(network: Network, runs: readonly ScenarioRun[]): Reading {
	const requirements = {...network.requirements, lines: listedLines(network.requirements)};
	return {
		effects: listJudgedEffects({...judge({network, runs}), requirements}),
		seeds: 1,
		isForecast: runs.length === 0,
	};
}

export async function runValue(
	question: Question,
	value: number,
	{nthSeed, proofSeeds}: {readonly nthSeed: number; readonly proofSeeds: number},
): Promise<Reading> {
	const {design, faults} = question.withValue(value);
	const {network} = design;
	const seed = question.seed + nthSeed;
	if (faults.length === 0) {
		const runs = await runSuite(network, {seed, every: question.every, run: simulatorFor(network)});
		return {...readJudgement(network, runs), seeds: proofSeeds};
	}
	const {answer, found} = await runWhatIf(design, faults, {seed, seeds: 1});
	return {
		effects: listOutcomeEffects(network, answer.outcome),
		outcome: answer.outcome,
		seeds: countSeeds(network, found.runs[0]),
		limits: [
			`Interruptions of up to ${LONGER_MS / 1000} s are not listed.`,
			...answer.faults.flatMap(({notes}) => notes.map(note => `${note}.`)),
			...answer.limits,
		],
	};
}
