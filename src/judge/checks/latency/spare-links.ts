import {listed} from '../../../core/text.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {unjoinedByAll, unjoinedPairs} from '../../../model/network/queries/unjoined-pairs.ts';
import {hasRttGate, isOwnersLimit} from '../../../model/network/rtt-gate.ts';
import type {Check, CheckInput, CheckOutcome, Cost} from '../check.types.ts';
import {failed, forCluster, notApplicable, passed, unknown} from '../_outcome.ts';
import {findReachCause} from '../_reach-causes.ts';
import {isMet, formatRequirementLimit, requirementsFor, lowestLimit} from '../_requirements.ts';
import {fallbackLinks, linkUse} from './_fallback.ts';
import {certainP99Ms, idlePairs} from './_latency.ts';
import {
	describeHowToMeasure,
	describeWidestPart,
	formatDelayRange,
	highEndMs,
	isStated,
} from './_ranges.ts';
import {asNote} from '../_vendor-rules.ts';
import {figures} from '../_figures.ts';
import {exceedsForecast, forecastRttMs} from './_forecast.ts';
import {judgedRttMs, linkBudgets, type PairBudget} from './_round-trips.ts';
import {failsFor, pairName, listSlowPaths, about} from '../_costs.ts';
import {corosyncLinks} from '../_network.ts';
import {maxBy} from 'es-toolkit/array';
import {nameEnds, nameLink} from '../_sentences.ts';

const TEXT = {
	holds: (links: readonly Ring[], limit: Requirement | undefined) =>
		'Every node reaches every other on the spare ' +
		`${listed(links.map(nameLink))}${limit === undefined ? '' : `, and idle round trips are ${formatRequirementLimit(limit)}`}.`,
	dead: (ring: Ring, nodes: readonly string[], connectsNone: boolean) =>
		`Corosync’s ${nameLink(ring)} ${connectsNone ? 'connects no two nodes' : `does not reach ${listed(nodes)}`}, so it cannot take over.`,
	range: (ring: Ring, budget: PairBudget, limit: Requirement) =>
		`On the spare ${nameLink(ring)}, round trips between ${nameEnds(budget)} ` +
		`take ${formatDelayRange(budget)}; required: ${formatRequirementLimit(limit)}.`,
};

export const spareLinks: Check = {
	id: 'spare-links',
	titles: {
		pass: 'The spare corosync links can take over',
		fail: 'A corosync link is dead or too slow to take over',
	},
	category: 'latency',
	source:
		'pve-docs, pvecm, Corosync Redundancy: kronosnet moves to the next link when the preferred one fails, so the same limits apply to it.',
	gate: false,
	costs: listCosts,
	judge: forCluster((input, cluster) => {
		const {network} = input;
		const {rings} = cluster;
		const unused = rings.filter(ring => linkUse(network, ring) !== 'active');
		if (unused.length === 0 || rings.length === 1) {
			return notApplicable('Corosync has no spare link.');
		}
		if (unjoinedByAll(network, rings).length > 0) {
			return notApplicable(
				'Some nodes reach each other on no link, which the check cluster-forms reports.',
			);
		}
		const flaws = unused.flatMap(
			ring => judgeDeadLink(network, ring) ?? judgeSlowLink(input, ring) ?? [],
		);
		return mergeFlaws(flaws) ?? passed(TEXT.holds(unused, lowestLimit(network, 'rtt')));
	}),
};

/** Returns the most severe flaw, with the reasons of all of them. One that blocks ranks first, then one that is no note, then one that is certain. */
function mergeFlaws(flaws: readonly CheckOutcome[]): CheckOutcome | undefined {
	const rankOf = ({gate, status, isNote}: CheckOutcome): number =>
		4 * Number(gate === true) + 2 * Number(isNote !== true) + Number(status === 'fail');
	const sorted = flaws.toSorted((a, b) => rankOf(b) - rankOf(a));
	const [worst] = sorted;
	const hasDeadLink = flaws.some(({flaw}) => flaw === 'dead-spare-link');
	return (
		worst && {
			...worst,
			...(worst.status === 'fail' &&
				!hasDeadLink && {title: 'A spare corosync link is slower than the limit'}),
			reason: sorted.map(({reason}) => reason).join(' '),
			remedy: sorted.map(({remedy}) => remedy).join(' '),
		}
	);
}

