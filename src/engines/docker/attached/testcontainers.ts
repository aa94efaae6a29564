/**
 * Starts a container of Testcontainers on a node. Docker refuses ports, a host name and extra hosts for a container in
 * another one's network namespace, and Testcontainers has no hook to take them out. Modules also set them as late as in their
 * own `start`. So the lab steps in where Testcontainers finally talks to Docker: `GenericContainer.startContainer(client)`.
 */
import {AsyncLocalStorage} from 'node:async_hooks';
import type {Container, ContainerCreateOptions, ContainerStopOptions} from 'dockerode';
import {usage} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Adopted, Attachable, AttachPlace} from '../../interface/attach.types.ts';
import {statusOf} from '../client.ts';
import {dockerHost} from '../../../core/files/docker-context.ts';
import {splitOptions} from './container-options.ts';
import {MAPPED_HOST} from './mapped-port.ts';
import {reuseOnNode} from './reuse.ts';

export type AttachedPlacement = AttachPlace & {
	readonly node: DeviceId;
	readonly clientOn: DeviceId | undefined;
	readonly name: string | undefined;
	readonly warn: (text: string) => void;
};

/** The versions of Testcontainers that have the members below. `peerDependencies` says the same. */
export const TESTCONTAINERS_VERSIONS = '>=10.2.1 <13';

/** The members of `GenericContainer` that are used here. */
type Internals = {
	startContainer?: (client?: RuntimeClient) => Promise<StartedInternals>;
	readonly withExposedPorts?: unknown;
	reuseOrStartContainer?: (client: RuntimeClient) => Promise<StartedInternals>;
	readonly createOpts?: unknown;
	readonly networkMode?: string | undefined;
	readonly networkAliases?: readonly string[];
};

/** The members of `StartedGenericContainer` that are used here. */
type StartedInternals = {
	restart: (...args: never[]) => unknown;
	readonly container: Container;
	readonly boundPorts: unknown;
	readonly waitStrategy: {
		waitUntilReady(container: Container, boundPorts: unknown, startedAt: Date): Promise<void>;
	};
};

type RuntimeClient = {
	readonly info: {readonly containerRuntime: {host: string}};
	readonly container: {
		create(options: ContainerCreateOptions): Promise<Container>;
		connectToNetwork(): Promise<void>;
		getById(id: string): Container;
		logs(container: Container): Promise<AsyncIterable<string>>;
	};
};

/** One container object may be attached to several nodes at once, so its node goes with the call. */
const placements = new AsyncLocalStorage<AttachedPlacement>();

/** This flag is set while Testcontainers starts, or waits for, an attached container. */
const isAttached = new AsyncLocalStorage<true>();

/** The objects of Testcontainers that have been patched already. */
const prepared = new WeakSet<object>();

export function startOnNode<Started>(
	container: Attachable<Started>,
	placement: AttachedPlacement,
): Promise<Started> {
	const internals = container as Internals;
	const {startContainer, reuseOrStartContainer} = internals;
	if (startContainer === undefined && internals.withExposedPorts === undefined) {
		// This is the caller's own object, which knows nothing of ports.
		container.withNetworkMode(placement.networkMode);
		container.withLabels(placement.labels);
		return container.start();
	}
	if (startContainer === undefined) {
		throw unknownVersion();
	}
	refuseSsh();
	if (!prepared.has(container)) {
		prepared.add(container);
		const startAnywhere = (client?: RuntimeClient): Promise<StartedInternals> => {
			const start = (chosen?: RuntimeClient) => startContainer.call(container, chosen);
			const current = placements.getStore();
			if (current !== undefined && client?.container === undefined) {
				throw unknownVersion();
			}
			return current === undefined || client === undefined
				? start(client)
				: startInLab(start, {client, builder: internals, placement: current});
		};
		internals.startContainer = startAnywhere;
		if (reuseOrStartContainer !== undefined) {
			internals.reuseOrStartContainer = client => {
				const current = placements.getStore();
				return current === undefined
					? reuseOrStartContainer.call(container, client)
					: reuseOnNode(internals.createOpts, current, () => startAnywhere(client));
			};
		}
	}
	return placements.run(placement, () => container.start());
}

