/** Reads from the failures' outcomes whether a repair removes the harm that it is offered for. A better verdict does not show that. */
import {difference} from 'es-toolkit/array';
import {type Finding, rowsOfFinding} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {idsOf} from '../../../outcome/disruptions.ts';
import {guestsWith} from '../../../outcome/fates.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {type BriefCause, briefCauseOf} from '../../../outcome/root-causes.ts';
import {isForbidden, losesService} from '../../../outcome/rows.ts';
import {findById} from '../../../core/named-items.ts';

const listLost = (row: Row): readonly Disruption[] => guestsWith(row, 'stopped', 'unreachable');

/** A guest that only some of its users lose is still lost. */
function causeOf(entry: Disruption, row: Row): BriefCause {
	const cause = briefCauseOf(entry, row);
	return cause === 'some-users' || cause === 'other-side' ? 'users' : cause;
}

/** Lists the guests of these disruptions of the `old` row that the new one still loses for the same cause. */
function listStillHarmed(harms: readonly Disruption[], old: Row, row: Row): readonly string[] {
	return harms.flatMap(harm => {
		const lost = new Set(
			idsOf(listLost(row).filter(other => causeOf(other, row) === causeOf(harm, old))),
		);
		return harm.ids.filter(name => lost.has(name));
	});
}

/** Whether a guest whose loss the requirements did not allow is still lost for the same cause. */
export const keepsViolatingHarm = (old: Row, row: Row): boolean =>
	listStillHarmed(listLost(old).filter(isForbidden), old, row).length > 0;

/**
 * Returns for each failure of a finding the guests that the finding is about, and those of them that are `left` with their harm
 * afterwards, even if the requirements then allow it. A check's finding is about no guest.
 */
function compareHarm(finding: Finding, before: Judgement, after: Judgement) {
	return (finding.cause === undefined ? [] : rowsOfFinding(finding, before)).flatMap(old => {
		const row = findById(after.consequences, old.id);
		const harms = listLost(old).filter(entry =>
			finding.state === 'blocks' ? isForbidden(entry) : causeOf(entry, old) === finding.cause,
		);
		return row === undefined
			? []
			: {old, row, harmed: idsOf(harms), left: listStillHarmed(harms, old, row)};
	});
}

const losesStore = (row: Row): boolean => losesService(row, 'storage');

/**
 * Whether every guest that had a finding's harm is rid of it. If the harm was the loss of a whole store, it is enough that the store
 * now serves some guests. The others lack their own node's path to it, which the step names as a drawback.
 */
export const removesHarm = (finding: Finding, before: Judgement, after: Judgement): boolean =>
	compareHarm(finding, before, after).every(
		({old, row, harmed, left}) =>
			left.length === 0 || (left.length < harmed.length && losesStore(old) && !losesStore(row)),
	);

/** The guests that the users on their own side of a split still reach, where the requirements ask no more. */
export const listStillReached = (row: Row): readonly string[] =>
	idsOf(
		listLost(row).filter(entry => briefCauseOf(entry, row) === 'other-side' && !isForbidden(entry)),
	);

type Judged = {readonly judgement: Judgement};

/** Whether a `smaller` offer leaves a guest with the harm of one of these steps, and the `whole` offer does not. */
export function bringsHarmBack(
	steps: readonly {readonly finding: Finding; readonly before: Judged}[],
	{whole, smaller}: Readonly<Record<'whole' | 'smaller', Judged>>,
): boolean {
	return steps.some(({finding, before}) => {
		const listLeft = ({judgement}: Judged): readonly string[] =>
			compareHarm(finding, before.judgement, judgement).flatMap(({row, left}) =>
				difference(left, listStillReached(row)).map(guest => `${row.id} ${guest}`),
			);
		const leftByWhole = new Set(listLeft(whole));
		return listLeft(smaller).some(key => !leftByWhole.has(key));
	});
}
