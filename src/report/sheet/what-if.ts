/** The sheet's short table of failures and their effects. An accepted risk is listed with the owner's reason. */
import {readEffect} from '../../judge/impact/index.ts';
import {type Finding, listOpenFindings} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {table} from '../document/blocks.ts';
import type {TableBlock} from '../document/document.types.ts';
import type {Tone} from '../summary/answer.types.ts';
import {shortTable} from '../summary/short-table.ts';
import {shortTone} from '../summary/findings.ts';

const ALLOWED = 'Allowed by the goal';

export const BUYER_STATUS_WORDS: Readonly<Record<Tone, string>> = {
	fail: 'Must be fixed',
	unknown: 'Not known',
	risk: 'To decide',
	accepted: 'Accepted',
	note: 'For information',
	pass: 'Within the goal',
};

export function whatIfTable(result: Result): TableBlock {
	const {columns, lines} = shortTable(result);
	return table(
		[...columns, 'Status'],
		lines.map(({tone, cells, finding}) => ({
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

/** Sentences on what the table does not cover. */
export function listTableGaps(result: Result): readonly string[] {
	const {consequences} = result;
	const hasOtherFlaw = listOpenFindings(result).some(
		({state, failures, unanswered}) =>
			state === 'blocks' && failures.length === 0 && unanswered !== true,
	);
	const isStorageOpen = consequences.some(row => readEffect(row).storage?.isPauseUnknown === true);
	return [
		hasOtherFlaw &&
			consequences.length > 0 &&
			'Until its flaws are fixed, the cluster can do worse than this table shows.',
		isStorageOpen &&
			'It is not known how long the storage pauses after a failure, so guests may wait longer than this.',
	].filter(sentence => sentence !== false);
}
