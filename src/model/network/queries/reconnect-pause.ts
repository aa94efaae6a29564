/** How long tunnels may wait between two attempts to connect. */
import {overlayKindOf, reconnectMsMax} from '../../overlays/index.ts';
import type {Network} from '../network.types.ts';

/** tinc's pause grows by this with each failed attempt (net_socket.c, retry_outgoing). */
const PAUSE_STEP_MS = 5000;

/** Returns the longest pause that any of the design's tunnels can have reached after an outage of this length. */
export const reconnectPauseMs = (network: Network, outageMs: number): number =>
	Math.max(
		0,
		...network.overlays.map(overlay =>
			overlayKindOf(overlay).growingPauseMsMax === undefined
				? reconnectMsMax(network, overlay)
				: Math.sqrt(2 * PAUSE_STEP_MS * outageMs),
		),
	);
