/**
 * The log messages of network storage clients. A path is one connection to a storage: an iSCSI session, an NVMe controller, a
 * Fibre Channel port or one device of a multipath map. The storage itself is away only when no path is left.  The kernel's
 * messages are from drivers/scsi (libiscsi.c, scsi_transport_iscsi.c, scsi_transport_fc.c, scsi_lib.c), drivers/nvme/host,
 * drivers/md/dm-mpath.c, net/sunrpc/clnt.c, fs/smb/client/connect.c and fs/ceph/mds_client.c. The daemons' messages are from
 * open-iscsi (usr/initiator.c, io.c), multipath-tools (multipathd/main.c, libmultipath/structs_vec.c) and pve-storage
 * (src/PVE/Storage.pm and its plugins).
 */
import {
	anyOfPatterns,
	type Rule,
	type LogEvent,
	type LogEventKind,
	type ReadSigns,
} from './sign.types.ts';
import {captured} from './shared-signs.ts';

/** The `detail` of an event about a path. Multipath names a path by its device (`sdb`), and the device mapper by its number (`8:16`). */
export type PathProtocol = 'iscsi' | 'nvme' | 'fc' | 'multipath' | 'device-mapper';

/** The client that lost a storage, as an event's `detail` names it. `proxmox` and `backup` are the probes of Proxmox VE. */
export type StorageClient =
	| 'nfs'
	| 'nfs-timeout'
	| 'smb'
	| 'cephfs'
	| 'drbd'
	| 'multipath'
	| 'nvme'
	| 'proxmox'
	| 'backup'
	| 'file-system'
	| 'pool';

/** Builds an event about the path or storage that the pattern's one matching group names. */
const about =
	(kind: LogEventKind, detail: PathProtocol | StorageClient) =>
	(groups: readonly string[]): LogEvent => ({kind, what: groups.join(''), detail});

const failingIo =
	(client: StorageClient): ReadSigns =>
	groups => [about('storage-away', client)(groups), about('io-failed', client)(groups)];

const failedConnect = (what: string, detail: string): LogEvent => ({
	kind: 'connect-failed',
	what,
	detail,
});

const ISCSI_KERNEL: readonly Rule[] = [
	// Only a session that is logged in is pinged.
	[
		/\bconnection(\d+):\d+: ping timeout of \d+ secs expired/,
		'path-down',
		{detail: 'iscsi', isOnset: true},
	],
	[/\bconnection(\d+):\d+: detected conn error/, about('path-down', 'iscsi')],
	[
		/\bsession(\d+): session recovery timed out after (\d+) secs/,
		groups => ({...captured('path-given-up', 'what', 'seconds')(groups), detail: 'iscsi'}),
	],
];

const NVME_KERNEL: readonly Rule[] = [
	// A local drive's timeout goes on with what the driver does about it, such as `, aborting`.
	[
		anyOfPatterns(
			/\bnvme (nvme\d+): (?:queue \d+: timeout |I\/O .*QID \d+ timeout\s*$|starting error recovery)/,
			/\bnvme (nvme\d+): (?:Reconnecting in \d+ seconds|Failed reconnect attempt|failed nvme_keep_alive_end_io)/,
			/\bnvme (nvme\d+): NVME-FC\{\d+\}: (?:controller connectivity lost|transport association event|Reconnect attempt in|reset: Reconnect attempt failed)/,
		),
		about('path-down', 'nvme'),
	],
	[
		/\bnvme (nvme\d+): (?:Removing controller|NVME-FC\{\d+\}: (?:Max reconnect attempts|dev_loss_tmo))/,
		about('path-given-up', 'nvme'),
	],
	[
		/\bnvme (nvme\d+): (?:Successfully reconnected|new ctrl: NQN "(?![^"]*discovery)|NVME-FC\{\d+\}: controller connect complete)/,
		about('path-up', 'nvme'),
	],
	[
		/\bnvme (nvme\d+): failed to connect socket: (-\d+)/,
		([, error = '']) => failedConnect('an NVMe target', `error ${error}`),
	],
	[/\b(nvme\d+n\d+): no usable path - requeuing I\/O/, about('storage-away', 'nvme')],
	[/\b(nvme\d+n\d+): no available path - failing I\/O/, failingIo('nvme')],
];

