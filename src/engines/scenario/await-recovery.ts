/** The wait for the cluster after a run's repair. */
import type {DeviceId} from '../../core/ids.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {endsAtFailure} from '../readings/recovery.ts';
import type {ScenarioLab} from './lab.ts';
import {briefRecoveryMs, fullRecoveryMs, type Patience} from './patience.ts';
import type {PlannedRun} from './plan.types.ts';

/** Returns whether the cluster became healthy. */
export async function awaitRecovery(
	plan: PlannedRun,
	lab: ScenarioLab,
	patience: Patience,
): Promise<boolean> {
	const history = lab.engine.history();
	if (
		endsAtFailure({events: history.slice(history.findLastIndex(({kind}) => kind === 'scenario'))})
	) {
		return false;
	}
	// The simulator always waits for the full recovery, because simulated minutes are cheap.
	const isFull = plan.recovery === 'full' || lab.engine.kind === 'simulator';
	const recoveryMs = isFull ? fullRecoveryMs(lab, patience) : briefRecoveryMs(lab, patience);
	const limitMs = lab.neverForms ? patience.formLimitMs : recoveryMs;
	const beginMs = lab.engine.nowMs();
	const mayEndAtReset = !isFull && plan.hasOneEngine !== true && leavesBootToSimulator(lab);
	if (mayEndAtReset && (await endsInReset(lab, limitMs))) {
		return false;
	}
	const leftMs = Math.max(0, limitMs - (lab.engine.nowMs() - beginMs));
	return (await lab.waitForHealthy(leftMs)) === 'met';
}

/**
 * Whether a run need not wait for the boot after a reset. A lab whose watchdog is emulated has no HA manager, so the simulator runs the scenario too and
 * shows what follows. Real copies that have diverged show that only when they meet again.
 */
const leavesBootToSimulator = ({engine, network, awaitsResetNodes}: ScenarioLab): boolean =>
	!awaitsResetNodes &&
	engine.isResetComing !== undefined &&
	!sharedStores(network).some(({mayDiverge}) => mayDiverge);

/** Waits until the cluster is healthy or its watchdogs have fired, and returns whether a node has yet to boot. */
async function endsInReset(lab: ScenarioLab, limitMs: number): Promise<boolean> {
	const {engine, bootingNodes} = lab;
	const isOff = (node: DeviceId): boolean =>
		engine
			.history()
			.filter(event => event.kind === 'device')
			.findLast(({device}) => device === node)?.state === 'killed';
	const haveFired = (): boolean =>
		bootingNodes().length > 0 && bootingNodes().every(isOff) && engine.isResetComing?.() !== true;
	const holds = (): boolean => lab.isHealthy() || haveFired();
	await lab.waitFor({title: 'all nodes to join', holds}, limitMs);
	return bootingNodes().length > 0;
}
