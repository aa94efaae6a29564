/**
 * Simulates a case, which is a list of failures. Each strikes once the cluster has settled after the one before, and then all are
 * repaired at once. Every case has its own simulator, so that none depends on those that ran before it.
 */
import {bug} from '../../../core/errors.ts';
import {maxOf} from '../../../core/lists.ts';
import {silentCableFailoverMs} from '../../../engines/scenario/patience.ts';
import {longestStall} from '../../../engines/interface/stalls.ts';
import {hasActiveManager} from '../../../model/network/queries/moved-guests.ts';
import type {Effect} from '../../../engines/interface/effect.types.ts';
import {splitBrainSpans, disjointGroups} from '../../../engines/interface/quorum-time.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {
	runTimeline,
	aroundPhase,
	type Span,
	inTimeOrder,
} from '../../../engines/interface/timeline.ts';
import {WAITED} from '../../../engines/interface/stored-words.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {PlannedRun, PlannedStep} from '../../../engines/scenario/plan.types.ts';
import {runScenarios} from '../../../engines/scenario/runner.ts';
import {createSimulator} from '../../../engines/simulator/simulator.ts';
import type {CaseFinding} from './finding.schema.ts';
import {memoize} from '../../../core/memoize.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {judgeExploredFailure} from '../../impact/explored-rows.ts';
import {lengthOf, longestMsOf} from '../../../engines/interface/spans.ts';
import {followWorkload, sharedStoresOf} from '../../../engines/interface/workload-state.ts';
import {followBeliefs, type Belief, isQuorate} from '../../../engines/interface/beliefs.ts';
import type {ClusterOutcome} from '../../../outcome/forecast/model/cluster-outcome.ts';
import {hasSettledAfterFaults} from '../../../outcome/history/cluster.ts';
import {AT_ONCE, SETTLE} from '../../../engines/scenario/driver/step-kinds.ts';
import {listDivergedStores, readLastingSplits} from '../../../outcome/history/lasting-harm.ts';

export type CaseRequest = {
	/** The effects of each failure, in the order in which they strike. An empty list runs the cluster without any failure. */
	readonly failures: readonly (readonly Effect[])[];
	readonly seed: number;
	/** The id of the failure, if there is only one. The run is then also judged as a row of the impact table. */
	readonly element?: string | undefined;
};

export async function simulateCase(
	network: Network,
	{failures, seed, element}: CaseRequest,
): Promise<CaseFinding> {
	const run = await runWithoutHa(network, planCase(network, failures), seed);
	return {
		...findingOf(network, run),
		// With HA guests or fencing, the row comes from the run with the HA manager (`simulate-guests.ts`).
		...(!hasActiveManager(network) && judgeCaseRun(network, element, run)),
	};
}

export function judgeCaseRun(
	network: Network,
	element: string | undefined,
	run: ScenarioRun,
): Pick<CaseFinding, 'row'> {
	const row = element === undefined ? undefined : judgeExploredFailure(network, element, [run]);
	return row === undefined ? {} : {row: {...row, runs: []}};
}

/** Simulates a plan without the HA manager, which would make every run wait for minutes of locks and watchdogs. */
export async function runWithoutHa(
	network: Network,
	plan: PlannedRun,
	seed: number,
): Promise<ScenarioRun> {
	return runPlan(withoutHa(network), plan, seed);
}

/** One run in a fresh simulator. */
export async function runPlan(
	network: Network,
	plan: PlannedRun,
	seed: number,
): Promise<ScenarioRun> {
	const engine = createSimulator({network, seed, onProgress: () => undefined});
	await engine.up();
	const [run] = await runScenarios([plan], {engine, network});
	await engine.down();
	return run ?? bug('A plan that ran has a run.');
}

