/** `ringproof up DESIGN`: a lab to work in by hand, which stays until `down`. */
import {EXIT} from '../../core/errors.ts';
import type {CliCommand} from '../command.types.ts';
import {designArgument} from '../options/design.ts';
import {seedOption} from '../options/seed.ts';

type Options = {
	readonly cluster: boolean;
	readonly seed: number;
	readonly resetNodes?: boolean;
	readonly quiet?: boolean;
};

const EXAMPLES = `
Examples with a live lab:
  ringproof up
  ringproof exec node1 -- corosync-quorumtool -s
  ringproof inject partition node:node3
  ringproof logs node3
  ringproof heal
  ringproof down`;

const OWN_DELAY =
	'`ping` in the lab includes the lab’s own delay, which grows with each Open vSwitch and on a busy host. `ringproof prove` leaves it out.';

export const upCommand: CliCommand = (program, terminal) => {
	program
		.command('up')
		.description('start a lab for manual work')
		.addArgument(designArgument())
		.option('--no-cluster', 'start only the network and its tunnels, no corosync')
		.option('--no-reset-nodes', 'let no watchdog reset nodes with HA guests that lose quorum')
		.addOption(seedOption('random seed for the cables'))
		.option('--quiet', 'print only the lab name')
		.addHelpText('after', EXAMPLES)
		.run(async (file: string, {cluster, seed, resetNodes = true, quiet = false}: Options) => {
			const {IS_KEEPER} = await import('./keeper-messages.ts');
			if (process.env[IS_KEEPER] !== undefined && process.connected) {
				return (await import('./keeper.ts')).keepLab(terminal);
			}
			const {bringUpByHand} = await import('./bring-up.ts');
			const {readInput} = await import('../../core/files/read.ts');
			const {interruptible} = await import('../interruption.ts');
			const {loadNetwork} = await import('../../app/design/load-network.ts');
			const {createProgress} = await import('../text/progress.ts');
			const text = await readInput(file, 'design');
			loadNetwork(text, file);
			const progress = createProgress(terminal, {quiet});
			return interruptible(terminal, async guard => {
				const run = await bringUpByHand(
					{file, text, seed, cluster, resetsNodes: resetNodes},
					{progress, guard},
				);
				progress.note(OWN_DELAY);
				terminal.out(
					quiet ? run : `The lab ${run} is up and stays until \`ringproof down ${run}\`.`,
				);
				return EXIT.ready;
			});
		});
};
