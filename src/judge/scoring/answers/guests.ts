/** Do the guests stay available to their users, and which failures stop them? */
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
import {type Finding, isOpen} from '../findings/read.ts';
import type {Result} from '../result.types.ts';
import type {Judged} from './answers.types.ts';
import {splitCheckOf} from './quorum.ts';
import type {Answer, GuestsAnswer} from './schema.ts';
import {describeException, findGuestsException, qualifyYes} from './silent.ts';
import {
	denialAmong,
	findDenial,
	gravestSentence,
	isOutweighed,
	isUnformed,
	leadingQuestion,
	notAssured,
	type EarlierAnswers,
	type Sentence,
	type Sentences,
	standingOf,
	type State,
	type UnwordedAnswer,
	withoutTable,
	worded,
} from './standing.ts';
import {isWithoutHa, stopSentence} from './stopped-guests.ts';
import {ACCESS_UNCHECKED, isAccessUnchecked} from './unchecked-access.ts';
import {switchesOf} from '../../checks/_switches.ts';

type Users = NonNullable<Result['users']>;

type Found = {
	readonly users: Users;
	readonly stopping: readonly Row[];
	readonly behind: readonly Finding[];
	/** The longest interruption from which guests recover by themselves, or `null` if none may be promised. */
	readonly comeback: CombinedGroup | null;
	readonly withoutHa: number;
	/** The largest part whose loss they survive: `node`, or `node or site` if no site's loss stops one of them. */
	readonly part: string;
	/** Whether a cable or a switch does worse if it fails with its links up. */
	readonly isQualified: boolean;
};

export function guestsAnswer(
	judged: Judged,
	{users, guestsWithoutHa}: {readonly users: Users; readonly guestsWithoutHa: number},
	earlier: EarlierAnswers,
): GuestsAnswer {
	const stopping = judged.consequences.filter(takesGuests);
	const behind = findingsBehind(judged, stopping).filter(
		// What would stop guests says nothing about a design that has none.
		({id}) => users.guests > 0 || id === 'gap:guests' || id === 'cluster-forms',
	);
	const comeback = comebackOf(judged, {users, stopping, behind});
	const withoutHa = stopping.some(isWithoutHa) ? guestsWithoutHa : 0;
	const sites = judged.consequences.filter(row => failureKind(row) === 'site');
	const isSiteSurvived = (row: Row): boolean =>
		row.status === 'survived' && !stopping.includes(row);
	// The sites may be those of a QDevice and a backup server only.
	const hasGuests = sites.some(row => readEffect(row).guests.restarted !== null);
	const part =
		hasGuests && sites.length > 1 && sites.every(isSiteSurvived) ? 'node or site' : 'node';
	const isQualified = findGuestsException(judged, users.guests) !== null;
	const found = {users, stopping, behind, comeback, withoutHa, part, isQualified};
	const standing = standingOf(ownState(judged, found), behind);
	const {restarts: isRestart, lastsMs = null, evidence, unknown} = comeback ?? {};
	const isBounded = isRestart === true && evidence !== 'static' && unknown !== true;
	return {
		...wordWithCaveats(standing, {judged, found}, earlier),
		exceptions: stopping.map(({id}) => id),
		restartWithinS: isBounded && lastsMs !== null ? Math.ceil(lastsMs / 1000) : null,
		withoutHa,
	};
}

/** The answer ends with what a silent failure costs, and with what is unknown without a guest network. */
function wordWithCaveats(
	standing: UnwordedAnswer,
	{judged, found}: {readonly judged: Judged; readonly found: Found},
	earlier: EarlierAnswers,
): Answer & Pick<GuestsAnswer, 'isAccessUnchecked'> {
	const sentences = sentencesOf(standing.state, judged, found);
	const silent = findGuestsException(judged, found.users.guests, findDenial(sentences));
	const beginsWithAccess =
		standing.state === 'unknown' &&
		brokenAnswer(judged, found) === null &&
		!found.behind.some(isOpen);
	const access = isAccessUnchecked(judged) && !beginsWithAccess ? ACCESS_UNCHECKED : null;
	const caveats = [describeException(silent, standing.state), access];
	return {
		...worded(qualifyYes(standing, silent), [...sentences, ...caveats], earlier),
		...(isAccessUnchecked(judged) && {isAccessUnchecked: true}),
	};
}

/** The failure of the users' own switch is not the cluster's, so its note is left out. */
function findingsBehind(judged: Judged, stopping: readonly Row[]): readonly Finding[] {
	const exceptions = new Set(
		judged.consequences.flatMap(row =>
			stopping.includes(row) || row.status === 'unclear' ? row.id : [],
		),
	);
	return judged.findings.filter(
		finding =>
			finding.id === 'gap:guests' ||
			finding.failures.some(id => exceptions.has(id)) ||
			(finding.questions.includes('users') && (isOpen(finding) || finding.failures.length === 0)),
	);
}

/** A restart is promised only if no check denies it, and the loss of each node ends in one for all guests with HA. */
function comebackOf(
	judged: Judged,
	{users, stopping, behind}: Pick<Found, 'users' | 'stopping' | 'behind'>,
): CombinedGroup | null {
	const isDenied =
		denialAmong(behind) !== undefined ||
		splitCheckOf(judged.checks)?.gate === true ||
		stopping.some(row => row.part === 'node' && !isWithoutHa(row));
	const rows = judged.consequences.filter(row => !stopping.includes(row) || isWithoutHa(row));
	const {restarted, paused} = combineEffects(rows, users.guests);
	return isDenied ? null : (restarted ?? paused);
}

