/** `ringproof down`: removes labs, by their label and nothing else. */
import {EXIT, usage} from '../../core/errors.ts';
import type {LabInfo} from '../../engines/docker/cleanup.ts';
import type {CliCommand} from '../command.types.ts';

type Options = {readonly all?: true; readonly force?: true};

const EXAMPLES = `
Examples with a live lab:
  ringproof down      # the only lab, and leftovers of crashed runs
  ringproof down 0123456789ab   # one of several
  ringproof down --all`;

export const downCommand: CliCommand = (program, terminal) => {
	program
		.command('down')
		.description('remove a lab, and leftovers of crashed runs')
		.argument('[run...]', 'labs to remove, as listed by `ps` (default: the only one)')
		.option('--all', 'remove every lab that is not in use')
		.option('--force', 'also remove labs that are in use')
		.addHelpText('after', EXAMPLES)
		.run(async (names: readonly string[], options: Options) => {
			const {openLabs} = await import('./labs.ts');
			const {removeDeadLabs, removeLab} = await import('../../engines/docker/cleanup.ts');
			const {client, labs} = await openLabs({withSurveys: options.force === true});
			const chosen = await chosenLabs(labs, names, options);
			for (const lab of chosen) {
				const count = await removeLab(client, lab.run);
				terminal.out(`removed ${lab.run} (${lab.design}): ${count} containers`);
			}
			const dead = await removeDeadLabs(client);
			for (const run of dead) {
				terminal.out(`removed ${run}, left behind by a crashed command`);
			}
			const kept = labs.filter(lab => lab.state === 'owned' && !chosen.includes(lab));
			for (const lab of kept) {
				terminal.out(`kept ${lab.run} (${lab.design}), in use`);
			}
			if (chosen.length + dead.length + kept.length === 0) {
				terminal.out('Nothing to remove.');
			}
			return EXIT.ready;
		});
};

/** Returns the labs to remove. One of `up` is `detached`. One that a running command uses is `owned` and needs --force, since that command then fails. */
async function chosenLabs(
	labs: readonly LabInfo[],
	names: readonly string[],
	{all, force}: Options,
): Promise<readonly LabInfo[]> {
	const {chosenLab} = await import('./labs.ts');
	const free = labs.filter(
		({state}) => state === 'detached' || (state === 'owned' && force === true),
	);
	if (names.length === 0) {
		return all === true || free.length === 0
			? free
			: [chosenLab(free, undefined, 'as an argument')];
	}
	const named = names.map(name => chosenLab(labs, name));
	const inUse = named.find(lab => lab.state === 'owned' && force !== true);
	if (inUse !== undefined) {
		throw usage(
			'lab-in-use',
			`The lab ${inUse.run} is in use by a running command.`,
			'Stop that command first, or use --force.',
		);
	}
	return named;
}
