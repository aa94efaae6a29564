/**
 * Pauses and resumes containers. Docker sets its flag `Paused` when it does so, and again when containerd's event arrives
 * (moby, daemon/monitor.go). On a busy host, a late event makes it refuse the next change until it has caught up.
 */
import {setTimeout as sleep} from 'node:timers/promises';
import type {Container} from 'dockerode';
import {stateOf} from './client.ts';

/** How long Docker gets to catch up: five seconds in all, which is a guess. */
const ATTEMPTS_MAX = 50;
const INTERVAL_MS = 100;

export async function setContainerPaused(container: Container, isPaused: boolean): Promise<void> {
	for (let attempt = 1; ; attempt += 1) {
		try {
			await (isPaused ? container.pause() : container.unpause());
			return;
		} catch (error) {
			// The HTTP status of this refusal differs between requests and versions of Docker.
			const isAboutFlag = error instanceof Error && /is (already|not) paused/.test(error.message);
			if (
				!isAboutFlag ||
				attempt === ATTEMPTS_MAX ||
				(await stateOf(container))?.Running !== true
			) {
				throw error;
			}
			await sleep(INTERVAL_MS);
		}
	}
}
