/** `ringproof exec NODE -- CMD`: a command inside a device of a lab, its words passed on as they are, never through a shell. */
import {unavailable} from '../../core/errors.ts';
import type {CliCommand} from '../command.types.ts';
import {runOption} from '../options/run.ts';

const EXAMPLES = `
Examples with a live lab:
  ringproof exec node1 -- corosync-quorumtool -s
  ringproof exec node1 -- bash`;

export const execCommand: CliCommand = program => {
	program
		.command('exec')
		.description('run a command on a device in a lab')
		.argument('<device>', 'device name, as in the design')
		.argument('<command...>', 'the command and its arguments, after `--`')
		.addOption(runOption())
		.addHelpText('after', EXAMPLES)
		.run(async (name: string, words: readonly string[], {run}: {run?: string}) => {
			const {chosenDevice, labToEnter, openLabs} = await import('./labs.ts');
			const {attach} = await import('./attach.ts');
			const {client, labs} = await openLabs();
			const device = chosenDevice(labToEnter(labs, run), name);
			if (device.state !== 'running') {
				throw unavailable('device-not-running', `The device \`${name}\` is ${device.state}.`, {
					remedy: 'Start the device first.',
				});
			}
			return attach(client.getContainer(device.containerId), words);
		});
};
