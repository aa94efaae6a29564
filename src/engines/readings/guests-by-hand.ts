/**
 * Tracks the guests that an admin has shut down or migrated. They are read from the faults, because no engine runs
 * guests outside HA. The admin waits for a migration, so its step stands for all the time that it takes.
 */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {guestNamed, movedGuests} from '../../model/network/queries/moved-guests.ts';
import {migrationPairs, type GuestMove} from '../../model/workload/traffic/networks.ts';
import type {Effect} from '../interface/effect.types.ts';
import {stoppedGuests} from '../interface/guests-by-hand.ts';
import type {Happening} from '../interface/history.types.ts';
import {type BrokenParts, type TcpReach, sshPaths} from './tcp-paths.ts';
import {memoizePair} from '../../core/memoize.ts';
import type {ScenarioRun} from '../interface/run.types.ts';
import {inTimeOrder} from '../interface/timeline.ts';
import {ofKind} from '../../core/of-kind.ts';

export type GuestsByHand = {
	readonly stopped: ReadonlySet<string>;
	/** Guests outside HA that are not on their own server. */
	readonly hosts: ReadonlyMap<string, DeviceId>;
	/** The migrations that were tried in the step which led to this state. */
	readonly moves?: readonly (GuestMove & {readonly reach: TcpReach})[];
};

/** Gives the same object until something changes. A migration needs both of its servers and a path; otherwise the guest stays. */
export function followGuestsByHand(network: Network): (event: Happening) => GuestsByHand {
	const faults = new Map<string, readonly Effect[]>();
	const downDevices = new Set<DeviceId>();
	let state: GuestsByHand = {stopped: new Set(), hosts: new Map()};
	const movesOf = (effects: readonly Effect[], isStart: boolean): readonly GuestMove[] =>
		ofKind(effects, 'guests-moved')
			.flatMap(({guests, to}) =>
				guests
					.flatMap(name => guestNamed(network, name) ?? [])
					.filter(guest => !movedGuests(network).includes(guest))
					.map(guest => ({
						guest,
						from: state.hosts.get(guest.name) ?? guest.server,
						to: isStart ? to : guest.server,
					})),
			)
			.filter(({from, to}) => from !== to);
	return event => {
		if (event.kind === 'device') {
			downDevices[event.state === 'running' ? 'delete' : 'add'](event.device);
		}
		if (event.kind !== 'fault') {
			return state;
		}
		const isStart = event.action === 'start';
		const effects = isStart ? event.effects : (faults.get(event.id) ?? []);
		faults.set(event.id, isStart ? effects : []);
		if (!effects.some(isAboutGuests)) {
			return state;
		}
		const broken = {effects: [...faults.values()].flat(), devices: [...downDevices]};
		const moves = movesOf(effects, isStart).map(move => ({
			...move,
			reach: reachOf(network, move, broken),
		}));
		const arrived = moves.filter(({reach}) => reach !== 'no');
		const hosts = new Map([
			...state.hosts,
			...arrived.map(({guest, to}) => [guest.name, to] as const),
		]);
		state = {stopped: stoppedGuests(broken.effects), hosts, moves};
		return state;
	};
}

/** The faults of a run that shut guests down, move them or end that, each with the state after it. */
export const listChangesByHand = memoizePair((network: Network, {events}: ScenarioRun) => {
	const see = followGuestsByHand(network);
	const changes = inTimeOrder(events.filter(({kind}) => kind === 'fault' || kind === 'device'));
	return changes
		.map(event => ({event, state: see(event)}))
		.filter(({state}, index, all) => state.moves !== undefined && state !== all[index - 1]?.state);
});

function reachOf(network: Network, move: GuestMove, broken: BrokenParts): TcpReach {
	const all = migrationPairs(network, move).map(pair =>
		pair === null ? 'no' : sshPaths(network, broken).reach(pair, new Set()),
	);
	return (['no', 'unknown'] as const).find(reach => all.includes(reach)) ?? 'yes';
}

const isAboutGuests = ({kind}: Effect): boolean => kind === 'guests-off' || kind === 'guests-moved';
