/** A guest whose writes have failed does not work again when its disk is back. */
import type {Network} from '../../../model/network/network.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {inTimeOrder, type Span} from '../../../engines/interface/timeline.ts';
import {followSituation} from '../../../engines/readings/situation.ts';
import {memoizePair} from '../../../core/memoize.ts';
import {mergeSpans} from '../../../engines/interface/spans.ts';
import {ofKind} from '../../../core/of-kind.ts';

/** The times in which each guest needed a restart. */
export const listReadOnlySpans = memoizePair(
	(network: Network, {events}: ScenarioRun): ReadonlyMap<string, readonly Span[]> => {
		const spans = new Map<string, Span[]>();
		const situation = followSituation(network);
		const history = ofKind(events, 'storage').some(({state}) => state === 'failed')
			? inTimeOrder(events)
			: [];
		for (const [index, event] of history.entries()) {
			const during = {fromMs: event.atMs, toMs: history[index + 1]?.atMs ?? Infinity};
			for (const name of situation.see(event).failedWrites.keys()) {
				spans.set(name, [...mergeSpans([...(spans.get(name) ?? []), during])]);
			}
		}
		return spans;
	},
);
