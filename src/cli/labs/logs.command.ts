/** `ringproof logs DEVICE [DAEMON]`: prints a daemon's log from a lab of `up`. */
import {EXIT} from '../../core/errors.ts';
import type {CliCommand} from '../command.types.ts';
import {runOption} from '../options/run.ts';

const EXAMPLES = `
The log also holds what the daemon wrote before a power loss.

Examples with a live lab:
  ringproof logs node1
  ringproof logs node1 corosync`;

export const logsCommand: CliCommand = (program, terminal) => {
	program
		.command('logs')
		.description('print the logs of a device’s daemons in a lab')
		.argument('<device>', 'device name, as in the design')
		.argument('[daemon]', 'the daemon, as its lines name it (default: all)')
		.addOption(runOption())
		.addHelpText('after', EXAMPLES)
		.run(async (device: string, daemon: string | undefined, {run}: {readonly run?: string}) => {
			const {askLab} = await import('./ask.ts');
			terminal.out((await askLab({run, terminal}, 'logs', {device, daemon})).trimEnd());
			return EXIT.ready;
		});
};
