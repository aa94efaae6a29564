/** `ringproof faults`: lists the faults that are in force in a lab of `up`. */
import {EXIT} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import type {CliCommand} from '../command.types.ts';
import {runOption} from '../options/run.ts';

const EXAMPLES = `
Examples with a live lab:
  ringproof faults
  ringproof faults --json`;

export const faultsCommand: CliCommand = (program, terminal) => {
	program
		.command('faults')
		.description('list the active faults in a lab')
		.addOption(runOption())
		.option('--json', 'print one JSON array')
		.addHelpText('after', EXAMPLES)
		.run(async ({run, json}: {readonly run?: string; readonly json?: true}) => {
			const {askLab} = await import('./ask.ts');
			const {faultsText} = await import('./fault-text.ts');
			const active = await askLab({run, terminal}, 'faults', null);
			terminal.out(json ? stableJson(active, 2) : faultsText(active));
			return EXIT.ready;
		});
};
