/** Reads what a run did to each guest: when it stopped, hung or ran twice, and when its users did not reach it. */
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import {isQuorate} from '../../engines/interface/beliefs.ts';
import {clip, complement, mergeSpans, overlapsSpan} from '../../engines/interface/spans.ts';
import {runTimeline, type Span} from '../../engines/interface/timeline.ts';
import {downtimeOf, type GuestInRun, hasStoppedIn, stopsOf, twiceIn} from './spans/away.ts';
import {listLostWrites, type LostWrites} from './lost-writes.ts';
import {addressMoveMs} from '../../engines/readings/reach.ts';
import {listReadOnlySpans} from './spans/read-only.ts';
import type {Network} from '../../model/network/network.types.ts';
import {fenceAgentOf} from '../../model/network/queries/fencing.ts';
import {lastingTieAt} from '../../model/network/queries/guest-address.ts';
import {guestNamed, restartedGuests} from '../../model/network/queries/moved-guests.ts';
import {timeMs} from '../../model/network/times.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {lacksPathToDisk} from '../../model/workload/storage-gaps.ts';
import {rootOf} from '../causes.ts';
import {disruptionsOf, idsOf, isLasting, toDataLost, spanOf} from '../disruptions.ts';
import {hasOnlyLocalDisk, whyStoppedWithNode} from '../forecast/guests.ts';
import {unreachable} from '../forecast/users.ts';
import type {Disruption} from '../outcome.types.ts';
import type {CutOff} from './paths.ts';
import {endsInResetLoop, outagesIn, type Reading, timesOf} from './reading.ts';
import {latestEndMs} from './slowest-timing.ts';
import type {Cause} from '../cause.types.ts';
import {type GuestStay, listGuestStays} from './places.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import {heldSpans, tellsHolders} from '../../engines/interface/guest-spans.ts';

type Known = {
	readonly nodes: readonly Disruption[];
	readonly cutOffsOf: (guest: Guest, server: DeviceId) => readonly CutOff[];
};

type GuestReading = Reading &
	Known & {readonly downtime: GuestInRun; readonly stays: readonly GuestStay[]};

export function readGuests(reading: Reading, {nodes, cutOffsOf}: Known): readonly Disruption[] {
	const {network, run, within} = reading;
	const downtimes = new Map(downtimeOf(network, run).guests.map(entry => [entry.guest, entry]));
	const all = [...listGuestStays(network, run)].flatMap(([guest, stays]) => {
		const downtime = downtimes.get(guest);
		// No fault is to blame for a guest whose node has no path to its disk in the first place.
		if (lacksPathToDisk(network, guest, guest.server)) {
			return [];
		}
		// The keys are written out, because spreading them for each guest of each run takes a thirtieth of a large proof's time.
		return downtime === undefined
			? readUnwatched({network, run, within, nodes, cutOffsOf}, guest)
			: readGuest({network, run, within, nodes, cutOffsOf, downtime, stays});
	});
	return withMovable(network, all);
}

/** A guest runs twice if the HA manager has started it on two nodes, or if two hold its lease. */
export function readGuestsTwice(reading: Reading): readonly Disruption[] {
	const {network, run, within} = reading;
	return (['service', 'lease'] as const)
		.filter(heldAs => tellsHolders(run, heldAs))
		.flatMap(heldAs =>
			network.workload.services.flatMap(({name}) =>
				twiceIn(heldSpans(run, heldAs, name), HARM_MS.guestTwice).flatMap(({nodes, ...twice}) =>
					clip([twice], within).map((span): Disruption => ({
						subject: 'guest',
						ids: [name],
						state: 'runs-twice',
						...timesOf(reading, span),
						cause: {kind: 'runs-twice', holders: nodes, heldAs},
					})),
				),
			),
		);
}

/** A lab without an HA manager still shows whether users reach a guest that nothing would have moved. */
const readUnwatched = (reading: Reading & Known, guest: Guest): readonly Disruption[] =>
	disruptionsOf(reading.nodes, 'nodes', guest.server).length > 0
		? []
		: reading.cutOffsOf(guest, guest.server).map(cutOff => toUnreachable(reading, guest, cutOff));

const toUnreachable = (reading: Reading, guest: Guest, {found, ...span}: CutOff): Disruption => ({
	...unreachable(guest, found),
	...timesOf(reading, span, {latestMs: latestEndMs(reading, span, {guest: guest.name})}),
});

