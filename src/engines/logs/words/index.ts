/** The programs whose log messages are understood, by the name under which each one logs. */
import {TUNNEL_LOGS} from '../../../model/overlays/index.ts';
import {CEPH, CEPH_UNITS, isCephError} from './ceph.ts';
import {COROSYNC, QDEVICE_LOG_RULES} from './corosync.ts';
import {GLUSTER, ZED} from './data-damage.ts';
import {GUEST_UNITS, QEMU, QMEVENTD} from './killed-guests.ts';
import {KERNEL} from './kernel.ts';
import {CLOCK, NETWORK_MANAGERS, POWER, SYSLOG, SYSTEMD} from './system.ts';
import {AGENTS, PACEMAKER, SBD} from './pacemaker.ts';
import {HA_MANAGER, PMXCFS, TASK_LOG, TASKS, WATCHDOG} from './proxmox.ts';
import {KEEPALIVED, tunnelRules} from './services.ts';
import type {Rule, LogEvent} from './sign.types.ts';
import {ISCSID, MULTIPATHD, STORAGE_DRIVER} from './storage.ts';
import {
	HARMLESS_AGENTS,
	HARMLESS_CEPH,
	HARMLESS_COROSYNC,
	HARMLESS_HA_MANAGER,
	HARMLESS_ISCSID,
	HARMLESS_KEEPALIVED,
	HARMLESS_MULTIPATHD,
	HARMLESS_PACEMAKER,
	HARMLESS_PMXCFS,
	HARMLESS_PVESTATD,
	HARMLESS_QDEVICE,
	HARMLESS_SBD,
	HARMLESS_STORAGE_DRIVERS,
	HARMLESS_TASKS,
	HARMLESS_WATCHDOG,
} from './harmless.ts';

/** Which part of a node’s log a program stands for: a filtered log lacks some of them. */
export type Source = 'corosync' | 'cluster' | 'ha' | 'kernel' | 'system' | 'services';

type Reader = {
	readonly source: Source;
	readonly rules: readonly Rule[];
	/** All patterns combined, to reject quickly the many lines that match none. */
	readonly any: RegExp;
	/** The harmless lines of a program that serves the cluster or its storage. Its other lines have to be understood. */
	readonly harmless: RegExp | undefined;
};

const readers = (
	programs: string,
	source: Source,
	[rules, harmless]: readonly [rules: readonly Rule[], harmless?: RegExp],
): readonly (readonly [string, Reader])[] => {
	const any = new RegExp(rules.map(({pattern}) => pattern.source).join('|'), 'i');
	return programs.split(' ').map(program => [program, {source, rules, any, harmless}]);
};

/** Stands for every resource agent of Pacemaker. */
export const AGENT = 'resource-agent';

/** Stands for the log of one task of Proxmox VE, whose lines name no program. */
export const TASK = 'pve-task';

const READERS: ReadonlyMap<string, Reader> = new Map([
	...readers('corosync openais', 'corosync', [COROSYNC, HARMLESS_COROSYNC]),
	...readers('corosync-qdevice', 'cluster', [QDEVICE_LOG_RULES, HARMLESS_QDEVICE]),
	...readers('pmxcfs', 'cluster', [PMXCFS, HARMLESS_PMXCFS]),
	...readers('pve-ha-lrm pve-ha-crm', 'ha', [HA_MANAGER, HARMLESS_HA_MANAGER]),
	...readers('watchdog-mux', 'cluster', [WATCHDOG, HARMLESS_WATCHDOG]),
	...readers(
		'pacemakerd pacemaker-controld pacemaker-fenced pacemaker-schedulerd pacemaker-based ' +
			'pacemaker-attrd pacemaker-execd crmd stonith-ng stonithd pengine cib attrd lrmd',
		'cluster',
		[PACEMAKER, HARMLESS_PACEMAKER],
	),
	...readers(AGENT, 'system', [AGENTS, HARMLESS_AGENTS]),
	...readers('sbd', 'ha', [SBD, HARMLESS_SBD]),
	...readers('kernel', 'kernel', [KERNEL]),
	...readers('systemd systemd-logind systemd-shutdown systemd-journald shutdown', 'system', [
		[...CEPH_UNITS, ...GUEST_UNITS, ...SYSTEMD],
	]),
	...readers('rsyslogd liblogging-stdlog syslogd syslog-ng', 'system', [SYSLOG]),
	...readers('NetworkManager systemd-networkd networking ifup', 'system', [NETWORK_MANAGERS]),
	...readers('chronyd systemd-timesyncd', 'system', [CLOCK]),
	...readers('vzdump pvescheduler pvedaemon pvestatd pvesr pveproxy', 'system', [TASKS]),
	...readers(TASK, 'system', [[...TASK_LOG, ...TASKS]]),
	...readers('QEMU', 'system', [QEMU]),
	...readers('qmeventd', 'system', [QMEVENTD]),
	...readers('iscsid', 'system', [ISCSID, HARMLESS_ISCSID]),
	...readers('multipathd', 'system', [MULTIPATHD, HARMLESS_MULTIPATHD]),
	...readers('zed', 'system', [ZED]),
	...readers('glusterfs glusterfsd glustershd', 'system', [GLUSTER]),
	...readers('upsmon apcupsd nut-monitor', 'system', [POWER]),
	...readers('ceph-mon ceph-osd ceph', 'system', [CEPH, HARMLESS_CEPH]),
	...readers('Keepalived_vrrp Keepalived', 'system', [KEEPALIVED, HARMLESS_KEEPALIVED]),
	...TUNNEL_LOGS.flatMap(log => readers(log.program, 'system', [tunnelRules(log)])),
]);

