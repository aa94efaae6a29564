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
	{
		pattern: /\bconnection(\d+):\d+: ping timeout of \d+ secs expired/,
		kind: 'path-down',
		fields: {detail: 'iscsi', isOnset: true},
	},
	{pattern: /\bconnection(\d+):\d+: detected conn error/, read: about('path-down', 'iscsi')},
	{
		pattern: /\bsession(\d+): session recovery timed out after (\d+) secs/,
		read: groups => ({
			...captured('path-given-up', {what: 1, seconds: 2})(groups),
			detail: 'iscsi',
		}),
	},
];

const NVME_KERNEL: readonly Rule[] = [
	// A local drive's timeout goes on with what the driver does about it, such as `, aborting`.
	{
		pattern: anyOfPatterns(
			/\bnvme (nvme\d+): (?:queue \d+: timeout |I\/O .*QID \d+ timeout\s*$|starting error recovery)/,
			/\bnvme (nvme\d+): (?:Reconnecting in \d+ seconds|Failed reconnect attempt|failed nvme_keep_alive_end_io)/,
			/\bnvme (nvme\d+): NVME-FC\{\d+\}: (?:controller connectivity lost|transport association event|Reconnect attempt in|reset: Reconnect attempt failed)/,
		),
		read: about('path-down', 'nvme'),
	},
	{
		pattern:
			/\bnvme (nvme\d+): (?:Removing controller|NVME-FC\{\d+\}: (?:Max reconnect attempts|dev_loss_tmo))/,
		read: about('path-given-up', 'nvme'),
	},
	{
		pattern:
			/\bnvme (nvme\d+): (?:Successfully reconnected|new ctrl: NQN "(?![^"]*discovery)|NVME-FC\{\d+\}: controller connect complete)/,
		read: about('path-up', 'nvme'),
	},
	{
		pattern: /\bnvme (nvme\d+): failed to connect socket: (-\d+)/,
		read: ([, error = '']) => failedConnect('an NVMe target', `error ${error}`),
	},
	{
		pattern: /\b(nvme\d+n\d+): no usable path - requeuing I\/O/,
		read: about('storage-away', 'nvme'),
	},
	{pattern: /\b(nvme\d+n\d+): no available path - failing I\/O/, read: failingIo('nvme')},
];

/** DRBD 9 logs each change of state behind the name of its resource (drbd_state.c, print_state_change). */
const DRBD_KERNEL: readonly Rule[] = [
	// A peer that disconnects on purpose leads to `TearDown` instead. DRBD 8 has only one peer, and does not name it.
	{
		pattern:
			/\b(?:drbd ([\w.-]+)(?:(?:\/\d+ drbd\d+)? ([\w.-]+)(?=:))?|(drbd\d+):).{0,120}(?:conn\( (?:Connected|Sync\w+) -> (?:NetworkFailure|Timeout|BrokenPipe) \)|PingAck did not arrive in time)/,
		read: captured('replica-lost', {what: [1, 3], name: 2}),
	},
	{
		pattern:
			/\bdrbd ([\w.-]+).{0,100}(?:conn\( Connected -> Disconnecting|disk\( \w+ -> Detaching) \)/,
		read: about('path-closed', 'drbd'),
	},
	{pattern: /\bdrbd ([\w.-]+).{0,100}quorum\( yes -> no \)/, read: about('storage-away', 'drbd')},
	{pattern: /\bdrbd ([\w.-]+).{0,100}quorum\( no -> yes \)/, read: about('storage-back', 'drbd')},
];

const FILE_SYSTEM_STOPPED =
	/\(([\w-]+)\): (?:Remounting filesystem read-only|Filesystem has been shut down|.*Shutting down filesystem)|\(device ([\w-]+)[^)]*\): forced readonly/;

