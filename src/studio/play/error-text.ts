import {RingproofError} from '../../core/errors.ts';

/** The sentences alone, for a page that shows no codes. */
export function messageOf(error: unknown): string {
	return error instanceof RingproofError
		? error.problems.map(({message, remedy = ''}) => `${message} ${remedy}`.trim()).join(' ')
		: error instanceof Error
			? error.message
			: String(error);
}
