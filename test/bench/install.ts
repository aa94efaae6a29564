/**
 * The first minutes with the last commit, beside an old revision. The machine must be idle, because all its processor time is counted.
 *
 *   npm run bench install                   `npm start -- --quick` in a fresh clone, and an installation from git
 *   npm run bench install -- --only start   or `git`
 *   npm run bench install -- --old v0.9.0   another revision, or `none`
 *
 * Each start gets an empty cache of npm and a Docker daemon without images, for which it needs root and `dockerd`. Installing Docker is not timed.
 */
import {execFileSync, spawn, spawnSync} from 'node:child_process';
import {once} from 'node:events';
import {mkdirSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {cpus} from 'node:os';
import {join, resolve} from 'node:path';
import {setTimeout as sleep} from 'node:timers/promises';
import {parseArgs} from 'node:util';
import {LAST_RELEASE} from '../released/_support/releases.ts';

const {values: options} = parseArgs({
	options: {old: {type: 'string', default: LAST_RELEASE}, only: {type: 'string'}},
});

type Times = {readonly wallS: number; readonly cpuS: number};

const DAEMON_WAIT_S = 60;

const revisions = ['HEAD', ...(options.old === 'none' ? [] : [options.old])];
const parts = Object.entries({start: firstStart, git: installFromGit});
for (const [name, measure] of parts.filter(([part]) => (options.only ?? part) === part)) {
	const times: Times[] = [];
	for (const revision of revisions) {
		// /tmp is often kept in memory.
		const folder = mkdtempSync('/var/tmp/ringproof-install-');
		try {
			const commit = execFileSync('git', ['rev-parse', revision], {encoding: 'utf8'}).trim();
			const {wallS, cpuS} = await measure(commit, folder);
			times.push({wallS, cpuS});
			print(`${name}, ${revision}: ${wallS.toFixed(0)} s, processor ${cpuS.toFixed(0)} s`);
		} finally {
			rmSync(folder, {recursive: true, force: true});
		}
	}
	const [now, old] = times;
	if (now !== undefined && old !== undefined) {
		const ratio = (key: keyof Times): string => (now[key] / old[key]).toFixed(2);
		print(`${name}, ratio: ${ratio('wallS')}, processor ${ratio('cpuS')}`);
	}
}

async function firstStart(commit: string, folder: string): Promise<Times> {
	const clone = join(folder, 'clone');
	execFileSync('git', ['clone', '--quiet', '--no-checkout', resolve('.'), clone]);
	execFileSync('git', ['checkout', '--quiet', '--detach', commit], {cwd: clone});
	const host = `unix://${join(folder, 'docker.sock')}`;
	const env = {...process.env, DOCKER_HOST: host, npm_config_cache: join(folder, 'npm')};
	const places = ['data-root', 'exec-root', 'pidfile'].map(key => `--${key}=${join(folder, key)}`);
	// In a network namespace of its own, the daemon leaves the machine's docker0 and firewall alone.
	const command = ['--net', '--mount', 'dockerd', `--host=${host}`, ...places];
	const daemon = spawn('unshare', command, {stdio: 'ignore'});
	const ended = once(daemon, 'exit');
	try {
		for (let waitedS = 0; spawnSync('docker', ['version'], {env}).status !== 0; waitedS++) {
			if (waitedS === DAEMON_WAIT_S) throw new Error('The new Docker daemon does not answer.');
			await sleep(1000);
		}
		return timeNpm(['start', '--', '--quick', '--no-install'], clone, env);
	} finally {
		daemon.kill();
		await ended;
	}
}

function installFromGit(commit: string, folder: string): Times {
	const project = join(folder, 'project');
	mkdirSync(project);
	writeFileSync(join(project, 'package.json'), '{}');
	const address = `git+file://${resolve('.')}#${commit}`;
	const install = ['install', '--prefer-offline', '--no-audit', '--allow-git=root', address];
	return timeNpm(install, project, process.env);
}

/** What npm prints goes to standard error. */
function timeNpm(args: readonly string[], cwd: string, env: NodeJS.ProcessEnv): Times {
	const [startMs, busyBeforeMs] = [performance.now(), busyMs()];
	execFileSync('npm', args, {cwd, env, stdio: ['ignore', process.stderr, process.stderr]});
	return {wallS: (performance.now() - startMs) / 1000, cpuS: (busyMs() - busyBeforeMs) / 1000};
}

/** Daemons and esbuild's service are nobody's awaited children, so only the machine's own count includes them. */
function busyMs(): number {
	return cpus().reduce((sum, {times}) => sum + times.user + times.nice + times.sys + times.irq, 0);
}

function print(line: string): void {
	process.stdout.write(`${line}\n`);
}
