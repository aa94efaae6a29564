/** The peers behind a DRBD resource's loss of quorum, and what follows from their number. */
import {named} from '../../../engines/outcome/words.ts';
import {type ClusterLog, linesBy} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {Interruption} from '../timeline/storage-interruptions.ts';

/** Peers that fall silent together time out within DRBD's `ping-int` of 10 s of each other, or a few of them under load. */
const TOGETHER_MS = 60_000;

function peerLines({first, fromMs}: Interruption, log: ClusterLog, sinceMs: number) {
	const lines =
		first.detail === 'drbd' ? linesBy(log, first.node)('replica-lost', sinceMs, fromMs) : [];
	return lines.filter(({what}) => what === first.what);
}

const peersIn = (lines: readonly Observation[]): readonly string[] =>
	[...new Set(lines.flatMap(({names = []}) => names))].sort();

/** Returns the first line about the named peers that were lost right before, or `null` if there is none. */
export function peerLossOf(
	loss: Interruption,
	log: ClusterLog,
): {readonly first: Observation; readonly clause: string} | null {
	const lines = peerLines(loss, log, loss.fromMs - TOGETHER_MS);
	const [[first], peers] = [lines, peersIn(lines)];
	return first === undefined || peers.length === 0
		? null
		: {first, clause: `DRBD on ${first.node} lost its connection to ${named(peers)}`};
}

export function drbdRemedy(loss: Interruption, log: ClusterLog): string {
	const together = peersIn(peerLines(loss, log, loss.fromMs - TOGETHER_MS));
	if (together.length > 1) {
		return `${loss.first.node} lost ${named(together)} together, so look at what they share: its own load and NICs, and the replication network.`;
	}
	const hasSeveralPeers = peersIn(peerLines(loss, log, -Infinity)).length > 1;
	return hasSeveralPeers ? CHECK_PEERS : `${CHECK_PEERS} ${THIRD_NODE}`;
}

const CHECK_PEERS = '`drbdadm status` shows which peers are missing.';

const THIRD_NODE =
	'If the resource has only two replicas, a diskless third node keeps quorum when one fails.';
