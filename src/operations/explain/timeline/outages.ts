/** Groups the unplanned absences of nodes into outages, and ranks those by severity. */
import {lengthOf} from '../../../engines/interface/spans.ts';
import {uniq} from 'es-toolkit/array';
import {maxOf} from '../../../core/lists.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import {type Absence, NOTICEABLE_MS} from './absences.ts';
import {type NodeStop, WATCHDOG_RESET_MS} from './node-stops.ts';
import {indexAt, itemsBetween} from '../reading/time-search.ts';
import {isAway, type LoggedState} from './node-states.ts';
import {nodeidsIn} from '../reading/nodelist.ts';
import {wouldHaveQuorum} from './votes.ts';
import {earliestMs, groupNearby, latestMs} from '../reading/lines.ts';
import type {ReconstructedCluster} from './onset.ts';

export type Outage = Span & {
	/** The absences of nodes, in the order in which they began. */
	readonly losses: readonly Absence[];
	/** The stops of nodes that began the outage or happened during it. */
	readonly ends: readonly NodeStop[];
	/** The longest time in which no node at all had quorum. */
	readonly nobodyMs: number;
	/** The start of that time, or `null` if some node may always have had quorum. */
	readonly nobodySinceMs: number | null;
	/** Whether two partitions had quorum at the same time. */
	readonly isSplit: boolean;
};

/** A loss within this time after a repair belongs to the same outage. */
const PAUSE_MS = 30_000;

/** Groups the unplanned absences into outages, the worst first. */
export function groupIntoOutages(state: ReconstructedCluster): readonly Outage[] {
	const {dark, split} = clusterSpans(state);
	const groups = grouped(state.absences.filter(absence => !isIntended(absence, state)));
	// Both sides of a two-node cluster may keep quorum. No node is then absent, but the split brain is worse.
	const touches = (a: Span, b: Span): boolean => overlap(a, b) >= 0;
	const alone = split.filter(span => !groups.some(group => touches(span, group)));
	const outages = [...groups, ...alone.map(span => ({...span, losses: []}))].map(group => {
		const {toMs, losses} = group;
		const splits = split.filter(span => touches(span, group));
		const fromMs = Math.min(group.fromMs, splits[0]?.fromMs ?? Infinity);
		const begins = losses.map(loss => ({atMs: loss.fromMs}));
		const beginsWithALoss = ({fromMs: sinceMs}: Span): boolean =>
			itemsBetween(begins, sinceMs - NOTICEABLE_MS, sinceMs + NOTICEABLE_MS).length > 0;
		const [nobody] = itemsBetween(dark, fromMs - NOTICEABLE_MS, toMs)
			.filter(beginsWithALoss)
			.toSorted((a, b) => overlap(b, group) - overlap(a, group));
		return {
			fromMs,
			toMs,
			losses,
			ends: itemsBetween(state.ends, fromMs - PAUSE_MS, toMs).filter(({node}) =>
				losses.some(loss => loss.node === node && !loss.isFailedReturn),
			),
			nobodyMs: nobody === undefined ? 0 : overlap(nobody, group),
			nobodySinceMs: nobody?.fromMs ?? null,
			isSplit: splits.length > 0,
		};
	});
	return outages
		.map(outage => ({outage, harm: rateOutageSeverity(outage)}))
		.sort((a, b) => b.harm - a.harm || lengthOf(b.outage) - lengthOf(a.outage))
		.map(({outage}) => outage);
}

const overlap = (a: Span, b: Span): number =>
	Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs);

/** Whether an absence was intended. When a whole cluster is shut down, the last nodes lose quorum before they stop. */
function isIntended(
	{isPlanned, node, status, fromMs, toMs}: Absence,
	{absences, timelines}: ReconstructedCluster,
): boolean {
	if (isPlanned || status !== 'no-quorum') {
		return isPlanned;
	}
	const soon = itemsBetween(timelines.get(node) ?? [], fromMs, Math.min(toMs, fromMs + 300_000));
	return (
		soon.some(({isOrderly}) => isOrderly) &&
		absences.some(other => other.isPlanned && Math.abs(other.fromMs - fromMs) <= 5000)
	);
}

