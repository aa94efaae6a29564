/** Storage that servers share: Ceph, Gluster, disks on a SAN, shares and sanlock, with the daemons' own keys where they have any. */
import * as z from 'zod';
import {exercised, notJudged} from '../../../core/key-marks.ts';
import {
	choice,
	address,
	bool,
	deviceName,
	listOf,
	memorySize,
	over,
	reference,
	thingName,
	wholeNumber,
} from './fields.ts';
import {required, section} from '../../../core/section.ts';

export const servers = (description: string) =>
	listOf(deviceName, 'server', 64).describe(description);

export const cephSchema = section('Ceph: its monitors, and where its data lies.', {
	monitors: required(exercised(servers('The servers with a monitor, the first with rank 0.'))),
	over: required(exercised(over('The public network, which monitors, OSDs and clients use'))),
	cluster_network: exercised(
		over('The network on which OSDs replicate to each other, if it is not the public one'),
	),
	osds: exercised(
		z
			.record(deviceName, wholeNumber('OSDs on this server.', {min: 1, max: 1000}))
			.describe('The servers that hold data, and how many OSDs each has.'),
	),
	osd_memory_target: exercised(
		memorySize(
			'The memory of each OSD. Default: 4GiB, which is an assumption; Proxmox recommends 8GiB.',
		),
	),
	size: exercised(wholeNumber('Copies of every object. Default: 3.', {min: 1, max: 10})),
	min_size: exercised(
		wholeNumber('Copies without which nothing is written. Default: `size` − ⌊`size`/2⌋.', {
			min: 1,
			max: 10,
		}),
	),
	mon_osd_min_down_reporters: exercised(
		wholeNumber(
			'Hosts that have to report a silent OSD before it is marked down. With fewer left, writes block for 15 minutes or more, so two hosts need 1. Default: 2.',
			{min: 1, max: 64},
		),
	),
	failure_domain: exercised(
		choice(
			['osd', 'host', 'site'],
			'What holds at most one copy of an object (the `chooseleaf` step of the CRUSH rule). ' +
				'`osd`: all copies may be on one server. ' +
				'`site`: a name under `sites`, for CRUSH’s `rack`, `room` or `datacenter`. Default: `host`.',
		),
		{weakerIf: ['host', 'osd']},
	),
	tiebreaker_mon: exercised(
		deviceName.describe(
			'Stretch mode: two sites with two copies each, and at a third this monitor, ' +
				'which decides which of them survives (`ceph mon enable_stretch_mode`). `size` is then 4, and `min_size` 2.',
		),
	),
	election_strategy: exercised(
		choice(
			['classic', 'connectivity'],
			'Which monitor leads (`ceph mon set election_strategy`). ' +
				'`classic`: the lowest rank; two that lose contact while a third hears both elect forever. ' +
				'`connectivity`: the one that most others reach. Default: `classic`, in stretch mode `connectivity`.',
		),
		{weakerIf: ['classic']},
	),
});

const glusterOptions = section('Options as `gluster volume set` takes them.', {
	'network.ping-timeout': exercised(
		wholeNumber(
			'In seconds. A client drops a silent brick after one to two such timeouts. Default: 42.',
			{
				min: 1,
				max: 1013,
			},
		),
	),
	'network.frame-timeout': notJudged(
		wholeNumber('Seconds until a request without an answer fails. Default: 1800.', {
			min: 1,
			max: 86_400,
		}),
		{weakerIf: 'lower'},
	),
	'cluster.quorum-type': exercised(
		choice(
			['none', 'auto', 'fixed'],
			'How many bricks a client needs for a write. `auto`: more than half, or half with the first. Default: `none` for two bricks, `auto` for more.',
		),
		{weakerIf: ['fixed', 'none']},
	),
	'cluster.quorum-count': exercised(
		wholeNumber('`fixed`: the bricks that a write needs.', {
			min: 1,
			max: 64,
		}),
	),
	'cluster.server-quorum-type': exercised(
		choice(
			['none', 'server'],
			'`server`: a glusterd without a majority of the pool stops its bricks. Default: `none`.',
		),
		{weakerIf: ['none']},
	),
});

const glusterVolumeSchema = section('A replicated volume.', {
	bricks: required(
		exercised(
			servers('The servers that hold a copy each, in the order of `gluster volume create`.'),
		),
	),
	arbiter: exercised(
		bool('Whether the last brick holds names only (replica 3 arbiter 1). Default: no.'),
		{weakerIf: 'never'},
	),
	clients: exercised(
		servers('The servers that mount it. Default: those with data or with guests on it.'),
	),
	distributedWith: exercised(
		z
			.array(thingName)
			.max(64)
			.describe(
				'The other replica sets of a distributed volume, each written as a volume of its own. A guest on this volume needs all of them.',
			),
	),
	options: glusterOptions,
});

export const glusterSchema = section('GlusterFS with replicated volumes.', {
	over: required(exercised(over('What bricks and clients communicate over'))),
	volumes: required(z.record(thingName, glusterVolumeSchema).describe('The volumes.')),
});

