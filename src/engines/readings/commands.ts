/** What the driver and the judge both know of a test’s commands. */
import type {CommandClaim} from '../interface/expectation.types.ts';
import {containerNameOf} from './containers/container-life.ts';

export const commandWords = (claim: CommandClaim): string =>
	`${claim.job === null ? 'the command' : `the job ${claim.job}`} in ${containerNameOf(claim)} answers as expected`;

/** The line in which dash, bash or BusyBox says that a command does not exist. */
export const NOT_FOUND_LINE = /^\S*sh: .* not found$/m;
