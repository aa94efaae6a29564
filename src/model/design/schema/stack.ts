/** The cluster stack: corosync's own keys are spelt as in corosync.conf(5), votequorum(5) and corosync-qdevice(8). */
import * as z from 'zod';
import {exercised, notJudged} from '../../../core/key-marks.ts';
import {STACK_PRESETS} from '../presets/stacks.ts';
import {
	choice,
	address,
	bool,
	corosyncFlag,
	over,
	reference,
	thingName,
	udpPort,
	wholeNumber,
} from './fields.ts';
import {fencingSchema} from './fencing.ts';
import {
	cephSchema,
	glusterSchema,
	hbaDiskSchema,
	iscsiSchema,
	nvmeSchema,
	sanlockSchema,
	shareSchema,
} from './storage.ts';
import {drbdSchema} from './drbd.ts';
import {routingSchema} from './routing.ts';
import {required, section} from '../../../core/section.ts';

/** Keys that corosync refuses beside a quorum device (exec/votequorum.c, votequorum_readconfig). */
export const REFUSED_BESIDE_QDEVICE = [
	'two_node',
	'auto_tie_breaker',
	'auto_tie_breaker_node',
	'last_man_standing',
	'last_man_standing_window',
	'allow_downscale',
	'expected_votes',
];

/** corosync refuses timers below 30 ms (exec/totemconfig.c, MINIMUM_TIMEOUT). */
const timerMs = (description: string) =>
	wholeNumber(`${description} In ms.`, {min: 30, max: 3_600_000});

const totemSchema = section('corosync.conf’s `totem` section.', {
	transport: exercised(
		choice(['udp', 'udpu', 'knet'], '`udp`: multicast; `udpu`: unicast; `knet`: kronosnet links.'),
		{weakerIf: 'never'},
	),
	token: exercised(timerMs('Token timeout, before the coefficient.')),
	token_coefficient: exercised(
		wholeNumber('Added for each node above two. In ms.', {
			min: 0,
			max: 60_000,
		}),
	),
	consensus: exercised(
		timerMs('Time to agree on a membership. Default: 1.2 × the effective token.'),
	),
	join: exercised(timerMs('Time between join messages.')),
	merge: exercised(timerMs('Time between checks for other rings.')),
	send_join: exercised(
		wholeNumber('Random wait before a join message. In ms.', {
			min: 0,
			max: 60_000,
		}),
	),
	token_retransmits_before_loss_const: exercised(
		wholeNumber('Retransmissions before a token counts as lost.', {
			min: 1,
			max: 1000,
		}),
	),
	link_mode: exercised(
		choice(['passive', 'active', 'rr'], 'How knet uses several links. Default: `passive`.'),
		{weakerIf: 'never'},
	),
	knet_mtu: exercised(
		wholeNumber('The largest IP packet that knet sends. Default: it discovers the path’s MTU.', {
			min: 576,
			max: 65_535,
		}),
	),
	secauth: exercised(corosyncFlag('Whether messages are encrypted and authenticated.'), {
		weakerIf: [false],
	}),
});

const linkSchema = section('One corosync link (ring).', {
	over: required(exercised(over('What the link runs over'))),
	knet_link_priority: exercised(
		wholeNumber('With passive links, the highest is used. Default: 1, which 0 means too.', {
			min: 0,
			max: 255,
		}),
	),
	knet_ping_interval: exercised(
		timerMs('Time between heartbeats. Default: a quarter of the token.'),
	),
	knet_ping_timeout: exercised(
		timerMs('Silence after which the link is down. Default: half the token.'),
	),
	knet_pong_count: exercised(
		wholeNumber('Answers after which a link is up again. Default: 2.', {
			min: 1,
			max: 127,
		}),
	),
	knet_ping_precision: notJudged(
		wholeNumber('Heartbeats over which the latency is averaged. Default: 2048.', {
			min: 1,
			max: 1_000_000,
		}),
	),
	mcastaddr: notJudged(address('The multicast group of the transport udp.')),
	mcastport: notJudged(udpPort('The UDP port. Default: 5405 + the link’s number.')),
});

const deviceSchema = section('corosync.conf’s `quorum.device` section.', {
	votes: exercised(
		wholeNumber('Votes of the QDevice. Default: 1 with ffsplit, the nodes’ votes − 1 with lms.', {
			min: 1,
			max: 1000,
		}),
	),
	net: required(
		section('corosync.conf’s `net` subsection: the QDevice (qnetd).', {
			host: required(exercised(reference('The QDevice: a server with `role: arbiter`.'))),
			address: exercised(address('Its address, if it has several.')),
			algorithm: exercised(
				choice(
					['ffsplit', 'lms'],
					'Default: `ffsplit` for an even number of nodes, `lms` for an odd one.',
				),
				{weakerIf: ['lms']},
			),
			tie_breaker: exercised(
				z
					.union([z.enum(['lowest', 'highest']), z.int().min(1)], {
						error: '`lowest`, `highest` or a nodeid',
					})
					.describe('Whose side wins an even split. Default: `lowest`.'),
				{weakerIf: 'never'},
			),
			keep_active_partition_tie_breaker: exercised(
				corosyncFlag('Whether the side that had quorum before wins. Default: yes.'),
				{weakerIf: [false]},
			),
			tls: exercised(corosyncFlag('Whether nodes and QDevice use TLS. Default: no.'), {
				weakerIf: [false],
			}),
		}),
	),
});