/** DRBD 9 logs each change of state behind the name of its resource (drbd_state.c, print_state_change). */
const DRBD_KERNEL: readonly Rule[] = [
	// A peer that disconnects on purpose leads to `TearDown` instead. DRBD 8 has only one peer, and does not name it.
	[
		/\b(?:drbd ([\w.-]+)(?:(?:\/\d+ drbd\d+)? ([\w.-]+)(?=:))?|(drbd\d+):).{0,120}(?:conn\( (?:Connected|Sync\w+) -> (?:NetworkFailure|Timeout|BrokenPipe) \)|PingAck did not arrive in time)/,
		captured('replica-lost', 'what', 'name', 'what'),
	],
	[
		/\bdrbd ([\w.-]+).{0,100}(?:conn\( Connected -> Disconnecting|disk\( \w+ -> Detaching) \)/,
		about('path-closed', 'drbd'),
	],
	[/\bdrbd ([\w.-]+).{0,100}quorum\( yes -> no \)/, about('storage-away', 'drbd')],
	[/\bdrbd ([\w.-]+).{0,100}quorum\( no -> yes \)/, about('storage-back', 'drbd')],
];

const FILE_SYSTEM_STOPPED =
	/\(([\w-]+)\): (?:Remounting filesystem read-only|Filesystem has been shut down|.*Shutting down filesystem)|\(device ([\w-]+)[^)]*\): forced readonly/;

export const STORAGE_KERNEL: readonly Rule[] = [
	...ISCSI_KERNEL,
	...NVME_KERNEL,
	...DRBD_KERNEL,
	[/device-mapper: thin: (\S+): switching pool to out-of-data-space/, 'thin-pool-full'],
	// The host byte tells a lost connection from an error of the device itself (scsi_status.h).
	[
		/\[(sd[a-z]+)\] .{0,40}hostbyte=DID_TRANSPORT_|recoverable transport error, dev ([\w-]+)/,
		'transport-failed',
	],
	[/\[(sd[a-z]+)\] .{0,20}Sense Key : Medium Error/, 'disk-error', {detail: 'medium'}],
	// The command fails at once, and is not tried again (scsi_error.c, scsi_decide_disposition).
	[
		/\bsd (\d+:\d+:\d+:\d+): (?:\[\w+\] )?reservation conflict|(?:reservation conflict|critical nexus) error, dev ([\w-]+)/,
		'reservation-conflict',
	],
	[/\b(rport-[\d:-]+): blocked FC remote port time out/, about('path-given-up', 'fc')],
	[/multipath: (?:\S+ )?Failing path (\d+:\d+)/, about('path-down', 'device-mapper')],
	[/multipath: (?:\S+ )?Reinstating path (\d+:\d+)/, about('path-up', 'device-mapper')],
	[/queue_if_no_path timeout on (\S+), failing queued IO/, about('io-failed', 'multipath')],
	[
		/\bsd (\d+:\d+:\d+:\d+): (?:\[\w+\] )?(?:rejecting I\/O to (?:offline|dead) device|Device offlined - not ready)/,
		'disk-error',
	],
	// The client gives a request up only on a soft mount, or while it renews its lease. It then logs no `OK`.
	[
		/\bnfs: server (\S+) not responding(, timed out)?/,
		([server = '', timedOut]) =>
			about('storage-away', timedOut === '' ? 'nfs' : 'nfs-timeout')([server]),
	],
	[/\bnfs: server (\S+) OK/, about('storage-back', 'nfs')],
	[
		/CIFS:? VFS: (?:Server |\\+)(\S+) has not responded in \d+ seconds/,
		about('storage-away', 'smb'),
	],
	[/\bceph: .*?\b(mds\d+) (?:hung|caps stale)/, about('storage-away', 'cephfs')],
	[
		/\bceph: .*?\b(mds\d+) (?:came back|caps renewed|reconnect success|recovery completed)/,
		about('storage-back', 'cephfs'),
	],
	// A loop device holds the disk of a container, or an image.
	[
		FILE_SYSTEM_STOPPED,
		devices => {
			const what = devices.join('');
			const error: LogEvent = {kind: 'disk-error', what};
			return what.startsWith('loop')
				? error
				: [error, about('storage-away', 'file-system')(devices)];
		},
	],
	[
		/Pool '(\S+)' has encountered an uncorrectable I\/O/,
		([what = '']) => [{kind: 'disk-error', what}, about('storage-away', 'pool')([what])],
	],
];

