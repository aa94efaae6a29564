/** What the failure of each kind of part does in two designs. Two quotes seldom name their parts alike, so they are matched by kind. */
import {groupBy} from '../../core/group-by.ts';
import {type Row} from '../../judge/impact/index.ts';
import {
	chooseEffectColumn,
	FORMS,
	quorumCell,
	workloadCell,
} from '../../judge/impact/words/index.ts';
import type {ReportInput} from '../report.types.ts';
import {kindText} from '../sheet/part-names.ts';
import {BUYER_STATUS_WORDS} from '../words.ts';
import {isHardware} from '../summary/line-names.ts';
import type {Tone} from '../summary/answer.types.ts';
import {findingsByRow, toneOf, toneRank} from '../summary/failure-table.ts';
import type {Side} from './comparison.types.ts';
import {isAllowedByPurpose} from '../summary/findings.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {listLeadingStatements} from '../summary/answers.ts';

type Outcome = {
	readonly tone: Tone;
	readonly effect: string;
	readonly status: string;
	readonly isOfNode: boolean;
};

export type ComparedFailureKind = {
	/** The part within a sentence, such as `a switch`. */
	readonly part: string;
	/** The worst outcome in each design, or `null` if it has no such failure. */
	readonly outcomes: Side<Outcome | null>;
};

/** Lists the kinds that either design has, the worst first. */
export function failureKindsOf([first, second]: Side<ReportInput>): readonly ComparedFailureKind[] {
	const [firstOutcomes, secondOutcomes] = [outcomesOf(first), outcomesOf(second)];
	const worstRank = ({outcomes}: ComparedFailureKind): number =>
		Math.min(...outcomes.map(outcome => toneRank(outcome?.tone ?? 'pass')));
	return [...new Set([...firstOutcomes.keys(), ...secondOutcomes.keys()])]
		.map((part): ComparedFailureKind => ({
			part,
			outcomes: [firstOutcomes.get(part) ?? null, secondOutcomes.get(part) ?? null],
		}))
		.sort((a, b) => worstRank(a) - worstRank(b));
}

/** The cells of the short table in one text. Quorum is named only where it does not simply hold. */
function describeCells(rows: readonly Row[], {consequences, users}: Result): string {
	const column = chooseEffectColumn(consequences, users?.guests ?? 0);
	const quorum = quorumCell(rows).filter(text => column === null || text !== FORMS.quorum('holds'));
	return [
		...(quorum.length === 0 ? [] : [`Quorum: ${quorum.join('; ')}.`]),
		...(column === null ? [] : [`${column.title}: ${workloadCell(rows, column).join('; ')}.`]),
	].join(' ');
}

function outcomesOf({result, network}: ReportInput): ReadonlyMap<string, Outcome> {
	const findings = findingsByRow(result);
	const isBroken = listLeadingStatements(result).some(statement => statement.isBroken === true);
	const toneOfRow = (row: Row): Tone => {
		const tone = toneOf(row, findings.get(row.id));
		return tone === 'pass' && isBroken ? 'unknown' : tone;
	};
	const rated = result.consequences
		.filter(isHardware)
		.map(row => ({row, tone: toneOfRow(row)}))
		.sort((a, b) => toneRank(a.tone) - toneRank(b.tone));
	return new Map(
		[...groupBy(rated, ({row}) => kindText(row, network))].map(([part, ofKind]) => {
			const [{tone, row: worst}] = ofKind;
			const rows = ofKind.map(({row}) => row);
			const effect = describeCells(rows, result);
			const isAllowed = isAllowedByPurpose(findings.get(worst.id));
			const status = isAllowed || tone === 'note' ? 'Allowed' : BUYER_STATUS_WORDS[tone];
			return [part, {tone, effect, status, isOfNode: worst.part === 'node'}];
		}),
	);
}
