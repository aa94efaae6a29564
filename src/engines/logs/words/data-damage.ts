/**
 * The log messages that report damaged or diverged data. They are from DRBD (drbd_receiver.c, drbd_sender.c), Gluster (xlators/cluster/afr,
 * features/bit-rot), OpenZFS (zed.d/all-syslog.sh), Ceph's scrubber, and the kernel's file systems and software RAID.
 */
import {anyOfPatterns, type LogEvent, type Rule} from './sign.types.ts';

/** The `detail` of an event about damage. */
export type Damage =
	| 'drbd-split'
	| 'drbd-resolved'
	| 'drbd-verify'
	| 'gluster-split'
	| 'gluster-bitrot'
	| 'ceph-copies'
	| 'ceph-unfound'
	| 'cephfs'
	| 'zfs'
	| 'file-system'
	| 'raid';

const SPLITS: readonly Damage[] = ['drbd-split', 'drbd-resolved', 'gluster-split'];

export const damageSign = (detail: Damage, what = ''): LogEvent => ({
	kind: SPLITS.includes(detail) ? 'storage-split' : 'data-damaged',
	what,
	detail,
});

/** The one group of the pattern that matches names what is damaged. */
const rule = (detail: Damage, ...patterns: readonly RegExp[]): Rule => ({
	pattern: anyOfPatterns(...patterns),
	read: groups => damageSign(detail, groups.join('')),
});

const ofDrbd = (message: RegExp): RegExp =>
	new RegExp(String.raw`(?:drbd |(?=drbd\d))([\w.-]+).{0,80}(?:${message.source})`);

export const DAMAGE_IN_KERNEL: readonly Rule[] = [
	rule('drbd-resolved', ofDrbd(/Split-Brain detected.{0,40}ally (?:re)?solved/)),
	rule('drbd-split', ofDrbd(/Split-Brain detected|drbdadm split-brain/)),
	rule('drbd-verify', ofDrbd(/Online verify found \d+ \d+k blocks? out of sync/)),
	rule(
		'file-system',
		// ext4 also logs an error for each request that its disk fails, which says nothing about the data.
		/EXT[234]-fs error \(device ([\w-]+)\)(?!.*(?:aborted|reading directory|IO failure|I\/O error|unable to read|[Cc]annot read))/,
		/EXT4-fs \(([\w-]+)\): .*(?:potential data loss|Data will be lost)/,
		/XFS \(([\w-]+)\): (?:Metadata (?:corruption|CRC error) detected|Corruption detected|Internal error|Unmount and run xfs_repair)/,
		/BTRFS \w+ \(device ([\w-]+)[^)]*\): .{0,10}(?:unable to fixup|csum failed|checksum (?:error|verify failed)|corrupt (?:leaf|node)|parent transid verify failed)/,
		/(?:GFS2|gfs2): fsid=(\S+): fatal: (?:filesystem consistency error|invalid metadata block)/,
		/OCFS2: ERROR \(device ([\w-]+)\)/,
	),
	rule(
		'raid',
		/md\/raid\d*:(\w+): .{0,20}(?:read error not correctable|unrecoverable I\/O read error)/,
	),
];

export const ZED: readonly Rule[] = [
	rule('zfs', /class=data pool(?:_guid)?='?([^'\s]+)/),
	// ZFS repairs such a block from another copy, and logs `class=data` if there is none.
	{pattern: /class=checksum .*?\bvdev(?:_path)?=(\S+)/, kind: 'disk-error'},
];

export const GLUSTER: readonly Rule[] = [
	rule(
		'gluster-split',
		/ \d+-(\S+)-replicate-\d+: .*(?:split-brain observed|possible split-brain|(?:Gfid|Type) mismatch (?:detected|dectected|for))/,
	),
	rule(
		'gluster-bitrot',
		/ \d+-(\S+)-bit-?rot-\S+ .*(?:CORRUPTION DETECTED|bad object accessed|is a bad object)/,
	),
];

export const DAMAGE_IN_CEPH: readonly Rule[] = [
	rule('ceph-unfound', /\d+ objects unfound and apparently lost/),
	rule('ceph-copies', /scrub:? (?:\d+ missing, \d+ inconsistent objects|[1-9]\d* errors$)/),
];
