/** Places from which a user may run Ringproof, and Docker daemons other than the machine's own. All are made of namespaces, and go with the test. */
import {spawn, type ChildProcess} from 'node:child_process';
import {once} from 'node:events';
import {statSync} from 'node:fs';
import {chmod, chown, mkdir, writeFile} from 'node:fs/promises';
import {join, relative, resolve} from 'node:path';
import {setTimeout} from 'node:timers/promises';
import type {ExecutionContext} from 'ava';
import {MAIN, type Ran} from '../../_support/cli.ts';
import {ownFolder} from '../../_support/folder.ts';

const NOBODY = 65_534;
const SOCKET = '/var/run/docker.sock';

export type Place = {
	/** The user's home and working directory. */
	readonly home: string;
	/** Runs a bash script there. `ringproof` is on its PATH, and `$CHECKOUT` is this checkout. */
	readonly run: (script: string, env?: Readonly<Record<string, string>>) => Promise<Ran>;
};

type Setting = {
	/** The command that enters the place's namespaces. */
	readonly enter?: readonly string[];
	/** Runs as root in the place's own mount namespace. */
	readonly prepare?: string;
	/** The groups of an ordinary user; not given: root. */
	readonly groups?: readonly number[];
	readonly env?: Readonly<Record<string, string>>;
};

/** The checkout and Node.js are mounted into the place, because an ordinary user may not be allowed where they lie. */
async function openPlace(
	folder: string,
	{enter = [], prepare = '', groups, env}: Setting,
): Promise<Place> {
	const [home, bin, checkout] = [
		join(folder, 'home'),
		join(folder, 'bin'),
		join(folder, 'checkout'),
	];
	await chmod(folder, 0o755);
	await Promise.all([home, bin, checkout].map(path => mkdir(path)));
	await chown(home, groups === undefined ? 0 : NOBODY, 0);
	const main = join(checkout, relative('.', MAIN));
	await writeFile(join(bin, 'node'), '');
	await writeFile(join(bin, 'ringproof'), `#!/bin/sh\nexec node ${main} "$@"\n`, {mode: 0o755});
	const asUser =
		groups === undefined
			? ''
			: `setpriv --reuid ${NOBODY} --regid ${NOBODY} --groups ${groups.join()}`;
	const start = `
		mount --bind -o ro "${resolve('.')}" ${checkout}
		mount --bind -o ro "${process.execPath}" ${bin}/node
		${prepare}
		cd ${home}
		exec ${asUser} bash -eo pipefail -c "$0"`;
	const own = {
		HOME: home,
		CHECKOUT: checkout,
		PATH: `${bin}:/usr/local/bin:/usr/sbin:/usr/bin`,
		...proxies(),
		...env,
	};
	return {
		home,
		run: (script, more) =>
			finish([...enter, 'unshare', '--mount', 'sh', '-ec', start, script], {...own, ...more}),
	};
}

const proxies = () =>
	Object.fromEntries(Object.entries(process.env).filter(([name]) => /_proxy$/i.test(name)));

async function finish(
	[command = '', ...words]: readonly string[],
	env: NodeJS.ProcessEnv = process.env,
): Promise<Ran> {
	const child = spawn(command, words, {env, stdio: ['ignore', 'pipe', 'pipe']});
	const said = {stdout: '', stderr: ''};
	child.stdout.setEncoding('utf8').on('data', (text: string) => (said.stdout += text));
	child.stderr.setEncoding('utf8').on('data', (text: string) => (said.stderr += text));
	const [code] = (await once(child, 'close')) as [number | null];
	return {exitCode: code ?? -1, ...said};
}

async function must(ran: Promise<Ran>): Promise<string> {
	const {exitCode, stdout, stderr} = await ran;
	if (exitCode !== 0) {
		throw new Error(`${stdout}${stderr}`);
	}
	return stdout;
}

/** An ordinary user in the group that may use the machine's Docker daemon, as on a hosted runner. */
export async function asGroupMember(t: ExecutionContext): Promise<Place> {
	return openPlace(await ownFolder(t), {groups: [statSync(SOCKET).gid]});
}

/** Root in a job's container: it has the Docker daemon's socket, and none of the Docker host's folders, devices, processes or network. */
export async function withOnlyTheSocket(t: ExecutionContext): Promise<Place> {
	const folder = await ownFolder(t);
	const prepare = `
		touch ${folder}/docker.sock
		mount --bind ${SOCKET} ${folder}/docker.sock
		for private in /run /dev/net /var/tmp; do mount -t tmpfs none $private; done
		mount --bind /dev/null "$(command -v docker)"`;
	return openPlace(folder, {
		enter: ['unshare', '--pid', '--net', '--fork', '--kill-child', '--mount-proc'],
		prepare,
		env: {DOCKER_HOST: `unix://${folder}/docker.sock`, TMPDIR: '/var/tmp'},
	});
}

type Host = {readonly pid: number; readonly enter: readonly string[]};

