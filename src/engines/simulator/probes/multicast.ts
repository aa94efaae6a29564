/** Every end of a path sends to a multicast group, and counts what it receives from the others. */
import {orderedPairs} from '../../interface/probe-pairs.ts';
import type {Probe, ProbeResult} from '../../interface/probe.types.ts';
import {launch, type Packet} from '../net/frames.ts';
import {isFlawless} from '../net/way.ts';
import type {World} from '../world.ts';
import {canAnswer, probeEnds, type ProbeEnd} from './ends.ts';
import type {ProbeContext} from './probe.types.ts';

const PACKETS = 200;
const INTERVAL_MS = 10;
const PACKET_BYTES = 108;

/** On a flawless path one packet stands for so many. */
const BATCH = 25;

/** What one listener has received of one sender's packets. */
type Heard = {readonly to: ProbeEnd; firstSeq: number; lastSeq: number; received: number};

type Sender = {
	readonly from: ProbeEnd;
	/** By the listener's place in the fabric. */
	readonly heard: ReadonlyMap<number, Heard>;
	nextSeq: number;
};

export function probeSimulatedMulticast(
	{world, pass}: ProbeContext,
	{path}: Probe & {kind: 'multicast'},
): ProbeResult {
	const ends = probeEnds(world, path);
	const senders = ends.map((from): Sender => ({
		from,
		heard: new Map(
			ends.map(to => [to.port.device.index, {to, firstSeq: PACKETS, lastSeq: 0, received: 0}]),
		),
		nextSeq: 0,
	}));
	for (let seq = 0; seq < PACKETS; seq += 1) {
		for (const sender of senders.filter(({nextSeq}) => nextSeq === seq)) {
			sender.nextSeq += sendNext(world, sender);
		}
		pass(INTERVAL_MS);
	}
	return {
		kind: 'multicast',
		path,
		pairs: orderedPairs(senders).map(([{from, heard}, {from: to}]) => {
			const {firstSeq = 0, lastSeq = 0, received = 0} = heard.get(to.port.device.index) ?? {};
			const sent = received === 0 ? 0 : lastSeq - firstSeq + 1;
			return {from: from.device, to: to.device, heard: received > 0, sent, received};
		}),
	};
}

/** Sends the next packet, and returns how many packets it stands for. */
function sendNext(
	{router, queue, nowMs, profile}: World,
	{from, heard, nextSeq: seq}: Sender,
): number {
	const route = canAnswer(from) ? router.multicast(from.port) : null;
	if (route === null) {
		return 1;
	}
	const count = seq % BATCH === 0 && isFlawless(route, profile.shortcutRttMsMax / 2) ? BATCH : 1;
	const packet: Packet<null> = {
		sender: 'the probes',
		packetBytes: PACKET_BYTES,
		multicast: true,
		body: null,
		arrive: device => {
			const listener = heard.get(device);
			if (listener !== undefined && canAnswer(listener.to)) {
				listener.firstSeq = Math.min(listener.firstSeq, seq);
				listener.lastSeq = Math.max(listener.lastSeq, seq + count - 1);
				listener.received += count;
			}
		},
	};
	launch(queue, packet, {route, startMs: nowMs});
	return count;
}
