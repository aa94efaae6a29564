/** How a test names its runs, and what they showed. */
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {emulatesWatchdog} from '../../../engines/readings/left-out/gaps.ts';

/** Names a run: `node3`, `node3, seed 7`, or nothing if the scenario has one run. `turn` is the current target of a run that takes its targets in turn. */
export function labelOf({test, id, scenario}: ScenarioRun, turn: string | null = null): string {
	const target = test === undefined ? id.slice(scenario.length + 1) : (test.target ?? turn ?? '');
	const seed = test?.isRepeated === true ? `seed ${test.seed}` : '';
	return [target, seed].filter(part => part !== '').join(', ');
}

export const labelled = (label: string, text: string): string =>
	label === '' ? text : `${label}: ${text}`;

/** A lab has no real watchdog of Proxmox VE, so whatever it says of a reset rests on an emulated one. */
export const markIfEmulated = (run: ScenarioRun, subject: string, text: string): string =>
	subject === 'reset' && emulatesWatchdog(run) ? `${text} (emulated)` : text;
