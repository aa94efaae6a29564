/** The timeline in sentences. Every event is the beginning or the end of a lane, for the subjects that share that moment. */
import {spanOf} from '../../outcome/disruptions.ts';
import {listUpToNow} from '../../app/what-if/so-far.ts';
import {groupBy} from '../../core/group-by.ts';
import {maxOf, minOf} from '../../core/lists.ts';
import {formatDurationMs} from '../../core/units.ts';
import {labelFault} from '../../engines/readings/faults/fault-label.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {SoFar} from '../../outcome/history/so-far.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import type {Group} from '../../outcome/words/disruption.ts';
import {
	labelLane,
	laneKeyOf,
	listEntriesSoFar,
	listFaultsInEffect,
} from '../../outcome/words/lanes.ts';
import {explainBegin, explainEnd, explainFault, type Lesson} from './lessons.ts';

export type StoryEvent = Lesson & {
	readonly atMs: number;
	readonly kind: 'fault' | 'repair' | 'begin' | 'end';
	/** The words of its lane. */
	readonly title: string;
};

/** Returns the oldest first. */
export function listEvents(network: Network, soFar: SoFar): readonly StoryEvent[] {
	const entries = joinTouching(network, listEntriesSoFar(listUpToNow(soFar)));
	const ends = groupAtOnce(network, entries, ({toMs}) => toMs).map((group): StoryEvent => {
		const lengthMs = maxOf(group.map(({fromMs, toMs}) => (toMs ?? 0) - fromMs));
		return {
			atMs: minOf(group.map(({toMs}) => toMs ?? 0)),
			kind: 'end',
			title: `${labelLane(network, group, 'past')} for ${lengthText(lengthMs)}`,
			...explainEnd(network, group),
		};
	});
	const begins = groupAtOnce(network, entries, ({fromMs}) => fromMs).map((group): StoryEvent => ({
		atMs: minOf(group.map(({fromMs}) => fromMs)),
		kind: 'begin',
		title: labelLane(network, group),
		...explainBegin(network, group),
	}));
	// At one moment, a fault comes before what it does, and the end of a state before the next.
	return [...listFaultEvents(network, soFar), ...ends, ...begins].sort((a, b) => a.atMs - b.atMs);
}

function listFaultEvents(network: Network, {run, within}: SoFar): readonly StoryEvent[] {
	return listFaultsInEffect(network, run).flatMap((fault): readonly StoryEvent[] => {
		const [title, fromMs, toMs] = [labelFault(network, fault, true), fault.fromMs, fault.toMs];
		const begin = {atMs: Math.round(fromMs), title, ...explainFault(network, fault)};
		const end = {atMs: Math.round(toMs), title: `“${title}” ends`, text: '', source: null};
		return [
			{...begin, kind: 'fault'},
			...(toMs < within.toMs ? [{...end, kind: 'repair'} as const] : []),
		];
	});
}

/** A bar does not end where only its cause changes, as when a guest is restarted on a node without memory for it. */
function joinTouching(network: Network, entries: readonly Disruption[]): readonly Disruption[] {
	const bars = groupBy(entries, entry => `${entry.ids.join()} ${laneKeyOf(network, entry)}`);
	return [...bars.values()].flatMap(own => {
		const joined: Disruption[] = [];
		for (const entry of own.toSorted((a, b) => a.fromMs - b.fromMs)) {
			const last = joined.at(-1);
			if (last === undefined || spanOf(last).toMs < entry.fromMs) {
				joined.push(entry);
			} else if (spanOf(last).toMs < spanOf(entry).toMs) {
				joined.splice(-1, 1, {...entry, fromMs: last.fromMs});
			}
		}
		return joined;
	});
}

/** Subjects that enter or leave one state within this time share an event. An HA manager starts only a few guests at once. */
const atOnceMs = ({subject}: Disruption): number => (subject === 'guest' ? 5000 : 2000);

function groupAtOnce(
	network: Network,
	entries: readonly Disruption[],
	timeOf: (entry: Disruption) => number | null,
): readonly Group[] {
	const msOf = (entry: Disruption): number => timeOf(entry) ?? 0;
	const sorted = entries.filter(entry => timeOf(entry) !== null).sort((a, b) => msOf(a) - msOf(b));
	return [...groupBy(sorted, entry => laneKeyOf(network, entry)).values()].flatMap(alike => {
		const groups: [Disruption, ...Disruption[]][] = [];
		for (const entry of alike) {
			const last = groups.at(-1);
			if (
				last !== undefined &&
				msOf(entry) - msOf(last[0]) < atOnceMs(entry) &&
				!last.some(({ids}) => ids[0] === entry.ids[0])
			) {
				last.push(entry);
			} else {
				groups.push([entry]);
			}
		}
		return groups;
	});
}

const lengthText = (ms: number): string =>
	ms < 1000 ? 'less than 1 s' : formatDurationMs(1000 * Math.round(ms / 1000));
