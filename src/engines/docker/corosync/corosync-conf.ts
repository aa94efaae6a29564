/**
 * The text of a node's corosync.conf, from the compiled cluster (corosync.conf(5), votequorum(5), corosync-qdevice(8)).
 * One key a line: corosync 3 reads `node { nodeid: 1 }` on one line as an error.
 */
import {familyOf} from '../../../core/address-family.ts';
import type {Cluster, Qdevice, QuorumSettings} from '../../../model/network/cluster.types.ts';
import {hasHaManager} from '../../../model/network/queries/moved-guests.ts';
import {totemSettings} from '../../../model/network/totem-timers.ts';

/** A key with its value, or a section with what it holds. */
type Entry = readonly [key: string, value: string | number] | Section;
type Section = {readonly section: string; readonly entries: readonly Entry[]};

/** The paths of corosync's configuration and of its key. Each run gets a new key. */
export const COROSYNC_CONF_PATH = '/etc/corosync/corosync.conf';
export const COROSYNC_AUTHKEY_PATH = '/etc/corosync/authkey';

/**
 * corosync asks for the highest priority of all, above the lab's cables and tunnels, and at times spins while it waits for them.
 * Two that did so on two cores stopped every lab of the machine for 3 to 30 s. So it stays at the real time that the lab gives it.
 */
const LAB_PRIORITY: Section = {section: 'system', entries: [['sched_rr', 'no']]};

/**
 * Every node gets the same text: a node knows itself by the ring address that it has. Only where it logs, and how eager it is
 * among the others of one machine, is the lab's own.
 */
export function formatCorosyncConf(cluster: Cluster, place: 'lab' | 'server' = 'lab'): string {
	const isLab = place === 'lab';
	const sections: readonly Section[] = [
		totemSection(cluster, isLab),
		nodelistSection(cluster),
		quorumSection(cluster, isLab),
		...(isLab ? [LAB_PRIORITY] : []),
		{
			section: 'logging',
			entries: [
				['to_stderr', isLab ? 'yes' : 'no'],
				['to_syslog', isLab ? 'no' : 'yes'],
				['timestamp', 'hires'],
				// 8 MiB a node that nobody reads: the lab has the log itself.
				...(isLab ? [['blackbox', 'off'] as const] : []),
			],
		},
	];
	return sections.map(section => `${format(section, '').join('\n')}\n`).join('\n');
}

/** corosync 3 encrypts on knet only (totemconfig.c: crypto is refused for the other transports); the lab has no other. */
const encrypts = ({secauth, transport, corosyncVersion}: Cluster, isLab: boolean): boolean =>
	secauth && (transport === 'knet' || (corosyncVersion === 2 && !isLab));

/** Makes the lab's newer corosync act like corosync 2, which never held the token while a member missed a message. That changed with 3.1.6. */
const retransmitEntries = (cluster: Cluster, isLab: boolean): readonly Entry[] =>
	isLab && cluster.corosyncVersion === 2 ? [['cancel_token_hold_on_retransmit', 'yes']] : [];

function totemSection(cluster: Cluster, isLab: boolean): Section {
	const {totem, configVersion, members, rings, corosyncVersion, linkMode} = cluster;
	// A server's file leaves a default `consensus` out, so that it follows the token when a node is added.
	const hasConsensus =
		isLab ||
		totem.consensusMs !== totemSettings({...totem, consensusMs: null}, members.length).consensusMs;
	const hasRrp = !isLab && corosyncVersion === 2 && rings.length > 1;
	return {
		section: 'totem',
		entries: [
			['version', 2],
			['cluster_name', cluster.name],
			...(configVersion === undefined ? [] : [['config_version', configVersion] as const]),
			['transport', cluster.transport],
			...(hasRrp ? [['rrp_mode', linkMode === 'active' ? 'active' : 'passive'] as const] : []),
			...knetEntries(cluster),
			['secauth', encrypts(cluster, isLab) ? 'on' : 'off'],
			['ip_version', ipVersion(cluster)],
			['token', totem.tokenMs],
			['token_coefficient', totem.tokenCoefficientMs],
			['token_retransmits_before_loss_const', totem.tokenRetransmitsBeforeLossConst],
			...(hasConsensus ? [['consensus', totem.consensusMs] as const] : []),
			['join', totem.joinMs],
			['merge', totem.mergeMs],
			['send_join', totem.sendJoinMs],
			...retransmitEntries(cluster, isLab),
			...cluster.rings.map(ring => interfaceSection(ring, cluster, isLab)),
		],
	};
}

function knetEntries({
	transport,
	linkMode,
	knetMtuBytes,
}: Cluster): readonly (readonly [string, string | number])[] {
	return transport === 'knet'
		? [
				['link_mode', linkMode],
				...(knetMtuBytes === null ? [] : [['knet_mtu', knetMtuBytes] as const]),
			]
		: [];
}

