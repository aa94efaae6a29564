/** Names what the lab cannot honour of a compose file: as a mistake if the services could not work, and otherwise in a note. */
import {isIP} from 'node:net';
import type {Problem} from '../../../core/errors.ts';
import {joined} from '../../../core/text.ts';
import type {ComposeRequest} from '../../interface/containers.ts';
import {placementProblems} from './placement.ts';
import type {Project, Service} from './read-project.ts';

/** The keys of a service that the lab takes out. A container has its node's names and interfaces, and nothing leads out of the lab. */
export const DROPPED_KEYS = [
	'container_name',
	'domainname',
	'mac_address',
	'dns',
	'dns_opt',
	'dns_search',
	'external_links',
	'logging',
	'develop',
];

/** The keys that may name another service as `service:NAME`, which then has to be on the same node. */
export const SHARING_KEYS = ['network_mode', 'pid', 'ipc'] as const;

export const sharedWith = (value: unknown): string | undefined =>
	typeof value === 'string' ? /^service:(.+)/.exec(value)?.[1] : undefined;

type Nodes = ComposeRequest['nodes'];

/** Whether the Docker daemon lets the lab give a service its own host name and /etc/hosts. */
export type Abilities = {readonly givesOwnHost: boolean};

const ABLE: Abilities = {givesOwnHost: true};

/** A service on several nodes keeps their names, so that its containers can tell each other apart. */
export const ownHostname = (
	{hostname}: Service,
	serviceNodes: readonly unknown[] = [],
): string | undefined => (serviceNodes.length === 1 ? hostname : undefined);

/** Compose runs a `pre_start` hook in a further container, which the lab never sees. It has the /etc/hosts of the one whose network it shares. */
export const needsOwnHost = (service: Service, serviceNodes: readonly unknown[] = []): boolean =>
	service['read_only'] === true ||
	'pre_start' in service ||
	ownHostname(service, serviceNodes) !== undefined;

export function findComposeProblems(
	{services}: Project,
	nodes: Nodes,
	abilities = ABLE,
): readonly Problem[] {
	return [
		...placementProblems(services, [...nodes.keys()]),
		...placed(services, nodes).flatMap(([name, service]) =>
			[...refusalsOf(name, service, nodes), ...hostsRefusals(service, abilities)].map(
				([key, why, remedy]) => ({
					code: 'compose-key',
					message: `The lab cannot honour \`${key}\` of the service "${name}": ${why}.`,
					remedy,
				}),
			),
		),
	];
}

export const placed = (
	services: Project['services'],
	nodes: Nodes,
): readonly (readonly [string, Service])[] =>
	Object.entries(services).filter(([name]) => (nodes.get(name) ?? []).length > 0);

type Refusal = readonly [key: string, why: string, remedy: string];

function refusalsOf(name: string, service: Service, nodes: Nodes): readonly Refusal[] {
	const isApart = (other: string): boolean =>
		nodes.get(name)?.some(node => nodes.get(other)?.includes(node) !== true) === true;
	const refusals: Refusal[] = [];
	for (const key of SHARING_KEYS) {
		const other = sharedWith(service[key]);
		if (other !== undefined && isApart(other)) {
			refusals.push([key, `"${other}" is on another node`, 'Place both on the same nodes.']);
		}
	}
	if (/^(none|container:)/.test(service.network_mode ?? '')) {
		refusals.push(['network_mode', 'every container has its node’s network', 'Remove the key.']);
	}
	for (const [key, count] of [
		['scale', service['scale']],
		['deploy.replicas', service.deploy?.['replicas']],
	] as const) {
		if (count !== undefined && ![1, nodes.get(name)?.length].includes(Number(count))) {
			refusals.push([
				key,
				'a service runs once on each of its nodes',
				'Place it on as many nodes, or remove the key.',
			]);
		}
	}
	for (const key of ['volumes_from', 'provider', 'models'].filter(refused => refused in service)) {
		refusals.push([
			key,
			'it needs something that is no part of the node',
			'Remove the key, or leave the service out.',
		]);
	}
	return refusals;
}

function hostsRefusals(service: Service, {givesOwnHost}: Abilities): readonly Refusal[] {
	const why = 'the lab has to write the names of the nodes into /etc/hosts';
	const isInTheWay = service.volumes.some(
		({target, read_only: isReadOnly}) =>
			target === '/etc/hosts' || (target === '/etc' && isReadOnly === true),
	);
	return [
		...(isInTheWay
			? [['volumes', why, 'Remove that mount, and put further names into `extra_hosts`.'] as const]
			: []),
		...(service['read_only'] === true && !givesOwnHost
			? [['read_only', why, 'Remove the key, or use Docker.'] as const]
			: []),
	];
}

