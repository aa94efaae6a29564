/** Prints an exploration on standard output, in the form that was asked for. */
import {join} from 'node:path';
import {stableJson} from '../../core/stable-json.ts';
import type {Exploration} from '../../judge/scoring/exploration.schema.ts';
import {explorationText} from '../../report/exploration/document.ts';
import type {Terminal} from '../text/terminal.ts';

export function printExploration(
	{exploration, folder}: {readonly exploration: Exploration; readonly folder: string},
	{
		terminal,
		json,
		verbose = false,
	}: {readonly terminal: Terminal; readonly json: boolean; readonly verbose?: boolean},
): void {
	if (json) {
		terminal.out(stableJson(exploration, 2));
		return;
	}
	const {columns: width, outColour: colour} = terminal;
	terminal.out(explorationText(exploration, {width, colour, verbose}));
	terminal.out(`More: ${join(folder, 'exploration.txt')}`);
}