/** Groups losses that are close in time. A long absence does not absorb later, separate outages. */
const grouped = (all: readonly Absence[]) =>
	groupNearby(all, ({fromMs, toMs}) =>
		Math.min(toMs + PAUSE_MS, fromMs + WATCHDOG_RESET_MS.max),
	).map(losses => ({fromMs: earliestMs(losses), toMs: latestMs(losses), losses}));

type Timed = Span & {readonly atMs: number};

/** Finds the periods in which no node had quorum (`dark`), and those in which two partitions had it (`split`). */
function clusterSpans({timelines, log}: ReconstructedCluster): {
	readonly dark: Timed[];
	readonly split: Timed[];
} {
	const endMs = latestMs(log.bootSpans) + 1000;
	const lists = log.members.map(({name}) => timelines.get(name) ?? []);
	const edges = uniq(lists.flatMap(states => states.map(({atMs}) => atMs))).sort((a, b) => a - b);
	const [dark, split] = [new Array<Timed>(), new Array<Timed>()];
	edges.forEach((fromMs, index) => {
		const toMs = edges[index + 1] ?? maxOf([endMs, fromMs]);
		const states = lists.map(timeline => timeline[indexAt(timeline, fromMs + 0.01) - 1]);
		// Nodes in an unknown state cannot have quorum if they are a minority. One node's log is no evidence about the whole cluster.
		const rest = log.members.filter((_, at) => !isAway(states[at]?.status ?? 'unknown'));
		const hasNoQuorum =
			states.length > 1 &&
			states.every(state => state?.status !== 'quorate') &&
			wouldHaveQuorum(nodeidsIn(rest), log) === false;
		// The state of a node without a log is only the last that a peer reported, and may be long out of date.
		const logged = states.filter((_, at) => log.members[at]?.hasLog === true);
		const spans = hasNoQuorum ? dark : areSplit(logged) ? split : [];
		const last = spans.at(-1)?.toMs === fromMs ? spans.pop() : undefined;
		spans.push({atMs: last?.fromMs ?? fromMs, fromMs: last?.fromMs ?? fromMs, toMs});
	});
	const lasts = ({fromMs, toMs}: Span): boolean => toMs - fromMs > NOTICEABLE_MS || toMs >= endMs;
	return {dark: dark.filter(lasts), split: split.filter(lasts)};
}

function areSplit(states: readonly (LoggedState | undefined)[]): boolean {
	const sides = states.flatMap(state =>
		state?.status === 'quorate' && state.members !== null ? [state.members] : [],
	);
	return sides.some(side => !side.some(id => sides[0]?.includes(id) === true));
}

/**
 * The weights of an outage's severity, in seconds of one node's absence. A node that is reset kills its guests, and a cluster without quorum
 * can recover none; a node that stays out does little more harm after the first half hour.
 */
const SEVERITY_WEIGHTS = {
	split: 1e7,
	reset: 3600,
	noQuorum: 1200,
	noQuorumFactor: 10,
	lossMax: 1800,
	openMin: 300,
};

function rateOutageSeverity({losses, ends, nobodyMs, nobodySinceMs, isSplit}: Outage): number {
	const seconds = losses.reduce((sum, {fromMs, toMs, isBack}) => {
		const lasted = Math.max((toMs - fromMs) / 1000, isBack ? 0 : SEVERITY_WEIGHTS.openMin);
		return sum + Math.min(SEVERITY_WEIGHTS.lossMax, lasted);
	}, 0);
	return (
		(isSplit ? SEVERITY_WEIGHTS.split : 0) +
		ends.filter(({how}) => how !== 'shutdown' && how !== 'unknown').length *
			SEVERITY_WEIGHTS.reset +
		(nobodySinceMs === null
			? 0
			: SEVERITY_WEIGHTS.noQuorum + (SEVERITY_WEIGHTS.noQuorumFactor * nobodyMs) / 1000) +
		seconds
	);
}
