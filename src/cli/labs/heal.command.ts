/** `ringproof heal [ID…]`: ends faults in a lab of `up`. */
import {EXIT} from '../../core/errors.ts';
import type {CliCommand} from '../command.types.ts';
import {runOption} from '../options/run.ts';

const EXAMPLES = `
Examples with a live lab:
  ringproof heal fault-1
  ringproof heal           # all faults`;

export const healCommand: CliCommand = (program, terminal) => {
	program
		.command('heal')
		.description('end faults in a lab')
		.argument('[id...]', 'the faults to end, as listed by `faults` (default: all)')
		.addOption(runOption())
		.addHelpText('after', EXAMPLES)
		.run(async (ids: readonly string[], {run}: {readonly run?: string}) => {
			const {askLab} = await import('./ask.ts');
			const {endedText} = await import('./fault-text.ts');
			terminal.out(endedText(await askLab({run, terminal}, 'heal', ids)));
			return EXIT.ready;
		});
};