function readGuest(reading: GuestReading): readonly Disruption[] {
	const {network, run, downtime, stays, cutOffsOf} = reading;
	const {name, guest, away, hung} = downtime;
	const readOnly = outagesIn(reading, listReadOnlySpans(network, run).get(name) ?? []);
	// Most guests notice nothing of a run.
	if (
		away.length + hung.length + readOnly.length === 0 &&
		stays.every(({host}) => cutOffsOf(guest, host).length === 0)
	) {
		return [];
	}
	const stops = outagesIn(reading, withRefusedStarts(reading));
	const whileRunning = (span: Span) => outagesIn(reading, complement(stops, span));
	const cutOffs = stays.flatMap(stay =>
		cutOffsOf(guest, stay.host).flatMap(({found, ...cutOff}) =>
			clip([cutOff], stay)
				.flatMap(whileRunning)
				.map(span => ({...span, found})),
		),
	);
	const hangs = hung.flatMap(whileRunning).flatMap(span => complement(readOnly, span));
	const outages = mergeSpans([...stops, ...hangs, ...cutOffs]);
	const own = {subject: 'guest', ids: [name]} as const;
	const cause = {kind: 'no-disk-path', store: guest.storage} as const;
	return [
		...stops.flatMap(stop => readStop(reading, stop, outages)),
		...readOnly.map(
			span => ({...own, state: 'read-only', ...timesOf(reading, span), cause}) as const,
		),
		...hangs.map(span => {
			const latestMs = latestEndMs(reading, span, {store: guest.storage});
			const times = timesOf(reading, span, {latestMs});
			return {subject: 'guest', ids: [name], state: 'paused', ...times, cause} as const;
		}),
		...cutOffs.map(cutOff => toUnreachable(reading, guest, cutOff)),
	];
}

/** A store shows within this time that it refuses a guest, as DRBD does on an outdated copy. */
const REFUSAL_MS = 1000;

/** A guest that starts without its disk has not restarted, so its stop lasts until the disk answers. A new fault makes a new outage. */
function withRefusedStarts({network, run, downtime}: GuestReading): readonly Span[] {
	const {faults} = runTimeline(network, run);
	const refused = downtime.hung.flatMap(({fromMs, toMs}) =>
		downtime.failovers
			.filter(failover => failover.toMs <= fromMs && fromMs < failover.toMs + REFUSAL_MS)
			.filter(
				({toMs: startMs}) =>
					!faults.some(fault => startMs <= fault.fromMs && fault.fromMs <= fromMs),
			)
			.map(failover => ({fromMs: failover.toMs, toMs})),
	);
	return mergeSpans([...stopsOf(downtime), ...refused]);
}

function readStop(reading: GuestReading, stop: Span, outages: readonly Span[]): Disruption[] {
	const {name, guest} = reading.downtime;
	const own = {subject: 'guest', ids: [name]} as const;
	const node = reading.stays.findLast(({fromMs}) => fromMs < stop.fromMs)?.host ?? guest.server;
	if (!hasStoppedIn(reading.downtime, stop)) {
		return [
			{...own, state: 'paused', ...timesOf(reading, stop), cause: {kind: 'node-frozen', node}},
		];
	}
	const endless = whyNeverBack(reading, stop, node);
	if (endless !== null) {
		const times = timesOf(reading, {...stop, toMs: Infinity});
		return [{...own, state: 'down', ...times, cause: endless}];
	}
	const {fromMs} = outages.findLast(outage => outage.fromMs <= stop.fromMs) ?? stop;
	const latestMs = latestEndMs(reading, {fromMs, toMs: stop.toMs}, {guest: name});
	return readRestart(reading, stop, {node, latestMs});
}

/** The guest is down until it has booted, and then unreachable for as long as its address takes to follow. */
function readRestart(
	reading: GuestReading,
	stop: Span,
	{node, latestMs}: {readonly node: DeviceId; readonly latestMs: number},
): Disruption[] {
	const {network, run, downtime, stays} = reading;
	const {name, guest} = downtime;
	const addedMs = timeMs(network, 'guest-boot');
	const server = stays.find(({toMs}) => toMs > stop.toMs)?.host ?? node;
	const lost = lostWritesByGuest(listLostWrites(network, run))
		.get(name)
		?.find(({failover}) => overlapsSpan([failover], stop));
	const restart = {
		subject: 'guest',
		ids: [name],
		state: 'down',
		...timesOf(reading, stop, {addedMs, latestMs}),
		cause: whyStopped(reading, stop, {node, kind: 'node-lost'}) ?? {kind: 'restarted'},
		restartsOn: server,
		...toDataLost(lost?.lostMs ?? 0),
	} as const;
	const movesMs = lastingTieAt(network, guest, server)
		? 0
		: addressMoveMs(network, {guest, server});
	const wait = timesOf(reading, stop, {addedMs: addedMs + movesMs, latestMs});
	const moves = {...restart, ...wait, fromMs: restart.toMs ?? 0} as const;
	return movesMs === 0
		? [restart]
		: [restart, {...moves, state: 'unreachable', cause: {kind: 'address-moves'}}];
}

