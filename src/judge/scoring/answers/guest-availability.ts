/** Decides the third answer of a result: do the guests stay available to their users, and which failures stop them? */
import {capital, oneOrMany} from '../../../core/text.ts';
import {hasCheck} from '../../../model/network/check-ids.ts';
import {failureKind} from '../../../model/network/failure-ids.ts';
import {
	type CombinedGroup,
	combineEffects,
	readEffect,
	type Row,
	takesGuests,
} from '../../impact/index.ts';
import {dataLostText, interruptionText} from '../../impact/words/index.ts';
import {isFatal} from '../findings/draft.ts';
import {type Finding, isOpenFinding} from '../findings/read.ts';
import type {Result} from '../result.types.ts';
import type {AnswerInput} from './answers.types.ts';
import {findFailedSplitBrainCheck} from './quorum.ts';
import type {StoredAnswer, GuestsAnswer} from './schema.ts';
import {describeException, findGuestsException, qualifyYes} from './silent.ts';
import {
	findDenyingFinding,
	findDenial,
	describeWorstFinding,
	isOutweighed,
	isUnformed,
	findLeadingQuestion,
	describeNotAssured,
	type EarlierAnswers,
	type AnswerSentence,
	type AnswerSentences,
	decideStateAndMark,
	type AnswerState,
	type UnwordedAnswer,
	answerWithoutTable,
	addAnswerText,
} from './state-and-mark.ts';
import {isWithoutHa, describeStoppedGuests} from './stopped-guests.ts';
import {ACCESS_UNCHECKED, isAccessUnchecked} from './unchecked-access.ts';
import {readOutcomeFlags} from '../../checks/_flags.ts';

type Users = NonNullable<Result['users']>;

type GuestFacts = {
	readonly users: Users;
	/** The rows of the impact table in which users lose guests. */
	readonly stopping: readonly Row[];
	/** The findings that bear on this answer, the most severe first. */
	readonly behind: readonly Finding[];
	/** The longest interruption from which guests recover by themselves, or `null` if none may be promised. */
	readonly recovery: CombinedGroup | null;
	/** How many guests stay down with their node because they have no HA. */
	readonly withoutHa: number;
	/** The largest part whose loss the guests survive: `node`, or `node or site` if no site's loss stops one of them. */
	readonly part: string;
	/** Whether a cable or a switch does worse if it fails with its links up. */
	readonly hasSilentException: boolean;
};

export function decideGuestsAnswer(
	judged: AnswerInput,
	{users, guestsWithoutHa}: {readonly users: Users; readonly guestsWithoutHa: number},
	earlier: EarlierAnswers,
): GuestsAnswer {
	const stopping = judged.consequences.filter(takesGuests);
	const behind = findingsBehind(judged, stopping).filter(
		// In a design without guests, only two findings matter here: that it has none, and that the cluster does not form.
		({id}) => users.guests > 0 || id === 'gap:guests' || id === 'cluster-forms',
	);
	const recovery = findRecovery(judged, {users, stopping, behind});
	const withoutHa = stopping.some(isWithoutHa) ? guestsWithoutHa : 0;
	const sites = judged.consequences.filter(row => failureKind(row) === 'site');
	const isSiteSurvived = (row: Row): boolean =>
		row.status === 'survived' && !stopping.includes(row);
	// A site counts only if guests restart when it fails. A second site may hold just a QDevice or a backup server.
	const hasGuests = sites.some(row => readEffect(row).guests.restarted !== null);
	const part =
		hasGuests && sites.length > 1 && sites.every(isSiteSurvived) ? 'node or site' : 'node';
	const hasSilentException = findGuestsException(judged, users.guests) !== null;
	const facts = {users, stopping, behind, recovery, withoutHa, part, hasSilentException};
	const unworded = decideStateAndMark(stateFromFailures(judged, facts), behind);
	const {restarts: isRestart, lastsMs = null, evidence, unknown} = recovery ?? {};
	const isBounded = isRestart === true && evidence !== 'static' && unknown !== true;
	return {
		...wordWithCaveats(unworded, {judged, facts}, earlier),
		exceptions: stopping.map(({id}) => id),
		restartWithinS: isBounded && lastsMs !== null ? Math.ceil(lastsMs / 1000) : null,
		withoutHa,
	};
}

