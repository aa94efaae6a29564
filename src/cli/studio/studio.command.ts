/** `ringproof studio [DESIGN]`: the page on which a cluster is broken by clicks, from this machine for this machine. */
import {InvalidArgumentError} from 'commander';
import {FOLDERS_DESIGN} from '../../core/design-commands.ts';
import type {CliCommand} from '../command.types.ts';
import {hasFoldersDesign} from '../options/design.ts';
import type {StudioFlags} from './open-studio.ts';

const EXAMPLES = `
The address works in this machine's own browsers only, and as long as the command runs. A switch on the page runs the design in
the live lab, which is removed with it.

Examples with a browser:
  ringproof studio
  ringproof studio cluster.yaml --port 8700 --no-open`;

export const studioCommand: CliCommand = (program, terminal) => {
	program
		.command('studio')
		.description('edit a design in the browser, and break it by clicking')
		.argument('[design]', 'design file (default: cluster.yaml, or else a three-server cluster)')
		.option('--port <number>', 'port to listen on (default: 8642, or any free port)', portOf)
		.option('--no-open', 'print the address without opening a browser')
		.addHelpText('after', EXAMPLES)
		.run(async (file: string | undefined, flags: StudioFlags) => {
			const {openStudio} = await import('./open-studio.ts');
			const design = file ?? ((await hasFoldersDesign()) ? FOLDERS_DESIGN : undefined);
			return openStudio(design, flags, terminal);
		});
};

function portOf(text: string): number {
	const port = Number(text);
	if (!/^\d+$/.test(text) || port > 65_535) {
		throw new InvalidArgumentError('Use a port from 1 to 65535.');
	}
	return port;
}