function ownState(judged: Judged, found: Found): State {
	const {users, behind, withoutHa} = found;
	const broken = brokenAnswer(judged, found);
	if (broken !== null) {
		return broken.state;
	}
	if (leadingQuestion(behind) !== undefined) {
		return 'unknown';
	}
	if (exceptionsOf(judged, found).some(Boolean)) {
		return 'partly';
	}
	if (users.basis === 'unknown' && !behind.some(isOpen)) {
		return 'unknown';
	}
	return withoutHa === 0 ? 'yes' : 'partly';
}

function sentencesOf(state: State, judged: Judged, found: Found): Sentences {
	const [kept, lost] = keptClauses(found);
	if (state === 'yes') {
		return [`${kept}${lost === null ? '' : `, and lose ${lost}`}.`];
	}
	const broken = brokenAnswer(judged, found);
	if (broken !== null) {
		return [broken.sentence];
	}
	const [denial, stops] = exceptionsOf(judged, found);
	const open = gravestSentence(found.behind);
	const later = laterNodeSentence(found);
	if (state === 'unknown') {
		return [open ?? ACCESS_UNCHECKED, stops ?? later];
	}
	const known = [denial, stops].filter(sentence => sentence !== null);
	if (known.length > 0) {
		return [...known, later].slice(0, 2);
	}
	return found.withoutHa === 0
		? [open, later]
		: [`${kept}.`, lost === null ? null : `A restart loses ${lost}.`];
}

/** What a finding says against the answer, and which failures stop guests. */
function exceptionsOf(judged: Judged, found: Found): readonly [Sentence | null, string | null] {
	const {users, stopping, behind} = found;
	const denial = denialSentence(judged, found);
	const isLeftToTable = denial !== null && isOutweighed(judged, stopping, behind);
	return [denial, isLeftToTable ? null : stopSentence(judged, stopping, users.guests)];
}

/** The answer where no single failure decides it. */
function brokenAnswer(
	judged: Judged,
	{users: {guests}, behind}: Found,
): {readonly state: State; readonly sentence: Sentence} | null {
	if (isUnformed(judged)) {
		return {state: 'no', sentence: 'Not assured: the cluster does not form.'};
	}
	if (guests === 0) {
		return {state: 'unknown', sentence: 'Unknown: the design has no guests.'};
	}
	const unreached = judged.checks.find(
		({id, status}) => id === 'users-reach-services' && status === 'fail',
	);
	if (unreached !== undefined && switchesOf(unreached).isAtHome !== false) {
		return {state: 'no', sentence: 'Some are unreachable even before anything fails.'};
	}
	return judged.consequences.length === 0
		? {state: 'unknown', sentence: withoutTable(behind)}
		: null;
}

/** What a finding says against the answer, unless the failures that stop guests say something as grave. */
function denialSentence(judged: Judged, {stopping, behind}: Found): Sentence | null {
	if (splitCheckOf(judged.checks)?.gate === true) {
		return 'Not safe: a split brain can damage their data.';
	}
	const stopsGuests = ({failures}: Finding): boolean =>
		stopping.some(({id}) => failures.includes(id));
	const open = behind.filter(finding => isOpen(finding) && finding.unanswered !== true);
	const denial = open.find(finding => !stopsGuests(finding));
	const isOutranked = open.some(one => stopsGuests(one) && isFatal(one));
	if (denial === undefined || (isOutranked && !isFatal(denial))) {
		return null;
	}
	const isUnbounded = judged.consequences.some(row => readEffect(row).dataLost.dataLostUnbounded);
	return isUnbounded && hasCheck(denial.checks, 'jobs-finish-in-time')
		? 'Not assured: replication falls behind, so a restart can lose any amount of data.'
		: notAssured(denial);
}

/** What happens to the guests where nothing else is to be said, and how much data a restart loses. */
function keptClauses({
	comeback,
	withoutHa,
	users,
	part,
	isQualified,
}: Found): readonly [string, string | null] {
	const lost = comeback && dataLostText(comeback);
	if (comeback?.restarts === true) {
		const except = withoutHa === 0 ? '' : `, except ${withoutHa} without HA`;
		return [`${capital(interruptionText(comeback))} if their ${part} fails${except}`, lost];
	}
	if (withoutHa > 0) {
		return [withoutHaClause(withoutHa, users), null];
	}
	const scope = isQualified ? 'if a part loses power or its link' : null;
	return comeback === null
		? [`Keep running ${scope ?? 'in any single failure'}`, null]
		: [`${capital(interruptionText(comeback))} ${scope ?? 'in the worst single failure'}`, lost];
}

const withoutHaClause = (withoutHa: number, {guests}: Users): string =>
	withoutHa === guests
		? `Without HA, ${oneOrMany(guests, 'it stays down if its', 'they stay down if their')} node fails`
		: `Those without HA (${withoutHa} of ${guests}) stay down if their node fails`;

/** What the failure of a node does, after a sentence about something graver. */
function laterNodeSentence({comeback, withoutHa, users, part}: Found): string | null {
	if (comeback?.restarts !== true) {
		return withoutHa === 0 ? null : `${withoutHaClause(withoutHa, users)}.`;
	}
	const lost = dataLostText(comeback);
	const who = withoutHa === 0 ? oneOrMany(users.guests, 'its guests', 'they') : 'those with HA';
	const others =
		withoutHa === 0
			? ''
			: `; ${withoutHa} without HA ${oneOrMany(withoutHa, 'stays', 'stay')} down`;
	return `If a ${part} fails, ${who} ${interruptionText(comeback)}${lost === null ? '' : ` and lose ${lost}`}${others}.`;
}
