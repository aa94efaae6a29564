/**
 * A lab as delivered hardware: no cluster, and beside each device a container with lldpd, and on servers with chrony and sshd too.
 * They need rights and packages that the lab's own containers do not have.
 */
import {execFile} from 'node:child_process';
import {createHash} from 'node:crypto';
import {readFile, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {promisify} from 'node:util';
import {connectDocker} from '../../../src/engines/docker/client.ts';
import {containerName, NODE_CAPABILITIES} from '../../../src/engines/docker/containers.ts';
import {createDockerEngine, type DockerEngine} from '../../../src/engines/docker/engine.ts';
import {imageDigest, nodeImageTag} from '../../../src/engines/docker/image.ts';
import type {Device, Network} from '../../../src/model/network/network.types.ts';
import {cableOf} from '../../../src/model/network/queries/lookup.ts';

const run = promisify(execFile);

export type SshLab = AsyncDisposable & {
	readonly engine: DockerEngine;
	/** For `--ssh-config`. The hosts are the servers' names. */
	readonly config: string;
	readonly on: (device: string, script: string) => Promise<string>;
};

export const sshImage = (): Promise<string> => imageWith('ssh', 'lldpd chrony');

/** The lab's image with further packages, built at the first use. With this label, set-up removes it when it is old. */
export async function imageWith(name: string, packages: string): Promise<string> {
	const recipe = `FROM ${await nodeImageTag()}
LABEL dev.ringproof.image=build
RUN apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends ${packages} && rm -r /var/lib/apt/lists`;
	const tag = `ringproof-test-${name}:${createHash('sha256').update(recipe).digest('hex').slice(0, 12)}`;
	if ((await imageDigest(connectDocker(), tag)) === null) {
		const proxies = ['http_proxy', 'no_proxy'].map(variable => `--build-arg=${variable}`);
		const building = run('docker', ['build', '--network=host', ...proxies, `--tag=${tag}`, '-']);
		building.child.stdin?.end(recipe);
		await building;
	}
	return tag;
}

const lldpd = ({id}: Device): string => `mkdir -p /run/lldpd
printf 'configure system hostname ${id}\\nconfigure lldp tx-interval 1\\nconfigure lldp tx-hold 100\\nconfigure lldp portidsubtype ifname\\n' >/etc/lldpd.conf
lldpd -I '*,!br*,!vmbr*'`;

/** One chronyd serves the time to the other. Neither may set the clock, which is the host's. */
const CHRONY = `chronyd -x -u root 'local stratum 5' 'allow 127.0.0.1' 'port 11123' 'cmdport 0' 'bindcmdaddress /' 'pidfile /run/server.pid'
chronyd -x -u root 'server 127.0.0.1 port 11123 iburst minpoll -2 maxpoll 0' 'port 0'`;

/** A TAP device reports the speed that is set on it. */
function serverScript(network: Network, server: Device): string {
	const speeds = server.ports.flatMap(({name, cable}) => {
		const rateBps = cable === null ? null : cableOf(network, cable).impairment.aToB.rateBps;
		return rateBps === null ? [] : `ethtool -s ${name} speed ${rateBps / 1e6} duplex full`;
	});
	return [...speeds, CHRONY].join('\n');
}

/** `inNodes`: sshd runs among the node's own files and processes, where corosync is, and has no lldpd beside it. */
export async function openSshLab(
	network: Network,
	folder: string,
	{inNodes = false} = {},
): Promise<SshLab> {
	const image = await sshImage();
	const root = inNodes ? '/proc/1/root' : '/';
	const engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	const nameOf = (device: string): string => `${containerName(engine.run, device)}.ssh`;
	const on: SshLab['on'] = async (device, script) =>
		(await run('docker', ['exec', nameOf(device), 'sh', '-ec', script])).stdout;
	const [key, config] = [join(folder, `${engine.run}.key`), join(folder, `${engine.run}.config`)];
	await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
	const publicKey = (await readFile(`${key}.pub`, 'utf8')).trim();
	// The lab has no network with this machine, so the connection goes through the container's standard streams.
	const options = [
		`ProxyCommand docker exec -i ${nameOf('%h')} chroot ${root} /usr/sbin/sshd -i -h /root/host -o UsePAM=no`,
		'User root',
		`IdentityFile ${key}`,
		'StrictHostKeyChecking no',
		'UserKnownHostsFile /dev/null',
		'LogLevel ERROR',
	];
	await writeFile(config, ['Host *', ...options].join('\n\t'));

	const equip = async (device: Device): Promise<void> => {
		await engine.attach(device.id, async ({networkMode, labels}) => {
			const {stdout} = await run('docker', [
				...`run --detach --name=${nameOf(device.id)} --network=${networkMode}`.split(' '),
				// A process may look into another only if it has all its capabilities.
				...NODE_CAPABILITIES.map(name => `--cap-add=${name}`),
				inNodes ? `--pid=${networkMode}` : '--init',
				...Object.entries(labels).map(([name, value]) => `--label=${name}=${value}`),
				image,
				'sleep',
				'infinity',
			]);
			return {getId: () => stdout.trim()};
		});
		const sshd = `cd ${root}; mkdir -p run/sshd root/.ssh; echo '${publicKey}' >root/.ssh/authorized_keys; ssh-keygen -qt ed25519 -N '' -f root/host`;
		const own = device.kind === 'server' ? serverScript(network, device) : '';
		await on(device.id, inNodes ? sshd : [sshd, lldpd(device), own].join('\n'));
	};
	const settled = ({id, ports}: Device): Promise<string> => {
		const cables = ports.filter(({cable}) => cable !== null).length;
		const heard = `until [ $(lldpctl -f keyvalue | grep -c chassis.name) -ge ${cables} ]; do sleep 0.3; done`;
		return on(id, `timeout 60 sh -c '${heard}'; chronyc waitsync 100 0 0 0.5`);
	};
	try {
		await engine.up();
		const servers = network.devices.filter(({kind}) => kind === 'server');
		await Promise.all((inNodes ? servers : network.devices).map(equip));
		if (!inNodes) await Promise.all(servers.map(settled));
	} catch (error) {
		await engine.down();
		throw error;
	}
	return {engine, config, on, [Symbol.asyncDispose]: () => engine.down()};
}
