/** `startLab` with the simulator in place of the live lab, for tests of how steps are timed and judged. */
import {labStarter, type StartLabOptions} from '../../src/app/lab/start-lab.ts';
import type {LabEngine} from '../../src/engines/interface/engine.types.ts';
import {createSimulator} from '../../src/engines/simulator/simulator.ts';

/** `sleep` lets the lab's time pass, as it does by itself in a live lab. */
export async function simulatedLab(design: string, options: StartLabOptions = {}) {
	let engine: LabEngine | undefined;
	const lab = await labStarter(given => {
		const extras = {image: () => '', noteHostLoad: () => undefined};
		engine = {...createSimulator(given), ...extras} as unknown as LabEngine;
		return engine;
	})(design, options);
	return {lab, sleep: async (durationMs: number) => engine?.pass(durationMs)};
}

export const startLab = async (design: string, options: StartLabOptions = {}) =>
	(await simulatedLab(design, options)).lab;
