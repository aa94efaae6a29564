/** Picks the run that answers each of the live lab's questions: latency, a cut link, blocked multicast, a partition, and the worst failure. */
import type {CableId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {lengthOf} from '../../../engines/interface/spans.ts';
import {longestStall} from '../../../engines/interface/stalls.ts';
import {aroundPhase, runTimeline} from '../../../engines/interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {ringPath} from '../../../model/network/queries/reach.ts';
import {cablesOf} from '../../../model/network/queries/storage-paths.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import type {LabRow} from './schema.ts';

export const SCENARIO_OF = {latency: 'steady-state', multicast: 'multicast-blocked-cold-start'};

/** The even split comes first, if the design has one. */
export const SPLIT_SCENARIOS = ['halves-apart', 'servers-apart'] as const;

export const CUT_SCENARIOS: readonly string[] = ['cable-cut', 'uplink-down'];

/** The cables between the first node and the others, on the link that corosync uses. */
export const cablesInUse = memoize((network: Network): ReadonlySet<CableId> => {
	const [from, ...others] = linksInUse(network)[0]?.addresses ?? [];
	const paths = others.flatMap(to => (from && ringPath(network, {from, to})) ?? []);
	return new Set(paths.flatMap(cablesOf));
});

export function cutCablesOf(network: Network, run: ScenarioRun): readonly CableId[] {
	return runTimeline(network, run)
		.faults.flatMap(({effects}) => effects)
		.flatMap(effect => (effect.kind === 'cut' ? effect.cable : []));
}

/** Whether the cluster had only just started. kronosnet then takes longer to give up a link. */
const isFresh = ({events}: ScenarioRun): boolean =>
	aroundPhase(events, 'faults').before.some(({kind}) => kind === 'membership');

export type LabRuns = Readonly<Record<LabRow['id'] | 'loaded', ScenarioRun | undefined>>;

/**
 * Of several cuts, one in a cluster that had settled is preferred, and then the one with the longest stall. If no cable was cut alone, a partition
 * that needed only one cut stands in. `worstRunId` is the run behind the most severe finding.
 */
export function pickLabRuns(
	network: Network,
	runs: readonly ScenarioRun[],
	worstRunId?: string,
): LabRuns {
	const measured = runs.filter(({evidence}) => evidence === 'measured');
	const named = (name: string) => measured.filter(({scenario}) => scenario === name);
	const splits = SPLIT_SCENARIOS.flatMap(named);
	const partition = splits.find(({status}) => status !== 'not-applicable') ?? splits.at(-1);
	const stallMs = (run: ScenarioRun): number => {
		const timeline = runTimeline(network, run);
		return lengthOf(longestStall(network, run, timeline.steps ?? timeline));
	};
	const [cut] = CUT_SCENARIOS.flatMap(named)
		.filter(run => cutCablesOf(network, run).some(id => cablesInUse(network).has(id)))
		.sort((a, b) => Number(isFresh(a)) - Number(isFresh(b)) || stallMs(b) - stallMs(a));
	return {
		latency: named(SCENARIO_OF.latency)[0],
		loaded: named('under-load')[0],
		cut: cut ?? (partition && cutCablesOf(network, partition).length === 1 ? partition : undefined),
		multicast: named(SCENARIO_OF.multicast)[0],
		partition,
		failure: measured.find(run => run.id === worstRunId && run !== cut && run !== partition),
	};
}
