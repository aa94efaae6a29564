/** The time stamps that logs begin with. Forms without a year or a zone are completed from what is known. */
import type {Since} from './line.types.ts';

/** The months that most logs have, and those that glibc’s `abmon` abbreviates in another way than the platform. */
const MONTH_NAMES = [
	'jan',
	'feb',
	'mar',
	'apr',
	'may|мая',
	'jun|čen',
	'jul|čec',
	'aug',
	'sep',
	'oct',
	'nov',
	'dec',
];

const MONTH_INDEX: ReadonlyMap<string, number> = new Map(
	MONTH_NAMES.flatMap((names, index) => names.split('|').map(name => [name, index] as const)),
);

const LOCALES =
	'en de fr es it pt nl sv da nb fi et lv lt pl cs sk sl hr sr hu ro bg ru uk el tr ca gl eu id ms th he ar fa hi is';

let localised: ReadonlyMap<string, number> | undefined;

/** From 0, as `Date` counts them; `null`: it is no month. */
function monthOf(name: string): number | null {
	const number = /\d+/.exec(name)?.[0];
	if (number !== undefined) {
		return Number(number) - 1;
	}
	const key = monthKey(name);
	return MONTH_INDEX.get(key) ?? (localised ??= localisedMonths()).get(key) ?? null;
}

const monthKey = (name: string): string => name.replace(/\.$/, '').toLowerCase();

/** glibc abbreviates as the platform does, or cuts the full name after a few letters. */
function localisedMonths(): ReadonlyMap<string, number> {
	const names = LOCALES.split(' ').flatMap(locale =>
		(['short', 'long'] as const).flatMap(month => {
			const format = new Intl.DateTimeFormat(locale, {month, calendar: 'gregory', timeZone: 'UTC'});
			return MONTH_NAMES.map(
				(_, index) => [monthKey(format.format(Date.UTC(2001, index))), index] as const,
			);
		}),
	);
	const cut = names.flatMap(([name, index]) =>
		[3, 4].map(length => [name.slice(0, length), index] as const),
	);
	// Of two meanings, the first counts.
	return new Map([...names, ...cut].toReversed());
}

export type Stamp = {
	readonly unixMs: number;
	/** The zone's offset, or `null` for the writer's local time, which is read as if it were UTC. */
	readonly zoneMinutes: number | null;
};

type Form = {
	readonly pattern: RegExp;
	readonly read: (groups: readonly (string | undefined)[], nowUnixMs: number) => Stamp | null;
	/** The origin of the times. The default is the Unix epoch. */
	readonly since?: Since;
	/** Set if dmesg writes this form, and names no program. */
	readonly isOfDmesg?: true;
};

const DAY_MS = 86_400_000;

