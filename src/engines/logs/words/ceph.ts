/**
 * Ceph's daemons and its cluster log (src/osd/OSD.cc, src/mon/OSDMonitor.cc, HealthMonitor.cc, Monitor.cc):
 *
 *   2026-03-10T02:40:26.417+0000 7a31c5e006c0 -1 osd.0 812 heartbeat_check: no reply from …    a daemon's own log
 *   2026-03-10T02:40:31.201+0000 mon.a (mon.0) 93 : cluster [INF] osd.1 failed (…)             ceph.log
 */
import {CEPH_HEALTH} from './ceph-health.ts';
import {DAMAGE_IN_CEPH} from './data-damage.ts';
import type {Rule, LogEvent, ReadSigns} from './sign.types.ts';
import {captured} from './shared-signs.ts';

/** Matches the thread id and the level that follow the timestamp in a daemon's own log. */
const OWN_LINE = /(?:^|\d )[\da-f]{8,16} +(-?\d+) /;

/** Returns the Ceph daemon that wrote a line, or `null` if the line is not in Ceph's format. */
export function cephProgramOf(message: string): string | null {
	if (!OWN_LINE.test(message)) {
		return / : cluster (?:\[[A-Z]{3}\]|\d) /.test(message) ? 'ceph-mon' : null;
	}
	const daemon = /[\da-f]{8} +-?\d+ (osd|mon|mgr|mds)[. ]/.exec(message)?.[1];
	return daemon === undefined ? 'ceph' : `ceph-${daemon}`;
}

/** Healthy daemons log these at the level of errors, or with every start, stop and crash. */
const ROUTINE =
	/set_numa_affinity|Falling back to public|log_to_monitors|waiting for initial osdmap|AdminSocket|received +signal|Immediate shutdown|Fail to (?:open|read) '\/proc|Health (?:detail|check)|overall HEALTH|\[ERR\] [A-Z_]+: |\[ERR\] : {2}|NOTIFY_TYPES|oldest is osd_failure/;

/** Older OSDs log these as they start. FileStore finds the end of its journal by a bad header. */
const OLD_START =
	/but cluster network was not set|Using public network also|disabling aio for non-block|do_read_entry\(\d+\): bad header magic/;

export const isCephError = (message: string): boolean =>
	(OWN_LINE.exec(message)?.[1] === '-1' || message.includes('[ERR]')) &&
	!ROUTINE.test(message) &&
	!OLD_START.test(message);

/** The OSD on this node that wrote the line, or `''` if the line does not say. */
function writerOf(message: string): string {
	const id = /(?:^| -?\d+ )osd\.(\d+) \d+ |\/ceph-(\d+)[/)]/.exec(message)?.slice(1).join('');
	return id === undefined ? '' : `osd.${id}`;
}

const aboutWritingOsd = (kind: LogEvent['kind'], message: string, detail = ''): LogEvent => {
	const osd = writerOf(message);
	return captured(kind, 'daemon', 'what', 'detail')([osd, osd, detail]);
};

const fromOsd =
	(kind: LogEvent['kind']): ReadSigns =>
	(_, message) =>
		aboutWritingOsd(kind, message);

/** Pings go out at most 6 s apart, so a network whose last answer is this much older failed alone. */
const ONE_NETWORK_MS = 10_000;

/** Names the network that failed from the times of the last answers on each: `back` is Ceph's cluster network, and `front` its public one. */
function silentNetwork(back: string, front: string): string {
	const [backMs = 0, frontMs = 0] = [back, front].map(time =>
		Date.parse(`${time.replace(' ', 'T')}Z`),
	);
	if (Math.abs(backMs - frontMs) >= ONE_NETWORK_MS) {
		return backMs < frontMs ? 'back' : 'front';
	}
	return 'both';
}

const TIME = String.raw`(\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d)\S*`;

