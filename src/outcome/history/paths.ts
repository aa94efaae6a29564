/**
 * Follows what is left of the network through a run, and whether users get to each guest over it. Where the run sent real packets, those
 * decide. Otherwise the path is traced from where the guest ran, and from the server that held its gateway's address.
 */
import type {DeviceId} from '../../core/ids.ts';
import {keyJoiner} from '../../core/key-joiner.ts';
import {memoize} from '../../core/memoize.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import {lengthOf, clip} from '../../engines/interface/spans.ts';
import {inTimeOrder, type Span} from '../../engines/interface/timeline.ts';
import {measuredReach, visitOf, type RunningGuest} from '../../engines/readings/reach.ts';
import {directedRemoval, noticedRemoval} from '../../engines/readings/remaining-network.ts';
import {followSituation, type RunSituation} from '../../engines/readings/situation.ts';
import type {Network} from '../../model/network/network.types.ts';
import {lastingTieAt} from '../../model/network/queries/guest-address.ts';
import type {Removal} from '../../model/network/queries/removal.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {usedGuests, type UsersLoss, whyUsersLose} from '../forecast/users.ts';
import type {Reading} from './reading.ts';
import {effectiveCable} from '../../engines/interface/effective.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';
import {ofKind} from '../../core/of-kind.ts';
import {devicesJoinedBy} from '../../model/network/queries/cable-ends.ts';
import {type GuestStay, listGuestStays} from './places.ts';

/** A cable that fails in one direction is gone in `removal`, and keeps the other direction in `directed`. */
export type RemovalSpan = Span & {readonly removal: Removal; readonly directed: Removal};

/** What was found about a guest's users for a time. */
type Timed<Found> = Span & {readonly found: Found};

export type CutOff = Timed<UsersLoss>;

type Paths = {
	/** What had failed, from each fault to the next. */
	readonly removals: readonly RemovalSpan[];
	/** The times in which users would not have reached a guest on this server, each with its last cause. */
	readonly cutOffsOf: (guest: Guest, server: DeviceId) => readonly CutOff[];
};

/** Says what is the matter with the way from users to a guest now, or returns `null`. */
type Ask<Found> = (network: Network, place: RunningGuest, now: RunSituation) => Found | null;

export function followPaths(reading: Reading): Paths {
	const {network} = reading;
	const reached = listReachedGuests(reading);
	const guests = network.workload.services.filter(({name}) => reached.has(name));
	const removals: RemovalSpan[] = [];
	const cutOffsOf = followPlaces(reading, guests, {
		ask: whyLostNow,
		onChange: (during, now) =>
			removals.push({
				...during,
				removal: noticedRemoval(network, now),
				directed: directedRemoval(network, now),
			}),
	});
	return {
		removals,
		cutOffsOf: (guest, server) => (reached.has(guest.name) ? cutOffsOf(guest, server) : []),
	};
}

/** No fault is to blame for a guest that nobody reached before it. Real packets outrank the design in that. */
export const listReachedGuests = ({network, run, within}: Reading): ReadonlySet<string> =>
	new Set([
		...usedGuests(network).map(({name}) => name),
		...ofKind(run.events, 'reach').flatMap(({reached, atMs, service}) =>
			reached && atMs <= within.fromMs ? service : [],
		),
	]);

/** Asks about these guests after each change of the paths. Returns what was found of each while it ran, on whichever server. */
export function followGuests<Found>(reading: Reading, guests: readonly Guest[], ask: Ask<Found>) {
	const foundAt = followPlaces(reading, guests, {ask});
	const stays = listGuestStays(reading.network, reading.run);
	return (guest: Guest): readonly Timed<Found>[] =>
		(stays.get(guest) ?? []).flatMap(stay =>
			foundAt(guest, stay.host).flatMap(({found, ...span}) =>
				clip([span], stay).map(part => ({...part, found})),
			),
		);
}

