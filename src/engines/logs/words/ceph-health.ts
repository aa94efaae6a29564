/**
 * Ceph's health checks in the cluster log (src/mon/Monitor.cc, `log_health` and `do_health_to_clog`). The leader logs a check when it
 * is raised, changed and cleared. It also repeats all raised checks at intervals, and a log that begins during an outage has only those.
 */
import {type Damage, damageSign} from './data-damage.ts';
import type {Rule, LogEvent} from './sign.types.ts';

/** A summary has the checks' texts without their codes (src/mon/PGMap.cc, src/osd/OSDMap.cc, src/mds/FSMap.cc). */
const CODES: readonly (readonly [code: string, text: RegExp])[] = [
	[
		'PG_AVAILABILITY',
		/^Reduced data availability|^\d+ pgs (?:down|incomplete|stuck inactive|are stuck inactive)/,
	],
	['PG_DEGRADED', /^Degraded data redundancy/],
	['PG_DAMAGED', /^Possible data damage/],
	['OSD_SCRUB_ERRORS', /^\d+ scrub errors/],
	['OBJECT_UNFOUND', /^(?:recovery )?\d+\/\d+ (?:objects )?unfound/],
	['MDS_DAMAGE', /^\d+ (?:mds daemons? damaged|MDSs report damaged metadata)/],
	['OSD_HOST_DOWN', /^\d+ hosts? \(\d+ osds\) down/],
	['OSD_DOWN', /^\d+ osds down/],
	['OSD_FULL', /^\d+ full osd/],
	['POOL_FULL', /^\d+ pool\(s\) full/],
	['SLOW_OPS', /^\d+ slow ops/],
	['REQUEST_SLOW', /^\d+ (?:slow|stuck) requests are blocked/],
	['MDS_ALL_DOWN', /^\d+ filesystems? (?:is|are) offline/],
	['MON_DOWN', /^\d+\/\d+ mons? down/],
	['MON_CLOCK_SKEW', /^clock skew detected/],
	['OSDMAP_FLAGS', /flag\(s\) set|flags set/],
];

/** Turns a health check into events. Flags such as noout are set on purpose, but `pause` stops all clients. */
function checkSigns(code: string, detail: string): readonly LogEvent[] {
	if (code === 'OSDMAP_FLAGS' || code === 'OSD_FLAGS') {
		return /\bpause(?:rd|wr)/.test(detail)
			? [{kind: 'ceph-health', what: 'OSDMAP_FLAGS', detail}]
			: [{kind: 'ceph-cleared', what: code}];
	}
	if (code === 'MON_DOWN') {
		return [{kind: 'monitors-down', what: detail.replace(/, quorum.*/, '')}];
	}
	const damage = DAMAGE.get(
		code === 'PG_DAMAGED' && detail.includes('unfound') ? 'OBJECT_UNFOUND' : code,
	);
	return code === 'MON_CLOCK_SKEW'
		? [{kind: 'clock-skew', what: detail.replace(/^clock skew detected on /, '')}]
		: [
				{kind: 'ceph-health', what: code, detail},
				...(damage === undefined ? [] : [damageSign(damage)]),
			];
}

const DAMAGE: ReadonlyMap<string, Damage> = new Map([
	['PG_DAMAGED', 'ceph-copies'],
	['OSD_SCRUB_ERRORS', 'ceph-copies'],
	['OBJECT_UNFOUND', 'ceph-unfound'],
	['MDS_DAMAGE', 'cephfs'],
]);

type Check = readonly [code: string | undefined, detail: string];

/**
 * The events in a health reminder. It is `null`, and shown as not understood, if the check is not in the table, such
 * as advice on a setting.
 */
function reminderSigns(checks: readonly Check[]): readonly LogEvent[] | null {
	const signs = checks.flatMap(([code, detail]) =>
		code === undefined ? [] : checkSigns(code, detail),
	);
	const isUnclear =
		checks.some(([code]) => code === undefined) && signs.every(({kind}) => kind === 'ceph-cleared');
	return isUnclear ? null : signs.map(sign => ({...sign, isReminder: true}));
}

const checkIn = (detail: string): Check => [
	CODES.find(([, text]) => text.test(detail))?.[0],
	detail,
];

/** These checks advise on a setting or on housekeeping. They are quoted, and are no incident. */
const ADVICE =
	/^(?:AUTH_INSECURE_|POOL_(?:APP_|NO_REDUNDANCY|TOO_|PG_NUM_|TARGET_)|TOO_(?:FEW|MANY)_(?:PGS|OSDS)|MANY_OBJECTS_|PG_NOT_|MON_MSGR2_|OLD_CRUSH_|TELEMETRY_|CEPHADM_STRAY_|BLUESTORE_(?:NO_PER_|LEGACY_)|OSD_UPGRADE_|DAEMON_OLD_)/;

export const CEPH_HEALTH: readonly Rule[] = [
	{
		pattern: /Health check (?:failed|update): (.{1,300}) \(([A-Z_]+)\)/,
		read: ([detail = '', code = '']) => (ADVICE.test(code) ? null : checkSigns(code, detail)),
	},
	{
		pattern: /(?:overall|Health detail:) HEALTH_(?:WARN|ERR) (.+)/,
		read: ([summary = '']) => reminderSigns(summary.trim().split('; ').map(checkIn)),
	},
	{
		pattern: /\[(?:WRN|ERR)\] [A-Z]+_[A-Z_]+: (.{1,300})/,
		read: ([detail = '']) => reminderSigns([checkIn(detail)]),
	},
	{
		pattern: /Health check cleared: ([A-Z_]+)|Cluster is now healthy|overall HEALTH_OK/,
		kind: 'ceph-cleared',
	},
];
