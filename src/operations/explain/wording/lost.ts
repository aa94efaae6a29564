/** What was lost and for how long, the worst first. */
import {sumBy} from 'es-toolkit/math';
import {lengthOf} from '../../../engines/interface/spans.ts';
import {difference, uniq, compact} from 'es-toolkit/array';
import {formatNameList} from '../../../engines/readings/words.ts';
import {NOTICEABLE_MS} from '../timeline/absences.ts';
import type {NodeStop, StopKind} from '../timeline/node-stops.ts';
import type {OutageFacts} from './outage-facts.types.ts';
import {oneOrMany, allOf} from '../../../core/text.ts';
import {failedFencingLines, isOnlyToBeFenced, linesAroundOutage} from './fencing.ts';
import {groupByNode, isKind, latestMs, nodesIn, sortedNodesIn} from '../reading/lines.ts';
import {lasting} from './describe.ts';

export function describeOutageLosses(facts: OutageFacts): readonly string[] {
	const {outage, ends} = facts;
	const isPlanned = ({how}: NodeStop): boolean => how === 'shutdown';
	return compact([
		outage.isSplit &&
			'Two parts of the cluster had quorum at the same ' +
				`time${
					fencedLine(facts).length > 0 || ends.some(({how}) => how === 'fenced')
						? ', until fencing settled it'
						: ': whatever both wrote may contradict'
				}.`,
		...quorumLine(facts),
		...endLines(
			facts,
			ends.filter(end => !isPlanned(end)),
		),
		...fencedLine(facts),
		...failedFencingLines(facts),
		...outLines(facts),
		...endLines(facts, ends.filter(isPlanned)),
		...earlierLine(facts),
		facts.isRestQuorate && !outage.isSplit && 'The rest of the cluster kept quorum.',
	]);
}

const were = (nodes: readonly string[]): string =>
	`${formatNameList(nodes)} ${oneOrMany(nodes, 'was', 'were')}`;

function quorumLine(facts: OutageFacts): readonly string[] {
	const {nobodyMs, nobodySinceMs, losses} = facts.outage;
	const isOpen = losses.every(({isBack}) => !isBack);
	if (nobodySinceMs === null) {
		return [];
	}
	return nobodyMs < NOTICEABLE_MS
		? ['The whole cluster was without quorum when the logs end.']
		: [
				`The whole cluster was without quorum${lasting(facts, nobodyMs)}${isOpen ? ', and still was when the logs end' : ''}.`,
			];
}

function earlierLine(facts: OutageFacts): readonly string[] {
	const {earlier, outage} = facts;
	return earlier.slice(0, 3).map(({node, fromMs, isPlanned}) => {
		const since = outage.fromMs - fromMs > 60_000 ? lasting(facts, outage.fromMs - fromMs) : '';
		return `${node} had been ${isPlanned ? 'stopped on purpose' : 'out of the cluster'}${since}.`;
	});
}

const STOP_WORDS: Readonly<Record<StopKind, string>> = {
	watchdog: 'reset by the HA watchdog',
	'silence-after-quorum': 'reset, most likely by the HA watchdog',
	shutdown: 'shut down',
	fenced: 'fenced by the rest of the cluster',
	unknown: 'restarted, on purpose or not',
	panic: 'stopped by a kernel panic',
	abrupt: 'gone without a shutdown',
};

function endLines(facts: OutageFacts, ends: readonly NodeStop[]): readonly string[] {
	const {members, outage} = facts;
	const all = members.length;
	return Object.entries(STOP_WORDS).flatMap(([how, words]) => {
		const such = ends.filter(end => end.how === how);
		const nodes = sortedNodesIn(such);
		if (nodes.length === 0) {
			return [];
		}
		const awayMs = such.flatMap(({atMs, bootMs, isDated}) =>
			bootMs === null || !isDated ? [] : [bootMs - atMs],
		);
		const isBack = nodes.every(node =>
			outage.losses.some(loss => loss.node === node && loss.isBack),
		);
		const back =
			awayMs.length > 0
				? `, and started again${lasting(facts, ...awayMs).replace(' for', ' after')}`
				: such.some(({isDated}) => !isDated)
					? ', at some time between the last line and the next boot'
					: isBack
						? ''
						: '; the logs do not show a start after it';
		const who = nodes.length === all && all > 1 ? `${allOf(all, 'nodes')} were` : were(nodes);
		return [`${who} ${words}${back}.`];
	});
}

const isFenced = isKind('fenced', 'was-fenced');

/** The sentence about nodes that the others fenced, by cutting their power or resetting them through their BMC. */
function fencedLine(facts: OutageFacts): readonly string[] {
	const {outage, ends} = facts;
	const fenced = linesAroundOutage(facts)
		.filter(isFenced)
		.flatMap(({kind, node, names = []}) => (kind === 'was-fenced' ? [node] : names));
	const nodes = uniq(fenced)
		.filter(node => outage.isSplit || outage.losses.some(loss => loss.node === node))
		.filter(node => ends.every(end => end.node !== node || end.how === 'abrupt'))
		.sort();
	return nodes.length === 0 ? [] : [`${were(nodes)} fenced by the rest of the cluster.`];
}

/** A loss ends without a return when the logs end, or when the only node that logged it is stopped. */
const lastSeen = ({outage, bootSpans}: OutageFacts): string =>
	outage.toMs < latestMs(bootSpans) - 60_000
		? 'the last node that logged it was stopped'
		: 'the logs end';

/** Nodes that were out of the cluster, beyond what the lines about the whole cluster say. */
function outLines(facts: OutageFacts): readonly string[] {
	const {losses, nobodyMs} = facts.outage;
	const byNode = new Map(
		[...groupByNode(losses)].map(([node, absences]) => [node, sumBy(absences, lengthOf)]),
	);
	const stillAway = new Set<string>(losses.filter(({isBack}) => !isBack).map(({node}) => node));
	// A node that was away little longer than the whole cluster lacked quorum needs no sentence of its own.
	const back = [...byNode]
		.filter(
			([node, ms]) =>
				!stillAway.has(node) && ms >= NOTICEABLE_MS && (ms > nobodyMs * 1.2 || nobodyMs < 1500),
		)
		.toSorted(([a], [b]) => (a < b ? -1 : 1));
	// A node that went down has its own sentence, which says how, and that no log shows its return.
	const undecided = [...stillAway].filter(node => isOnlyToBeFenced(facts, node)).sort();
	const gone = difference([...stillAway], undecided)
		.filter(node => facts.ends.every(end => end.node !== node || end.bootMs !== null))
		.filter(
			node =>
				facts.members.some(({isWitness}) => isWitness) ||
				facts.ends.every(end => end.node !== node),
		)
		.sort();
	const isTotalOutage =
		back.length === 0 && facts.outage.nobodySinceMs !== null && losses.every(({isBack}) => !isBack);
	const failed = nodesIn(losses.filter(loss => loss.isFailedReturn));
	const dropOuts = losses.length > byNode.size ? `, in ${losses.length} drop-outs` : '';
	const backNodes = back.map(([node]) => node);
	return compact([
		failed.length > 0 &&
			`${formatNameList(failed)} did not get back into a quorate cluster after a start.`,
		back.length > 0 &&
			`${were(backNodes)} out of the quorate cluster${lasting(
				facts,
				...back.map(([, ms]) => ms),
			)}${dropOuts}.`,
		...(gone.length === 0 || isTotalOutage
			? []
			: [`${were(gone)} still out of the quorate cluster when ${lastSeen(facts)}.`]),
		undecided.length > 0 && `${were(undecided)} to be fenced; the logs do not show the outcome.`,
	]);
}
