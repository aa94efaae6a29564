/** Starts a lab that a user's own test drives, live or simulated, with the test's containers on the nodes, and its faults and assertions. */
import * as z from 'zod';
import {unavailable, usage} from '../../core/errors.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {EngineKind, EngineOptions} from '../../engines/interface/engine.types.ts';
import type {ScenarioLab} from '../../engines/scenario/lab.ts';
import type {Patience} from '../../engines/scenario/patience.ts';
import {openScenario} from '../../engines/scenario/stepwise/open-scenario.ts';
import {warmUp} from '../../engines/scenario/warm-up.ts';
import {
	callback,
	checkedAsync,
	design as designArgument,
	warn,
	type OptionSchemas,
} from '../arguments.ts';
import {type Clock, platformClock} from '../clock.ts';
import {type DesignSource, openDesign} from '../design/design.ts';
import {announceLeftOut} from '../unsupported-features.ts';
import type {OnProgress} from '../progress.types.ts';
import type {LabTest} from './lab-test.ts';
import {runningLab} from './running-lab.ts';
import type {RunningLab} from './running-lab.types.ts';

export type StartLabOptions = {
	/** With `simulator`, the test needs no Docker, runs in virtual time, and has guests but no containers. */
	readonly engine?: EngineKind;
	/** The design's file name, for messages. */
	readonly file?: string;
	/** The seed that decides random targets such as `any-one-cable`, and which frames the cables lose. */
	readonly seed?: number;
	/** As in a scenario: with `false` a split brain does not fail the test, and with `true` `stop` throws for any harm that no expectation mentions. */
	readonly failOnHarm?: boolean;
	/** There is one set of rules of time, so this may be left out. 1 gets a warning. */
	readonly schemaVersion?: 1 | 2;
	/** With `false`, no emulated watchdog resets a node with HA guests after a minute without quorum. */
	readonly resetsNodes?: boolean;
	readonly onProgress?: OnProgress;
};

type StartLab = (source: DesignSource, given?: StartLabOptions) => Promise<RunningLab>;

type MakeEngine = (
	options: EngineOptions,
	kind: EngineKind,
) => LabTest['engine'] | Promise<LabTest['engine']>;

const OPTIONS = z.object({
	engine: z.enum(['docker', 'simulator']),
	file: z.string(),
	seed: z.number(),
	failOnHarm: z.boolean(),
	schemaVersion: z.literal([1, 2]),
	resetsNodes: z.boolean(),
	onProgress: callback,
} satisfies OptionSchemas<StartLabOptions>);

/** Returns `startLab` with its arguments checked. `idleClock` counts the time in which the test's process had nothing to do. */
export const labStarter = (makeEngine: MakeEngine, idleClock: Clock = () => 0): StartLab =>
	checkedAsync(
		'startLab',
		{design: designArgument, options: OPTIONS},
		(source: DesignSource, given?: StartLabOptions) =>
			startLabOn({makeEngine, idleClock}, source, given),
	);

const HOW_TO_SKIP = "With `{engine: 'simulator'}`, `startLab` needs none.";

/** @throws RingproofError for a wrong argument (64), a wrong design (65), or a lab that cannot be built or does not form (69) */
async function startLabOn(
	{makeEngine, idleClock}: {readonly makeEngine: MakeEngine; readonly idleClock: Clock},
	source: DesignSource,
	given: StartLabOptions = {},
): Promise<RunningLab> {
	const design = openDesign(source, given.file);
	const {network} = design;
	const {seed = 1, engine: kind = 'docker', failOnHarm, resetsNodes = true, onProgress} = given;
	checkOptions(given);
	const startedAtMs = platformClock();
	const onStep = (text: string): void => onProgress?.({kind: 'waiting', text});
	const imageBuild = {onBegin: (notice: string) => warn(`${notice} ${HOW_TO_SKIP}`), onStep};
	const engine = await makeEngine(
		{network, seed, onProgress: onStep, resetsNodes, imageBuild},
		kind,
	);
	const {notes, hasGaps} = await announceLeftOut(engine, warn);
	await engine.up();
	try {
		const scenario = await openScenario(engine, {
			network,
			seed,
			failOnHarm,
			bringUp: formCluster,
			onNoEffect: warn,
		});
		const versions = await engine.versions();
		return runningLab({
			engine,
			scenario,
			design,
			seed,
			startedAtMs,
			idleClock,
			versions,
			notes,
			hasGaps,
			watched: [],
			thrown: new Set(),
		});
	} catch (error) {
		await engine.down();
		throw error;
	}
}

function checkOptions({engine, resetsNodes, schemaVersion}: StartLabOptions): void {
	if (engine === 'simulator' && resetsNodes === false) {
		throw usage(
			'wrong-argument',
			'`resetsNodes: false` needs the live lab. The simulator runs the HA manager, which resets nodes.',
			'Remove the option, or make no guest highly available.',
		);
	}
	if (schemaVersion === 1) {
		warn(
			'`startLab` has one set of rules of time, and ignores `schemaVersion: 1`. Remove it, and call ' +
				"`step({wait: 'settled'})` before an expectation about the recovery from a ramp or a fault with `for`.",
		);
	}
}

async function formCluster(
	lab: ScenarioLab,
	{formLimitMs, everyVoteLimitMs}: Patience,
): Promise<void> {
	await lab.engine.startCluster(lab.members);
	if ((await lab.waitForHealthy(formLimitMs)) !== 'met') {
		const message = `The cluster did not form within ${formatDurationMs(formLimitMs)}.`;
		const remedy = 'Run `ringproof prove DESIGN` to see why.';
		throw unavailable('cluster-not-formed', message, {remedy});
	}
	await lab.waitForEveryVote(everyVoteLimitMs);
	await warmUp(lab);
}
