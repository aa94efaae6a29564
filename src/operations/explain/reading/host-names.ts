/** Finds a node's name in its log lines, or else in the file's path. */
import {groupBy} from '../../../core/group-by.ts';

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
/** Parts of a file’s path that name no node. */
const GENERIC =
	/^(?:corosync|pacemaker|syslog|messages|daemon|kern(?:el)?|dmesg|journal(?:ctl)?|cluster|openvpn|stdin|logs?|txt|json|var|tmp|gz|xz|zst|bz2|\d{1,8}|)$/i;

/**
 * Finds the node for lines that name no host: the one that the path names (`pve1/corosync.log`, `dmesg-pve1.txt`),
 * else the file's only host, else the file’s name.
 */
export function hostOfFile(
	file: string,
	{inFile, inAll}: {readonly inFile: readonly string[]; readonly inAll: readonly string[]},
): string {
	const [base = '', folder = ''] = file.split(/[\\/]/).toReversed();
	const longestFirst = inAll.toSorted((a, b) => b.length - a.length);
	const specificName = base.split(/[._-]/).some(part => !GENERIC.test(part))
		? base.replace(
				/^(?:corosync|dmesg|syslog|journal)[._-]|[_-](?:corosync|dmesg|syslog|journal)/,
				'',
			)
		: undefined;
	const only = (hosts: readonly string[]) => (hosts.length === 1 ? hosts[0] : undefined);
	return (
		longestFirst.find(isIn(base)) ??
		only(inFile) ??
		longestFirst.find(isIn(folder)) ??
		nodeNameOfHost(specificName ?? only(inAll) ?? (GENERIC.test(folder) ? '' : folder))
	);
}

const isIn = (text: string) => (host: string) =>
	`-${text.replace(/[^A-Za-z0-9]+/g, '-')}-`.includes(`-${host}-`);

/**
 * Tells apart the nodes of files whose lines all say `localhost`, by what their paths say beside the kind of log:
 * `node1.log` and `node2.log`, or `a/messages` and `b/messages`. It returns no names if all are of one node.
 */
export function namesOfLocalhosts(files: readonly string[]): ReadonlyMap<string, string> {
	const paths = files.map(file => {
		const [base = '', ...folders] = file.split(/[\\/]/).toReversed();
		return {file, base: ownWords(base), folder: folders.map(ownWords).find(Boolean) ?? ''};
	});
	const differ = (names: readonly string[]): boolean => new Set(names).size > 1;
	const byFolder = [...groupBy(paths, ({folder}) => folder).values()];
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

/** Removes the kind of log, its date and its number in a rotation from a part of a path. A number alone names no node. */
function ownWords(part: string): string {
	const words = part
		.replace(/\.\d+\b|\d{4}-?\d\d-?\d\d/g, '')
		.split(/[._\s-]/)
		.filter(word => /^\d+$/.test(word) || !GENERIC.test(word));
	return words.some(word => /[a-z]/i.test(word)) ? words.join('-') : '';
}
