/**
 * The one meaning of downtime. A guest is down while it is stopped, frozen or read-only, or while it hangs until a fault ends. The outage begins
 * when its users lost it, and ends when it has booted and its address has followed. A hang that ends by itself is only a stall.
 */
import type {Disruption} from '../outcome.types.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {type Span, runTimeline} from '../../engines/interface/timeline.ts';
import {about, bootMsOf, disruptionsOf, idsOf, inState, spanOf} from '../disruptions.ts';
import {groupOutages} from '../summary.ts';
import {lastsTo} from '../../engines/interface/spans.ts';
import {maxOf, minOf} from '../../core/lists.ts';
import {memoizeByList} from '../../core/memoize.ts';
import {readDisruptions} from './read.ts';

/** One outage of guests, with the state and the cause of its last stop. `parts` are all that it consists of. */
export type Downtime = Disruption & {readonly parts: readonly Disruption[]};

/** Returns an entry for each guest and each of its outages, on the run's clock. By default it reads the whole run. */
export function listDowntimes(
	network: Network,
	run: ScenarioRun,
	within?: Span,
): readonly Downtime[] {
	const disruptions = readDisruptions(network, run, within);
	const isDown = (entry: Disruption): boolean =>
		entry.state === 'paused'
			? entry.cause.kind === 'node-frozen' || awaitsRepair(network, run, spanOf(entry))
			: entry.state !== 'unreachable';
	// Most guests have the same entries as their neighbours.
	const join = memoizeByList((own: readonly Disruption[]) =>
		groupOutages(own.filter(entry => isDown(entry) || !beginsInBoot(network, entry, own))).flatMap(
			parts => {
				const stop = inState(parts, 'down').at(-1) ?? parts.findLast(isDown);
				return stop === undefined ? [] : joinParts(stop, parts);
			},
		),
	);
	return idsOf(disruptions.filter(({subject}) => subject === 'guest')).flatMap(name =>
		join([
			...disruptionsOf(disruptions, 'guests', name),
			...disruptionsOf(disruptions, 'users', name),
		]).map(downtime => ({...downtime, ids: [name]})),
	);
}

/** A stall that comes while the guest boots is no part of the outage that its start has ended. */
const beginsInBoot = (
	network: Network,
	{fromMs, cause}: Disruption,
	own: readonly Disruption[],
): boolean =>
	cause.kind !== 'address-moves' &&
	own.some(
		other =>
			actedSpanOf(network, other).toMs + HARM_MS.outage < fromMs && fromMs <= spanOf(other).toMs,
	);

/** A guest sits out the hang of a short fault. */
function awaitsRepair(network: Network, run: ScenarioRun, hang: Span): boolean {
	const {faults, repairMs} = runTimeline(network, run);
	return (
		(run.endedEarly !== true && lastsTo(hang, repairMs)) ||
		faults.some(({toMs}) => hang.fromMs + HARM_MS.diskTimeout < toMs && toMs <= hang.toMs)
	);
}

function joinParts(stop: Disruption, parts: readonly Disruption[]): Downtime {
	// A guest that runs again is not down, even if its users are still cut off.
	const ending = parts.filter(
		({state, cause}) => state !== 'unreachable' || cause.kind === 'address-moves',
	);
	const toMs = maxOf(ending.map(part => spanOf(part).toMs));
	const {atMostMs: _, ...state} = stop;
	return {
		...state,
		fromMs: minOf(parts.map(({fromMs}) => fromMs)),
		toMs: toMs === Infinity ? null : toMs,
		...(toMs < Infinity && {
			atMostMs: maxOf([toMs, ...ending.flatMap(part => part.atMostMs ?? [])]),
		}),
		parts,
	};
}

/** The part of a disruption that the run acted out. No engine waits for a guest's boot, or for its address to follow it. */
export function actedSpanOf(network: Network, entry: Disruption | Downtime): Span {
	const parts =
		'parts' in entry ? entry.parts.filter(({state}) => state !== 'unreachable') : [entry];
	const endsMs = parts.map(part => spanOf(part).toMs - bootMsOf(network, part));
	return {fromMs: entry.fromMs, toMs: maxOf(endsMs)};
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
