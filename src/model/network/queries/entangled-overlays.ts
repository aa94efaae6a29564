/**
 * Finds the overlays whose own packets can run into their own tunnels, directly or through other overlays. That happens when a tap
 * is bridged into an underlay. The search for such a tunnel's path would ask for itself.
 */
import type {OverlayId} from '../../../core/ids.ts';
import type {Overlay} from '../network.types.ts';
import {loopsFrom} from './flood.ts';
import {passesFramesOn} from './flooded-ports.ts';
import type {Path} from './path.types.ts';
import type {View} from './view.types.ts';

/** `open` is a view in which nothing has failed and no port is blocked. */
export function entangledOverlays(open: View): ReadonlySet<OverlayId> {
	const {overlays, devices} = open.network;
	if (!devices.some(device => device.kind === 'server' && passesFramesOn(device))) {
		return new Set();
	}
	const meets = new Map(overlays.map(overlay => [overlay.id, overlaysMetBy(open, overlay)]));
	const meetsItself = (id: OverlayId): boolean => {
		const met = new Set(meets.get(id));
		for (const other of met) {
			meets.get(other)?.forEach(further => met.add(further));
		}
		return met.has(id);
	};
	return new Set([...meets.keys()].filter(meetsItself));
}

/** Returns the overlays that a broadcast on this one's underlay enters while all tunnels live. */
function overlaysMetBy(open: View, {members}: Overlay): ReadonlySet<OverlayId> {
	const met = new Set<OverlayId>();
	for (const {device, underlayPort: port} of members) {
		const anyPath: Path = {fromPort: {device, port}, steps: [], devices: []};
		const underlayPath = (id: OverlayId): Path => {
			met.add(id);
			return anyPath;
		};
		loopsFrom({...open, underlayPath}, {device, port});
	}
	return met;
}
