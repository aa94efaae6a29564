/** Words which failures take guests from their users. The worst ones are named, since a count tells nobody what to do. */
import {maxOf} from '../../../core/lists.ts';
import {capital, oneOrMany} from '../../../core/text.ts';
import {losesQuorum, readEffect, type Row} from '../../impact/index.ts';
import {countGuests, partName, withoutRedundantDaemons} from '../../impact/words/index.ts';
import type {AnswerInput} from './answers.types.ts';
import {nameDecidingParts} from './part-names.ts';
import {keepWorstRows, toleratedText} from './state-and-mark.ts';

/** Whether a node takes only its own guests down, and nobody promised to restart them. */
export const isWithoutHa = (row: Row): boolean =>
	row.part === 'node' &&
	row.status !== 'violated' &&
	(row.cause ?? 'not-restarted') === 'not-restarted' &&
	readEffect(row).usersOutage?.guestsRun === false &&
	!losesQuorum(row);

/** Returns a sentence about the worst of these failures, or `null` if they do no more than the loss of a node without HA. */
export function describeStoppedGuests(
	judged: AnswerInput,
	stopping: readonly Row[],
	guests: number,
): string | null {
	const others = withoutRedundantDaemons(stopping).filter(row => !isWithoutHa(row));
	const worstRows = keepWorstRows(judged, others);
	const mostAffected = maxOf(worstRows.map(countAffectedGuests), 0);
	const first = worstRows.find(row => countAffectedGuests(row) === mostAffected);
	const stopsAll = mostAffected === guests;
	// A failure that takes only some guests is mentioned only if its finding is more severe than that of losing a node without HA.
	const addsToNodeLoss = stopsAll || !keepWorstRows(judged, stopping).some(isWithoutHa);
	if (first === undefined || !addsToNodeLoss) {
		return null;
	}
	if (first.class === 'cold-start') {
		return `All stay down in a ${first.title}${toleratedText(judged, first) ?? ''}.`;
	}
	// Parts of the same kind take some guests too, even if they take fewer.
	const isSimilar = (row: Row): boolean =>
		countAffectedGuests(row) === mostAffected ||
		(!stopsAll && countAffectedGuests(row) > 0 && partName(row) === partName(first));
	const similar = worstRows.filter(isSimilar);
	const count = {
		most: mostAffected,
		isSame: similar.every(row => countAffectedGuests(row) === mostAffected),
	};
	// The answer is about guests, so `All 40` needs no noun.
	const subject = capital(countGuests(count, guests, stopsAll && guests > 2 ? 'short' : 'long'));
	// A part that stops every guest is named even if one with a more severe finding does too.
	const alsoStoppingAll = others.filter(
		row =>
			stopsAll && countAffectedGuests(row) === mostAffected && toleratedText(judged, row) === null,
	);
	const verbs = [
		...new Set([...similar, ...alsoStoppingAll].map(row => verbOf(row, mostAffected))),
	].sort();
	const parts = nameDecidingParts(similar, judged.consequences, alsoStoppingAll);
	return `${subject} ${verbs.toReversed().slice(0, 2).join(' or ')} if ${parts} fails${toleratedText(judged, ...similar) ?? ''}.`;
}

function countAffectedGuests(row: Row): number {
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
