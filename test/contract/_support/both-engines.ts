/** The same plans on the live lab and on the simulator. */
import {mkdirSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {createDockerEngine} from '../../../src/engines/docker/engine.ts';
import type {Engine, EngineOptions} from '../../../src/engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import type {PlannedRun} from '../../../src/engines/scenario/plan.types.ts';
import {runScenarios} from '../../../src/engines/scenario/runner.ts';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';
import type {PairedRuns} from './comparison.ts';
import {type InRoom, roomFor} from '../../_support/room-for.ts';

export type Trial = {
	readonly network: Network;
	readonly plans: readonly PlannedRun[];
	readonly seed: number;
};

const ALWAYS: InRoom = async work => work();

/** One lab has at most as many runs; a design with more has several, side by side where there is room. */
const RUNS_A_LAB = 14;

/** Starting containers and daemons takes far more of the host than running them, and would stall the labs that already measure. */
const inTurn = roomFor(3);

export async function runOnBoth(trial: Trial, inRoom: InRoom = ALWAYS): Promise<PairedRuns> {
	const {network, seed, plans} = trial;
	const options: EngineOptions = {network, seed, onProgress: () => undefined};
	const labCount = Math.ceil(plans.length / RUNS_A_LAB);
	const parts = Array.from({length: labCount}, (_, lab) =>
		plans.slice((lab * plans.length) / labCount, ((lab + 1) * plans.length) / labCount),
	);
	const tried = await Promise.all(
		parts.map(async part => {
			const own = {...trial, plans: part};
			return {
				measured: await inRoom(async () => runOn(createDockerEngine(options), own)),
				// In a lab of its own too: what one run has shown to be hopeless is not tried again by the next.
				simulated: await runOn(createSimulator(options), own),
			};
		}),
	);
	return {
		network,
		measured: tried.flatMap(({measured}) => measured),
		simulated: tried.flatMap(({simulated}) => simulated),
	};
}

/** The runs with these ids once more; all others stay as they were measured. */
export async function measureAgain(
	trial: Trial,
	tried: PairedRuns,
	ids: readonly string[],
): Promise<PairedRuns> {
	const again = await runOnBoth({...trial, plans: trial.plans.filter(({id}) => ids.includes(id))});
	const renewed = (
		before: PairedRuns['measured'],
		runs: PairedRuns['measured'],
	): PairedRuns['measured'] => before.map(run => runs.find(({id}) => id === run.id) ?? run);
	return {
		...tried,
		measured: renewed(tried.measured, again.measured),
		simulated: renewed(tried.simulated, again.simulated),
	};
}

export async function runOn(
	engine: Engine,
	{network, plans}: Trial,
): Promise<readonly ScenarioRun[]> {
	const lacks = (await engine.lacks()).filter(({isPartial}) => isPartial !== true);
	if (lacks.length > 0) {
		throw new Error(lacks.map(({what, why, remedy}) => `${what}: ${why} ${remedy}`).join('\n'));
	}
	try {
		await (engine.kind === 'docker' ? inTurn(() => engine.up()) : engine.up());
		return await runScenarios(plans, {engine, network});
	} finally {
		await engine.down();
	}
}

/** Both histories, and what else is needed to repeat them, for those who look for the cause of a disagreement. */
export function keepTried(
	folder: string,
	{measured, simulated}: PairedRuns,
	files: Readonly<Record<string, string>> = {},
): void {
	mkdirSync(folder, {recursive: true});
	const texts = {
		...files,
		'measured.json': JSON.stringify(measured),
		'simulated.json': JSON.stringify(simulated),
	};
	for (const [name, text] of Object.entries(texts)) {
		writeFileSync(join(folder, name), text);
	}
}
