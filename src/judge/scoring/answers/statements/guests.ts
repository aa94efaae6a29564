/** States whether the guests stay available to their users. */
import {maxOf} from '../../../../core/lists.ts';
import {hasCheck} from '../../../../model/network/check-ids.ts';
import {failureKind} from '../../../../model/network/failure-ids.ts';
import {
	type CombinedGroup,
	combineEffects,
	countLostGuests,
	countSilentlyLostGuests,
	damagesData,
	readEffect,
	type Row,
	takesGuests,
} from '../../../impact/index.ts';
import {
	findShownCause,
	FORMS,
	type FormText,
	withoutRedundantDaemons,
} from '../../../impact/words/index.ts';
import {type Finding, isOfCheck} from '../../findings/read.ts';
import type {AnswerInput, UnwordedAnswers} from '../answers.types.ts';
import {findRecovery} from '../guest-availability.ts';
import {findFailedSplitBrainCheck} from '../quorum.ts';
import {isOpenForAnswers, keepWorstRows} from '../state-and-mark.ts';
import {findTolerance, listRowsWithMark, nameCulprit} from './culprit.ts';
import {explainUnknown, quoteFlaw} from './reasons.ts';
import {listBehind, type Mark, markOf, type StatementOn} from './statement.ts';

type Said = Omit<StatementOn<'users'>, 'question' | 'mark'>;

type Context = {
	readonly latency: UnwordedAnswers['latency'];
	/** The finding that the answer on quorum has given as its reason. */
	readonly ofQuorum: Finding | undefined;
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
	if (judged.users?.guests === 0) {
		return {question, mark, word: 'unknown', cause: FORMS.reason('no-guests')};
	}
	if (isAccessUnchecked && mark === 'unknown' && !behind.some(isOpenForAnswers)) {
		return {question, mark, word: 'unknown', cause: FORMS.reason('no-guest-network')};
	}
	const {remarks = [], ...said} = chooseWords(judged, {...context, mark, behind});
	const access = isAccessUnchecked ? [FORMS.remark('access-unknown')] : [];
	return {question, mark, ...said, remarks: [...remarks, ...access]};
}

function chooseWords(judged: AnswerInput, facts: Facts): Said {
	const {mark, behind, ofQuorum} = facts;
	if (mark === 'pass') {
		return stateRecovery(judged);
	}
	if (mark === 'unknown') {
		return {word: 'unknown', ...explainUnknown(judged, behind.filter(isOpenForAnswers))};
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
		? {...stateFlaw(judged, gravest, facts), remarks: countMore(judged, [], mark)}
		: null;
}

const stateFlaw = (judged: AnswerInput, finding: Finding | undefined, facts: Facts): Said => ({
	word: 'at risk',
	cause: finding && explainFlaw(judged, finding, facts),
	finding,
	repeatsQuorum: finding !== undefined && finding === facts.ofQuorum,
});

function explainFlaw(judged: AnswerInput, finding: Finding, {latency}: Context): FormText {
	const isUnbounded = judged.consequences.some(row => readEffect(row).dataLost.dataLostUnbounded);
	return isUnbounded && hasCheck(finding.checks, 'jobs-finish-in-time')
		? FORMS.reason('replication-behind')
		: quoteFlaw(judged, finding, latency);
}

/** Guests that run twice are not lost to their users, but their data is damaged. */
function wordOf(row: Row): Said['word'] {
	const {kind = 'stopped'} = readEffect(row).usersOutage ?? {};
	if (damagesData(row)) {
		return 'data at risk';
	}
	if (row.class === 'cold-start') {
		return 'cannot start';
	}
	if (kind === 'stopped') {
		return findShownCause(row) === 'not-restarted' ? 'stay down' : 'stop';
	}
	return kind === 'unreachable' ? 'unreachable' : 'down too long';
}

/** Names the failures that take most guests, together with those of the same kind and cause. */
function stateLoss(judged: AnswerInput, rows: readonly [Row, ...Row[]], facts: Facts): Said {
	const {mark, behind} = facts;
	const total = judged.users?.guests ?? 0;
	const countOf = (row: Row): number => countLostGuests(row, total);
	const weightOf = (row: Row): number =>
		row.class === 'cold-start' ? 0 : 1 + 2 * countOf(row) + Number(wordOf(row) !== 'unreachable');
	const worst = rows.reduce((a, b) => (weightOf(b) > weightOf(a) ? b : a));
	const [word, most, cause] = [wordOf(worst), countOf(worst), findShownCause(worst)];
	const isAlike = (row: Row): boolean =>
		wordOf(row) === word &&
		(countOf(row) === most ||
			(most < total && row.part === worst.part && failureKind(row) === failureKind(worst)));
	const named = [worst, ...rows.filter(row => row !== worst && isAlike(row))] as const;
	// A cause explains why guests stop, and so not those that run out of their users' reach.
	const hasCause = (row: Row): boolean =>
		findShownCause(row) === cause &&
		(word !== 'unreachable' || readEffect(row).guests.stopped === null);
	const recovery = word === 'stay down' ? findRecovery(judged, behind) : null;
	return {
		word,
		cause: FORMS.guestsLost({
			count: {
				most: maxOf(named.map(countOf), 0),
				isSame: named.every(row => countOf(row) === most),
				total,
			},
			cause: named.every(hasCause) ? cause : undefined,
			culprit: nameCulprit(named, judged.consequences),
		}),
		remarks: [
			...countMore(judged, named, mark),
			...(recovery?.restarts === true ? [FORMS.othersRestart(recovery)] : []),
		],
		tolerance: findTolerance(judged, named, mark),
	};
}

const listOutages = ({consequences}: AnswerInput): readonly Row[] =>
	withoutRedundantDaemons(consequences.filter(takesGuests));

/** Counts all failures that the answer does not name, if some of them need the same decision or repair. */
function countMore(judged: AnswerInput, named: readonly Row[], mark: Mark): readonly FormText[] {
	const others = listOutages(judged).filter(
		row => row.class !== 'cold-start' && !named.includes(row),
	);
	return mark === 'accepted' || listRowsWithMark(judged, others, mark).length === 0
		? []
		: [FORMS.moreFailures({count: others.length})];
}

/** The worst that a failure does where every guest comes back by itself. */
function stateRecovery(judged: AnswerInput): Said {
	const {consequences: rows, users} = judged;
	const isOutright = rows.some(countSilentlyLostGuests);
	const {restarted, paused} = combineEffects(rows, users?.guests ?? 0);
	if (restarted !== null) {
		const remarks = isOutright ? [FORMS.remark('outright')] : [];
		return {word: 'restart', cause: describeRestart(rows, restarted), remarks};
	}
	return paused === null
		? {word: 'keep running', cause: FORMS.anyPart({isOutright})}
		: {word: 'pause', cause: FORMS.worstPause({...paused, isOutright})};
}

function describeRestart(rows: readonly Row[], found: CombinedGroup): FormText {
	// The earliest results do not say whether guests restart or pause, and count as the worse.
	const restart = {...found, restarts: true};
	// A site counts only if guests restart when it fails. A second site may hold just a QDevice or a backup server.
	const sites = rows.filter(row => failureKind(row) === 'site');
	const isSiteSurvived =
		sites.length > 1 &&
		sites.every(({status}) => status === 'survived') &&
		sites.some(row => readEffect(row).guests.restarted !== null);
	return FORMS.restartWithPart({...restart, part: isSiteSurvived ? 'node or site' : 'node'});
}
