/** States whether quorum holds. A result stores that and split brain as one answer, with the worse of their marks. */
import {type Finding, UNTESTED} from '../../findings/read.ts';
import type {AnswerInput, UnwordedAnswers} from '../answers.types.ts';
import {stateOfQuorumAlone} from '../quorum.ts';
import {decideStateAndMark, keepWorstRows} from '../state-and-mark.ts';
import {findTolerance, listRowsWithMark, nameCulprit, withSurvivedFirst} from './culprit.ts';
import {explainUnknown, quoteFlaw} from './reasons.ts';
import {listBehind, type Mark, markOf, type StatementOn} from './statement.ts';
import type {Remark} from '../../../../outcome/words/form-values.ts';
import {FORMS} from '../../../../outcome/words/forms.ts';
import {losesQuorum, splitsQuorum, waitsForFence} from '../../../../outcome/quorum.ts';
import type {Row} from '../../../../outcome/row.schema.ts';
import {countParts} from '../../../../outcome/rows.ts';
import {silentlyTakesQuorum} from '../../../../outcome/weights.ts';
import {findById} from '../../../../core/named-items.ts';

type Quorum = NonNullable<UnwordedAnswers['quorum']>;

type Said = Omit<StatementOn<'quorum'>, 'question' | 'mark'>;

export function stateQuorum(
	judged: AnswerInput,
	answer: Quorum,
	latency: UnwordedAnswers['latency'],
): StatementOn<'quorum'> {
	const all = listBehind(judged, answer);
	const behind = all.filter(finding => !isOnlyOfSplitBrain(judged, finding));
	const {mark} =
		answer.splitBrain === 'ruled-out' || judged.consequences.length === 0
			? answer
			: decideStateAndMark(stateOfQuorumAlone(judged, behind), behind);
	const said = {question: 'quorum', mark, ...chooseWords(judged, {mark, behind, latency})} as const;
	return withSurvivedFirst(said, judged, {
		word: 'holds in part',
		survives: row => !losesQuorum(row),
		isOutright: judged.silentFailures.some(silentlyTakesQuorum),
	});
}

const categoryOf = ({checks}: AnswerInput, {id}: Finding) => findById(checks, id)?.category;

const isOnlyOfSplitBrain = (judged: AnswerInput, finding: Finding): boolean =>
	finding.id === UNTESTED ||
	(categoryOf(judged, finding) === 'split-brain' &&
		!judged.consequences.some(row => losesQuorum(row) && finding.failures.includes(row.id)));

type Facts = {
	readonly mark: Mark;
	readonly behind: readonly Finding[];
	readonly latency: UnwordedAnswers['latency'];
};

function chooseWords(judged: AnswerInput, {mark, behind, latency}: Facts): Said {
	const {consequences} = judged;
	if (mark === 'pass') {
		const isOutright = judged.silentFailures.some(silentlyTakesQuorum);
		return {word: 'holds', cause: FORMS.anyPart({isOutright, parts: countParts(consequences)})};
	}
	if (mark === 'unknown') {
		return {word: 'unknown', ...explainUnknown(judged, behind)};
	}
	const lost = consequences.filter(losesQuorum);
	const flaws = behind.filter(finding => markOf(finding) === mark);
	// What is wrong before anything fails comes before any failure.
	const unreached = flaws.find(finding => categoryOf(judged, finding) === 'reachability');
	const [finding] = unreached === undefined ? flaws : [unreached];
	const rows = unreached === undefined ? listRowsWithMark(judged, lost, mark) : [];
	const [first, ...others] = finding === undefined ? keepWorstRows(judged, lost) : rows;
	if (first !== undefined) {
		return stateLoss(judged, [first, ...others], mark);
	}
	return {word: 'at risk', cause: finding && quoteFlaw(judged, finding, latency), finding};
}

function stateLoss(judged: AnswerInput, rows: readonly [Row, ...Row[]], mark: Mark): Said {
	const {consequences: all} = judged;
	const isSplit = (row: Row): boolean => splitsQuorum(row) || waitsForFence(row);
	const [first = rows[0], ...others] = rows.filter(row => !isSplit(row));
	const named = rows.every(isSplit) ? rows : ([first, ...others] as const);
	const remark = explainLoss(named, judged);
	return {
		word: isSplit(named[0]) ? 'splits' : 'lost',
		cause: FORMS.culprit(nameCulprit(named, all)),
		remarks: remark === undefined ? [] : [FORMS.remark(remark)],
		tolerance: findTolerance(judged, named, mark),
	};
}

function explainLoss(
	rows: readonly Row[],
	{consequences: all, subjects}: AnswerInput,
): Remark | undefined {
	if (rows.every(waitsForFence)) {
		return 'no-fence';
	}
	if (subjects.quorum === 'ignored' && !rows.every(splitsQuorum)) {
		return 'ignored';
	}
	const nodes = all.filter(({part}) => part === 'node');
	const isPair =
		nodes.length === 2 && nodes.every(row => rows.includes(row) && row.cause === 'votes');
	return isPair ? 'no-majority' : undefined;
}
