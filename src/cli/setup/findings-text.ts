/** How the findings about a machine read in a terminal. */
import type {MachineFinding} from './machine.ts';

const MARKS = {fine: '✓', limit: '!', lack: '✕'} as const;

const WHAT_WIDTH = 12;

export const canRunLabs = (findings: readonly MachineFinding[]): boolean =>
	findings.every(({state}) => state !== 'lack');

export function formatMachineFindings(findings: readonly MachineFinding[]): string {
	const lines = findings.flatMap(({what, state, found, remedy}) => [
		`${MARKS[state]} ${what.padEnd(WHAT_WIDTH)} ${found}`,
		...(remedy === null || remedy === '' ? [] : [`  ${' '.repeat(WHAT_WIDTH)} → ${remedy}`]),
	]);
	const conclusion = canRunLabs(findings)
		? 'Live labs can run here.'
		: 'Fix the lines marked ✕ to run live labs here.';
	return lines.length === 0 ? conclusion : [...lines, '', conclusion].join('\n');
}
