/**
 * Ceph restores the copies of a host that stays down. The copying runs as bulk flows at the network's speed; disks are not
 * modelled, so a real rebuild takes longer.
 *
 *   marked down ─ 10 min ─ marked out ─ flows among the other hosts ─ the host's loss no longer counts
 */
import {DOWN_OUT_MS, IN_RATIO_MIN} from '../../../model/cluster/ceph-osd/timing.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {minOf} from '../../../core/lists.ts';
import {formatBytes} from '../../../core/quantity-text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {isSiteDown} from '../../../model/network/queries/ceph-copies.ts';
import type {CephPool} from '../../../model/network/queries/ceph-pool.ts';
import type {Ceph} from '../../../model/network/workload.types.ts';
import {cephRebuild, type Rebuild} from '../../../model/workload/traffic/rebuild.ts';
import {flowRateBps, setOwnFlows} from '../load.ts';
import {activeEffects, type World} from '../world.ts';

type Lost = {
	readonly downAtMs: number;
	/** `undefined`: the host is not marked out yet; `null`: its copies cannot be rebuilt. */
	rebuild: Rebuild | null | undefined;
	leftBytes: number;
};

export type Rebuilds = {
	/** Call it at every step, with the hosts that are up and whether Ceph can mark a host out and copy its data. `true`: a rebuild has just ended. */
	readonly advance: (up: readonly DeviceId[], canRebuild: boolean) => boolean;
	/** Whether the host is down, and all its copies exist again elsewhere. */
	readonly isRebuilt: (host: DeviceId) => boolean;
};

export function createRebuilds(world: World, {ceph, layout}: CephPool): Rebuilds {
	const lost = new Map<DeviceId, Lost>();
	const isRebuilt = (host: DeviceId): boolean => (lost.get(host)?.leftBytes ?? Infinity) <= 0;
	// The ten minutes of a host that is not out yet begin anew as long as its whole site is down.
	const isKeptIn = (host: DeviceId, up: readonly DeviceId[]): boolean =>
		lost.get(host)?.rebuild === undefined && isSiteDown(layout, host, other => up.includes(other));
	let lastMs = world.nowMs;
	const advance: Rebuilds['advance'] = (up, canRebuild) => {
		const elapsedMs = world.nowMs - lastMs;
		lastMs = world.nowMs;
		if (lost.size === 0 && up.length === ceph.osdHosts.length) {
			return false;
		}
		ceph.osdHosts.forEach(({device}) => {
			if (up.includes(device) || isKeptIn(device, up)) {
				lost.delete(device);
			} else if (!lost.has(device)) {
				lost.set(device, {downAtMs: world.nowMs, rebuild: undefined, leftBytes: Infinity});
			}
		});
		const [host, oldest] =
			[...lost].find(
				([device, {rebuild}]) =>
					!isRebuilt(device) && (rebuild !== undefined || !hasNoout(world, device)),
			) ?? [];
		if (host === undefined || oldest === undefined || !canRebuild) {
			setOwnFlows(world, []);
			return false;
		}
		if (oldest.rebuild === undefined && world.nowMs >= oldest.downAtMs + DOWN_OUT_MS) {
			markOut(world, {ceph, host, state: oldest, out: [...lost.keys()].filter(isRebuilt)});
		}
		return copy(world, {host, state: oldest, up, elapsedMs});
	};
	return {advance, isRebuilt};
}

const hasNoout = (world: World, host: DeviceId): boolean =>
	activeEffects(world).some(effect => effect.kind === 'noout' && effect.device === host);

type Marking = {
	readonly ceph: Ceph;
	readonly host: DeviceId;
	readonly state: Lost;
	/** Hosts that were marked out before. */
	readonly out: readonly DeviceId[];
};

function markOut(world: World, {ceph, host, state, out}: Marking): void {
	const staying = ceph.osdHosts.filter(({device}) => device !== host && !out.includes(device));
	const countOf = (hosts: Ceph['osdHosts']): number => hosts.reduce((sum, {osds}) => sum + osds, 0);
	// The ratio is looked at before each OSD is marked out.
	const isAllowed = (countOf(staying) + 1) / countOf(ceph.osdHosts) >= IN_RATIO_MIN;
	const rebuild =
		isAllowed && staying.length >= ceph.size ? cephRebuild(world.network, host) : null;
	state.rebuild = rebuild?.needsReplacement === false ? rebuild : null;
	state.leftBytes = state.rebuild?.bytes ?? Infinity;
	if (state.rebuild === null) {
		const text = `Ceph’s copies on ${host} stay missing: the other hosts cannot take them, or the design gives no disk sizes.`;
		note(world, text, {node: host});
		return;
	}
	const text = `Ceph marks ${host} out and rebuilds ${formatBytes(state.leftBytes)} on the other hosts.`;
	note(world, text, {node: host, bytes: state.leftBytes});
}

type Step = {
	readonly host: DeviceId;
	readonly state: Lost;
	readonly up: readonly DeviceId[];
	readonly elapsedMs: number;
};

/** Copies one step's worth, and returns whether the rebuild has finished. All flows carry equal parts, so the slowest sets the pace. */
function copy(world: World, {host, state, up, elapsedMs}: Step): boolean {
	const flows = (state.rebuild?.flows ?? []).filter(
		({from, to}) => up.includes(from.device) && up.includes(to.device),
	);
	setOwnFlows(world, flows);
	if (flows.length === 0) {
		return false;
	}
	const slowestBps = minOf(flows.map(flow => flowRateBps(world, flow) ?? Infinity));
	state.leftBytes -= (slowestBps * flows.length * elapsedMs) / 8000;
	if (state.leftBytes > 0) {
		return false;
	}
	const after = formatDurationMs(world.nowMs - state.downAtMs);
	const text = `Ceph has rebuilt the copies of ${host} ${after} after losing it. That is the network’s speed; disks may need longer.`;
	note(world, text, {node: host});
	return true;
}

function note(world: World, text: string, values: {node: DeviceId; bytes?: number}): void {
	world.journal.record({kind: 'note', topic: 'ceph-rebuild', text, values});
}
