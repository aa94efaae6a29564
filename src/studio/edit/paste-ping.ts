/** Puts a pasted ping into the design, as `ringproof ping` does. */
import type {Design} from '../../app/design/design.ts';
import {addPing} from '../../app/ping/ping.ts';
import type {Placing} from '../../app/ping/place-runs.ts';
import {pingedBlocks} from '../../app/ping/words.ts';
import {invalidInput, RingproofError} from '../../core/errors.ts';
import {htmlOf} from '../play/html.ts';

const CHOOSE_PAIR = 'Choose the two servers or sites that it stands for.';

/** These replace the remedies that name a flag of the command line. */
const REMEDIES: Readonly<Record<string, string>> = {
	'unknown-sender': CHOOSE_PAIR,
	'unknown-pair': CHOOSE_PAIR,
	'several-targets': 'Paste only the lines of one target.',
};

/** A note's flags of the command line. The dialog has fields in their place. */
const FLAGS = /<code>(?:--between [^<]*)?--over ([^<]+)<\/code>/g;

/**
 * Returns the changed design, and in HTML what the replies show.
 *
 * @throws RingproofError (65) if the ping cannot be read or placed
 */
export function pastePing(
	design: Design,
	{output, ...placing}: Placing & {readonly output: string},
): {readonly design: Design; readonly html: string} {
	try {
		const pinged = addPing(design, output, placing);
		const html = htmlOf(pingedBlocks(pinged)).replaceAll(FLAGS, '<em>Over</em> $1');
		return {design: pinged.design, html};
	} catch (error) {
		if (!(error instanceof RingproofError)) throw error;
		throw invalidInput(
			error.problems.map(problem => {
				const remedy = REMEDIES[problem.code];
				return remedy === undefined ? problem : {...problem, remedy};
			}),
		);
	}
}
