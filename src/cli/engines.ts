/** Chooses which engines run a design. */
import {availableParallelism} from 'node:os';
import {requireAble, findBlockingUnsupportedFeature} from '../app/unsupported-features.ts';
import type {MakeEngine, ProveOptions} from '../app/prove/prove.ts';
import {EXIT, hasProblem, isFailure, RingproofError} from '../core/errors.ts';
import {storesLeftOut} from '../engines/docker/lab-network.ts';
import {ENGINES_DISAGREE, LAB_HAS_RUNS, LAB_TOO_LARGE} from '../engines/docker/self-check/codes.ts';
import type {EngineKind, ImageBuild} from '../engines/interface/engine.types.ts';
import type {Network} from '../model/network/network.types.ts';
import {type BuildScreen, showImageBuild} from './image-build.ts';
import type {Guard} from './interruption.ts';

/** `auto` chooses the live lab if this machine can run one for the design, and the simulator otherwise. */
export const ENGINE_CHOICES = ['auto', 'docker', 'simulator', 'both'] as const;

export type EngineChoice = (typeof ENGINE_CHOICES)[number];

export type ChosenEngines = {
	/** The engine to use, or for `both` the live lab and then the simulator. */
	readonly kinds: readonly EngineKind[];
	/** What a reader of the result must know about the choice. */
	readonly notes: readonly string[];
};

type Demand = BuildScreen & {
	readonly choice: EngineChoice;
	readonly network: Network;
	readonly isDefaultSuite: boolean;
};

/** The errors of labs that did not come up, before any lab of the same work had come up. */
const startFailures = new WeakSet<RingproofError>();

let hasStartedLab = false;

/** Does the work on the chosen engines. With `auto`, it starts over in the simulator when the live lab does not come up. */
export async function onChosenEngines<Result>(
	demand: Demand,
	work: (chosen: ChosenEngines) => Promise<Result>,
): Promise<Result> {
	const chosen = await chooseEngines(demand);
	hasStartedLab = false;
	try {
		return await work(chosen);
	} catch (error) {
		const mayFallBack = demand.choice === 'auto' && !demand.guard.signal.aborted;
		if (
			!mayFallBack ||
			!(error instanceof RingproofError) ||
			!leavesItToSimulator(error, startFailures.has(error))
		) {
			throw error;
		}
		const why = error.problems.map(({message, remedy = ''}) => `${message} ${remedy}`.trim());
		const note = `Simulated, because the live lab did not start: ${why.join(' ')}`;
		return work({kinds: ['simulator'], notes: [note]});
	}
}

/**
 * Whether the simulator may answer after this error of a lab: the first lab did not start, or a lab is too large. It may not if the lab has contradicted
 * the simulator or finished a scenario, since the lab may then have found a flaw.
 */
export function leavesItToSimulator(error: RingproofError, isOfFirstStart: boolean): boolean {
	const has = (code: string): boolean => hasProblem(error, code);
	return (isOfFirstStart || has(LAB_TOO_LARGE)) && !has(ENGINES_DISAGREE) && !has(LAB_HAS_RUNS);
}

/** Chooses the engines without running anything. Throws with all that a requested engine lacks for the network (exit code 69). */
async function chooseEngines(demand: Demand): Promise<ChosenEngines> {
	const {choice, network, guard, isDefaultSuite} = demand;
	const imageBuild = showImageBuild({canSimulate: true, ...demand});
	const options = {network, seed: 0, onProgress: () => undefined, imageBuild};
	if (choice === 'auto') {
		// Only the default suite fills in what a lab leaves out.
		const [leftOut] = isDefaultSuite ? [] : storesLeftOut(network);
		if (leftOut !== undefined) {
			return {
				kinds: ['simulator'],
				notes: [`Simulated, because a live lab lacks ${leftOut.what}.`],
			};
		}
		const unsupported = await findBlockingUnsupportedFeature(
			await engineOf('docker', guard)(options),
		);
		return unsupported === undefined
			? {kinds: ['docker'], notes: []}
			: {
					kinds: ['simulator'],
					notes: [
						`Simulated, because a live lab lacks ${unsupported.what}: ${unsupported.why} ${unsupported.remedy}`.trim(),
					],
				};
	}
	const kinds: readonly EngineKind[] = choice === 'both' ? ['docker', 'simulator'] : [choice];
	for (const kind of kinds) {
		await requireAble(await engineOf(kind, guard)(options));
	}
	return {kinds, notes: []};
}

/** The fewest servers for which threads pay off. Each thread has to load and warm up the simulator first. */
const SERVERS_FOR_THREADS = 7;

/** The most worker threads. Each has its own heap, and this many finish all other scenarios while the longest one runs. */
const THREADS_MAX = 8;

/** Returns the simulator's worker pool, if the design is large enough to benefit. */
export async function workersFor({devices}: Network): Promise<Pick<ProveOptions, 'workers'>> {
	if (devices.filter(({kind}) => kind === 'server').length < SERVERS_FOR_THREADS) {
		return {};
	}
	const {startWorkers} = await import('../workers/worker-pool.ts');
	return {workers: setting => startWorkers(setting, Math.min(THREADS_MAX, availableParallelism()))};
}

/** Returns a factory that imports the engine only when it is used, as each is large. A live lab is removed on an interruption, and notes a failed start. */
export function engineOf(kind: EngineKind, guard: Guard, imageBuild?: ImageBuild): MakeEngine {
	return async options => {
		if (kind === 'simulator') {
			return (await import('../engines/simulator/simulator.ts')).createSimulator(options);
		}
		const engine = (await import('../engines/docker/engine.ts')).createDockerEngine({
			...options,
			...(imageBuild && {imageBuild}),
		});
		return {
			...engine,
			up: async onWaiting => {
				guard.onInterrupt(engine.down);
				try {
					await engine.up(onWaiting);
					hasStartedLab = true;
				} catch (error) {
					if (isFailure(error, EXIT.unavailable) && !hasStartedLab) {
						startFailures.add(error);
					}
					throw error;
				}
			},
		};
	};
}
