/** A command without a design takes the one that `init` writes. */
import {Argument, type Command} from 'commander';
import {FOLDERS_DESIGN} from '../../core/design-commands.ts';
import {usage} from '../../core/errors.ts';
import {readPathKind} from '../../core/files/read.ts';

export const designArgument = (): Argument =>
	new Argument('[design]', 'design file').default(FOLDERS_DESIGN, FOLDERS_DESIGN);

export const designsArgument = (description: string): Argument =>
	new Argument('[design...]', description).default([FOLDERS_DESIGN], FOLDERS_DESIGN);

export const hasFoldersDesign = async (): Promise<boolean> =>
	(await readPathKind(FOLDERS_DESIGN)) !== 'missing';

/** @throws RingproofError (64) where the command would take the folder's design, and there is none */
export async function requireDesign(command: Command): Promise<void> {
	const [first] = command.registeredArguments;
	const takesDefault =
		command.args.length === 0 && first?.defaultValueDescription === FOLDERS_DESIGN;
	if (takesDefault && !(await hasFoldersDesign())) {
		throw usage(
			'no-design',
			`No design is named, and this folder has no ${FOLDERS_DESIGN}.`,
			`Write one with \`ringproof init\`, or name it first: \`ringproof ${command.name()} DESIGN\`.`,
		);
	}
}
