/**
 * Translates version 1 into the driver's explicit steps. In that version a step's neighbours decide what is waited for, and all such
 * rules are in this file. They stay as they were released.
 */
import {endsProcess} from '../../outcome/faults/fault-words.ts';
import type {PlannedFault, PlannedStep} from '../plan.types.ts';
import type {TimeRules} from './driver.ts';
import {AT_ONCE, isDelayed, LET_END, REACT, SETTLE} from './step-kinds.ts';

/** Steps run exactly as they are written: those of a person at a lab from `up`, and of a file that expects nothing. */
export const AS_WRITTEN: TimeRules = {
	translate: step => [step],
	ending: () => [LET_END],
	noteOwnWait: () => undefined,
	countsFromEnds: false,
};

/** The rules for a file with expectations. */
export function fileRules(): TimeRules {
	const unshown = trackUnshown();
	const ramps = trackRamps();
	let endsInExpectation = false;
	return {
		...AS_WRITTEN,
		translate: written => {
			if (isDelayed(written) || takesTime(written) || !isInstant(written)) {
				endsInExpectation = written.kind === 'expect';
			}
			return [...ramps.release(), ...ramps.before(written), ...unshown.translate(written)];
		},
		ending: () => {
			const isUnshown = unshown.hasAny();
			return [...(isUnshown ? [REACT] : []), LET_END, ...(endsInExpectation ? [SETTLE] : [])];
		},
	};
}

/** The rules for a test in JavaScript. Its end repairs nothing, and waits only for what the test would otherwise not see. */
export function libraryRules(isJudged: () => boolean): TimeRules {
	const unshown = trackUnshown();
	const ramps = trackRamps();
	return {
		translate: step => [...ramps.before(step), ...unshown.translate(step), ...ramps.release()],
		ending: watch => {
			if (watch.hasFinalLimits()) {
				return [SETTLE];
			}
			return watch.isOpen() || (isJudged() && unshown.hasAny()) ? [REACT] : [];
		},
		noteOwnWait: () => {
			unshown.clear();
			ramps.forget();
		},
		countsFromEnds: true,
	};
}

/** Follows the changes that have had no time yet. The cluster gets time to react before such a fault is healed. */
function trackUnshown() {
	const changes = new Map<string, {readonly waitsBeforeHeal: boolean}>();
	return {
		translate: (step: PlannedStep): readonly PlannedStep[] => {
			if (isDelayed(step) || takesTime(step)) {
				changes.clear();
			}
			if (step.kind === 'fault' && step.forMs === null) {
				changes.set(step.fault.id, {waitsBeforeHeal: !endsProcess(step.fault)});
			} else if (step.kind === 'cluster') {
				changes.set(step.nodes.join(' '), {waitsBeforeHeal: false});
			} else if (step.kind === 'heal' && changes.get(step.id)?.waitsBeforeHeal === true) {
				changes.clear();
				return [REACT, step];
			} else if (step.kind === 'heal') {
				changes.delete(step.id);
			}
			return [step];
		},
		hasAny: (): boolean => changes.size > 0,
		clear: (): void => changes.clear(),
	};
}

const isInstant = ({kind}: PlannedStep): boolean => ['probe', 'job', 'wait'].includes(kind);

/** Under a new fault, `formed` takes no time: the nodes look joined until they notice it. */
function takesTime(step: PlannedStep): boolean {
	if (step.kind === 'wait') {
		return typeof step.until === 'object' ? step.until.durationMs > 0 : step.until !== 'formed';
	}
	return step.kind === 'expect' || step.kind === 'ramp';
}

/** Round trips are back to normal as soon as a ramp ends. So its last value returns for a limit on them in the next step. */
function trackRamps() {
	let lastValue: PlannedFault | undefined;
	let returned: PlannedFault | undefined;
	return {
		before: (step: PlannedStep): readonly PlannedStep[] => {
			returned =
				lastValue !== undefined && limitsRoundTrips(step)
					? {...lastValue, id: `${lastValue.id}#2`}
					: undefined;
			lastValue = step.kind === 'ramp' ? step.faults.at(-1) : undefined;
			return returned === undefined
				? []
				: [{kind: 'fault', fault: returned, forMs: null, ...AT_ONCE}];
		},
		release: (): readonly PlannedStep[] =>
			returned === undefined ? [] : [{kind: 'heal', id: returned.id, ...AT_ONCE}],
		forget: (): void => {
			lastValue = undefined;
		},
	};
}

const limitsRoundTrips = (step: PlannedStep): boolean =>
	step.kind === 'expect' &&
	!isDelayed(step) &&
	step.expectation.withinMs === null &&
	step.expectation.claims.some(({kind}) => kind === 'round-trip');
