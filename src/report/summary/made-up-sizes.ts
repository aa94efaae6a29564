/** The sizes that `init` made up. A report prints them like any others, so it has to say which they are. */
import {joined, oneOrMany} from '../../core/text.ts';
import {isMadeUp} from '../../model/network/compile/answered.ts';
import type {Network} from '../../model/network/network.types.ts';

const SIZES = [
	['guestCount', 'the number of guests'],
	['guestSize', 'the size of a guest'],
	['nodeMemory', 'the RAM of a node'],
] as const;

const listMadeUp = (network: Network): readonly string[] =>
	SIZES.flatMap(([size, words]) => (isMadeUp(network, size) ? words : []));

/** Asks the buyer to check them. Returns `null` if there are none. */
export function describeMadeUpSizes(network: Network): string | null {
	const madeUp = listMadeUp(network);
	return madeUp.length === 0
		? null
		: `Ringproof guessed ${joined(madeUp)}, so check ${oneOrMany(madeUp, 'it', 'them')} before you order.`;
}

/** The list of parts leaves out the cores and disks that the design marks as made up. Without such a mark they are all shown, and may still be guesses. */
export function describeMadeUpParts(network: Network): string | null {
	if (isMadeUp(network, 'nodeCores') || isMadeUp(network, 'nodeDisk')) {
		return 'Cores and disks are shown only where you stated them.';
	}
	return listMadeUp(network).length === 0
		? null
		: 'Ringproof guessed any cores and disks that you did not state.';
}
