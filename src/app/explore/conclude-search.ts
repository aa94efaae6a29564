/** Builds the exploration's result from all answers of a search, and shrinks each schedule that violates a requirement. */
import {
	shrinkViolations,
	violatingCounts,
	type FoundViolation,
} from '../../judge/explore/conclude/violations.ts';
import {deriveExplorationFindings} from '../../judge/explore/conclude/findings.ts';
import {PROPERTY_TITLES} from '../../judge/explore/random/properties.ts';
import {formatScheduleAsScenario} from '../../judge/explore/random/scenario-text.ts';
import type {StartWorkers} from '../../judge/explore/run/jobs.types.ts';
import type {SearchOptions} from '../../judge/explore/run/search-plan.ts';
import {
	EXPLORATION_SCHEMA_VERSION,
	type Exploration,
} from '../../judge/scoring/exploration.schema.ts';
import {listUndecided} from '../../judge/scoring/pipeline.ts';
import {withRemedies} from '../advise/remedies.ts';
import type {Design} from '../design/design.ts';
import {identityOf} from '../design/identity.ts';
import type {OnProgress} from '../progress.types.ts';
import type {Searched} from './search.ts';
import {shellLine} from '../shell-line.ts';
import {judge} from '../../judge/scoring/judge.ts';

export type FinishedSearch = Searched & {
	readonly design: Design;
	readonly options: SearchOptions;
	readonly startedAtMs: number;
	readonly durationMs: number;
	readonly versions: Exploration['versions'];
	readonly command: string;
	/** The folder in which the found scenarios will be saved. The replay commands name it. */
	readonly folder: string;
	readonly workers: StartWorkers;
	readonly onProgress: OnProgress;
};

/** A shrunk schedule that violates a requirement, as a scenario file for `prove`. */
export type FoundScenario = {readonly fileName: string; readonly text: string};

export type Explored = {
	readonly exploration: Exploration;
	/** The scenario files, in the order of the exploration's violations. */
	readonly scenarios: readonly FoundScenario[];
};

export async function concludeSearch(search: FinishedSearch): Promise<Explored> {
	const {design, options, plan, answers} = search;
	const {network} = design;
	const found = await shrunkViolations(search);
	const scenarios = found.map((violation, index) => scenarioOf(violation, index, search));
	const random = {
		schedules: options.schedules,
		violating: violatingCounts({options, answers}),
		violations: found.map((violation, index) => {
			const file = `${search.folder}/${scenarios[index]?.fileName ?? ''}`;
			return violationOf(violation, {file, search});
		}),
	};
	const proof = search.proof ?? judge({network, runs: []});
	const {verdict, reasons, consequences} = proof;
	const {notes, ...findings} = deriveExplorationFindings({
		network,
		plan,
		options,
		answers,
		table: consequences,
	});
	// A forecast leaves answers open that only a run can give.
	const undecided = listUndecided({...proof, requirements: network.requirements}).filter(
		({status}) => status === 'fail' || options.simulate !== 'none',
	);
	const exploration: Exploration = {
		schemaVersion: EXPLORATION_SCHEMA_VERSION,
		design: identityOf(design),
		seed: options.seed,
		depth: options.depth,
		simulate: options.simulate,
		startedAt: new Date(search.startedAtMs).toISOString(),
		durationMs: search.durationMs,
		command: search.command,
		versions: search.versions,
		verdict,
		reasons,
		findings: withRemedies(design, proof).findings,
		...(verdict !== 'not-ready' && undecided.length > 0 && {undecided}),
		consequences,
		...findings,
		random: options.schedules === 0 ? null : random,
		notes,
	};
	return {exploration, scenarios};
}

async function shrunkViolations(search: FinishedSearch): Promise<readonly FoundViolation[]> {
	const {design, options, answers, workers, onProgress} = search;
	if (options.schedules === 0) {
		return [];
	}
	await using pool = workers({network: design.network, seed: options.seed});
	onProgress({kind: 'begin', title: 'shrinking what was violated'});
	const found = await shrinkViolations({network: design.network, options, answers, pool});
	onProgress({kind: 'end', status: 'completed', reason: null});
	return found;
}

function scenarioOf(
	{schedule, property, number}: FoundViolation,
	index: number,
	{design, options}: FinishedSearch,
): FoundScenario {
	const name = `found-${index + 1}-${property}`;
	const text = formatScheduleAsScenario(schedule, {
		name,
		title: PROPERTY_TITLES[property],
		purpose: `Shows a violation of ${property} that a random search found.`,
		comment: [
			`Found by \`ringproof explore\` on the design ${design.network.name}, seed ${options.seed}, schedule ${number}.`,
			`It uses names of that design. Replay it with \`ringproof prove DESIGN --scenario THIS-FILE --seed ${options.seed}\`.`,
		],
	});
	return {fileName: `${name}.yaml`, text};
}

function violationOf(
	{property, number, eventsBefore, schedule, ...found}: FoundViolation,
	{file, search}: {readonly file: string; readonly search: FinishedSearch},
): NonNullable<Exploration['random']>['violations'][number] {
	const seed = String(search.options.seed);
	const words = ['ringproof', 'prove', search.design.file, '--scenario', file];
	return {
		property,
		title: PROPERTY_TITLES[property],
		schedule: number,
		eventsBefore,
		events: schedule.events,
		...found,
		file,
		replay: shellLine([...words, '--engine', 'simulator', '--seed', seed]),
		live: null,
	};
}
