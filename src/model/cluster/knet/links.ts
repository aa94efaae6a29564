import {smallestUserBytes} from './sizes.ts';
import {
	BACKOFF_START,
	createKnetPeers,
	findLink,
	findKnetPeer,
	TICK_MS,
	type KnetConfig,
	type KnetLink,
	type KnetPeer,
	type KnetState,
	type KnetTurn,
} from './state.ts';

/** A link and whose it is. */
export type PeerLink = {readonly peer: KnetPeer; readonly link: KnetLink};

/** Three pongs came: data flows at once, in pieces as small as every link must carry, until the MTU is known (links.c:26). */
export function connectLink(state: KnetState, {peer, link}: PeerLink, turn: KnetTurn): void {
	link.connected = true;
	chooseLinks(state, peer);
	state.userBytesMax = smallestUserBytes(state.config.framing);
	state.probeAll ||= state.probe === null;
	abortDiscovery(state, turn.nowMs);
	scheduleLoop(state, turn.nowMs);
	turn.sink.linkChanged(peer.nodeid, link.number, true);
}

/** The peer has been silent for too long (threads_heartbeat.c:24); a repeated call changes nothing while it stays silent. */
export function disconnectLink(state: KnetState, {peer, link}: PeerLink, turn: KnetTurn): void {
	link.probedMs = -Infinity;
	link.pongs = 0;
	link.pongMs = NaN;
	link.backoff = BACKOFF_START;
	if (link.connected) {
		link.connected = false;
		chooseLinks(state, peer);
		abortDiscovery(state, turn.nowMs);
		scheduleLoop(state, turn.nowMs);
		turn.sink.linkChanged(peer.nodeid, link.number, false);
	}
}

/** corosync has reloaded: peers and links come and go, and those that stay keep their state under their new settings. */
export function reconfigureKnet(state: KnetState, config: KnetConfig, nowMs: number): void {
	state.peers = createKnetPeers(config).map(fresh => {
		const known = findKnetPeer(state, fresh.nodeid);
		const links = fresh.links.map(link => {
			const kept = known && findLink(known, link.number);
			return kept === undefined ? link : {...kept, priority: link.priority, timers: link.timers};
		});
		return {...(known ?? fresh), links};
	});
	state.config = config;
	for (const peer of state.peers) {
		chooseLinks(state, peer);
	}
	abortDiscovery(state, nowMs);
	scheduleLoop(state, nowMs);
	const ticks = Math.floor((nowMs - state.tickMs) / TICK_MS) + 1;
	state.nextTickMs = Math.min(state.nextTickMs, state.tickMs + ticks * TICK_MS);
}

/** Which links carry data to a peer, by the policy (host.c:612). */
export function chooseLinks(state: KnetState, peer: KnetPeer): void {
	const usable = peer.links.filter(link => link.connected && link.hasValidMtu);
	if (state.config.policy === 'passive') {
		const best = usable.reduce<KnetLink | null>(
			(chosen, link) => (chosen === null || link.priority > chosen.priority ? link : chosen),
			null,
		);
		peer.active = best === null ? [] : [best];
	} else {
		peer.active = usable;
	}
	if (usable.length === 0) {
		// A peer that comes back counts its messages afresh.
		peer.seen.fill(0);
		peer.fragments.clear();
	}
}

/** A discovery that is under way starts over with the thread's next look, whichever link it looks at (threads_common.c:65). */
function abortDiscovery(state: KnetState, nowMs: number): void {
	if (state.probe !== null) {
		state.probe = null;
		state.toProbe.length = 0;
		state.loopMs = nowMs;
		state.nextLoopMs = Infinity;
	}
}

/** Makes sure that the discovery thread looks at its next waking. */
function scheduleLoop(state: KnetState, nowMs: number): void {
	if (state.probe === null) {
		const ticks = Math.floor((nowMs - state.loopMs) / TICK_MS) + 1;
		state.nextLoopMs = Math.min(state.nextLoopMs, state.loopMs + ticks * TICK_MS);
	}
}
