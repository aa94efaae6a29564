/**
 * Whether an array answers requests. Its controllers share this state over their backplane.
 *
 *   serving ──a controller fails──▶ paused for the takeover time ──▶ serving
 *   serving ──the mirror is lost──▶ paused for its takeover time ──▶ serving alone if it won, else offline
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {
	DiskPath,
	SharedDisk,
	StackEnd,
	StorageArray,
} from '../../../model/network/workload.types.ts';
import {endAt, isLinked} from '../net/fabric.ts';
import type {World} from '../world.ts';
import {addMirrorSides, mirrorMode, type MirrorSide} from './mirror.ts';

/** A paused array holds requests and still answers logins and keepalives. One that is offline ends its sessions. */
export type ArrayMode = 'serving' | 'paused' | 'offline';

export type Arrays = {
	readonly modeOf: (controller: DeviceId) => ArrayMode;
	/** The other controllers of its array take over from this one. */
	readonly takeOver: (controller: DeviceId) => void;
	/** The port that has a share's address now. */
	readonly portalOf: (share: SharedDisk) => StackEnd;
};

type ArrayState = {
	readonly array: StorageArray;
	readonly side: MirrorSide | null;
	pausedUntilMs: number;
};

export function addArrays(world: World): Arrays {
	const {arrays} = world.network.workload;
	const sides = addMirrorSides(world, arrays);
	const states = new Map(
		arrays.flatMap(array => {
			const state: ArrayState = {array, side: sides.get(array) ?? null, pausedUntilMs: 0};
			return array.controllers.map(controller => [controller, state] as const);
		}),
	);
	const modeOf = (controller: DeviceId): ArrayMode => {
		const {side = null, pausedUntilMs = 0} = states.get(controller) ?? {};
		const mode = side === null ? 'serving' : mirrorMode(side, world.nowMs);
		return mode === 'serving' && world.nowMs < pausedUntilMs ? 'paused' : mode;
	};
	const takeOver = (controller: DeviceId): void => {
		const state = states.get(controller);
		if (state !== undefined) {
			state.pausedUntilMs = world.nowMs + state.array.takeoverMs;
		}
	};
	return {modeOf, takeOver, portalOf: movingPortals(world, {modeOf, takeOver})};
}

/** Returns `portalOf`. A share's address is on its first port that has a link, wherever that leads, and it fails back at once. */
function movingPortals(
	world: World,
	{modeOf, takeOver}: Omit<Arrays, 'portalOf'>,
): Arrays['portalOf'] {
	const current = new Map<SharedDisk, StackEnd>();
	return share => {
		const isUp = ({target}: DiskPath): boolean =>
			hasPowerAndLink(world, target) && modeOf(target.device) !== 'offline';
		const before = current.get(share) ?? share.target;
		const portal = [share, ...share.standby].find(isUp)?.target ?? before;
		// A controller that has lost its power has begun the takeover already.
		const isPowered = world.hosts.get(before.device)?.device.powered === true;
		if (portal.device !== before.device && isPowered && !hasPowerAndLink(world, before)) {
			takeOver(before.device);
		}
		current.set(share, portal);
		return portal;
	};
}

export function hasPowerAndLink({fabric, hosts}: World, {device, port}: StackEnd): boolean {
	const host = hosts.get(device);
	return host?.device.powered === true && isLinked(fabric, endAt(host.device, port));
}
