/** Decides whether a run waited long enough after its repair to say that the cluster does not re-form. */
import {intersects, maxOf} from '../../core/lists.ts';
import {downDevices} from '../interface/down-devices.ts';
import {notesOnTopic} from '../interface/events.ts';
import {REHEARSED_END} from '../interface/stored-words.ts';
import type {ScenarioRun} from '../interface/run.types.ts';
import {aroundPhase, runTimeline} from '../interface/timeline.ts';
import type {Network} from '../../model/network/network.types.ts';
import {hasResetLoop, listResetNodes} from '../interface/resets.ts';

/** How long corosync needs to re-form after it has lost a node. */
export const reformMsOf = (cluster: Network['cluster']): number =>
	cluster === null ? 0 : cluster.totem.effectiveTokenMs + cluster.totem.consensusMs;

/** The longest time that a tunnel takes to replace a dead session. */
export const recoveryMsOf = ({recovery}: Network['overlays'][number]): number =>
	Math.max(recovery.peerLossNoticedMsMax, recovery.restartOutageMsMax);

export const tunnelRecoveryMs = ({overlays}: Network): number =>
	maxOf(overlays.map(recoveryMsOf), 0);

export const isRecoveryCutShort = (network: Network, run: ScenarioRun): boolean =>
	endsBeforeBoot(run) || endsAtFailure(run) || endsBeforeTunnels(network, run);

/** Whether a live lab has ended the run because its test had failed. It waits for no recovery then. */
export const endsAtFailure = ({events}: Pick<ScenarioRun, 'events'>): boolean =>
	notesOnTopic(events, REHEARSED_END).some(({values}) => values['reason'] === 'failed');

/** Whether a live lab has repaired its faults, and not waited for a node that was reset. Nodes that are reset over and over never come to rest. */
export const endsBeforeBoot = ({evidence, events}: ScenarioRun): boolean =>
	evidence === 'measured' &&
	aroundPhase(events, 'settle').hasEnded &&
	intersects(listResetNodes(events), downDevices(events)) &&
	!hasResetLoop(events);

/** Whether a live lab has repaired its last fault early, because the rehearsal had shown the rest. */
export const endsAsRehearsed = ({events}: ScenarioRun): boolean =>
	notesOnTopic(events, REHEARSED_END).length > 0;

/** Whether the wait timed out before the tunnels' timers had, as it may in a live lab without `recovery: full`. */
function endsBeforeTunnels(network: Network, run: ScenarioRun): boolean {
	const settle = runTimeline(network, run).phases.find(({phase}) => phase === 'settle');
	return (
		settle !== undefined &&
		settle.toMs - settle.fromMs < tunnelRecoveryMs(network) &&
		run.events.some(
			event => event.kind === 'waited' && event.outcome === 'limit' && event.atMs > settle.fromMs,
		)
	);
}
