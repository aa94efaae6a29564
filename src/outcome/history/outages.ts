/** An outcome subject by subject, and on its run's own clock, which expectations and timelines use. */
import {difference} from 'es-toolkit/array';
import type {Span} from '../../engines/interface/timeline.ts';
import type {Reading} from './reading.ts';
import {groupBy} from '../../core/group-by.ts';
import {maxOf} from '../../core/lists.ts';
import {clip, complement, overlapsSpan} from '../../engines/interface/spans.ts';
import {downSpans} from '../../engines/readings/harm/downtime.ts';
import {timeMs} from '../../model/network/times.ts';
import type {Cause} from '../cause.types.ts';
import type {Disruption} from '../outcome.types.ts';
import {readOutcome} from './read.ts';

/** The disruptions of one subject that follow each other without a gap. */
export type Outage = {
	readonly name: string;
	/** On the run's clock, and without the guest's boot. */
	readonly span: Span;
	readonly bootMs: number;
	readonly entries: readonly [Disruption, ...Disruption[]];
};

/** Lists an outage for each subject of each disruption. */
export function listOutages({network, run, within}: Reading): readonly Outage[] {
	// An outcome has whole milliseconds. What began or ended with a step gets that step's time back, so that it is neither before nor after it.
	const exact = new Map(
		['fence', 'device', 'expectation', 'fault', 'phase']
			.flatMap(wanted => run.events.filter(({kind}) => kind === wanted))
			.map(({atMs}) => [Math.round(atMs - within.fromMs), atMs]),
	);
	const onClock = (ms: number): number => exact.get(ms) ?? within.fromMs + ms;
	return readOutcome(network, run, within).disruptions.flatMap(entry => {
		const {state, ids, fromMs, toMs, restartsOn} = entry;
		const bootMs = state === 'down' && restartsOn !== undefined ? timeMs(network, 'guest-boot') : 0;
		const span = {
			fromMs: onClock(fromMs),
			toMs: toMs === null ? within.toMs : onClock(toMs - bootMs),
		};
		return ids.map(name => ({name, span, bootMs, entries: [{...entry, ids: [name]}] as const}));
	});
}

export const inState = (outages: readonly Outage[], ...states: readonly Disruption['state'][]) =>
	outages.filter(({entries: [{state}]}) => states.includes(state));

export const hasCause = ({entries}: Outage, kind: Cause['kind']): boolean =>
	entries.some(({cause}) => cause.kind === kind);

/** Joins each guest's stops and pauses as `downtimeMax` and `stallMax` count them. */
export function splitDowntime({network, run, within}: Reading, all: readonly Outage[]) {
	const spansOf = (outages: readonly Outage[]) => outages.map(({span}) => span);
	const ofGuests = inState(all, 'down', 'read-only', 'paused').filter(
		outage => !hasCause(outage, 'no-memory'),
	);
	const guests = [...groupBy(ofGuests, ({name}) => name).values()].map(own => {
		const hangs = inState(own, 'paused').filter(outage => !hasCause(outage, 'node-frozen'));
		const hung = spansOf(hangs);
		const downs = downSpans(network, run, {away: spansOf(difference(own, hangs)), hung});
		const stalls = complement(downs, within).flatMap(running => clip(hung, running));
		const join = (span: Span): Outage => {
			const parts = own.filter(part => overlapsSpan([part.span], span));
			const [first = own[0].entries[0], ...others] = parts.flatMap(({entries}) => entries);
			const bootMs = maxOf(parts.map(part => part.bootMs));
			return {name: own[0].name, span, bootMs, entries: [first, ...others]};
		};
		return {downs: downs.map(join), stalls: stalls.map(join)};
	});
	return {downs: guests.flatMap(({downs}) => downs), stalls: guests.flatMap(({stalls}) => stalls)};
}
