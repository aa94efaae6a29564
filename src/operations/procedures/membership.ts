/** The commands by which a node joins a cluster, and by which a cluster gets its QDevice. */
import type {Cluster, ClusterMember, Qdevice} from '../../model/network/cluster.types.ts';
import {runOn, runOnFirst} from './shell.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Commands} from './step.types.ts';

export type NodeLink = {
	readonly linkNumber: number;
	readonly address: string;
	readonly priority: number;
};

export const nodeLinksOf = ({rings}: Cluster, device: DeviceId): readonly NodeLink[] =>
	rings.flatMap(({linkNumber, addresses, knetLinkPriority: priority}) =>
		addresses
			.filter(end => end.device === device)
			.map(({address}) => ({linkNumber, address, priority})),
	);

/**
 * Returns a node's flags for `pvecm create` and `pvecm add`. The first refuses `--votes 0`, and the second ignores it (pve-cluster,
 * ClusterConfig.pm), so a later edit of corosync.conf has to take the vote away.
 */
export function memberFlags(cluster: Cluster, {device, nodeid, votes}: ClusterMember): string {
	return [
		`--nodeid ${nodeid}`,
		...(votes <= 1 ? [] : [`--votes ${votes}`]),
		...nodeLinksOf(cluster, device).map(({linkNumber, address, priority}) =>
			cluster.corosyncVersion === 2
				? `--ring${linkNumber}_addr ${address}`
				: `--link${linkNumber} ${address}${priority > 1 ? `,priority=${priority}` : ''}`,
		),
	].join(' ');
}

export const pvecmAdd = (cluster: Cluster, member: ClusterMember, peerAddress: string): string =>
	`pvecm add ${peerAddress} ${memberFlags(cluster, member)}`;

/** Sets up a QDevice with pvecm, which needs `--force` for an odd number of nodes. */
export const pvecmQdevice = (nodes: readonly DeviceId[], {address}: Qdevice): readonly Commands[] =>
	runOnFirst(nodes, `pvecm qdevice setup ${address}${nodes.length % 2 === 0 ? '' : ' --force'}`);

/** Returns the commands that let pcs log in to a server. */
export const pcsdLines = (hasFirewalld: boolean): readonly string[] => [
	...(hasFirewalld
		? ['firewall-cmd --permanent --add-service=high-availability', 'firewall-cmd --reload']
		: []),
	'systemctl enable --now pcsd',
];

/**
 * Sets up a QDevice with pcs. A command that prompts for a password ends its block, or it would read the next line as
 * the password.
 */
export const pcsQdevice = (nodes: readonly DeviceId[], qdevice: Qdevice): readonly Commands[] => [
	...runOn(
		[qdevice.device],
		[...pcsdLines(true), 'pcs qdevice setup model net --enable --start', 'passwd hacluster'],
	),
	...runOnFirst(
		nodes,
		`pcs host auth ${qdevice.address} -u hacluster && pcs quorum device add model net host=${qdevice.address} ` +
			`algorithm=${qdevice.algorithm}${qdevice.tieBreaker === 'lowest' ? '' : ` tie_breaker=${qdevice.tieBreaker}`}`,
	),
];