const lostWritesByGuest = memoize((losses: readonly LostWrites[]) =>
	groupBy(losses, ({name}) => name),
);

/** Returns `null` if the guest is back for good after this stop. */
function whyNeverBack(reading: GuestReading, stop: Span, node: DeviceId): Cause | null {
	const {network, within, downtime} = reading;
	const {guest, away} = downtime;
	if (!restartedGuests(network).includes(guest)) {
		return whyNeverBackWithoutHa(reading, stop, node);
	}
	const isOpen = stop.toMs >= within.toMs;
	if (
		endsInResetLoop(reading) &&
		clip(away, within).length > 1 &&
		within.toMs <= repairOf(reading)
	) {
		return {kind: 'reset-with-node', node};
	}
	return isOpen ? {kind: isNeverFenced(reading, node) ? 'unfenced' : 'not-started'} : null;
}

function whyNeverBackWithoutHa(reading: GuestReading, stop: Span, node: DeviceId): Cause | null {
	const {network, run, within, downtime} = reading;
	const {guest, isLeased} = downtime;
	const kind = hasOnlyLocalDisk(guest) ? 'local-disk' : 'no-ha';
	const withNode = whyStopped(reading, stop, {node, kind});
	const isOpen = stop.toMs >= within.toMs;
	// Both engines start a guest again that sanlock has killed, but neither sanlock nor libvirt does.
	if (isLeased === true && withNode === null) {
		const {faults} = runTimeline(network, run);
		return isOpen || faults.some(({toMs}) => stop.fromMs < toMs && toMs <= stop.toMs)
			? {kind: 'lease-lost', store: guest.storage}
			: {kind: 'lease-expires'};
	}
	return isOpen ? (withNode ?? {kind: 'not-started'}) : null;
}

const repairOf = ({network, run}: Reading): number => runTimeline(network, run).repairMs;

/** Returns `null` if the guest's node has kept running. */
function whyStopped(
	reading: GuestReading,
	stop: Span,
	{node, kind}: {readonly node: DeviceId; readonly kind: 'node-lost' | 'local-disk' | 'no-ha'},
): Cause | null {
	const {nodes} = reading;
	const end = disruptionsOf(nodes, 'nodes', node).find(
		entry => entry.state !== 'without-quorum' && overlapsSpan([spanOf(entry)], stop),
	);
	return end === undefined
		? null
		: whyStoppedWithNode(kind, node, {
				isReset: end.state === 'reset',
				count: countResetNodes(nodes),
				hasQuorum: listQuorateAtEnd(reading).length > 0,
			});
}

const countResetNodes = memoize(
	(nodes: readonly Disruption[]) => idsOf(nodes.filter(({state}) => state === 'reset')).length,
);

function listQuorateAtEnd({network, run, within}: Reading): readonly DeviceId[] {
	return runTimeline(network, run).nodes.flatMap(({node, spans}) =>
		isQuorate(spans.findLast(({fromMs}) => fromMs < within.toMs)) ? node : [],
	);
}

/** Whether the nodes with quorum have lost this one, and its fence was not confirmed. */
function isNeverFenced(reading: Reading, node: DeviceId): boolean {
	const {network, run, within} = reading;
	const quorate = fenceAgentOf(network.cluster) === null ? [] : listQuorateAtEnd(reading);
	return (
		quorate.length > 0 &&
		!quorate.includes(node) &&
		!run.events.some(
			event =>
				event.kind === 'fence' &&
				event.state === 'acknowledged' &&
				event.node === node &&
				event.atMs <= within.toMs,
		)
	);
}

/** If only one node has lost its storage, its guests can be started by hand on another. Where no node has it, the store's own cause replaces this. */
function withMovable(network: Network, disruptions: readonly Disruption[]): readonly Disruption[] {
	const stranded = disruptions.filter(
		entry => isLasting(entry) && rootOf(entry.cause) === 'storage-path',
	);
	const hosts = new Set(idsOf(stranded).map(name => guestNamed(network, name)?.server));
	return hosts.size === 1
		? disruptions.map(entry =>
				stranded.includes(entry) ? {...entry, cause: {...entry.cause, canMove: true}} : entry,
			)
		: disruptions;
}
