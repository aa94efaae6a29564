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
	add('corosync’s transport', transport);
	add('token timeout, coefficient included', `${totem.effectiveTokenMs} ms`);
	add('token_coefficient', `${totem.tokenCoefficientMs} ms`, 'minor');
	add('consensus timeout', `${totem.consensusMs} ms`);
	add('two_node', quorum.twoNode);
	add('wait_for_all', quorum.waitForAll ?? quorum.twoNode);
	add('auto_tie_breaker', quorum.autoTieBreaker);
	add('last_man_standing', quorum.lastManStanding);
	add('quorum device', qdevice === null ? 'none' : `${qdevice.algorithm} at ${qdevice.address}`);
	add('corosync’s link mode', cluster.linkMode);
	add('expected votes', quorum.expectedVotes ?? allVotes({members, qdevice}));
	add('cluster name', proxmoxName(cluster.name), 'minor');
	add('knet_mtu', cluster.knetMtuBytes ?? 'default');
	add('join, merge and send_join', `${totem.joinMs}, ${totem.mergeMs}, ${totem.sendJoinMs} ms`);
	add('token_retransmits_before_loss_const', totem.tokenRetransmitsBeforeLossConst);
	addQuorumOptions(cluster, add);
	add('encryption of corosync’s traffic', secauth, 'minor');
	for (const {device, nodeid, votes} of members) {
		add(`votes of ${device}`, votes);
		add(`nodeid of ${device}`, nodeid, 'minor');
	}
	addLinks(cluster, add);
}

export function addFencing({cluster}: Network, add: Add): void {
	const fencing = cluster?.fencing ?? null;
	if (fencing === null) return;
	const {agent, devices, timeoutMs, withoutQuorum, watchdogMs, assumedAfterMs} = fencing;
	// The CIB does not say where a device or sbd's disk is.
	add('fencing', agent === null ? 'off' : agent === 'fence_watchdog' ? 'watchdog' : 'device');
	add('stonith-timeout', `${timeoutMs} ms`);
	add('no-quorum-policy', withoutQuorum);
	if (agent === 'fence_watchdog')
		add('watchdog and stonith-watchdog timeout', `${watchdogMs} ms, ${assumedAfterMs} ms`);
	for (const {member, delayMs, delayMsMax} of devices) {
		add(
			`fencing delay of ${member}`,
			`${delayMs}${delayMsMax === undefined ? '' : ` to ${delayMsMax}`} ms`,
		);
	}
	if (fencing.priorityDelayMs !== undefined)
		add('priority-fencing-delay', `${fencing.priorityDelayMs} ms`);
}

function addQuorumOptions({quorum, qdevice}: Cluster, add: Add): void {
	add('allow_downscale', quorum.allowDownscale);
	if (quorum.autoTieBreaker) add('auto_tie_breaker_node', String(quorum.autoTieBreakerNode));
	if (quorum.lastManStanding)
		add('last_man_standing_window', `${quorum.lastManStandingWindowMs} ms`);
	if (qdevice !== null) {
		add('votes of the quorum device', qdevice.votes);
		add('tie breaker of the quorum device', qdevice.tieBreaker);
		add('keep_active_partition_tie_breaker', qdevice.keepActivePartitionTieBreaker);
		add('TLS to the quorum device', qdevice.tls, 'minor');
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
		add(`UDP port of corosync link ${linkNumber}`, udpPort, 'minor');
		if (transport === 'udp')
			add(`multicast group of corosync link ${linkNumber}`, multicastAddress, 'minor');
		if (heartbeat.precision !== null)
			add(`knet_ping_precision of corosync link ${linkNumber}`, heartbeat.precision, 'minor');
		add(`priority of corosync link ${linkNumber}`, knetLinkPriority);
		add(
			`ping interval, timeout and pong count of corosync link ${linkNumber}`,
			[heartbeat.intervalMs, heartbeat.timeoutMs, heartbeat.pongCount]
				.map(value => value ?? 'default')
				.join(', '),
		);
		for (const {device, address} of addresses) {
			add(`corosync link ${linkNumber} of ${device}`, address);
		}
	}
}
