/** Lists what keeps the Docker host from running labs, by its survey. */
import type {Lack} from '../interface/engine.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {statusOf, type DockerClient} from './client.ts';
import {FUSE, TUN} from './containers.ts';
import {serversNeedingHostRoot} from './lab-network.ts';
import {explainRefusal} from './refused-signals.ts';
import type {Survey} from './survey.ts';

const DRIVERS = {
	[TUN]: {what: 'TAP devices', module: 'tun'},
	[FUSE]: {what: 'mounted volumes and disks', module: 'fuse'},
} as const;

export function listUnsupportedDriver(
	{devices}: Survey,
	device: keyof typeof DRIVERS,
): readonly Lack[] {
	const {what, module} = DRIVERS[device];
	const unsupportedByState = {
		usable: [],
		absent: [
			{
				what,
				why: `the Docker host has no ${device}.`,
				remedy: `Load the kernel module there: \`modprobe ${module}\`.`,
			},
		],
		closed: [
			{
				what,
				why: `the Docker host’s containers may not open ${device}.`,
				remedy: `Open it to all users, as most distributions do: \`chmod 666 ${device}\`.`,
			},
		],
	};
	return unsupportedByState[devices[device]];
}

/** Reports a host that forbids signals within containers. The same rules keep the patch panel from the nodes' namespaces, so no lab would start. */
export function listUnsupportedSignals({
	allowsSignals,
	securityLabel,
}: Pick<Survey, 'allowsSignals' | 'securityLabel'>): readonly Lack[] {
	return allowsSignals
		? []
		: [{what: 'signals within containers', ...explainRefusal(securityLabel)}];
}

export function listUnsupportedInUserNamespace(
	{isRootless, isRemapped}: Pick<Survey, 'isRootless' | 'isRemapped'>,
	network: Network,
): readonly Lack[] {
	if (!isRootless && !isRemapped) {
		return [];
	}
	return serversNeedingHostRoot(network).map(what => ({
		what,
		why: `it needs the host’s own root, and the Docker daemon ${isRootless ? 'is rootless' : 'runs with `userns-remap`'}.`,
		remedy: 'Use a Docker daemon without a user namespace, or use the simulator.',
	}));
}

/** An empty Docker volume of this name records `setup --on-hypervisor`, so that the permission stays with the Docker daemon. */
const PERMISSION = 'ringproof-on-hypervisor';

export async function allowOnHypervisor(client: DockerClient): Promise<void> {
	await client.createVolume({Name: PERMISSION});
}

export async function listUnsupportedOnHypervisor(
	client: DockerClient,
	{hypervisor}: Pick<Survey, 'hypervisor'>,
): Promise<readonly Lack[]> {
	return hypervisor === null || (await isAllowed(client))
		? []
		: [
				{
					what: 'a machine without guests',
					why: `the Docker daemon runs on ${hypervisor}, where a lab’s real-time daemons would compete with the host’s own.`,
					remedy:
						'Use a VM or another machine. If this one runs nothing that matters, run `ringproof setup --on-hypervisor`.',
				},
			];
}

async function isAllowed(client: DockerClient): Promise<boolean> {
	try {
		await client.getVolume(PERMISSION).inspect();
		return true;
	} catch (error) {
		if (statusOf(error) === 404) {
			return false;
		}
		throw error;
	}
}