/** A machine of namespaces. Everything in it ends with its first process, which ends with its standard input. */
async function openHost(t: ExecutionContext, namespaces: readonly string[]): Promise<Host> {
	const flags = [...namespaces, '--pid', '--fork', '--kill-child', '--mount-proc'];
	const child = spawn('unshare', [...flags, 'bash', '-c', 'echo; read -r'], {
		stdio: ['pipe', 'pipe', 'inherit'],
	});
	t.teardown(() => close(child));
	await once(child.stdout, 'data');
	const pid = child.pid ?? 0;
	const inside = [`--pid=/proc/${pid}/ns/pid_for_children`, '--mount', ...namespaces];
	return {pid, enter: ['nsenter', `--target=${pid}`, ...inside]};
}

async function close(child: ChildProcess): Promise<void> {
	const ended = once(child, 'close');
	child.stdin?.end();
	await ended;
}

/** Labs use none of Docker's networking. */
const DAEMON_FLAGS = '--bridge=none --iptables=false --ip-forward=false --ip-masq=false';

async function awaitDaemon(place: Place, log: string): Promise<void> {
	for (let look = 0; look < 300; look += 1) {
		if ((await place.run('docker version')).exitCode === 0) {
			return;
		}
		await setTimeout(500);
	}
	throw new Error(
		`The Docker daemon does not answer:\n${await must(finish(['tail', '-n', '20', log]))}`,
	);
}

export type Remote = Place & {
	/** Runs a script as root on the Docker host. */
	readonly onDockerHost: (script: string) => Promise<string>;
};

/** A Docker daemon on another machine with a copy of this image. The user's machine has nothing but a cable to it. */
export async function withRemoteDocker(t: ExecutionContext, image: string): Promise<Remote> {
	const folder = await ownFolder(t);
	const [dockerHost, caller] = [await openHost(t, ['--net']), await openHost(t, ['--net'])];
	const on = ({enter}: Host, script: string) => must(finish([...enter, 'sh', '-ec', script]));
	const cable = [
		'eth0',
		'netns',
		String(dockerHost.pid),
		'type',
		'veth',
		'peer',
		'eth0',
		'netns',
		String(caller.pid),
	];
	await must(finish(['ip', 'link', 'add', ...cable]));
	await on(
		caller,
		'ip address add 192.0.2.2/24 dev eth0; ip link set eth0 up; mount -t tmpfs none /run; mount -t tmpfs none /dev/net',
	);
	await on(
		dockerHost,
		`ip address add 192.0.2.1/24 dev eth0; ip link set eth0 up; ip link set lo up
		mount -t tmpfs none /run
		echo '{}' >${folder}/daemon.json
		dockerd ${DAEMON_FLAGS} --config-file=${folder}/daemon.json --data-root=${folder}/data \\
			--host=tcp://192.0.2.1:2375 --tls=false --host=unix://${folder}/docker.sock >${folder}/log 2>&1 &`,
	);
	const place = await openPlace(folder, {
		enter: caller.enter,
		groups: [NOBODY],
		env: {DOCKER_HOST: 'tcp://192.0.2.1:2375', no_proxy: '*', NO_PROXY: '*'},
	});
	await awaitDaemon(place, `${folder}/log`);
	await must(
		finish([
			'bash',
			'-eo',
			'pipefail',
			'-c',
			`docker save ${image} | docker --host=unix://${folder}/docker.sock load`,
		]),
	);
	return {...place, onDockerHost: script => on(dockerHost, script)};
}

/**
 * Starts dockerd in the namespaces that `dockerd-rootless.sh` would give it. GitHub's runners have Docker without that script.
 * The links to the machine's own daemons have to go from the copy of /run.
 */
const ROOTLESS_DOCKERD = [
	'rootlesskit --state-dir=$XDG_RUNTIME_DIR/rootlesskit --copy-up=/etc --copy-up=/run --propagation=rslave',
	'--net=slirp4netns --disable-host-loopback --port-driver=builtin',
	`sh -ec 'rm -f /run/docker /run/containerd /run/xtables.lock; exec dockerd ${DAEMON_FLAGS}'`,
].join(' ');

/** An ordinary user with an empty rootless daemon. The machine is as a distribution sets it up: the user has subordinate ids and may open /dev/net/tun. */
export async function withRootlessDocker(t: ExecutionContext): Promise<Place> {
	const folder = await ownFolder(t);
	const host = await openHost(t, []);
	await writeFile(join(folder, 'ids'), 'nobody:1000000:65536\n');
	const prepare = `
		for file in /etc/subuid /etc/subgid; do mount --bind ${folder}/ids $file; done
		mount -t tmpfs -o mode=755 none /dev/net
		mknod -m 666 /dev/net/tun c 10 200`;
	const runtime = join(folder, 'home/run');
	const env = {XDG_RUNTIME_DIR: runtime, DOCKER_HOST: `unix://${runtime}/docker.sock`};
	const place = await openPlace(folder, {enter: host.enter, prepare, groups: [NOBODY], env});
	await must(place.run(`mkdir run; ${ROOTLESS_DOCKERD} >log 2>&1 &`));
	await awaitDaemon(place, join(place.home, 'log'));
	return place;
}
