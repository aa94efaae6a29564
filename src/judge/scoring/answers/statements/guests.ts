/** States whether the guests stay available to their users. */
import {maxOf} from '../../../../core/lists.ts';
import {hasCheck} from '../../../../model/network/check-ids.ts';
import {failureKind} from '../../../../model/network/failure-ids.ts';
import {type Finding, isOfCheck, isGap, isOpenFinding} from '../../findings/read.ts';
import type {AnswerInput, UnwordedAnswers} from '../answers.types.ts';
import {findRecovery, withoutQuorumBlockers} from '../guest-availability.ts';
import {findFailedSplitBrainCheck} from '../quorum.ts';
import {keepWorstRows} from '../state-and-mark.ts';
import {findTolerance, listRowsWithMark, nameCulprit, withSurvivedFirst} from './culprit.ts';
import {explainUnknown, quoteFlaw} from './reasons.ts';
import {stateRecovery} from './recovery.ts';
import {listBehind, type Mark, markOf, type StatementOn} from './statement.ts';
import {partName, withoutRedundantDaemons} from '../../../../outcome/words/failure-names.ts';
import {FORMS, type FormText, describeLoss} from '../../../../outcome/words/forms.ts';
import {listLostGuests} from '../../../../outcome/words/short-cells.ts';
import {listRootCauses} from '../../../../outcome/words/shown-causes.ts';
import type {Row} from '../../../../outcome/row.schema.ts';
import {
	countLostGuests,
	isOnlyOfOwnUsers,
	takesGuests,
	usersOutageOf,
} from '../../../../outcome/rows.ts';
import {damagesData} from '../../../../outcome/severity.ts';
import {countSilentlyLostGuests} from '../../../../outcome/weights.ts';
import {dataLostOf} from '../../../../outcome/disruptions.ts';

type Said = Omit<StatementOn<'users'>, 'question' | 'mark'>;

type Context = {
	readonly latency: UnwordedAnswers['latency'];
	/** The finding that the answer on quorum has given as its reason. */
	readonly ofQuorum: Finding | undefined;
	/** Whether the table of failures follows at once, with the causes of each loss and the other failures. */
	readonly isAboveTable: boolean;
};

type Facts = Context & {readonly mark: Mark; readonly behind: readonly Finding[]};

export function stateGuests(
	judged: AnswerInput,
	answer: NonNullable<UnwordedAnswers['guests']>,
	context: Context,
): StatementOn<'users'> {
	const {mark, isAccessUnchecked = false} = answer;
	const behind = listBehind(judged, answer);
	const question = 'users';
	if (judged.users.guests === 0) {
		return {question, mark, word: 'unknown', cause: FORMS.reason('no-guests')};
	}
	if (isAccessUnchecked && mark === 'unknown' && behind.filter(isOpenFinding).every(isGap)) {
		const remarks = stateLossOfAll(judged, listOutages(judged));
		return {question, mark, word: 'unknown', cause: FORMS.reason('no-guest-network'), remarks};
	}
	const {remarks = [], ...said} = chooseWords(withoutQuorumBlockers(judged), {
		...context,
		mark,
		behind,
	});
	const access = isAccessUnchecked ? [FORMS.remark('access-unknown')] : [];
	const statement: StatementOn<'users'> = {
		question,
		mark,
		...said,
		remarks: [...remarks, ...stateOwnUsers(judged, mark), ...access],
	};
	return withSurvivedFirst(statement, judged, {
		word: 'safe in part',
		survives: row => !isAccessUnchecked && usersOutageOf(row) === null,
		isOutright: judged.silentFailures.some(countSilentlyLostGuests),
	});
}

function chooseWords(judged: AnswerInput, facts: Facts): Said {
	const {mark, behind, ofQuorum} = facts;
	if (mark === 'pass') {
		return stateRecovery(judged);
	}
	if (mark === 'unknown') {
		const said = explainUnknown(judged, behind.filter(isOpenFinding));
		return {word: 'unknown', ...said, remarks: stateLossOfAll(judged, listOutages(judged))};
	}
	const stopping = listOutages(judged);
	const rows = listRowsWithMark(judged, stopping, mark);
	const flaws = behind.filter(finding => markOf(finding) === mark);
	// The answer on quorum has told its reason, so any other comes first.
	const finding = flaws.find(flaw => flaw !== ofQuorum) ?? flaws[0];
	const [first, ...others] = finding === undefined ? keepWorstRows(judged, stopping) : rows;
	const outage =
		first === undefined
			? stateFlaw(judged, finding, facts)
			: stateLoss(judged, [first, ...others], facts);
	return stateDataAtRisk(judged, facts) ?? outage;
}

/** Data at risk comes before any outage. */
function stateDataAtRisk(judged: AnswerInput, facts: Facts): Said | null {
	const {
		mark,
		behind: [gravest],
	} = facts;
	if (findFailedSplitBrainCheck(judged.checks)?.gate === true) {
		return {word: 'at risk', cause: FORMS.reason('split-brain')};
	}
	return gravest?.harm === 'data' && isOfCheck(gravest) && markOf(gravest) === mark
		? {...stateFlaw(judged, gravest, facts), remarks: countMore(judged, [], facts)}
		: null;
}

const stateFlaw = (judged: AnswerInput, finding: Finding | undefined, facts: Facts): Said => ({
	word: 'at risk',
	cause: finding && explainFlaw(judged, finding, facts),
	finding,
	repeatsQuorum: finding !== undefined && finding === facts.ofQuorum,
});

function explainFlaw(judged: AnswerInput, finding: Finding, {latency}: Context): FormText {
	const isUnbounded = judged.consequences.some(
		({outcome}) => dataLostOf(outcome.disruptions).dataLostUnbounded,
	);
	return isUnbounded && hasCheck(finding.checks, 'jobs-finish-in-time')
		? FORMS.reason('replication-behind')
		: quoteFlaw(judged, finding, latency);
}

