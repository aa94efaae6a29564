/**
 * Translates version 1 into the driver's explicit steps. In that version a step's neighbours decide what is waited for, and all such
 * rules are in this file. They stay as they were released. `watchInVersionOne` in `span.ts` is their counterpart in the judge.
 */
import type {Network} from '../../../model/network/network.types.ts';
import {isCountedClaim} from '../../outcome/expectations/claims.ts';
import {endsProcess} from '../../outcome/faults/fault-words.ts';
import type {ScenarioLab} from '../lab.ts';
import type {PlannedFault, PlannedStep} from '../plan.types.ts';
import type {Scenario} from '../scenario.types.ts';
import type {TimeRules} from './driver.ts';
import {
	AT_ONCE,
	isDelayed,
	LET_END,
	onlyLooks,
	REACT,
	SERVICES_NOTICE_MS,
	SETTLE,
} from './step-kinds.ts';

/** Steps run exactly as they are written: those of a person at a lab from `up`, and of a file that expects nothing. */
export const AS_WRITTEN: TimeRules = {
	translate: step => [step],
	ending: () => [LET_END],
	noteOwnWait: () => undefined,
	countsFromEnds: false,
};

/** The rules for a file with expectations. One with commands in the background always ends with a settled cluster. */
export function fileRules(hasJobs: boolean): TimeRules {
	const unwaited = trackUnwaitedChanges();
	const ramps = trackRamps();
	let endsInExpectation = false;
	return {
		...AS_WRITTEN,
		translate: written => {
			if (isDelayed(written) || takesTime(written) || !isInstant(written)) {
				endsInExpectation = written.kind === 'expect';
			}
			return [...ramps.release(), ...ramps.translate(written, unwaited.translate)];
		},
		ending: () => [
			...(unwaited.hasAny() ? [REACT] : []),
			LET_END,
			...(endsInExpectation || hasJobs ? [SETTLE] : []),
		],
	};
}

/** The rules for a test in JavaScript. Its end repairs nothing, and waits only for what the test would otherwise not see. */
export function libraryRules(lab: ScenarioLab, isJudged: () => boolean): TimeRules {
	const unwaited = trackUnwaitedChanges();
	const ramps = trackRamps();
	return {
		translate: step => [...ramps.translate(step, unwaited.translate), ...ramps.release()],
		ending: watch => {
			const open = watch.open();
			if (lab.temporaryMs() > 0 && open.some(({claims}) => claims.some(isCountedClaim))) {
				return [SETTLE];
			}
			return open.some(({withinMs}) => withinMs !== null) || (isJudged() && unwaited.hasAny())
				? [REACT]
				: [];
		},
		noteOwnWait: () => {
			unwaited.clear();
			ramps.forget();
		},
		countsFromEnds: true,
	};
}

/** The lab cannot see when a user's service has settled. Without this wait, the repair would follow a last fault at once. */
export function withTimeToNotice(scenario: Scenario, network: Network): Scenario {
	const last = scenario.steps.findLast(
		step => step.kind !== 'probe' && !(step.kind === 'wait' && typeof step.until === 'string'),
	);
	if (scenario.schemaVersion === 2 || scenario.compose === undefined || last?.kind !== 'fault') {
		return scenario;
	}
	const wait = {kind: 'wait', until: {durationMs: SERVICES_NOTICE_MS}, limitMs: null} as const;
	return (last.forMs ?? last.fault.healsAfterMs(last.params, network)) === null
		? {...scenario, steps: [...scenario.steps, {...wait, ...AT_ONCE, path: last.path}]}
		: scenario;
}

/** Follows the changes that have had no time yet. The cluster gets time to react before such a fault is healed. */
function trackUnwaitedChanges() {
	const changes = new Map<
		string,
		{readonly waitsBeforeHeal: boolean; readonly endsByItself?: boolean}
	>();
	return {
		translate: (step: PlannedStep): readonly PlannedStep[] => {
			if (isDelayed(step) || takesTime(step)) {
				changes.clear();
			}
			if (step.kind === 'fault') {
				changes.set(step.fault.id, {
					waitsBeforeHeal: !endsProcess(step.fault),
					endsByItself: step.forMs !== null,
				});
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
		hasAny: (): boolean => [...changes.values()].some(({endsByItself}) => endsByItself !== true),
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

/** Puts a ramp's last value back in force for a `roundTripMax` in the next step, because round trips are normal again as soon as it ends. */
function trackRamps() {
	let lastValue: PlannedFault | undefined;
	let returned: PlannedFault | undefined;
	/** The value that version 2 would still have in force. */
	let followsRamp: string | undefined;
	return {
		translate: (
			step: PlannedStep,
			next: (step: PlannedStep) => readonly PlannedStep[],
		): readonly PlannedStep[] => {
			const ended = lastValue;
			lastValue = step.kind === 'ramp' ? step.faults.at(-1) : undefined;
			followsRamp =
				lastValue?.id ?? (onlyLooks(step) && !isDelayed(step) ? followsRamp : undefined);
			returned =
				ended !== undefined && limitsRoundTrips(step) ? {...ended, id: `${ended.id}#2`} : undefined;
			if (returned !== undefined) {
				return [{kind: 'fault', fault: returned, forMs: null, ...AT_ONCE}, ...next(step)];
			}
			return next(
				step.kind === 'expect' && followsRamp !== undefined ? {...step, followsRamp} : step,
			);
		},
		release: (): readonly PlannedStep[] =>
			returned === undefined ? [] : [{kind: 'heal', id: returned.id, ...AT_ONCE}],
		forget: (): void => {
			[lastValue, followsRamp] = [undefined, undefined];
		},
	};
}

const limitsRoundTrips = (step: PlannedStep): boolean =>
	step.kind === 'expect' &&
	!isDelayed(step) &&
	step.expectation.withinMs === null &&
	step.expectation.claims.some(({kind}) => kind === 'round-trip');
