/** What a running corosync does about other configurations than its own: a reload (exec/cfg.c), and newer versions (exec/cmap.c). */
import {reloadVotequorum} from '../../../model/cluster/votequorum/reload.ts';
import {outdatedVersion, refusedAddresses} from '../../interface/corosync-files.ts';
import type {Cluster, Ring} from '../../../model/network/cluster.types.ts';
import {after} from '../world.ts';
import {quorumConfig, timersOf} from './corosync-config.ts';
import type {Corosync} from './corosync.types.ts';
import {daemonExited} from './daemons.ts';

/** Applies the node's local file, either completely or not at all. */
export function reloadConfig(corosync: Corosync): void {
	const {world, host, totem, cluster: before} = corosync;
	const config = host.disk.config ?? before;
	const moved = config.rings.find(ring => hasMovedAddress(before, ring));
	corosync.hasRefusedReload = moved !== undefined;
	if (moved !== undefined) {
		world.journal.record(refusedAddresses(host.server.id, moved.linkNumber), corosync.turn.nowMs);
		return;
	}
	corosync.cluster = config;
	totem.config = {...totem.config, timers: timersOf(config)};
	// corosync 3.1.7 computes the heartbeats before it reads the new token, so they follow one reload late.
	corosync.transport.links?.reconfigure(config, before.totem.effectiveTokenMs);
	reloadVotequorum(corosync.quorum, quorumConfig(config));
	noteConfigChange(corosync);
	for (const watcher of corosync.watchers) {
		watcher.reloaded?.(
			config.members.map(({nodeid}) => nodeid),
			corosync.turn.nowMs,
		);
	}
}

function hasMovedAddress({rings}: Cluster, {linkNumber, addresses}: Ring): boolean {
	const known = rings.find(ring => ring.linkNumber === linkNumber)?.addresses ?? [];
	return addresses.some(({device, address}) =>
		known.some(old => old.device === device && old.address !== address),
	);
}

/** If a scenario has changed the node's file, outdates the cached knet links, so that peers check again whether it accepts their packets. */
export function noteConfigChange({world, host}: Corosync): void {
	if (host.disk.config !== undefined) {
		world.fabric.settings += 1;
	}
}

export function hearConfigVersion(corosync: Corosync, version: number): void {
	if (corosync.highestConfigVersion !== null) {
		corosync.highestConfigVersion = Math.max(corosync.highestConfigVersion, version);
	}
}

/** Makes corosync exit if another member has a higher `config_version`. Only the first ring after its own single-node ring is checked. */
export function checkConfigVersion(corosync: Corosync): void {
	const {world, host, cluster, highestConfigVersion: highest} = corosync;
	if (!corosync.hasSynchronised || highest === null) {
		return;
	}
	corosync.highestConfigVersion = null;
	const local = cluster.configVersion ?? highest;
	const daemon = host.running.get('corosync');
	if (local < highest && daemon !== undefined) {
		world.journal.record(outdatedVersion(host.server.id, local, highest), corosync.turn.nowMs);
		after(world, 0, atMs => {
			daemon.stop(atMs, () => {
				daemonExited(world, host, {name: 'corosync', daemon});
			});
		});
	}
}