/** The timestamp formats. Each matches at the start of a line, and the rest of the line follows the match. */
export const STAMPS: readonly Form[] = [
	{
		// journalctl -o short and syslog: `Nov 05 03:00:01`, `Nov  5 03:00:01.123456`, `11月 05 03:00:01`.
		pattern:
			/^(\d{1,2} ?[月월]|Thg? ?\d{1,2}|[\p{L}\p{M}.]{3,10})(?: +|(?<=[月월]))(\d{1,2})(?: ?[日일])? +(\d\d):(\d\d):(\d\d)(?:[.,](\d{1,6}))?(?: (\d{4})(?= ))?(?:$| +)/u,
		read: ([month = '', day = '', ...time], nowUnixMs) =>
			localTime(dayOf({month, day, year: time[4]}, nowUnixMs), time),
	},
	{
		// rsyslog’s newer stamps, journalctl -o short-iso, Ceph, OpenVPN, tinc; also with the weekday of -o short-full.
		pattern:
			/^(?:\p{L}{2,4}\.? )?(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d)(?:[.,](\d{1,9}))?(Z|[+-]\d\d:?\d\d)?(?: (UTC|MSK|[A-Z]{2,3}T|[+-]\d\d(?::?\d\d)?)(?= |$))?:? */u,
		read: ([year, month, day, ...time]) => {
			const [zone, named] = time.slice(4);
			const zoneMinutes = minutesEast(zone ?? named ?? '');
			const atMs = Date.UTC(Number(year), Number(month) - 1, Number(day)) + timeOfDayMs(time);
			return {unixMs: atMs - (zoneMinutes ?? 0) * 60_000, zoneMinutes};
		},
	},
	{
		// dmesg -T and older OpenVPN: `[Wed Oct 14 23:44:51 2026] `, `Sat Nov 21 08:51:31 2026 `.
		pattern:
			/^\[?\p{L}{1,4}\.? +(\d{1,2}[月월]|[\p{L}\p{M}.]{3,10}) +(\d{1,2}) (\d\d):(\d\d):(\d\d) (\d{4})\]? /u,
		isOfDmesg: true,
		read: ([month = '', day = '', hour, minute, second, year], nowUnixMs) =>
			localTime(dayOf({month, day, year}, nowUnixMs), [hour, minute, second]),
	},
	{
		// journalctl -o short-unix.
		pattern: /^(\d{9,10})\.(\d{6}) /,
		read: time => ({unixMs: timeOfDayMs(['0', '0', ...time]), zoneMinutes: 0}),
	},
	{
		// Posted logs are often shortened to the time of day. It is also all that can be read after a month in an unknown language.
		pattern: /^(?:\p{L}[\p{L}\p{M}.]{1,11} +\d\d )?(\d\d):(\d\d):(\d\d)(?:[.,](\d{1,6}))? /u,
		read: (time, nowUnixMs) => localTime(Math.floor(nowUnixMs / DAY_MS) * DAY_MS, time),
		since: 'midnight',
	},
	{
		// dmesg, journalctl -o short-monotonic and short-delta.
		pattern: /^\[ *(\d+)\.(\d{6})(?: [ <>.\d]*)?\](?:\[ *[TC]\d+\])? /,
		read: time => localTime(0, ['0', '0', ...time]),
		since: 'boot',
		isOfDmesg: true,
	},
];

/** The offsets in minutes east of UTC, for those abbreviations of the tz database that mean only one zone. */
const ZONES: Partial<Record<string, number>> = {
	Z: 0,
	UTC: 0,
	GMT: 0,
	WET: 0,
	WEST: 60,
	CET: 60,
	CEST: 120,
	EET: 120,
	EEST: 180,
	MSK: 180,
	EST: -300,
	EDT: -240,
	CDT: -300,
	MST: -420,
	MDT: -360,
	PST: -480,
	PDT: -420,
	JST: 540,
	AEST: 600,
	AEDT: 660,
};

type Day = {readonly month: string; readonly day: string; readonly year: string | undefined};

/** Caches the last parsed day, since thousands of consecutive lines share it. */
let lastDay: (Day & {readonly nowUnixMs: number; readonly dayMs: number | null}) | undefined;

function dayOf(date: Day, nowUnixMs: number): number | null {
	const {month, day, year} = date;
	if (
		lastDay?.day !== day ||
		lastDay.month !== month ||
		lastDay.year !== year ||
		lastDay.nowUnixMs !== nowUnixMs
	) {
		lastDay = {...date, nowUnixMs, dayMs: midnightOf(date, nowUnixMs)};
	}
	return lastDay.dayMs;
}

/** Returns the start of a day. Without a year, it takes the latest such date that is not in the future, allowing one day for time zones. */
function midnightOf({month, day, year}: Day, nowUnixMs: number): number | null {
	const index = monthOf(month);
	if (index === null) {
		return null;
	}
	const inYear = (which: number): number => Date.UTC(which, index, Number(day));
	const now = new Date(nowUnixMs).getUTCFullYear();
	return inYear(year === undefined ? now - Number(inYear(now) > nowUnixMs + DAY_MS) : Number(year));
}

/** The groups of a time: hour, minute, second and fraction. */
type Time = readonly (string | undefined)[];

const timeOfDayMs = ([hour, minute, second, fraction = '0']: Time): number =>
	((Number(hour) * 60 + Number(minute)) * 60 + Number(second)) * 1000 +
	Number(`0.${fraction}`) * 1000;

const localTime = (dayMs: number | null, time: Time): Stamp | null =>
	dayMs === null ? null : {unixMs: dayMs + timeOfDayMs(time), zoneMinutes: null};

function minutesEast(zone: string): number | null {
	const [, sign, hours, minutes = '0'] = /^([+-])(\d\d):?(\d\d)?$/.exec(zone) ?? [];
	if (sign === undefined) {
		return ZONES[zone] ?? null;
	}
	return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
}
