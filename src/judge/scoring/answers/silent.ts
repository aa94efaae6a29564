/** What an answer says of cables and switches that fail with their links up. No requirement asks for that, so it changes no mark. */
import {capital} from '../../../core/text.ts';
import type {Row} from '../../impact/index.ts';
import {
	describeSilentQuorum,
	describeSilentWorkload,
	explainSilentCause,
	groupSilentRows,
	onlyPauses,
} from '../../impact/words/index.ts';
import type {Judged} from './answers.types.ts';
import {isUnformed, type State, type UnwordedAnswer} from './standing.ts';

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

/** It begins with `But` after a plain yes. */
export function describeException(exception: SilentException | null, state: State): string | null {
	if (exception === null) {
		return null;
	}
	const {cost, cause, otherPause} = exception;
	const rest = otherPause === undefined ? '' : `; ${otherPause}`;
	return `${capital(`${state === 'yes' ? 'but ' : ''}${cost}`)} ${cause}${rest}.`;
}

/** An answer that gives a check's warning of a failure as its reason need not name that failure again. */
const listUnmentioned = (judged: Judged, deniedBy: string | undefined): readonly Row[] =>
	isUnformed(judged)
		? []
		: judged.consequences.filter(
				({warning}) => warning?.cutsOffNodes !== true || warning.finding !== deniedBy,
			);

export function findQuorumException(judged: Judged, deniedBy?: string): SilentException | null {
	const rows = listUnmentioned(judged, deniedBy);
	// The answer on guests tells of a node that drops out with its guests.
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
	judged: Judged,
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

/** A yes that such a failure refutes holds only partly. It keeps its mark, which is what it does to the verdict. */
export const qualifyYes = (
	answer: UnwordedAnswer,
	exception: SilentException | null,
): UnwordedAnswer =>
	answer.state === 'yes' && exception?.refutes === true ? {...answer, state: 'partly'} : answer;
