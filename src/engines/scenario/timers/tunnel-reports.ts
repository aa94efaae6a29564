/** What the two ends of each tunnel have reported of it. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Tunnel} from '../../../model/network/network.types.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';

export type TunnelReports = {
	/** Returns since when a tunnel has been down at one end or both. It is `null` if the tunnel is up, or has never been. */
	readonly downSinceMs: (overlay: string, tunnel: Tunnel) => number | null;
	readonly see: (event: HistoryEvent & {readonly kind: 'tunnel'}) => void;
};

export function followTunnelReports(): TunnelReports {
	const up = new Set<string>();
	const lostAtMs = new Map<string, number>();
	const endKey = (overlay: string, node: DeviceId, peer: DeviceId): string =>
		`${overlay} ${node} ${peer}`;
	return {
		downSinceMs: (overlay, {a, b}) => lostAtMs.get(endKey(overlay, a, b)) ?? null,
		see: ({overlay, node, peer, state, atMs}) => {
			const ends = [endKey(overlay, node, peer), endKey(overlay, peer, node)] as const;
			const wasUp = ends.every(end => up.has(end));
			up[state === 'up' ? 'add' : 'delete'](ends[0]);
			if (ends.every(end => up.has(end))) {
				ends.forEach(end => lostAtMs.delete(end));
			} else if (wasUp) {
				ends.forEach(end => lostAtMs.set(end, atMs));
			}
		},
	};
}
