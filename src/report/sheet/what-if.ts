/** The sheet's short table of failures and their effects. An accepted risk is listed with the owner's reason. */
import {type Finding} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {table} from '../document/blocks.ts';
import type {TableBlock} from '../document/document.types.ts';
import {describeOutsideLines, listWorstOutsideLines, shortTable} from '../summary/short-table.ts';
import {describeCardRemedies} from '../summary/card-lines.ts';
import {shortTone} from '../summary/findings.ts';
import {BUYER_STATUS_WORDS, TONE_MARKS} from '../words.ts';

const ALLOWED = 'Allowed by the goal';

export function whatIfTable(result: Result): TableBlock {
	const short = shortTable(result);
	return table(
		[...short.columns, 'Status'],
		[...short.lines, ...listWorstOutsideLines(short)].map(({tone, cells, finding}) => ({
			tone: shortTone(tone),
			cells: [...cells, acceptanceText(finding) ?? BUYER_STATUS_WORDS[tone]],
		})),
	);
}

/** Says why a finding was accepted, or returns `null` if it was not. */
function acceptanceText(finding: Finding | undefined): string | null {
	if (finding?.accepted === undefined) {
		return null;
	}
	const {by, because} = finding.accepted;
	if (because !== null) {
		return `Accepted: “${because}”`;
	}
	return by === 'purpose' ? ALLOWED : 'Accepted, with no reason given';
}

/** Explains the lines with the mark `~`, if there are any, with what to do about the cards among them. */
export function explainOutsideMark(result: Result): string | null {
	const short = shortTable(result);
	const [heading, remedies] = [
		describeOutsideLines(short),
		describeCardRemedies(result, short.outsideLines),
	];
	return heading === null
		? null
		: [`${TONE_MARKS.rare} ${heading}.`, remedies].filter(Boolean).join(' ');
}
