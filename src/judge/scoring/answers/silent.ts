/**
 * What an answer says about silent failures, in which a cable or a switch stops passing frames while its links stay up. No requirement asks that
 * they are survived, so they never change an answer's mark.
 */
import {capital} from '../../../core/text.ts';
import type {Row} from '../../impact/index.ts';
import {
	describeSilentQuorum,
	describeSilentWorkload,
	explainSilentCause,
	groupSilentRows,
	onlyPauses,
} from '../../impact/words/index.ts';
import type {AnswerInput} from './answers.types.ts';
import {isUnformed, type AnswerState, type UnwordedAnswer} from './state-and-mark.ts';

type SilentException = {
	/** Such as `all 3 guests stop`. */
	readonly cost: string;
	/** Such as `if switch1 hangs with its links up`. */
	readonly cause: string;
	/** Whether the answer does not hold then. A node that drops out, or guests that restart or pause, leave it true. */
	readonly refutes: boolean;
	/** The long pause that another failure causes, with that failure. */
	readonly otherPause?: string | undefined;
	readonly dependsOnChance?: boolean | undefined;
};

/** Words the exception as a sentence, which begins with `But` if it follows a plain yes. */
export function describeException(
	exception: SilentException | null,
	state: AnswerState,
): string | null {
	if (exception === null) {
		return null;
	}
	const {cost, cause, otherPause} = exception;
	const rest = otherPause === undefined ? '' : `; ${otherPause}`;
	return `${capital(`${state === 'yes' ? 'but ' : ''}${cost}`)} ${cause}${rest}.`;
}

/**
 * Lists the rows that the answer has not covered yet. If its reason is the check `deniedBy`, the rows in which that check warns of cut-off nodes are
 * left out.
 */
const listUnmentioned = (judged: AnswerInput, deniedBy: string | undefined): readonly Row[] =>
	isUnformed(judged)
		? []
		: judged.consequences.filter(
				({warning}) => warning?.cutsOffNodes !== true || warning.finding !== deniedBy,
			);

export function findQuorumException(
	judged: AnswerInput,
	deniedBy?: string,
): SilentException | null {
	const rows = listUnmentioned(judged, deniedBy);
	// A node that drops out together with its guests is reported in the answer on guests, and not here.
	const withoutGuests = rows.filter(({silent}) => silent?.worseFor.includes('guests') === false);
	const [group] = [
		...groupSilentRows(rows, ['quorum']),
		...groupSilentRows(withoutGuests, ['nodes']),
	];
	if (group === undefined) {
		return null;
	}
	const cause = explainSilentCause(group, judged.consequences);
	return {
		cost: describeSilentQuorum(group),
		cause,
		refutes: group[0].silent.worseFor.includes('quorum'),
		dependsOnChance: group[0].silent.dependsOnChance,
	};
}

export function findGuestsException(
	judged: AnswerInput,
	total: number,
	deniedBy?: string,
): SilentException | null {
	const groups = groupSilentRows(listUnmentioned(judged, deniedBy), ['guests', 'pause']);
	const [group] = groups;
	if (group === undefined) {
		return null;
	}
	const cause = explainSilentCause(group, judged.consequences);
	const {stopped, unreachable} = group[0].silent.guests;
	const pausing = group[0].silent.pause === undefined ? groups.find(onlyPauses) : undefined;
	return {
		cost: describeSilentWorkload(group, {total, namesGuests: true}),
		cause,
		refutes: stopped + unreachable > 0,
		otherPause:
			pausing &&
			`${describeSilentWorkload(pausing, {total})} ${explainSilentCause(pausing, judged.consequences)}`,
	};
}

/** Turns a yes into `partly` if a silent failure refutes it. The mark stays, because the verdict is not affected. */
export const qualifyYes = (
	answer: UnwordedAnswer,
	exception: SilentException | null,
): UnwordedAnswer =>
	answer.state === 'yes' && exception?.refutes === true ? {...answer, state: 'partly'} : answer;
