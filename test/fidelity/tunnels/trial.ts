/** Runs a draw on a tunnel in one engine. */
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import type {Engine, EngineOptions} from '../../../src/engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {loadScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';
import {runOn} from '../../contract/_support/both-engines.ts';
import type {TunnelDraw} from './draw.ts';
import {type Times, timesOf} from './times.ts';

const SEEDS = [1, 2, 3, 4, 5];

export async function runDraw(
	{designText, scenarioText}: TunnelDraw,
	createEngine: (options: EngineOptions) => Engine,
	seed: number,
): Promise<ScenarioRun> {
	const network = loadNetwork(designText, 'design.yaml');
	const plans = planRuns([loadScenario(scenarioText, 'scenario.yaml')], {network, seed});
	const engine = createEngine({network, seed, onProgress: () => undefined});
	const [run] = await runOn(engine, {network, plans, seed});
	if (run?.status !== 'completed') throw new Error(run?.reason ?? 'Nothing was planned.');
	return run;
}

export function timesIn({designText}: TunnelDraw, {events}: ScenarioRun): Times {
	const {cluster} = loadNetwork(designText, 'design.yaml');
	return timesOf(events, cluster?.members.map(({device}) => device) ?? []);
}

/** The simulator's times, one for each seed. */
export async function simulatedTimes(drawn: TunnelDraw): Promise<readonly Times[]> {
	const times = [];
	for (const seed of SEEDS) times.push(timesIn(drawn, await runDraw(drawn, createSimulator, seed)));
	return times;
}
