/** The one place in which the first page speaks of guesses. */
import {joined} from '../../core/text.ts';
import {isMadeUp} from '../../model/network/compile/answered.ts';
import type {Network} from '../../model/network/network.types.ts';
import {aside, text} from '../document/blocks.ts';
import type {Blocks} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {decidingGuessText, dependenceText} from '../summary/assumed.ts';
import {assumptionsOf} from '../summary/coverage.ts';

/** What the buyer has to confirm, and in small print whether other guesses matter. Those are written for an engineer, and are left out. */
export function guessBlocks(input: ReportInput): Blocks {
	const toConfirm = [decidingGuessText(input), madeUpText(input.network)];
	const others = [
		dependenceText(input.result, 'The verdict'),
		assumptionsOf(input).length > 0 && 'The engineer’s pages list what was assumed.',
	];
	return [text(toConfirm.filter(Boolean).join(' ')), aside(others.filter(Boolean).join(' '))];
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
	return madeUp.length === 0
		? null
		: `Assumed, so check before you order: ${joined(madeUp)}. Cores and disks that nobody stated are ${areLeftOut ? 'left out' : 'sized to fit'}.`;
}
