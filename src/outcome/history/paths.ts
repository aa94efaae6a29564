/**
 * Follows what is left of the network through a run, and whether users get to each guest over it. Where the run sent real packets, those
 * decide. Otherwise the path is traced from where the guest ran, and from the server that held its gateway's address.
 */
import type {DeviceId} from '../../core/ids.ts';
import {keyJoiner} from '../../core/key-joiner.ts';
import {memoize} from '../../core/memoize.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import {lengthOf} from '../../engines/interface/spans.ts';
import {inTimeOrder, type Span} from '../../engines/interface/timeline.ts';
import {type GuestStay, listGuestStays} from '../../engines/readings/harm/memory.ts';
import {measuredReach, visitOf} from '../../engines/readings/harm/reach.ts';
import {directedRemoval, noticedRemoval} from '../../engines/readings/harm/remaining-network.ts';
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

/** A cable that fails in one direction is gone in `removal`, and keeps the other direction in `directed`. */
export type RemovalSpan = Span & {readonly removal: Removal; readonly directed: Removal};

export type CutOff = Span & {readonly loss: UsersLoss};

type Paths = {
	/** What had failed, from each fault to the next. */
	readonly removals: readonly RemovalSpan[];
	/** The times in which users would not have reached a guest on this server, each with its last cause. */
	readonly cutOffsOf: (guest: Guest, server: DeviceId) => readonly CutOff[];
};

type Place = {
	readonly guest: Guest;
	readonly server: DeviceId;
	readonly cutOffs: {fromMs: number; toMs: number; loss: UsersLoss}[];
};

export function followPaths({network, run, within}: Reading): Paths {
	const events = inTimeOrder(
		run.events.filter(event => event.atMs < within.toMs && changesPaths(event)),
	);
	const probes = ofKind(events, 'reach');
	const probed = new Set(probes.map(({service}) => service));
	const keyOf = (guest: Guest, server: DeviceId): string =>
		joinKey(server, probed.has(guest.name) ? guest.name : attachmentKey(guest));
	// No fault is to blame for a guest that nobody reached before it. Real packets outrank the design in that.
	const reached = new Set([
		...usedGuests(network).map(({name}) => name),
		...probes.flatMap(probe => (probe.reached && probe.atMs <= within.fromMs ? probe.service : [])),
	]);
	const places = new Map<string, Place>();
	for (const [guest, stays] of listGuestStays(network, run)) {
		for (const server of reached.has(guest.name) ? hostsOf(guest, stays) : []) {
			places.set(keyOf(guest, server), {guest, server, cutOffs: []});
		}
	}
	const situation = followSituation(network);
	const removals: RemovalSpan[] = [];
	for (const [index, event] of events.entries()) {
		const nextMs = events[index + 1]?.atMs ?? within.toMs;
		const now = situation.see(event);
		const during = {fromMs: Math.max(event.atMs, within.fromMs), toMs: nextMs};
		if (lengthOf(during) > 0) {
			removals.push({
				...during,
				removal: noticedRemoval(network, now),
				directed: directedRemoval(network, now),
			});
			places.forEach(place => extend(place, during, whyLostNow(network, place, now)));
		}
	}
	return {
		removals,
		cutOffsOf: (guest, server) =>
			reached.has(guest.name) ? (places.get(keyOf(guest, server))?.cutOffs ?? []) : [],
	};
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

function whyLostNow(network: Network, {guest, server}: Place, now: RunSituation): UsersLoss | null {
	const gotThrough = measuredReach({guest, server}, now);
	if (gotThrough === true && lastingTieAt(network, guest, server) === null) {
		return null;
	}
	const traced = whyUsersLose(network, visitOf(network, {guest, server}, now));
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

function extend({cutOffs}: Place, during: Span, loss: UsersLoss | null): void {
	const last = cutOffs.at(-1);
	// The guests of a server that is off do not run, whatever becomes of its path.
	if (loss === null || loss.cause.kind === 'server-down') {
		return;
	}
	if (last?.toMs === during.fromMs) {
		Object.assign(last, {toMs: during.toMs, loss});
	} else {
		cutOffs.push({...during, loss});
	}
}
