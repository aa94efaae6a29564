/** `ringproof watch DESIGN`: a lab to look at while it is broken by hand. */
import {InvalidArgumentError, Option} from 'commander';
import {parseDurationMs} from '../../core/units.ts';
import type {CliCommand} from '../command.types.ts';
import {designArgument} from '../options/design.ts';
import {seedOption} from '../options/seed.ts';
import type {WatchFlags} from './watch-design.ts';

const EXAMPLES = `
Keys: up and down select a part, space breaks or repairs it, h repairs everything, q quits. The lab is removed at the end.
Without a terminal each event is a line, with --json a line of the history.

Examples:
  ringproof watch --engine simulator --break node1-lan --for 20s --json

Examples with a live lab:
  ringproof watch`;

export const watchCommand: CliCommand = (program, terminal) => {
	program
		.command('watch')
		.description('watch a lab live, and inject faults from the keyboard')
		.addArgument(designArgument())
		.addOption(
			new Option('--engine <engine>', 'auto: a live lab if possible, otherwise the simulator')
				.choices(['auto', 'docker', 'simulator'])
				.default('auto'),
		)
		.option(
			'--break <thing...>',
			'targets to break once the cluster has formed, such as uplink1 or server:serveur2',
		)
		.option('--for <duration>', 'stop after this time, such as 20s', durationOf)
		.addOption(seedOption('random seed for the cables'))
		.option('--json', 'print each event as a line of JSON')
		.addHelpText('after', EXAMPLES)
		.run(async (file: string, flags: WatchFlags) => {
			const {watchDesign} = await import('./watch-design.ts');
			return watchDesign(file, flags, terminal);
		});
};

function durationOf(text: string): number {
	const durationMs = parseDurationMs(text);
	if (durationMs === undefined) {
		throw new InvalidArgumentError('Use a duration such as `20s`.');
	}
	return durationMs;
}
