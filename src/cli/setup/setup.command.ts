/** `ringproof setup`: provides Docker and the node image, so that live labs can run here. */
import {FOLDERS_DESIGN} from '../../core/design-commands.ts';
import {EXIT} from '../../core/errors.ts';
import {neededDaemons, type NeededDaemons} from '../../model/network/queries/needed-daemons.ts';
import type {CliCommand} from '../command.types.ts';
import type {Guard} from '../interruption.ts';
import {hasFoldersDesign} from '../options/design.ts';
import type {Terminal} from '../text/terminal.ts';
import {canRunLabs, formatMachineFindings} from './findings-text.ts';
import type {LabsWanted} from './provide-labs.ts';

type SetupFlags = {readonly install: boolean; readonly onHypervisor?: true};

const EXAMPLES = `
On Debian and Ubuntu, as root, it installs Docker where none answers. At a terminal it asks first. Nothing else needs root.
It builds the node images of the designs now, which their first live run would otherwise do, and removes those of earlier versions.
An image has the daemons of the stack's Debian release (\`ringproof --version\`), and takes a minute or two.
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
		.argument('[designs...]', `build what these need (default: ${FOLDERS_DESIGN}, if it exists)`)
		.option('--no-install', 'do not install packages or start services')
		.option('--on-hypervisor', 'set up even on a machine that runs guests')
		.addHelpText('after', EXAMPLES)
		.run(async (files: readonly string[], flags: SetupFlags) => {
			const designs = files.length === 0 && (await hasFoldersDesign()) ? [FOLDERS_DESIGN] : files;
			const images = await Promise.all(designs.map(neededBy));
			const {interruptible} = await import('../interruption.ts');
			const exitCode = await interruptible(terminal, guard =>
				provide({...flags, images}, guard, terminal),
			);
			if (exitCode !== EXIT.ready) {
				return exitCode;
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

async function provide(wanted: LabsWanted, guard: Guard, terminal: Terminal): Promise<number> {
	const {provideLabs} = await import('./provide-labs.ts');
	const {isSetupError} = await import('../../engines/docker/provide-image.ts');
	const {showImageBuild} = await import('../image-build.ts');
	const {createProgress} = await import('../text/progress.ts');
	try {
		const progress = createProgress(terminal, {quiet: false});
		await provideLabs(wanted, showImageBuild({guard, progress}));
		return EXIT.ready;
	} catch (thrown) {
		const error = thrown instanceof Error && isSetupError(thrown.cause) ? thrown.cause : thrown;
		if (!isSetupError(error)) {
			throw error;
		}
		if (error.log !== undefined) {
			terminal.err(error.log);
		}
		terminal.err(`${error.message}${error.remedy === undefined ? '' : `\n  → ${error.remedy}`}`);
		return EXIT.unavailable;
	}
}
