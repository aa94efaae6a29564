/** The parts of the library that need Node.js: the live lab and worker threads. The lab's code is loaded at its first use. */
import {performance} from 'node:perf_hooks';
import {contextVariables} from '../core/files/docker-context.ts';
import type {Engine, EngineKind, EngineOptions} from '../engines/interface/engine.types.ts';
import type {StartWorkers} from '../judge/explore/run/jobs.types.ts';
import {startWorkers} from '../workers/worker-pool.ts';
import type {DesignSource} from './design/design.ts';
import type {RunningLab} from './lab/running-lab.types.ts';
import type {StartLabOptions} from './lab/start-lab.ts';

export type {
	FaultStep,
	InjectedFault,
	RunningLab,
	ServiceContainer,
} from './lab/running-lab.types.ts';
export type {StartLabOptions} from './lab/start-lab.ts';

/** The live lab as an engine for `prove`. */
export {lazyDockerEngine as liveLab} from '../engines/docker/lazy-engine.ts';

/** Builds the design with the real daemons or in the simulator, and resolves when its cluster has formed. */
export async function startLab(
	source: DesignSource,
	options?: StartLabOptions,
): Promise<RunningLab> {
	if (options?.engine !== 'simulator') {
		// Testcontainers reads no Docker context, and has to ask the daemon that has the lab's nodes.
		Object.assign(process.env, contextVariables(process.env));
	}
	const {labStarter} = await import('./lab/start-lab.ts');
	return labStarter(makeEngine, () => performance.eventLoopUtilization().idle)(source, options);
}

async function makeEngine(options: EngineOptions, kind: EngineKind): Promise<Engine> {
	if (kind === 'simulator') {
		return (await import('../engines/simulator/simulator.ts')).createSimulator(options);
	}
	return (await import('../engines/docker/engine.ts')).createDockerEngine(options);
}

/** Starts workers on all cores, for `prove`, `explore`, `advise` and `explain`. */
export const allCores: StartWorkers = setting => startWorkers(setting, null);
