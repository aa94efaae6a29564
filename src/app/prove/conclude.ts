/** Builds the result from which every report is made. */
import {findById} from '../../core/named-items.ts';
import {findDelayMargin} from '../advise/steps/delay-margin.ts';
import {uniq} from 'es-toolkit/array';
import {formatSettings} from '../../core/design-commands.ts';
import {joined} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {EMULATED_WATCHDOG} from '../../engines/interface/stored-words.ts';
import {withFixes} from '../../judge/scoring/test-view/view-tests.ts';
import type {ReportInput} from '../../report/report.types.ts';
import {describeUntestedLines} from '../../report/summary/coverage.ts';
import {hardwareOf} from '../../report/summary/hardware.ts';
import {judge} from '../../judge/scoring/judge.ts';
import {RESULT_SCHEMA_VERSION} from '../../judge/scoring/result.schema.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {Simulate} from '../advise/proofs/proofs.ts';
import {withProvenRemedies, withRemedies} from '../advise/remedies.ts';
import type {Design} from '../design/design.ts';
import {identityOf} from '../design/identity.ts';
import {crashNotes} from './crash-notes.ts';
import {listedLines} from '../../model/network/default-limit.ts';
import {rttGateMs} from '../../model/network/rtt-gate.ts';
import {describeScope} from '../../judge/scoring/scope.ts';
import {isReset} from '../../engines/interface/resets.ts';

/** What a proof or a forecast has produced, before it is judged. */
export type Found = {
	readonly design: Design;
	readonly runs: readonly ScenarioRun[];
	readonly engine: Result['engine'];
	readonly named?: true;
	readonly seed: number;
	readonly startedAtMs: number;
	readonly durationMs: number;
	readonly command: string;
};

/** Judges the runs and adds the next steps, which are checked only by the forecast. */
export function conclude(found: Found): ReportInput {
	const {design, runs} = found;
	return inputOf(found, withRemedies(design, judge({network: design.network, runs})));
}

/** Judges the runs and searches for no repairs, for a result that is only compared. */
export const concludeWithoutAdvice = (found: Found): ReportInput =>
	inputOf(found, {...judge({network: found.design.network, runs: found.runs}), nextSteps: []});

/** Simulates the needed steps too. Named scenarios do not judge the whole design, so their steps stay a forecast. */
export async function concludeProof(found: Found, simulate: Simulate): Promise<ReportInput> {
	const {design, runs, named} = found;
	if (named === true) {
		return conclude(found);
	}
	const judgement = judge({network: design.network, runs});
	const input = inputOf(found, await withProvenRemedies(design, judgement, simulate));
	const {network, result} = input;
	const changes = findById(result.findings, 'ring-latency')?.repair ?? [];
	const margin = await findDelayMargin({network, judged: result, changes, seed: found.seed});
	return {...input, result: {...result, ...margin}};
}

function inputOf(found: Found, judgement: ReturnType<typeof withRemedies>): ReportInput {
	const {text: designText, network} = found.design;
	const result = {
		...buildResult(found, judgement),
		...describeScope(network, judgement.consequences),
	};
	return {result, network, runs: found.runs, designText, exploration: null};
}

/** Adds to a judgement what was judged, and how. */
export function buildResult(
	{design, runs, startedAtMs, engine, ...rest}: Found,
	judgement: ReturnType<typeof withRemedies>,
): Result {
	const {network} = design;
	const {acceptRegressions} = network.requirements;
	const gateMs = rttGateMs(network);
	return {
		schemaVersion: RESULT_SCHEMA_VERSION,
		design: identityOf(design),
		requirements: {
			profile: network.requirements.profile,
			purpose: {
				name: network.requirements.survival.purpose,
				why: network.requirements.survival.why,
			},
			lines: listedLines(network.requirements),
			...(acceptRegressions && {acceptRegressions}),
		},
		...rest,
		command: `${rest.command}${formatSettings(design.settings)}${gateMs === undefined ? '' : ` --max-rtt ${gateMs}ms`}`,
		engine: {
			...engine,
			versions: {...engine.versions, ...serviceImages(runs)},
			notes: [
				...(design.settings
					? [`Set for this run, and not in ${design.file}: ${joined(design.settings)}.`]
					: []),
				...engine.notes,
				...describeUntestedLines(network),
				...crashNotes(runs),
				...emulationNotes(runs),
				...trustNotes(judgement.scenarios),
			],
			...(engine.methodNotes && {methodNotes: [...engine.methodNotes, ...emulationNotes(runs)]}),
		},
		startedAt: new Date(startedAtMs).toISOString(),
		...judgement,
		...(judgement.tests && {tests: withFixes(judgement.tests, judgement.findings)}),
		hardware: hardwareOf(network),
		notJudged: [],
	};
}

/** Returns the image of each of the user's containers, with its id cut off 12 digits after `sha256:`. */
function serviceImages(runs: readonly ScenarioRun[]): Readonly<Record<string, string>> {
	const images = runs
		.flatMap(({events}) => events.filter(event => event.kind === 'note'))
		.flatMap(({topic, values: {name, image, imageId}}) =>
			topic === 'container' && image !== undefined
				? {
						key: `image of ${name}`,
						text: `${image} ${String(imageId).replace(/(?<=:\w{12}).*/, '')}`,
					}
				: [],
		);
	return Object.fromEntries(
		[...groupBy(images, ({key}) => key)].map(([key, sameKey]) => [
			key,
			uniq(sameKey.map(({text}) => text)).join(' and '),
		]),
	);
}

const SCALE_TOPICS = new Set(['load-scale', 'tunnel-paced', 'slow-motion']);

/** Returns the notes on the scale at which a live lab measured, and on its watchdog if that reset a node or a test relied on it. */
function emulationNotes(runs: readonly ScenarioRun[]): readonly string[] {
	const texts = runs.flatMap(({events, test}) => {
		const isShown = (topic: string): boolean =>
			SCALE_TOPICS.has(topic) ||
			(topic === EMULATED_WATCHDOG && (test !== undefined || events.some(isReset)));
		return events.flatMap(event =>
			event.kind === 'note' && isShown(event.topic) ? event.text : [],
		);
	});
	return uniq(texts);
}

/** Returns one note for all scenarios that host load has skewed. Each scenario's own result has the details. */
function trustNotes(scenarios: Result['scenarios']): readonly string[] {
	const busy = scenarios.filter(({untrusted}) => untrusted !== null);
	const measured = scenarios.filter(
		({evidence, status}) => evidence === 'measured' && status !== 'not-applicable',
	);
	const [first] = busy;
	return first === undefined
		? []
		: [
				`The lab’s figures in ${busy.length} of ${measured.length} scenarios are skewed by host load. ${first.id}: ${first.untrusted ?? ''}`,
			];
}
