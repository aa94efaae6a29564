/** The confirmed writes that a guest lacks after a failover, because it started from a ZFS replica or from a DRBD copy that was behind. */
import {groupBy} from '../../core/group-by.ts';
import {memoize, memoizePair} from '../../core/memoize.ts';
import {intersects} from '../../core/lists.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import type {GuestMove} from '../../model/workload/traffic/networks.ts';
import {
	JOB_GUESSES,
	type JobGuess,
	replicaAgeMs,
} from '../../model/workload/traffic/replica-age.ts';
import {heldSpans} from '../../engines/interface/guest-spans.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {inTimeOrder, type Span} from '../../engines/interface/timeline.ts';
import {downtimeOf} from './spans/away.ts';
import {replicaAgeInRun} from './spans/stale-replicas.ts';
import {ofKind} from '../../core/of-kind.ts';
import {drbdBufferMs} from '../forecast/lost-data.ts';

type Amount = {
	readonly source: 'replica' | 'drbd';
	/** For how long before the failover nothing was replicated. */
	readonly behindMs: number;
	/** The most that is lost, in time of writing. */
	readonly lostMs: number;
	/** What `lostMs` is with the most and the least hopeful guess, if the design lacks a figure or DRBD's send buffer held something. */
	readonly leastMs: number;
	readonly mostMs: number;
};

export type LostWrites = Amount & {readonly name: string; readonly failover: Span};

type Failover = {readonly move: GuestMove; readonly failover: Span};

/** Lists the failovers of a run that lose writes, the largest loss first. */
export const listLostWrites = memoizePair((network: Network, run: ScenarioRun) =>
	downtimeOf(network, run)
		.guests.flatMap(({name, guest, failovers}) =>
			failovers.flatMap(failover => {
				const stays = heldSpans(run, 'service', name).filter(({nodes}) => nodes.length > 0);
				// A history can begin at the very moment of its fault.
				const [from = guest.server] =
					stays.findLast(({fromMs}) => fromMs < failover.fromMs)?.nodes ?? [];
				const [to] = stays.find(({toMs}) => toMs > failover.toMs)?.nodes ?? [];
				// A guest that restarts on its own node has its own disk.
				if (to === from) {
					return [];
				}
				const move = to ? {guest, from, to} : null;
				const amount =
					guest.replication === null
						? move && lostByDrbd(network, run, {move, failover})
						: lostByReplica(network, run, {guest, move, failover});
				return amount ? {...amount, name, failover} : [];
			}),
		)
		.sort((a, b) => Number(b.lostMs > a.lostMs) - Number(a.lostMs > b.lostMs)),
);

/** Rounds a bound up to what is printed of it: seconds, or minutes from an hour on. */
function roundUpLostMs(lostMs: number): number {
	const stepMs = lostMs < 60_000 ? 100 : lostMs < 3_600_000 ? 1000 : 60_000;
	return Math.ceil(lostMs / stepMs) * stepMs;
}

function lostByReplica(
	network: Network,
	run: ScenarioRun,
	{guest, move, failover}: Pick<Failover, 'failover'> & {guest: Guest; move: GuestMove | null},
): Amount {
	const ageWith = (guess: JobGuess) =>
		move === null
			? {ageMs: replicaAgeMs(network, guest, {guess}), behindMs: 0}
			: replicaAgeInRun(network, run, {move, failover, guess});
	const {ageMs, behindMs} = ageWith(JOB_GUESSES.usual);
	return {
		source: 'replica',
		behindMs,
		lostMs: roundUpLostMs(ageMs),
		leastMs: roundUpLostMs(ageWith(JOB_GUESSES.least).ageMs),
		mostMs: roundUpLostMs(Math.max(ageMs, ageWith(JOB_GUESSES.most).ageMs)),
	};
}

/** The new node lacks what the old one wrote without a connection to any copy on the new node's side, and what it had not sent yet. */
function lostByDrbd(network: Network, run: ScenarioRun, {move, failover}: Failover): Amount | null {
	const {guest, from, to} = move;
	const resource = network.workload.drbd.find(({store}) => store === guest.storage);
	if (resource === undefined || resource.copies < 2) {
		return null;
	}
	const {reports, stops} = drbdEvents(run);
	const viewsOf = (node: string) => reports.get(`${resource.store} ${node}`) ?? [];
	const hasCrashed = stops.some(
		({device, atMs}) => device === from && failover.fromMs <= atMs && atMs <= failover.toMs,
	);
	const newSide = (viewsOf(to).findLast(({atMs}) => atMs <= failover.toMs)?.members ?? []).filter(
		node => !hasCrashed || node !== from,
	);
	const views = viewsOf(from).filter(({atMs}) => atMs < failover.fromMs);
	const apart = views.slice(views.findLastIndex(({members}) => intersects(members, newSide)) + 1);
	const {atMs: aloneSinceMs = failover.fromMs} =
		apart.find(({state}) => state === 'available') ?? {};
	const behindMs = failover.fromMs - aloneSinceMs;
	const bufferedMs = hasCrashed || apart.length > 0 ? drbdBufferMs(resource) : 0;
	const lostMs = roundUpLostMs(behindMs + bufferedMs);
	return lostMs === 0
		? null
		: {source: 'drbd', behindMs, lostMs, leastMs: behindMs, mostMs: lostMs};
}

const drbdEvents = memoize(({events}: ScenarioRun) => ({
	reports: groupBy(inTimeOrder(ofKind(events, 'storage')), ({store, node}) => `${store} ${node}`),
	stops: ofKind(events, 'device').filter(({state}) => state === 'killed' || state === 'frozen'),
}));
