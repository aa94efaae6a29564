/** The findings in the words that every format uses. */
import {sum} from 'es-toolkit/math';
import {capital, counted} from '../../core/text.ts';
import {
	type Finding,
	foundNoFlaw,
	isNoted,
	missesTwoMs,
	listOpenFindings,
	type WithFindings,
} from '../../judge/scoring/findings/read.ts';
import type {CheckResult, Result} from '../../judge/scoring/result.types.ts';
import {isLatencyUnknown} from '../../judge/scoring/answers/state-and-mark.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {type VerdictFacts, describeVerdict} from '../words.ts';
import type {Tone} from './answer.types.ts';
import {isSubset} from 'es-toolkit/array';

/** Whether the purpose allows a risk. Only what the owner has listed is called accepted. */
export const isAllowedByPurpose = (finding: Finding | undefined): boolean =>
	finding?.accepted?.by === 'purpose';

export const stateWords = (finding: Finding): string =>
	isAllowedByPurpose(finding) ? 'Allowed' : capital(finding.state.replace('-', ' '));

export function findingTone({state, unanswered}: Finding): Tone {
	const tones = {blocks: 'fail', 'to-decide': 'risk', accepted: 'accepted', note: 'note'} as const;
	return unanswered === true ? 'unknown' : tones[state];
}

/** The first screen and page 1 have five marks. What is only noted needs no decision, like what is allowed. */
export const shortTone = (tone: Tone): Tone => (tone === 'note' ? 'accepted' : tone);

/** The tone of a check that applies. A failure that the owner accepts is no longer a risk. */
export function checkTone(check: CheckResult, result?: WithFindings): Tone {
	const {id, status, gate} = check;
	if (status !== 'fail') {
		return status === 'pass' ? 'pass' : isNoted(check) ? 'note' : 'unknown';
	}
	const finding = result?.findings.find(({checks}) => checks.includes(id));
	if (finding?.state === 'accepted') {
		return 'accepted';
	}
	return gate ? 'fail' : isNoted(check) ? 'note' : 'risk';
}

type WithVerdict = WithFindings &
	Pick<Result, 'verdict'> &
	Partial<Pick<Result, 'answers' | 'storageLatency' | 'named'>>;

export const verdictFactsOf = (result: WithVerdict): Required<VerdictFacts> => ({
	verdict: result.verdict,
	missesTwoMs: missesTwoMs(result),
	isUntested: foundNoFlaw(result),
});

/** The verdict for a title or a badge. These follow the exit code, so a forecast without a flaw is `Inconclusive`. */
export const verdictWords = (result: WithVerdict): string =>
	describeVerdict({...verdictFactsOf(result), isUntested: false}) +
	(foundNoFlaw(result) ? '' : doubtClause(result));

/** Words the verdict with its count, such as `Ready, with 2 risks` or `No flaw found so far`. */
export const verdictText = (result: WithVerdict): string =>
	countedVerdict(result) + doubtClause(result);

/** Good news must not hide that nobody knows whether round trips are below 2 ms. */
function doubtClause(result: WithVerdict): string {
	const isGoodNews = result.verdict.startsWith('ready') || foundNoFlaw(result);
	const isOpen = isLatencyUnknown(result) && !missesTwoMs(result) && result.named !== true;
	return isGoodNews && isOpen ? `; may exceed ${TARGET_RTT_MS} ms` : '';
}

function countedVerdict(result: WithVerdict): string {
	const {length} = listOpenFindings(result);
	const facts = verdictFactsOf(result);
	const words = describeVerdict(facts);
	if (!facts.isUntested && result.verdict !== 'ready-with-risks') {
		return words;
	}
	if (length === 0) {
		return facts.isUntested ? 'No flaw found so far' : words;
	}
	if (facts.missesTwoMs) {
		return length > 1 ? `${words} and has ${counted(length - 1, 'more risk')}` : words;
	}
	return `${facts.isUntested ? `${words},` : 'Ready, with'} ${counted(length, 'risk')}`;
}

/** Whether a finding is unanswered because its answer changes within the range of a guess. */
export const isGuess = (
	{id, state, unanswered}: Finding,
	assumed: Result['assumed'] = [],
): boolean =>
	(unanswered === true || state === 'note') && assumed.some(({matters}) => matters?.check === id);

/**
 * The label before a finding's repair, which says where it stands among the next steps. A repair that is not a step is only an alternative to
 * accepting the risk.
 */
export function fixLabel({id, repair}: Finding, {nextSteps}: Pick<Result, 'nextSteps'>): string {
	const steps = nextSteps.filter(({findings}) => findings.includes(id));
	if (repair === undefined) {
		return 'Fix';
	}
	if (steps.length === 0) {
		return 'Optional fix';
	}
	const planned = nextSteps.flatMap(({change}) => change ?? []);
	return isSubset(planned, repair) ? 'Fix' : 'Another fix, in place of the steps';
}

/**
 * Formats a finding's cost such as `−9 points`, or returns `null` if it rounds to zero. The costs with the largest fractions are
 * rounded up and the others down, so that they add up to what the score lacks.
 */
export function scoreCostText(
	{id, scoreCost = 0}: Finding,
	{findings, score}: Pick<Result, 'findings' | 'score'>,
): string | null {
	const fractionOf = ({scoreCost: cost = 0}: Finding): number => cost % 1;
	const roundedDownSum = sum(findings.map(({scoreCost: cost = 0}) => Math.floor(cost)));
	const isRoundedUp = findings
		.filter(other => fractionOf(other) > 0)
		.toSorted((a, b) => fractionOf(b) - fractionOf(a))
		.slice(0, Math.max(0, 100 - Math.round(score) - roundedDownSum))
		.some(other => other.id === id);
	const points = Math.floor(scoreCost) + Number(isRoundedUp);
	return points === 0 ? null : `−${counted(points, 'point')}`;
}
