/** A daemon's named timers: each runs once, is restarted by its name, and waits while the daemon is frozen. */
import {quantised} from '../clock.ts';
import type {World} from '../world.ts';

export type Timers<Name extends string> = {
	readonly arm: (name: Name, delayMs: number, due: () => void) => void;
	/** Like `arm`, with an absolute time. Timers of the same time fire in the order of their `rank`, after all events without one. */
	readonly armAt: (
		name: Name,
		at: {readonly atMs: number; readonly rank: number},
		due: () => void,
	) => void;
	readonly cancel: (name: Name) => void;
	readonly cancelAll: () => void;
	/** Runs the timers that came due while the daemon was frozen. */
	readonly catchUp: () => void;
};

export function createTimers<Name extends string>(
	world: World,
	isFrozen: () => boolean,
): Timers<Name> {
	const timers = new Map<Name, () => void>();
	const late: (() => void)[] = [];
	/** Registers a timer in place of an earlier one of this name, and returns the function for the event queue. */
	const firing = (name: Name, due: () => void): (() => void) => {
		const fire = (): void => {
			if (timers.get(name) !== fire) {
				return;
			}
			if (isFrozen()) {
				late.push(fire);
				return;
			}
			timers.delete(name);
			due();
		};
		timers.set(name, fire);
		return fire;
	};
	return {
		arm: (name, delayMs, due) => {
			world.queue.push(world.nowMs + quantised(delayMs), {kind: 'call', call: firing(name, due)});
		},
		armAt: (name, {atMs, rank}, due) => {
			world.queue.push(atMs, {kind: 'call', call: firing(name, due)}, rank);
		},
		cancel: name => {
			timers.delete(name);
		},
		cancelAll: () => {
			timers.clear();
		},
		catchUp: () => {
			for (const fire of late.splice(0, late.length)) {
				fire();
			}
		},
	};
}
