/** Finds when the reports were taken, and whether they are recent enough for a plan. */
import type {InputFile} from '../../import/input/collect.ts';
import type {Plan} from '../plan.types.ts';
import {withCondition} from './condition.ts';
import type {Live, ReportTime} from './live.types.ts';
import {cannotTell} from '../draft.ts';
import {namesOf} from '../../procedures/servers.ts';

const HOUR_MS = 3_600_000;

/** How far a node's clock may be ahead of this machine's. */
const SKEW_MS = 600_000;

/** Matches the output of `date -R`, which `pvereport` and `--ssh` run. */
const WITH_ZONE = /\b[A-Z][a-z]{2}, (\d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d) ([+-]\d{4})\s*$/m;

/** Matches the date at the top of `pvecm status` and `corosync-quorumtool`. */
const WITHOUT_ZONE = /\bDate: +[A-Z][a-z]{2} ([A-Z][a-z]{2} +\d+ \d\d:\d\d:\d\d \d{4})/;

/** The westernmost time zone. It is assumed for a time without a zone, so that a report is never taken for older than it is. */
const LAST_ZONE = '-1200';

/** @param sources the names of the files that show a state, and not only a configuration */
export function readReportTimes(
	files: readonly InputFile[],
	sources: readonly string[],
): Pick<Live, 'taken' | 'isDated'> {
	const times = files.flatMap(({text}): readonly ReportTime[] => {
		const [, time, zone] = WITH_ZONE.exec(text) ?? WITHOUT_ZONE.exec(text) ?? [];
		const latestMs = Date.parse(`${time ?? ''} ${zone ?? LAST_ZONE}`);
		if (time === undefined || Number.isNaN(latestMs)) {
			return [];
		}
		const wallClock = new Date(`${time} +0000`).toISOString().slice(0, 16).replace('T', ' ');
		return [{text: zone === undefined ? wallClock : `${wallClock} ${zone}`, latestMs}];
	});
	const dated = new Set(namesOf(files.filter(({text}) => WITH_ZONE.test(text))));
	return {
		taken: times.toSorted((a, b) => a.latestMs - b.latestMs)[0] ?? null,
		isDated: sources.every(source => dated.has(source)),
	};
}

/** Turns a "yes" into "cannot tell" if the reports are over an hour old, and makes it conditional if their age is unknown. */
export function withAgeOfState(plan: Plan, {taken, isDated}: Live, nowMs: number): Plan {
	const dated = {...plan, ...(taken !== null && {readAt: taken.text})};
	if (plan.answer !== 'yes') {
		return dated;
	}
	if (taken !== null && nowMs - taken.latestMs > HOUR_MS) {
		const reason = `the state was read on ${taken.text}, over an hour ago. Read it again. Back then the answer was yes: ${plan.reason}`;
		return {...dated, ...cannotTell(reason)};
	}
	if (taken !== null && isDated && taken.latestMs - nowMs <= SKEW_MS) {
		return dated;
	}
	const why =
		taken !== null && isDated
			? `The reports are dated ${taken.text}, which is in the future: check the clocks.`
			: 'A report lacks its date, or the time zone. `--ssh`, `--api` and `pvereport` give both.';
	return withCondition(dated, {
		onlyIf: 'the reports are current',
		reason: 'the age of the reports is not known',
		why,
	});
}
