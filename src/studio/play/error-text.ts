import {RingproofError} from '../../core/errors.ts';

/** Returns an error's messages and remedies without their codes, which the page does not show. */
export function formatErrorForPage(error: unknown): string {
	return error instanceof RingproofError
		? error.problems.map(({message, remedy = ''}) => `${message} ${remedy}`.trim()).join(' ')
		: error instanceof Error
			? error.message
			: String(error);
}
