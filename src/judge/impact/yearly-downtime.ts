/** Estimates a guest's yearly downtime from single failures. */
import {uniq} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {maxOf} from '../../core/lists.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {
	type RangeEnd,
	RELIABILITY_PRESETS,
	reliabilityAt,
} from '../../model/design/presets/reliability.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Failure} from '../../outcome/catalogue/failure.types.ts';
import {failuresOf, findFailure, isSmallPart} from '../../outcome/catalogue/failures.ts';
import {guestOutagesOf, type GuestOutage} from './guest-outages.ts';
import {buildImpactTable} from './table.ts';
import {lacksGuestNetwork} from '../../outcome/blind-spots.ts';
import {isPauseUnknown} from '../../outcome/fates.ts';
import type {Row} from '../../outcome/row.schema.ts';

export const MINUTES_A_YEAR = 365.25 * 24 * 60;

/** The estimate of yearly downtime. The result's schema describes the fields. */
export type YearlyDowntime = {
	readonly minutesPerYear: number;
	readonly unrated: readonly string[];
	readonly hasUnknownCosts: boolean;
	readonly covers: readonly ('site' | 'uplink')[];
	readonly range?: DowntimeRange | undefined;
};

export type MinutesRange = Readonly<Record<RangeEnd, number>>;

type DowntimeRange = {
	readonly total: MinutesRange;
	readonly withoutRoom: MinutesRange | null;
};

/** The expected yearly downtime, or `undefined` if the design has no guests or no impact table. */
export function estimateYearlyDowntime(
	network: Network,
	runs: readonly ScenarioRun[],
): YearlyDowntime | undefined {
	const guests = network.workload.services.map(({name}) => name);
	const rows = buildImpactTable(network, runs);
	if (guests.length === 0 || rows === null) {
		return undefined;
	}
	const outages = [
		...listRatedOutages(network, rows),
		// The table has no row for a site that holds everything.
		...failuresOf(network)
			.filter(({judgedBy}) => judgedBy === 'never')
			.map(failure => ({failure, guests, lastsMs: null})),
	];
	const away = awayTimes(network, outages);
	const minutes = [...away.values()].map(outageMs => downtimeBy(outageMs).minutes);
	const unrated = unratedAmong(uniq(outages.map(({failure}) => failure)), away);
	return {
		minutesPerYear: Number(Math.min(maxOf(minutes), MINUTES_A_YEAR).toFixed(3)),
		range: rangeOf(network, away),
		unrated: uniq(unrated.map(({failure}) => failure.title)),
		hasUnknownCosts: lacksGuestNetwork(network) || rows.some(isPauseUnknown),
		covers: (['site', 'uplink'] as const).filter(kind =>
			failuresOf(network).some(failure => failure.kind === kind),
		),
	};
}

/** Lists the guests' outages in those rows that are single failures. */
export const listRatedOutages = (network: Network, rows: readonly Row[]): readonly RatedOutage[] =>
	rows.flatMap(row => {
		const failure = findFailure(network, row.id);
		return failure ? guestOutagesOf(row.id, row).map(outage => ({...outage, failure})) : [];
	});

/** Returns the range of the estimate. A cluster in one room is down when that room is, whether or not the design names the room. */
function rangeOf(network: Network, away: AwayTimes): DowntimeRange {
	const hosts = uniq([
		...memberIds(network),
		...network.workload.services.map(({server}) => server),
	]);
	const sites = failuresOf(network).filter(({kind}) => kind === 'site');
	const room = sites.find(({dead}) => hosts.every(host => dead.has(host)));
	const isUnnamed = !sites.some(({dead}) => hosts.some(host => dead.has(host)));
	const roomReliability = room?.reliability ?? (isUnnamed ? RELIABILITY_PRESETS.site : null);
	const partsAt = (end: RangeEnd): number =>
		maxOf(
			[...away.values()].map(outageMs =>
				sum(
					[...outageMs].map(([failure, ms]) =>
						failure === room ? 0 : minutesAYear(failure.reliability, ms, end),
					),
				),
			),
		);
	return {
		total: atEachEnd(end => partsAt(end) + minutesAYear(roomReliability, Infinity, end)),
		withoutRoom: roomReliability === null ? null : atEachEnd(partsAt),
	};
}

function atEachEnd(minutesAt: (end: RangeEnd) => number): MinutesRange {
	const at = (end: RangeEnd): number => Number(Math.min(minutesAt(end), MINUTES_A_YEAR).toFixed(3));
	return {low: at('low'), typical: at('typical'), high: at('high')};
}

type RatedOutage = Omit<GuestOutage, 'failure'> & {readonly failure: Failure};

/** How long each guest is down in each failure. `Infinity` means until the repair. */
export type AwayTimes = ReadonlyMap<string, ReadonlyMap<Failure, number>>;

/** Returns each guest's downtime in each failure. If there are several outages for the same guest and failure, the longest counts. */
export function awayTimes({workload}: Network, outages: readonly RatedOutage[]): AwayTimes {
	const times = new Map(workload.services.map(({name}) => [name, new Map<Failure, number>()]));
	for (const {failure, guests, lastsMs} of outages) {
		for (const outageMs of guests.flatMap(guest => times.get(guest) ?? [])) {
			outageMs.set(failure, Math.max(outageMs.get(failure) ?? 0, lastsMs ?? Infinity));
		}
	}
	return times;
}

/** Returns one guest's downtime in minutes a year, from the rate of each failure and the length of its outage. */
export function downtimeBy(outageMs: ReadonlyMap<Failure, number>) {
	const causes = [...outageMs].map(([failure, ms]) => ({
		failure,
		minutes: minutesAYear(failure.reliability, ms, 'typical'),
	}));
	return {causes, minutes: sum(causes.map(({minutes}) => minutes))};
}

/** Lists the large parts whose failure interrupts guests but has no known rate. The estimate leaves them out. */
export function unratedAmong(failures: readonly Failure[], times: AwayTimes) {
	return failures
		.filter(failure => failure.reliability === null && !isSmallPart(failure))
		.map(failure => {
			const away = [...times.values()].flatMap(outageMs => outageMs.get(failure) ?? []);
			const down = away.filter(lastsMs => lastsMs === Infinity).length;
			return {failure, guestsDown: down, guestsInterrupted: away.length - down};
		})
		.filter(({guestsDown, guestsInterrupted}) => guestsDown + guestsInterrupted > 0);
}

function minutesAYear(typical: Failure['reliability'], lastsMs: number, end: RangeEnd): number {
	if (typical === null) {
		return 0;
	}
	const reliability = reliabilityAt(typical, end);
	const awayMs = lastsMs === Infinity ? reliability.mttrMs : lastsMs;
	return (MINUTES_A_YEAR * awayMs) / (reliability.mtbfMs + reliability.mttrMs);
}
