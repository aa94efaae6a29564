/** Shortens an outcome to what a row of the table needs: for each subject, the worst time that it had in each state. */
import {groupBy} from '../core/group-by.ts';
import {memoizeByList} from '../core/memoize.ts';
import {mergeSpans, touching} from '../engines/interface/spans.ts';
import {
	about,
	dataLostOf,
	isLasting,
	isRestart,
	shareAlike,
	inState,
	spanOf,
} from './disruptions.ts';
import type {DataLost, Disruption, Outcome} from './outcome.types.ts';
import {damagesData, worstFirst} from './severity.ts';
import {minOf} from '../core/lists.ts';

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

/** Groups one subject's disruptions that follow each other without a gap, each group in the order of time. Damage to data is in none. */
export function groupOutages(own: readonly Disruption[]): readonly (readonly Disruption[])[] {
	const entries = own.filter(entry => !damagesData(entry)).sort((a, b) => a.fromMs - b.fromMs);
	return mergeSpans(entries.map(spanOf)).map(outage =>
		entries.filter(({fromMs}) => touching(fromMs)(outage)),
	);
}

/** A pause or a lost path that ends in a stop becomes a part of that stop. */
function joinOutages(own: readonly Disruption[]): readonly Disruption[] {
	const outages = groupOutages(own);
	return own.flatMap(entry => {
		const parts = outages.find(outage => outage.includes(entry)) ?? [];
		const stops = inState(parts, 'down');
		if (stops.length === 0) {
			return entry;
		}
		const isWithinStop =
			entry.state !== 'down' &&
			entry.toMs !== null &&
			stops.some(stop => spanOf(entry).toMs <= spanOf(stop).toMs);
		return isWithinStop ? [] : {...entry, fromMs: minOf(parts.map(({fromMs}) => fromMs))};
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
