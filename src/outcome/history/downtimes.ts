/**
 * The one meaning of downtime: all the time in which a guest's users cannot use it, because it is stopped, unreachable or read-only, or waits
 * for its disk. It ends when the guest has booted and its address has followed.
 */
import type {Disruption} from '../outcome.types.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {type Span, runTimeline} from '../../engines/interface/timeline.ts';
import {listDeviceSpans} from '../../engines/interface/device-spans.ts';
import {about, bootMsOf, disruptionsOf, idsOf, inState, isLasting, spanOf} from '../disruptions.ts';
import {groupOutages} from '../summary.ts';
import {lengthOf, overlapsSpan} from '../../engines/interface/spans.ts';
import {maxOf, minOf} from '../../core/lists.ts';
import {memoizeByList, memoizePair} from '../../core/memoize.ts';
import {readDisruptions} from './read.ts';
import {readUnusable} from './unusable.ts';
import {sumBy} from 'es-toolkit/math';

/** One outage of a guest, with the state and the cause of its last stop, or else of its longest part. `parts` are all that it consists of. */
export type Downtime = Disruption & {readonly parts: readonly Disruption[]};

/** Returns an entry for each guest and each of its outages in the whole run, on the run's clock. */
export const listDowntimes = memoizePair(
	(network: Network, run: ScenarioRun): readonly Downtime[] =>
		byGuest(
			[
				...readDisruptions(network, run).filter(entry => !awaitsOwnSwitch(network, run, entry)),
				...readUnusable(network, run),
			],
			own => withoutBlips(groupOutages(own).flatMap(parts => joinParts(parts, parts))),
		),
);

/** While some users' own switch is off, the others stand for all. The moments in which it joins the network again are no outage either. */
function awaitsOwnSwitch(network: Network, run: ScenarioRun, entry: Disruption): boolean {
	const {cause, fromMs} = entry;
	const isJustBack = (place: string): boolean =>
		listDeviceSpans(run).some(
			({device, toMs}) => device === place && Math.abs(toMs - fromMs) < HARM_MS.outage,
		);
	return (
		'places' in cause &&
		cause.places.every(isJustBack) &&
		!overlapsSpan(runTimeline(network, run).faults, {
			...spanOf(entry),
			fromMs: fromMs + HARM_MS.outage,
		})
	);
}

/** Drops the outages that are too short to be noticed. Those that follow each other closely are noticed together, and so is every stop. */
function withoutBlips(outages: readonly Downtime[]): readonly Downtime[] {
	const bursts: Downtime[][] = [];
	for (const outage of outages) {
		const burst = bursts.at(-1) ?? [];
		if (outage.fromMs - (burst.at(-1)?.toMs ?? -Infinity) < HARM_MS.downtime) {
			burst.push(outage);
		} else {
			bursts.push([outage]);
		}
	}
	return bursts
		.filter(
			burst =>
				inState(burst, 'down').length > 0 ||
				sumBy(burst, outage => lengthOf(spanOf(outage))) >= HARM_MS.downtime,
		)
		.flat();
}

/**
 * Returns the outages in which a guest stopped, froze or became read-only, each from when its users lost it until it worked again. A stall or
 * a lost path that goes on after that is left out. By default it reads the whole run.
 */
export function listStops(network: Network, run: ScenarioRun, within?: Span): readonly Downtime[] {
	const isOfStop = ({state, cause}: Disruption): boolean =>
		state !== 'unreachable' || cause.kind === 'address-moves';
	return byGuest(readDisruptions(network, run, within), own =>
		groupOutages(own.filter(entry => !beginsInBoot(network, entry, own)))
			.filter(parts => parts.some(isStop))
			.flatMap(parts => joinParts(parts, parts.filter(isOfStop))),
	);
}

const isStop = ({state, cause}: Disruption): boolean =>
	state === 'down' || state === 'read-only' || cause.kind === 'node-frozen';

/** A passing stall or a lost path that comes while the guest boots is no part of the outage that its start has ended. */
const beginsInBoot = (network: Network, entry: Disruption, own: readonly Disruption[]): boolean =>
	!isStop(entry) &&
	!(entry.state === 'paused' && isLasting(entry)) &&
	entry.cause.kind !== 'address-moves' &&
	own.some(
		other =>
			actedSpanOf(network, other).toMs + HARM_MS.outage < entry.fromMs &&
			entry.fromMs <= spanOf(other).toMs,
	);

function byGuest(
	disruptions: readonly Disruption[],
	listOutages: (own: readonly Disruption[]) => readonly Downtime[],
): readonly Downtime[] {
	// Most guests have the same entries as their neighbours.
	const listOnce = memoizeByList(listOutages);
	return idsOf(disruptions.filter(({subject}) => subject === 'guest')).flatMap(name =>
		listOnce([
			...disruptionsOf(disruptions, 'guests', name),
			...disruptionsOf(disruptions, 'users', name),
		]).map(downtime => ({...downtime, ids: [name]})),
	);
}

/** The outage begins with the first of `all`, and lasts to the end of `parts`. */
function joinParts(all: readonly Disruption[], parts: readonly Disruption[]): readonly Downtime[] {
	const toMs = maxOf(parts.map(part => spanOf(part).toMs));
	const [longest] = parts.toSorted(
		(a, b) => Math.sign(lengthOf(spanOf(b)) - lengthOf(spanOf(a))) || 0,
	);
	const main = inState(parts, 'down').at(-1) ?? parts.findLast(isStop) ?? longest;
	if (main === undefined) {
		return [];
	}
	const {atMostMs: _, ...state} = main;
	return [
		{
			...state,
			fromMs: minOf(all.map(({fromMs}) => fromMs)),
			toMs: toMs === Infinity ? null : toMs,
			...(toMs < Infinity && {
				atMostMs: maxOf([toMs, ...parts.flatMap(part => part.atMostMs ?? [])]),
			}),
			parts,
		},
	];
}

/** The part of a disruption that the run acted out. No engine waits for a guest's boot, or for its address to follow it. */
export function actedSpanOf(network: Network, entry: Disruption | Downtime): Span {
	const parts =
		'parts' in entry ? entry.parts.filter(({cause}) => cause.kind !== 'address-moves') : [entry];
	const endsMs = parts.map(part => spanOf(part).toMs - bootMsOf(network, part));
	return {fromMs: entry.fromMs, toMs: maxOf(endsMs)};
}

/** The acted span, without a stall that comes only after `untilMs`, while the guest boots. The outage would have ended without it. */
export function actedSpanUntil(
	network: Network,
	entry: Disruption | Downtime,
	untilMs: number,
): Span {
	if (!('parts' in entry)) {
		return actedSpanOf(network, entry);
	}
	const parts = entry.parts.filter(
		part => part.fromMs <= untilMs || !beginsInBoot(network, part, entry.parts),
	);
	return actedSpanOf(network, {...entry, parts});
}

/** The times in which running guests waited for their disks. */
export const listHangs = (network: Network, run: ScenarioRun): readonly Disruption[] =>
	inState(readDisruptions(network, run), 'paused').filter(
		({cause}) => cause.kind !== 'node-frozen',
	);

/** The times in which no node had quorum. */
export const listQuorumLosses = (network: Network, run: ScenarioRun): readonly Disruption[] =>
	inState(about(readDisruptions(network, run), 'quorum'), 'without-quorum');

/** When a guest first stopped in an outage, if it did. */
export const stoppedMsOf = (entry: Disruption | Downtime): number | undefined =>
	inState('parts' in entry ? entry.parts : [entry], 'down')[0]?.fromMs;
