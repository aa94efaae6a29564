/** Connects to the Docker daemon, and explains its errors. */
import Docker from 'dockerode';
import {RingproofError, unavailable, messageOf} from '../../core/errors.ts';
import {limitRequests, type CutStreams, type Limits} from './deadlines.ts';
import {endpointOptions} from './endpoint.ts';
import {REMEDY_WITHOUT_LINUX} from './without-linux.ts';

export type DockerClient = Docker & {
	/** Closes all open streams, which releases any code that waits for one. */
	readonly cutStreams: CutStreams;
};

/** Connects as the `docker` command does: DOCKER_HOST, the current context, or the local socket. Nothing is sent yet. */
export function connectDocker(limits?: Limits): DockerClient {
	const docker = new Docker(endpointOptions());
	return Object.assign(docker, {cutStreams: limitRequests(docker, limits)});
}

/** @throws RingproofError (69) unless a daemon for Linux containers answers */
export async function requireDocker(client: DockerClient): Promise<void> {
	await client.ping();
	if (REMEDY_WITHOUT_LINUX !== undefined && (await client.version()).Os === 'windows') {
		throw unavailable('docker-gone', 'This Docker daemon runs only Windows containers.', {
			remedy: REMEDY_WITHOUT_LINUX,
		});
	}
}

/** Pings the daemon. Returns `null` if it answers, and otherwise an error with advice. */
export async function dockerAnswers(client: DockerClient): Promise<RingproofError | null> {
	try {
		await requireDocker(client);
		return null;
	} catch (error) {
		if (error instanceof RingproofError) {
			return error;
		}
		throw error;
	}
}

/** The fields of Docker's `info` that the lab uses. */
export type DockerInfo = Readonly<
	Record<'ServerVersion' | 'KernelVersion' | 'OperatingSystem' | 'SystemTime', string> &
		Record<'NCPU' | 'MemTotal', number> &
		Partial<Record<'SecurityOptions', readonly string[] | null>>
>;

export const dockerInfo = (client: DockerClient): Promise<DockerInfo> =>
	client.info() as Promise<DockerInfo>;

export const hasSecurityOption = (
	info: DockerInfo,
	name: 'rootless' | 'userns' | 'selinux',
): boolean => info.SecurityOptions?.includes(`name=${name}`) === true;

export const isRootless = (info: DockerInfo): boolean => hasSecurityOption(info, 'rootless');

/** Returns the HTTP status of a refused request, or `undefined` for other errors. */
export function statusOf(error: unknown): number | undefined {
	const status = (error as {statusCode?: unknown} | null)?.statusCode;
	return typeof status === 'number' ? status : undefined;
}

/** Returns an error's message without code or remedy, for use inside another message. */
export function bareErrorMessage(error: unknown): string {
	if (error instanceof RingproofError) {
		return error.problems.map(({message}) => message.replace(/\.$/, '')).join('; ');
	}
	return messageOf(error);
}

/** Awaits a request, and ignores that its object is gone (404) or already in that state (304, 409). */
export async function unlessGone(request: Promise<unknown>): Promise<void> {
	try {
		await request;
	} catch (error) {
		if (![304, 404, 409].includes(statusOf(error) ?? 0)) {
			throw error;
		}
	}
}

/** The container's state in Docker; `null`: it was removed. */
export async function stateOf(
	container: Docker.Container,
): Promise<Docker.ContainerInspectInfo['State'] | null> {
	try {
		return (await container.inspect()).State;
	} catch (error) {
		if (statusOf(error) === 404) {
			return null;
		}
		throw error;
	}
}
