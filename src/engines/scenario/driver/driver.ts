/**
 * The one driver of steps, for a scenario's file, a test in JavaScript and the commands of a lab from `up`. It does what a step
 * says and nothing else. The rules of time add the waits that nobody wrote, as further steps.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {ProbeResult} from '../../interface/probe.types.ts';
import {isSlight} from '../../readings/crippled.ts';
import {copyToRejoinedNodes} from '../config/cluster-files.ts';
import type {ScenarioLab} from '../lab.ts';
import {repeatRoundTrips, timeImpairedPaths} from '../measurements.ts';
import type {Patience} from '../patience.ts';
import type {PlannedStep} from '../plan.types.ts';
import {runStep} from './run-step.ts';
import {onlyLooks, STEP_KINDS} from './step-kinds.ts';
import {createWatch, hasReactedTo, type ExpectationWatch} from './watch.ts';

export type TimeRules = {
	/** Returns the step together with the steps that it implies. It is called once for each step, in their order. */
	readonly translate: (step: PlannedStep, watch: ExpectationWatch) => readonly PlannedStep[];
	/** Returns the steps that have to follow the last one. */
	readonly ending: (watch: ExpectationWatch) => readonly PlannedStep[];
	/** Is called when a test in JavaScript has let time pass by its own means. */
	readonly noteOwnWait: (watch: ExpectationWatch) => void;
};

type DriverOptions = {
	readonly lab: ScenarioLab;
	readonly rules: TimeRules;
	/** The timeouts, which an edit of corosync.conf can change. */
	readonly patience: () => Patience;
	/** The nodes whose daemons the run has started. The steps keep this set up to date. */
	readonly started?: Set<DeviceId>;
	readonly signal?: AbortSignal | undefined;
	/** Is called right before each step takes effect. */
	readonly onStep?: (step: PlannedStep) => Promise<void>;
};

export type Driver = {
	readonly watch: ExpectationWatch;
	/** Carries out a step, and returns the results of its probes. */
	readonly take: (step: PlannedStep) => Promise<readonly ProbeResult[]>;
	/** Does what has to follow the last step. Returns the time from which the recovery counts if nothing is left to repair. */
	readonly finish: () => Promise<number>;
	/** Whether the cluster has had enough time to react to the last change. */
	readonly hasReacted: () => Promise<boolean>;
};

export function createDriver(options: DriverOptions): Driver {
	const {lab, rules, patience, started = new Set(), signal, onStep} = options;
	const {engine} = lab;
	const beginMs = engine.nowMs();
	let changedMs = beginMs;
	/** When the last change was made that is neither a flap nor a slight impairment. */
	let steadyMs: number | undefined;
	let turnSeq: number | undefined;
	/** Whether a step has waited for the cluster's reaction since the last one that needed it. */
	let hasWaited = true;
	const lastChangeMs = (): number => Math.max(changedMs, lab.endedAtMs());
	const hasReacted = async (): Promise<boolean> =>
		hasWaited || hasReactedTo(lab, {patience: patience(), changedMs: lastChangeMs()});
	const watch = createWatch(lab, hasReacted);

	const noteChange = (step: PlannedStep, atMs: number): void => {
		changedMs = atMs;
		if (step.kind !== 'fault' || (step.fault.rhythm === undefined && !isSlight(step.fault))) {
			steadyMs = atMs;
		}
	};

	const pass = (durationMs: number): Promise<void> =>
		passTime(lab, {patience: patience(), watch}, durationMs);

	const perform = async (step: PlannedStep): Promise<readonly ProbeResult[]> => {
		signal?.throwIfAborted();
		watch.resume();
		await untilDue(step, {lab, beginMs, pass});
		await watch.see(step);
		await onStep?.(step);
		const stepMs = engine.nowMs();
		turnSeq = step.beginsTurn ? nextSeq(lab) : turnSeq;
		const ignoresEnds = step.kind === 'expect' && step.expectation.ignoresEnds === true;
		const times = {changedMs: ignoresEnds ? changedMs : lastChangeMs(), steadyMs, turnSeq};
		const context = {lab, patience: patience(), started, pass, ...times};
		const results = await runStep(step, context);
		if (STEP_KINDS[step.kind].isChange) {
			noteChange(step, step.kind === 'ramp' ? engine.nowMs() : stepMs);
		}
		if (awaitsQuiet(step)) {
			await repeatRoundTrips(lab, watch.open());
			await timeImpairedPaths(lab, watch.open());
		}
		hasWaited = waitsInFull(step, lab) || (hasWaited && !needsReaction(step, lab));
		return results;
	};

	return {
		watch,
		hasReacted,
		take: async written => {
			const results: ProbeResult[] = [];
			for (const step of rules.translate(written, watch)) {
				results.push(...(await perform(step)));
			}
			return results;
		},
		finish: async () => {
			await lab.release();
			for (const step of rules.ending(watch)) {
				await perform(step);
			}
			await watch.end();
			return lastChangeMs();
		},
	};
}