/** Words the answer. It ends with what a silent failure (one with the links up) costs, and with what is unknown without a guest network. */
function wordWithCaveats(
	unworded: UnwordedAnswer,
	{judged, facts}: {readonly judged: AnswerInput; readonly facts: GuestFacts},
	earlier: EarlierAnswers,
): StoredAnswer & Pick<GuestsAnswer, 'isAccessUnchecked'> {
	const sentences = sentencesOf(unworded.state, judged, facts);
	const silent = findGuestsException(judged, facts.users.guests, findDenial(sentences));
	const beginsWithAccess =
		unworded.state === 'unknown' &&
		answerBeforeFailures(judged, facts) === null &&
		!facts.behind.some(isOpenFinding);
	const access = isAccessUnchecked(judged) && !beginsWithAccess ? ACCESS_UNCHECKED : null;
	const caveats = [describeException(silent, unworded.state), access];
	return {
		...addAnswerText(qualifyYes(unworded, silent), [...sentences, ...caveats], earlier),
		...(isAccessUnchecked(judged) && {isAccessUnchecked: true}),
	};
}

/** Lists the findings that bear on this answer. A mere note about other failures is left out, such as the one that the users' own switch can fail. */
function findingsBehind(judged: AnswerInput, stopping: readonly Row[]): readonly Finding[] {
	const exceptions = new Set(
		judged.consequences.flatMap(row =>
			stopping.includes(row) || row.status === 'unclear' ? row.id : [],
		),
	);
	return judged.findings.filter(
		finding =>
			finding.id === 'gap:guests' ||
			finding.failures.some(id => exceptions.has(id)) ||
			(finding.questions.includes('users') &&
				(isOpenFinding(finding) || finding.failures.length === 0)),
	);
}

/**
 * Finds the interruption from which guests recover by themselves: a restart, or else a pause. Returns `null` if there is none or if none may be
 * promised, which is when a check denies the answer, or the loss of some node leaves guests with HA down.
 */
function findRecovery(
	judged: AnswerInput,
	{users, stopping, behind}: Pick<GuestFacts, 'users' | 'stopping' | 'behind'>,
): CombinedGroup | null {
	const isDenied =
		findDenyingFinding(behind) !== undefined ||
		findFailedSplitBrainCheck(judged.checks)?.gate === true ||
		stopping.some(row => row.part === 'node' && !isWithoutHa(row));
	const rows = judged.consequences.filter(row => !stopping.includes(row) || isWithoutHa(row));
	const {restarted, paused} = combineEffects(rows, users.guests);
	return isDenied ? null : (restarted ?? paused);
}

/** The state by the failures and the open questions alone. `decideStateAndMark` makes it worse if a finding blocks. */
function stateFromFailures(judged: AnswerInput, facts: GuestFacts): AnswerState {
	const {users, behind, withoutHa} = facts;
	const earlyAnswer = answerBeforeFailures(judged, facts);
	if (earlyAnswer !== null) {
		return earlyAnswer.state;
	}
	if (findLeadingQuestion(behind) !== undefined) {
		return 'unknown';
	}
	if (describeExceptions(judged, facts).some(Boolean)) {
		return 'partly';
	}
	if (users.basis === 'unknown' && !behind.some(isOpenFinding)) {
		return 'unknown';
	}
	return withoutHa === 0 ? 'yes' : 'partly';
}

function sentencesOf(state: AnswerState, judged: AnswerInput, facts: GuestFacts): AnswerSentences {
	const [kept, lost] = describeSurvival(facts);
	if (state === 'yes') {
		return [`${kept}${lost === null ? '' : `, and lose ${lost}`}.`];
	}
	const earlyAnswer = answerBeforeFailures(judged, facts);
	if (earlyAnswer !== null) {
		return [earlyAnswer.sentence];
	}
	const [denial, stops] = describeExceptions(judged, facts);
	const open = describeWorstFinding(facts.behind);
	const ofNodeFailure = describeNodeFailure(facts);
	if (state === 'unknown') {
		return [open ?? ACCESS_UNCHECKED, stops ?? ofNodeFailure];
	}
	const known = [denial, stops].filter(sentence => sentence !== null);
	if (known.length > 0) {
		return [...known, ofNodeFailure].slice(0, 2);
	}
	return facts.withoutHa === 0
		? [open, ofNodeFailure]
		: [`${kept}.`, lost === null ? null : `A restart loses ${lost}.`];
}

