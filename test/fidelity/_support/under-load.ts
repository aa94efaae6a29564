/** A design's own bulk traffic on both engines, and how far their figures are apart. */
import {runPlanned} from '../../../src/app/prove/run-planned.ts';
import {maxOf} from '../../../src/core/lists.ts';
import {createDockerEngine} from '../../../src/engines/docker/engine.ts';
import type {Engine} from '../../../src/engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';

export type Figure = {readonly live: number; readonly simulated: number};

export type UnderLoad = {
	/** Of the slowest pair. */
	readonly medianMs: Figure;
	readonly ratesBps: ReadonlyMap<string, Figure>;
	readonly liveRun: ScenarioRun;
};

export async function underLoad(network: Network): Promise<UnderLoad> {
	const options = {network, seed: 1, onProgress: () => undefined};
	const simulated = await runOn(createSimulator(options), network);
	const live = await runOn(createDockerEngine(options), network);
	const liveRates = ratesOf(live);
	return {
		medianMs: {live: medianMsOf(live), simulated: medianMsOf(simulated)},
		ratesBps: new Map(
			[...ratesOf(simulated)].map(([id, bps]) => [
				id,
				{live: liveRates.get(id) ?? 0, simulated: bps},
			]),
		),
		liveRun: live,
	};
}

/** −0.1: the live figure is 10 % below the simulated one. */
export const deviationOf = ({live, simulated}: Figure): number => live / simulated - 1;

async function runOn(engine: Engine, network: Network): Promise<ScenarioRun> {
	const plans = planRuns([findShippedScenario('under-load')], {network, seed: 1});
	const {runs} = await runPlanned(engine, {plans, network, onProgress: () => undefined});
	const [run] = runs;
	if (run?.status !== 'completed') {
		throw new Error(
			`${network.name} did not run under load (${engine.kind}): ${run?.reason ?? ''}`,
		);
	}
	return run;
}

const resultsOf = ({events}: ScenarioRun) =>
	events.flatMap(event => (event.kind === 'probe' ? [event.result] : []));

function medianMsOf(run: ScenarioRun): number {
	const pairs = resultsOf(run).flatMap(result => (result.kind === 'rtt' ? result.pairs : []));
	return maxOf(pairs.map(({p50Ms}) => p50Ms ?? Infinity));
}

function ratesOf(run: ScenarioRun): ReadonlyMap<string, number> {
	const flows = resultsOf(run).flatMap(result => (result.kind === 'flows' ? result.flows : []));
	return new Map(flows.flatMap(({id, rateBps}) => (rateBps === null ? [] : [[id, rateBps]])));
}
