/** Says what changed between two judgements. A baseline, advice and `compare` add only their tolerance, or the price. */
import {onceEach} from '../../../core/once-each.ts';
import type {Judgement} from '../judge.ts';
import type {Result, Verdict} from '../result.types.ts';
import {type AnswerChange, answerChanges} from './of-answers.ts';
import {type WorseCheck, worseChecks} from './of-checks.ts';
import {type CostlierFailure, costlierFailures} from './of-failures.ts';
import {type GraverFinding, graverFindings} from './of-findings.ts';

export type Compared = Pick<
	Judgement,
	'verdict' | 'answers' | 'findings' | 'reasons' | 'checks' | 'consequences'
> &
	Pick<Result, 'subjects'>;

/** What is worse afterwards. For what is better, swap the two judgements. */
export type Changes = {
	readonly isLessReady: boolean;
	/** The answers that both judgements have. */
	readonly answers: readonly AnswerChange[];
	readonly findings: readonly GraverFinding[];
	readonly checks: readonly WorseCheck[];
	readonly failures: readonly CostlierFailure[];
};

/** The verdicts, from the readiest to the least ready. */
const READINESS: readonly Verdict[] = ['ready', 'ready-with-risks', 'inconclusive', 'not-ready'];

export const changesBetween = (before: Compared, after: Compared): Changes => known(before)(after);

/** The search for repairs asks about each pair many times, and never about its checks or failures. */
const known = onceEach((before: Compared) =>
	onceEach((after: Compared): Changes => ({
		isLessReady: READINESS.indexOf(after.verdict) > READINESS.indexOf(before.verdict),
		answers: answerChanges(before, after),
		findings: graverFindings(before, after),
		get checks() {
			return worseChecks(before.checks, after.checks);
		},
		get failures() {
			return costlierFailures(before, after);
		},
	})),
);