/** One sentence for the keys that have no meaning in a lab, and one for each key that can change what a test shows. */
export function listComposeNotes(
	project: Project,
	{file, nodes}: ComposeRequest,
	abilities = ABLE,
): readonly string[] {
	const services = new Map<string, string[]>();
	for (const [name, service] of placed(project.services, nodes)) {
		for (const note of new Set([
			...hostNotes(service, nodes.get(name), abilities),
			...dependencyNotes(service, nodes),
			...volumeNotes(service, project, nodes),
		])) {
			services.set(note, [...(services.get(note) ?? []), name]);
		}
	}
	const ignored = new Set(
		placed(project.services, nodes).flatMap(([, service]) => ignoredKeys(service)),
	);
	const keys = joined([...ignored].map(key => `\`${key}\``));
	return [
		...[...services].map(
			([note, names]) => `${file}, ${joined(names)}: the lab does not honour ${note}.`,
		),
		...(ignored.size === 0
			? []
			: [`${file}: the lab ignores ${keys}. Each service has its node’s addresses.`]),
	];
}

const when = (isSo: boolean, key: string, why: string): readonly string[] =>
	isSo ? [`\`${key}\`, because ${why}`] : [];

const SWARM_KEYS = ['placement', 'endpoint_mode', 'update_config', 'rollback_config'];

function ignoredKeys(service: Service): readonly string[] {
	const {networks = {}, ports, extra_hosts: hosts, network_mode: mode = 'host'} = service;
	const settings = Object.values(networks).flatMap(network => Object.keys(network ?? {}));
	const isIgnored = {
		networks:
			Object.keys(networks).some(name => name !== 'default') ||
			settings.some(key => key !== 'aliases'),
		network_mode: mode !== 'host' && sharedWith(mode) === undefined,
		ports: ports.length > 0,
		'host-gateway': hosts.some(({address}) => isIP(address) === 0),
	};
	return [
		...Object.entries(isIgnored).flatMap(([key, isSo]) => (isSo ? key : [])),
		...DROPPED_KEYS.filter(key => key in service),
		...SWARM_KEYS.filter(key => key in (service.deploy ?? {})).map(key => `deploy.${key}`),
	];
}

function hostNotes(
	service: Service,
	serviceNodes: readonly unknown[] | undefined,
	{givesOwnHost}: Abilities,
): readonly string[] {
	const isLost =
		service.hostname !== undefined &&
		(!givesOwnHost || ownHostname(service, serviceNodes) === undefined);
	const why = givesOwnHost ? 'the service runs on several nodes' : 'Podman runs the lab';
	const result = 'each container has its node’s name, so name the servers as the service expects';
	return [
		...when(isLost, 'hostname', `${why}; ${result}`),
		...when(
			'pre_start' in service && !givesOwnHost,
			'pre_start',
			'Podman runs the lab; the hook runs, but cannot look up the names of nodes or services',
		),
	];
}

const dependencyNotes = (service: Service, nodes: Nodes): readonly string[] =>
	Object.keys(service.depends_on).flatMap(other =>
		when((nodes.get(other) ?? []).length === 0, `depends_on.${other}`, 'that service is left out'),
	);

/** Servers share no disk. What the lab cannot keep apart would lead around the cables. */
function volumeNotes({volumes}: Service, project: Project, nodes: Nodes): readonly string[] {
	return volumes.flatMap(({type, source, read_only: isReadOnly}) => {
		const users = placed(project.services, nodes)
			.filter(
				([, other]) => source !== undefined && other.volumes.some(mount => mount.source === source),
			)
			.map(([name]) => nodes.get(name) ?? []);
		const key = `volumes: ${source}`;
		if (type === 'volume' && isOwnVolume(project, source)) {
			const differ = new Set(users.map(userNodes => userNodes.toSorted().join())).size > 1;
			return when(
				differ,
				key,
				'each node gets a volume of its own, which services on other nodes do not see',
			);
		}
		const why =
			'it stays one folder of the Docker host, through which the nodes share files even in a partition';
		return when(new Set(users.flat()).size > 1 && isReadOnly !== true, key, why);
	});
}

/** Whether the lab makes this volume anew. One that is external, or that has a driver's options, leads to data that exists. */
export function isOwnVolume({volumes}: Project, name: string | undefined): boolean {
	const {external = false, driver_opts: options} = volumes[name ?? ''] ?? {};
	const isInMemory = (options as {type?: unknown} | undefined)?.type === 'tmpfs';
	return (
		name !== undefined &&
		name in volumes &&
		external === false &&
		(options === undefined || isInMemory)
	);
}
