/**
 * Reduces logs to log signatures, which are short strings that can be compared: which node lost which on which link, the remaining memberships,
 * NICs that lost their link, and nodes that fell silent. Times and durations are left out, since they differ between outages.
 */
import {compact} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import type {NodeStop} from '../timeline/node-stops.ts';
import {type ClusterLog, linesOfNode} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {lineCountOf, onlyKind} from '../reading/lines.ts';

/**
 * A set of log signatures. Each begins with the id of the node that logged it: `1 link 2/0` means that node 1 lost node 2 on link 0,
 * and `1 without 2` that node 1 formed a membership without node 2. `app/explain/name-cause.ts` parses these strings too.
 */
export type LogSignatures = ReadonlySet<string>;

/** The period that signatures are taken from. It covers all corosync timers, and ends before the HA watchdog makes all failures look the same. */
const WINDOW_MS = 50_000;
/** How far before the first event to look, since a line about the cause may precede it. */
const BEFORE_MS = 3000;

/** Returns the signatures of the nodes that have a log, each prefixed with the node's id. */
export function collectLogSignatures(
	log: ClusterLog,
	stops: readonly NodeStop[],
	firstMs: number,
): LogSignatures {
	const signatures = new Set<string>();
	for (const {name, nodeid, hasLog} of log.members) {
		if (!hasLog) {
			continue;
		}
		const nodeLines = linesOfNode(log, name)(firstMs - BEFORE_MS, firstMs + WINDOW_MS);
		const stop = stops.find(
			({node, atMs}) => node === name && Math.abs(atMs - firstMs) <= WINDOW_MS / 2,
		);
		const nodeSignatures = [
			...nodeLines.flatMap(signaturesOfLine),
			...frequencySignatures(nodeLines),
			...(stop === undefined ? [] : [stop.how]),
		];
		nodeSignatures.forEach(signature => signatures.add(`${nodeid} ${signature}`));
	}
	return signatures;
}

function signaturesOfLine({
	kind,
	nodes = [],
	left = [],
	link = 0,
	what,
}: Observation): readonly string[] {
	if (kind === 'link-down') {
		return nodes.map(peer => `link ${peer}/${link}`);
	}
	if (kind === 'membership') {
		return left.map(peer => `without ${peer}`);
	}
	if (kind === 'port-down') {
		return ['nic', `port ${what ?? ''}`];
	}
	const isCorosyncs = kind === 'daemon-stopped' || kind === 'daemon-died';
	return SIGNATURE_KINDS.has(kind) || (isCorosyncs && what === 'corosync') ? [kind] : [];
}

const SIGNATURE_KINDS: ReadonlySet<LogEventKind> = new Set<LogEventKind>([
	'quorum-lost',
	'token-lost',
	'messages-lost',
	'stall',
	'shutdown',
	'peer-stopped',
	'card-hangs',
]);

/** Returns the signatures that depend on how often something happened, such as flapping links. */
function frequencySignatures(nodeLines: readonly Observation[]): readonly string[] {
	const timesOf = (wanted: LogEventKind): number => lineCountOf(onlyKind(nodeLines, wanted));
	const downs = onlyKind(nodeLines, 'link-down');
	const links = new Set(downs.map(({nodes = [], link}) => `${nodes.join()}/${link}`));
	return compact([
		downs.length > links.size && 'links-flap',
		timesOf('retransmit') >= 3 && 'retransmits',
		timesOf('membership') >= 4 && 'flaps',
	]);
}

/** Whether a failure leaves different signatures each time, as when a spanning tree is recomputed or links flap. */
export const variesByChance = (outcomes: readonly LogSignatures[]): boolean =>
	new Set(outcomes.map(signatures => [...signatures].sort().join())).size > 1 ||
	outcomes.some(signatures =>
		[...signatures].some(signature => /(?:flaps?|retransmits)$/.test(signature)),
	);

/** How similar two sets of signatures are, from 0 to 1: the weight of the shared signatures, divided by the weight of all. */
export function signatureSimilarity(first: LogSignatures, second: LogSignatures): number {
	const all = new Set([...first, ...second]);
	const weigh = (signatures: Iterable<string>): number => sum([...signatures].map(signatureWeight));
	const shared = [...all].filter(signature => first.has(signature) && second.has(signature));
	return all.size === 0 ? 0 : weigh(shared) / weigh(all);
}

/** Returns a signature's weight. One that is specific to a kind of failure weighs more than one that all failures leave. */
export function signatureWeight(signature: string): number {
	const [, kind = ''] = signature.split(' ');
	return WEIGHTS[kind] ?? 1;
}

const WEIGHTS: Partial<Record<string, number>> = {
	link: 2,
	without: 2,
	nic: 2,
	port: 0.5,
	abrupt: 4,
	shutdown: 4,
	stall: 4,
	'daemon-died': 4,
	'daemon-stopped': 4,
	'token-lost': 0.5,
	flaps: 2,
	'links-flap': 2,
	retransmits: 2,
};
