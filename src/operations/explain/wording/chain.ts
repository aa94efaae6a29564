/** Describes the chain of events from the first fault to the damage. Each of its few sentences sums up several log lines. */
import {groupBy} from '../../../core/group-by.ts';
import {uniq} from 'es-toolkit/array';
import {formatDurationMs} from '../../../core/units.ts';
import {formatNameList} from '../../../engines/readings/words.ts';
import type {ChainStep} from '../explanation.types.ts';
import type {OutageFacts} from './outage-facts.types.ts';
import type {Observation} from '../reading/observation.types.ts';
import {describeObservation, memberNameOf, capitalizeClause, stepAt, stepOf} from './describe.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {oneOrMany} from '../../../core/text.ts';
import {byTime, hasKind, onlyKind, sortedNodesIn} from '../reading/lines.ts';
import {isByWatchdog} from '../timeline/node-stops.ts';

export const describeEventChain = (facts: OutageFacts): readonly ChainStep[] =>
	[
		linksStep,
		plainSteps('token-lost'),
		partitionStep,
		flapStep,
		plainSteps('sync-stuck'),

		quorumSteps,
		lockStep,
		endSteps,
		plainSteps('messages-lost', 'device-vote-lost', 'fencing', 'fence-failed'),
		recoveredStep,
	]
		.flatMap(stepsOf => stepsOf(facts))
		.sort(byTime);

/** A step at the first of these lines, if there is one. */
const atFirstOf = (lines: readonly Observation[], text: string): readonly ChainStep[] =>
	lines.slice(0, 1).map(first => stepAt(first, text));

function linksStep(facts: OutageFacts): readonly ChainStep[] {
	const [first, ...rest] = onlyKind(facts.during, 'link-down');
	if (first === undefined) {
		return [];
	}
	const soon = [first, ...rest.filter(({atMs}) => atMs - first.atMs <= 10_000)];
	const links = uniq(soon.map(({link = 0}) => link)).sort((a, b) => a - b);
	const observers = sortedNodesIn(soon);
	const text =
		soon.length === 1
			? describeObservation(first, facts)
			: `${formatNameList(observers)} lost ${soon.length} links to other nodes within ` +
				`${formatDurationMs(Math.max(1000, (soon.at(-1)?.atMs ?? 0) - first.atMs))}, on link ${formatNameList(links.map(String))}`;
	return [stepAt(first, `${capitalizeClause(facts, text)}.`)];
}

/** The first line of each of these kinds is a step by itself. */
const plainSteps =
	(...kinds: readonly LogEventKind[]) =>
	(facts: OutageFacts): readonly ChainStep[] =>
		kinds
			.flatMap(kind => onlyKind(facts.during, kind).slice(0, 1))
			.map(line => stepOf(facts, line));

/** The fewest memberships that count as flapping. One failure and its repair cause fewer. */
const FLAPS_MIN = 6;

function flapStep(facts: OutageFacts): readonly ChainStep[] {
	const {members} = facts;
	const [busiest = []] = members
		.map(({name}) => onlyKind(facts.during, 'membership').filter(({node}) => node === name))
		.toSorted((a, b) => b.length - a.length);
	const [first, last] = [busiest[0], busiest.at(-1)];
	if (busiest.length < FLAPS_MIN || first === undefined) {
		return [];
	}
	const everyMs = ((last?.atMs ?? 0) - first.atMs) / (busiest.length - 1);
	if (everyMs > 60_000) {
		return [];
	}
	const missing = alwaysMissing(facts, busiest);
	const text =
		`The cluster never settled: ${busiest.length} new memberships on ${first.node}, one every ` +
		`${formatDurationMs(everyMs)}.${
			missing === null
				? ''
				: ` All of them were without ${missing}, which some nodes can hear and others cannot, or not always: it asks to join, and the ring breaks again.`
		}`;
	return [stepAt(first, text)];
}