function interfaceSection(
	ring: Cluster['rings'][number],
	{transport, corosyncVersion}: Cluster,
	isLab: boolean,
): Section {
	return {
		section: 'interface',
		entries: [
			[corosyncVersion === 2 && !isLab ? 'ringnumber' : 'linknumber', ring.linkNumber],
			...(transport === 'udp' ? [['mcastaddr', ring.multicastAddress] as const] : []),
			['mcastport', ring.udpPort],
			...(transport === 'knet'
				? [['knet_link_priority', ring.knetLinkPriority] as const, ...heartbeatEntries(ring)]
				: []),
		],
	};
}

/** What is left out corosync computes from the token. */
function heartbeatEntries({
	heartbeat,
}: Cluster['rings'][number]): readonly (readonly [string, number])[] {
	const entries = [
		['knet_ping_interval', heartbeat.intervalMs],
		['knet_ping_timeout', heartbeat.timeoutMs],
		['knet_pong_count', heartbeat.pongCount],
		['knet_ping_precision', heartbeat.precision],
	] as const;
	return entries.flatMap(([key, value]) => (value === null ? [] : [[key, value] as const]));
}

function nodelistSection({members, rings}: Cluster): Section {
	return {
		section: 'nodelist',
		entries: members.map(({device, nodeid, votes}) => ({
			section: 'node',
			entries: [
				['nodeid', nodeid],
				['name', device],
				['quorum_votes', votes],
				...rings.flatMap(({linkNumber, addresses}) =>
					addresses
						.filter(address => address.device === device)
						.map(({address}) => [`ring${linkNumber}_addr`, address] as const),
				),
			],
		})),
	};
}

function quorumSection({quorum, qdevice, preset}: Cluster, isLab: boolean): Section {
	const {expectedVotes, waitForAll} = quorum;
	// pvecm and pcs set a QDevice up with TLS, which changes no vote.
	const hasCertificates = !isLab && (hasHaManager(preset) || preset === 'rhel-ha');
	return {
		section: 'quorum',
		entries: [
			['provider', 'corosync_votequorum'],
			...(expectedVotes === null ? [] : [['expected_votes', expectedVotes] as const]),
			['two_node', flag(quorum.twoNode)],
			// Left out, it follows two_node; written as 0, it would overrule it.
			...(waitForAll === null ? [] : [['wait_for_all', flag(waitForAll)] as const]),
			...tieBreaker(quorum),
			['last_man_standing', flag(quorum.lastManStanding)],
			['last_man_standing_window', quorum.lastManStandingWindowMs],
			['allow_downscale', flag(quorum.allowDownscale)],
			...(qdevice === null ? [] : [deviceSection(qdevice, hasCertificates)]),
		],
	};
}

function tieBreaker({autoTieBreaker, autoTieBreakerNode: node}: QuorumSettings): readonly Entry[] {
	if (!autoTieBreaker) {
		return [['auto_tie_breaker', 0]];
	}
	return [
		['auto_tie_breaker', 1],
		['auto_tie_breaker_node', typeof node === 'string' ? node : node.join(' ')],
	];
}

function deviceSection(qdevice: Qdevice, hasCertificates: boolean): Section {
	return {
		section: 'device',
		entries: [
			['model', 'net'],
			['votes', qdevice.votes],
			{
				section: 'net',
				entries: [
					['host', qdevice.address],
					['algorithm', qdevice.algorithm],
					['tie_breaker', qdevice.tieBreaker],
					['tls', qdevice.tls ? 'required' : hasCertificates ? 'on' : 'off'],
					[
						'keep_active_partition_tie_breaker',
						qdevice.keepActivePartitionTieBreaker ? 'on' : 'off',
					],
				],
			},
		],
	};
}

/**
 * corosync refuses addresses of another family (totemip.c, totemip_parse), and a reload cannot change this key. knet may have
 * links of both families, also ones that are added later, so it gets the value that pvecm writes.
 */
function ipVersion({transport, rings}: Cluster): string {
	return transport === 'knet' ? 'ipv4-6' : `ipv${familyOf(rings[0]?.addresses[0]?.address ?? '')}`;
}

const flag = (on: boolean): 0 | 1 => (on ? 1 : 0);

function format({section, entries}: Section, indent: string): string[] {
	const inner = `${indent}  `;
	return [
		`${indent}${section} {`,
		...entries.flatMap(entry =>
			'section' in entry ? format(entry, inner) : [`${inner}${entry[0]}: ${oneLine(entry[1])}`],
		),
		`${indent}}`,
	];
}

/** A value that would end its line could add keys of its own. */
function oneLine(value: string | number): string {
	const text = String(value);
	if (/[\n\r{}]/.test(text)) {
		throw new Error(`Not a value for corosync.conf: ${JSON.stringify(text)}`);
	}
	return text;
}
