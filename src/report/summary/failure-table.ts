/** The table of what fails and what that costs, in the words that every format uses. */
import {
	type ImpactAspect,
	type Cell,
	foldRows,
	freezesCluster,
	pickExample,
	type Row,
	severityOf,
	staysDown,
	worstCells,
} from '../../judge/impact/index.ts';
import {
	ASPECT_WORDS,
	explainCellWords,
	failuresText,
	withoutImpossiblePause,
	withoutRepeatedKind,
} from '../../judge/impact/words/index.ts';
import {EVIDENCE_TAGS, TONE_MARKS} from '../words.ts';
import type {Tone} from './answer.types.ts';
import {groupBy} from '../../core/group-by.ts';
import {joined} from '../../core/text.ts';
import {
	type Finding,
	findingsByFailure,
	type WithFindings,
} from '../../judge/scoring/findings/read.ts';
import {compareFindingSeverity} from '../../judge/scoring/findings/draft.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {findingTone, isAllowedByPurpose} from './findings.ts';
import {findFlood} from '../../judge/scoring/answers/statements/broken.ts';

/** The word for each outcome, in the order of the table's lines. */
export const OUTCOME_WORDS: Readonly<Record<Tone, string>> = {
	fail: 'not allowed',
	unknown: 'unclear',
	risk: 'to decide',
	accepted: 'accepted',
	note: 'noted',
	pass: 'survived',
	rare: 'not in the verdict',
};

export const toneRank = (tone: Tone): number => Object.keys(OUTCOME_WORDS).indexOf(tone);

export type FailureLine = {
	readonly title: string;
	readonly tone: Tone;
	/** The word for its tone. */
	readonly outcome: string;
	/** Every failure that the line stands for. */
	readonly rows: readonly Row[];
	/** The line's cells, each with the worst figures of any of its rows. */
	readonly cells: readonly Cell[];
	readonly reason: string | null;
	/** `forecast`, `simulated` or `measured`. */
	readonly evidence: string;
	/** Names the cells that have other evidence, such as `guests simulated`. It is empty if there are none. */
	readonly exceptions: string;
};

type WithSubjects = WithFindings & Partial<Pick<Result, 'subjects'>>;

type ToneAndWord = Pick<FailureLine, 'tone' | 'outcome'>;

export type FailureTable = {
	/** The aspects that the design has. The list is empty if nothing can be lost, or if the result predates the table. */
	readonly aspects: readonly ImpactAspect[];
	readonly lines: readonly FailureLine[];
	/** Says why some failures have no line. It is `null` if all have one. */
	readonly omission: string | null;
};

const FLOODED =
	'A loop floods the network before anything fails, so failures that add no harm to that are not listed.';

export function failureTable(result: WithSubjects): FailureTable {
	const {consequences: rows} = result;
	const findings = findingsByRow(result);
	const statusOf = (row: Row): ToneAndWord => {
		const finding = findings.get(row.id);
		const tone = toneOf(row, finding);
		return {tone, outcome: isAllowedByPurpose(finding) ? 'allowed' : OUTCOME_WORDS[tone]};
	};
	const listed =
		findFlood(result) === undefined ? rows : rows.filter(row => statusOf(row).tone !== 'pass');
	return {
		aspects: rows[0]?.cells.map(({aspect}) => aspect) ?? [],
		lines: [...groupBy(listed, row => statusOf(row).outcome).values()]
			.flatMap(sameStatus =>
				foldRows(sameStatus).map(folded => lineOf(folded.rows, result, statusOf(sameStatus[0]))),
			)
			.sort((a, b) => toneRank(a.tone) - toneRank(b.tone) || cost(b) - cost(a)),
		omission: listed.length < rows.length ? FLOODED : null,
	};
}

const cost = ({cells}: FailureLine): number => Math.max(0, ...cells.map(severityOf));

function lineOf(
	rows: readonly [Row, ...Row[]],
	result: WithSubjects,
	rowStatus: ToneAndWord,
): FailureLine {
	const [first] = rows;
	const cells = withoutImpossiblePause(worstCells(rows), rows, result.subjects?.storage);
	return {
		title: failuresText(rows, result.consequences, pickExample(rows)),
		...rowStatus,
		rows,
		cells,
		reason:
			first.reason === null || rows.every(({reason}) => reason === first.reason)
				? first.reason
				: `${withoutRepeatedKind(first)}: ${first.reason}`,
		evidence: EVIDENCE_TAGS[first.evidence],
		exceptions: exceptionsText(first, cells),
	};
}

function exceptionsText({evidence: ofRow, warning}: Row, cells: readonly Cell[]): string {
	const others = [
		...cells.flatMap(({aspect, evidence = ofRow, unknown, origin}) =>
			unknown === true || origin === 'guests'
				? []
				: {name: ASPECT_WORDS[aspect].toLowerCase(), evidence},
		),
		...(warning === undefined ? [] : [{name: 'warning', evidence: 'static' as const}]),
	].filter(({evidence}) => evidence !== ofRow);
	return [...groupBy(others, ({evidence}) => evidence)]
		.map(([evidence, group]) => `${joined(group.map(({name}) => name))} ${EVIDENCE_TAGS[evidence]}`)
		.join(', ');
}

/** The finding that gives each row its mark: its own, or a more severe one that warns of its failure. */
export function findingsByRow(result: WithFindings): ReadonlyMap<string, Finding> {
	const findings = new Map(findingsByFailure(result));
	for (const {id, warning} of result.consequences) {
		const warns = warning && result.findings.find(finding => finding.id === warning.finding);
		const current = findings.get(id);
		if (
			warns !== undefined &&
			(current === undefined || compareFindingSeverity(warns, current) < 0)
		) {
			findings.set(id, warns);
		}
	}
	return findings;
}

/** The mark of a row. In older results no finding names a failure, so there whatever stays down or frozen counts as harm that nobody decided on. */
export function toneOf({status, cells, warning}: Row, finding: Finding | undefined): Tone {
	if (finding !== undefined) {
		return findingTone(finding);
	}
	const lasts = cells.some(cell => staysDown(cell) || freezesCluster(cell));
	const survived = lasts ? 'risk' : warning === undefined ? 'pass' : 'note';
	return ({violated: 'fail', unclear: 'unknown', accepted: 'risk', survived} as const)[status];
}

/** What the marks and words of these lines mean. */
export function describeTableMarks(lines: readonly FailureLine[]): string {
	const marks = new Set(lines.map(({tone, outcome}) => `${TONE_MARKS[tone]} ${outcome}`));
	const words = explainCellWords(lines.flatMap(({cells}) => cells));
	return lines.length === 0 ? '' : `${[...marks].reverse().join(' · ')}. ${words}`.trim();
}
