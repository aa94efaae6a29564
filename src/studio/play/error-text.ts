import {RingproofError} from '../../core/errors.ts';

export const NOT_LOADED = 'A part of the studio did not load, or has stopped. Reload the page.';

/** Returns an error's messages and remedies without their codes, which the page does not show. */
export function formatErrorForPage(error: unknown): string {
	if (error instanceof RingproofError) {
		return error.problems.map(({message, remedy = ''}) => `${message} ${remedy}`.trim()).join(' ');
	}
	const text = error instanceof Error ? error.message : String(error);
	// Browsers give a failed `import()` no code, and each has its own words.
	return /imported module|module script/.test(text) ? NOT_LOADED : text;
}
