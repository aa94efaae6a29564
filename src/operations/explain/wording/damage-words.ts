/** What each kind of damage to data is called, and what to do about it. */
import type {Damage} from '../../../engines/logs/words/data-damage.ts';
import type {Observation} from '../reading/observation.types.ts';

type Words = readonly [clause: (what: string, node: string) => string, remedy: string];

const WORDS: Readonly<Record<Damage, Words>> = {
	'drbd-split': [
		(what, node) => `DRBD on ${node} found a split brain of ${what}: its copies have diverged`,
		'Back up both DRBD copies, then discard the changes of one (`drbdadm connect --discard-my-data`). Set up DRBD’s quorum or fencing.',
	],
	'drbd-resolved': [
		(what, node) =>
			`DRBD on ${node} ended a split brain of ${what} by discarding one side’s changes`,
		'Check which writes are missing. Set up DRBD’s quorum or fencing.',
	],
	'drbd-verify': [
		(what, node) => `DRBD on ${node} found blocks of ${what} that differ between its copies`,
		'Find out which DRBD copy is right before you resynchronise. Swap and guests that write without a cache can cause harmless differences.',
	],
	'gluster-split': [
		what => `Gluster reported files in split brain on the volume ${what}`,
		'`gluster volume heal VOLUME info split-brain` lists the files. Back up their copies before you choose one.',
	],
	'gluster-bitrot': [
		what => `Gluster found corrupt files on the volume ${what}`,
		'`gluster volume bitrot VOLUME scrub status` lists the files. Restore them from another brick or a backup.',
	],
	'ceph-copies': [
		() => 'Ceph found damaged or inconsistent copies of objects',
		'`rados list-inconsistent-obj PG` shows which copy is bad. Check that OSD’s disk before `ceph pg repair`.',
	],
	'ceph-unfound': [
		() => 'Ceph could not find the latest copy of some objects',
		'`ceph pg PG query` names the OSDs that may have the objects. Bring those back before you mark anything as lost.',
	],
	cephfs: [
		() => 'CephFS reported damaged metadata',
		'`ceph tell mds.NAME damage ls` lists the damage. Export the journal before any repair.',
	],
	zfs: [
		(what, node) => `ZFS on ${node} could not read or repair data in the pool ${what}`,
		'`zpool status -v` lists the damaged files. Check the disks, scrub the pool, and restore what stays damaged.',
	],
	'file-system': [
		(what, node) => `${node} found damage in the file system on ${what}`,
		'Check the storage below the file system, and take a copy before you unmount and repair it.',
	],
	raid: [
		(what, node) => `the RAID ${what} of ${node} had no readable copy of some blocks`,
		'Check the RAID’s disks (`smartctl -a`), and restore the affected files from a backup.',
	],
};

const wordsOf = ({detail}: Observation): Words => WORDS[detail as Damage];

export const damageClause = (node: string, what: string, line: Observation): string =>
	wordsOf(line)[0](what, node);

export const damageRemedy = (line: Observation): string => wordsOf(line)[1];