type Timing = {
	readonly lab: ScenarioLab;
	/** When the steps began. */
	readonly beginMs: number;
	readonly pass: (durationMs: number) => Promise<void>;
};

/** Lets the time pass that a step's `at` or `after` asks for. */
async function untilDue(step: PlannedStep, {lab, beginMs, pass}: Timing): Promise<void> {
	const delayMs = step.atMs === null ? step.afterMs : beginMs + step.atMs - lab.engine.nowMs();
	if (delayMs > 0 || !onlyLooks(step)) {
		await lab.release();
	}
	if (delayMs > 0) {
		await pass(delayMs);
	}
	if (lab.files !== null) {
		await copyToRejoinedNodes(lab.files);
	}
}

const nextSeq = ({engine}: ScenarioLab): number => (engine.history().at(-1)?.seq ?? -1) + 1;

const awaitsQuiet = (step: PlannedStep): boolean =>
	step.kind === 'wait' && (step.until === 'settled' || step.until === 'reacted');

type Watching = {readonly patience: Patience; readonly watch: ExpectationWatch};

async function passTime(lab: ScenarioLab, watching: Watching, durationMs: number): Promise<void> {
	const beginMs = lab.engine.nowMs();
	await timeImpairedPaths(lab, watching.watch.open(), beginMs + durationMs);
	const leftMs = Math.max(0, durationMs - (lab.engine.nowMs() - beginMs));
	await (watching.watch.awaitsSettling() ? passWatching(lab, watching, leftMs) : lab.pass(leftMs));
}

/** The history has to show whether the cluster settled under a fault, even if that happens in the middle of a stated time. */
async function passWatching(
	lab: ScenarioLab,
	{patience, watch}: Watching,
	durationMs: number,
): Promise<void> {
	const untilMs = lab.engine.nowMs() + durationMs;
	if (durationMs > 0 && (await lab.waitForQuiet({...patience, untilMs}, durationMs)) === 'met') {
		await repeatRoundTrips(lab, watch.open(), untilMs);
	}
	await lab.pass(Math.max(0, untilMs - lab.engine.nowMs()));
}

/** Whether the cluster has something new to react to. A ramp states its own times, unless an expectation asks what its last value does. */
function needsReaction(step: PlannedStep, lab: ScenarioLab): boolean {
	return step.kind === 'expect'
		? step.expectation.isAboutActiveFaults === true && lab.temporary().length > 0
		: STEP_KINDS[step.kind].isChange && step.kind !== 'ramp';
}

/**
 * Whether a step waits until the cluster has reacted. Under a fault, `formed` does not: the nodes look joined until
 * they notice it.
 */
function waitsInFull(step: PlannedStep, lab: ScenarioLab): boolean {
	return (
		step.kind === 'wait' &&
		step.limitMs === null &&
		(step.until === 'settled' ||
			(step.until === 'reacted' && lab.temporaryMs() === 0) ||
			(step.until === 'formed' && !lab.isBroken()))
	);
}
