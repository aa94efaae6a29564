/** Surveys the machine on which Docker runs. It uses only Docker's API, because the caller may be on another machine. */
import type {HostConfig} from 'dockerode';
import {RingproofError} from '../../core/errors.ts';
import {ownPlace} from '../../core/files/own.ts';
import {
	dockerInfo,
	hasSecurityOption,
	isRootless,
	bareErrorMessage,
	type DockerClient,
} from './client.ts';
import {CPU_LATENCY, deviceRight, FUSE, hostProcesses, TUN} from './containers.ts';
import {isRemote} from './endpoint.ts';
import {builtImages} from './image.ts';
import {oneOffSpec, runOneOff} from './one-off.ts';
import {PRINT_LABEL} from './refused-signals.ts';

const DEVICES = [TUN, FUSE, CPU_LATENCY] as const;

export type DevicePath = (typeof DEVICES)[number];

/** A `closed` device exists, but containers may not open it, as under rootless Docker when only root has access. */
export type DeviceState = 'usable' | 'closed' | 'absent';

export type Survey = {
	readonly isRootless: boolean;
	/** Whether the Docker daemon runs with `userns-remap`. */
	readonly isRemapped: boolean;
	/** The hard limit of open files that a container gets by default. */
	readonly openFilesMax: number;
	readonly devices: Readonly<Record<DevicePath, DeviceState>>;
	/** Whether a process of a container may signal another one there. */
	readonly allowsSignals: boolean;
	/** A container's label of AppArmor or SELinux, or an empty text. */
	readonly securityLabel: string;
	/** The kind of hypervisor, such as "a Proxmox VE node", or `null` if the machine runs no guests. */
	readonly hypervisor: string | null;
	/** The size of the kernel's table of neighbours; `null` where it cannot be read, as with rootless Docker. */
	readonly neighboursMax: Readonly<Record<'ipv4' | 'ipv6', number | null>>;
	readonly processorModel: string;
	readonly load: number;
	/** Memory that is free, or holds caches that the kernel would give up. */
	readonly availableBytes: number;
};

/** Each line is a key and its value. Some keys come several times. */
const SCRIPT = `
exec 2>/dev/null
for device in ${DEVICES.join(' ')}; do
	if [ -c $device ]; then (: <>$device) && echo "$device usable" || echo "$device closed"; fi
done
(kill -s CONT $$) || echo "signals refused"
echo "label $(${PRINT_LABEL})"
echo "files $(ulimit -Hn)"
for family in ipv4 ipv6; do sed "s/^/$family /" /proc/sys/net/$family/neigh/default/gc_thresh3; done
for port in /sys/class/net/*/brif/* /sys/class/net/ovs-system/lower_*; do [ -e "$port" ] && echo "port $port"; done
cat /proc/[0-9]*/comm | sort -u | sed 's/^/process /'
sed -n 's/^model name[^:]*: */model /p' /proc/cpuinfo
sed -n 's/^MemAvailable: *\\([0-9]*\\).*/available \\1/p' /proc/meminfo
sed 's/ .*//; s/^/load /' /proc/loadavg`;

/** How long a survey is reused. The labs of one proof share it, but the studio must notice a module that was loaded later. */
const FRESH_MS = 60_000;

let latest: {readonly atMs: number; readonly survey: Promise<Survey>} | undefined;

/** @throws RingproofError (69) where the Docker daemon refuses the container */
export function surveyMachine(client: DockerClient, image: string): Promise<Survey> {
	if (latest === undefined || performance.now() - latest.atMs > FRESH_MS) {
		latest = {atMs: performance.now(), survey: takeSurvey(client, image)};
		latest.survey.catch(() => {
			latest = undefined;
		});
	}
	return latest.survey;
}

async function takeSurvey(client: DockerClient, image: string): Promise<Survey> {
	const info = await dockerInfo(client);
	// The container reads the machine's processes and bridges, and has no capability to change either.
	const rights = {NetworkMode: 'host', ...hostProcesses(isRootless(info))};
	const survey = {
		isRootless: isRootless(info),
		isRemapped: hasSecurityOption(info, 'userns'),
		...(await readSurvey(await outputWith(client, {image, rights}, DEVICES))),
	};
	if (!survey.isRemapped && !hasSecurityOption(info, 'selinux')) {
		return survey;
	}
	// A container with the host's processes has neither the nodes' SELinux label (moby, daemon/create.go) nor their user.
	const {devices} = await readSurvey(await outputWith(client, {image, rights: {}}, [TUN, FUSE]));
	return {...survey, devices: {...devices, [CPU_LATENCY]: survey.devices[CPU_LATENCY]}};
}

/** Docker refuses a container with a device that the machine lacks, and names the device. */
async function outputWith(
	client: DockerClient,
	container: {readonly image: string; readonly rights: HostConfig},
	devices: readonly DevicePath[],
): Promise<string> {
	const rights = {...container.rights, Devices: devices.map(deviceRight)};
	try {
		return await runOneOff(client, {
			...oneOffSpec(container.image, SCRIPT, rights),
			NetworkDisabled: false,
		});
	} catch (error) {
		const others = devices.filter(device => !bareErrorMessage(error).includes(device));
		if (error instanceof RingproofError && others.length < devices.length) {
			return outputWith(client, container, others);
		}
		throw error;
	}
}

type Hypervisors = {
	readonly hypervisorOf: (signs: {
		readonly processes: readonly string[];
		readonly bridgePorts: readonly string[];
	}) => string | undefined;
	readonly hypervisorNamed: (name: string) => string | undefined;
	readonly hypervisorKind: () => string | undefined;
};

/** Set-up needs the same rules before anything is built, so they are plain JavaScript. */
const hypervisors = async (): Promise<Hypervisors> =>
	(await import(ownPlace('lab/setup/hypervisor.mjs').href)) as Hypervisors;

/** Any node image will do for a survey. Without one, a remote host shows only the names of its kernel and system. */
export async function hypervisorBeforeBuild(client: DockerClient): Promise<Survey['hypervisor']> {
	const [image] = await builtImages(client);
	if (image !== undefined) {
		return (await surveyMachine(client, image)).hypervisor;
	}
	const {hypervisorNamed, hypervisorKind} = await hypervisors();
	const {KernelVersion: kernel, OperatingSystem: system} = await dockerInfo(client);
	return hypervisorNamed(`${kernel} ${system}`) ?? (isRemote() ? null : (hypervisorKind() ?? null));
}

async function readSurvey(output: string): Promise<Omit<Survey, 'isRootless' | 'isRemapped'>> {
	const lines = output.split('\n');
	const values = (key: string): readonly string[] =>
		lines.filter(line => line.startsWith(`${key} `)).map(line => line.slice(key.length + 1));
	const number = (key: string): number | null => values(key).map(Number)[0] ?? null;
	const state = (device: DevicePath): DeviceState => (values(device)[0] ?? 'absent') as DeviceState;
	const {hypervisorOf} = await hypervisors();
	return {
		devices: {[TUN]: state(TUN), [FUSE]: state(FUSE), [CPU_LATENCY]: state(CPU_LATENCY)},
		allowsSignals: values('signals').length === 0,
		securityLabel: values('label')[0] ?? '',
		hypervisor: hypervisorOf({processes: values('process'), bridgePorts: values('port')}) ?? null,
		neighboursMax: {ipv4: number('ipv4'), ipv6: number('ipv6')},
		openFilesMax: Number(values('files')[0]) || Infinity,
		processorModel: values('model')[0] ?? 'unknown',
		load: number('load') ?? 0,
		availableBytes: (number('available') ?? 0) * 1024,
	};
}
