/** The words that a masked log may keep. They are the programs' own, so they say nothing about whose log it is. */
import {once} from 'es-toolkit/function';
import {knownWordings} from '../../../engines/logs/words/index.ts';

/** The words of timestamps, of the messages around what a rule matches, and those that rules give their events. */
const FURTHER_WORDS = `
	jan feb mar apr may jun jul aug sep oct nov dec mon tue wed thu fri sat sun utc gmt cet cest am pm
	a about after again all already an and any are as at be because been before but by can could did do does due for from had has have if in
	into is it its more no none not now of off on one only or other our out over same since so some still than that the then there this
	through to too until up via was we were when while who will with without yet
	abrt age agent allowing assign await away backup behalf bitrot blk both card cephfs channel chosen cmd committed consensus consider
	container control copies crash deadline debian decided detached device died disrupted divide driverbyte duplex dynamic early ended entered
	entries failover flapped flow forward front full gave gbps given giving grace guest half hangs head iface inactivity inf iter jobs journal
	lacp last late lines log mapper mbps medium messages moved msgid my never notification ondisk opcode overheated packets paxos peering
	peon permission phys please portal preempt pri prio programs proxmox quickly quoted ranks reclaim reconnects recv replica reporters restarted
	second sector segment seg seq serv service settings shrunk sigusr silent smb smp snapshot src stdin stops stored suggest suspended syslog
	tag threshold transaction tunnel tur txn txt gz unclean unnamed usb version vote voteq warning writes zfs
	availability damage damaged degraded disallowed gluster misplaced object ops osdmap pg pgs raid redundancy reduced resolved unfound
	afr aio alert binutils build buildd builder cfg crit debug dm emerg err gcc gnu inactive incomplete info iqn ld mgr nbd notice oldest
	openvpn org osd parser rbd recovery snapc stale undersized vlan warn
	atlantic be2net bnx2 bnx2x bnxt e1000 e1000e i40e ice igb igc ixgbe mlx4 mlx5 r8152 r8169 tg3 virtio vmxnet3`;

const publicWords = once(
	() =>
		new Set(
			[FURTHER_WORDS, ...knownWordings()].flatMap(
				text =>
					text
						.replaceAll(/\\[a-z]/gi, ' ')
						.toLowerCase()
						.match(/[a-z][a-z\d]*/g) ?? [],
			),
		),
);

/** Numbers, also with a unit, in hexadecimal or as part of a time. Long ones may be serial numbers. */
const NUMBER =
	/^(?:0x[\da-f]{1,16}|(?=.*\d)[\da-f]{1,8}|[\da-f]{2}|\d{1,13}(?:[mun]?s|[kmgt]i?b|[mg]bps|t\d\d|z)?)$/;

/** The names that Linux and Proxmox VE give to ports, disks and the like. An `enx` name holds the MAC address. */
const DEVICE =
	/^(?:(?:eth|en[ops]|em|nic|bond|br|vmbr|vlan|wg|tap|tun|loop|md|dm|nvme|drbd|rbd|ata|mds|host|session|connection|ring|link)\d{1,6}(?:(?:[a-z]|np)\d{1,3})*|[sv]d[a-z]{1,2}\d{0,2}|mpath[a-z])$/;

/** Takes a run of letters and digits, in lower case. A known word is public in singular and plural. */
export const isPublicWord = (word: string): boolean =>
	[word, `${word}s`, word.replace(/s$/, '')].some(form => publicWords().has(form)) ||
	NUMBER.test(word) ||
	DEVICE.test(word);
