/** Without a guest network, a guest that keeps running may still be cut off. That is said beside every verdict. */
import type {Result} from '../result.types.ts';
import type {Answer} from './schema.ts';

export const ACCESS_UNCHECKED =
	'Unknown whether users reach them: the design has no guest network.';

export const isAccessUnchecked = ({users}: Pick<Result, 'users'>): boolean =>
	users?.basis === 'unknown' && users.guests > 0;

/** Ends the answer on guests with the caveat, unless it has it already. */
export const withUncheckedAccess = <Own extends Answer>(
	answer: Own,
	judged: Pick<Result, 'users'>,
): Own =>
	isAccessUnchecked(judged) && !answer.text.includes(ACCESS_UNCHECKED)
		? {...answer, text: `${answer.text} ${ACCESS_UNCHECKED}`}
		: answer;
