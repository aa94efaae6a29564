/** Finds the Docker daemon that the `docker` command would address (docker/cli, cli/command/cli.go, `resolveContextName`). */
import {createHash} from 'node:crypto';
import {existsSync, readFileSync} from 'node:fs';
import {homedir} from 'node:os';
import {join} from 'node:path';

type Settings = {
	readonly currentContext?: string;
} & Partial<Record<'Endpoints', {readonly docker?: Partial<Record<'Host', string>>}>>;

/** The address of the Docker daemon, such as `unix:///run/docker.sock`, or `undefined` for the default socket. */
export function dockerHost(env: NodeJS.ProcessEnv): string | undefined {
	const meta = join(contextFolder(env, 'meta'), 'meta.json');
	return given(env, 'DOCKER_HOST') ?? settingsIn(meta)?.Endpoints?.docker?.Host;
}

/** The folder of the TLS certificates: the current context's, or with DOCKER_HOST that of docker/cli, cli/flags/options.go. */
export function certificateFolder(env: NodeJS.ProcessEnv): string {
	return given(env, 'DOCKER_HOST') === undefined
		? join(contextFolder(env, 'tls'), 'docker')
		: (given(env, 'DOCKER_CERT_PATH') ?? configFolder(env));
}

/** Whether DOCKER_HOST names a daemon that is reached with TLS. dockerode also takes Docker's port for TLS as a sign. */
export function asksForTls(env: NodeJS.ProcessEnv): boolean {
	const host = given(env, 'DOCKER_HOST');
	const isVerified = !['', '0', 'false'].includes(env['DOCKER_TLS_VERIFY'] ?? '');
	return (
		host !== undefined && !/^(unix|npipe|ssh):/.test(host) && (isVerified || host.endsWith(':2376'))
	);
}

/** Returns the TLS certificates in a folder, or `null` if it has none. */
export function certificatesIn(
	folder: string,
): Partial<Record<'ca' | 'cert' | 'key', Buffer>> | null {
	const found = ['ca', 'cert', 'key']
		.map(name => [name, join(folder, `${name}.pem`)] as const)
		.filter(([, file]) => existsSync(file))
		.map(([name, file]) => [name, readFileSync(file)] as const);
	return found.length === 0 ? null : Object.fromEntries(found);
}

/**
 * The variables that lead a program without Docker's contexts and default folder to the same daemon. They can name only a complete
 * set of certificates, so there are none for a part of one.
 */
export function contextVariables(env: NodeJS.ProcessEnv): Readonly<Record<string, string>> {
	const host = dockerHost(env);
	if (host === undefined || (host === env['DOCKER_HOST'] && !asksForTls(env))) {
		return {};
	}
	const folder = certificateFolder(env);
	const {ca, cert, key} = certificatesIn(folder) ?? {};
	if ((ca ?? cert ?? key) === undefined) {
		return {DOCKER_HOST: host};
	}
	return ca && cert && key
		? {DOCKER_HOST: host, DOCKER_TLS_VERIFY: '1', DOCKER_CERT_PATH: folder}
		: {};
}

const given = (env: NodeJS.ProcessEnv, name: string): string | undefined =>
	env[name] === '' ? undefined : env[name];

const configFolder = (env: NodeJS.ProcessEnv): string =>
	given(env, 'DOCKER_CONFIG') ?? join(homedir(), '.docker');

function contextFolder(env: NodeJS.ProcessEnv, kind: 'meta' | 'tls'): string {
	const folder = configFolder(env);
	const name =
		given(env, 'DOCKER_CONTEXT') ??
		settingsIn(join(folder, 'config.json'))?.currentContext ??
		'default';
	return join(folder, 'contexts', kind, createHash('sha256').update(name).digest('hex'));
}

function settingsIn(file: string): Settings | null {
	try {
		return JSON.parse(readFileSync(file, 'utf8')) as Settings | null;
	} catch {
		return null;
	}
}
