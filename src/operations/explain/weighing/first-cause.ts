/** The answer to "why?": the cause that weighs most and its runners-up, or the first symptom where none weighs enough. */
import {uniq, uniqBy} from 'es-toolkit/array';
import {formatNameList} from '../../../engines/readings/words.ts';
import type {LoggedCause, FirstCause, RunnerUp} from '../explanation.types.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {Onset} from '../timeline/onset.ts';
import {inferLossPattern} from './patterns.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Suspicion} from './suspicion.types.ts';
import {stepOf} from '../wording/describe.ts';
import {TOGETHER_MS, type Weighed} from './fit.ts';
import {commonEndOf, isOfTunnel} from './tunnels.ts';
import {describeFaultLocation} from '../wording/where.ts';
import {sortedNodesIn} from '../reading/lines.ts';
import {asFirstCause, stepOfSuspicion} from '../wording/story-parts.ts';

/** The lowest scores at which a cause is named as likely, is called sure, and is listed as a runner-up. */
const SCORE = {named: 0.5, sure: 0.72, shown: 0.15};
/** A cause on another node that weighs nearly as much leaves the answer open. */
const MARGIN = 0.1;
const RUNNERS_UP_MAX = 3;

export type CauseRanking = {
	readonly first: FirstCause | null;
	readonly runnersUp: readonly RunnerUp[];
};

/** Picks the first cause and its runners-up from `weighed`, which has the best first. `sign` is the line to quote if no cause is named. */
export function rankCauses(
	weighed: readonly Weighed[],
	{
		onset,
		log,
		sign,
	}: {readonly onset: Onset; readonly log: ClusterLog; readonly sign: Observation | undefined},
): CauseRanking {
	const [best] = weighed;
	if (
		best === undefined ||
		best.score < SCORE.named ||
		(log.isRingUnclear && !standsAlone(best, onset))
	) {
		return {
			first: sign === undefined ? null : firstSign(sign, onset, log),
			runnersUp: runnersUp(weighed, log),
		};
	}
	const {cause, fromMs, node} = best.suspicion;
	const isSame = ({suspicion: other}: Weighed): boolean =>
		other.cause === cause &&
		(other.node === node || Math.abs(other.fromMs - fromMs) <= TOGETHER_MS);
	const together = weighed
		.filter(candidate => isSame(candidate) && candidate.score >= SCORE.named)
		.map(candidate => candidate.suspicion);
	const nodes = sortedNodesIn(together);
	const others = weighed.filter(
		candidate =>
			!isSame(candidate) &&
			!(nodes.includes(candidate.suspicion.node) && ECHOES.has(candidate.suspicion.cause)),
	);
	const isContested = others.some(
		({score, suspicion}) => !nodes.includes(suspicion.node) && score > best.score - MARGIN,
	);
	return {
		first: {
			...firstCause(best.suspicion, nodes, log),
			...(cause === 'tunnel-down' && tunnelPlace(together)),
			// That a node went down follows from its silence; no line says so.
			certainty:
				best.score >= SCORE.sure && !isContested && cause !== 'machine-gone' ? 'sure' : 'likely',
		},
		runnersUp: runnersUp(others, log),
	};
}

/** These explain a loss only if no line shows a stop, or a return. Such a line may be among those that were not understood. */
const BY_ABSENCE: ReadonlySet<LoggedCause> = new Set([
	'machine-gone',
	'shutdown',
	'daemon-stopped',
	'peer-stopped',
]);

/**
 * Whether a cause is convincing by itself. A port that went down is not if no node was lost, because only corosync's lines
 * would show that it is in use and not a spare one.
 */
const standsAlone = ({score, suspicion: {cause}}: Weighed, {suspects}: Onset): boolean =>
	score >= SCORE.sure && !BY_ABSENCE.has(cause) && (cause !== 'port-down' || suspects.size > 0);

/** These causes only repeat in other words that corosync ended. */
const ECHOES: ReadonlySet<LoggedCause> = new Set([
	'daemon-stopped',
	'peer-stopped',
	'daemon-away',
	'daemon-missing',
]);

function firstCause(suspicion: Suspicion, nodes: readonly string[], log: ClusterLog): FirstCause {
	const {cause, rule} = suspicion;
	// A node that logs a complaint about a peer is not itself at fault.
	const isComplaint = rule.isAnywhere === true && !isOfTunnel(suspicion);
	const base = asFirstCause(
		stepOfSuspicion(log, suspicion),
		[cause, 'likely'],
		isComplaint ? [] : nodes,
	);
	if (nodes.length > 1 && cause === 'port-down') {
		return {
			...base,
			text: `The network ports of ${formatNameList(nodes)} lost their links at the same moment.`,
			where:
				nodes.length === 2
					? 'If a cable joins the two ports, look at it and at both NICs. Otherwise read the log of the switch that they end at.'
					: 'Ports of several nodes that go down together end at one switch: it lost power, restarted or was reconfigured.',
		};
	}
	if (nodes.length > 1 && cause === 'machine-gone') {
		return {
			...base,
			text: `${formatNameList(nodes)} went down at the same moment, without a shutdown: their logs stop in the middle. That is what a power failure looks like.`,
		};
	}
	return nodes.length > 1 && cause === 'tunnel-stopped'
		? {...base, where: `The daemons of ${formatNameList(nodes)} ended together.`}
		: base;
}

/** Locates the fault behind lost tunnels. The node that logs such a loss need not be the one at fault. */
function tunnelPlace(tunnels: readonly Suspicion[]): Pick<FirstCause, 'nodes' | 'where'> {
	const end = commonEndOf(tunnels);
	return end === undefined
		? {
				nodes: uniq(tunnels.flatMap(({node, peer = node}) => [node, peer])).sort(),
				where:
					'These lines do not show whether one end of the tunnel failed, or the network below it.',
			}
		: {
				nodes: [end],
				where: `All lost tunnels end at ${end}, so look at that node, its tunnel daemon and its uplink.`,
			};
}

function runnersUp(weighed: readonly Weighed[], log: ClusterLog): readonly RunnerUp[] {
	const shown = weighed.filter(({score}) => score >= SCORE.shown);
	return uniqBy(shown, ({suspicion: {cause, node}}) => `${cause} ${node}`)
		.slice(0, RUNNERS_UP_MAX)
		.map(({suspicion, doubt}) => ({
			...stepOfSuspicion(log, suspicion, doubt === null ? '' : `; but ${doubt}`),
			cause: suspicion.cause,
			nodes: [suspicion.node],
		}));
}

function firstSign(sign: Observation, onset: Onset, log: ClusterLog): FirstCause {
	const pattern = inferLossPattern(onset, log);
	const nodes = suspectsOf(onset);
	return {
		...asFirstCause(stepOf(log, sign), [null, 'cannot-tell'], nodes),
		pattern,
		where: describeFaultLocation(onset.reach, {pattern, nodes}),
	};
}

function suspectsOf({reach, suspects}: Onset): readonly string[] {
	if (reach?.kind === 'one-node') {
		return [reach.node];
	}
	if (reach?.kind === 'pair') {
		return reach.nodes;
	}
	// A node that ran on is less suspect than one of which that is not known.
	const fallen = [...suspects]
		.filter(([, lossKinds]) => lossKinds.join() !== 'cut')
		.map(([node]) => node);
	const nodes = fallen.length > 0 ? fallen : [...suspects.keys()];
	return reach === null || nodes.length === 1 ? nodes : [];
}
