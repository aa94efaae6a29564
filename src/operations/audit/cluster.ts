/** What is compared of corosync and of fencing. */
import {allVotes} from '../../model/network/queries/votes.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {proxmoxName} from '../../model/network/proxmox-name.ts';
import type {Add} from './traits.types.ts';

export function addCluster({cluster}: Network, add: Add): void {
	if (cluster === null) {
		return;
	}
	const {members, totem, quorum, qdevice, transport, secauth} = cluster;
	add('serious', 'corosync’s transport', transport);
	add('serious', 'token timeout, coefficient included', `${totem.effectiveTokenMs} ms`);
	add('minor', 'token_coefficient', `${totem.tokenCoefficientMs} ms`);
	add('serious', 'consensus timeout', `${totem.consensusMs} ms`);
	add('serious', 'two_node', quorum.twoNode);
	add('serious', 'wait_for_all', quorum.waitForAll ?? quorum.twoNode);
	add('serious', 'auto_tie_breaker', quorum.autoTieBreaker);
	add('serious', 'last_man_standing', quorum.lastManStanding);
	add(
		'serious',
		'quorum device',
		qdevice === null ? 'none' : `${qdevice.algorithm} at ${qdevice.address}`,
	);
	add('serious', 'corosync’s link mode', cluster.linkMode);
	add('serious', 'expected votes', quorum.expectedVotes ?? allVotes({members, qdevice}));
	add('minor', 'cluster name', proxmoxName(cluster.name));
	add('serious', 'knet_mtu', cluster.knetMtuBytes ?? 'default');
	add(
		'serious',
		'join, merge and send_join',
		`${totem.joinMs}, ${totem.mergeMs}, ${totem.sendJoinMs} ms`,
	);
	add('serious', 'token_retransmits_before_loss_const', totem.tokenRetransmitsBeforeLossConst);
	addQuorumOptions(cluster, add);
	add('minor', 'encryption of corosync’s traffic', secauth);
	for (const {device, nodeid, votes} of members) {
		add('serious', `votes of ${device}`, votes);
		add('minor', `nodeid of ${device}`, nodeid);
	}
	addLinks(cluster, add);
}

export function addFencing({cluster}: Network, add: Add): void {
	const fencing = cluster?.fencing ?? null;
	if (fencing === null) return;
	const {agent, devices, timeoutMs, withoutQuorum, watchdogMs, assumedAfterMs} = fencing;
	// The CIB does not say where a device or sbd's disk is.
	add(
		'serious',
		'fencing',
		agent === null ? 'off' : agent === 'fence_watchdog' ? 'watchdog' : 'device',
	);
	add('serious', 'stonith-timeout', `${timeoutMs} ms`);
	add('serious', 'no-quorum-policy', withoutQuorum);
	if (agent === 'fence_watchdog')
		add(
			'serious',
			'watchdog and stonith-watchdog timeout',
			`${watchdogMs} ms, ${assumedAfterMs} ms`,
		);
	for (const {member, delayMs} of devices)
		add('serious', `fencing delay of ${member}`, `${delayMs} ms`);
}

function addQuorumOptions({quorum, qdevice}: Cluster, add: Add): void {
	add('serious', 'allow_downscale', quorum.allowDownscale);
	if (quorum.autoTieBreaker)
		add('serious', 'auto_tie_breaker_node', String(quorum.autoTieBreakerNode));
	if (quorum.lastManStanding)
		add('serious', 'last_man_standing_window', `${quorum.lastManStandingWindowMs} ms`);
	if (qdevice !== null) {
		add('serious', 'votes of the quorum device', qdevice.votes);
		add('serious', 'tie breaker of the quorum device', qdevice.tieBreaker);
		add('serious', 'keep_active_partition_tie_breaker', qdevice.keepActivePartitionTieBreaker);
		add('minor', 'TLS to the quorum device', qdevice.tls);
	}
}

function addLinks({rings, transport}: Cluster, add: Add): void {
	for (const {
		linkNumber,
		addresses,
		knetLinkPriority,
		heartbeat,
		udpPort,
		multicastAddress,
	} of rings) {
		add('minor', `UDP port of corosync link ${linkNumber}`, udpPort);
		if (transport === 'udp')
			add('minor', `multicast group of corosync link ${linkNumber}`, multicastAddress);
		if (heartbeat.precision !== null)
			add('minor', `knet_ping_precision of corosync link ${linkNumber}`, heartbeat.precision);
		add('serious', `priority of corosync link ${linkNumber}`, knetLinkPriority);
		add(
			'serious',
			`ping interval, timeout and pong count of corosync link ${linkNumber}`,
			[heartbeat.intervalMs, heartbeat.timeoutMs, heartbeat.pongCount]
				.map(value => value ?? 'default')
				.join(', '),
		);
		for (const {device, address} of addresses) {
			add('serious', `corosync link ${linkNumber} of ${device}`, address);
		}
	}
}
