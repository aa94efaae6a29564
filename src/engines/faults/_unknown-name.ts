/** The mistake of a name that is none of the valid ones. */
import {invalidInput, type Problem} from '../../core/errors.ts';
import {suggest} from '../../core/nearest.ts';

export const unknownNameProblem = (
	message: string,
	name: string,
	valid: readonly string[],
): Problem => ({code: 'unknown-name', message, remedy: suggest(name, valid, 'Valid')});

export const unknownNameError = (...parts: Parameters<typeof unknownNameProblem>): Error =>
	invalidInput([unknownNameProblem(...parts)]);