const multipathSchema = section('multipath.conf, for a disk with several paths.', {
	no_path_retry: exercised(
		z
			.union([z.enum(['fail', 'queue']), z.int().min(1).max(86_400)], {
				error: '`fail`, `queue` or a number of path checks',
			})
			.describe(
				'What becomes of requests once no path is left: an error at once, waiting until a path is back, or waiting for that many path checks. Default: `fail`.',
			),
		{weakerIf: 'never'},
	),
	polling_interval: exercised(
		wholeNumber('Seconds between two checks of a path. Default: 5.', {
			min: 1,
			max: 3600,
		}),
	),
	fast_io_fail_tmo: exercised(
		wholeNumber(
			'Seconds that requests wait for a lost session before they take another path; multipathd sets it as the session’s `replacement_timeout`. Default: 5.',
			{min: 1, max: 86_400},
		),
	),
});

/** The keys that all SAN disks share. */
const diskShape = {
	target: required(
		exercised(
			z
				.union([deviceName, listOf(deviceName, 'controller', 8)], {
					error: 'the name of an array or server, or a list of controllers',
				})
				.describe(
					'The array or server that holds the disk. A list names servers that are the controllers of one array, the preferred one first.',
				),
		),
	),
	initiators: required(exercised(servers('The servers that use it.'))),
	over: required(
		exercised(
			z
				.union(
					[
						over('What the target and its initiators communicate over'),
						listOf(over('One path'), 'path', 8),
					],
					{error: 'the name of an interface or overlay, or a list with one for each path'},
				)
				.describe(
					'What target and initiators communicate over: an interface or overlay, for all servers or for each. ' +
						'With multipath a list, `[eth1, eth2]`. Every port of an array in the subnet of that interface is a path; ' +
						'a target that is a server needs an interface of that name.',
				),
		),
	),
	zoning: exercised(
		z
			.record(
				deviceName,
				z
					.array(reference('An array, a controller, or `controller.port`.'))
					.min(1, {error: 'at least one target'})
					.max(64),
			)
			.describe(
				'The targets that an initiator may see, such as `{node1..2: [east]}`. Default: all that it reaches.',
			),
	),
	protection: exercised(
		choice(
			['none', 'leases', 'cluster-lvm', 'single-user'],
			'What keeps two servers from writing to the same place: sanlock’s leases, cluster locks over LVM, or use by one server only. Default: `none`.',
		),
		{weakerIf: ['none']},
	),
};

const keepsTrying = exercised(
	bool(
		'Whether hosts try each path until it answers, as the runbook sets them up. ' +
			'Without that, Linux logs in only at boot, and deletes an NVMe/TCP path after `ctrl_loss_tmo`. ' +
			'Default: no, except where Proxmox VE’s iSCSI storage logs in again by itself. The runbook leaves the retries out only for `false`.',
	),
	{weakerIf: [false]},
);

export const iscsiSchema = section('A disk that several servers see over iSCSI.', {
	...diskShape,
	keepsTrying,
	multipath: multipathSchema,
	initiator: exercised(
		choice(
			['open-iscsi', 'libiscsi'],
			'open-iscsi in the kernel, or libiscsi inside qemu. Default: `open-iscsi`.',
		),
		{weakerIf: 'never'},
	),
	replacement_timeout: exercised(
		wholeNumber(
			'open-iscsi: seconds that requests wait for a lost session before they fail. Default: 120.',
			{min: 0, max: 86_400},
		),
	),
});

export const nvmeSchema = section('A namespace over NVMe/TCP, with the kernel’s own multipath.', {
	...diskShape,
	keepsTrying,
	ctrl_loss_tmo: exercised(
		wholeNumber(
			'Seconds that requests wait without any path before they fail; -1: forever. ' +
				'Default: 600. The export writes it as `fast_io_fail_tmo`, unless `keepsTrying` is false.',
			{min: -1, max: 86_400},
		),
	),
});

export const hbaDiskSchema = section(
	'A LUN over Fibre Channel or SAS. `over` names the initiators’ interfaces of `kind: hba`; ' +
		'every port of the target that is cabled to one, directly or through switches, is a path.',
	{...diskShape, multipath: multipathSchema},
);

export const shareSchema = section(
	'A folder on one server, in which the disks of guests lie as files.',
	{
		server: required(
			exercised(
				deviceName.describe(
					'The server or array that holds the files. ' +
						'An array’s first port in the clients’ subnet has the share’s address, ' +
						'which moves to the next when that port or its controller fails.',
				),
			),
		),
		address: exercised(
			address(
				'The address that the clients mount, if it is not the server’s first on `over`. ' +
					'It may be any address of the server, such as one that they reach by `routes`.',
			),
		),
		clients: required(exercised(servers('The servers that mount it.'))),
		over: required(exercised(over('What the server and its clients communicate over'))),
	},
);

export const sanlockSchema = section(
	'sanlock: leases on shared storage, so that a guest runs once.',
	{
		hosts: required(
			exercised(
				z
					.record(deviceName, wholeNumber('The host_id.', {min: 1, max: 2000}))
					.describe('The servers that take leases, with their host_id.'),
			),
		),
		storage: required(
			exercised(reference('Where the lockspace lies: `gluster:VOLUME` or `iscsi:DISK`.')),
		),
		io_timeout: exercised(
			wholeNumber('Seconds that a disk operation may take. Default: 10.', {
				min: 1,
				max: 600,
			}),
		),
		watchdog: exercised(
			bool('Whether wdmd resets a host that cannot renew its lease. Default: yes.'),
			{weakerIf: [false]},
		),
		fixedHostNames: exercised(
			bool(
				'Whether each host has `our_host_name` in sanlock.conf, as the runbook asks. ' +
					'Without it, a host that has crashed first waits out its own old lease. Default: no.',
			),
			{weakerIf: [false]},
		),
	},
);
