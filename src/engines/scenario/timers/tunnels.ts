/**
 * The timers of tunnels. A keepalive that runs out on a dead path changes nothing that the cluster sees, and is not waited
 * for. What counts is a tunnel that could work and does not yet, or that still works in one direction and soon will not.
 */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, Overlay, Tunnel} from '../../../model/network/network.types.ts';
import {underlayQuestion} from '../../../model/network/queries/nat.ts';
import {tunnelName} from '../../../model/network/queries/removal.ts';
import {stillReaches} from '../../../model/network/queries/still-reaches.ts';
import {overlayMemberOf} from '../../../model/overlays/_common.ts';
import {overlayKindOf, reconnectMsMax} from '../../../model/overlays/index.ts';
import {droppedAddresses, effectiveDaemon, partedPeers} from '../../interface/effective.ts';
import {type Damage, effectsOf, removalByDamage} from './damage.ts';
import type {Circumstances, Countdown, Timer} from './timer.types.ts';

/** The longest that one attempt to connect takes (OpenVPN's `hand-window`). */
const ATTEMPT_MS = 60_000;

export const tunnelTimer: Timer = network => {
	const timed = network.overlays.filter(overlay => sessionMs(overlay) > 0);
	if (timed.length === 0) {
		return null;
	}
	return now =>
		timed.flatMap(overlay =>
			overlay.tunnels.flatMap(tunnel => countdownsOf({network, overlay, tunnel}, now)),
		);
};

/** How long a session outlives its path. It is 0 for a tunnel without state. */
const sessionMs = (overlay: Overlay): number =>
	overlayKindOf(overlay).silentSessions?.lifeMs ?? overlay.recovery.peerLossNoticedMsMax;

const pauseMsMax = (network: Network, overlay: Overlay): number =>
	overlayKindOf(overlay).growingPauseMsMax ?? reconnectMsMax(network, overlay);

type Place = {readonly network: Network; readonly overlay: Overlay; readonly tunnel: Tunnel};

function countdownsOf(place: Place, {damage, tunnels: reports, nowMs}: Circumstances): Countdown[] {
	const {network, overlay, tunnel} = place;
	const name = tunnelName(overlay.id, tunnel);
	const downSinceMs = reports.downSinceMs(overlay.id, tunnel);
	// WireGuard reports nothing, so it may be between two handshakes whenever its path is back.
	const {silentSessions} = overlayKindOf(overlay);
	const isMute = silentSessions !== undefined;
	// Of all that a tunnel carries, only the adverts of a virtual IP need no answer.
	const mayUseOneWay =
		network.workload.addresses.length > 0 && removalByDamage(damage).oneWayCuts.size > 0;
	// The paths are searched only where the answer can start a timer.
	const directions =
		downSinceMs !== null || isMute || mayUseOneWay ? openDirections(place, damage) : 0;
	if (directions === 1 && mayUseOneWay) {
		return [[`${name} passes one way`, sessionMs(overlay)]];
	}
	if (directions === 2 && isMute) {
		return [[`${name} has a path`, silentSessions.handshakeMs]];
	}
	if (directions === 2 && downSinceMs !== null) {
		// The pause between attempts grows with each failure, so it is never longer than the outage so far.
		const pauseMs = Math.min(nowMs - downSinceMs, pauseMsMax(network, overlay));
		return [[`${name} can reconnect`, sessionMs(overlay) + pauseMs + ATTEMPT_MS]];
	}
	return [];
}

/** Returns in how many directions the tunnel's own packets get through. */
function openDirections({network, overlay, tunnel: {a, b}}: Place, damage: Damage): number {
	const effects = effectsOf(damage);
	const runs = (device: DeviceId): boolean =>
		!damage.idle.has(device) &&
		effectiveDaemon({device, daemon: `overlay:${overlay.id}`}, effects) === 'running';
	if (!runs(a) || !runs(b) || partedPeers(a, effects).includes(b)) {
		return 0;
	}
	const reaches = reachIn(network)(damage);
	const isOpen = (from: DeviceId, to: DeviceId): boolean =>
		!droppedAddresses(network, from, effects).includes(
			overlayMemberOf(overlay, to).underlayAddress,
		) && reaches(underlayQuestion(network, overlay, {from, to}));
	return Number(isOpen(a, b)) + Number(isOpen(b, a));
}

const reachIn = memoize((network: Network) =>
	memoize((damage: Damage) => stillReaches(network, removalByDamage(damage))),
);
