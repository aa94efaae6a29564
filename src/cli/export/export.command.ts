/** `ringproof export DESIGN --out FOLDER`: what to put on each server, and a runbook. */
import {EXIT} from '../../core/errors.ts';
import type {ExportFlags} from './export-design.ts';
import type {CliCommand} from '../command.types.ts';
import {designArgument} from '../options/design.ts';

const EXAMPLES = `
Each server gets a folder with its files at their target paths, and a script that installs them. RUNBOOK.md gives the
forecast’s verdict, what is left to you, and then the steps in order. Keys are generated on the servers.

Examples:
  ringproof export --out rollout

Exit codes: 0 written · 64 usage · 65 invalid design`;

export const exportCommand: CliCommand = (program, terminal) => {
	program
		.command('export')
		.description('write configuration files and a runbook for a design')
		.addArgument(designArgument())
		.requiredOption('--out <folder>', 'the folder to write to')
		.addHelpText('after', EXAMPLES)
		.run(async (file: string, flags: ExportFlags) => {
			const {exportTo} = await import('./export-design.ts');
			await exportTo(file, flags, terminal);
			return EXIT.ready;
		});
};
