/**
 * From the findings and the answers to the verdict and the score.
 *
 *   verdict        = not ready if a finding blocks, inconclusive if only open ones do, with risks if one is to decide
 *   score          = the ceiling without any weight, and halfway down to the floor at a weight of three
 *   category score = passed / (passed + failed + unknown), since unknown never counts as a pass
 */
import {CATEGORIES} from './findings/causes.ts';
import type {Category, Status} from '../checks/check.types.ts';
import type {CategoryScore, CheckResult, Result} from './result.types.ts';
import type {Finding} from './findings/schema.ts';
import {UNTESTED, isFatal, listBlockers, missesTwoMs, listObstacles} from './findings/read.ts';
import {findCeiling} from './ceilings.ts';
import {sum} from 'es-toolkit/math';

type Judged = Pick<Result, 'findings' | 'checks' | 'answers' | 'storageLatency'>;

const HALFWAY_WEIGHT = 3;

/** The findings must have the most serious first. An empty design has nothing to judge, and scores 0. */
export function calculateScore(
	judged: Judged,
	isEmpty = false,
): Pick<Result, 'verdict' | 'score' | 'categories' | 'reasons' | 'findings'> {
	const {findings, checks} = judged;
	const {verdict, ceiling, floor, setBy} = findCeiling(judged);
	const [lowest, highest] = isEmpty ? [0, 0] : [floor, ceiling];
	const costOfAWeight = (highest - lowest) / (HALFWAY_WEIGHT + weightOf(findings));
	return {
		verdict,
		score: rounded(highest - weightOf(findings) * costOfAWeight),
		findings: findings.map((finding): Finding => {
			// The findings that set the ceiling share the points between it and 100.
			const share = setBy.includes(finding) ? (100 - highest) / setBy.length : 0;
			return {...finding, scoreCost: rounded(share + weightOf([finding]) * costOfAWeight)};
		}),
		reasons: reasonsOf(judged),
		categories: (Object.entries(CATEGORIES) as [Category, (typeof CATEGORIES)[Category]][]).map(
			([category, {weight}]): CategoryScore => {
				const own = applicable(checks.filter(check => check.category === category));
				return {
					category,
					weight: Math.round((100 * weight) / ALL_CATEGORIES),
					score: passedShare(own),
					status: worstStatus(own),
				};
			},
		),
	};
}

const ALL_CATEGORIES = sum(Object.values(CATEGORIES).map(({weight}) => weight));

const weightOf = (findings: readonly Finding[]): number =>
	sum(findings.map(({weight = 0}) => weight));

type Scored = Pick<Result, 'findings' | 'verdict'>;

/**
 * Returns a positive number if the second result is better: by what blocks, then by the 2 ms, and then by the weight of its findings. It leaves out
 * the checks that only wait, and the other ceilings, since the search for repairs would buy parts just to lift one.
 */
export function compareRisks(before: Scored, after: Scored): number {
	const rankOf = (judged: Scored): number => {
		const blockers = listBlockers(judged);
		return blockers.length === 0 ? Number(missesTwoMs(judged)) : 2 + Number(blockers.some(isFatal));
	};
	const weigh = ({findings}: Scored): number =>
		weightOf(findings.filter(({id}) => id !== UNTESTED));
	return rankOf(before) - rankOf(after) || Math.round(100 * (weigh(before) - weigh(after)));
}

/** Returns the reasons for the verdict: the open findings, or else the answers of the mandatory checks. */
function reasonsOf(judged: Judged): readonly string[] {
	const {findings, checks} = judged;
	const obstacles = findings.some(isFatal) ? listBlockers(judged) : listObstacles(judged);
	const open = [...obstacles, ...findings.filter(({state}) => state === 'to-decide')];
	return open.length > 0
		? open.map(({text}) => text)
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
