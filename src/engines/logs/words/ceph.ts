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
	return captured(kind, {daemon: 1, what: 2, detail: 3})([osd, osd, detail]);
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
	{
		pattern: new RegExp(
			String.raw`heartbeat_check: no reply from (?:\S+ )?(osd\.\d+) (?:since back ${TIME} front ${TIME}|(ever on either))?`,
		),
		read: ([what = '', back = '', front = '', never], message) => ({
			...aboutWritingOsd(
				'osd-no-reply',
				message,
				never === '' ? silentNetwork(back, front) : 'never',
			),
			what,
		}),
	},
	{
		pattern:
			/(osd\.\d+) (?:\S+ )?failed (?:\((?:[^)]*host=([^,)]+))?[^)]*\) )?\((connection refused|\d+ report)/,
		read: groups =>
			captured(groups[2] === 'connection refused' ? 'osd-refused' : 'osd-marked-down', {
				what: 1,
				name: 2,
			})(groups),
	},
	{
		pattern: /(osd\.\d+) marked down after no (?:beacon|pg stats)/,
		kind: 'osd-marked-down',
		fields: {detail: 'beacon'},
	},
	{
		pattern: /Monitor daemon marked (osd\.\d+) down, but it is still running/,
		read: ([what = ''], message) => ({
			kind: 'osd-still-running',
			what,
			...(message.includes('log_channel') && {daemon: what}),
		}),
	},
	{pattern: /marked down \d+ > osd_max_markdown_count/, read: fromOsd('osd-flapped')},
	{pattern: /state: booting -> active/, read: fromOsd('osd-up')},
	{pattern: /(osd\.\d+) \S+ boot$/, kind: 'osd-up'},
	{
		pattern:
			/((?:osd|mon)\.[\w-]+).* \*\*\* Got [Ss]ignal Terminated|(osd\.\d+) marked itself down/,
		kind: 'ceph-stopped',
	},
	{
		pattern:
			/(?:bdev|bluestore|bluefs|filestore).*(Input\/output error|_verify_csum bad)|(Unexpected IO error)/,
		read: (errors, message) =>
			aboutWritingOsd(
				'osd-disk-error',
				message,
				errors[0] === '_verify_csum bad' ? 'a checksum error' : 'an I/O error',
			),
	},
	{
		pattern:
			/heartbeat_map is_healthy 'OSD\S* .* had (?:suicide )?timed out|slow operation observed for/,
		read: (_, message) =>
			aboutWritingOsd(
				'osd-disk-slow',
				message,
				message.includes('heartbeat_map') ? 'thread' : undefined,
			),
	},
	// This rule comes before the one for an abort, which may have been pasted onto the same line.
	{
		pattern:
			/full status failsafe engaged|(?:bluefs|bluestore).*(?:enospc|ENOSPC|No space left)|bluefs _allocate allocation failed/,
		read: fromOsd('osd-full'),
	},
	{
		pattern:
			/(FAILED (?:ceph_)?assert\(.{1,120}|ceph_abort_msg\(.{1,120})|\*\*\* Caught signal \(([\w ]+)\)/,
		read: captured('ceph-died', {detail: [1, 2]}),
	},
	{
		pattern:
			/ERROR: ((?:osd init failed|unable to open OSD superblock|error (?:opening mon data|creating empty)).{0,120})/,
		read: ([detail], message) => aboutWritingOsd('ceph-start-failed', message, detail),
	},
	{
		pattern: /(mon\.[\w.-]+)@.* reached critical levels of available space/,
		read: ([what = '']) => [
			{kind: 'disk-full', what: `${what} had too little space for its database`},
			{kind: 'ceph-died', what, isExit: true},
		],
	},
	{
		pattern: /monitor data filesystem reached concerning levels/,
		read: () => [
			{kind: 'disk-full', what: 'a monitor had too little space for its database'},
			{kind: 'ceph-died', isExit: true},
		],
	},
	...CEPH_HEALTH,
	...DAMAGE_IN_CEPH,
	{
		pattern: /(mon\.[\w.-]+) \(rank \d+\) addr \S+ is down \(out of quorum\)/,
		read: ([what = '']) => ({kind: 'monitor-out', what, names: [what.slice('mon.'.length)]}),
	},
	// Requests pile up in a monitor that is outside a quorum.
	{
		pattern:
			/(mon\.[\w.-]+)@\S*\((probing|electing)\) e\d+ (?:get_health_metrics reporting|handle_auth_request failed)/,
		read: captured('monitor-without-quorum', {what: 1, detail: 2}),
	},
	{pattern: /is new leader, mons (\S+) in quorum/, kind: 'monitors-quorum'},
	{
		pattern: /clock skew detected on (mon\.[\w., -]*\w)|(mon\.\S+) \S+ clock skew [\d.]+s > max/,
		kind: 'clock-skew',
	},
	{
		pattern:
			/osd\.\d+ \d+ get_health_metrics reporting \d+ slow ops|\d+ slow requests?\b|slow request (?:osd_op|[\d.]+ seconds old)/,
		read: fromOsd('osd-slow-requests'),
	},
	{pattern: /calling (?:new )?(?:monitor )?election/, kind: 'monitors-vote'},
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
	{
		pattern: new RegExp(`${UNIT}: [Mm]ain process exited, code=(?:killed|dumped)`),
		read: ofUnit('ceph-died'),
	},
	{
		pattern: new RegExp(`${UNIT}: [Mm]ain process exited, code=exited, status=[1-9]`),
		read: groups => ({...ofUnit('ceph-died')(groups), isExit: true}),
	},
	{
		pattern: new RegExp(`${UNIT}: Start request repeated too quickly`),
		read: ofUnit('ceph-start-failed'),
	},
	{pattern: new RegExp(`Failed to start ${UNIT}`), read: ofUnit('ceph-start-failed')},
	{pattern: new RegExp(`Stopping ${UNIT}`), read: ofUnit('ceph-stopped')},
];
