/**
 * A stand-in for `pvecm` and for pmxcfs's copying of corosync.conf, above the real corosync. After pve-cluster 9.1: CLI/pvecm.pm,
 * API2/ClusterConfig.pm, Cluster/Setup.pm, Corosync.pm and pmxcfs/dcdb.c. It makes no certificates, so its QDevice has no TLS.
 */
import {type Answer, optionsIn, printed, refused, unknown} from '../../_support/rehearsal/paste.ts';

type Shell = (machine: string, script: string) => Promise<Answer>;

export type Pmxcfs = {
	/** The text of /etc/pve/corosync.conf. */
	shared: string;
	readonly hasGuests: (node: string) => boolean;
	/** `null`: on any machine. */
	readonly hasPackage: (node: string | null, name: string) => boolean;
	/** Debian's sshd refuses root's password, so the QDevice's host needs a node's key. */
	readonly hasRootLogin: () => boolean;
	readonly isOn: (machine: string) => boolean;
	readonly on: Shell;
};

type Keys = Readonly<Record<string, string | number>>;

/** pvecm sorts the keys, and so the name comes before the addresses. */
const section = (name: string, keys: Keys, indent = '  '): string =>
	[
		`${name} {`,
		...Object.keys(keys)
			.sort()
			.map(key => `  ${key}: ${keys[key] ?? ''}`),
		'}',
	]
		.map(line => `${indent}${line}\n`)
		.join('');

export type NodeEntry = {
	readonly name: string;
	readonly nodeid: number;
	readonly links: ReadonlyMap<number, string>;
};

const nodeSection = ({name, nodeid, links}: NodeEntry): string =>
	section('node', {
		name,
		nodeid,
		quorum_votes: 1,
		...Object.fromEntries([...links].map(([link, address]) => [`ring${link}_addr`, address])),
	});

export const createdConf = (nodes: readonly NodeEntry[]): string =>
	`logging {\n  debug: off\n  to_syslog: yes\n}\n
nodelist {\n${nodes.map(nodeSection).join('')}}\n
quorum {\n  provider: corosync_votequorum\n}\n
totem {
  cluster_name: changing
  config_version: ${nodes.length}
${[...(nodes[0]?.links.keys() ?? [])].map(linknumber => section('interface', {linknumber})).join('')}  ip_version: ipv4-6
  link_mode: passive
  secauth: on
  version: 2
}\n`;

export const nodesIn = (conf: string): readonly string[] =>
	[...conf.matchAll(/^\s*name: (\S+)/gm)].map(([, name = '']) => name);

const versionOf = (conf: string): number => Number(/config_version: (\d+)/.exec(conf)?.[1]);

export const writing = (path: string, text: string): string =>
	`cat >${path} <<'END'\n${text.trimEnd()}\nEND\n`;

/** The local files follow unless theirs is the higher version, and one node asks all for a reload. */
export async function share(pmxcfs: Pmxcfs, from: string, conf: string): Promise<void> {
	const isNewer = versionOf(conf) >= versionOf(pmxcfs.shared);
	const script =
		writing('/etc/pve/corosync.conf', conf) +
		(isNewer ? 'cp /etc/pve/corosync.conf /etc/corosync/' : '');
	pmxcfs.shared = conf;
	await Promise.all(nodesIn(conf).map(node => pmxcfs.on(node, script)));
	if (isNewer) await pmxcfs.on(from, 'corosync-cfgtool -R');
}

const edit = (pmxcfs: Pmxcfs, from: string, conf: string): Promise<void> =>
	share(
		pmxcfs,
		from,
		conf.replace(/config_version: \d+/, `config_version: ${versionOf(conf) + 1}`),
	);

export async function pvecm(
	pmxcfs: Pmxcfs,
	node: string,
	words: readonly string[],
): Promise<Answer> {
	const [, verb, target = ''] = words;
	const isMember = (await pmxcfs.on(node, 'test -e /etc/pve/corosync.conf')).exitCode === 0;
	if (verb === 'add')
		return isMember
			? refused("cluster config '/etc/pve/corosync.conf' already exists")
			: add(pmxcfs, node, words);
	if (!isMember)
		return refused("Error: Corosync config '/etc/pve/corosync.conf' does not exist", 2);
	const status = await pmxcfs.on(node, 'corosync-quorumtool -siH');
	if (verb === 'status') return status;
	if (!/^Quorate: +Yes/m.test(status.output)) return refused('cluster not ready - no quorum?');
	if (verb === 'delnode') return delnode(pmxcfs, node, target);
	return verb === 'qdevice' ? qdevice(pmxcfs, node, words) : unknown(words);
}