type Follower<Found> = {
	readonly ask: Ask<Found>;
	readonly onChange?: (during: Span, now: RunSituation) => unknown;
};

function followPlaces<Found>(
	{network, run, within}: Reading,
	guests: readonly Guest[],
	{ask, onChange}: Follower<Found>,
) {
	const events = inTimeOrder(
		run.events.filter(event => event.atMs < within.toMs && changesPaths(event)),
	);
	const probed = new Set(ofKind(events, 'reach').map(({service}) => service));
	const keyOf = (guest: Guest, server: DeviceId): string =>
		joinKey(server, probed.has(guest.name) ? guest.name : attachmentKey(guest));
	const stays = listGuestStays(network, run);
	const places = new Map<string, RunningGuest & {readonly spans: Timed<Found>[]}>();
	for (const guest of guests) {
		for (const server of hostsOf(guest, stays.get(guest) ?? [])) {
			places.set(keyOf(guest, server), {guest, server, spans: []});
		}
	}
	const situation = followSituation(network);
	for (const [index, event] of events.entries()) {
		const nextMs = events[index + 1]?.atMs ?? within.toMs;
		const now = situation.see(event);
		const during = {fromMs: Math.max(event.atMs, within.fromMs), toMs: nextMs};
		if (lengthOf(during) > 0) {
			onChange?.(during, now);
			places.forEach(({guest, server, spans}) =>
				extend(spans, during, ask(network, {guest, server}, now)),
			);
		}
	}
	return (guest: Guest, server: DeviceId): readonly Timed<Found>[] =>
		places.get(keyOf(guest, server))?.spans ?? [];
}

const changesPaths = (event: HistoryEvent): boolean =>
	event.kind === 'holder'
		? event.of.startsWith('address:')
		: ['scenario', 'fault', 'device', 'reach', 'bond-port', 'bridge-port'].includes(event.kind);

const joinKey = keyJoiner(' ');

/** Guests with the same home and the same users are reached the same way, so one of them stands for all. */
const attachmentKey = memoize(({server, users, machine}: Guest) =>
	JSON.stringify([server, users, machine]),
);

const hostsOf = ({server}: Guest, stays: readonly GuestStay[]) =>
	new Set([server, ...stays.map(({host}) => host)]);

export function whyLostNow(
	network: Network,
	{guest, server}: RunningGuest,
	now: RunSituation,
): UsersLoss | null {
	const gotThrough = measuredReach({guest, server}, now);
	if (gotThrough === true && lastingTieAt(network, guest, server) === null) {
		return null;
	}
	const traced = whyUsersLose(network, visitOf(network, {guest, server}, now));
	// The guests of a server that is off do not run, whatever becomes of its path.
	if (traced?.cause.kind === 'server-down') {
		return null;
	}
	if (traced !== null && isLinkUp(network, {server, now}, traced.cause)) {
		return {...traced, cause: {kind: 'no-answer'}};
	}
	return traced ?? (gotThrough === false ? {cause: {kind: 'no-answer'}} : null);
}

/** Paths are traced without the cables that pass no frames, but those of a hung switch keep their link. */
const isLinkUp = (
	network: Network,
	{server, now}: {readonly server: DeviceId; readonly now: RunSituation},
	{kind}: UsersLoss['cause'],
): boolean =>
	(kind === 'no-link' || kind === 'no-switch') &&
	[...noticedRemoval(network, now).cables].some(
		id =>
			devicesJoinedBy(network, id).includes(server) &&
			effectiveCable(network, cableOf(network, id), now.broken.effects).carrier,
	);

function extend<Found>(spans: Timed<Found>[], during: Span, found: Found | null): void {
	if (found !== null) {
		const before = spans.at(-1)?.toMs === during.fromMs ? spans.pop() : undefined;
		spans.push({fromMs: (before ?? during).fromMs, toMs: during.toMs, found});
	}
}
