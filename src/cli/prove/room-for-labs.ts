/** How many live labs the Docker host can run side by side. */
import {setTimeout} from 'node:timers/promises';
import {watchedDockerHost} from '../../engines/docker/docker-host.ts';
import {labsInNeighbourTable} from '../../engines/docker/neighbour-table-size.ts';
import type {Network} from '../../model/network/network.types.ts';

const LABS_MAX = 3;
const CONTAINERS_PER_CORE = 12;

const SAMPLE_MS = 3000;

/**
 * The highest processor load to aim for, which was chosen and not measured. The labs' daemons run at real-time priority, so on
 * full processors more labs are slower than fewer.
 */
const BUSY_RATIO_MAX = 0.85;

/** How many labs fit at most. Labs mostly idle, but each needs the processor while its cluster forms. */
export function labsFitting(network: Network, processors: number): number {
	const fitting = Math.floor((CONTAINERS_PER_CORE * processors) / network.devices.length);
	return Math.max(1, Math.min(LABS_MAX, fitting, labsInNeighbourTable(network)));
}

/** Asks Docker how many processors its machine has. */
export async function dockerHostProcessors(): Promise<number> {
	const {connectDocker, dockerInfo} = await import('../../engines/docker/client.ts');
	return (await dockerInfo(connectDocker())).NCPU;
}

/** Watches the processors for a moment through a running lab, and expects one more lab to need what each running one needs. */
export async function hasRoomForLab(runningLabs: number): Promise<boolean> {
	const before = watchedDockerHost()?.state();
	await setTimeout(SAMPLE_MS);
	const after = watchedDockerHost()?.state();
	if (before === undefined || after === undefined) {
		return false;
	}
	const busyTicks = after.busyTicks - before.busyTicks;
	const busyRatio = busyTicks / (busyTicks + after.idleTicks - before.idleTicks);
	return (busyRatio * (runningLabs + 1)) / runningLabs <= BUSY_RATIO_MAX;
}
