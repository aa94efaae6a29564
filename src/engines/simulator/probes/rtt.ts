/** Measures round trips between every two ends of a path, as many at a time as the live lab asks. */
import {roundedToUs} from '../../../core/units.ts';
import {roundTripRounds} from '../../interface/probe-pairs.ts';
import type {Probe, ProbeResult, RttPair} from '../../interface/probe.types.ts';
import {quantised} from '../clock.ts';
import {type WireChain, wireChainOf, crossChain, delayOf} from '../net/way.ts';
import {after, type World} from '../world.ts';
import {echo} from './echo.ts';
import {canAnswer, probeEnds, type ProbeEnd} from './ends.ts';
import type {ProbeContext} from './probe.types.ts';

type RttProbe = Probe & {kind: 'rtt'};

type ProbedPair = {
	readonly from: ProbeEnd;
	readonly to: ProbeEnd;
	readonly rttsMs: number[];
	/** The path there and back, or `null` if its packets have to be simulated one by one. */
	round: WireChain | null;
	/** The state of the fabric that `round` was worked out for. */
	version: number;
};

const IP_UDP_HEADER_BYTES = 28;
const RTT_PAYLOAD_BYTES = 64;
const PACKET_BYTES = IP_UDP_HEADER_BYTES + RTT_PAYLOAD_BYTES;

/** A round trip that takes longer counts as lost. */
const TIMEOUT_MS = 1000;

/** The time span and the minimum size of a batch of independent round trips that are drawn at once. */
const BATCH_MS = 250;
const BATCH_MIN = 10;

export function probeSimulatedRtt(context: ProbeContext, probe: RttProbe): ProbeResult {
	const rounds = roundTripRounds(probeEnds(context.world, probe.path), probe.intervalMs);
	const pairs = rounds.flatMap(({pairs: together, intervalMs}) => {
		const asked = together.map(([from, to]): ProbedPair => ({
			from,
			to,
			rttsMs: [],
			round: null,
			version: -1,
		}));
		probeTogether(context, asked, {...probe, intervalMs});
		return asked.map(pairTrips => rttPair(pairTrips, probe.count));
	});
	return {kind: 'rtt', path: probe.path, pairs};
}

/** Probes all pairs at the same interval, with their probes spread evenly over it. */
function probeTogether(
	{world, pass}: ProbeContext,
	asked: readonly ProbedPair[],
	{count, intervalMs}: RttProbe,
): void {
	const runningPairs = asked.filter(({from}) => canAnswer(from));
	if (runningPairs.length === 0 || count === 0) {
		return;
	}
	for (const [place, pair] of runningPairs.entries()) {
		const {from, to, rttsMs} = pair;
		let sent = 0;
		const sendNext = (): void => {
			const batch = Math.min(
				count - sent - 1,
				Math.max(BATCH_MIN, Math.floor(BATCH_MS / intervalMs)),
			);
			if (batch > 0 && intervalMs < TIMEOUT_MS && drawBatch(world, pair, batch)) {
				sent += batch;
				after(world, batch * quantised(intervalMs), sendNext);
				return;
			}
			sent += 1;
			const answered = (rttMs: number): void => {
				rttsMs.push(rttMs);
			};
			echo(world, {from, to, packetBytes: PACKET_BYTES, answerBytes: PACKET_BYTES, answered});
			if (sent < count) {
				after(world, intervalMs, sendNext);
			}
		};
		if (place === 0) {
			sendNext();
		} else {
			after(world, (intervalMs * place) / runningPairs.length, sendNext);
		}
	}
	pass(quantised(intervalMs) * (count - 1));
	if (runningPairs.length > 1) {
		pass(quantised(intervalMs));
	}
	pass(TIMEOUT_MS, () => runningPairs.every(({rttsMs}) => rttsMs.length >= count));
}

/** Draws a batch of round trips at once. Returns `false` if the packets must be simulated one by one. */
function drawBatch(world: World, asked: ProbedPair, count: number): boolean {
	const {to, rttsMs} = asked;
	const version = world.fabric.version + world.fabric.settings;
	if (asked.version !== version) {
		asked.version = version;
		asked.round = roundOf(world, asked);
	}
	const {round} = asked;
	if (round === null || !canAnswer(to)) {
		return false;
	}
	const certainMs = round.wires.every(({quiet}) => quiet) ? crossChain(round, PACKET_BYTES) : null;
	for (let drawn = 0; drawn < count; drawn += 1) {
		const rttMs = certainMs ?? crossChain(round, PACKET_BYTES);
		if (!Number.isNaN(rttMs)) {
			rttsMs.push(rttMs);
		}
	}
	return true;
}

/** Returns the path there and back, or `null` if its round trips cannot be drawn. */
function roundOf({router, profile}: World, {from, to}: ProbedPair): WireChain | null {
	const there = wireChainOf(router.unicast(from.port.device, to.address), PACKET_BYTES);
	const back = there && wireChainOf(router.unicast(to.port.device, from.address), PACKET_BYTES);
	if (there === null || back === null || profile.shortcutRttMsMax < 0) {
		return null;
	}
	const round = {wires: [...there.wires, ...back.wires], gatesMs: there.gatesMs + back.gatesMs};
	return delayOf(round) < TIMEOUT_MS ? round : null;
}

function rttPair({from, to, rttsMs}: ProbedPair, sent: number): RttPair {
	const sorted = Float64Array.from(rttsMs).sort();
	const rank = (percent: number): number | null => {
		const value = sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)];
		return value === undefined ? null : roundedToUs(value);
	};
	return {
		from: from.device,
		to: to.device,
		sent,
		received: sorted.length,
		minMs: rank(0),
		p50Ms: rank(50),
		p95Ms: rank(95),
		p99Ms: rank(99),
		maxMs: rank(100),
	};
}
