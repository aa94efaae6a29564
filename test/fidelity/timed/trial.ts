/** Runs a draw in one engine. */
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import type {Engine, EngineOptions} from '../../../src/engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';
import {runOn} from '../../contract/_support/both-engines.ts';
import type {Subject, TimedDraw, Times} from './timed.types.ts';

const SEEDS = [1, 2, 3, 4, 5];

export async function runDraw(
	{designText, scenarioText}: TimedDraw,
	createEngine: (options: EngineOptions) => Engine,
	seed: number,
): Promise<ScenarioRun> {
	const network = loadNetwork(designText, 'design.yaml');
	const plans = planRuns([parseScenario(scenarioText, 'scenario.yaml')], {network, seed});
	const engine = createEngine({network, seed, onProgress: () => undefined});
	const [run] = await runOn(engine, {network, plans, seed});
	if (run?.status !== 'completed') throw new Error(run?.reason ?? 'Nothing was planned.');
	return run;
}

export function timesIn(subject: Subject, {designText}: TimedDraw, {events}: ScenarioRun): Times {
	return subject.timesOf(events, loadNetwork(designText, 'design.yaml'));
}

/** The simulator's times, one for each seed. */
export async function simulatedTimes(
	subject: Subject,
	drawn: TimedDraw,
): Promise<readonly Times[]> {
	const times = [];
	for (const seed of SEEDS) {
		times.push(timesIn(subject, drawn, await runDraw(drawn, createSimulator, seed)));
	}
	return times;
}
