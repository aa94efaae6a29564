/** Holds the words “in some cases”, and their absence, to the rows that a line of the table stands for. */
import {countGuestsWith, type GuestFate} from '../../../../src/outcome/fates.ts';
import type {Row} from '../../../../src/outcome/row.schema.ts';
import type {Claim} from './law.ts';

const FATES_BY_VERB: readonly (readonly [RegExp, GuestFate])[] = [
	[/ (?:stops?|stays? down)\b/, 'stopped'],
	[/ restarts? /, 'restarted'],
	[/ (?:pauses?|(?:is|are) unreachable for) /, 'paused'],
	[/ (?:is|are) unreachable \(.*their users are on it/, 'own-users'],
	[/ (?:is|are) unreachable\b/, 'unreachable'],
];

/** The parts of a cell that count no guests, or give only a bound. */
const NO_EXACT_COUNT =
	/^(?:up to|others|keep running|unknown|if |(?:some )?(?:replication|backups|storage) )|\bmay\b/;

/** With the words, some rows hit a guest in that way and some hit none. Without them, every row does. */
export const testSomeCases = (cell: string, rows: readonly Row[]): readonly Claim[] =>
	cell.split('; ').flatMap(words => {
		const [, fate] = FATES_BY_VERB.find(([verb]) => verb.test(words)) ?? [];
		const isOfSome = /^(?:in some cases|if (?:it runs|they run) there), /.test(words);
		if (fate === undefined || (!isOfSome && NO_EXACT_COUNT.test(words))) {
			return isOfSome ? {words, isTrue: false} : [];
		}
		const hit = rows.filter(row => countGuestsWith(row, fate) > 0).length;
		return {words, isTrue: hit > 0 && isOfSome === hit < rows.length};
	});