const quorumSchema = section('corosync.conf’s `quorum` section (votequorum).', {
	expected_votes: exercised(
		wholeNumber('Overrides the sum of the nodes’ votes.', {
			min: 1,
			max: 100_000,
		}),
	),
	two_node: exercised(corosyncFlag('Quorum of one for two nodes.'), {weakerIf: [true]}),
	wait_for_all: exercised(corosyncFlag('No quorum after a start until all nodes were seen once.'), {
		weakerIf: [false],
	}),
	auto_tie_breaker: exercised(corosyncFlag('Whether one side of an even split keeps quorum.'), {
		weakerIf: 'never',
	}),
	auto_tie_breaker_node: exercised(
		z
			.union(
				[z.enum(['lowest', 'highest']), z.array(z.int().min(1)).min(1).max(384), z.int().min(1)],
				{error: '`lowest`, `highest`, a nodeid or a list of nodeids'},
			)
			.describe('Whose side that is. Default: `lowest`.'),
		{weakerIf: 'never'},
	),
	last_man_standing: exercised(corosyncFlag('Whether expected votes fall as nodes leave.'), {
		weakerIf: [true],
	}),
	last_man_standing_window: exercised(timerMs('Time until they fall.')),
	allow_downscale: exercised(
		corosyncFlag('Whether expected votes fall when a node shuts down cleanly.'),
		{weakerIf: [true]},
	),
	device: deviceSchema,
});

const corosyncSchema = section('corosync.conf, as far as it matters to the network.', {
	totem: totemSchema,
	links: z
		.array(linkSchema)
		.min(1, {error: 'at least one link'})
		.max(8, {error: 'at most 8 links (corosync’s limit)'})
		.describe(
			'The links, in order. Default: one link over the interface with the default gateway, which corosync uses when host names resolve to public addresses.',
		),
	quorum: quorumSchema,
});

export const stackSchema = section('The cluster stack that the servers run.', {
	preset: required(
		exercised(
			choice(
				Object.keys(STACK_PRESETS) as (keyof typeof STACK_PRESETS)[],
				'Supplies all values that are not given here.',
			),
			{weakerIf: 'never'},
		),
	),
	clusterName: notJudged(
		thingName.describe('corosync’s cluster_name. Default: the design’s name.'),
	),
	haFencing: exercised(
		bool(
			'Whether a node with highly available guests resets itself when it loses quorum. Default: yes with Proxmox VE, otherwise no.',
		),
		{weakerIf: [false]},
	),
	fencing: fencingSchema,
	haScheduler: exercised(
		choice(
			['basic', 'static'],
			'How the HA manager chooses a guest’s new node (datacenter.cfg, `crs: ha=…`). `basic`, the default: the one with the fewest guests. ' +
				'`static`, from Proxmox VE 7.3 on: by the `memory` and `cpuCores` of nodes and guests.',
		),
		{weakerIf: ['basic']},
	),
	haShutdownPolicy: exercised(
		choice(
			['conditional', 'freeze', 'failover', 'migrate'],
			'What happens to HA guests when their server shuts down cleanly (datacenter.cfg, `ha: ' +
				'shutdown_policy=…`). `migrate`: they move away first, and return. ' +
				'`failover`: they stop, and start elsewhere a minute later. `freeze`: they stop until it is back. ' +
				'`conditional`, the default: `freeze` for a reboot, `failover` for a shutdown.',
		),
		{weakerIf: 'never'},
	),
	corosync: corosyncSchema,
	routing: routingSchema,
	ceph: cephSchema,
	gluster: glusterSchema,
	iscsi: z.record(thingName, iscsiSchema).describe('Shared disks over iSCSI.'),
	nvme: z.record(thingName, nvmeSchema).describe('Shared disks over NVMe/TCP.'),
	fc: z.record(thingName, hbaDiskSchema).describe('Shared disks over Fibre Channel.'),
	sas: z.record(thingName, hbaDiskSchema).describe('Shared disks over SAS.'),
	nfs: z
		.record(thingName, shareSchema)
		.describe(
			'NFS shares, mounted `hard` as Proxmox VE does it: while the server is down, guests stall.',
		),
	smb: z
		.record(thingName, shareSchema)
		.describe(
			'SMB shares, mounted `soft`, which is the default: after 3 minutes without the server, writes fail.',
		),
	drbd: z.record(thingName, drbdSchema).describe('Disks that DRBD replicates.'),
	sanlock: sanlockSchema,
});
