/** Finds a node's name in its log lines, or else in the file's path. */
import {groupsOf} from '../../../core/group-by.ts';
import {KNOWN_PROGRAMS, TASK} from '../../../engines/logs/words/index.ts';

/** The host's name without its domain, in the form that a design’s nodes have. */
export function nodeNameOfHost(host: string): string {
	const short = /^[\d.]+$/.test(host) ? host : host.replace(/\..*$/, '');
	const name = short
		.replace(/[^A-Za-z0-9]+/g, '-')
		.slice(0, 50)
		.replace(/^-|-$/g, '');
	return name === '' || name === 'localhost' ? UNNAMED : name;
}

export const UNNAMED = 'this-node';

type Evidence = {
	/** The program that wrote the lines. */
	readonly program: string;
	/** The hosts that other lines name, in this file and in all. */
	readonly inFile: readonly string[];
	readonly inAll: readonly string[];
	readonly allFiles: readonly string[];
	/** The files with lines of this program that name no host. */
	readonly alike: readonly string[];
	/** The nodes of the design, and those that the lines speak of. */
	readonly mentioned: readonly string[];
};

/**
 * Finds the node for lines that name no host: a known one that the path names (`pve1/corosync.log`, `dmesg-pve1.txt`), else the
 * file's only host, else what the path says beside the kind of log. Such a name counts only if the lines or the design have it, if it is
 * numbered like a host, or if it sets the file apart from others.
 */
export function hostOfFile(file: string, evidence: Evidence): string {
	const {program, inFile, inAll, allFiles} = evidence;
	const [base = '', parent = ''] = partsOf(file);
	const longestFirst = inAll.toSorted((a, b) => b.length - a.length);
	const only = (hosts: readonly string[]) => (hosts.length === 1 ? hosts[0] : undefined);
	const folder = folderOf(file);
	// Gluster names its logs after mount points and bricks, and Proxmox VE after a task's guest.
	const own = program === 'glusterfs' || program === TASK ? '' : ownWords(base);
	const names = [
		longestFirst.find(isIn(base)),
		only(inFile),
		longestFirst.find(isIn(parent)),
		isHostName(own, base, evidence) ? own : '',
		inAll.find(host => host === folder),
		// A storage daemon's log is often fetched from another node than the journal, and an unknown name may be that of another node.
		/^(?:ceph|gluster)/.test(program) || own !== '' ? '' : only(inAll),
		NUMBERED_HOST.test(folder) || allFiles.some(other => folderOf(other) !== folder) ? folder : '',
	];
	return nodeNameOfHost(names.find(Boolean) ?? '');
}

const isHostName = (name: string, base: string, {mentioned, alike}: Evidence): boolean =>
	mentioned.includes(name) ||
	NUMBERED_HOST.test(name) ||
	CEPH_DAEMON.exec(base)?.[1] !== undefined ||
	alike.some(other => !['', name].includes(ownWords(partsOf(other)[0] ?? '')));

const NUMBERED_HOST = /^[a-z][a-z-]*\d{1,3}$/i;

/** The file's name and its folders, the nearest first. */
const partsOf = (file: string): readonly string[] => file.split(/[\\/]/).toReversed();

const folderOf = (file: string): string => partsOf(file).slice(1).map(ownWords).find(Boolean) ?? '';

const isIn = (text: string) => (host: string) =>
	`-${text.replace(/[^A-Za-z0-9]+/g, '-')}-`.includes(`-${host}-`);

/**
 * Tells apart the nodes of files whose lines all say `localhost`, by what their paths say beside the kind of log:
 * `node1.log` and `node2.log`, or `a/messages` and `b/messages`. It returns no names if all are of one node.
 */
export function namesOfLocalhosts(files: readonly string[]): ReadonlyMap<string, string> {
	const paths = files.map(file => ({
		file,
		base: ownWords(partsOf(file)[0] ?? ''),
		folder: folderOf(file),
	}));
	const differ = (names: readonly string[]): boolean => new Set(names).size > 1;
	const byFolder = groupsOf(paths, ({folder}) => folder);
	const isByBase = byFolder.some(folderFiles =>
		differ(folderFiles.map(({base}) => base).filter(Boolean)),
	);
	const names = paths.map(({file, base, folder}) => {
		const name = isByBase || byFolder.length === 1 ? base : folder || base;
		return [file, nodeNameOfHost(name)] as const;
	});
	const isSeveral = differ(names.map(([, name]) => name).filter(name => name !== UNNAMED));
	return new Map(isSeveral ? names : []);
}

/** Words for a kind of log or its content. Ceph and Gluster are missing, because many hosts are called `ceph-01` or `gluster-a`. */
const KIND_OF_LOG = new RegExp(
	`(?<![a-z\\d])(?:${[
		...KNOWN_PROGRAMS.filter(name => name !== 'ceph').toSorted((a, b) => b.length - a.length),
		'pacemaker|syslog|messages|daemon|kern|dmesg|journal(?:ctl)?|cluster|debug|audit|boot|system|console|ha-(?:log|debug)',
		'glusterd|drbd|zfs|iscsi|multipath|qdevice|qnetd|tinc|stdin|out(?:put)?|paste|excerpt|errors?|logs?|txt|json|var|tmp|gz|xz|zst|bz2',
	].join('|')})(?![a-z\\d])`,
	'gi',
);

/** Ceph's files and pods are named after the daemon. Only a monitor, manager or MDS with a longer name than a letter has that of its host. */
const CEPH_DAEMON =
	/(?:rook-)?(?:ceph-)?(?<![a-z\d])(?:(?:mon|mgr|mds)\.(?!log\b)([a-z][\w-]+)|(?:osd|mon|mgr|mds|client|volume|rgw)(?![a-z])).*|(?:rook-)?ceph(?:adm)?(?=\.|$)/;

/** Removes the kind of log, its date, its number in a rotation and any UUID from a part of a path. A number alone names no node. */
function ownWords(part: string): string {
	const words = part
		.replace(CEPH_DAEMON, '$1')
		.replace(/\.\d+\b|[\da-f]{8}-[\da-f-]{27}|\d{4}-?\d\d-?\d\d|tinc\.\w+/g, '')
		.replace(KIND_OF_LOG, '')
		.split(/[._\s-]/)
		.filter(Boolean)
		.join('-');
	return /[a-z]/i.test(words) && !/^(?:ceph|gluster|bricks)$/.test(words) ? words : '';
}
