/** Tells a failed tunnel daemon from a tunnel that only went down with its other end, or with the network below it. */
import {type ClusterLog, loggedBy, linesOfNode} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {type ReconstructedCluster, isSymptom, type Onset} from '../timeline/onset.ts';
import {TUNNEL_STOPPED} from './causes.ts';
import {
	INFERRED_WEIGHTS,
	CONTACT_LOST_BEFORE,
	type Fit,
	SEVERAL_LINKS_ONE_TUNNEL,
	otherNodeLost,
} from './factors.ts';
import {FITS, NEAR_MS, SLACK_MS} from './fit.ts';
import type {Suspicion} from './suspicion.types.ts';
import {isKind} from '../reading/lines.ts';

export const isOfTunnel = ({cause}: Suspicion): boolean =>
	cause === 'tunnel-down' || cause === 'tunnel-stopped';

/** A booting node starts its tunnel daemon and corosync within this time. */
const START_MS = 120_000;

/** Finds the tunnel daemons that started again without a stop, while corosync ran on and missed its peers. */
export function findTunnelDeaths(state: ReconstructedCluster): readonly Suspicion[] {
	const {log} = state;
	return log.ofKind('tunnel-started').flatMap((start): readonly Suspicion[] => {
		const {node, what = '', atMs, quote} = start;
		const breakMs = breakAround(start, state);
		if (breakMs === null) {
			return [];
		}
		const hasLogged = loggedBy(log, node);
		const fromMs = Math.min(breakMs, atMs);
		const isNodeStart =
			hasLogged('boot', atMs - START_MS, atMs) ||
			hasLogged('daemon-started', fromMs - SLACK_MS, atMs + START_MS);
		// A daemon that logged the loss had survived it, and was restarted as a repair.
		const wasAlive =
			hasLogged('tunnel-stopped', fromMs - log.detectionMs, atMs) ||
			hasLogged('tunnel-down', fromMs + SLACK_MS, atMs - 1);
		if (isNodeStart || wasAlive) {
			return [];
		}
		return [
			{
				cause: 'tunnel-stopped',
				rule: {...TUNNEL_STOPPED, weight: INFERRED_WEIGHTS.startedWithoutStop},
				node,
				what,
				quote,
				fromMs,
				toMs: atMs,
				text: () =>
					`the ${what} daemon on ${node} died: it was started again without having been stopped, while corosync kept running`,
			},
		];
	});
}

/** When the node's corosync first noticed the trouble that a start falls into, or `null` if it noticed none. */
function breakAround(
	{node, atMs}: Observation,
	{log, absences}: ReconstructedCluster,
): number | null {
	// A second link keeps the cluster together, and then only the tunnel's link stays down.
	const change = linesOfNode(log, node)(atMs - NEAR_MS, atMs).findLast(
		isKind('link-down', 'link-up'),
	);
	const lossMs =
		absences.find(loss => !loss.isPlanned && loss.fromMs <= atMs && loss.toMs >= atMs)?.fromMs ??
		(change?.kind === 'link-down' ? change.atMs : atMs);
	return (
		linesOfNode(log, node)(lossMs - log.detectionMs, lossMs + log.tokenMs + SLACK_MS).find(
			isSymptom,
		)?.atMs ?? null
	);
}

/** Whether a fault follows from the end of a tunnel daemon, which takes its interface and its connections with it. */
export function followsFromTunnelEnd(
	end: Suspicion,
	{cause, node, peer, fromMs}: Suspicion,
	log: ClusterLog,
): boolean {
	const isOwn = node === end.node;
	return (
		fromMs >= end.fromMs - log.tokenMs &&
		fromMs <= Math.min(end.toMs + SLACK_MS, end.fromMs + log.detectionMs) &&
		(cause === 'tunnel-down'
			? isOwn || (peer ?? end.node) === end.node
			: isOwn && (cause === 'address-lost' || cause === 'cannot-send'))
	);
}

/** Rates a tunnel as the cause of a break. A tunnel that times out after corosync did has only noticed the same fault. */
export function tunnelFit(
	tunnel: Suspicion,
	{symptoms, breakMs, reach}: Pick<Onset, 'symptoms' | 'breakMs' | 'reach'>,
	{log, absences}: Pick<ReconstructedCluster, 'log' | 'absences'>,
): Fit {
	if (!isOfTunnel(tunnel)) {
		return FITS;
	}
	const {cause, node, peer, fromMs} = tunnel;
	const isEnd = (name: string): boolean =>
		name === node || (cause === 'tunnel-down' && name === (peer ?? name));
	const wasCutOff = absences.some(
		loss =>
			!loss.isPlanned &&
			!loss.isFailedReturn &&
			isEnd(loss.node) &&
			loss.fromMs < fromMs &&
			loss.toMs > fromMs,
	);
	if (
		wasCutOff ||
		(symptoms.length > 0 && fromMs > breakMs + (cause === 'tunnel-down' ? 0 : SLACK_MS))
	) {
		return CONTACT_LOST_BEFORE;
	}
	if (reach?.kind === 'one-node' && cause === 'tunnel-stopped' && !isEnd(reach.node)) {
		return otherNodeLost(reach.node, node);
	}
	const lost = itemsBetween(symptoms, breakMs - log.detectionMs, breakMs + log.detectionMs).filter(
		isKind('link-down'),
	);
	return new Set(lost.map(({link}) => link)).size > 1 ? SEVERAL_LINKS_ONE_TUNNEL : FITS;
}

/** The node at which all of several tunnels end, if there is exactly one. */
export function commonEndOf(tunnels: readonly Suspicion[]): string | undefined {
	const [first] = tunnels;
	const ends = [first?.node, first?.peer].filter(end =>
		tunnels.every(({node, peer}) => peer !== undefined && (end === node || end === peer)),
	);
	return ends.length === 1 ? ends[0] : undefined;
}
