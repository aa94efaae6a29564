/** A finding before the score is known. */
import {uniq} from 'es-toolkit/array';
import {type Finding, FINDING_STATES} from './schema.ts';

/** `riskPoints` measure the finding's risk (see ../risk.ts). `calculateScore` turns them into its `scoreCost`. */
export type FindingDraft = Omit<Finding, 'scoreCost'> & {readonly riskPoints: number};

/** The default fields of a draft. */
export const DRAFT_DEFAULTS = {
	remedy: null,
	checks: [],
	failures: [],
	questions: [],
	evidence: 'static',
	riskPoints: 0,
} as const satisfies Partial<FindingDraft>;

/** The same for a finding that asks for a missing answer. */
export const QUESTION_DEFAULTS = {...DRAFT_DEFAULTS, unanswered: true} as const;

/**
 * Merges two findings that have the same cause. The first keeps its words and its state, and gains the checks, failures, questions and points of the
 * other.
 */
export function mergeFindings(primary: FindingDraft, other: FindingDraft): FindingDraft {
	return {
		...primary,
		checks: uniq([...primary.checks, ...other.checks]),
		failures: [...primary.failures, ...other.failures],
		questions: uniq([...primary.questions, ...other.questions]),
		riskPoints: primary.riskPoints + other.riskPoints,
	};
}

type Ranked = Pick<Finding, 'state' | 'unanswered'>;

/** Sorts findings by state, the most severe first. Within a state, a known flaw comes before an unanswered question. */
export const compareFindingSeverity = (a: Ranked, b: Ranked): number =>
	FINDING_STATES.indexOf(a.state) - FINDING_STATES.indexOf(b.state) ||
	Number(a.unanswered === true) - Number(b.unanswered === true);

/** Whether a finding makes the design not ready: it blocks, and is not merely unanswered. */
export const isFatal = ({state, unanswered}: Ranked): boolean =>
	state === 'blocks' && unanswered !== true;