/** Finds a program's reader. Some tunnel daemons log under their instance's name, such as `ovpn-office` or `tinc.vpn`. */
const readerOf = (program: string): Reader | undefined =>
	READERS.get(program) ??
	READERS.get(
		TUNNEL_LOGS.find(({servicePrefix}) => program.startsWith(servicePrefix))?.program ?? '',
	);

export const KNOWN_PROGRAMS: readonly string[] = [...READERS.keys()];

/** The names of the programs, the patterns of their messages and the fixed values of their events, as texts. */
export const knownWordings = (): readonly string[] => [
	...KNOWN_PROGRAMS,
	...[HARMLESS_PVESTATD, HARMLESS_STORAGE_DRIVERS, HARMLESS_TASKS].map(({source}) => source),
	...[...new Set(READERS.values())].flatMap(({rules, any, harmless}) => [
		any.source,
		harmless?.source ?? '',
		...rules.map(rule =>
			'kind' in rule ? `${rule.fields?.what ?? ''} ${rule.fields?.detail ?? ''}` : '',
		),
	]),
];

export const isKnownProgram = (program: string): boolean => readerOf(program) !== undefined;

export const logSourceOf = (program: string): Source => READERS.get(program)?.source ?? 'system';

/** These programs log through the facilities `daemon`, `cron` and `auth`, which Debian leaves out of /var/log/messages. */
const SERVICES =
	/^(?:systemd(?:-logind|-shutdown)?$|init$|cron|sshd|smartd|pvestatd|pveproxy|pvescheduler)/i;

/** The parts of a node's log that a line of this program shows to be there. */
export const sourcesOf = (program: string): readonly Source[] =>
	SERVICES.test(program) ? ['system', 'services'] : [logSourceOf(program)];

/** The programs whose wording is distinct enough to be recognised without a name. */
const GUESSED = ['corosync', 'pmxcfs', 'pve-ha-lrm', 'watchdog-mux', 'pacemakerd', 'kernel'];

/** Guesses which program wrote a line that names none. */
export const guessProgram = (message: string): string | undefined =>
	[...GUESSED, 'corosync-qdevice', 'systemd', TASK, 'multipathd'].find(program =>
		// Every program logs a full disk in the same words.
		signsOf(program, message).some(({kind}) => kind !== 'disk-full'),
	);

const NONE: readonly LogEvent[] = [];

/** rsyslog folds lines that repeat: `message repeated 214 times: [ text]`. */
const REPEATED = /^message repeated (\d+) times: \[ *(.*)\]$/;

export function signsOf(program: string, message: string): readonly LogEvent[] {
	const reader = readerOf(program);
	// Skip firewall lines, which come through the kernel and outnumber all others.
	if (reader === undefined || (program === 'kernel' && message.includes(' OUT='))) {
		return NONE;
	}
	const repeated = REPEATED.exec(message);
	if (repeated === null) {
		return reader.any.test(message) ? firstFitting(reader.rules, message) : NONE;
	}
	return firstFitting(reader.rules, repeated[2] ?? '').map(sign => ({
		...sign,
		count: (sign.count ?? 1) * Number(repeated[1]),
	}));
}

