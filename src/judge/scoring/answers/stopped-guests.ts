/** Which failures take guests from their users. The gravest ones are named, since a count tells nobody what to do. */
import {maxOf} from '../../../core/lists.ts';
import {capital, oneOrMany} from '../../../core/text.ts';
import {losesQuorum, readEffect, type Row} from '../../impact/index.ts';
import {countGuests, partName, withoutEchoingDaemons} from '../../impact/words/index.ts';
import type {Judged} from './answers.types.ts';
import {decidingParts} from './part-names.ts';
import {gravestOf, toleratedText} from './standing.ts';

/** Whether a node takes only its own guests down, and nobody promised to restart them. */
export const isWithoutHa = (row: Row): boolean =>
	row.part === 'node' &&
	row.status !== 'violated' &&
	(row.cause ?? 'not-restarted') === 'not-restarted' &&
	readEffect(row).usersOutage?.guestsRun === false &&
	!losesQuorum(row);

/** Returns a sentence about the gravest of these failures, or `null` if they do no more than the loss of a node without HA. */
export function stopSentence(
	judged: Judged,
	stopping: readonly Row[],
	guests: number,
): string | null {
	const others = withoutEchoingDaemons(stopping).filter(row => !isWithoutHa(row));
	const gravest = gravestOf(judged, others);
	const width = maxOf(gravest.map(widthOf), 0);
	const first = gravest.find(row => widthOf(row) === width);
	const stopsAll = width === guests;
	// What takes some guests adds nothing to the loss of a node, unless it is graver.
	const isNews = stopsAll || !gravestOf(judged, stopping).some(isWithoutHa);
	if (first === undefined || !isNews) {
		return null;
	}
	if (first.class === 'cold-start') {
		return `All stay down in a ${first.title}${toleratedText(judged, first) ?? ''}.`;
	}
	// Parts of the same kind take some guests too, even if they take fewer.
	const isAlike = (row: Row): boolean =>
		widthOf(row) === width || (!stopsAll && widthOf(row) > 0 && partName(row) === partName(first));
	const alike = gravest.filter(isAlike);
	const count = {most: width, isSame: alike.every(row => widthOf(row) === width)};
	// The answer is about guests, so `All 40` needs no noun.
	const subject = capital(countGuests(count, guests, stopsAll && guests > 2 ? 'short' : 'long'));
	// A part that stops every guest is named even if a graver one does too.
	const alsoAll = others.filter(
		row => stopsAll && widthOf(row) === width && toleratedText(judged, row) === null,
	);
	const verbs = [...new Set([...alike, ...alsoAll].map(row => verbOf(row, width)))].sort();
	const parts = decidingParts(alike, judged.consequences, alsoAll);
	return `${subject} ${verbs.toReversed().slice(0, 2).join(' or ')} if ${parts} fails${toleratedText(judged, ...alike) ?? ''}.`;
}

function widthOf(row: Row): number {
	const count = readEffect(row).usersOutage?.count ?? 0;
	return count === 'all' ? 0 : count;
}

function verbOf(row: Row, count: number): string {
	const kind = readEffect(row).usersOutage?.kind;
	const be = oneOrMany(count, 'is', 'are');
	if (kind === 'too-slow') {
		return `${be} down for too long`;
	}
	return kind === 'stopped' ? oneOrMany(count, 'stops', 'stop') : `${be} unreachable`;
}