async function add(pmxcfs: Pmxcfs, node: string, words: readonly string[]): Promise<Answer> {
	const {shared, on} = pmxcfs;
	const numbers = [...shared.matchAll(/linknumber: (\d)/g)].map(([, number]) => Number(number));
	const options = optionsIn(words, ['nodeid', ...numbers.map(number => `link${number}`)]);
	const links = new Map(numbers.map(number => [number, options.get(`link${number}`) ?? '']));
	const nodeid = Number(options.get('nodeid'));
	if (pmxcfs.hasGuests(node)) return refused('this host already contains virtual guests');
	const own = (await on(node, 'ip -o address')).output;
	if ([...links.values()].some(address => !own.includes(` ${address}/`)))
		return refused('cannot use IP, not found on local node!');
	if ((await on(node, `ping -c 1 -w 10 ${words[2] ?? ''}`)).exitCode !== 0)
		return refused("500 Can't connect");
	if (nodesIn(shared).includes(node)) return refused(`can't add existing node '${node}'`);
	if (shared.includes(`nodeid: ${nodeid}\n`)) return refused(`nodeid ${nodeid} is in use`);
	const [peer = ''] = nodesIn(shared).filter(pmxcfs.isOn);
	await edit(
		pmxcfs,
		peer,
		shared.replace(/^nodelist \{\n/m, `$&${nodeSection({name: node, nodeid, links})}`),
	);
	return on(node, `${SAME_KEY}; systemctl enable --now corosync`);
}

/** `pvesh set /cluster/options`. */
export async function setOption({shared, on}: Pmxcfs, words: readonly string[]): Promise<Answer> {
	if (words[2] !== '/cluster/options') return unknown(words);
	const value = optionsIn(words, ['migration']).get('migration') ?? '';
	await Promise.all(
		nodesIn(shared).map(node => on(node, `echo 'migration: ${value}' >/etc/pve/datacenter.cfg`)),
	);
	return printed();
}

export const SAME_KEY = 'yes | head -c 256 >/etc/corosync/authkey';

async function delnode(pmxcfs: Pmxcfs, node: string, target: string): Promise<Answer> {
	if (target === node) return refused('Cannot delete myself from cluster!');
	if (!nodesIn(pmxcfs.shared).includes(target))
		return refused(`Node/IP: ${target} is not a known host of the cluster.`);
	await edit(
		pmxcfs,
		node,
		pmxcfs.shared.replace(new RegExp(`  node \\{[^}]*name: ${target}\\n[^}]*\\}\\n`), ''),
	);
	return printed('Could not kill node (error = CS_ERR_NOT_EXIST)');
}

const DEVICE = / {2}device \{[^]*?\n {2}\}\n/;

const CERTIFICATES = '/etc/corosync/qdevice/net/nssdb';

/** The setup makes certificates over SSH with the tools of both packages, and stops at a store of an earlier one. */
async function whyNoCertificates(
	{shared, on, hasPackage, hasRootLogin}: Pmxcfs,
	node: string,
	host: string,
): Promise<string | null> {
	const nodes = nodesIn(shared);
	if (!nodes.every(one => hasPackage(one, 'corosync-qdevice')))
		return 'corosync-qdevice-net-certutil: command not found';
	if (!hasPackage(null, 'corosync-qnetd')) return 'corosync-qnetd-certutil: command not found';
	if ((await on(node, `ping -c 1 -w 10 ${host}`)).exitCode !== 0)
		return `ssh: connect to host ${host} port 22: No route to host`;
	if (!hasRootLogin()) return `root@${host}: Permission denied (publickey,password).`;
	if ((await on(node, `test -d ${CERTIFICATES}`)).exitCode === 0)
		return 'QDevice certificate store already initialised, set force to delete!';
	await Promise.all(nodes.map(one => on(one, `mkdir -p ${CERTIFICATES}`)));
	return null;
}

async function qdevice(pmxcfs: Pmxcfs, node: string, words: readonly string[]): Promise<Answer> {
	const {shared, on, isOn} = pmxcfs;
	const [, , verb, host = ''] = words;
	const nodes = nodesIn(shared);
	const isOdd = nodes.length % 2 === 1;
	if (!nodes.every(isOn)) return refused('All nodes must be online!');
	if (verb === 'remove') {
		if (!DEVICE.test(shared)) return refused('No QDevice configured!');
		await edit(pmxcfs, node, shared.replace(DEVICE, ''));
		await Promise.all(nodes.map(one => on(one, `rm -rf ${CERTIFICATES}`)));
	} else {
		if (DEVICE.test(shared)) return refused('QDevice already configured!');
		if (isOdd && !words.includes('--force'))
			return refused('Clusters with an odd node count are not officially supported!');
		if (words.includes('--force')) await on(node, `rm -rf ${CERTIFICATES}`);
		const refusal = await whyNoCertificates(pmxcfs, node, host);
		if (refusal !== null) return refused(refusal);
		const net = section('net', {algorithm: isOdd ? 'lms' : 'ffsplit', host, tls: 'off'}, '    ');
		const device = `  device {\n    model: net\n${net}${isOdd ? '' : '    votes: 1\n'}  }\n`;
		await edit(pmxcfs, node, shared.replace(/^quorum \{\n/m, `$&${device}`));
	}
	await Promise.all(
		nodes.map(one =>
			on(one, `systemctl ${verb === 'remove' ? 'disable' : 'enable'} --now corosync-qdevice`),
		),
	);
	return on(node, 'corosync-cfgtool -R');
}
