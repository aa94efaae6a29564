/** Decides whether a run waited long enough after its repair to say that the cluster does not re-form. */
import type {ScenarioRun} from '../../interface/run.types.ts';
import {runTimeline} from '../../interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';

/** Returns the longest time that a tunnel takes to replace a dead session. */
export function tunnelRecoveryMs({overlays}: Network): number {
	return Math.max(
		0,
		...overlays.map(({recovery}) =>
			Math.max(recovery.peerLossNoticedMsMax, recovery.restartOutageMsMax),
		),
	);
}

/** Whether the wait timed out before the tunnels' timers had, as it may in a live lab without `recovery: full`. */
export function isRecoveryCutShort(network: Network, run: ScenarioRun): boolean {
	const settle = runTimeline(network, run).phases.find(({phase}) => phase === 'settle');
	return (
		settle !== undefined &&
		settle.toMs - settle.fromMs < tunnelRecoveryMs(network) &&
		run.events.some(
			event => event.kind === 'waited' && event.outcome === 'limit' && event.atMs > settle.fromMs,
		)
	);
}
