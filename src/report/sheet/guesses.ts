/** The one place in which the first page speaks of guesses. */
import {joined, oneOrMany} from '../../core/text.ts';
import {isMadeUp} from '../../model/network/compile/answered.ts';
import type {Network} from '../../model/network/network.types.ts';
import {aside, text} from '../document/blocks.ts';
import type {Blocks} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {decidingGuessText, dependenceText} from '../summary/assumed.ts';

/**
 * The only place where the first page mentions guesses: those that the buyer has to confirm, and in small print whether others matter. The others
 * are written for an engineer, and are not listed.
 */
export function guessBlocks(input: ReportInput): Blocks {
	const toConfirm = [decidingGuessText(input), madeUpText(input.network)];
	return [
		text(toConfirm.filter(Boolean).join(' ')),
		aside(dependenceText(input.result, 'The verdict')),
	];
}

const SIZES = [
	['guestCount', 'the number of guests'],
	['guestSize', 'the size of a guest'],
	['nodeMemory', 'the RAM of a node'],
] as const;

/** Marks the sizes that `init` made up, since the page prints them like any others. */
function madeUpText(network: Network): string | null {
	const madeUp = SIZES.flatMap(([size, words]) => (isMadeUp(network, size) ? words : []));
	// The drafts of earlier releases do not record which cores and disks were given.
	const areLeftOut = isMadeUp(network, 'nodeCores') || isMadeUp(network, 'nodeDisk');
	const unstated = areLeftOut
		? 'Cores and disks are shown only where you stated them.'
		: 'It also guessed any cores and disks that you did not state.';
	return madeUp.length === 0
		? null
		: `Ringproof guessed ${joined(madeUp)}, so check ${oneOrMany(madeUp, 'it', 'them')} before you order. ${unstated}`;
}