function firstFitting(rules: readonly Rule[], message: string): readonly LogEvent[] {
	for (const rule of rules) {
		const groups = rule.pattern
			.exec(message)
			?.slice(1)
			.map((group: string | undefined) => group ?? '');
		if (groups !== undefined) {
			const what = groups.join('');
			return 'kind' in rule
				? [{kind: rule.kind, ...(what !== '' && {what}), ...rule.fields}]
				: [rule.read(groups, message) ?? NONE].flat();
		}
	}
	return NONE;
}

const ERROR =
	/\b(?:crit|error|emerg|fatal|fail(?:ed|ure)|unable to|can(?:'t|not)|could(?: not|n't| only)|not (?:valid|supported|allowed)|timed out|denied|reject\w*|invalid|abort\w*|incorrect|mismatch\w*|too (?:short|long|big|many))\b/i;
/** Matches what healthy clusters log, and what every start and stop logs. */
const ROUTINE =
	/RRDC? |rrdentry|can't initialize service|cpg_leave failed|_finalize failed|leaving CPG group|cmap_track_delete|received write while not quorate|ignore sync request|Watchdog (?:not enabled|\S+ is now)|resource \w+ missing a recovery key|\b(?:info|debug|notice): |\[QB +\]|ipcs_|Error in connection setup \S+ Broken pipe|Could not (?:set SCHED_RR|set priority|increase RLIMIT)|Failed to set socket buffer|trying unprivileged|verify cluster configuration file \S+ No such/;

/** The cluster log's level of errors, an error number, or words that Ceph uses for a failure. */
const CEPH_FAILURE = /\[ERR\]|\(\d+\) [A-Z]|\b(?:bad|missing|no|not|unexpected|wrong)\b/;

const isOfCluster = (program: string): boolean =>
	!['system', 'kernel'].includes(logSourceOf(program));

const isCephProgram = (program: string): boolean => readerOf(program)?.rules === CEPH;

const FENCE_AGENT = /^(?:fence_|stonith$)/;

/** Whether a message that no rule knows is an error of a cluster daemon. */
export function isClusterError(program: string, message: string): boolean {
	if (isCephProgram(program)) {
		// Ceph also logs notices at the level of errors, so that they reach the terminal.
		return (
			isCephError(message) && [ERROR, TROUBLE, CEPH_FAILURE].some(words => words.test(message))
		);
	}
	return (
		(FENCE_AGENT.test(program) || isOfCluster(program)) &&
		ERROR.test(message) &&
		!ROUTINE.test(message)
	);
}

/** Returns the pattern of a program's harmless lines, or `undefined` if the program or driver serves neither the cluster nor its storage. */
function harmlessLinesOf(program: string, message: string): RegExp | undefined {
	if (program === 'kernel') {
		return STORAGE_DRIVER.test(message) ? HARMLESS_STORAGE_DRIVERS : undefined;
	}
	return program === 'pvestatd' ? HARMLESS_PVESTATD : READERS.get(program)?.harmless;
}

/** Whether a message that was given no meaning is about the cluster or its storage, and not known to be harmless. */
export const isUnknownLine = (program: string, message: string): boolean =>
	harmlessLinesOf(program, message)?.test(message.trim()) === false;

/** Whether a message that was given no meaning is known to be harmless. */
export function isHarmlessLine(program: string, message: string): boolean {
	const known =
		harmlessLinesOf(program, message) ??
		(READERS.get(program)?.rules === TASKS ? HARMLESS_TASKS : undefined);
	return known?.test(message.trim()) === true;
}

/** Programs whose errors concern only logins, mail and scheduled jobs. */
const UNRELATED =
	/^(?:sshd|sudo|su|login|cron|anacron|postfix|smtp|qmgr|pickup|dbus|audit|polkit|fail2ban)/i;

/** OpenVPN advises on its settings at every start, and the kernel tunes its sampling of processors. */
const ADVICE = /\bNote: --|^perf: interrupt took too long/;

const TROUBLE =
	/\b(?:errors|panic|timeouts?|refused|split.?brain|corrupt\w*|degraded|faulty|disconnected|not responding|unreachable|lost)\b|\] [EC] \[/i;

/** Whether a message that was given no meaning looks like an error. */
export function isUnreadError(program: string, message: string): boolean {
	// Errors of cluster daemons have already become events, and firewalls log through the kernel.
	const isJudged =
		isOfCluster(program) ||
		isCephProgram(program) ||
		harmlessLinesOf(program, message) !== undefined;
	return (
		!isJudged &&
		!UNRELATED.test(program) &&
		!message.includes(' OUT=') &&
		!ADVICE.test(message) &&
		(ERROR.test(message) || TROUBLE.test(message))
	);
}