export const CEPH: readonly Rule[] = [
	[
		new RegExp(
			String.raw`heartbeat_check: no reply from (?:\S+ )?(osd\.\d+) (?:since back ${TIME} front ${TIME}|(ever on either))?`,
		),
		([what = '', back = '', front = '', never], message) => ({
			...aboutWritingOsd(
				'osd-no-reply',
				message,
				never === '' ? silentNetwork(back, front) : 'never',
			),
			what,
		}),
	],
	[
		/(osd\.\d+) (?:\S+ )?failed (?:\((?:[^)]*host=([^,)]+))?[^)]*\) )?\((connection refused|\d+ report)/,
		groups =>
			captured(
				groups[2] === 'connection refused' ? 'osd-refused' : 'osd-marked-down',
				'what',
				'name',
			)(groups),
	],
	[/(osd\.\d+) marked down after no (?:beacon|pg stats)/, 'osd-marked-down', {detail: 'beacon'}],
	[
		/Monitor daemon marked (osd\.\d+) down, but it is still running/,
		([what = ''], message) => ({
			kind: 'osd-still-running',
			what,
			...(message.includes('log_channel') && {daemon: what}),
		}),
	],
	[/marked down \d+ > osd_max_markdown_count/, fromOsd('osd-flapped')],
	[/state: booting -> active/, fromOsd('osd-up')],
	[/(osd\.\d+) \S+ boot$/, 'osd-up'],
	[
		/((?:osd|mon)\.[\w-]+).* \*\*\* Got [Ss]ignal Terminated|(osd\.\d+) marked itself down/,
		'ceph-stopped',
	],
	[
		/(?:bdev|bluestore|bluefs|filestore).*(Input\/output error|_verify_csum bad)|(Unexpected IO error)/,
		(errors, message) =>
			aboutWritingOsd(
				'osd-disk-error',
				message,
				errors[0] === '_verify_csum bad' ? 'a checksum error' : 'an I/O error',
			),
	],
	[
		/heartbeat_map is_healthy 'OSD\S* .* had (?:suicide )?timed out|slow operation observed for/,
		(_, message) =>
			aboutWritingOsd(
				'osd-disk-slow',
				message,
				message.includes('heartbeat_map') ? 'thread' : undefined,
			),
	],
	// This rule comes before the one for an abort, which may have been pasted onto the same line.
	[
		/full status failsafe engaged|(?:bluefs|bluestore).*(?:enospc|ENOSPC|No space left)|bluefs _allocate allocation failed/,
		fromOsd('osd-full'),
	],
	[
		/(FAILED (?:ceph_)?assert\(.{1,120}|ceph_abort_msg\(.{1,120})|\*\*\* Caught signal \(([\w ]+)\)/,
		captured('ceph-died', 'detail', 'detail'),
	],
	[
		/ERROR: ((?:osd init failed|unable to open OSD superblock|error (?:opening mon data|creating empty)).{0,120})/,
		([detail], message) => aboutWritingOsd('ceph-start-failed', message, detail),
	],
	[
		/(mon\.[\w.-]+)@.* reached critical levels of available space/,
		([what = '']) => [
			{kind: 'disk-full', what: `${what} had too little space for its database`},
			{kind: 'ceph-died', what, isExit: true},
		],
	],
	[
		/monitor data filesystem reached concerning levels/,
		() => [
			{kind: 'disk-full', what: 'a monitor had too little space for its database'},
			{kind: 'ceph-died', isExit: true},
		],
	],
	...CEPH_HEALTH,
	...DAMAGE_IN_CEPH,
	[
		/(mon\.[\w.-]+) \(rank \d+\) addr \S+ is down \(out of quorum\)/,
		([what = '']) => ({kind: 'monitor-out', what, names: [what.slice('mon.'.length)]}),
	],
	// Requests pile up in a monitor that is outside a quorum.
	[
		/(mon\.[\w.-]+)@\S*\((probing|electing)\) e\d+ (?:get_health_metrics reporting|handle_auth_request failed)/,
		captured('monitor-without-quorum', 'what', 'detail'),
	],
	[/is new leader, mons (\S+) in quorum/, 'monitors-quorum'],
	[
		/clock skew detected on (mon\.[\w., -]*\w)|(mon\.\S+) \S+ clock skew [\d.]+s > max/,
		'clock-skew',
	],
	[
		/osd\.\d+ \d+ get_health_metrics reporting \d+ slow ops|\d+ slow requests?\b|slow request (?:osd_op|[\d.]+ seconds old)/,
		fromOsd('osd-slow-requests'),
	],
	[/calling (?:new )?(?:monitor )?election/, 'monitors-vote'],
];

/** Matches `ceph-osd@1.service`, or cephadm's `ceph-FSID@osd.1.service`. */
const UNIT = String.raw`ceph-(?:(osd|mon|mgr|mds)@|[\da-f-]{36}@(osd|mon|mgr|mds)\.)([\w.-]+?)\.service`;

const ofUnit =
	(kind: LogEvent['kind']) =>
	([packageDaemon = '', cephadmDaemon = '', id = '']: readonly string[]): LogEvent => {
		const what = `${packageDaemon}${cephadmDaemon}.${id}`;
		return {kind, what, ...(what.startsWith('osd') && {daemon: what})};
	};

/** What systemd logs about Ceph's daemons. */
export const CEPH_UNITS: readonly Rule[] = [
	[new RegExp(`${UNIT}: [Mm]ain process exited, code=(?:killed|dumped)`), ofUnit('ceph-died')],
	[
		new RegExp(`${UNIT}: [Mm]ain process exited, code=exited, status=[1-9]`),
		groups => ({...ofUnit('ceph-died')(groups), isExit: true}),
	],
	[new RegExp(`${UNIT}: Start request repeated too quickly`), ofUnit('ceph-start-failed')],
	[new RegExp(`Failed to start ${UNIT}`), ofUnit('ceph-start-failed')],
	[new RegExp(`Stopping ${UNIT}`), ofUnit('ceph-stopped')],
];
