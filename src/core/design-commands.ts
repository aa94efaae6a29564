/** Formats commands for the user to paste. Each names its design file, because a command without one would use the current folder's. */
import {shellLine} from './shell-line.ts';
import {visibleText} from './visible.ts';

export const FOLDERS_DESIGN = 'cluster.yaml';

type DesignCommand = 'advise' | 'audit' | 'check' | 'explore' | 'export' | 'ping' | 'prove';

/** Writes a command up to its flags, such as `ringproof prove offer.yaml`. */
export function formatCommand(
	command: DesignCommand,
	{
		file = FOLDERS_DESIGN,
		settings,
	}: {readonly file?: string | undefined; readonly settings?: readonly string[] | undefined},
): string {
	const set = command === 'check' || command === 'prove' ? formatSettings(settings) : '';
	return `ringproof ${command}${file === FOLDERS_DESIGN ? '' : ` ${argumentOf(file)}`}${set}`;
}

/** The flags that repeat these settings, to follow a command. */
export const formatSettings = (settings: readonly string[] = []): string =>
	settings.map(setting => ` --set ${argumentOf(setting, 'PATH=VALUE')}`).join('');

/** A name that a sentence cannot show exactly gets a placeholder, so that the command never reaches another file. */
function argumentOf(file: string, placeholder = 'DESIGN'): string {
	const isShownExactly = visibleText(file) === file && !/`|[^\S ]| {2}/.test(file);
	return isShownExactly ? shellLine([file.replace(/^-/, './-')]) : placeholder;
}
