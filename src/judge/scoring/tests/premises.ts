/**
 * The premises of every test, such as that the cluster forms and that each fault has time to show. A premise gets a row in the test's result only if it
 * does not hold.
 */
import {groupBy} from '../../../core/group-by.ts';
import {followBeliefs, isClusterHealthy} from '../../../engines/interface/beliefs.ts';
import {stallOf} from '../../../engines/interface/busyness.ts';
import type {FaultEvent, HistoryEvent} from '../../../engines/interface/history.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {aroundPhase, inTimeOrder, runTimeline} from '../../../engines/interface/timeline.ts';
import {SPLIT_BRAIN_TEST, STORAGE_APART, WAITED} from '../../../engines/interface/stored-words.ts';
import {missedFaults} from '../../../engines/readings/containers/container-life.ts';
import {endsProcess, firstStepMs, stepIdOf} from '../../../engines/readings/faults/fault-words.ts';
import {isRecoveryCutShort} from '../../../engines/readings/recovery.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {ClaimResult} from './schema.ts';
import {isFencedFirst} from '../../../model/network/queries/fencing.ts';
import {reportedStores} from '../../../engines/readings/left-out/gaps.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {storageSplitBrainNever} from '../../checks/split-brain/storage-split-brain-never.ts';
import {clusterForms} from '../../checks/reachability/cluster-forms.ts';
import {findPossibleSplit} from '../../checks/_possible-split.ts';
import {failUnlessBusy} from './busy-host.ts';
import {listDivergedStores} from '../../../outcome/history/lasting-harm.ts';

type Premise = Pick<ClaimResult, 'key' | 'claim' | 'found'> & {readonly status: 'fail' | 'unknown'};

export function findBrokenPremises(network: Network, run: ScenarioRun): readonly Premise[] {
	return [
		neverFormed(network, run) ?? fellApart(network, run),
		deadContainers(network, run),
		findInstantFault(run),
		findUntriedSplit(network, run),
		findUnshownDivergence(network, run),
	].filter(premise => premise !== null);
}

/** The shipped test tries single partitions, so it cannot clear settings that split the cluster only after more than that. */
function findUntriedSplit({cluster}: Network, {test, status}: ScenarioRun): Premise | null {
	const isAsked = test?.source === SPLIT_BRAIN_TEST && status === 'completed';
	const split =
		isAsked && cluster !== null && !isFencedFirst(cluster) ? findPossibleSplit(cluster) : null;
	return split === null || split.takes === 'partition'
		? null
		: {
				key: 'settings',
				claim: 'the quorum settings allow no split brain',
				status: 'unknown',
				found: `${split.reason} This test does not try that.`,
			};
}

export const STORAGE_SETTINGS_KEY = 'storage-settings';

/** Copies diverge only if both sides write the same data, which a run's writers need not do. Settings that allow it fail the shipped test anyway. */
function findUnshownDivergence(network: Network, run: ScenarioRun): Premise | null {
	const isAsked =
		run.id.startsWith(`${SPLIT_BRAIN_TEST}:${STORAGE_APART}:`) && run.status === 'completed';
	const unshown = (isAsked ? sharedStores(network) : []).some(
		({name, mayDiverge}) =>
			mayDiverge && reportedStores(run).has(name) && listDivergedStores(network, run).length === 0,
	);
	return unshown
		? {
				key: STORAGE_SETTINGS_KEY,
				claim: 'the storage settings allow no split brain',
				status: 'fail',
				found: `${storageSplitBrainNever.judge({network, runs: []}).reason} That is a forecast.`,
			}
		: null;
}

function deadContainers(network: Network, run: ScenarioRun): Premise | null {
	const found = missedFaults(run, firstStepMs(network, run)).join('; ');
	const claim = 'every fault hits a running container';
	return found === '' ? null : {key: 'fault', claim, status: 'unknown', found};
}

export const NO_TIME_KEY = 'for';

/** A live lab needs some milliseconds from one step to the next, in which a fault does nothing. It is a guess. */
const LIVE_STEP_MS = 10;

