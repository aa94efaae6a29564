/** `ringproof merge PARTS…`: puts the parts of a split search together and concludes as if it had run on one machine. */
import {Option} from 'commander';
import type {CliCommand} from '../command.types.ts';
import type {MergeFlags} from './merge-parts.ts';
import {RUNS_FOLDER} from '../runs/run-names.ts';

const EXAMPLES = `
Examples:
  ringproof explore --random 20 --shard 1/2 --out one
  ringproof explore --random 20 --shard 2/2 --out two
  ringproof merge one/*.ndjson two/*.ndjson`;

export const mergeCommand: CliCommand = (program, terminal) => {
	program
		.command('merge')
		.description('merge the parts of a split search')
		.argument('<parts...>', 'files written by `explore --shard`')
		.addOption(
			new Option('--confirm <engine>', 'replay findings on the real daemons').choices(['docker']),
		)
		.option('--json', 'print the exploration as JSON')
		.option('--out <folder>', 'folder for the merged result', RUNS_FOLDER)
		.option('--quiet', 'hide progress')
		.addHelpText('after', EXAMPLES)
		.run(async (files: readonly string[], flags: MergeFlags) => {
			const {mergeParts} = await import('./merge-parts.ts');
			return mergeParts(files, flags, terminal);
		});
};
