/**
 * The one rule for harm. Each outage is judged by itself, whichever faults are in force. It is forbidden if the table forbids that loss for one of
 * its faults. In a user's own test, any other outage is held to the level of its faults.
 */
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {type Span, runTimeline} from '../../../engines/interface/timeline.ts';
import type {Survival} from '../../../model/design/presets/purposes.ts';
import {
	type Suspect,
	allowsLoss,
	foreseesFailover,
	isAcceptedByName,
	levelOf,
	listSuspects,
} from './suspects.ts';
import {type SuspectedOutage, isAskedFor, meetsLossOfQuorum, stopsItsNode} from './asked-for.ts';
import {actedSpanOf, listDowntimes, stoppedMsOf} from '../../../outcome/history/downtimes.ts';
import {awaitedBootMs, lastsTooLong} from '../../impact/demands.ts';
import {bootMsOf, disruptionsOf, spanOf, topicOf} from '../../../outcome/disruptions.ts';
import {clip, lastsTo, lengthOf, overlapsSpan} from '../../../engines/interface/spans.ts';
import {damagesData, recoversByItself} from '../../../outcome/severity.ts';
import {intersects} from '../../../core/lists.ts';
import {isForbidden} from '../../../outcome/rows.ts';
import {memoizePair} from '../../../core/memoize.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {readSplitBrains} from '../../../outcome/history/lasting-harm.ts';

/** A loss that exceeds a level. `row` is the failure of the table that forbids it, if one does. */
export type Breach = {
	readonly loss: Disruption;
	readonly level: Survival;
	readonly row?: Row;
	readonly isOfEveryHaGuest?: boolean;
};

/** The outage is that of one subject, on the run's clock. */
export function findBreach(
	network: Network,
	run: ScenarioRun,
	outage: Disruption,
): Breach | undefined {
	const suspects = listSuspects(network, run, actedSpanOf(network, outage));
	const suspected = {network, run, outage, suspects};
	const isHeldToLevel = run.test?.isOwn === true && isPromised(outage) && !isSplit(suspected);
	return findBreachOfRow(suspected) ?? (isHeldToLevel ? findBreachOfLevel(suspected) : undefined);
}

/** No level promises anything to users whose place is a guess, or to all of them while some still get through. */
const isPromised = ({cause, isAssumed, isStandby}: Disruption): boolean =>
	isAssumed !== true && isStandby !== true && cause.extent === undefined;

/** A split brain has a row of its own. */
const isSplit = ({network, run, outage}: SuspectedOutage): boolean =>
	outage.state === 'held-twice' ||
	readSplitBrains(network, run).some(
		entry => intersects(entry.ids, outage.ids) && overlapsSpan([spanOf(entry)], spanOf(outage)),
	);

/** The table says what a failure costs if it lasts. An outage that has ended is an interruption. */
function findBreachOfRow(suspected: SuspectedOutage): Breach | undefined {
	const {network, run, outage, suspects} = suspected;
	const span = seenSpanOf(suspected);
	const breachesOf = ({row}: Suspect): readonly Breach[] => {
		const {disruptions} = row.outcome;
		const limited = {
			demand: row.demand,
			demands: network.requirements.survival,
			bootMs: awaitedBootMs(network, disruptions),
		};
		return disruptions
			.filter(entry => isForbidden(entry) && topicOf(entry) === topicOf(outage))
			.filter(({ids}) => intersects(ids, outage.ids))
			.flatMap(entry => {
				const isWhole = damagesData(entry) || (stays(suspected) && !recoversByItself(entry));
				const loss = isWhole
					? entry
					: withLength(entry, lengthOf(span) + bootMsOf(network, outage));
				const isTooLong =
					entry.subject === 'cluster'
						? lengthOf(span) >= HARM_MS.diskTimeout
						: lastsTooLong(loss, limited);
				return isWhole || isTooLong ? {loss, level: row.demand, row} : [];
			});
	};
	return span.fromMs < runTimeline(network, run).repairMs
		? suspects.filter(({isInTable}) => isInTable).flatMap(breachesOf)[0]
		: undefined;
}

function findBreachOfLevel(suspected: SuspectedOutage): Breach | undefined {
	const {network, outage, suspects} = suspected;
	const isOfEveryHaGuest = takesEveryHaGuest(suspected);
	const level = isOfEveryHaGuest ? 'restart' : levelOf(network, suspects);
	if ((!isOfEveryHaGuest && allowsLoss(suspects, outage)) || isAskedFor(suspected)) {
		return undefined;
	}
	const loss =
		stays(suspected) && !foreseesFailover(suspects, outage)
			? {...outage, toMs: null, atMostMs: Infinity}
			: withLength(outage, lengthOf(seenSpanOf(suspected)));
	return exceeds(level, loss, suspected) ? {loss, level, isOfEveryHaGuest} : undefined;
}

function exceeds(level: Survival, loss: Disruption, suspected: SuspectedOutage): boolean {
	const {network, outage} = suspected;
	if (level === 'accept' || (outage.subject === 'cluster' && level !== 'restart')) {
		return false;
	}
	// A guest may stop for the failover of its node, but not because the whole cluster has lost quorum.
	const stopsWithCluster =
		stoppedMsOf(outage) !== undefined && meetsLossOfQuorum(suspected) && !stopsItsNode(suspected);
	const demands = network.requirements.survival;
	return stopsWithCluster || lastsTooLong(loss, {demand: level, demands, bootMs: () => 0});
}

/** No purpose allows that. Only an owner does, who names the failure under `requirements.accept`. */
function takesEveryHaGuest(suspected: SuspectedOutage): boolean {
	const {network, run, outage, suspects} = suspected;
	return (
		movedGuests(network).some(({name}) => outage.ids.includes(name)) &&
		overlapsSpan(listTimesWithoutHaGuests(network, run), spanOf(outage)) &&
		!stopsItsNode(suspected) &&
		!isAcceptedByName(network, suspects)
	);
}

const listTimesWithoutHaGuests = memoizePair((network: Network, run: ScenarioRun) => {
	const downtimes = listDowntimes(network, run);
	return movedGuests(network).reduce<readonly Span[]>(
		(common, {name}) =>
			(['guests', 'users'] as const)
				.flatMap(topic => disruptionsOf(downtimes, topic, name))
				.flatMap(downtime => clip(common, spanOf(downtime))),
		[{fromMs: -Infinity, toMs: Infinity}],
	);
});

/** A run may end before an outage does, and then shows only how long it took at least. */
function seenSpanOf({network, run, outage}: SuspectedOutage): Span {
	const {fromMs, toMs} = actedSpanOf(network, outage);
	return {fromMs, toMs: Math.min(toMs, runTimeline(network, run).toMs)};
}

/** Whether an outage would have gone on without the repair. If the steps ended while the cluster was still reacting, only the table knows that. */
function stays({network, run, outage, suspects}: SuspectedOutage): boolean {
	const {repairMs} = runTimeline(network, run);
	return (
		lastsTo(actedSpanOf(network, outage), repairMs) &&
		(run.endedEarly !== true ||
			suspects.some(({fault, isInTable}) => isInTable && fault.toMs >= repairMs))
	);
}

const withLength = (entry: Disruption, lengthMs: number): Disruption => ({
	...entry,
	fromMs: 0,
	toMs: lengthMs,
	atMostMs: lengthMs,
});
