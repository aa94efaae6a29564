/** `ringproof setup`: provides Docker and the node image, so that live labs can run here. */
import {EXIT} from '../../core/errors.ts';
import {neededDaemons, type NeededDaemons} from '../../model/network/queries/needed-daemons.ts';
import type {CliCommand} from '../command.types.ts';
import {canRunLabs, formatMachineFindings} from './findings-text.ts';

type SetupFlags = {readonly install: boolean; readonly onHypervisor?: true};

const EXAMPLES = `
On Debian and Ubuntu, as root, it installs Docker where none answers. At a terminal it asks first. Nothing else needs root.
The node image is built from Debian's packages once, which takes a minute or two.
For a design it holds only the daemons that the design needs, from the Debian release of its stack (\`ringproof --version\`).
At the end it tries a small lab, as \`doctor\` does. The simulator needs none of this.
On a hypervisor, or any host with a bridge that may have guests, it stops, because Docker can cut them off.
With --on-hypervisor it installs Docker without networking.

Examples for live labs:
  ringproof setup
  ringproof setup cluster.yaml
  ringproof setup --no-install

Exit codes: 0 live labs can run here · 69 they cannot`;

export const setupCommand: CliCommand = (program, terminal) => {
	program
		.command('setup')
		.description('set up this machine for live labs: Docker and the node image')
		.argument('[designs...]', 'build what these need (default: the image that serves most designs)')
		.option('--no-install', 'do not install packages or start services')
		.option('--on-hypervisor', 'set up even on a machine that runs guests')
		.addHelpText('after', EXAMPLES)
		.run(async (files: readonly string[], flags: SetupFlags) => {
			const images = await Promise.all(files.map(neededBy));
			const {provideLabs} = await import('./provide-labs.ts');
			try {
				await provideLabs({...flags, images: files.length === 0 ? [{}] : images});
			} catch (error) {
				if (!isSetupError(error)) {
					throw error;
				}
				if (error.log !== undefined) {
					terminal.err(error.log);
				}
				terminal.err(
					`${error.message}${error.remedy === undefined ? '' : `\n  → ${error.remedy}`}`,
				);
				return EXIT.unavailable;
			}
			const findings = await (await import('./machine.ts')).examine();
			terminal.out(formatMachineFindings(findings.filter(({state}) => state !== 'fine')));
			return canRunLabs(findings) ? EXIT.ready : EXIT.unavailable;
		});
};

async function neededBy(file: string): Promise<NeededDaemons> {
	const {readDesign} = await import('../runs/read-design.ts');
	return neededDaemons((await readDesign(file)).network);
}

/** What lab/setup throws where a step cannot be done here. */
type SetupError = Error & {readonly remedy: string | undefined; readonly log: string | undefined};

function isSetupError(error: unknown): error is SetupError {
	return error instanceof Error && 'remedy' in error;
}
