/** Carries out one step in a lab. */
import {WAITED} from '../../interface/stored-words.ts';
import {invalid} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {ProbeResult} from '../../interface/probe.types.ts';
import {situationAfter} from '../../readings/situation.ts';
import {HARM_MS} from '../../readings/thresholds.ts';
import {awaitExpected} from '../await-expected.ts';
import {startJob} from '../commands/await-commands.ts';
import {editLocal, editShared, noteUnlisted, restartDaemons} from '../config/cluster-files.ts';
import type {ScenarioLab} from '../lab.ts';
import {SCENARIO_LIMITS} from '../limits.ts';
import type {Patience} from '../patience.ts';
import type {PlannedStep} from '../plan.types.ts';
import {breaksMembership} from '../../interface/beliefs.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import {runProbes} from '../measurements.ts';

type StepContext = {
	readonly lab: ScenarioLab;
	readonly patience: Patience;
	readonly started: Set<DeviceId>;
	/** When the last step changed something. */
	readonly changedMs: number;
	/** The same without flaps and slight impairments. */
	readonly steadyMs: number | undefined;
	/** The `seq` at which the present turn began. */
	readonly turnSeq: number | undefined;
	readonly pass: (durationMs: number) => Promise<void>;
};

/** Returns the results of the step's probes. */
export async function runStep(
	step: PlannedStep,
	context: StepContext,
): Promise<readonly ProbeResult[]> {
	const {lab, patience, changedMs} = context;
	switch (step.kind) {
		case 'fault':
			await lab.start(step.fault, step.forMs);
			break;
		case 'heal':
			await lab.heal(step.id);
			break;
		case 'ramp':
			return runRamp(step, context);
		case 'wait':
			await runWait(step, context);
			break;
		case 'probe':
			return runProbes(step.probes, lab);
		case 'job':
			await startJob(lab, step);
			break;
		case 'expect':
			return awaitExpected(lab, step.expectation, {
				sinceMs: changedMs,
				steadySinceMs: context.steadyMs,
				patience,
				turnSeq: context.turnSeq,
			});
		case 'cluster':
			await runCluster(step, context);
			lab.noteEnacted();
			break;
		case 'config':
		case 'corosync':
			await runChange(step, lab);
			lab.noteEnacted();
			break;
	}
	return [];
}

async function runChange(
	step: Extract<PlannedStep, {kind: 'config' | 'corosync'}>,
	{files}: ScenarioLab,
): Promise<void> {
	if (files === null) {
		throw new Error('The run has not opened the cluster’s files');
	}
	if (step.kind === 'config' && step.file === 'shared') {
		await editShared(files, step.edit, step.nodes);
	} else if (step.kind === 'config') {
		for (const node of step.nodes.length > 0 ? step.nodes : files.shared.nodes) {
			await editLocal(files, step.edit, node);
		}
	} else if (step.action === 'restart') {
		await restartDaemons(files, step.nodes, ['corosync', 'corosync-qdevice']);
	} else {
		for (const node of step.nodes) {
			await files.onNodes.reload(node);
		}
	}
}

/** Runs a ramp. Each value is applied before the previous one ends, so that the design's value never returns in between. */
async function runRamp(
	step: Extract<PlannedStep, {kind: 'ramp'}>,
	{lab, patience}: StepContext,
): Promise<readonly ProbeResult[]> {
	const results: ProbeResult[] = [];
	let previous: string | null = null;
	const confirmation = startConfirmation(lab, step.confirmMs);
	for (const fault of step.faults) {
		// Beyond the value that breaks the membership, only the worst one can show further harm.
		if (confirmation.hasFailed() && fault !== step.faults.at(-1)) {
			continue;
		}
		await lab.start(fault, null);
		if (previous !== null) {
			await lab.heal(previous);
		}
		previous = fault.id;
		const startedAtMs = lab.engine.nowMs();
		await (step.holdMs === 0
			? lab.waitForQuiet({...patience, endsIfFlapping: true}, patience.settleLimitMs)
			: lab.pass(step.holdMs));
		results.push(...(await runProbes(step.probes, lab)));
		await confirmation.holdFrom(startedAtMs);
	}
	// The last value stays in force for the expectations that follow.
	if (previous !== null) {
		lab.keepOverdue(previous);
	}
	return results;
}

