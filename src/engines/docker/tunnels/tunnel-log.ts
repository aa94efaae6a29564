/** What a tunnel daemon's log says about its tunnels, as its kind reads it: each change once. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Overlay} from '../../../model/network/network.types.ts';
import {overlayKindOf} from '../../../model/overlays/index.ts';

export type TunnelChange = {readonly peer: DeviceId; readonly state: 'up' | 'down'};

export type TunnelLogReader = {
	readonly read: (line: string) => readonly TunnelChange[];
	/** The daemon is gone, and with it every tunnel that was up. */
	readonly end: () => readonly TunnelChange[];
};

/** A reader for the daemon of `device`; it gives only changes. */
export function tunnelLogReader(
	overlay: Pick<Overlay, 'kind' | 'members' | 'tunnels'>,
	device: DeviceId,
): TunnelLogReader {
	const {log} = overlayKindOf(overlay);
	const peers = overlay.tunnels
		.filter(({a, b}) => a === device || b === device)
		.map(({a, b}) => (a === device ? b : a));
	const isServer = overlay.members.some(
		member => member.device === device && member.role === 'server',
	);
	const up = new Set<DeviceId>();
	const change = (peer: DeviceId, state: 'up' | 'down' | null): readonly TunnelChange[] => {
		if (state === null || (state === 'up') === up.has(peer)) {
			return [];
		}
		up[state === 'up' ? 'add' : 'delete'](peer);
		return [{peer, state}];
	};
	/** The connection that carries each tunnel. The end of another one, such as an attempt that came too late, changes nothing. */
	const connections = new Map<DeviceId, string | undefined>();
	const stateIn = (line: string, peer: DeviceId): 'up' | 'down' | null => {
		const state = log?.read(line, {peer, isServer}) ?? null;
		const connection = log?.connectionIn?.(line);
		if (state === 'up') {
			connections.set(peer, connection);
		}
		return connection === connections.get(peer) ? state : null;
	};
	return {
		read: line => peers.flatMap(peer => change(peer, stateIn(line, peer))),
		end: () => peers.flatMap(peer => change(peer, 'down')),
	};
}