const unknownVersion = (): Error =>
	usage(
		'testcontainers-version',
		'This version of Testcontainers starts its containers in a way that the lab does not know.',
		`Install one that works: \`npm install --ignore-scripts --save-dev "testcontainers@${TESTCONTAINERS_VERSIONS}"\`.`,
	);

function refuseSsh(): void {
	if (dockerHost(process.env)?.startsWith('ssh://') === true) {
		throw usage(
			'docker-address',
			'Testcontainers cannot reach a Docker daemon at an `ssh://` address, so `attach` cannot either.',
			'Forward the socket with `ssh -L`, and set DOCKER_HOST to its local end.',
		);
	}
}

type Start = {
	readonly client: RuntimeClient;
	readonly builder: Internals;
	readonly placement: AttachedPlacement;
};

/** Starts the container with a client that creates it on the node, and that connects it to no Docker network. */
async function startInLab(
	start: (client: RuntimeClient) => Promise<StartedInternals>,
	{client, builder, placement}: Start,
): Promise<StartedInternals> {
	await requireSameDaemon(client, placement);
	redirectHost(client);
	const adopted = new Map<string, Adopted>();
	const container = overriding(client.container, {
		create: async wanted => {
			const {options, request, warnings} = splitOptions(wanted, builder, placement);
			warnings.forEach(placement.warn);
			const created = await client.container.create(options);
			const inLab = await placement.adopt(created.id, request);
			adopted.set(created.id, inLab);
			return withHooks(created, inLab);
		},
		connectToNetwork: () => Promise.resolve(),
		logs: logged => adopted.get(logged.id)?.follow() ?? client.container.logs(logged),
	});
	const started = await isAttached.run(true, start, overriding(client, {container}));
	const restart = started.restart.bind(started);
	started.restart = (...args) => isAttached.run(true, restart, ...args);
	adopted.get(started.container.id)?.waitWith(() => isAttached.run(true, waitAgain, started));
	return started;
}

async function requireSameDaemon(
	client: RuntimeClient,
	{networkMode}: AttachedPlacement,
): Promise<void> {
	const node = client.container.getById(networkMode.replace('container:', ''));
	await node.inspect().catch((error: unknown) => {
		if (statusOf(error) !== 404) {
			throw error;
		}
		throw usage(
			'docker-address',
			'Testcontainers uses another Docker daemon than the lab.',
			'Start the lab before any other container, or set DOCKER_HOST, and for TLS also DOCKER_TLS_VERIFY and DOCKER_CERT_PATH.',
		);
	});
}

/** A strategy that reads the log takes only the lines since the last start. */
async function waitAgain({container, boundPorts, waitStrategy}: StartedInternals): Promise<void> {
	const startedAt = new Date((await container.inspect()).State.StartedAt);
	await waitStrategy.waitUntilReady(container, boundPorts, startedAt);
}

const overriding = <Base extends object>(base: Base, members: Partial<Base>): Base =>
	Object.assign(Object.create(base) as Base, members);

/**
 * Testcontainers reads the mapped ports from the container's description, at its start and at each restart. A stop while the
 * node is down changes nothing in Docker, so the lab is notified of it.
 */
function withHooks(container: Container, {ports: mapped, keepStopped}: Adopted): Container {
	const stop = container.stop.bind(container);
	const inspect = container.inspect.bind(container);
	const ports = Object.fromEntries(
		// An empty address is Docker's way to say that the port is the same for IPv4 and IPv6.
		[...mapped].map(([port, hostPort]) => [`${port}/tcp`, [{HostIp: '', HostPort: `${hostPort}`}]]),
	);
	return Object.assign(container, {
		stop: (options: ContainerStopOptions) => {
			keepStopped();
			return stop(options);
		},
		inspect: async () => {
			const description = await inspect();
			description.NetworkSettings.Ports = ports;
			return description;
		},
	});
}

/**
 * `getHost` and the wait strategies ask one shared client for the Docker host, which is not this one if the Docker daemon is
 * remote or the test runs in a container. Other containers of the same test still get the Docker host.
 */
function redirectHost({info: {containerRuntime}}: RuntimeClient): void {
	if (!prepared.has(containerRuntime)) {
		prepared.add(containerRuntime);
		const {host} = containerRuntime;
		Object.defineProperty(containerRuntime, 'host', {
			get: () => (isAttached.getStore() === true ? MAPPED_HOST : host),
		});
	}
}
