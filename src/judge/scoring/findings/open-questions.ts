/** A result with an open question or an undecided risk never scores 100, however little that question weighs. */
import {sum} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {type FindingDraft, DRAFT_DEFAULTS} from './draft.ts';

/** This much risk makes a score of 99. */
const OPEN_POINTS_MIN = 0.104;

/** The answer about guests already says this. It becomes a finding only where no other finding would explain why the score is below 100. */
const NO_GUESTS: FindingDraft = {
	...DRAFT_DEFAULTS,
	id: 'gap:guests',
	state: 'note',
	unanswered: true,
	title: 'what failures do to guests',
	text: 'What a failure does to guests is not known, because the design has none.',
	remedy: 'List them under `services`.',
};

export function withCostOfOpenQuestions(
	{workload}: Network,
	drafts: readonly FindingDraft[],
): readonly FindingDraft[] {
	const missingPoints = OPEN_POINTS_MIN - sum(drafts.map(({riskPoints}) => riskPoints));
	if (missingPoints <= 0 || drafts.some(({state}) => state === 'blocks')) {
		return drafts;
	}
	const open = drafts.find(({state, unanswered}) => state === 'to-decide' || unanswered === true);
	if (open === undefined && workload.services.length === 0) {
		return [...drafts, {...NO_GUESTS, riskPoints: missingPoints}];
	}
	return drafts.map(draft =>
		draft === open ? {...draft, riskPoints: draft.riskPoints + missingPoints} : draft,
	);
}
