/**
 * Simulates every failure that a design can have, and collects the signatures that each leaves in the nodes' logs. A signature is a short string
 * for one logged event, such as `1 link 2/0`: node 1 lost node 2 on link 0.
 */
import {mapAsync} from 'es-toolkit/array';
import {bug} from '../../core/errors.ts';
import {inferNodelist} from '../../operations/explain/reading/nodelist.ts';
import {compareClocks} from '../../operations/explain/reading/clocks.ts';
import {findNodeStops} from '../../operations/explain/timeline/node-stops.ts';
import {clusterLogOf, type ClusterLog} from '../../operations/explain/reading/cluster-log.ts';
import {logMerger} from '../../operations/explain/reading/merge-files.ts';
import {
	variesByChance,
	type LogSignatures,
	collectLogSignatures,
} from '../../operations/explain/design/log-signatures.ts';
import {simulateLogs} from '../../operations/explain/design/simulated-logs.ts';
import type {SimulatedFailure} from '../../operations/explain/design/suspects.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {runWithoutHa} from '../../judge/explore/cases/simulate.ts';
import type {WorkerPool} from '../../judge/explore/run/jobs.types.ts';
import {menuFor} from '../../judge/explore/random/menu.ts';
import {
	type ScenarioWords,
	formatScheduleAsScenario,
} from '../../judge/explore/random/scenario-text.ts';
import type {SingleStep} from '../../judge/explore/random/schedule.types.ts';
import {isRealisable} from '../../judge/explore/random/try-schedule.ts';
import {FAULTS} from '../../engines/faults/index.ts';
import type {Network} from '../../model/network/network.types.ts';
import {cablesOf} from '../../model/network/queries/storage-paths.ts';
import {storagePaths} from '../../model/workload/storage-paths.ts';
import {parseScenario} from '../../engines/scenario/load-scenario.ts';
import {planRuns} from '../../engines/scenario/plan.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';
import type {LogEventKind} from '../../engines/logs/words/sign.types.ts';

/** What may have caused an outage: one fault, or several that strike at once. */
export type SuspectFailure = {readonly title: string; readonly steps: readonly SingleStep[]};

export type TryOptions = {
	/** The seeds to try. A failure whose outcome depends on chance gets all of them, and any other the first two. */
	readonly seeds: readonly number[];
	readonly onTried?: (done: number, total: number) => void;
	readonly signal?: AbortSignal | undefined;
	/** The threads that simulate. Without them, this thread does. */
	readonly pool?: WorkerPool | undefined;
};

export function listSuspectFailures(network: Network): readonly SuspectFailure[] {
	const menu = menuFor(network).flatMap(({steps}) => steps);
	return [...menu, ...listOverlookedFaults(network)].map(step => ({
		title: titleOf(network, step),
		steps: [step],
	}));
}

/**
 * Returns two kinds of fault that are easily overlooked, since nothing looks broken: a firewall that drops packets, and a cable
 * that a backup fills.
 */
function listOverlookedFaults(network: Network): readonly SingleStep[] {
	const members = network.cluster?.members ?? [];
	return [
		...members.map(({device}) => ({fault: 'firewall-drops', target: `node:${device}`, params: {}})),
		...network.cables.map(({id}) => ({fault: 'full-queue', target: `cable:${id}`, params: {}})),
	].filter(step => isRealisable(network, step));
}

export const pairOf = (first: SuspectFailure, second: SuspectFailure): SuspectFailure => ({
	title: `${first.title} and ${second.title}`,
	steps: [...first.steps, ...second.steps],
});

/** Enough failures at once to keep a pool busy. With all at once, none would get its second seed until the very end. */
const FAILURES_AT_ONCE = 32;

export async function tryFailures(
	network: Network,
	failures: readonly SuspectFailure[],
	{seeds, onTried, signal, pool}: TryOptions,
): Promise<readonly SimulatedFailure<SuspectFailure>[]> {
	const simulate = (failure: SuspectFailure, seed: number): Promise<ScenarioRun> =>
		pool?.ask({kind: 'plan', plan: planFailure(network, failure, seed), seed}) ??
		runFailure(network, failure, seed);
	let count = 0;
	const tryOne = async (failure: SuspectFailure) => {
		const outcomes: LogSignatures[] = [];
		for (const seed of seeds) {
			signal?.throwIfAborted();
			outcomes.push(signaturesOfRun(network, await simulate(failure, seed)));
			if (outcomes.length > 1 && !variesByChance(outcomes)) {
				break;
			}
		}
		count += 1;
		onTried?.(count, failures.length);
		return outcomes.map(signatures => ({failure, signatures}));
	};
	const concurrency = pool === undefined ? 1 : FAILURES_AT_ONCE;
	const tried = (await mapAsync(failures, tryOne, {concurrency})).flat();
	// A failure that leaves no signature cannot be the one that the logs show.
	return tried.filter(({signatures}) => signatures.size > 0);
}