/** Finds a fault that ended as it began, and so tested nothing. A kill or a restart does not count, because it does its harm at once. */
function findInstantFault({events, evidence}: ScenarioRun): Premise | null {
	const faults = events.filter(event => event.kind === 'fault');
	const hadNoTime = (faultEvents: readonly [FaultEvent, ...FaultEvent[]]): boolean => {
		const [first, last = first] = [faultEvents[0], faultEvents.at(-1)];
		const ends = faultEvents.filter(({action}) => action === 'heal');
		const inForceMs = Math.max(...ends.map(end => end.inForceMs ?? end.atMs - first.atMs));
		const isRestart = endsProcess(first) || first.fault === 'node-restart';
		const isTooShort = inForceMs <= (evidence === 'measured' ? LIVE_STEP_MS : 0);
		return !isRestart && (first.hasNoTime === true || (last.action === 'heal' && isTooShort));
	};
	const [fault] =
		[...groupBy(faults, event => event.ramp ?? stepIdOf(event)).values()].find(hadNoTime) ?? [];
	return fault === undefined
		? null
		: {
				key: NO_TIME_KEY,
				claim: 'every fault has time to show',
				status: 'unknown',
				found: `“${fault.title}” ended as it began; ${fault.ramp === undefined ? 'give it a longer time, or none' : 'give the ramp a `hold`'}`,
			};
}

const FORMED_ROW = {key: 'formed', claim: 'the cluster forms'};

/** Reports a cluster that never formed. A shipped scenario that waits for the cluster during its fault also fails if it forms only after the repair. */
function neverFormed(network: Network, run: ScenarioRun): Premise | null {
	// A lab that was not up in time for the first fault may itself be to blame, unless the design explains it.
	if (run.status !== 'completed' && run.evidence === 'measured' && whyApart(network) === null) {
		return null;
	}
	const events = inTimeOrder(run.events);
	const hasNeverFormed = waitedInVain(network, events);
	const isUnderFault =
		run.test?.isByRequirements === true &&
		waitedInVain(network, aroundPhase(events, 'faults').upToEnd);
	if (!hasNeverFormed && !isUnderFault) {
		return null;
	}
	const found = hasNeverFormed
		? `the nodes never joined in one cluster${causeText(network)}`
		: 'the nodes joined in one cluster only after the repair';
	return {
		...FORMED_ROW,
		...failUnlessBusy(found, stallOf(network, run)),
		...(hasNeverFormed && isRecoveryCutShort(network, run) && {status: 'unknown'}),
	};
}

/** Reports a simulated cluster that formed, fell apart without any fault, and did not re-form. In a lab, the host may be to blame. */
function fellApart(network: Network, run: ScenarioRun): Premise | null {
	if (run.evidence === 'measured' || runTimeline(network, run).steps !== null) {
		return null;
	}
	const hadFormed = run.events.some(event => event.kind === 'waited' && event.outcome === 'met');
	return hadFormed && clusterForms.judge({network, runs: [run]}).values['formed'] === 0
		? {
				...FORMED_ROW,
				status: 'fail',
				found: `the nodes did not stay in one cluster, even without a fault${causeText(network)}`,
			}
		: null;
}

/** Returns the forecast's reason if the design's cluster cannot form. */
function whyApart(network: Network): string | null {
	const {status, reason} = clusterForms.judge({network, runs: []});
	return status === 'fail' ? reason : null;
}

function causeText(network: Network): string {
	const reason = whyApart(network);
	return reason === null ? '; `prove` without `--scenario` says why' : `. ${reason}`;
}

/**
 * Whether every wait for the cluster timed out, and the nodes really never joined. A timeout alone does not show that: the wait also covers storage
 * and guests, and only the nodes that corosync.conf lists. So the memberships in the history are checked too.
 */
function waitedInVain(network: Network, events: readonly HistoryEvent[]): boolean {
	if (network.cluster === null) {
		return aroundPhase(events, 'bring-up').during.some(
			event =>
				event.kind === 'waited' &&
				event.condition === WAITED.workloadWhole &&
				event.outcome === 'limit',
		);
	}
	const waits = events
		.filter(event => event.kind === 'waited')
		.filter(({condition}) => condition.startsWith(WAITED.allJoined));
	const beliefs = followBeliefs(memberIds(network));
	return (
		waits.length > 0 &&
		waits.every(({outcome}) => outcome === 'limit') &&
		!events.some(event => event.kind === 'config' || isClusterHealthy(beliefs.see(event)))
	);
}
