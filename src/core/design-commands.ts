/** A command without a design takes the folder's. The judge knows no file names, so they are put into its commands afterwards. */
import {shellLine} from './shell-line.ts';
import {visibleText} from './visible.ts';

export const FOLDERS_DESIGN = 'cluster.yaml';

/** The start of a command in backticks that takes a design, and has none. */
const UNNAMED = /`ringproof (?:advise|audit|check|explore|export|ping|prove)(?=`| --)/g;

/** Names the design in each such command of a text, or of all texts in plain data. */
export function withDesignNamed<Value>(value: Value, file: string): Value {
	return file === FOLDERS_DESIGN ? value : (named(value, argumentOf(file)) as Value);
}

/** A name that a sentence cannot show exactly gets a placeholder, so that the command never reaches another file. */
function argumentOf(file: string): string {
	const isShownExactly = visibleText(file) === file && !/`|[^\S ]| {2}/.test(file);
	return isShownExactly ? shellLine([file.replace(/^-/, './-')]) : 'DESIGN';
}

function named(value: unknown, argument: string): unknown {
	if (typeof value === 'string') {
		return value.replace(UNNAMED, command => `${command} ${argument}`);
	}
	if (Array.isArray(value)) {
		return value.map(one => named(one, argument));
	}
	return typeof value === 'object' && value !== null
		? Object.fromEntries(Object.entries(value).map(([key, one]) => [key, named(one, argument)]))
		: value;
}
