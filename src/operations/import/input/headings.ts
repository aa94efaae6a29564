/**
 * Recognizes the headings in a paste: a shell prompt, a file's name, or `# command` in the output of `pvereport`
 * (pve-manager, PVE/Report.pm). Files have comments of that form too, so within a file only a whole known command
 * counts.
 */
import {FORMATS} from '../formats/index.ts';

export type Heading = {
	/** The command. It is empty for a title, and for a prompt without a command. */
	readonly command: string;
	readonly host: string | null;
};

/** The commands of `pvereport` 5 to 9 whose output is irrelevant to a design, or repeats that of another command. */
const IRRELEVANT = [
	/date( -R)?|top -b.*|head \/proc\/.*|dmidecode -.*|lspci -.*|lsblk( -.*)?|ls -l.*|findmnt( -.*)?|df -.*|mount/,
	/pvesubscription get|apt-(cache|mark) .*|proxmox-boot-tool status|pvereport|iptables-save.*|output '.*/,
	/pvs|lvs|vgs|zpool (status|list)( -v)?|zfs list|z?arcstat|multipath -(ll|v3)|iscsiadm -m node|cd( \S+)?|clear|exit/,
	/ceph (osd status|df|device ls|versions|health detail)|rbd ls.*/,
	/cat \/(proc\/cmdline|etc\/(apt\/\S+|fstab|multipath\/wwids|pve\/(sdn\/(?!fabrics\.cfg$)\S+|\S+\.fw)))/,
].map(({source}) => new RegExp(`^(?:${source})$`));

export const isIrrelevant = (command: string): boolean =>
	command === '' || IRRELEVANT.some(pattern => pattern.test(command));

const TITLE = /^==== .* ====$/;

export const isReport = (lines: readonly string[]): boolean =>
	lines.some(line => TITLE.test(line.trim()));

/** Matches prompts such as `root@pve1:~# `, `[root@pve1 ~]# `, `root@pve1 ~ # ` and `pve1:~# `. */
const PROMPT = /^\[?(?:[\w.-]+@([\w.-]+)[: ]?|([\w.-]+):(?=[~/]))(\S*?)\]? ?[#$%](?: ?(.*))?$/;

/** A file's name as `head` prints it, as nano shows it, or as people write it above a file. */
const FILE_NAME = [
	/^==> (\S+) <==$/,
	/^GNU nano \S+\s+(?:File: )?(\S+)/,
	/^[-=*` ]*(?:cat |[Ff]ile: )?(\/etc\/[\w./-]*\w)[-=*`: ]*$/,
];

/** Returns the heading on a line, or `null`. `within` is the command whose output the line would otherwise belong to. */
export function headingAt(
	lines: readonly string[],
	index: number,
	within: string | null,
): Heading | null {
	const line = (lines[index] ?? '').trim();
	if (line.startsWith('# ')) {
		const command = normalised(line.slice(2));
		const next = lines.slice(index + 1, index + 4).find(text => text !== '') ?? '';
		const isAfterOutput = lines[index - 1] === '' && within?.startsWith('cat ') === false;
		return isCommand(command, next, isAfterOutput) ? {command, host: null} : null;
	}
	return titleIn(line, lines[index + 1] ?? '') ?? promptIn(line);
}

/** Recognizes a file's name, or a banner as scripts print it: `=== pvecm status ===`. */
function titleIn(line: string, next: string): Heading | null {
	const path = FILE_NAME.map(pattern => pattern.exec(line)?.[1]).find(Boolean);
	// If another path follows, this is a list of files and not a file's content.
	if (path !== undefined) return {command: next.startsWith('/') ? '' : `cat ${path}`, host: null};
	const title = /^[-=]{3,} (.+) [-=]{3,}$/.exec(line)?.[1];
	if (title === undefined || title.endsWith('ping statistics')) return null;
	return {command: FORMATS.some(({command}) => command.test(title)) ? title : '', host: null};
}

function isCommand(command: string, next: string, isAfterOutput: boolean): boolean {
	if (/^cat \/\S+$/.test(command)) return true;
	if (command === 'hostname') return /^\s*[\w.-]+$/.test(next);
	const isAboveSetting =
		/^\s*((auto|iface|address|mtu|up|(allow|post|pre|bridge|bond|ovs)[-_]\S+|ring\d_addr:) |\w+ \{$)/.test(
			next,
		);
	const isKnown = isIrrelevant(command) || FORMATS.some(format => format.command.test(command));
	return !isAboveSetting && (isKnown || (isAfterOutput && /^[a-z]/.test(command)));
}

function promptIn(line: string): Heading | null {
	if (line.startsWith('$ ')) return typed(line.slice(2), null);
	const [, long, short, folder = '', command = ''] = PROMPT.exec(line) ?? [];
	const host = long ?? short;
	if (host === undefined) return null;
	return typed(
		folder.startsWith('/') ? command.replace(/^cat (?=\w)/, () => `cat ${folder}/`) : command,
		host,
	);
}

function typed(command: string, host: string | null): Heading {
	const [, remote, rest] = /^ssh (?:\S+@)?(\w[\w.-]*) ['"]?([^'"]+)/.exec(command) ?? [];
	return {command: normalised(rest ?? command), host: remote ?? host};
}

const normalised = (command: string): string =>
	command
		.replaceAll(/\s+/g, ' ')
		.replace(/ ?2> ?\/dev\/null ?$/, '')
		.trim()
		.replace(/^sudo /, '')
		.replace(/^(less|more|nano|vim?|bat) (?=\S+$)/, 'cat ')
		.replace(/^qm config (\d+)$/, 'cat /etc/pve/qemu-server/$1.conf')
		.replace(/^pct config (\d+)$/, 'cat /etc/pve/lxc/$1.conf');
