/** The one fault of a draw: its scenario, and its moments in a history. */
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import type {TimedDraw} from './timed.types.ts';

type TimedFault = {readonly fault: string; readonly seconds: number; readonly restSeconds: number};

export function withFault(
	design: {readonly title: string; readonly text: string},
	{fault, seconds, restSeconds}: TimedFault,
): TimedDraw {
	const scenario = [
		'schemaVersion: 2',
		'name: drawn',
		'steps:',
		`  - {fault: ${fault}, for: ${seconds}s}`,
		`  - wait: ${seconds + restSeconds}s`,
	];
	return {
		title: `${design.title}; ${fault} for ${seconds} s`,
		designText: design.text,
		scenarioText: `${scenario.join('\n')}\n`,
	};
}

/** When the fault began, when it was repaired, and when the steps ended. */
export function momentsOf(events: readonly HistoryEvent[]) {
	const lastAtMsOf = (isIt: (event: HistoryEvent) => boolean): number => {
		const found = events.findLast(isIt);
		if (found === undefined) throw new Error('The history has no fault, or its steps did not end.');
		return found.atMs;
	};
	return {
		// A flap starts and ends many times.
		startMs: events.find(({kind}) => kind === 'fault')?.atMs ?? 0,
		repairMs: lastAtMsOf(({kind}) => kind === 'fault'),
		endMs: lastAtMsOf(one => one.kind === 'phase' && one.phase === 'faults' && one.state === 'end'),
	};
}
