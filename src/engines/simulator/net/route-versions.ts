/**
 * Which routes a change of the network outdates. Most changes are at a leaf: a server that passes no frames on. They concern only
 * the routes from and to that server, so the other pairs keep theirs. Likewise, what the daemons of a mesh decide concerns no route
 * on the cables beneath.
 */
import {leavesOf} from '../../../model/network/queries/leaves.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {FabricDevice} from './fabric.types.ts';

type Versions = {
	readonly network: Network;
	version: number;
	/** How many of the changes that `version` counts were at leaves. */
	changesAtLeaves: number;
	changesInTunnels: number;
};

/** A cable between these devices, or a bond of this one, passes other frames than before. */
export function noteChangeAt(fabric: Versions, devices: readonly FabricDevice[]): void {
	fabric.version += 1;
	const {servers} = leavesOf(fabric.network);
	const leaves = devices.filter(({device}) => servers.has(device.id));
	if (leaves.length > 0) {
		fabric.changesAtLeaves += 1;
		for (const leaf of leaves) {
			leaf.changes += 1;
		}
	}
}

/** Grows whenever the route between two servers may have changed. */
export function versionBetween(fabric: Versions, from: FabricDevice, to: FabricDevice): number {
	return fabric.version - fabric.changesAtLeaves + from.changes + to.changes;
}

/** An overlay's daemons pass other frames than before, or pass them another way. */
export function noteChangeInTunnels(fabric: Versions): void {
	fabric.version += 1;
	fabric.changesInTunnels += 1;
}

/** The same as `versionBetween`, for a route whose search has asked no tunnel. */
export function versionOnCables(fabric: Versions, from: FabricDevice, to: FabricDevice): number {
	return versionBetween(fabric, from, to) - fabric.changesInTunnels;
}
