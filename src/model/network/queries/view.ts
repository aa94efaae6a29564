/** Builds and caches views. The cache holds the healthy network, the latest removal, and a few removals that concern all servers. */
import type {DeviceId, OverlayId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../network.types.ts';
import {entangledOverlays} from './entangled-overlays.ts';
import {findPath} from './find-path.ts';
import {underlayLeavesIn} from './leaves.ts';
import {lookupOf} from './lookup.ts';
import {mlagState} from './mlag.ts';
import {NOTHING_REMOVED, type Removal} from './removal.ts';
import {speakingPorts, treeBlockedPorts} from './spanning-tree.ts';
import type {View} from './view.types.ts';

/**
 * A caller that tries thousands of removals finishes with one before it begins the next. A view for each would cost more in garbage
 * collection than it saves.
 */
const VIEWS = new WeakMap<Network, Views>();

type Views = {
	readonly healthy: View;
	last: {readonly removal: Removal; readonly view: View};
	/** The cached views, by `coreKey`. Several checks ask about each, and search the paths of all pairs in it. */
	readonly core: Map<string, View>;
};

/** Enough for the loss of either of two switches, and of two cables between them. Few are kept, because a view grows with the square of the servers. */
const CORE_VIEWS_MAX = 4;

export function viewOf(network: Network, removal: Removal): View {
	let views = VIEWS.get(network);
	if (views === undefined) {
		const healthy = settledView(network, NOTHING_REMOVED);
		views = {healthy, last: {removal: NOTHING_REMOVED, view: healthy}, core: new Map()};
		VIEWS.set(network, views);
	}
	if (removal === NOTHING_REMOVED) {
		return views.healthy;
	}
	if (views.last.removal !== removal) {
		views.last = {removal, view: cachedView(network, removal, views.core)};
	}
	return views.last.view;
}

function cachedView(network: Network, removal: Removal, kept: Views['core']): View {
	if (removal.blockedPorts !== undefined) {
		return newView(network, removal, removal.blockedPorts);
	}
	const key = coreKey(network, removal);
	const view = (key === null ? undefined : kept.get(key)) ?? settledView(network, removal);
	if (key !== null && kept.size < CORE_VIEWS_MAX) {
		kept.set(key, view);
	}
	return view;
}

/** Names the loss of one switch, or of one cable between switches; `null` for any other removal. */
function coreKey(network: Network, removal: Removal): string | null {
	const {devices, cables, ...others} = removal;
	if (devices.size + cables.size !== 1 || Object.values(others).some(({size}) => size > 0)) {
		return null;
	}
	const lookup = lookupOf(network);
	const isSwitch = (id: DeviceId): boolean => lookup.devices.get(id)?.kind === 'switch';
	const [device] = devices;
	if (device !== undefined) {
		return isSwitch(device) ? `device ${device}` : null;
	}
	const [cable] = [...cables].map(id => lookup.cables.get(id));
	const isTrunk = cable !== undefined && isSwitch(cable.a.device) && isSwitch(cable.b.device);
	return isTrunk ? `cable ${cable.id}` : null;
}

/**
 * Returns the view after the spanning trees have settled. They settle twice: first over cables alone, then with the tunnels that work on those.
 */
function settledView(network: Network, removal: Removal): View {
	const speaking = speakingPorts(network);
	if (speaking.size === 0) {
		return newView(network, removal, new Set());
	}
	const withoutTunnels: View = {...newView(network, removal, speaking), underlayPath: () => null};
	const onCables = newView(network, removal, treeBlockedPorts(withoutTunnels));
	const hasTunnels = network.overlays.some(overlay =>
		overlay.members.some(({device, port}) => speaking.has(`${device}.${port}`)),
	);
	if (!hasTunnels) {
		return onCables;
	}
	const withTunnels: View = {
		...newView(network, removal, speaking),
		underlayPath: onCables.underlayPath,
	};
	return newView(network, removal, treeBlockedPorts(withTunnels));
}

/** Returns the healthy view if its paths beneath tunnels can be reused. With a spanning tree they cannot, because a failure may move any path. */
function reusableViewFor(network: Network, removal: Removal): View['reusable'] {
	if (
		removal === NOTHING_REMOVED ||
		network.overlays.length === 0 ||
		speakingPorts(network).size > 0
	) {
		return null;
	}
	const except = underlayLeavesIn(network, removal);
	return except && {healthy: viewOf(network, NOTHING_REMOVED), except};
}

/** How deeply the tunnels of entangled overlays may lie in each other. It is a guess; GRE in tinc is two deep. */
const NESTING_MAX = 4;

const entangledIn = memoize((network: Network): ReadonlySet<OverlayId> =>
	entangledOverlays(newView(network, NOTHING_REMOVED, new Set())),
);

function newView(network: Network, removal: Removal, blockedPorts: ReadonlySet<string>): View {
	const reusable = reusableViewFor(network, removal);
	const mlag = mlagState(network, {
		isDown: device => removal.devices.has(device),
		isCut: cable => removal.cables.has(cable) || removal.oneWayCuts.has(cable),
	});
	return nestedView(
		{network, removal, blockedPorts, mlag, reusable, bonds: new Map()},
		NESTING_MAX,
	);
}

/** Returns the same view with other NICs in use in its bonds. */
export function viewWithBonds(view: View, bonds: View['bonds']): View {
	return nestedView({...view, bonds, reusable: null}, NESTING_MAX);
}

/**
 * No tunnel carries itself. So the packets of an entangled overlay travel in a view of their own: first in one without any such
 * tunnel, then in one with those that were found alive there, and so on, `depth` times.
 */
function nestedView(
	state: Pick<View, 'network' | 'removal' | 'blockedPorts' | 'mlag' | 'bonds' | 'reusable'>,
	depth: number,
): View {
	const {network, removal, blockedPorts, mlag, bonds, reusable} = state;
	let beneath: View | undefined;
	const view: View = {
		network,
		lookup: lookupOf(network),
		removal,
		mlag,
		blockedPorts,
		bonds,
		reusable,
		paths: new Map(),
		floods: new Map(),
		searchedFrom: new Set(),
		underlayPath: (overlay, question) => {
			const entangled = entangledIn(network);
			if (!entangled.has(overlay)) {
				return findPath(view, question);
			}
			if (depth === 0) {
				return null;
			}
			beneath ??= nestedView({...state, reusable: null}, Math.min(depth, entangled.size) - 1);
			return beneath.underlayPath(overlay, question) ?? findPath(beneath, question);
		},
	};
	return view;
}