/** Returns two sentences, each of which may be `null`: what a finding says against the answer, and which failures stop guests. */
function describeExceptions(
	judged: AnswerInput,
	facts: GuestFacts,
): readonly [AnswerSentence | null, string | null] {
	const {users, stopping, behind} = facts;
	const denial = denialSentence(judged, facts);
	const isLeftToTable = denial !== null && isOutweighed(judged, stopping, behind);
	return [denial, isLeftToTable ? null : describeStoppedGuests(judged, stopping, users.guests)];
}

/** The answer if it is settled without looking at any failure, such as when the cluster does not form or there are no guests. Otherwise `null`. */
function answerBeforeFailures(
	judged: AnswerInput,
	{users: {guests}, behind}: GuestFacts,
): {readonly state: AnswerState; readonly sentence: AnswerSentence} | null {
	if (isUnformed(judged)) {
		return {state: 'no', sentence: 'Not assured: the cluster does not form.'};
	}
	if (guests === 0) {
		return {state: 'unknown', sentence: 'Unknown: the design has no guests.'};
	}
	const unreached = judged.checks.find(
		({id, status}) => id === 'users-reach-services' && status === 'fail',
	);
	// `isAtHome` is false if guests would be unreachable only on other nodes than their own.
	if (unreached !== undefined && readOutcomeFlags(unreached).isAtHome !== false) {
		return {state: 'no', sentence: 'Some are unreachable even before anything fails.'};
	}
	return judged.consequences.length === 0
		? {state: 'unknown', sentence: answerWithoutTable(behind)}
		: null;
}

/** What a finding says against the answer. Returns `null` if there is none, or if it does not block while a failure that stops guests does. */
function denialSentence(
	judged: AnswerInput,
	{stopping, behind}: GuestFacts,
): AnswerSentence | null {
	if (findFailedSplitBrainCheck(judged.checks)?.gate === true) {
		return 'Not safe: a split brain can damage their data.';
	}
	const stopsGuests = ({failures}: Finding): boolean =>
		stopping.some(({id}) => failures.includes(id));
	const open = behind.filter(finding => isOpenFinding(finding) && finding.unanswered !== true);
	const denial = open.find(finding => !stopsGuests(finding));
	const isOutranked = open.some(finding => stopsGuests(finding) && isFatal(finding));
	if (denial === undefined || (isOutranked && !isFatal(denial))) {
		return null;
	}
	const isUnbounded = judged.consequences.some(row => readEffect(row).dataLost.dataLostUnbounded);
	return isUnbounded && hasCheck(denial.checks, 'jobs-finish-in-time')
		? 'Not assured: replication falls behind, so a restart can lose any amount of data.'
		: describeNotAssured(denial);
}

/** Returns two clauses for an answer without other exceptions: what happens to the guests, and how much data a restart loses (`null`: none). */
function describeSurvival({
	recovery,
	withoutHa,
	users,
	part,
	hasSilentException,
}: GuestFacts): readonly [string, string | null] {
	const lost = recovery && dataLostText(recovery);
	if (recovery?.restarts === true) {
		const except = withoutHa === 0 ? '' : `, except ${withoutHa} without HA`;
		return [`${capital(interruptionText(recovery))} if their ${part} fails${except}`, lost];
	}
	if (withoutHa > 0) {
		return [withoutHaClause(withoutHa, users), null];
	}
	const scope = hasSilentException ? 'if a part loses power or its link' : null;
	return recovery === null
		? [`Keep running ${scope ?? 'in any single failure'}`, null]
		: [`${capital(interruptionText(recovery))} ${scope ?? 'in the worst single failure'}`, lost];
}

const withoutHaClause = (withoutHa: number, {guests}: Users): string =>
	withoutHa === guests
		? `Without HA, ${oneOrMany(guests, 'it stays down if its', 'they stay down if their')} node fails`
		: `Those without HA (${withoutHa} of ${guests}) stay down if their node fails`;

/** What the failure of a node does to guests. This sentence follows one about something more severe. */
function describeNodeFailure({recovery, withoutHa, users, part}: GuestFacts): string | null {
	if (recovery?.restarts !== true) {
		return withoutHa === 0 ? null : `${withoutHaClause(withoutHa, users)}.`;
	}
	const lost = dataLostText(recovery);
	const who = withoutHa === 0 ? oneOrMany(users.guests, 'its guests', 'they') : 'those with HA';
	const others =
		withoutHa === 0
			? ''
			: `; ${withoutHa} without HA ${oneOrMany(withoutHa, 'stays', 'stay')} down`;
	return `If a ${part} fails, ${who} ${interruptionText(recovery)}${lost === null ? '' : ` and lose ${lost}`}${others}.`;
}
