/** How many live labs the Docker host can run side by side. */
import {setTimeout} from 'node:timers/promises';
import {mean} from 'es-toolkit/math';
import type {HasRoom} from '../../app/prove/labs.ts';
import {watchedDockerHost} from '../../engines/docker/docker-host.ts';
import {usesOpenVswitchInLab} from '../../engines/docker/layer2/server-steps.ts';
import {labsInNeighbourTable} from '../../engines/docker/neighbour-table-size.ts';
import type {Network} from '../../model/network/network.types.ts';
import {neededDaemons} from '../../model/network/queries/needed-daemons.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {COUNT_LIMITS} from '../runs/limits.ts';

/** A server with corosync and Ceph was measured at 160 MB. The rest is a chosen margin, also for a user's services. */
const DEVICE_BYTES = 300 * 2 ** 20;

const SAMPLE_MS = 700;

/** The load swings, so a single quiet moment must not let a lab in. */
const SAMPLES_COUNTED = 20;

/** The same lab was seen to take twice as much of the processors on one host as on another. */
const SLOWER_HOST_FACTOR = 2;

/**
 * The highest processor load to aim for, which was chosen and not measured. The labs' daemons run at real-time priority, so on
 * full processors all labs slow down, and take longer than fewer would.
 */
const BUSY_RATIO_MAX = 0.75;

/** The cores that the parts of an idle lab keep busy. They are fitted to a lab of three nodes with Ceph (0.08) and one of five on an MLAG pair (0.33). */
const CORES = {daemons: 0.01, cable: 0.003, openVswitch: 0.03};

type Host = {readonly processors: number; readonly availableBytes: number};

/** The share of the host's processors that one lab is expected to need. */
function busyRatioOf(network: Network, {processors}: Host): number {
	const {devices, cables, overlays} = network;
	const cores =
		CORES.daemons * devices.length * (1 + sharedStores(network).length + overlays.length) +
		CORES.cable * cables.length +
		CORES.openVswitch * devices.filter(device => usesOpenVswitchInLab(network, device)).length;
	return cores / processors;
}

export function labsFitting(network: Network, host: Host): number {
	const fitting = Math.min(
		COUNT_LIMITS.labs,
		BUSY_RATIO_MAX / busyRatioOf(network, host),
		host.availableBytes / (DEVICE_BYTES * network.devices.length),
		labsInNeighbourTable(network),
	);
	return Math.max(1, Math.floor(fitting));
}

/** Asks Docker about its machine. The survey is still at hand from the check of what that machine lacks. */
export async function roomForLabs(
	network: Network,
	labsMax = Infinity,
): Promise<{readonly labs: number; readonly hasRoom: HasRoom}> {
	const {connectDocker, dockerInfo} = await import('../../engines/docker/client.ts');
	const {provideImage} = await import('../../engines/docker/provide-image.ts');
	const {surveyMachine} = await import('../../engines/docker/survey.ts');
	const {readHostLimits} = await import('../../engines/docker/host-limits.ts');
	const client = connectDocker();
	const image = await provideImage(client, neededDaemons(network));
	const [survey, limits, {NCPU: cores}] = await Promise.all([
		surveyMachine(client, image),
		readHostLimits(client, image),
		dockerInfo(client),
	]);
	const host = {
		availableBytes: Math.min(survey.availableBytes, limits.availableBytes),
		processors: Math.min(cores, limits.processors),
	};
	// The kernel tells the load of all cores, and any of it may count against the limit.
	const measure = async (): Promise<number> =>
		((await measureBusyRatio()) * cores) / host.processors;
	return {
		labs: Math.min(labsMax, labsFitting(network, host)),
		hasRoom: watchRoom(busyRatioOf(network, host), measure),
	};
}

/** A lab counts with the share of the processors that those before it have taken. Until one is up, its expected share counts with a margin. */
export function watchRoom(expectedRatio: number, measure: () => Promise<number>): HasRoom {
	const shares: number[] = [];
	return async ({running, starting}) => {
		// A second lab always fits, so that a host's other work does not queue up all runs.
		if (running < 2) {
			return true;
		}
		const busyRatio = await measure();
		if (starting === 0) {
			shares.push(busyRatio / running);
		}
		const seen = shares.length === 0 ? 0 : mean(shares.slice(-SAMPLES_COUNTED));
		const share = Math.max(seen, expectedRatio * (starting === 0 ? 1 : SLOWER_HOST_FACTOR));
		const taken = Math.max(busyRatio, (running - starting) * seen);
		return taken + (starting + 1) * share <= BUSY_RATIO_MAX;
	};
}

/** Watches the processors for a moment through a running lab. Without one, they count as full. */
async function measureBusyRatio(): Promise<number> {
	const host = watchedDockerHost();
	const before = host?.state();
	await setTimeout(SAMPLE_MS);
	// The lab may have ended meanwhile, and its last figures then stand.
	await host?.refresh().catch(() => undefined);
	const after = host?.state();
	if (before === undefined || after === undefined) {
		return 1;
	}
	const busyTicks = after.busyTicks - before.busyTicks;
	return busyTicks / (busyTicks + after.idleTicks - before.idleTicks);
}
