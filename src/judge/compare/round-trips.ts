/**
 * Finds the corosync links that got clearly slower, where no check has to change with them. Only the design's delays and pings
 * are compared, so the noise of a lab never counts.
 */
import {sumDelayRanges} from '../../model/network/delays/ranges.ts';
import {rttLimitsIn} from '../../model/network/stored-requirements.ts';
import {isBelowTarget, TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {isMet} from '../checks/_requirements.ts';
import type {LinkFigures, Range} from '../scoring/answers/schema.ts';
import type {Compared} from '../scoring/judge.ts';
import type {Cost} from '../checks/check.types.ts';
import {isClearlyMore} from './amounts.ts';
import type {IdentifiedChange} from './change.types.ts';

type SlowerLink = {
	/** The spare link, or `null` for the links in use. */
	readonly spare: Pick<LinkFigures, 'link' | 'over'> | null;
	readonly before: Range;
	readonly after: Range;
	/** The round trip that it misses: 2 ms, or the limit for a spare link. */
	readonly missedMs: number;
};

/** The id of the change in which the links in use got slower. */
export const SLOWER_LINK = 'answer:latency';

const costOf = (subject: string, before: Range, after: Range): Cost => ({
	subject,
	measure: 'estimate',
	amount: after.typicalMs,
	was: before.typicalMs,
});

export const findSlowerLinks = (
	before: Compared,
	after: Compared,
): readonly IdentifiedChange<SlowerLink>[] => [
	...slowerInUse(before, after),
	...slowerSpares(before, after),
];

function slowerInUse(earlier: Compared, later: Compared): readonly IdentifiedChange<SlowerLink>[] {
	const [before, after] = [designedRange(earlier), designedRange(later)];
	if (before === null || after === null || isBelowTarget(after.typicalMs)) {
		return [];
	}
	const status = isBelowTarget(after.lowMs) ? 'unknown' : 'fail';
	const cost = costOf('round trip', before, after);
	return isClearlyMore(cost, before.typicalMs)
		? [
				{
					id: SLOWER_LINK,
					status,
					spare: null,
					before,
					after,
					missedMs: TARGET_RTT_MS,
					costs: [cost],
				},
			]
		: [];
}

/** The slowest pair's idle round trip, without what a run has added to it. */
function designedRange({latency}: Compared): Range | null {
	const parts = latency?.parts.filter(({kind}) => kind !== 'run');
	return parts === undefined ? null : sumDelayRanges(parts);
}

/** A link that is new is left out, because a slow spare link is better than none. */
function slowerSpares(earlier: Compared, later: Compared): readonly IdentifiedChange<SlowerLink>[] {
	const links = later.answers.latency?.links ?? [];
	const limits = rttLimitsIn({requirements: later.requirements ?? {lines: []}});
	const spares = links.filter(({use}) => use === 'spare');
	return spares.flatMap(spare => {
		const [before, after] = [earlierRange(spare, earlier, links), spare.idle];
		const limit = after && limits.find(requirement => !isMet(requirement, after.typicalMs));
		if (before === null || after === null || !limit) {
			return [];
		}
		const status = isMet(limit, after.lowMs) ? 'unknown' : 'fail';
		const cost = costOf(spare.over, before, after);
		return isMet(limit, before.typicalMs) || isClearlyMore(cost, before.typicalMs)
			? {id: 'spare-links', status, spare, before, after, missedMs: limit.value, costs: [cost]}
			: [];
	});
}

/** The range of the link over the same interface, or else of the one with the same number whose interface no link has any more. */
function earlierRange(
	{link, over}: LinkFigures,
	earlier: Compared,
	later: readonly LinkFigures[],
): Range | null {
	const working = earlier.answers.latency?.links.filter(({use}) => use !== 'dead') ?? [];
	const old =
		working.find(candidate => candidate.over === over) ??
		working.find(
			candidate => candidate.link === link && later.every(other => other.over !== candidate.over),
		);
	return old?.use === 'active' ? designedRange(earlier) : (old?.idle ?? null);
}
