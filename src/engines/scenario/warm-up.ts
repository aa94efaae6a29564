/** Lets new corosync links age before a fault hits them, so that a test has the same result however long its lab has been running. */
import {createPrng} from '../../core/prng.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import type {ScenarioLab} from './lab.ts';

/**
 * kronosnet tolerates ten times the usual silence on a link that has just been configured or has gone down. That factor falls by
 * one each second (libknet/links.h, threads_heartbeat.c).
 */
export const WARM_UP_MS = 10_000;

const renewsLinks = (event: HistoryEvent): boolean =>
	event.kind === 'daemon'
		? event.daemon === 'corosync' && ['started', 'ready'].includes(event.state)
		: event.kind === 'knet-link' && event.state === 'down';

export async function warmUp({engine, network, pass}: ScenarioLab): Promise<void> {
	const renewedMs = engine.history().findLast(renewsLinks)?.atMs ?? -Infinity;
	const leftMs = renewedMs + WARM_UP_MS - engine.nowMs();
	if (network.cluster?.transport === 'knet' && leftMs > 0) {
		await pass(leftMs);
	}
}

/** The length of the HA manager's round. The seed decides where in it the first fault happens. */
const ROUND_MS = 10_000;

/** How long a simulated cluster runs between its forming and the first step. */
export const restBeforeStepsMs = (seed: number): number =>
	WARM_UP_MS + Math.floor(ROUND_MS * createPrng(seed, 'first fault').next());
