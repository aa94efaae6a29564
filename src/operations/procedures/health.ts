/** The commands that show whether a cluster has all its redundancy. */
import {uniq} from 'es-toolkit/array';
import {proxmoxVersion, hasReplicatedGuests} from './servers.ts';
import {mergeCommandBlocks, runOn, instruction} from './shell.ts';
import type {Network} from '../../model/network/network.types.ts';
import {haManagerOf, movedGuests} from '../../model/network/queries/moved-guests.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Commands, Instruction} from './step.types.ts';
import {shellLine} from '../../core/shell-line.ts';
import {memberIds, deviceOf} from '../../model/network/queries/lookup.ts';
import {devicesOfEnds} from '../../model/workload/storage/kind.ts';

export const LINKS_COMMAND = 'corosync-cfgtool -n';

export const quorumCommand = (network: Network): string =>
	proxmoxVersion(network) > 0 ? 'pvecm status' : 'corosync-quorumtool -s';

/** Compares a setting of these interfaces with /etc/network/interfaces. Proxmox VE has ifupdown2 from version 7 on. */
export const permanentLines = (
	network: Network,
	{device, ports}: {readonly device: string; readonly ports: readonly string[]},
	key: 'address' | 'mtu',
): readonly string[] =>
	proxmoxVersion(network) >= 7 && memberIds(network).some(member => member === device)
		? [`${shellLine(['ifquery', '--check', ...ports])} | grep -E '^iface|${key}'`]
		: [];

export const permanentText = (boxes: readonly Commands[], key: 'address' | 'mtu'): string =>
	boxes.some(({lines}) => lines.some(line => line.startsWith('ifquery')))
		? ` \`ifquery\` lists each \`${key}\` with \`[pass]\`, or the next boot undoes this step.`
		: '';

type HealthCheck = readonly [
	applies: boolean,
	text: string,
	on: readonly string[],
	command: string,
];

type CheckScope = {
	/** The nodes that are running. */
	readonly members: readonly DeviceId[];
	readonly off: ReadonlySet<DeviceId>;
	/** Whether the work touched the network. Only then are links and bonds checked on every node. */
	readonly isNetwork: boolean;
};

/** Returns the check that no redundancy is missing. Its text follows "Go on when". */
export function redundancyCheck(
	design: Network,
	{members, off, isNetwork}: CheckScope,
): Instruction {
	const {cluster, workload} = design;
	const firstMember = members.slice(0, 1);
	const up = (ends: readonly {readonly device: DeviceId}[]) =>
		uniq(devicesOfEnds(ends)).filter(id => !off.has(id));
	const bonded = members.filter(id =>
		deviceOf(design, id).ports.some(({over}) => over?.kind === 'bond'),
	);
	const multipath = workload.sharedDisks.filter(disk => disk.multipath !== null);
	const signs: readonly HealthCheck[] = [
		[cluster !== null, 'all votes are there', firstMember, quorumCommand(design)],
		[
			cluster?.transport === 'knet',
			'every link is `connected`',
			isNetwork ? members : firstMember,
			LINKS_COMMAND,
		],
		[
			isNetwork && bonded.length > 0,
			'every bond member is `up`',
			bonded,
			"grep -E 'Slave Interface|MII Status|Aggregator ID' /proc/net/bonding/*",
		],
		[
			workload.ceph !== null,
			'Ceph has all monitors and OSDs, and all placement groups are `active+clean`',
			up(workload.ceph?.monitors ?? []).slice(0, 1),
			'ceph status',
		],
		...workload.gluster.map(({name, bricks}): HealthCheck => [
			true,
			'Gluster has no entries to heal',
			up(bricks).slice(0, 1),
			shellLine(['gluster', 'volume', 'heal', name, 'info']),
		]),
		...workload.drbd.map(({nodes}): HealthCheck => [
			true,
			'every DRBD disk is `UpToDate`',
			up(nodes).slice(0, 1),
			'drbdadm status',
		]),
		[
			multipath.length > 0,
			'every path is `active ready`',
			up(multipath.flatMap(({initiators}) => initiators)),
			'multipath -ll',
		],
	];
	const used = signs.filter(([applies]) => applies);
	const texts = uniq(used.map(([, text]) => text));
	return instruction(
		texts.length === 0 ? 'every server answers' : texts.join('; '),
		mergeCommandBlocks(used.flatMap(([, , on, command]) => runOn(on, command))),
	);
}

/**
 * Returns the check of HA and replication. It is used only before the work, during which HA may be disarmed and
 * replication lags.
 */
export function guestsCheck(design: Network, members: readonly DeviceId[]): Instruction {
	const nodes = proxmoxVersion(design) > 0 ? members : [];

	const ha = runOn(
		haManagerOf(design) === 'pve-ha-manager' && movedGuests(design).length > 0
			? nodes.slice(0, 1)
			: [],
		'ha-manager status',
	);
	const jobs = runOn(hasReplicatedGuests(design) ? nodes : [], 'pvesr status');
	return instruction(
		[
			...ha.map(() => ' The HA master is `active`, and no guest is moving or in `error`.'),
			...jobs.map(() => ' Every replication job is `OK`.'),
		].join(''),
		[...ha, ...jobs],
	);
}

/** Pings each address, and names those that do not answer. */
export const pingLoop = (addresses: readonly string[], flags = ''): string =>
	`for address in ${shellLine(addresses)}; do ping -q -c 3 ${flags}"$address" || echo "FAILED: $address"; done`;
