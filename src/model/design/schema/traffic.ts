/** What a design adds to the traffic that follows from its guests and storage. */
import {exercised} from '../../../core/key-marks.ts';
import {choice, bool, duration, over, rateLimit, ratio, reference, wholeNumber} from './fields.ts';
import {required, section} from '../../../core/section.ts';

const migrationSchema = section('Live migration (datacenter.cfg, `migration` and `bwlimit`).', {
	over: exercised(
		over(
			'The migration network. Default: what the nodes’ names resolve to: ' +
				'the addresses under `hosts`, else the interface with the default gateway, else `vmbr0`, else the first one',
		),
	),
	limit: exercised(rateLimit('Bandwidth limit of each migration.')),
	workers: exercised(
		wholeNumber(
			'How many migrations, or starts of HA guests, run at once on a node (`max_workers`). Default: 4.',
			{
				min: 1,
				max: 1000,
			},
		),
	),
	stoppedHaGuests: exercised(
		wholeNumber(
			'The most HA guests in the state `stopped` or `disabled` that a node can have. Each takes a worker twice as often as a running one. Default: 0.',
			{min: 0, max: 10_000},
		),
	),
});

const replicationSchema = section('ZFS replication of the guests that have `replication`.', {
	over: exercised(
		over(
			'The replication network. Proxmox VE has none before version 9, and ignores it. Default: the migration network',
		),
	),
	limit: exercised(rateLimit('Bandwidth limit of each job (`rate` in replication.cfg).')),
});

const backupSchema = section('A backup job for all guests. All nodes run it at the same time.', {
	to: required(
		exercised(
			reference('The backup server: an entry under `servers`, usually with `role: bystander`.'),
		),
	),
	over: exercised(
		reference('Its interface that takes the backups. Default: the first one that a node reaches.'),
	),
	every: exercised(duration('Time between backups. Default: 1d.')),
	limit: exercised(rateLimit('Bandwidth limit of each node (`bwlimit` of the backup job).')),
	incremental: exercised(
		bool(
			'Whether only changed data is sent after the first backup, as with Proxmox Backup Server. Default: no.',
		),
		{weakerIf: 'never'},
	),
	changeDetection: exercised(
		choice(
			['legacy', 'data', 'metadata'],
			'`pbs-change-detection-mode`. Only with `metadata` does an incremental backup skip reading a container’s unchanged files. Default: `legacy`.',
		),
		{weakerIf: 'never'},
	),
});

export const trafficSchema = section(
	'Networks and limits for bulk traffic. The traffic itself follows from the guests and the storage.',
	{
		migration: migrationSchema,
		replication: replicationSchema,
		backup: backupSchema,
		guests: section('The guests’ own traffic.', {
			limit: exercised(rateLimit('Bandwidth limit of each guest’s NIC (`rate`).')),
		}),
		changedPerDay: exercised(
			ratio(
				'The share of each guest’s disk that is rewritten in a day. Without it, replications and incremental backups are timed as full copies ' +
					'and not judged, and lost data rests on a guess of 5 %.',
			),
		),
	},
);
