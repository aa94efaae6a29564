/** Reads from a test's rehearsal until when something can still change one of its expectations. */
import type {Claim} from '../../engines/interface/expectation.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {readCourse} from '../../engines/scenario/course.ts';
import {STEP_KINDS} from '../../engines/scenario/driver/step-kinds.ts';
import type {PlannedRun, RehearsedEnd} from '../../engines/scenario/plan.types.ts';
import {plannedExpectationsOf} from '../../engines/scenario/runner.ts';
import {findUnsupportedInSimulator} from '../../engines/simulator/unsupported.ts';
import {findPossibleSplit} from '../../judge/checks/_possible-split.ts';
import type {Network} from '../../model/network/network.types.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {hasSettledAfterFaults} from '../../outcome/history/cluster.ts';
import {readSplitBrains} from '../../outcome/history/lasting-harm.ts';

/** The claims that a run's course decides. Any other can depend on whether a node is off or only without quorum. */
const OF_COURSE: readonly Claim['kind'][] = ['split-brain', 'quorate', 'reset'];

/** Returns `undefined` if the lab has to wait in full, or would gain nothing. */
export function findRehearsedEnd(
	network: Network,
	plan: PlannedRun,
	rehearsal: ScenarioRun,
): RehearsedEnd | undefined {
	const kinds = plannedExpectationsOf(plan).flatMap(({claims}) => claims.map(({kind}) => kind));
	const isEndless = !hasSettledAfterFaults(rehearsal);
	// In a loop, quorum comes and goes, and so only a split brain is the same question at any moment.
	const allowed: typeof OF_COURSE = isEndless ? ['split-brain'] : OF_COURSE;
	if (
		rehearsal.status !== 'completed' ||
		kinds.length === 0 ||
		kinds.some(kind => !allowed.includes(kind)) ||
		!endsUnderLastingFault(plan) ||
		maySplit(network, rehearsal) ||
		findUnsupportedInSimulator(network).length > 0
	) {
		return undefined;
	}
	const {afterMs, hasBoot, isFinal, state, resetCount, troubles} = readCourse(network, rehearsal);
	if (isEndless) {
		return {afterMs: 0, state: null, resetCount, troubles};
	}
	return hasBoot && isFinal ? {afterMs, state, resetCount, troubles} : undefined;
}

/** An earlier repair would count a boot against what is expected after it. Without a simulated run beside it, nothing would show the rest. */
const endsUnderLastingFault = ({steps, expectAfterRepair, hasOneEngine}: PlannedRun): boolean =>
	hasOneEngine === false &&
	expectAfterRepair === undefined &&
	steps.findLast(({kind}) => STEP_KINDS[kind].isChange)?.kind === 'fault' &&
	steps.every(
		step => step.kind !== 'fault' || (step.forMs === null && step.fault.rhythm === undefined),
	);

/** Where the settings allow a split brain, the real daemons get all their time to show one, even if the simulator has none. */
const maySplit = (network: Network, rehearsal: ScenarioRun): boolean =>
	readSplitBrains(network, rehearsal).length > 0 ||
	sharedStores(network).some(({mayDiverge}) => mayDiverge) ||
	(network.cluster !== null && findPossibleSplit(network.cluster) !== null);
