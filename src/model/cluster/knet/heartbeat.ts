import {connectLink, disconnectLink, type PeerLink} from './links.ts';
import {pingPacketBytes} from './sizes.ts';
import {
	BACKOFF_TICKS,
	findLink,
	findKnetPeer,
	LATENCY_FACTOR,
	TICK_MS,
	type KnetLink,
	type KnetState,
	type KnetTurn,
} from './state.ts';

/** Runs one tick of the heartbeat thread (threads_heartbeat.c:205). Ticks with nothing to do are skipped. */
export function tickHeartbeat(state: KnetState, turn: KnetTurn): void {
	state.tickNumber += Math.round((state.nextTickMs - state.tickMs) / TICK_MS);
	state.tickMs = state.nextTickMs;
	if (state.tickNumber % BACKOFF_TICKS === 0) {
		adjustTimeouts(state);
	}
	for (const peer of state.peers) {
		for (const link of peer.links) {
			if (turn.nowMs - link.pongMs >= link.silenceMs) {
				disconnectLink(state, {peer, link}, turn);
			}
			if (turn.nowMs - link.pingedMs >= link.timers.pingIntervalMs) {
				sendPing(state, {peer, link}, turn);
			}
		}
	}
	state.nextTickMs = nextUsefulTickMs(state);
}

/** Answers a peer's ping; needs no state, so it works as long as the process runs. */
export function answerPing(
	state: KnetState,
	ping: {readonly from: number; readonly link: number; readonly sentMs: number},
	turn: KnetTurn,
): void {
	const {config} = state;
	turn.sink.transmit(
		{kind: 'pong', from: config.nodeid, link: ping.link, sentMs: ping.sentMs},
		{to: ping.from, link: ping.link, packetBytes: pingPacketBytes(config.framing)},
	);
}

/** Handles a pong, as in threads_rx.c:699-740. */
export function receivePong(
	state: KnetState,
	pong: {readonly from: number; readonly link: number; readonly sentMs: number},
	turn: KnetTurn,
): void {
	const peer = findKnetPeer(state, pong.from);
	const link = peer === undefined ? undefined : findLink(peer, pong.link);
	if (peer === undefined || link === undefined) {
		return;
	}
	link.pongMs = turn.nowMs;
	const rttMs = turn.nowMs - pong.sentMs;
	if (rttMs > link.timers.pingTimeoutMs) {
		return;
	}
	averageLatency(state, link, Math.trunc(rttMs * 1000));
	if (!link.connected && link.latencyUs < link.silenceMs * 1000) {
		if (link.pongs >= link.timers.pongCount) {
			connectLink(state, {peer, link}, turn);
		} else {
			link.pongs += 1;
		}
	}
}

/** Adds the round trip of the link's latest pong to its mean. */
function averageLatency(state: KnetState, link: KnetLink, rttUs: number): void {
	link.latencySamples = Math.min(link.latencySamples + 1, link.timers.latencySamplesMax);
	const {latencySamples: samples, latencyUs: before} = link;
	link.latencyUs = Math.trunc((before * (samples - 1) + rttUs) / samples);
	if (link.latencyUs !== before && !state.latencyMoved) {
		state.latencyMoved = true;
		state.nextTickMs = Math.min(state.nextTickMs, nextAdjustmentMs(state, link.pongMs));
	}
}

function sendPing(state: KnetState, {peer, link}: PeerLink, {nowMs, sink}: KnetTurn): void {
	const {config} = state;
	link.pingedMs = nowMs;
	// If the answer is certain, the pong is recorded at once and no packet is sent. NaN, for an uncertain one, fails the comparison.
	const rttMs = link.connected ? (sink.certainRttMs?.(peer.nodeid, link.number) ?? NaN) : NaN;
	if (rttMs <= link.timers.pingTimeoutMs) {
		link.pongMs = nowMs + rttMs;
		averageLatency(state, link, Math.trunc(rttMs * 1000));
		return;
	}
	sink.transmit(
		{kind: 'ping', from: config.nodeid, link: link.number, sentMs: nowMs},
		{to: peer.nodeid, link: link.number, packetBytes: pingPacketBytes(config.framing)},
	);
}

/** Reduces each link's backoff and recalculates its timeout, about once a second (threads_heartbeat.c:170). */
function adjustTimeouts(state: KnetState): void {
	state.latencyMoved = false;
	for (const peer of state.peers) {
		for (const link of peer.links) {
			link.backoff = Math.max(1, link.backoff - 1);
			link.silenceMs =
				link.timers.pingTimeoutMs * link.backoff + (link.latencyUs * LATENCY_FACTOR) / 1000;
		}
	}
}

/** Returns the time of the next adjustment of the timeouts, allowing for skipped ticks. */
function nextAdjustmentMs(state: KnetState, nowMs: number): number {
	const passed = Math.floor((nowMs - state.tickMs) / TICK_MS);
	const missing = BACKOFF_TICKS - ((state.tickNumber + passed) % BACKOFF_TICKS);
	return state.tickMs + (passed + missing) * TICK_MS;
}

/** Returns the first tick at which a ping is due, a link may time out, or a timeout changes. */
function nextUsefulTickMs(state: KnetState): number {
	let dueMs = Infinity;
	let adjusts = state.latencyMoved;
	for (const peer of state.peers) {
		for (const link of peer.links) {
			adjusts ||= link.backoff > 1;
			dueMs = Math.min(dueMs, link.pingedMs + link.timers.pingIntervalMs);
			const silentMs = link.pongMs + link.silenceMs;
			dueMs = silentMs < dueMs ? silentMs : dueMs;
		}
	}
	const ticks = Math.max(1, Math.ceil((dueMs - state.tickMs) / TICK_MS));
	const usefulMs = state.tickMs + ticks * TICK_MS;
	return adjusts ? Math.min(usefulMs, nextAdjustmentMs(state, state.tickMs)) : usefulMs;
}
