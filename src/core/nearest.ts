import {closest, distance} from 'fastest-levenshtein';

/**
 * Returns the candidate that a misspelt word most likely means, ignoring case. Two letters may differ, or a third of a
 * longer word. Otherwise it returns the only candidate that contains the word, or `undefined`.
 */
export function nearest(word: string, candidates: readonly string[]): string | undefined {
	if (candidates.length === 0) {
		return undefined;
	}
	const byLowerCase = new Map(candidates.map(candidate => [candidate.toLowerCase(), candidate]));
	const wanted = word.toLowerCase();
	const limit = Math.max(2, Math.floor(word.length / 3));
	// `switch1` is a typo for `swtich1` rather than for `switch2`, which is another device.
	const sameNumber = [...byLowerCase.keys()].filter(
		candidate => digitsOf(candidate) === digitsOf(wanted) && distance(wanted, candidate) <= limit,
	);
	const best = closest(wanted, sameNumber.length > 0 ? sameNumber : [...byLowerCase.keys()]);
	// A suggestion that shares no letter with a short word helps nobody.
	const near = distance(wanted, best) <= limit && distance(wanted, best) < Math.max(word.length, 2);
	return near ? byLowerCase.get(best) : onlyOneWith(wanted, candidates);
}

/** A shorter word is one letter away from too many others, such as `udp` and `udpu`. */
const SLIP_LENGTH_MIN = 5;

/** Whether two words differ only by case, separators or one slip of the finger. Others may be spelt alike and mean something else. */
export function isSameWord(written: string, meant: string): boolean {
	const [a = '', b = ''] = [written, meant].map(word =>
		word.toLowerCase().replaceAll(/[-_ ]/g, ''),
	);
	const at = a.split('').findIndex((letter, index) => letter !== b[index]);
	const isSwap =
		at >= 0 && a.slice(0, at) + a.charAt(at + 1) + a.charAt(at) + a.slice(at + 2) === b;
	const isSlip = distance(a, b) === 1 && Math.max(a.length, b.length) >= SLIP_LENGTH_MIN;
	return a === b || (digitsOf(a) === digitsOf(b) && (isSwap || isSlip));
}

const digitsOf = (name: string): string => name.replaceAll(/\D/g, '');

/** Returns the only candidate that contains the word, such as `oneWayDelay` for `delay`. */
function onlyOneWith(wanted: string, candidates: readonly string[]): string | undefined {
	const [only, ...others] = candidates.filter(candidate =>
		candidate.toLowerCase().includes(wanted),
	);
	return wanted.length > 3 && others.length === 0 ? only : undefined;
}

/** `Did you mean \`eth1\`? Known: \`eth0\`, \`eth1\`.`; a list is shortened if that saves more than ten names. */
export function suggest(word: string, candidates: readonly string[], known: string): string {
	const guess = nearest(word, candidates);
	const shown = candidates
		.slice(0, candidates.length > 40 ? 30 : undefined)
		.map(candidate => `\`${candidate}\``);
	const more =
		candidates.length > shown.length ? ` and ${candidates.length - shown.length} more` : '';
	const list =
		candidates.length === 0 ? `${known}: none.` : `${known}: ${shown.join(', ')}${more}.`;
	return guess === undefined ? list : `Did you mean \`${guess}\`? ${list}`;
}
