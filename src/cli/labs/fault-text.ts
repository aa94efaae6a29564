/** How the commands show the faults of a lab. */
import {formatDurationMs} from '../../core/units.ts';
import type {ActiveFault} from '../../engines/scenario/stepwise/fault-list.ts';
import {columns} from '../text/columns.ts';

const wholeSeconds = (ms: number): string =>
	formatDurationMs(1000 * Math.max(1, Math.round(ms / 1000)));

export function startedText(
	{id, title, leftMs, warning}: ActiveFault,
	run: string | undefined,
): string {
	const command = `ringproof heal ${id}${run === undefined ? '' : ` --run ${run}`}`;
	const end = leftMs === null ? `\`${command}\` ends it` : `It ends in ${formatDurationMs(leftMs)}`;
	return `Started ${id}: ${title}. ${end}.${warning === undefined ? '' : `\n${warning}`}`;
}

export function faultsText(faults: readonly ActiveFault[]): string {
	const rows = faults.map(({id, title, ageMs, leftMs}) => [
		id,
		title,
		`started ${wholeSeconds(ageMs)} ago${leftMs === null ? '' : `, ends in ${wholeSeconds(leftMs)}`}`,
	]);
	return faults.length === 0 ? 'No fault is in force.' : columns(rows);
}

export function endedText(faults: readonly ActiveFault[]): string {
	const lines = faults.map(({id, title}) => `Ended ${id}: ${title}.`);
	return faults.length === 0 ? 'There was no fault to end.' : lines.join('\n');
}
