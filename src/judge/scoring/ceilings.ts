/** The table of ceilings. The first line that applies gives the verdict's band and the highest score within it. */
import type {Finding} from './findings/schema.ts';
import type {Result, Verdict} from './result.types.ts';
import {SILENT_OUTAGE, isFatal, listObstacles} from './findings/read.ts';

type Judged = Pick<Result, 'findings' | 'checks' | 'answers' | 'storageLatency'>;

type Ceiling = {
	/** When it applies, as the manual says it. */
	readonly when: string;
	readonly ceiling: number;
	readonly floor: number;
	/** Returns the findings that are the reason, or `undefined` if it does not apply. */
	readonly find: (judged: Judged) => readonly Finding[] | undefined;
};

/** The ceiling of a ready design that misses 2 ms, or has an answer in doubt. */
export const DOUBTED_SCORE_MAX = 79;

const ifAny = (findings: readonly Finding[]) => (findings.length > 0 ? findings : undefined);

const isUndecided = ({state}: Finding): boolean => state === 'to-decide';

/** A design that is not ready never scores above one that is. */
export const CEILINGS: readonly Ceiling[] = [
	{
		when: 'A flaw blocks: not ready.',
		ceiling: 49,
		floor: 0,
		find: ({findings}) => ifAny(findings.filter(isFatal)),
	},
	{
		when: 'A mandatory check or another question that blocks has no answer: inconclusive.',
		ceiling: 69,
		floor: 50,
		find: judged => ifAny(listObstacles(judged)),
	},
	{
		when: 'The design misses 2 ms, or an answer is `!` or `?`.',
		ceiling: DOUBTED_SCORE_MAX,
		floor: 70,
		find(judged) {
			const doubted = findDoubtedAnswers(judged);
			const isBehind = ({id}: Finding): boolean =>
				doubted.some(({findings}) => findings.includes(id));
			const reasons = judged.findings.filter(
				finding => isUndecided(finding) && (finding.missesTwoMs === true || isBehind(finding)),
			);
			return reasons.length + doubted.length > 0 ? reasons : undefined;
		},
	},
	{
		when: 'A silent failure takes quorum or every guest.',
		ceiling: 95,
		floor: 70,
		find: ({findings}) => ifAny(findings.filter(({id}) => id === SILENT_OUTAGE)),
	},
	{
		when: 'A risk or a question is open.',
		ceiling: 99,
		floor: 70,
		find: ({findings}) =>
			ifAny(findings.filter(finding => isUndecided(finding) || finding.unanswered === true)),
	},
];

export function findCeiling(judged: Judged) {
	const line = CEILINGS.find(({find}) => find(judged) !== undefined);
	const {ceiling = 100, floor = 70} = line ?? {};
	return {verdict: verdictOf(judged), ceiling, floor, setBy: line?.find(judged) ?? []};
}

function verdictOf(judged: Judged): Verdict {
	const {findings} = judged;
	if (listObstacles(judged).length > 0) {
		return findings.some(isFatal) ? 'not-ready' : 'inconclusive';
	}
	return findings.some(isUndecided) || findDoubtedAnswers(judged).length > 0
		? 'ready-with-risks'
		: 'ready';
}

/** Lists the answers that are at risk or unknown. */
export function findDoubtedAnswers({
	answers,
	storageLatency,
}: Pick<Judged, 'answers' | 'storageLatency'>) {
	const {latency = storageLatency, quorum, guests} = answers;
	return Object.entries({latency, quorum, guests}).flatMap(([question, answer]) =>
		answer?.mark === 'risk' || answer?.mark === 'unknown' ? {question, ...answer} : [],
	);
}
