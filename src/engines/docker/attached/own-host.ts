/**
 * Gives a service its own host name and an /etc/hosts that is mounted, which a read-only service needs. Docker takes both from
 * the container whose network a service shares. So a small container with that name joins the node's network, and the service
 * shares the small one's (moby, daemon/container_operations.go, `initializeNetworking`).
 */
import {randomBytes} from 'node:crypto';
import {setTimeout as sleep} from 'node:timers/promises';
import {unavailable} from '../../../core/errors.ts';
import {type DockerClient, unlessGone} from '../client.ts';
import {CONFINED, helperName} from '../containers.ts';
import type {Lab, LabNode, OwnHost} from '../lab.ts';
import {LABEL, labelsFor} from '../labels.ts';
import {startIn} from './exec-in.ts';

/** Whether the daemon is Docker. This fails with Podman, which does not take a container's network from its first process. */
export async function canGiveOwnHost(client: DockerClient): Promise<boolean> {
	const {Components: parts} = (await client.version()) as {Components?: readonly {Name: string}[]};
	return parts?.some(({Name: name}) => name.includes('Podman')) !== true;
}

/** It fails until the container has joined the network of the node, whose first process has the number 1. */
const WRITE_HOSTS = 'test /proc/self/ns/net -ef /proc/1/ns/net && printf %s "$1" >/etc/hosts';

const JOIN_TRIES = 100;
const RETRY_MS = 50;

/** Creates the small container, without starting it. It shares the node's process namespace, and so ends when the node does. */
export async function createOwnHost(
	{client}: Lab,
	node: LabNode,
	hostname: string,
): Promise<OwnHost> {
	const {Config: config, HostConfig: ofNode} = await node.container.inspect();
	const container = await client.createContainer({
		name: helperName(config.Labels[LABEL.run] ?? '', `host-${randomBytes(4).toString('hex')}`),
		Image: config.Image,
		Hostname: hostname,
		Entrypoint: ['nsenter', '--target', '1', '--net', 'sleep', 'infinity'],
		Labels: {...labelsFor(config.Labels, 'host'), [LABEL.hostOn]: node.device.id},
		HostConfig: {
			...CONFINED,
			// AppArmor lets it see the node's first process only under the same profile.
			SecurityOpt: ofNode.SecurityOpt as string[],
			PidMode: `container:${node.container.id}`,
			CapAdd: ['SYS_ADMIN', 'SYS_PTRACE'],
			Init: false,
			// The lab has no name server, and the service must not get the Docker host's.
			Dns: ['127.0.0.1'],
			DnsSearch: ['.'],
		},
	});
	let hosts = '';
	const write = async (): Promise<boolean> => {
		const {exitCode} = await startIn(container, ['sh', '-c', WRITE_HOSTS, 'sh', hosts]);
		return (await exitCode) === 0;
	};
	return {
		id: container.id,
		remove: () => unlessGone(container.remove({force: true})),
		writeHosts: async text => {
			hosts = text;
			// While the node is down, its next boot writes them.
			await unlessGone(write());
		},
		start: async () => {
			await unlessGone(container.start());
			for (let tries = 0; tries < JOIN_TRIES; tries += 1) {
				if (await write().catch(() => false)) {
					return;
				}
				await sleep(RETRY_MS);
			}
			throw unavailable(
				'container-refused',
				`This Docker daemon does not let the lab give a service on ${node.device.id} the host name ${hostname}.`,
				{remedy: 'Remove `hostname`, `read_only` and `pre_start` from the service.'},
			);
		},
	};
}
