/**
 * Names the failure of a design that best explains the logs of an outage. Each single failure is simulated, and its logs are compared with the real
 * ones. If none is similar enough, pairs of failures are tried too.
 * Logs are compared as sets of "signatures", which `operations/explain/design/log-signatures.ts` builds. Each is a node's id and something that
 * this node logged: `1 link 2/0` means that node 1 lost node 2 on link 0, and `1 port eno1` that its NIC eno1 lost its link. The "likeness" of two sets
 * runs from 0, for no common signature, to 1, for equal sets.
 */
import {uniqBy} from 'es-toolkit/array';
import type {Explanation, NamedCause} from '../../operations/explain/explanation.types.ts';
import type {ClusterLog} from '../../operations/explain/reading/cluster-log.ts';
import {
	signatureSimilarity,
	type LogSignatures,
} from '../../operations/explain/design/log-signatures.ts';
import {
	type Decider,
	rankSimulatedFailures,
	type SimulatedFailure,
	type Suspect,
	ofNodes,
} from '../../operations/explain/design/suspects.ts';
import {findWrongSettings} from '../../operations/explain/design/settings.ts';
import type {Network} from '../../model/network/network.types.ts';
import {
	type SuspectFailure,
	listSuspectFailures,
	marksSeen,
	pairOf,
	formatFailureScenario,
	tryFailures,
	type TryOptions,
} from './try-failures.ts';
import {findPreventingChanges} from './what-prevents.ts';
import type {Design} from '../design/design.ts';
import {memberNameOf} from '../../operations/explain/wording/describe.ts';
import {nodeidsIn} from '../../operations/explain/reading/nodelist.ts';

/** Pairs are tried only if no single failure reaches this likeness. */
const SINGLE_LIKENESS_MIN = 0.8;
/** How many of the best-fitting single failures are combined into pairs. */
const PAIRED_FAILURES_MAX = 10;
/** A pair is named only if its likeness exceeds that of the best single failure by more than this. */
const PAIR_GAIN_MIN = 0.1;
const SHOWN_MAX = 5;

/** Caches the simulated single failures, which serve for every outage of one cluster. */
const SINGLE_FAILURES_CACHE = new WeakMap<Network, readonly SimulatedFailure<SuspectFailure>[]>();

export async function nameCause(
	design: Design,
	{log, explanation}: {readonly log: ClusterLog; readonly explanation: Explanation},
	options: TryOptions,
): Promise<NamedCause> {
	const {network} = design;
	const story = explanation.outage ?? explanation.unrest;
	const {suspects, triedCount} = await rankSuspects(network, log, {
		firstMs: story?.first?.atMs ?? null,
		options,
	});
	const best = suspects[0]?.failures[0];
	return {
		settings: findWrongSettings(network, log),
		triedCount,
		suspects: suspects.slice(0, SHOWN_MAX).map(({failures, likeness: share, decider}) => ({
			titles: failures.map(({title}) => title),
			likeness: Number(share.toFixed(2)),
			decider: decider === null ? null : describeDecider(decider, log),
		})),
		scenario: best === undefined ? null : formatFailureScenario(best),
		preventedBy:
			best === undefined ? [] : await findPreventingChanges(design, best, options.signal),
	};
}

async function rankSuspects(
	network: Network,
	log: ClusterLog,
	{firstMs, options}: {readonly firstMs: number | null; readonly options: TryOptions},
): Promise<{readonly suspects: readonly Suspect<SuspectFailure>[]; readonly triedCount: number}> {
	const seen = withoutUnknownPorts(network, marksSeen(log, firstMs));
	const nodesWithLog = new Set(nodeidsIn(log.members.filter(({hasLog}) => hasLog)));
	const singles =
		SINGLE_FAILURES_CACHE.get(network) ??
		(await tryFailures(network, listSuspectFailures(network), options));
	SINGLE_FAILURES_CACHE.set(network, singles);
	const alone = rankSimulatedFailures(seen, singles, nodesWithLog);
	const aloneBest = alone[0]?.likeness ?? 0;
	const pairs =
		aloneBest >= SINGLE_LIKENESS_MIN
			? []
			: await tryFailures(network, listLikelyPairs(seen, singles, nodesWithLog), options);
	// A pair counts only if it explains clearly more than the best single failure.
	const together = rankSimulatedFailures(seen, pairs, nodesWithLog).filter(
		({likeness: share}) => share > aloneBest + PAIR_GAIN_MIN,
	);
	return {
		suspects: [...together, ...alone],
		triedCount: new Set([...singles, ...pairs].map(({failure}) => failure.title)).size,
	};
}

/** Drops the signatures of unknown ports, since NICs may have other names in the design than on the node. */
function withoutUnknownPorts({devices}: Network, signatures: LogSignatures): LogSignatures {
	const ports = new Set(devices.flatMap(device => device.ports.map(({name}) => name)));
	return new Set(
		[...signatures].filter(signature => {
			const [, port] = / port (\S+)$/.exec(signature) ?? [];
			return port === undefined || ports.has(port);
		}),
	);
}

function listLikelyPairs(
	seen: LogSignatures,
	singles: readonly SimulatedFailure<SuspectFailure>[],
	nodesWithLog: ReadonlySet<number>,
): readonly SuspectFailure[] {
	const similar = singles
		.map(({failure, signatures}) => ({
			failure,
			signatures,
			share: signatureSimilarity(seen, ofNodes(signatures, nodesWithLog)),
		}))
		.filter(({share}) => share > 0)
		.sort((a, b) => b.share - a.share);
	// Failures that leave the same signatures are represented by the first of them.
	const bestSingles = uniqBy(similar, ({signatures}) => [...signatures].sort().join()).slice(
		0,
		PAIRED_FAILURES_MAX,
	);
	return bestSingles.flatMap(({failure}, index) =>
		bestSingles.slice(index + 1).map(other => pairOf(failure, other.failure)),
	);
}

/** Turns a signature, without its node's id, into the log line that the user should look for. A new kind needs an entry, or is shown as it is. */
const LOG_LINE_BY_SIGNATURE: readonly (readonly [pattern: RegExp, line: string])[] = [
	[/^link (\d+)\/(\d+)$/, 'link: host: $1 link: $2 is down'],
	[/^without (\d+)$/, 'A new membership … left: $1'],
	[/^port (\S+)$/, '$1 … Link is Down'],
	[/^nic$/, 'Link is Down'],
	[/^quorum-lost$/, 'This node is within the non-primary component'],
	[/^stall$/, 'Corosync main process was not scheduled'],
	[/^token-lost$/, 'A processor failed, forming new configuration'],
	[/^retransmits$/, 'Retransmit List'],
	[/^shutdown$/, 'System is powering down'],
	[/^daemon-died$/, 'corosync.service: Main process exited'],
	[/^daemon-stopped$/, 'Node was shut down by a signal'],
];

/** Asks for the log that would tell equally likely failures apart. The signature `abrupt` has no line: it means that the log just stops. */
function describeDecider({nodeid, signature}: Decider, log: ClusterLog): string {
	const [pattern, line] = LOG_LINE_BY_SIGNATURE.find(([candidate]) =>
		candidate.test(signature),
	) ?? [/.*/, signature];
	const question =
		signature === 'abrupt'
			? 'stop without a shutdown'
			: `say \`${signature.replace(pattern, line)}\``;
	return `The log of ${memberNameOf(log, nodeid)} would tell some of them apart: does it ${question}?`;
}
