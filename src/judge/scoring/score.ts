/**
 * From the findings to one verdict, one score and the reasons.
 *
 *   verdict        = not ready if a finding blocks, inconclusive if only open ones do, with risks if one is to decide
 *   score          = the top of the verdict's band without any risk, and halfway down it at three points of risk;
 *                    the band of a ready design that misses 2 ms, or has latency or quorum in doubt, ends at 79
 *                    a score ends at 95 if a part that fails with its links up takes quorum or every guest
 *   category score = passed / (passed + failed + unknown), since unknown never counts as a pass
 */
import {sum} from 'es-toolkit/math';
import type {Status} from '../checks/check.types.ts';
import {
	DRAFT_DEFAULTS,
	type FindingDraft,
	compareFindingSeverity,
	isFatal,
} from './findings/draft.ts';
import {UNTESTED} from './findings/read.ts';
import type {Finding} from './findings/schema.ts';
import type {CategoryScore, CheckResult, Result, Verdict} from './result.types.ts';
import {CATEGORY_WEIGHTS} from './weights.ts';
import {isSilentOutage} from '../../outcome/weights.ts';
import {toTexts} from '../../core/named-items.ts';

type Score = Pick<Result, 'verdict' | 'score' | 'categories' | 'reasons'> & {
	readonly findings: readonly Finding[];
};

/** The range of scores for each verdict. A design that is not ready never scores above one that is. */
const BANDS: Readonly<Record<Verdict, readonly [lowest: number, highest: number]>> = {
	'not-ready': [0, 49],
	inconclusive: [50, 69],
	'ready-with-risks': [70, 100],
	ready: [70, 100],
};

/** The top of the band for a design that is ready, but misses 2 ms, or has latency or quorum in doubt. */
export const CAPPED_SCORE_MAX = 79;

const HALFWAY_POINTS = 3;

/**
 * Calculates the verdict and the score. `drafts` must have the most serious first. An empty design has nothing to
 * judge, and scores 0.
 */
export function calculateScore(
	drafts: readonly FindingDraft[],
	checks: readonly CheckResult[],
	isEmpty = false,
): Score {
	const verdict = verdictOf(drafts);
	const [lowest, top] = isEmpty ? [0, 0] : BANDS[verdict];
	const capping = findCappingFinding(drafts, verdict);
	const highest = capping === undefined ? top : Math.min(top, CAPPED_SCORE_MAX);
	const points = sum(drafts.map(({riskPoints}) => riskPoints));
	const costOfAPoint = (highest - lowest) / (HALFWAY_POINTS + points);
	// The findings that decide the verdict share the points between 100 and the top of its band.
	const deciding = drafts.filter(
		verdict === 'not-ready' ? isFatal : draft => draft.state === 'blocks' || draft === capping,
	);
	return {
		verdict,
		score: rounded(highest - points * costOfAPoint),
		findings: drafts
			.map((draft): Finding => {
				const {riskPoints, ...finding} = draft;
				const bandCost = deciding.includes(draft) ? (100 - highest) / deciding.length : 0;
				// A missing run keeps the verdict open, but it is no flaw of the design.
				const state = draft.id === UNTESTED && draft.state === 'blocks' ? 'note' : draft.state;
				return {...finding, state, scoreCost: rounded(bandCost + riskPoints * costOfAPoint)};
			})
			.sort(compareFindingSeverity),
		reasons: reasonsOf(drafts, checks),
		categories: CATEGORY_WEIGHTS.map(({category, weight}): CategoryScore => {
			const categoryChecks = applicable(checks.filter(check => check.category === category));
			return {
				category,
				weight,
				score: passedShare(categoryChecks),
				status: worstStatus(categoryChecks),
			};
		}),
	};
}

/** Finds the finding that caps a ready design's score at 79, if there is one. */
export const findCappingFinding = <
	Candidate extends Pick<Finding, 'missesTwoMs' | 'probablyMissesTwoMs' | 'capsScore'>,
>(
	findings: readonly Candidate[],
	verdict: Verdict,
): Candidate | undefined =>
	BANDS[verdict][1] > CAPPED_SCORE_MAX
		? findings.find(
				finding => finding.missesTwoMs ?? finding.probablyMissesTwoMs ?? finding.capsScore,
			)
		: undefined;

type Answered = Pick<Result, 'answers' | 'storageLatency'>;

/** Lists the answers on latency and quorum that are at risk or unknown. */
export function findDoubtedAnswers({answers, storageLatency}: Answered) {
	const required = {latency: answers.latency ?? storageLatency, quorum: answers.quorum};
	return Object.entries(required).flatMap(([question, answer]) =>
		answer?.mark === 'risk' || answer?.mark === 'unknown' ? {question, ...answer} : [],
	);
}

/** Applies the caps. Call this only on a result that is shown: the search for repairs compares scores, and would otherwise buy parts just to lift one. */
export const capScore = <
	Judged extends Scored & Answered & Pick<Result, 'silentFailures' | 'users'>,
