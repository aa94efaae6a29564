/** Adds the waits without which a test would end a fault before it has shown. Times that the test states stay as they are. */
import type {PlannedFault, PlannedStep} from './plan.types.ts';

const AT_ONCE = {atMs: null, afterMs: 0} as const;

/** Waits for the faults that end by themselves, and then until the cluster has settled. */
export const SETTLE: PlannedStep = {kind: 'wait', until: 'settled', limitMs: null, ...AT_ONCE};

/** The same, while those faults go on. */
export const REACT: PlannedStep = {kind: 'wait', until: 'reacted', limitMs: null, ...AT_ONCE};

export function withTimeToShow(steps: readonly PlannedStep[]): readonly PlannedStep[] {
	const unshown = trackUnshown();
	const timed = keepingRamps(steps).flatMap(step => {
		unshown.see(step);
		return step.kind === 'heal' && unshown.heal([step.id]) ? [REACT, step] : [step];
	});
	return unshown.hasAny() ? [...timed, REACT] : timed;
}

/** The changes that have had no time yet. Steps from a file and from a user's test both use it. */
export type Unshown = {
	readonly see: (step: PlannedStep) => void;
	/** Returns whether the cluster has to react before these faults end. If so, every change has had its time. */
	readonly heal: (ids: readonly string[]) => boolean;
	readonly hasAny: () => boolean;
	/** Is called when time has passed outside the steps. */
	readonly clear: () => void;
};

export function trackUnshown(): Unshown {
	const changes = new Map<string, {readonly waitsBeforeHeal: boolean}>();
	return {
		see: step => {
			if (isDelayed(step) || takesTime(step)) {
				changes.clear();
			}
			if (step.kind === 'fault' && step.forMs === null) {
				changes.set(step.fault.id, {waitsBeforeHeal: !endsProcess(step.fault)});
			} else if (step.kind === 'cluster') {
				changes.set(step.nodes.join(' '), {waitsBeforeHeal: false});
			}
		},
		heal: ids => {
			const waits = ids.some(id => changes.get(id)?.waitsBeforeHeal === true);
			ids.forEach(id => changes.delete(id));
			if (waits) {
				changes.clear();
			}
			return waits;
		},
		hasAny: () => changes.size > 0,
		clear: () => changes.clear(),
	};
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

export const limitsRoundTrips = (step: PlannedStep | undefined): boolean =>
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