/** The one node that none of these memberships has, though they are formed again and again. */
function alwaysMissing(
	{members, observations}: OutageFacts,
	memberships: readonly Observation[],
): string | null {
	const [first, last] = [memberships[0], memberships.at(-1)];
	const lists = observations.filter(
		({kind, node, nodes = [], atMs}) =>
			kind === 'members' &&
			node === first?.node &&
			nodes.length > 0 &&
			atMs >= first.atMs &&
			atMs <= (last?.atMs ?? 0),
	);
	const missing = members.filter(
		({nodeid}) => !lists.some(({nodes = []}) => nodes.includes(nodeid)),
	);
	return lists.length > 0 && missing.length === 1 ? (missing[0]?.name ?? null) : null;
}

/** Describes the first membership that lost a node, as seen by the largest partition that has a log. */
function partitionStep(facts: OutageFacts): readonly ChainStep[] {
	const parts = onlyKind(facts.during, 'membership').filter(({left = []}) => left.length > 0);
	const [first] = parts;
	const fewest = parts
		.filter(({atMs}) => atMs - (first?.atMs ?? 0) <= 3000)
		.toSorted((a, b) => (a.left?.length ?? 0) - (b.left?.length ?? 0))[0];
	if (fewest === undefined) {
		return [];
	}
	const gone = (fewest.left ?? []).map(id => memberNameOf(facts, id));
	const rest = fewest.nodes?.length ?? facts.members.length - gone.length;
	const text =
		`${fewest.node} formed a membership without ${formatNameList(gone)}: ` +
		`${rest} of ${facts.members.length} nodes ${oneOrMany(rest, 'was', 'were')} left in its partition.`;
	return [stepAt(fewest, text)];
}

function quorumSteps({outage, during}: OutageFacts): readonly ChainStep[] {
	// pmxcfs also reports lost quorum when corosync is stopped.
	const running = new Set(
		outage.losses.filter(({status}) => status !== 'down').map(({node}) => node),
	);
	const lost = onlyKind(during, 'quorum-lost').filter(({node}) => running.has(node));

	const nodes = sortedNodesIn(lost);
	const isAll = nodes.length > 1 && outage.nobodyMs > 0;
	return atFirstOf(
		lost,
		isAll ? 'No node had quorum any more.' : `${formatNameList(nodes)} lost quorum.`,
	);
}

function lockStep({during}: OutageFacts): readonly ChainStep[] {
	const found = onlyKind(during, 'lock-lost', 'writes-stuck');
	const text =
		`${formatNameList(sortedNodesIn(found))} could no longer write to /etc/pve` +
		`${hasKind(found, 'lock-lost') ? ', so the HA manager could not renew its lock' : ''}.`;
	return atFirstOf(found, text);
}

function endSteps({ends}: OutageFacts): readonly ChainStep[] {
	const watchdogStops = ends.filter(isByWatchdog);
	const [first] = watchdogStops;
	const isSure = watchdogStops.some(({how}) => how === 'watchdog');
	return first === undefined
		? []
		: [
				{
					atMs: first.atMs,
					text: isSure
						? `The HA watchdog reset ${formatNameList(sortedNodesIn(watchdogStops))}: a node that can no longer prove ` +
							'that it belongs to the cluster restarts, so that its guests may start elsewhere.'
						: `${formatNameList(sortedNodesIn(watchdogStops))} went down without a shutdown, as long after losing quorum as the HA watchdog waits. ` +
							'So the watchdog reset them; its own line is often lost with the reset.',
					quote: first.last,
				},
			];
}

function recoveredStep({during}: OutageFacts): readonly ChainStep[] {
	const moved = onlyKind(during, 'recovered');
	const places = [...groupBy(moved, ({names = []}) => names[1] ?? 'another node')].map(
		([node, same]) => `${formatNameList(uniq(same.map(({what = 'a guest'}) => what)))} on ${node}`,
	);
	const text = `The HA manager started ${places.join('; ')}.`;
	return atFirstOf(moved, text);
}
