/** Judges a claim about a command by what the run recorded of it. */
import {formatDurationMs} from '../../core/units.ts';
import type {CommandClaim} from '../../engines/interface/expectation.types.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import {OUTPUT_LIMITS} from '../../engines/interface/output-limits.ts';
import {lastFaultEvent} from '../../engines/interface/timeline.ts';
import type {Case, ClaimAnswer, Pass, Reservation} from './answer.types.ts';
import {containerNameOf} from '../../engines/readings/containers/container-life.ts';
import {ofKind} from '../../core/of-kind.ts';
import {unknownAnswer} from '../../engines/readings/measurements/answers.ts';
import {NOT_FOUND_LINE} from '../../engines/readings/commands.ts';

type Answered = HistoryEvent & {readonly kind: 'command'};

function answersTo(claim: CommandClaim, {events, expectation}: Case): readonly Answered[] {
	return ofKind(events, 'command').filter(
		({moment, node, container, job}) =>
			moment === expectation.moment &&
			node === claim.node &&
			container === claim.container &&
			job === claim.job,
	);
}

/** A command that was not found proves nothing, unless the test expects just that. */
export function doubtMissingCommand({claim}: Pass, context: Case): Reservation {
	if (claim.kind !== 'command' || claim.exitCode === 127) {
		return null;
	}
	const [line] = answersTo(claim, context).flatMap(({output}) => NOT_FOUND_LINE.exec(output) ?? []);
	return line === undefined
		? null
		: `${containerNameOf(claim)} lacks a command and printed "${line}", so this proves nothing; add the command to its image`;
}

export function judgeCommandClaim(claim: CommandClaim, context: Case): ClaimAnswer {
	const {events, expectation} = context;
	const answers = answersTo(claim, context);
	const [first, answered] = [answers[0], answers.at(-1)];
	if (first === undefined || answered === undefined) {
		return unknownAnswer('the command was not run');
	}
	const {isMet, waitedMs, atMs, remark} = answered;
	const change =
		claim.way === 'no-failure'
			? undefined
			: lastFaultEvent(events.filter(event => event.atMs <= atMs - waitedMs));
	const isTimed =
		claim.way !== 'no-failure' &&
		(expectation.withinMs !== null || answered.progress === 'running');
	const when = againWords(answered, first) + whenWords(answered, change, isTimed);
	const found = `${when}${containerNameOf(claim)} ${progressWords(answered)}${outputWords(answered)}`;
	if (isMet) {
		const caveat = change && caveatOf(claim, {answered, change, withinMs: expectation.withinMs});
		return {status: 'pass', found, measured: first.waitedMs, ...(caveat !== undefined && {caveat})};
	}
	const explained = remark === undefined ? found : `${found}; ${REMARKS[remark]}`;
	const command = {line: lineOf(claim.words), output: answered.output};
	return remark === 'before-fault' || remark === 'output-cut'
		? {status: 'unknown', found: explained, command}
		: {status: 'fail', found: explained, command, failedAtMs: atMs, isCertain: !answered.isLate};
}

/** The first answer may have hung until a failover, so its time is given. */
const againWords = ({isAskedAgain, isMet}: Answered, {waitedMs}: Answered): string =>
	isAskedAgain === true
		? `it was right after ${formatDurationMs(waitedMs)}, ${isMet ? 'and' : 'but'} `
		: '';

type FaultEvent = HistoryEvent & {readonly kind: 'fault'};

const changeName = ({action}: FaultEvent): string => (action === 'start' ? 'fault' : 'repair');

/** Says when the answer came, such as "after 7 s (14 s since the fault), ". */
function whenWords(
	{waitedMs, atMs, isAskedAgain}: Answered,
	change: FaultEvent | undefined,
	isTimed: boolean,
) {
	const after = isAskedAgain === true ? 'at the end' : `after ${formatDurationMs(waitedMs)}`;
	if (change === undefined) {
		return isTimed ? `${after}, ` : '';
	}
	const since = formatDurationMs(atMs - change.atMs);
	return isTimed
		? `${after} (${since} since the ${changeName(change)}), `
		: `${since} after the ${changeName(change)}, `;
}

type Timing = {
	readonly answered: Answered;
	readonly change: FaultEvent;
	readonly withinMs: number | null;
};

/** Says from when the limit counts, if that decides. */
function caveatOf({way}: CommandClaim, {answered, change, withinMs}: Timing): string | undefined {
	if (way === 'once' || answered.isAskedAgain === true || withinMs === null) {
		return undefined;
	}
	return answered.atMs - change.atMs > withinMs
		? `the limit counts from this step, and would be missed if it counted from the ${changeName(change)}`
		: undefined;
}

const lineOf = (words: readonly string[]): string =>
	words.length === 3 && words[0] === 'sh' && ['-c', '-ec'].includes(words[1] ?? '')
		? (words[2] ?? '').trim()
		: JSON.stringify(words);

const REMARKS = {
	'old-match': 'only output from before the last change matches, and that does not count',
	'before-fault': 'it had ended before the fault began, and so shows nothing about it',
	'output-cut': `only the last ${OUTPUT_LIMITS.command / 2 ** 20} MiB of its output was searched, so print less, or filter it with \`grep\``,
};

function progressWords({progress, exitCode}: Answered): string {
	return {
		running: 'was still running it',
		ended: `gave exit code ${exitCode}`,
		interrupted: 'ran it until a fault ended the container',
		'not-started': 'was down or frozen, and could not run it',
	}[progress];
}

const CHARACTERS_SHOWN = 160;

function outputWords({output}: Answered): string {
	const line = output.replaceAll(/\s+/g, ' ');
	const shown = line.length > CHARACTERS_SHOWN ? `…${line.slice(-CHARACTERS_SHOWN)}` : line;
	return line === '' ? '' : ` and printed "${shown}"`;
}
