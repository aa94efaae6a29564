/** `ringproof ping DESIGN FILE`: puts the output of a ping into the design. */
import type {CliCommand} from '../command.types.ts';
import {designArgument} from '../options/design.ts';
import type {PingFlags} from './add-ping.ts';

const EXAMPLES = `
It reads the output of ping (Linux, macOS or Windows, in any language), fping, mtr and omping. It sends no packets.
The result replaces the design's own delays on that path, and any older ping of it.

Examples with your own files or nodes:
  ringproof ping cluster.yaml ping.txt
  ssh pve1 ping -c 1000 -i 0.2 10.1.0.2 | ringproof ping --between pve1 pve2
  ringproof ping --between paris lyon --over vpn   # paste the output, then Ctrl-D

Exit codes: 0 the ping is in the design · 64 usage · 65 invalid design or unreadable ping`;

export const pingCommand: CliCommand = (program, terminal) => {
	program
		.command('ping')
		.description('add the output of a real ping to a design')
		.addArgument(designArgument())
		.argument('[file]', 'the ping’s output (default: standard input)')
		.option('--between <names...>', 'two servers or two sites (default: by the addresses)')
		.option(
			'--over <name>',
			'the overlay, or the first server’s interface (default: by the address)',
		)
		.option('--target <address>', 'the target to use, if the output has several')
		.option('--json', 'print the result as JSON')
		.addHelpText('after', EXAMPLES)
		.run(async (design: string, file: string | undefined, flags: PingFlags) => {
			const {addPingToFile} = await import('./add-ping.ts');
			return addPingToFile({design, file}, flags, terminal);
		});
};
