/** `startLab` with the simulator in place of the live lab, for tests of how steps are timed and judged. */
import {labStarter, type StartLabOptions} from '../../src/app/lab/start-lab.ts';
import type {Engine} from '../../src/engines/interface/engine.types.ts';
import {createSimulator} from '../../src/engines/simulator/simulator.ts';

/** `sleep` lets the lab's time pass, as it does by itself in a live lab. */
export async function simulatedLab(design: string, options: StartLabOptions = {}) {
	let engine: Engine | undefined;
	const lab = await labStarter(given => (engine = createSimulator(given)))(design, options);
	return {lab, sleep: async (durationMs: number) => engine?.pass(durationMs)};
}

export const startLab = async (design: string, options: StartLabOptions = {}) =>
	(await simulatedLab(design, options)).lab;
