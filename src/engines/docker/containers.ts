/** The settings of each kind of lab container. None has a Docker network, or more rights than its daemons need. */
import type Docker from 'dockerode';
import type {Container} from 'dockerode';
import {uniq} from 'es-toolkit/array';
import {unavailable} from '../../core/errors.ts';
import type {Device} from '../../model/network/network.types.ts';
import {bareErrorMessage, statusOf, type DockerClient} from './client.ts';
import {LABEL} from './labels.ts';
import {closeLauncher, LAUNCHER} from './processes/launcher.ts';

export type Spec = Docker.ContainerCreateOptions & {readonly name: string};

/** What all containers of a run have in common. */
export type RunIdentity = {
	readonly run: string;
	readonly owner: string;
	readonly design: string;
	readonly image: string;
	/** The highest limit of open files that the Docker daemon grants. */
	readonly openFilesMax?: number;
};

/**
 * What the lab's daemons need, and no more; each was found by leaving it out:
 *   NET_ADMIN   addresses, routes, taps, bridges
 *   SYS_NICE    corosync's real-time scheduling
 *   IPC_LOCK    corosync's locked memory
 *   NET_RAW     ping, arping, VRRP and CARP
 *   SETUID, SETGID   tcpdump and others that give up being root
 *   KILL        ending those
 */
export const NODE_CAPABILITIES = [
	'NET_ADMIN',
	'NET_RAW',
	'SYS_NICE',
	'IPC_LOCK',
	'SETUID',
	'SETGID',
	'KILL',
] as const;

/**
 * What Gluster, and a disk shown by FUSE, need besides:
 *   SYS_ADMIN                       mounting, and the bricks' extended attributes (trusted.*)
 *   DAC_OVERRIDE, CHOWN, FOWNER     bricks keep their clients' owners and modes
 */
export const VOLUME_CAPABILITIES = ['SYS_ADMIN', 'DAC_OVERRIDE', 'CHOWN', 'FOWNER'] as const;

/** The capability with which NFS-Ganesha opens files by handle. overlayfs has no handles, so the files are on a volume. */
export const FILE_SERVER_CAPABILITIES = ['DAC_READ_SEARCH'] as const;

/** The capabilities that Pacemaker needs, because its daemons run as two users and use each other's files. */
export const MANAGER_CAPABILITIES = ['DAC_OVERRIDE', 'CHOWN', 'FOWNER'] as const;

/** The capabilities without which FRR's daemons exit (zebra/main.c and isisd/isis_main.c, _caps_p). */
export const ROUTING_CAPABILITIES = ['SYS_ADMIN', 'NET_BIND_SERVICE'] as const;

/**
 * What the patch panel needs:
 *   SYS_ADMIN    entering its neighbours' network namespaces
 *   SYS_PTRACE   finding them through /proc
 *   NET_ADMIN    making taps there
 *   KILL         ending attached containers that run as another user, when the lab's owner has gone
 *   SYS_NICE     its own real-time scheduling; without it frames are late on a busy machine
 *   IPC_LOCK     its memory stays in memory
 */
export const PANEL_CAPABILITIES = [
	'SYS_ADMIN',
	'SYS_PTRACE',
	'NET_ADMIN',
	'KILL',
	'SYS_NICE',
	'IPC_LOCK',
] as const;

/** The size of /dev/shm, where corosync and its clients share ring buffers. The default of 64 MiB is too small. */
const SHM_BYTES = 512 * 1024 * 1024;

/** A node's process limit. It allows all daemons at once, and contains a fork bomb. */
const PROCESSES_MAX = 512;

/**
 * A node's memory limit, which keeps a leaking daemon from taking down the host. One of 32 corosync nodes was measured
 * at 125 MB, and a Ceph monitor at 35 MB.
 */
export const NODE_MEMORY_BYTES_MAX = 2 * 2 ** 30;

export type DeviceSpecOptions = {
	readonly identity: RunIdentity;
	/** Whether each interface answers ARP only for its own addresses. */
	readonly sharesNics: boolean;
	/** Whether the server routes between guests and their users. */
	readonly isGateway?: boolean;
	/** Whether the device has Gluster bricks, mounts a Gluster volume, or shows a shared disk as a file. */
	readonly mountsVolumes: boolean;
	/** Whether the device runs FRR and forwards packets. */
	readonly routes?: boolean;
	/** Whether the device runs Pacemaker. */
	readonly managesGuests?: boolean;
	/** The folder that the device exports by NFS, or `null`. */
	readonly shares: string | null;
};

