/**
 * The timers that run out long after the fault that starts them, without an event meanwhile. A cluster has not settled
 * while one runs. They are read from the design and the history, so they are the same in both engines.
 *
 * The other timers of the models:
 *
 *   totem, knet, votequorum, QDevice, storage, VRRP, leases   make up the quiet time, in patience.ts
 *   the HA manager's locks and rounds                         are awaited while it has work left, in quiet.ts
 *   a mesh's pings                                            are awaited until it has noticed who is gone, in mesh-rest.ts
 *   Ceph's grace for an OSD                                   is awaited while writes block, in blocked-writes.ts
 *   DRBD's fence handler, and TCP's back-off on a mount       are awaited there too
 *   Ceph's ten minutes until it marks an OSD out              is not awaited: a rebuild of hours follows
 *   the boot of a node that was reset                         is awaited in tests and in the simulator, in boots.ts
 *   iSCSI's replacement timeout                               is not awaited: a blocked disk only turns into a failed one
 *   MAC ageing and ARP                                        delay nothing, because members and virtual IPs announce themselves
 */
import {maxOf} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import {bondTimer} from './bonds.ts';
import {damageAfter, NO_DAMAGE} from './damage.ts';
import {guestBootTimer} from './guest-boots.ts';
import {multicastGroupTimer} from './multicast-groups.ts';
import {followQuorumLosses} from './quorum-losses.ts';
import {routeTimer} from './routes.ts';
import {spanningTreeTimer} from './spanning-tree.ts';
import type {Circumstances, Countdown, Timer} from './timer.types.ts';
import {followTunnelReports} from './tunnel-reports.ts';
import {tunnelTimer} from './tunnels.ts';
import {watchdogTimer} from './watchdogs.ts';
import {onNewEvents} from '../../interface/events.ts';

const TIMERS: readonly Timer[] = [
	multicastGroupTimer,
	bondTimer,
	spanningTreeTimer,
	routeTimer,
	tunnelTimer,
	watchdogTimer,
	guestBootTimer,
];

/**
 * Returns a function that says when the last timer of the present scenario runs out, or when it did. That is 0 if none was
 * started. Each call reads only the new events.
 */
export function watchTimers(
	network: Network,
	{movesGuests}: {readonly movesGuests: boolean},
): (history: readonly HistoryEvent[]) => number {
	const timers = TIMERS.filter(timer => movesGuests || timer !== watchdogTimer).flatMap(
		timer => timer(network) ?? [],
	);
	if (timers.length === 0) {
		return () => 0;
	}
	const [reports, losses] = [followTunnelReports(), followQuorumLosses()];
	let now: Circumstances = {
		damage: NO_DAMAGE,
		tunnels: reports,
		withoutQuorum: losses.nodes,
		nowMs: 0,
	};
	const countdowns = (): readonly Countdown[] => timers.flatMap(timer => timer(now));
	const clock = clockOf(countdowns());
	// A mesh reports hundreds of connections at once, so reports in a row are looked at together.
	let needsUpdate = false;
	const catchUp = (): void => {
		if (needsUpdate) {
			clock.update(countdowns(), now.nowMs);
		}
		needsUpdate = false;
	};
	const see = (event: HistoryEvent): void => {
		const damage = damageAfter(now.damage, event);
		if (
			event.atMs > now.nowMs + TOGETHER_MS ||
			damage !== now.damage ||
			event.kind === 'scenario'
		) {
			catchUp();
		}
		if (event.kind === 'scenario') {
			clock.forget();
		} else if (event.kind === 'tunnel') {
			reports.see(event);
		}
		if (losses.see(event) || event.kind === 'tunnel' || damage !== now.damage) {
			now = {...now, damage, nowMs: event.atMs};
			needsUpdate = true;
		}
	};
	const read = onNewEvents(see);
	return history => {
		read(history);
		catchUp();
		return clock.endMs();
	};
}

/** Reports that follow each other within this time lead to one update of the timers. */
const TOGETHER_MS = 100;

type Clock = {
	/** Starts the timers of new states, and cancels those of states that have ended. */
	readonly update: (countdowns: readonly Countdown[], nowMs: number) => void;
	/** Drops all timers, so that no scenario waits for those of an earlier one. */
	readonly forget: () => void;
	readonly endMs: () => number;
};

/** The states of the intact network have always been so, and start no timer. */
function clockOf(intact: readonly Countdown[]): Clock {
	let endsMs = new Map(intact.map(([state]) => [state, 0]));
	let endedMs = 0;
	return {
		update: (countdowns, nowMs) => {
			const before = endsMs;
			endsMs = new Map(countdowns.map(([state, ms]) => [state, before.get(state) ?? nowMs + ms]));
			const gone = [...before].filter(([state]) => !endsMs.has(state));
			endedMs = maxOf([endedMs, ...gone.map(([, endMs]) => Math.min(endMs, nowMs))]);
		},
		forget: () => {
			endsMs = new Map([...endsMs.keys()].map(state => [state, 0]));
			endedMs = 0;
		},
		endMs: () => maxOf([endedMs, ...endsMs.values()]),
	};
}
