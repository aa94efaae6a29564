/** Why a repair raises the yearly downtime. */
import {maxOf} from '../../core/lists.ts';
import {awayTimes, downtimeBy, recoversByItself, staysDown} from '../../judge/impact/index.ts';
import {forecastLosses, guestOutagesOf} from '../../judge/impact/judging.ts';
import type {Network} from '../../model/network/network.types.ts';
import {comparedDowntime} from '../../report/summary/downtime.ts';
import type {Candidate} from './prove-repairs.ts';

/** Names the failure whose cost has grown most. Returns `undefined` unless the figure that is shown has risen. */
export function whyDowntimeRises(before: Candidate, after: Candidate): string | undefined {
	const {texts, minutes} = comparedDowntime([
		before.judgement.yearlyDowntime ?? null,
		after.judgement.yearlyDowntime ?? null,
	]);
	if (minutes === null || minutes[1] <= minutes[0] || texts[0] === texts[1]) {
		return undefined;
	}
	const [earlier, now] = [
		listDowntimeCosts(before.design.network),
		listDowntimeCosts(after.design.network),
	];
	const growthOf = (id: string): number => worstMinutesOf(now, id) - worstMinutesOf(earlier, id);
	const [worst] = after.judgement.consequences
		.map(row => ({row, growth: growthOf(row.id)}))
		.filter(({growth}) => growth > 0)
		.toSorted((a, b) => b.growth - a.growth);
	if (worst === undefined) {
		return undefined;
	}
	const {id, title, reason} = worst.row;
	const old = before.judgement.consequences.find(row => row.id === id);
	return [
		`The downtime rises mainly because the loss of ${title} now costs more${reason === null ? '' : `: ${reason}`}.`,
		...(old && recoversByItself(old) && staysDown(worst.row)
			? ['Without this change, the guests come back by themselves.']
			: []),
	].join(' ');
}

/** The minutes a year that each failure costs each guest. */
function listDowntimeCosts(network: Network) {
	const outages = (forecastLosses(network) ?? []).flatMap(forecast =>
		guestOutagesOf(forecast).map(outage => ({...outage, failure: forecast.failure})),
	);
	return [...awayTimes(network, outages).values()].flatMap(
		guestOutages => downtimeBy(guestOutages).causes,
	);
}

const worstMinutesOf = (costs: ReturnType<typeof listDowntimeCosts>, id: string): number =>
	maxOf(
		costs.filter(({failure}) => failure.id === id).map(({minutes}) => minutes),
		0,
	);