/** Describes the container of a server, switch or router. */
export function deviceSpec(device: Device, options: DeviceSpecOptions): Spec {
	const {identity, sharesNics, isGateway = false, mountsVolumes, shares} = options;
	const {routes = false} = options;
	return {
		name: containerName(identity.run, device.id),
		Image: identity.image,
		Hostname: device.id,
		Entrypoint: [LAUNCHER],
		OpenStdin: true,
		// The launcher ignores it. By this name the panel finds the lab's devices when their owner has gone.
		Cmd: [identity.run],
		Env: ['TZ=UTC', 'LC_ALL=C.UTF-8'],
		Labels: {...labels(identity, device.kind), [LABEL.device]: device.id},
		...(shares !== null && {Volumes: {[shares]: {}}}),
		HostConfig: {
			...CONFINED,
			...openFilesLimit(identity),
			// The launcher must be the first process, even if Docker is configured to add an init.
			Init: false,
			CapAdd: capabilitiesOf(options),
			// Docker's AppArmor profile denies every mount, whatever the capabilities (moby, profiles/apparmor/template.go).
			...(mountsVolumes && WITHOUT_APPARMOR),
			Devices: (mountsVolumes ? [TUN, FUSE] : [TUN]).map(deviceRight),
			ShmSize: SHM_BYTES,
			Sysctls: {
				...kernelSettings(device, isGateway || routes),
				...(sharesNics && {'net.ipv4.conf.all.arp_ignore': '1'}),
			},
			LogConfig: {Type: 'none', Config: {}},
		},
	};
}

/** Returns the capabilities that a device's daemons need, without duplicates. */
function capabilitiesOf({
	mountsVolumes,
	shares,
	routes = false,
	managesGuests = false,
}: DeviceSpecOptions): string[] {
	const all = [
		...NODE_CAPABILITIES,
		...(mountsVolumes || shares !== null ? VOLUME_CAPABILITIES : []),
		...(shares === null ? [] : FILE_SERVER_CAPABILITIES),
		...(routes ? ROUTING_CAPABILITIES : []),
		...(managesGuests ? MANAGER_CAPABILITIES : []),
	];
	return uniq(all);
}

export const containerName = (run: string, device: string): string => `ringproof-${run}-${device}`;

/** Names a helper container. Device names have no dot, so they cannot collide with it. */
export const helperName = (run: string, helper: string): string => `ringproof-${run}.${helper}`;

/** The restrictions of every lab container. Further rights are added where a container is created. */
export const CONFINED = {
	NetworkMode: 'none',
	CapDrop: ['ALL'],
	SecurityOpt: ['no-new-privileges'],
	PidsLimit: PROCESSES_MAX,
	Memory: NODE_MEMORY_BYTES_MAX,
};

/**
 * The limit of open files in the lab. Docker's default runs from 1024, too few for the panel's four for each cable, to a billion.
 * zebra and rpcbind size their tables by it, and then ask for 8 GiB.
 */
const OPEN_FILES_MAX = 65_536;

/** A rootless or nested Docker daemon refuses a limit above its own, so without a survey its default stays. */
export function openFilesLimit({openFilesMax}: RunIdentity): Docker.HostConfig {
	if (openFilesMax === undefined) {
		return {};
	}
	const limit = Math.min(openFilesMax, OPEN_FILES_MAX);
	return {Ulimits: [{Name: 'nofile', Soft: limit, Hard: limit}]};
}

export const WITHOUT_APPARMOR = {SecurityOpt: [...CONFINED.SecurityOpt, 'apparmor=unconfined']};

/**
 * Shows a container the processes of the Docker host. A rootless Docker daemon may not mount a /proc of them, so its own is passed
 * on. Newer versions of Docker do the same by themselves (moby, pkg/rootless/specconv).
 */
export const hostProcesses = (isRootless: boolean): Docker.HostConfig => ({
	PidMode: 'host',
	// With `userns-remap`, Docker shares the host's namespaces only with a container that is not remapped (moby, daemon_unix.go).
	UsernsMode: 'host',
	...(isRootless && {Mounts: [{Type: 'bind', Source: '/proc', Target: '/proc'}]}),
});

