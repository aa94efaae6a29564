import type {World} from '../world.ts';

/** Schedules a state machine's next timer in place of the earlier one. `sleeper.wakeMs` holds its time, or `Infinity` if none is pending. */
export function wakeAt(
	world: World,
	sleeper: {wakeMs: number},
	{dueMs, wake}: {readonly dueMs: number; readonly wake: (atMs: number) => void},
): void {
	if (dueMs === sleeper.wakeMs || dueMs === Infinity) {
		return;
	}
	sleeper.wakeMs = dueMs;
	world.queue.push(dueMs, {
		kind: 'call',
		call: atMs => {
			if (sleeper.wakeMs === atMs) {
				sleeper.wakeMs = Infinity;
				wake(atMs);
			}
		},
	});
}
