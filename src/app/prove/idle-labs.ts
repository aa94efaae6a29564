/** Finds the labs that only let a long time pass, as under a fault with `for: 10min`. Round trips can be timed beside those. */
import type {Engine} from '../../engines/interface/engine.types.ts';
import {isChange} from '../../engines/interface/events.ts';

/** A cluster that has not changed for this long since its wait began counts as idle. It is a choice, above the usual token and consensus timeouts. */
const QUIET_MS = 15_000;

export type IdleLab = {
	/** Returns an engine that notes its long waits. */
	readonly watch: (engine: Engine) => Engine;
	/** Resolves when the lab has ended, or stays idle for at least this long. */
	readonly untilIdleFor: (durationMs: number) => Promise<void>;
	readonly isIdleFor: (durationMs: number) => boolean;
	readonly hasEnded: () => boolean;
	readonly end: () => void;
};

export function followIdleLab(): IdleLab {
	let idleMs = (): number => 0;
	let hasEnded = false;
	const listeners = new Set<() => void>();
	const tell = (): void => listeners.forEach(listener => listener());
	const isIdleFor = (durationMs: number): boolean => hasEnded || idleMs() >= durationMs;
	const pass = async (engine: Engine, durationMs: number): Promise<void> => {
		const [endMs, firstIndex] = [engine.nowMs() + durationMs, engine.history().length];
		const leftMs = (): number => Math.max(0, endMs - engine.nowMs());
		const isQuiet = (): boolean =>
			engine.isResetComing?.() !== true && !engine.history().slice(firstIndex).some(isChange);
		await engine.pass(QUIET_MS);
		idleMs = () => (isQuiet() ? leftMs() : 0);
		tell();
		await engine.pass(leftMs());
	};
	return {
		watch: engine => ({
			...engine,
			pass: durationMs =>
				durationMs > QUIET_MS ? pass(engine, durationMs) : engine.pass(durationMs),
		}),
		isIdleFor,
		untilIdleFor: durationMs =>
			new Promise(resolve => {
				const look = (): void => (isIdleFor(durationMs) ? resolve() : undefined);
				listeners.add(look);
				look();
			}),
		hasEnded: () => hasEnded,
		end: () => {
			hasEnded = true;
			tell();
		},
	};
}

/** Waits until all these labs are out of the way at once. Returns whether any is still there. */
export async function untilAllIdle(labs: readonly IdleLab[], durationMs: number): Promise<boolean> {
	while (!labs.every(lab => lab.isIdleFor(durationMs))) {
		await Promise.all(labs.map(lab => lab.untilIdleFor(durationMs)));
	}
	return labs.some(lab => !lab.hasEnded());
}