/** Holds a ramp's values until they have lasted, or the membership changes. In the live lab that would take real minutes. */
function startConfirmation({engine, waitFor}: ScenarioLab, confirmMs: number | undefined) {
	const applies = confirmMs !== undefined && engine.kind === 'simulator';
	let nextIndex = engine.history().length;
	let hasChanged = false;
	const holds = (history: readonly HistoryEvent[]): boolean => {
		hasChanged ||= history.slice(nextIndex).some(breaksMembership);
		nextIndex = history.length;
		return hasChanged;
	};
	return {
		hasFailed: (): boolean => applies && holds(engine.history()),
		holdFrom: async (startedAtMs: number): Promise<void> => {
			if (!applies) return;
			const {durationMs: limitMs} = SCENARIO_LIMITS;
			const endMs = startedAtMs + confirmMs;
			const leftMs = Math.min(endMs, limitMs) - engine.nowMs();
			const outcome = await waitFor({title: WAITED.rampHold, holds}, leftMs);
			if (outcome === 'limit' && endMs > limitMs) {
				throw invalid(
					'scenario-too-long',
					`The ramp was still being confirmed after ${formatDurationMs(limitMs)}, and no engine runs a scenario for longer.`,
					'Shorten `confirm`, or give the ramp fewer values.',
				);
			}
		},
	};
}

async function runWait(
	{until, limitMs}: Extract<PlannedStep, {kind: 'wait'}>,
	{lab, patience, pass}: StepContext,
): Promise<void> {
	if (typeof until === 'object' || until === 'ended') {
		await pass(until === 'ended' ? lab.untilLastEndMs() : until.durationMs);
		return;
	}
	// During a temporary fault, nodes that have not noticed it yet must not count as a cluster that has formed.
	const temporaryMs = until === 'reacted' ? 0 : lab.temporaryMs();
	const patientMs = until === 'formed' ? patience.formLimitMs : patience.settleLimitMs;
	const allMs = limitMs ?? temporaryMs + patientMs;
	const brokenMs = Math.min(temporaryMs, allMs);
	await pass(brokenMs);
	if (until !== 'formed') {
		await lab.waitForQuiet({...patience, endsIfFlapping: limitMs === null}, allMs - brokenMs);
		// Guests sit out a short wait for their disks, so lost storage has not shown before those time out.
		if (until === 'reacted' && awaitsBlockedStore(lab)) {
			await lab.pass(HARM_MS.diskTimeout);
		}
		return;
	}
	await lab.waitForHealthy(
		allMs - brokenMs + (limitMs === null && !lab.neverForms ? lab.timersLeftMs() : 0),
		limitMs !== null,
	);
	// This gives the recovery an earlier timestamp than the end of the steps.
	await lab.pass(1);
}

const awaitsBlockedStore = (lab: ScenarioLab): boolean =>
	hasBlockedStore(lab) && !lab.hasSeenEnough();

function hasBlockedStore({network, engine}: ScenarioLab): boolean {
	const {workload, idle} = situationAfter(network, engine.history());
	return [...workload.stores.values()].some(views =>
		[...views].some(([node, {state}]) => state !== 'available' && !idle.has(node)),
	);
}

async function runCluster(
	{action, nodes}: Extract<PlannedStep, {kind: 'cluster'}>,
	{lab, started}: StepContext,
): Promise<void> {
	if (action === 'start') {
		if (lab.files !== null) {
			noteUnlisted(lab.files, nodes);
		}
		await lab.engine.startCluster(nodes);
		nodes.forEach(node => started.add(node));
	} else {
		await lab.engine.stopCluster(nodes);
		nodes.forEach(node => started.delete(node));
	}
}