export const STORAGE_KERNEL: readonly Rule[] = [
	...ISCSI_KERNEL,
	...NVME_KERNEL,
	...DRBD_KERNEL,
	{
		pattern: /device-mapper: thin: (\S+): switching pool to out-of-data-space/,
		kind: 'thin-pool-full',
	},
	// The host byte tells a lost connection from an error of the device itself (scsi_status.h).
	{
		pattern:
			/\[(sd[a-z]+)\] .{0,40}hostbyte=DID_TRANSPORT_|recoverable transport error, dev ([\w-]+)/,
		kind: 'transport-failed',
	},
	{
		pattern: /\[(sd[a-z]+)\] .{0,20}Sense Key : Medium Error/,
		kind: 'disk-error',
		fields: {detail: 'medium'},
	},
	// The command fails at once, and is not tried again (scsi_error.c, scsi_decide_disposition).
	{
		pattern:
			/\bsd (\d+:\d+:\d+:\d+): (?:\[\w+\] )?reservation conflict|(?:reservation conflict|critical nexus) error, dev ([\w-]+)/,
		kind: 'reservation-conflict',
	},
	{
		pattern: /\b(rport-[\d:-]+): blocked FC remote port time out/,
		read: about('path-given-up', 'fc'),
	},
	{
		pattern: /multipath: (?:\S+ )?Failing path (\d+:\d+)/,
		read: about('path-down', 'device-mapper'),
	},
	{
		pattern: /multipath: (?:\S+ )?Reinstating path (\d+:\d+)/,
		read: about('path-up', 'device-mapper'),
	},
	{
		pattern: /queue_if_no_path timeout on (\S+), failing queued IO/,
		read: about('io-failed', 'multipath'),
	},
	{
		pattern:
			/\bsd (\d+:\d+:\d+:\d+): (?:\[\w+\] )?(?:rejecting I\/O to (?:offline|dead) device|Device offlined - not ready)/,
		kind: 'disk-error',
	},
	// The client gives a request up only on a soft mount, or while it renews its lease. It then logs no `OK`.
	{
		pattern: /\bnfs: server (\S+) not responding(, timed out)?/,
		read: ([server = '', timedOut]) =>
			about('storage-away', timedOut === '' ? 'nfs' : 'nfs-timeout')([server]),
	},
	{pattern: /\bnfs: server (\S+) OK/, read: about('storage-back', 'nfs')},
	{
		pattern: /CIFS:? VFS: (?:Server |\\+)(\S+) has not responded in \d+ seconds/,
		read: about('storage-away', 'smb'),
	},
	{pattern: /\bceph: .*?\b(mds\d+) (?:hung|caps stale)/, read: about('storage-away', 'cephfs')},
	{
		pattern:
			/\bceph: .*?\b(mds\d+) (?:came back|caps renewed|reconnect success|recovery completed)/,
		read: about('storage-back', 'cephfs'),
	},
	// A loop device holds the disk of a container, or an image.
	{
		pattern: FILE_SYSTEM_STOPPED,
		read: devices => {
			const what = devices.join('');
			const error: LogEvent = {kind: 'disk-error', what};
			return what.startsWith('loop')
				? error
				: [error, about('storage-away', 'file-system')(devices)];
		},
	},
	{
		pattern: /Pool '(\S+)' has encountered an uncorrectable I\/O/,
		read: ([what = '']) => [{kind: 'disk-error', what}, about('storage-away', 'pool')([what])],
	},
];

export const ISCSID: readonly Rule[] = [
	{
		pattern:
			/Kernel reported iSCSI connection (\d+):\d+ error|Nop-out timedout after \d+ seconds on connection (\d+):/,
		read: about('path-down', 'iscsi'),
	},
	{
		pattern: /[Cc]onnection(\d+):\d+ (?:to \[.*\] )?is operational/,
		read: about('path-up', 'iscsi'),
	},
	{pattern: /Connection(\d+):\d+ to \[.*\] is shutdown/, read: about('path-closed', 'iscsi')},
	{
		pattern:
			/(?:connect|cannot make (?:a )?connection) to (\S+?):? (?:failed \(([^)]+)\)|(timed out)|\((-?\d+,\d+)\))/,
		read: ([portal = '', ...reasons]) =>
			failedConnect(`the iSCSI portal ${portal}`, reasons.join('')),
	},
	{
		pattern: /login rejected: (.{1,100})/,
		read: ([reason = '']) => failedConnect('an iSCSI target', `login rejected: ${reason}`),
	},
];

const multipathSign =
	(kind: LogEventKind) =>
	(groups: readonly string[]): LogEvent =>
		about(kind, groups.join('').includes(':') ? 'device-mapper' : 'multipath')(groups);

export const MULTIPATHD: readonly Rule[] = [
	{
		pattern: /(?<!\S)(\S+): remaining active paths: (\d+)/,
		read: ([map = '', count]) =>
			about(count === '0' ? 'storage-away' : 'storage-back', 'multipath')([map]),
	},
	{
		pattern: /(?<!\S)(\S+): Entering recovery mode: max_retries/,
		read: about('storage-away', 'multipath'),
	},
	{pattern: /(?<!\S)(\S+): Recovered to normal mode/, read: about('storage-back', 'multipath')},
	{pattern: /(?<!\S)(\S+): Disable queueing/, read: failingIo('multipath')},
	{
		pattern:
			/checker failed path (\S+) in map|(?<!\S)(\S+): mark as failed|\b(sd[a-z]+)(?: -|:) (?:path offline|\w+ checker (?:reports path is down|timed out))/,
		read: multipathSign('path-down'),
	},
	{
		pattern: /(?<!\S)(\S+): reinstated|\b(sd[a-z]+)(?: -|:) \w+ checker reports path is up/,
		read: multipathSign('path-up'),
	},
];

/** pvestatd probes every storage each ten seconds, and a task probes the storage that it needs. Neither logs a return. */
export const PROXMOX_STORAGE: readonly Rule[] = [
	{
		pattern: /(?<!\S)(\S+): error fetching datastores - 500 |Can't connect to (\S+:8007) \(/,
		read: about('storage-away', 'backup'),
	},
	{
		pattern: anyOfPatterns(
			/storage '([^']+)' is not online/,
			/(?:unable to|could not) activate storage '([^']+)'/,
			/connection check for storage '([^']+)' failed/,
			/no such volume group '([^']+)'/,
		),
		read: about('storage-away', 'proxmox'),
	},
	{
		pattern: /\bmount error: (.{1,160})/,
		read: ([reason = '']) => failedConnect('a file server', reason.trim()),
	},
];

/** Matches the drivers that serve the guests' disks. Their lines count as harmless only if they are known to be harmless. */
export const STORAGE_DRIVER = anyOfPatterns(
	/^\s*(?:(?:connection|session)\d+:|nvme nvme\d|block nvme|nfs:|NFS\w*:|lockd:|CIFS|device-mapper: multipath)/,
	/^\s*(?:rport-|libceph:|ceph:|rbd:|(?:block )?drbd\d* ?\S*:? |sd \d+:\d+:|md\/raid)/,
);