function judgeDeadLink(network: Network, ring: Ring): CheckOutcome | null {
	const pairs = unjoinedPairs(network)(ring);
	const [first] = pairs;
	if (first === undefined) {
		return null;
	}
	const nodes = ring.addresses.map(({device}) => device);
	const missCount = (node: string): number =>
		pairs.filter(pair => pair.some(member => member === node)).length;
	// A node that is cut off misses more pairs than the nodes that only miss it.
	const most = Math.max(...nodes.map(missCount));
	const apart = nodes.filter(node => missCount(node) === most);
	const connectsNone = nodes.every(node => missCount(node) === nodes.length - 1);
	const cause = findReachCause(network, ring, first);
	const isExplained = cause !== null && cause.isPlain !== true;
	return failed(
		{
			reason: `${TEXT.dead(ring, apart, connectsNone)}${isExplained ? ` The cause is that ${cause.sentence}.` : ''}`,
			remedy: isExplained
				? cause.remedy
				: `Check the cable, the VLAN and the address of ${ring.over} on ${listed(apart)}.`,
			flaw: 'dead-spare-link',
		},
		figures({link: ring.linkNumber}),
	);
}

/** A slow spare link is better than none, so it is a note. It blocks if it misses a limit of the owner's and one failure can move corosync onto it. */
function judgeSlowLink(input: CheckInput, ring: Ring): CheckOutcome | null {
	const {network} = input;
	const isFallback = fallbackLinks(network).includes(ring);
	const isBinding = (limit: Requirement): boolean => isFallback && isOwnersLimit(limit);
	const outcomes = requirementsFor(network, 'rtt').flatMap(limit => {
		const outcome = judgeCertainMiss(input, ring, limit) ?? judgePossibleMiss(network, ring, limit);
		return outcome === null ? [] : {...outcome, gate: isBinding(limit)};
	});
	const outcome = outcomes.find(({gate}) => gate) ?? outcomes[0];
	if (outcome === undefined) {
		return null;
	}
	const slow = {...outcome, values: figures({link: ring.linkNumber})};
	if (outcome.gate) {
		return {...slow, flaw: 'slow-fallback'};
	}
	return hasRttGate(network) ? slow : asNote(slow);
}

function judgeCertainMiss(input: CheckInput, ring: Ring, limit: Requirement): CheckOutcome | null {
	const budgets = linkBudgets(input.network)(ring);
	// Stated jitter is certain to occur in the slowest round trips.
	const leastMs = (pair: PairBudget): number => (isStated(pair) ? highEndMs(pair) : pair.lowMs);
	const budget = maxBy(budgets, leastMs);
	if (budget === undefined) {
		return null;
	}
	const remedy = `Move ${nameLink(ring)} to a wired network at one site.`;
	if (!isMet(limit, leastMs(budget))) {
		const {title = ''} = maxBy(budget.parts, ({lowMs}) => lowMs) ?? {};
		const reason = `${TEXT.range(ring, budget, limit)} Most of that comes from ${title}.`;
		return failed({reason, remedy});
	}
	// A run uses the typical delays, which are estimates. So its miss is certain only if no delay within the ranges could explain it.
	const seen = maxBy(idlePairs(input, [ring]), certainP99Ms);
	const isOfRun =
		seen !== undefined &&
		(seen.run.evidence === 'measured' ||
			exceedsForecast(input.network, certainP99Ms(seen), budgets));
	const seenMs = isOfRun ? certainP99Ms(seen) : forecastRttMs(input.network, 'p99', budgets);
	const isExcess = !isMet(limit, seenMs) && budgets.every(pair => isMet(limit, highEndMs(pair)));
	return isExcess
		? failed(
				{
					reason: TEXT.range(ring, {...budget, lowMs: seenMs, highMs: seenMs}, limit),
					remedy,
				},
				{},
				isOfRun ? seen.run.evidence : 'static',
			)
		: null;
}

function judgePossibleMiss(network: Network, ring: Ring, limit: Requirement): CheckOutcome | null {
	const budget = maxBy(linkBudgets(network)(ring), highEndMs);
	return budget === undefined || isMet(limit, highEndMs(budget))
		? null
		: unknown(
				`${TEXT.range(ring, budget, limit)} ${describeWidestPart(budget)}`,
				describeHowToMeasure(network, budget),
			);
}

function listCosts(network: Network): readonly Cost[] {
	const spare = corosyncLinks(network).filter(ring => linkUse(network, ring) !== 'active');
	// A slow link is only a note, unless the owner's limit binds it.
	const limitsOf = (ring: Ring) =>
		requirementsFor(network, 'rtt').filter(
			limit =>
				hasRttGate(network) || (fallbackLinks(network).includes(ring) && isOwnersLimit(limit)),
		);
	return spare.flatMap(ring =>
		[
			...failsFor(unjoinedPairs(network)(ring).map(pair => pairName(...pair))),
			...listSlowPaths(linkBudgets(network)(ring), limitsOf(ring), judgedRttMs),
		].map(cost => ({...cost, ...about`link ${ring.linkNumber} between ${cost}`})),
	);
}
