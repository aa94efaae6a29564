/** Without a guest network, a guest that keeps running may still be cut off from its users. This sentence stands beside every verdict for such a design. */
import type {Result} from '../result.types.ts';

export const ACCESS_UNCHECKED =
	'Unknown whether users reach them: the design has no guest network.';

export const isAccessUnchecked = ({users}: Pick<Result, 'users'>): boolean =>
	users?.basis === 'unknown' && users.guests > 0;