export const TUN = '/dev/net/tun';
export const FUSE = '/dev/fuse';
export const CPU_LATENCY = '/dev/cpu_dma_latency';

/** Lets a container open a device of the Docker host. */
export const deviceRight = (path: string): Docker.DeviceMapping => ({
	PathOnHost: path,
	PathInContainer: path,
	CgroupPermissions: 'rwm',
});

export function labels(
	{run, owner, design}: RunIdentity,
	role: Device['kind'] | 'panel' | 'keeper' | 'survey',
): Record<string, string> {
	return {[LABEL.run]: run, [LABEL.role]: role, [LABEL.owner]: owner, [LABEL.design]: design};
}

const FORWARDING = {
	'net.ipv4.ip_forward': '1',
	// ICMP redirects would let hosts bypass the router.
	'net.ipv4.conf.all.send_redirects': '0',
	'net.ipv4.conf.default.send_redirects': '0',
};

/** A new network namespace copies these from its host, on which Docker has turned forwarding on. */
const KERNEL_DEFAULTS = {
	'net.ipv4.ip_forward': '0',
	...Object.fromEntries(
		['arp_ignore', 'arp_announce', 'arp_filter', 'proxy_arp'].flatMap(name =>
			['all', 'default'].map(scope => [`net.ipv4.conf.${scope}.${name}`, '0'] as const),
		),
	),
};

/** The device's sysctls. They are set when the container is created, because /proc/sys is read-only inside. */
function kernelSettings(device: Device, routes: boolean): Record<string, string> {
	const ipv6 = device.ports.some(port => port.addresses.some(({family}) => family === 6));
	const forwards =
		routes || device.kind === 'router' || (device.kind === 'server' && device.forwards);
	const disableIpv6 = ipv6 ? '0' : '1';
	return {
		...KERNEL_DEFAULTS,
		'net.ipv6.conf.all.disable_ipv6': disableIpv6,
		'net.ipv6.conf.default.disable_ipv6': disableIpv6,
		// Addresses may be used as soon as they are set; the design's addresses are known to be unique.
		...(ipv6 && {'net.ipv6.conf.default.accept_dad': '0'}),
		...(forwards && {...FORWARDING, ...(ipv6 && {'net.ipv6.conf.all.forwarding': '1'})}),
		...(device.kind === 'router' && {
			// The router answers ARP for the servers behind its other ports, as a hoster's network does.
			'net.ipv4.conf.all.proxy_arp': '1',
			'net.ipv4.conf.default.proxy_arp': '1',
		}),
		// tinc listens on port 655. Docker opens the ports below 1024 by itself, but Podman does not.
		'net.ipv4.ip_unprivileged_port_start': '0',
		// Replies may take another path than requests if the design has several.
		'net.ipv4.conf.all.rp_filter': '0',
		'net.ipv4.conf.default.rp_filter': '0',
	};
}

export async function createContainer(client: DockerClient, spec: Spec): Promise<Container> {
	try {
		// The container still gets its own network namespace. Docker's network set-up would take two thirds of the start
		// time.
		return await client.createContainer({NetworkDisabled: true, ...spec});
	} catch (cause) {
		if (statusOf(cause) === 404) {
			throw unavailable('image-missing', `The node image ${spec.Image ?? ''} is not here.`, {
				remedy: 'Run the command again, which builds it.',
				cause,
			});
		}
		throw unavailable(
			'container-refused',
			`Docker did not make the container ${spec.name}: ${bareErrorMessage(cause)}.`,
			{cause},
		);
	}
}

/** Starts a container and returns its pid on the host, by which the panel finds its namespaces. */
export async function startContainer(container: Container): Promise<number> {
	closeLauncher(container);
	try {
		await container.start();
	} catch (cause) {
		throw unavailable(
			'container-refused',
			`A lab container did not start: ${bareErrorMessage(cause)}.`,
			{
				cause,
			},
		);
	}
	const {State: state} = await container.inspect();
	if (!state.Running || state.Pid === 0) {
		throw unavailable('container-refused', 'A lab container ended as soon as it was started.');
	}
	return state.Pid;
}