/** Guests that run twice are not lost to their users, but their data is damaged. */
function wordOf(row: Row, total: number): Said['word'] {
	if (damagesData(row)) {
		return 'data at risk';
	}
	if (row.class === 'cold-start') {
		return 'cannot start';
	}
	return usersOutageOf(row)?.isLate === true
		? 'down too long'
		: (listLostGuests([row], {guests: total})[0]?.outcome ?? 'stop');
}

/** Names the failures that take most guests, together with those of the same kind and cause. */
function stateLoss(judged: AnswerInput, rows: readonly [Row, ...Row[]], facts: Facts): Said {
	const {mark, behind, isAboveTable} = facts;
	const total = judged.users.guests;
	const weightOf = (row: Row): number =>
		row.class === 'cold-start'
			? 0
			: 1 + 2 * countLostGuests(row) + Number(wordOf(row, total) !== 'unreachable');
	const worst = rows.reduce((a, b) => (weightOf(b) > weightOf(a) ? b : a));
	const [word, most] = [wordOf(worst, total), countLostGuests(worst)];
	const isAlike = (row: Row): boolean =>
		wordOf(row, total) === word &&
		listLostGuests([row], {guests: total}).length ===
			listLostGuests([worst], {guests: total}).length &&
		(countLostGuests(row) === most ||
			(most < total && row.part === worst.part && failureKind(row) === failureKind(worst)));
	const named = [worst, ...rows.filter(row => row !== worst && isAlike(row))] as const;
	const [first, ...others] = listLostGuests(named, {guests: total});
	// Guests that are late, run twice or never started are in no group of lost ones.
	const quoted = first?.outcome === word ? first : undefined;
	const culprit = nameCulprit(named, judged.consequences);
	return {
		word,
		cause: FORMS.guestsLost({
			count: quoted?.count ?? {
				most: maxOf(named.map(countLostGuests), 0),
				isSame: named.every(row => countLostGuests(row) === most),
				total,
				members: total === 1 ? [{ids: judged.subjects.guests.map(({name}) => name)}] : [],
			},
			causes:
				quoted === undefined ? listSharedRootCauses(named) : isAboveTable ? [] : quoted.causes,
			culprit,
		}),
		prose:
			quoted &&
			FORMS.alsoLost({
				lost: describeLoss({...quoted, causes: isAboveTable ? [] : quoted.causes}),
				culprit,
			}),
		remarks: [
			...(quoted === undefined ? [] : others.slice(0, 1)).map(({text}) =>
				FORMS.alsoLost({lost: text, culprit: null}),
			),
			...countMore(judged, named, facts),
			...(word === 'stay down' ? stateOthersRestart(judged, behind) : []),
		],
		tolerance: findTolerance(judged, named, mark),
	};
}

function stateOthersRestart(judged: AnswerInput, behind: readonly Finding[]): readonly FormText[] {
	const recovery = findRecovery(judged, behind);
	return recovery?.restarts === true ? [FORMS.othersRestart(recovery)] : [];
}

const listSharedRootCauses = (rows: readonly [Row, ...Row[]]) =>
	listRootCauses(rows[0]).filter(cause => rows.every(row => listRootCauses(row).includes(cause)));

/** The users' own switch is outside the verdict, but an answer about the guests does not leave out that it takes more than the answer names. */
function stateOwnUsers(judged: AnswerInput, mark: Mark): readonly FormText[] {
	const total = judged.users.guests;
	const isToldAlready = listOutages(judged).some(row => countLostGuests(row) === total);
	return isToldAlready && mark !== 'pass'
		? []
		: stateLossOfAll(judged, judged.consequences.filter(isOnlyOfOwnUsers));
}

/** Names those of the failures that take every guest. An open question does not hide them. */
const stateLossOfAll = (judged: AnswerInput, rows: readonly Row[]): readonly FormText[] =>
	stateLossOf(judged, rows, judged.users.guests);

/** Names those of the failures that take this many guests. */
function stateLossOf(
	judged: AnswerInput,
	rows: readonly Row[],
	count: number,
): readonly FormText[] {
	const [first, ...others] = rows.filter(
		row => row.class !== 'cold-start' && countLostGuests(row) === count,
	);
	if (first === undefined) {
		return [];
	}
	const culprit = nameCulprit([first, ...others], judged.consequences);
	return listLostGuests([first, ...others], {guests: judged.users.guests}).map(({text}) =>
		FORMS.alsoLost({lost: text, culprit}),
	);
}

const listOutages = ({consequences}: AnswerInput): readonly Row[] =>
	withoutRedundantDaemons(consequences.filter(takesGuests));

/**
 * Names the failures that take more guests than those of the answer. Otherwise it counts the others,
 * if some need the same decision or are of a kind that it names.
 */
function countMore(
	judged: AnswerInput,
	named: readonly Row[],
	{mark, isAboveTable}: Facts,
): readonly FormText[] {
	const others = listOutages(judged).filter(
		row => row.class !== 'cold-start' && !named.includes(row),
	);
	const mostOf = (rows: readonly Row[]): number =>
		maxOf(
			rows.map(row => countLostGuests(row)),
			0,
		);
	const most = mostOf(others);
	if (most > mostOf(named)) {
		return stateLossOf(judged, others, most);
	}
	if (isAboveTable) {
		return [];
	}
	const isOfNamedKind = (row: Row): boolean =>
		named.some(other => partName(other) === partName(row));
	return (mark === 'accepted' || listRowsWithMark(judged, others, mark).length === 0) &&
		!others.some(isOfNamedKind)
		? []
		: [FORMS.moreFailures({count: others.length})];
}
