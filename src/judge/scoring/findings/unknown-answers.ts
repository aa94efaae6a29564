/** What is not known is never good news: each missing answer is a risk to decide, so that the design is not plainly ready. */
import type {Result} from '../result.types.ts';
import {compareFindingSeverity, type FindingDraft, QUESTION_DEFAULTS} from './draft.ts';
import {isOpenFinding, UNTESTED} from './read.ts';
import {OPEN_POINTS_MIN} from './open-questions.ts';
import {isGap} from './of-gaps.ts';
import {toIds} from '../../../core/named-items.ts';

type Answered = Pick<Result, 'answers' | 'storageLatency' | 'latency'>;

/**
 * Raises each gap in the design from a note to a risk, and adds one for an unknown answer that has none. This follows the answers, which put what is
 * known before what is not.
 */
export function withUnknownsAsRisks(
	drafts: readonly FindingDraft[],
	answered: Answered,
): readonly FindingDraft[] {
	const raised = drafts.map((draft): FindingDraft =>
		isGap(draft) && draft.state === 'note' ? {...draft, state: 'to-decide'} : draft,
	);
	const isDecided = raised.some(({state}) => state === 'blocks');
	const added = isDecided ? [] : draftUnexplained(raised, answered);
	return [...raised, ...added].toSorted(compareFindingSeverity);
}

function draftUnexplained(
	drafts: readonly FindingDraft[],
	{answers, storageLatency, latency}: Answered,
): readonly FindingDraft[] {
	const settling = latency?.settling ?? storageLatency?.settling ?? null;
	const questions = [
		['latency', 'how long round trips take', answers.latency ?? storageLatency, settling],
		['quorum', 'whether quorum holds', answers.quorum, null],
		['users', 'whether the guests stay available', answers.guests, null],
	] as const;
	const open = new Set<string>(
		toIds(drafts.filter(draft => isOpenFinding(draft) || draft.id === UNTESTED)),
	);
	return questions.flatMap(([question, title, answer, remedy]) =>
		answer?.mark !== 'unknown' || answer.findings.some(id => open.has(id))
			? []
			: {
					...QUESTION_DEFAULTS,
					id: `gap:${question}`,
					state: 'to-decide',
					title,
					text: answer.text,
					remedy,
					questions: [question],
					riskPoints: OPEN_POINTS_MIN,
				},
	);
}