export const ISCSID: readonly Rule[] = [
	[
		/Kernel reported iSCSI connection (\d+):\d+ error|Nop-out timedout after \d+ seconds on connection (\d+):/,
		about('path-down', 'iscsi'),
	],
	[/[Cc]onnection(\d+):\d+ (?:to \[.*\] )?is operational/, about('path-up', 'iscsi')],
	[/Connection(\d+):\d+ to \[.*\] is shutdown/, about('path-closed', 'iscsi')],
	[
		/(?:connect|cannot make (?:a )?connection) to (\S+?):? (?:failed \(([^)]+)\)|(timed out)|\((-?\d+,\d+)\))/,
		([portal = '', ...reasons]) => failedConnect(`the iSCSI portal ${portal}`, reasons.join('')),
	],
	[
		/login rejected: (.{1,100})/,
		([reason = '']) => failedConnect('an iSCSI target', `login rejected: ${reason}`),
	],
];

const multipathSign =
	(kind: LogEventKind) =>
	(groups: readonly string[]): LogEvent =>
		about(kind, groups.join('').includes(':') ? 'device-mapper' : 'multipath')(groups);

export const MULTIPATHD: readonly Rule[] = [
	[
		/(?<!\S)(\S+): remaining active paths: (\d+)/,
		([map = '', count]) =>
			about(count === '0' ? 'storage-away' : 'storage-back', 'multipath')([map]),
	],
	[/(?<!\S)(\S+): Entering recovery mode: max_retries/, about('storage-away', 'multipath')],
	[/(?<!\S)(\S+): Recovered to normal mode/, about('storage-back', 'multipath')],
	[/(?<!\S)(\S+): Disable queueing/, failingIo('multipath')],
	[
		/checker failed path (\S+) in map|(?<!\S)(\S+): mark as failed|\b(sd[a-z]+)(?: -|:) (?:path offline|\w+ checker (?:reports path is down|timed out))/,
		multipathSign('path-down'),
	],
	[
		/(?<!\S)(\S+): reinstated|\b(sd[a-z]+)(?: -|:) \w+ checker reports path is up/,
		multipathSign('path-up'),
	],
];

/** pvestatd probes every storage each ten seconds, and a task probes the storage that it needs. Neither logs a return. */
export const PROXMOX_STORAGE: readonly Rule[] = [
	[
		/(?<!\S)(\S+): error fetching datastores - 500 |Can't connect to (\S+:8007) \(/,
		about('storage-away', 'backup'),
	],
	[
		anyOfPatterns(
			/storage '([^']+)' is not online/,
			/(?:unable to|could not) activate storage '([^']+)'/,
			/connection check for storage '([^']+)' failed/,
			/no such volume group '([^']+)'/,
		),
		about('storage-away', 'proxmox'),
	],
	[/\bmount error: (.{1,160})/, ([reason = '']) => failedConnect('a file server', reason.trim())],
];

/** Matches the drivers that serve the guests' disks. Their lines count as harmless only if they are known to be harmless. */
export const STORAGE_DRIVER = anyOfPatterns(
	/^\s*(?:(?:connection|session)\d+:|nvme nvme\d|block nvme|nfs:|NFS\w*:|lockd:|CIFS|device-mapper: multipath)/,
	/^\s*(?:rport-|libceph:|ceph:|rbd:|(?:block )?drbd\d* ?\S*:? |sd \d+:\d+:|md\/raid)/,
);
