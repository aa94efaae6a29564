/** Rewrites an overlay for the search for symmetries. */
import {kindOf} from '../../overlays/index.ts';
import type {Network, Overlay} from '../network.types.ts';
import {NOTHING_REMOVED} from '../queries/removal.ts';
import {stepThrough, tunnelsFrom} from '../queries/tunnel-steps.ts';
import {viewOf} from '../queries/view.ts';

/** Up to this size runs are cheap, and each further one is another chance for a race between the daemons to show. */
const SMALL_MESH_MEMBERS_MAX = 16;

/** The tunnels of a full mesh tell no member from another, and among hundreds of them the search misses most symmetries. */
export function namelessOverlay(network: Network, overlay: Overlay): object {
	const {id, tunnels, ...rest} = overlay;
	if (overlay.members.length > SMALL_MESH_MEMBERS_MAX && isFullMesh(network, overlay)) {
		const options = kindOf(overlay).optionsOfFullMesh?.(overlay.options) ?? overlay.options;
		return {...rest, overlay: id, options};
	}
	const ends = tunnels.map(({a, b}) => ({ends: [{device: a}, {device: b}]}));
	return {...rest, overlay: id, tunnels: ends};
}

/** Whether every two members have a tunnel that works, so that nobody relays while nothing is broken. */
function isFullMesh(network: Network, overlay: Overlay): boolean {
	const view = viewOf(network, NOTHING_REMOVED);
	return overlay.members.every(({device}) => {
		const working = tunnelsFrom(overlay, device).filter(one => stepThrough(view, one) !== null);
		return working.length === overlay.members.length - 1;
	});
}
