/**
 * Decides from tinc's reports of its connections whether a relaying mesh has noticed all failures. It notices a killed
 * daemon or an orderly shutdown at once, but a power loss or a cut only after pings time out.
 */
import type {DeviceId} from '../../core/ids.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import type {Network, Overlay} from '../../model/network/network.types.ts';
import {onNewEvents} from '../interface/events.ts';

export type MeshWatch = {
	/** Whether every relaying mesh has noticed the failures. It is true if there is no such mesh. */
	readonly isAtRest: (history: readonly HistoryEvent[]) => boolean;
	/** Whether an event changes a connection of a relaying mesh, and so possibly its routes. */
	readonly isNews: (event: HistoryEvent) => boolean;
};

type State = {
	/** The connections that were last reported as up, keyed by `connectionKey`. */
	readonly up: Set<string>;
	/** Machines, and daemons as `node daemon`, that do not run. */
	readonly gone: Set<string>;
	readonly faults: Map<string, readonly Effect[]>;
};

/** Tracks the meshes while a history grows. Each call reads only the new events. */
export function watchMeshes({overlays}: Pick<Network, 'overlays'>): MeshWatch {
	// A relaying mesh is an overlay in which several members forward packets for the others.
	const meshes = overlays.filter(({relays}) => relays.length > 1);
	const ids = new Set<string>(meshes.map(({id}) => id));
	const state: State = {up: new Set(), gone: new Set(), faults: new Map()};
	const catchUp = onNewEvents(event => see(state, event));
	return {
		isAtRest: history => {
			catchUp(history);
			return meshes.every(mesh => isNoticed(mesh, state));
		},
		isNews: event => event.kind === 'tunnel' && ids.has(event.overlay),
	};
}

function see({up, gone, faults}: State, event: HistoryEvent): void {
	if (event.kind === 'tunnel') {
		put(up, connectionKey(event.overlay, event.node, event.peer), event.state === 'up');
	} else if (event.kind === 'device') {
		put(gone, event.device, ENDED.includes(event.state));
	} else if (event.kind === 'daemon') {
		put(gone, `${event.node} ${event.daemon}`, ENDED.includes(event.state));
	} else if (event.kind === 'fault') {
		faults.set(event.id, event.action === 'start' ? event.effects : []);
	}
}

const ENDED: readonly string[] = ['killed', 'stopped', 'exited'];

function put(set: Set<string>, key: string, isIn: boolean): void {
	set[isIn ? 'add' : 'delete'](key);
}

const connectionKey = (overlay: string, node: DeviceId, peer: DeviceId): string =>
	`${overlay} ${node} ${peer}`;

/** Whether every running node is connected to exactly its running peers, and no other kind of fault is active. */
function isNoticed(mesh: Overlay, {up, gone, faults}: State): boolean {
	const {id, members, tunnels} = mesh;
	const lives = (device: DeviceId): boolean =>
		!gone.has(device) && !gone.has(`${device} overlay:${id}`);
	const isKillOrStop = (effect: Effect): boolean =>
		(effect.kind === 'device' || effect.kind === 'daemon') &&
		effect.action !== 'freeze' &&
		members.some(({device}) => device === effect.device);
	const reportsCorrectly = (node: DeviceId, peer: DeviceId): boolean =>
		!lives(node) || up.has(connectionKey(id, node, peer)) === lives(peer);
	return (
		[...faults.values()].flat().every(isKillOrStop) &&
		tunnels.every(({a, b}) => reportsCorrectly(a, b) && reportsCorrectly(b, a))
	);
}