/** Guests stay, since they decide which node writes to a disk. Leases would move them, at the same cost as the HA manager. */
const withoutHa = memoize((network: Network): Network => ({
	...network,
	cluster: network.cluster && {
		...network.cluster,
		fencing: network.cluster.fencing && {...network.cluster.fencing, agent: null},
	},
	workload: {
		...network.workload,
		services:
			network.workload.sanlock === null
				? network.workload.services.map(guest => ({...guest, highlyAvailable: false}))
				: [],
	},
}));

export function planCase(network: Network, failures: CaseRequest['failures']): PlannedRun {
	return {
		id: 'failures',
		scenario: 'failures',
		title: 'Failures one after the other',
		tags: [],
		recovery: 'full',
		startNodes: memberIds(network),
		steps: failures.flatMap((effects, index): readonly PlannedStep[] => {
			const id = `failure-${index + 1}`;
			const fault = {id, fault: 'failure', title: id, effects};
			const failoversMs = effects.map(effect =>
				effect.kind === 'cut' && effect.mode === 'silent'
					? silentCableFailoverMs(network, effect.cable)
					: 0,
			);
			return [
				{...AT_ONCE, kind: 'fault', fault, forMs: null},
				{...SETTLE, afterMs: maxOf(failoversMs, 0)},
			];
		}),
		refusal: null,
	};
}

function findingOf(network: Network, run: ScenarioRun): CaseFinding {
	const timeline = runTimeline(network, run);
	const {
		faults: [first],
		repairMs,
		toMs,
	} = timeline;
	const stallMs = (within: Span): number =>
		first ? lengthOf(longestStall(network, run, within)) : 0;
	const overlaps = splitBrainSpans(timeline);
	return {
		...(first && run.status === 'completed'
			? readSettledState(network, run)
			: {outcome: null, storesLost: []}),
		storesSplit: listDivergedStores(network, run).toSorted(),
		overlapMs: longestMsOf(overlaps),
		...(overlaps.length > 0 && {isOverlapLasting: readLastingSplits(network, run).length > 0}),
		outageMs: stallMs({fromMs: first?.fromMs ?? 0, toMs: repairMs}),
		outageAfterRepairMs: stallMs({fromMs: repairMs, toMs}),
		restoredMs: restoredMs(run, repairMs),
	};
}

/**
 * Reads the state after the last step, which waits for the cluster to settle. If that timed out, it is `unsettled`, whatever the nodes
 * believed at that moment. Without corosync only the stores count.
 */
function readSettledState(
	network: Network,
	run: ScenarioRun,
): Pick<CaseFinding, 'outcome' | 'storesLost'> {
	const {upToEnd} = aroundPhase(inTimeOrder(run.events), 'faults');
	const {stores} = followWorkload().read(upToEnd);
	const storesLost = sharedStoresOf(network)
		.map(({store}) => store)
		.filter(
			store => ![...(stores.get(store)?.values() ?? [])].some(({state}) => state === 'available'),
		);
	const ofStores = storesLost.length > 0 ? 'lost' : 'whole';
	const beliefs = [...followBeliefs(memberIds(network)).read(upToEnd).values()];
	const settled = network.cluster === null ? ofStores : outcomeOfBeliefs(beliefs);
	return {outcome: hasSettledAfterFaults(run) ? settled : 'unsettled', storesLost};
}

function outcomeOfBeliefs(beliefs: readonly Belief[]): ClusterOutcome {
	const quorate = beliefs.filter(isQuorate);
	if (disjointGroups(quorate).length > 1) {
		return 'split';
	}
	if (quorate.length === 0) {
		return 'lost';
	}
	return beliefs.some(belief => belief.state === 'running' && !isQuorate(belief))
		? 'reduced'
		: 'whole';
}

/** Returns the time from the repair until all nodes had joined, or `null` if the runner's wait for that timed out. */
function restoredMs({events}: ScenarioRun, healMs: number): number | null {
	const {during} = aroundPhase(events, 'settle');
	const waited = during.find(
		event => event.kind === 'waited' && event.condition !== WAITED.settled,
	);
	return waited?.kind !== 'waited' || waited.outcome === 'limit'
		? null
		: Math.max(0, waited.atMs - healMs);
}
