/** Shortens an outcome to what a row of the table needs: for each subject, the worst time that it had in each state. */
import {groupBy} from '../core/group-by.ts';
import {memoizeByList} from '../core/memoize.ts';
import {mergeSpans, overlapsSpan} from '../engines/interface/spans.ts';
import type {Span} from '../engines/interface/timeline.ts';
import {about, dataLostOf, isLasting, isRestart, shareAlike} from './disruptions.ts';
import type {DataLost, Disruption, Outcome, Times} from './outcome.types.ts';
import {damagesData, worstFirst} from './severity.ts';

/** An outage in which a guest stops begins when its users lost it, such as a minute before the watchdog reset its node. */
export function summarise({disruptions, unseen}: Outcome): Outcome {
	const bySubject = groupBy(
		disruptions.flatMap(disruption => disruption.ids.map(id => ({id, disruption}))),
		({id, disruption}) => `${disruption.subject} ${id}`,
	);
	// Most guests have the same entries as their neighbours.
	const shorten = memoizeByList((own: readonly Disruption[]) =>
		keepWorstOfEach(joinOutages(withoutUsersOfLost(own))),
	);
	const idsByEntry = groupBy(
		[...bySubject.values()].flatMap(own =>
			shorten(own.map(({disruption}) => disruption)).map(entry => ({entry, id: own[0].id})),
		),
		({entry}) => entry,
	);
	return {
		disruptions: shareAlike(
			[...idsByEntry].map(([entry, group]) => ({...entry, ids: group.map(({id}) => id)})),
		),
		unseen,
	};
}

/** A guest that is lost anyway has no users to lose. */
const withoutUsersOfLost = (own: readonly Disruption[]): readonly Disruption[] =>
	about(own, 'guests').some(isLasting) ? about(own, 'guests') : own;

const spanOf = ({fromMs, toMs}: Times): Span => ({fromMs, toMs: toMs ?? Infinity});

/** A pause or a lost path that ends in a stop becomes a part of that stop. */
function joinOutages(own: readonly Disruption[]): readonly Disruption[] {
	const outages = mergeSpans(own.filter(entry => !damagesData(entry)).map(spanOf));
	return own.flatMap(entry => {
		const outage = outages.findLast(({fromMs}) => fromMs <= entry.fromMs);
		const stops = own.filter(
			other =>
				other.state === 'down' && outage !== undefined && overlapsSpan([spanOf(other)], outage),
		);
		if (outage === undefined || stops.length === 0 || damagesData(entry)) {
			return entry;
		}
		const isWithinStop =
			entry.state !== 'down' &&
			entry.toMs !== null &&
			stops.some(stop => spanOf(entry).toMs <= spanOf(stop).toMs);
		return isWithinStop ? [] : {...entry, fromMs: outage.fromMs};
	});
}

/** A longer restart does not hide that another one lost writes. */
const keepWorstOfEach = (own: readonly Disruption[]): readonly Disruption[] =>
	[...groupBy(own.toSorted(worstFirst), ({state}) => state).values()].map(alike => {
		const [worst] = alike;
		return alike.length > 1 && isRestart(worst) ? withMostDataLost(worst, alike) : worst;
	});

export function withMostDataLost(disruption: Disruption, others: readonly DataLost[]): Disruption {
	const {dataLostMs: _, ...rest} = disruption;
	return {...rest, ...dataLostOf([disruption, ...others])};
}
