/** Writes corosync.conf for real servers, and finds how it differs from the one that pvecm writes. */
import {memberVotes} from '../../model/network/queries/votes.ts';
import {STACK_PRESETS} from '../../model/design/presets/stacks.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import {proxmoxName} from '../../model/network/proxmox-name.ts';
import {hasHaManager} from '../../model/network/queries/moved-guests.ts';
import type {LabConfigs} from './export.types.ts';

export const clusterName = ({name, preset}: Cluster): string =>
	hasHaManager(preset) ? proxmoxName(name) : name;

export function corosyncText(lab: LabConfigs, cluster: Cluster): string {
	return lab.corosyncConf({
		...cluster,
		name: clusterName(cluster),
		// Proxmox VE accepts the file only with a version, which must increase with every change.
		...(hasHaManager(cluster.preset) && {configVersion: 1}),
	});
}

/** Matches the keys that pvecm takes from its arguments, and those that do not affect behaviour. It gives every node at least one vote. */
const IGNORED_KEYS =
	/^(version|config_version|cluster_name|ip_version|(link|ring)number|knet_link_priority|nodeid|name|quorum_votes(?!: 0)|ring\d_addr|provider|model|host|to_stderr|to_syslog|timestamp):/;

/** Returns the lines of the file that a cluster made by pvecm does not already run with. */
export function beyondPvecm(text: string, cluster: Cluster): readonly string[] {
	const usual = new Set(pvecmLines(cluster));
	const lines = text
		.split('\n')
		.map(line => line.trim())
		.filter(line => line.includes(':') && !IGNORED_KEYS.test(line) && !usual.has(line));
	const ports = cluster.rings.filter(({udpPort, linkNumber}) => udpPort !== 5405 + linkNumber);
	return [
		...new Set(lines.filter(line => !line.startsWith('mcastport:'))),
		...ports.map(({udpPort}) => `mcastport: ${udpPort}`),
	];
}

/**
 * Returns the settings of a cluster that pvecm creates. They come from pve-cluster's Corosync.pm (create_conf) and
 * CLI/pvecm.pm (setup_qdevice), and otherwise from corosync's defaults.
 */
function pvecmLines({preset, members, totem}: Cluster): readonly string[] {
	const {corosync} = STACK_PRESETS[preset as keyof typeof STACK_PRESETS];
	const votes = memberVotes(members);
	const isEven = members.length % 2 === 0;
	return Object.entries({
		transport: corosync?.transport,
		link_mode: 'passive',
		rrp_mode: 'passive',
		secauth: 'on',
		token: corosync?.tokenMs,
		token_coefficient:
			preset === 'proxmox-ve-9' ? totem.tokenCoefficientMs : corosync?.tokenCoefficientMs,
		token_retransmits_before_loss_const: 4,
		join: 50,
		merge: 200,
		send_join: 0,
		two_node: 0,
		auto_tie_breaker: 0,
		allow_downscale: 0,
		last_man_standing: 0,
		last_man_standing_window: 10_000,
		algorithm: isEven ? 'ffsplit' : 'lms',
		votes: isEven ? 1 : votes - 1,
		tie_breaker: 'lowest',
		tls: 'on',
		keep_active_partition_tie_breaker: 'on',
	}).map(([key, value]) => `${key}: ${value ?? ''}`);
}