>(
	judged: Judged,
): Judged => capForSilentOutage(capForDoubt(judged));

const SILENT_SCORE_MAX = 95;

/** A note bears the points that this takes, so that the findings still cost what the score lacks. */
function capForSilentOutage<Judged extends Scored & Pick<Result, 'silentFailures' | 'users'>>(
	judged: Judged,
): Judged {
	const {score, findings, silentFailures, users} = judged;
	if (score <= SILENT_SCORE_MAX || !silentFailures.some(row => isSilentOutage(row, users.guests))) {
		return judged;
	}
	const {riskPoints: _, ...defaults} = DRAFT_DEFAULTS;
	const note: Finding = {
		...defaults,
		id: 'silent:outage',
		state: 'note',
		title: 'A part can fail with its links up',
		text: 'A switch or cable that fails with its links up takes quorum or every guest. No requirement covers that.',
		scoreCost: rounded(score - SILENT_SCORE_MAX),
	};
	return {...judged, score: SILENT_SCORE_MAX, findings: [...findings, note]};
}

/** Caps the score of a ready design whose latency or quorum is in doubt, by scaling 70–100 down to 70–79. */
function capForDoubt<Judged extends Scored & Answered>(judged: Judged): Judged {
	const {findings, verdict, score} = judged;
	const [lowest, top] = BANDS[verdict];
	const doubted = findDoubtedAnswers(judged);
	const isInUpperBand =
		top > CAPPED_SCORE_MAX &&
		score >= lowest &&
		findCappingFinding(findings, verdict) === undefined;
	if (doubted.length === 0 || !isInUpperBand) {
		return judged;
	}
	const capping =
		findings.find(({id}) => doubted.some(answer => answer.findings.includes(id))) ??
		findings.find(({unanswered}) => unanswered === true) ??
		findings[0];
	const scale = (CAPPED_SCORE_MAX - lowest) / (top - lowest);
	return {
		...judged,
		score: rounded(lowest + scale * (score - lowest)),
		findings: findings.map((finding): Finding => {
			const cost = scale * (finding.scoreCost ?? 0);
			return finding === capping
				? {...finding, capsScore: true, scoreCost: rounded(cost + top - CAPPED_SCORE_MAX)}
				: {...finding, scoreCost: rounded(cost)};
		}),
	};
}

/**
 * The gain in score, which is positive if the second result is better. A forecast that only waits for a run is in a lower band than one that needs
 * none, so those two are compared by their risk points.
 */
export function scoreGain(before: Scored, after: Scored): number {
	const isUnblocked = [before, after].every(result =>
		result.findings.every(({state}) => state !== 'blocks'),
	);
	return isUnblocked && (before.verdict === 'inconclusive') !== (after.verdict === 'inconclusive')
		? rounded(riskPointsIn(before) - riskPointsIn(after))
		: after.score - before.score;
}

type Scored = Pick<Result, 'findings' | 'verdict' | 'score'>;

/** Recovers the risk points from a stored score, by inverting the formula of `calculateScore`. */
function riskPointsIn(result: Scored): number {
	const costs = result.findings.map(({id, scoreCost = 0}) => (id === UNTESTED ? 0 : scoreCost));
	const bandCost =
		findCappingFinding(result.findings, result.verdict) === undefined ? 0 : 100 - CAPPED_SCORE_MAX;
	return (HALFWAY_POINTS * (sum(costs) - bandCost)) / (result.score - BANDS[result.verdict][0]);
}

function verdictOf(drafts: readonly FindingDraft[]): Verdict {
	if (drafts.some(({state}) => state === 'blocks')) {
		return drafts.some(isFatal) ? 'not-ready' : 'inconclusive';
	}
	return drafts.some(({state}) => state === 'to-decide') ? 'ready-with-risks' : 'ready';
}

/** Returns the reasons for the verdict: the open findings, or else the answers of the mandatory checks. */
function reasonsOf(
	drafts: readonly FindingDraft[],
	checks: readonly CheckResult[],
): readonly string[] {
	const open = drafts.filter(({state}) => state === 'blocks' || state === 'to-decide');
	return open.length > 0
		? toTexts(open)
		: applicable(checks).flatMap(({gate, reason}) => (gate ? reason : []));
}

function applicable(checks: readonly CheckResult[]): readonly CheckResult[] {
	return checks.filter(check => check.status !== 'not-applicable');
}

function passedShare(checks: readonly CheckResult[]): number | null {
	if (checks.length === 0) {
		return null;
	}
	return rounded((100 * checks.filter(check => check.status === 'pass').length) / checks.length);
}

function worstStatus(checks: readonly CheckResult[]): Status {
	const ranked: readonly Status[] = ['fail', 'unknown', 'pass'];
	return ranked.find(status => checks.some(check => check.status === status)) ?? 'not-applicable';
}

function rounded(value: number): number {
	return Math.round(value * 10) / 10;
}