/** When the failure is injected. It waits out the longer timeouts that kronosnet gives to links that have just come up. */
const STRIKES_AT_MS = 20_000;

const wordsFor = ({title}: SuspectFailure): ScenarioWords => ({
	name: 'as-in-the-logs',
	title,
	purpose: 'Repeats in the simulator or in a live lab what the logs of an outage show.',
	comment: [],
});

export function formatFailureScenario(failure: SuspectFailure): string {
	const events = failure.steps.map(step => ({...step, atMs: STRIKES_AT_MS, forMs: null}));
	return formatScheduleAsScenario({events}, wordsFor(failure));
}

function planFailure(network: Network, failure: SuspectFailure, seed: number): PlannedRun {
	const scenario = parseScenario(formatFailureScenario(failure), 'as-in-the-logs.yaml');
	const [plan] = planRuns([scenario], {network, seed});
	return plan ?? bug('A scenario whose targets have names has one run.');
}

export const runFailure = (
	network: Network,
	failure: SuspectFailure,
	seed: number,
): Promise<ScenarioRun> => runWithoutHa(network, planFailure(network, failure, seed), seed);

function signaturesOfRun(network: Network, run: ScenarioRun): LogSignatures {
	const writer = logMerger(0);
	for (const [node, lines] of simulateLogs(network, run, 0)) {
		lines.forEach(writer.file(node));
	}
	const merged = writer.finish();
	const nodelist = inferNodelist(merged, idsOf(network));
	return marksSeen(clusterLogOf(merged, nodelist, compareClocks(merged)), null);
}

/** The names and ids that a design gives to its members. */
const idsOf = ({cluster}: Network): Map<string, number> =>
	new Map(cluster?.members.map(({device, nodeid}) => [device, nodeid]));

/** How long before the explanation's first event related trouble may have begun. */
const LEAD_MS = 60_000;

/** Returns the logs' signatures from the first trouble on. Logs may go back for days, so it starts near the explanation's first event. */
export function marksSeen(log: ClusterLog, firstMs: number | null): LogSignatures {
	const {observations} = log;
	const fromMs = firstMs === null ? -Infinity : firstMs - LEAD_MS;
	const begin =
		observations.find(({kind, atMs}) => TROUBLE_KINDS.has(kind) && atMs >= fromMs)?.atMs ?? firstMs;
	return begin === null ? new Set() : collectLogSignatures(log, findNodeStops(log), begin);
}

const TROUBLE_KINDS: ReadonlySet<LogEventKind> = new Set([
	'link-down',
	'port-down',
	'token-lost',
	'stall',
	'shutdown',
	'daemon-stopped',
	'daemon-died',
	'retransmit',
]);

/** Titles a failure, such as `Cut of node1-switch1 (only from node1)`. Different amounts of loss or delay count as the same cause. */
function titleOf(network: Network, {fault, target, params}: SingleStep): string {
	const name = target.replace(/^\w+:/, '');
	const cable = network.cables.find(({id}) => id === name);
	if (fault === 'impairment') {
		return 'loss' in params
			? `Packet loss on ${name}${carriesStorage(network, name) ? ', which storage traffic shares and may fill' : ''}`
			: `High latency on ${name}`;
	}
	if (fault === 'full-queue') {
		return `${name} full of bulk traffic, such as a backup`;
	}
	const details = Object.entries(params).map(([key, value]) =>
		key === 'direction' && cable !== undefined
			? `only from ${value === 'aToB' ? cable.a.device : cable.b.device}`
			: key === 'mode'
				? 'the links go down'
				: key === 'daemon'
					? value
					: `${key} ${value}`,
	);
	const words = FAULTS.find(({kind}) => kind === fault)?.title ?? fault;
	return `${words} ${name}${details.length === 0 ? '' : ` (${details.join(', ')})`}`;
}

const carriesStorage = (network: Network, cable: string): boolean =>
	storagePaths(network).some(({path}) => cablesOf(path).some(id => id === cable));
