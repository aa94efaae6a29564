/** Carries out a scenario's steps in a lab. */
import type {DeviceId} from '../../core/ids.ts';
import type {Probe} from '../interface/probe.types.ts';
import {situationAfter} from '../outcome/situation.ts';
import {HARM_MS} from '../outcome/thresholds.ts';
import {awaitExpected} from './await-expected.ts';
import {startJob} from './commands/await-commands.ts';
import {
	catchUp,
	editLocal,
	editShared,
	noteUnlisted,
	restartDaemons,
} from './config/cluster-files.ts';
import type {ScenarioLab} from './lab.ts';
import type {Patience} from './patience.ts';
import type {PlannedStep} from './plan.types.ts';
import {endsInExpectation, SETTLE} from './time-to-show.ts';
import {CHANGES, createWatch, hasReactedTo} from './watch.ts';

export type StepContext = {
	readonly lab: ScenarioLab;
	readonly patience: Patience;
	/** The nodes whose daemons the run has started. The steps keep this set up to date. */
	readonly started: Set<DeviceId>;
	readonly signal: AbortSignal | undefined;
};

type Watched = {
	/** Whether the cluster had enough time to react to the last change. */
	readonly hasSettled: boolean;
	/** When the steps were done and their temporary faults had ended, before the last expectation was watched to its end. */
	readonly doneAtMs: number;
};

export async function runSteps(
	steps: readonly PlannedStep[],
	context: StepContext,
): Promise<Watched> {
	const {lab, patience, signal} = context;
	const beginMs = lab.engine.nowMs();
	let changedMs = beginMs;
	let hasWaited = true;
	const hasReacted = async () => hasWaited || hasReactedTo(lab, {patience, changedMs});
	const watch = createWatch(lab, hasReacted);
	for (const step of steps) {
		signal?.throwIfAborted();
		const startMs = step.atMs === null ? lab.engine.nowMs() + step.afterMs : beginMs + step.atMs;
		if (startMs > lab.engine.nowMs()) {
			await lab.pass(startMs - lab.engine.nowMs());
		}
		if (lab.files !== null) {
			await catchUp(lab.files);
		}
		await watch.see(step);
		const stepMs = lab.engine.nowMs();
		await runStep(step, {...context, changedMs});
		if (step.kind === 'ramp') {
			changedMs = lab.engine.nowMs();
		} else if (CHANGES.includes(step.kind)) {
			changedMs = stepMs;
			hasWaited = false;
		}
		hasWaited ||= waitsInFull(step, lab);
	}
	// A temporary fault lasts for its full time, even if no later step waits that long.
	await lab.pass(lab.untilLastEndMs());
	const doneAtMs = lab.engine.nowMs();
	if (endsInExpectation(steps)) {
		await runStep(SETTLE, {...context, changedMs});
		hasWaited = true;
	}
	await watch.finish();
	return {hasSettled: await hasReacted(), doneAtMs};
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

/** `changedMs` is when the last step changed something. */
export async function runStep(
	step: PlannedStep,
	context: StepContext & {readonly changedMs: number},
): Promise<void> {
	const {lab, patience, changedMs} = context;
	switch (step.kind) {
		case 'fault':
			await lab.start(step.fault, step.forMs);
			break;
		case 'heal':
			await lab.heal(step.id);
			break;
		case 'ramp':
			await runRamp(step, context);
			break;
		case 'wait':
			await runWait(step, context);
			break;
		case 'probe':
			await runProbes(step.probes, lab);
			break;
		case 'job':
			await startJob(lab, step);
			break;
		case 'expect':
			await awaitExpected(lab, step.expectation, {sinceMs: changedMs, patience});
			break;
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
): Promise<void> {
	let previous: string | null = null;
	for (const fault of step.faults) {
		await lab.start(fault, null);
		if (previous !== null) {
			await lab.heal(previous);
		}
		previous = fault.id;
		await (step.holdMs === 0 && step.probes.length === 0
			? lab.waitForQuiet({...patience, endsIfFlapping: true}, patience.settleLimitMs)
			: lab.pass(step.holdMs));
		await runProbes(step.probes, lab);
	}
	if (previous !== null && step.keepsLast !== true) {
		await lab.heal(previous);
	}
}

async function runWait(
	{until, limitMs}: Extract<PlannedStep, {kind: 'wait'}>,
	{lab, patience}: StepContext,
): Promise<void> {
	if (typeof until === 'object') {
		await lab.pass(until.durationMs);
		return;
	}
	// During a temporary fault, nodes that have not noticed it yet must not count as a cluster that has formed.
	const temporaryMs = until === 'reacted' ? 0 : lab.temporaryMs();
	const patientMs = until === 'formed' ? patience.formLimitMs : patience.settleLimitMs;
	const allMs = limitMs ?? temporaryMs + patientMs;
	const brokenMs = Math.min(temporaryMs, allMs);
	await lab.pass(brokenMs);
	if (until !== 'formed') {
		await lab.waitForQuiet({...patience, endsIfFlapping: limitMs === null}, allMs - brokenMs);
		// Guests sit out a short wait for their disks, so lost storage has not shown before those time out.
		if (until === 'reacted' && hasBlockedStore(lab)) {
			await lab.pass(HARM_MS.diskTimeout);
		}
		return;
	}
	await lab.waitForWhole(allMs - brokenMs);
	// This gives the recovery an earlier timestamp than the end of the steps.
	await lab.pass(1);
}

function hasBlockedStore({network, engine}: ScenarioLab): boolean {
	const {workload, idle} = situationAfter(network, engine.history());
	return [...workload.stores.values()].some(views =>
		[...views].some(([node, {state}]) => state !== 'available' && !idle.has(node)),
	);
}

async function runProbes(probes: readonly Probe[], lab: ScenarioLab): Promise<void> {
	for (const probe of probes) {
		await lab.probe(probe);
	}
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
