/** Finds the Docker daemon: at DOCKER_HOST, in the current context, or behind the local socket. */
import type {DockerOptions} from 'dockerode';
import {unavailable} from '../../core/errors.ts';
import {
	asksForTls,
	certificateFolder,
	certificatesIn,
	dockerHost,
} from '../../core/files/docker-context.ts';
import {sshAgent} from './ssh-agent.ts';

type Caller = Pick<NodeJS.Process, 'env'>;

/** Returns dockerode's connection options. dockerode reads DOCKER_HOST by itself, but neither Docker's contexts nor its default certificates. */
export function endpointOptions({env}: Caller = process): DockerOptions {
	const address = dockerHost(env);
	if (address?.startsWith('ssh://') === true) {
		const options = {
			protocol: 'http',
			host: 'docker',
			port: 80,
			agent: sshAgent(urlOf(address)),
		} as const;
		return options;
	}
	if (address === undefined || address === env['DOCKER_HOST']) {
		return asksForTls(env) ? tlsOptions(env) : {};
	}
	if (/^(unix|npipe):/.test(address)) {
		return {socketPath: address.replace(/^\w+:\/\//, '')};
	}
	const {hostname: host, port} = urlOf(address);
	const certificates = certificatesIn(certificateFolder(env));
	return certificates === null
		? {host, port: Number(port || 2375)}
		: {host, port: Number(port || 2376), protocol: 'https', ...certificates};
}

function tlsOptions(env: Caller['env']): DockerOptions {
	const folder = certificateFolder(env);
	const certificates = certificatesIn(folder) ?? {};
	const missing = ['ca', 'cert', 'key'].find(name => !(name in certificates));
	// dockerode reads all three files of a folder that this variable names.
	if (missing !== undefined && folder === env['DOCKER_CERT_PATH']) {
		throw unavailable(
			'docker-address',
			`DOCKER_CERT_PATH is ${folder}, which has no ${missing}.pem.`,
			{
				remedy: 'Set it to the folder with the client’s ca.pem, cert.pem and key.pem.',
			},
		);
	}
	return {protocol: 'https', ...certificates};
}

/** Whether the Docker daemon is reached over the network. A socket of this machine may still lead to another kernel, as with Docker Desktop. */
export function isRemote({env}: Caller = process): boolean {
	return !/^(unix:|npipe:|(tcp:\/\/)?(localhost|127(\.\d+){3}|\[::1\]):)/.test(
		dockerHost(env) ?? 'unix:',
	);
}

function urlOf(address: string): URL {
	const text = address.includes('//') ? address : `tcp://${address}`;
	if (!URL.canParse(text)) {
		throw unavailable('docker-address', `"${address}" is no address of a Docker daemon.`, {
			remedy: 'Set DOCKER_HOST to unix://PATH, tcp://HOST:PORT or ssh://USER@HOST.',
		});
	}
	return new URL(text);
}
