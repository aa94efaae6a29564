/** The causes that a cell shows. They are those of the outcome, unless another column or the guests' state says them. */
import {uniq} from 'es-toolkit/array';
import {CAUSES, type ShownCause} from './form-values.ts';
import type {Disruption, WithOutcome} from '../outcome.types.ts';
import {type BriefCause, briefCauseOf} from '../root-causes.ts';
import type {Row} from '../row.schema.ts';

const isShownCause = (cause: string | undefined): cause is ShownCause =>
	cause !== undefined && cause in CAUSES;

/** Unless each guest of a group has a cause that is shown, none is, since the others would seem to share it. */
export const keepShownCauses = (causes: readonly (string | undefined)[]): readonly ShownCause[] =>
	causes.every(isShownCause)
		? uniq(causes)
				.filter(cause => cause !== 'runs-twice')
				.sort()
		: [];

/** The cause of a failure's harm as a whole, for what is not a lost guest: damaged data, stopped storage, or a restart that is too slow. */
export function listRootCauses({cause, outcome}: Row): readonly ShownCause[] {
	if (
		cause === 'copies' &&
		outcome.disruptions.some(lost => lost.cause.kind === 'too-few-reporters')
	) {
		return ['reporters'];
	}
	return cause !== 'not-restarted' && isShownCause(cause) ? [cause] : [];
}

const OTHER_CAUSES: Partial<Record<BriefCause, string>> = {
	'runs-twice': '',
	'no-quorum': 'no quorum',
	users: 'no path from its users',
};

/** Why a guest is lost for good, for a table that has a column for it. It is empty where the guest's state says all. */
export function describeCause(entry: Disruption, failure: WithOutcome): string {
	const cause = briefCauseOf(entry, failure);
	return OTHER_CAUSES[cause] ?? (isShownCause(cause) ? CAUSES[cause] : '');
}
