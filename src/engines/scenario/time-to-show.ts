/** Adds the waits without which a test would end a fault before it has shown. Times that the test states stay as they are. */
import type {PlannedFault, PlannedStep} from './plan.types.ts';

const AT_ONCE = {atMs: null, afterMs: 0} as const;

/** Waits for the faults that end by themselves, and then until the cluster has settled. */
export const SETTLE: PlannedStep = {kind: 'wait', until: 'settled', limitMs: null, ...AT_ONCE};

/** The same, while those faults go on. */
export const REACT: PlannedStep = {kind: 'wait', until: 'reacted', limitMs: null, ...AT_ONCE};

export function withTimeToShow(steps: readonly PlannedStep[]): readonly PlannedStep[] {
	const unshown = new Set<string>();
	const timed = keepingRamps(steps).flatMap(step => {
		if (isDelayed(step) || takesTime(step)) {
			unshown.clear();
		}
		if (step.kind === 'fault' && step.forMs === null) {
			unshown.add(step.fault.id);
		} else if (step.kind === 'cluster') {
			unshown.add(step.nodes.join(' '));
		}
		if (step.kind !== 'heal' || !unshown.delete(step.id) || restartsProcess(steps, step.id)) {
			return [step];
		}
		unshown.clear();
		return [REACT, step];
	});
	return unshown.size > 0 ? [...timed, REACT] : timed;
}

const isDelayed = ({atMs, afterMs}: PlannedStep): boolean => (atMs ?? afterMs) > 0;

/** Under a new fault, `formed` takes no time: the nodes look joined until they notice it. */
function takesTime(step: PlannedStep): boolean {
	if (step.kind === 'wait') {
		return typeof step.until === 'object' ? step.until.durationMs > 0 : step.until !== 'formed';
	}
	return step.kind === 'expect' || step.kind === 'ramp';
}

/** A process that is killed and started again at once has had its restart, which is what such a test is about. */
const restartsProcess = (steps: readonly PlannedStep[], id: string): boolean =>
	steps.some(step => step.kind === 'fault' && step.fault.id === id && endsProcess(step.fault));

const endsProcess = ({effects}: PlannedFault): boolean =>
	effects.every(
		effect =>
			(effect.kind === 'daemon' || effect.kind === 'container') && effect.action !== 'freeze',
	);

/** Round trips are back to normal as soon as a ramp ends. So a limit on them in the next step is judged at its last value. */
function keepingRamps(steps: readonly PlannedStep[]): readonly PlannedStep[] {
	return steps.flatMap((step, index): readonly PlannedStep[] => {
		if (step.kind === 'ramp' && limitsRoundTrips(steps[index + 1])) {
			return [{...step, keepsLast: true}];
		}
		const before = steps[index - 1];
		const kept = before?.kind === 'ramp' ? before.faults.at(-1) : undefined;
		return kept !== undefined && limitsRoundTrips(step) && index < steps.length - 1
			? [step, {kind: 'heal', id: kept.id, ...AT_ONCE}]
			: [step];
	});
}

const limitsRoundTrips = (step: PlannedStep | undefined): boolean =>
	step?.kind === 'expect' &&
	!isDelayed(step) &&
	step.expectation.withinMs === null &&
	step.expectation.claims.some(({kind}) => kind === 'round-trip');

/** Whether no time that the test states follows its last expectation, so that the cluster is watched until it has settled. */
export function endsInExpectation(steps: readonly PlannedStep[]): boolean {
	const last = steps.findLast(
		step => isDelayed(step) || takesTime(step) || !['probe', 'job', 'wait'].includes(step.kind),
	);
	return last?.kind === 'expect';
}
