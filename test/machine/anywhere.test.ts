/** A real lab runs wherever Docker's API answers, and where it cannot, the cause is named. */
import {readFileSync} from 'node:fs';
import {readFile, writeFile} from 'node:fs/promises';
import {dirname, join, relative} from 'node:path';
import test, {type ExecutionContext} from 'ava';
import {parse} from 'yaml';
import {connectDocker} from '../../src/engines/docker/client.ts';
import {helperName} from '../../src/engines/docker/containers.ts';
import {createDockerEngine} from '../../src/engines/docker/engine.ts';
import {nodeImageTag} from '../../src/engines/docker/image.ts';
import {resultSchema} from '../../src/judge/scoring/result.schema.ts';
import {MAIN, ringproof, type Ran} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';
import {lan} from '../_support/lab-networks.ts';
import {dockerRelay} from './_support/docker-relay.ts';
import {
	asGroupMember,
	withOnlyTheSocket,
	withRemoteDocker,
	withRootlessDocker,
} from './_support/places.ts';

const DESIGN = `schemaVersion: 1
name: anywhere
title: Three nodes on one switch
servers:
  node1..3: {interfaces: {eth0: {address: 10.4.0.$n/24}}}
switches:
  sw: {}
cables:
  lan1..3: {ends: [node$n.eth0, sw], oneWayDelay: 0.1ms, rate: 1Gbit}
stack:
  preset: proxmox-ve-8
  corosync: {links: [{over: eth0}]}
`;

const SCENARIO = `schemaVersion: 1
name: crash
title: A node loses power and boots again
purpose: The others keep quorum.
steps:
  - {fault: node-kill, target: 'node:node3'}
  - expect: {quorate: others}
`;

const PROVE =
	'ringproof prove design.yaml --scenario crash.yaml --engine docker --quiet --out runs';
const INCONCLUSIVE = 2;
const UNAVAILABLE = 69;

async function writeInputs(folder: string): Promise<void> {
	await writeFile(join(folder, 'design.yaml'), DESIGN);
	await writeFile(join(folder, 'crash.yaml'), SCENARIO);
}

type Event = {kind: string; atMs: number; members?: unknown[]};

/** The real daemons saw the crash, and at a time within the run. On a starved machine the test may be unable to tell more. */
async function assertMeasured(t: ExecutionContext, {exitCode, stdout, stderr}: Ran, run: string) {
	t.true(exitCode === 0 || exitCode === INCONCLUSIVE, `${stdout}${stderr}`);
	const result = resultSchema.parse(JSON.parse(await readFile(join(run, 'result.json'), 'utf8')));
	t.is(result.engine.evidence, 'measured');
	const lines = (await readFile(join(run, 'history/01.ndjson'), 'utf8')).trim().split('\n');
	const events = lines.map(line => JSON.parse(line) as Event);
	const crashMs = events.find(({kind}) => kind === 'fault')?.atMs ?? Number.NaN;
	const noticed = events.filter(
		({kind, members, atMs}) => kind === 'membership' && members?.length === 2 && atMs > crashMs,
	);
	t.true(noticed.length >= 2, 'both other nodes formed a membership after the crash');
	t.true(noticed.every(({atMs}) => atMs < result.durationMs));
	return result;
}

test('GitHub’s action runs a live lab as a member of the docker group', async t => {
	const runner = await asGroupMember(t);
	await writeInputs(runner.home);
	const tool = relative('.', join(dirname(MAIN), '../../..'));
	const inputs = {
		DESIGNS: 'design.yaml',
		SCENARIOS: 'crash.yaml',
		ENGINE: 'auto',
		SEED: '1',
		BASELINE: '',
		STRICT: '',
	};
	const ran = await runner.run(
		`export TOOL=$CHECKOUT/${tool}; $CHECKOUT/.ci/action/image.sh; $CHECKOUT/.ci/action/prove.sh`,
		{
			...inputs,
			RUNNER_TEMP: runner.home,
			GITHUB_OUTPUT: 'output',
			GITHUB_STEP_SUMMARY: 'summary.md',
		},
	);
	t.regex(ran.stdout, /^Live labs can run here\.$/m, ran.stderr);
	const outputs = await readFile(join(runner.home, 'output'), 'utf8');
	t.regex(outputs, /^built=true$/m);
	await assertMeasured(t, ran, /^run=(.*)$/m.exec(outputs)?.[1] ?? '');
});

test('GitLab’s job runs a live lab in a container that has only the Docker daemon’s socket', async t => {
	const container = await withOnlyTheSocket(t);
	await writeInputs(container.home);
	const {ringproof: job} = parse(readFileSync('.ci/gitlab.yml', 'utf8')) as {
		ringproof: {script: string[]; variables: Record<string, string>};
	};
	// The package is installed already, and this container has no network.
	const ran = await container.run(['npm() { :; }', ...job.script].join('\n'), {
		...job.variables,
		RINGPROOF_PACKAGE: 'ringproof.tgz',
		RINGPROOF_DESIGN: 'design.yaml',
		RINGPROOF_ENGINE: 'docker',
		RINGPROOF_SCENARIO: 'crash.yaml',
	});
	t.regex(ran.stdout, /^Live labs can run here\.$/m, ran.stderr);
	await assertMeasured(t, ran, join(container.home, 'runs/latest'));
});

/** Namespaces share the kernel's wall clock, so the caller's is set wrong instead. */
const AN_HOUR_BEHIND = `--import=data:text/javascript,${encodeURIComponent('const {now} = Date; Date.now = () => now() - 3_600_000;')}`;

test('a remote Docker daemon with another clock runs a lab, and is itself asked whether it can and may', async t => {
	const laptop = await withRemoteDocker(t, await nodeImageTag());
	await writeInputs(laptop.home);
	const run = join(laptop.home, 'runs/latest');
	await assertMeasured(
		t,
		await laptop.run(`${PROVE} --pcap lan1`, {NODE_OPTIONS: AN_HOUR_BEHIND}),
		run,
	);
	const pcapHeaderBytes = 24;
	t.true((await readFile(join(run, 'captures/lan1.pcap'))).length > pcapHeaderBytes);

	await laptop.onDockerHost(
		'ip link add vmbr0 type bridge; ip tuntap add tap100i0 mode tap; ip link set tap100i0 master vmbr0',
	);
	const [setup, prove] = [await laptop.run('ringproof setup'), await laptop.run(PROVE)];
	t.deepEqual([setup.exitCode, prove.exitCode], [UNAVAILABLE, UNAVAILABLE]);
	t.regex(setup.stdout, /✕ hypervisor .*guests on vmbr0/);
	t.regex(prove.stderr, /guests on vmbr0/);
	const allowed = await laptop.run('ringproof setup --on-hypervisor');
	t.is(allowed.exitCode, 0, allowed.stdout + allowed.stderr);

	await laptop.onDockerHost('mount -t tmpfs none /dev/net');
	const doctor = await laptop.run('ringproof doctor');
	t.is(doctor.exitCode, UNAVAILABLE);
	t.regex(doctor.stdout, /✕ TAP devices .*no \/dev\/net\/tun\.\n.*modprobe tun/);
	t.is((await laptop.run('docker ps --all --quiet')).stdout, '');
});

test('a proof of an ordinary user builds its image on rootless Docker, and says that it has no real-time priority', async t => {
	const user = await withRootlessDocker(t);
	await writeInputs(user.home);
	const {engine} = await assertMeasured(t, await user.run(PROVE), join(user.home, 'runs/latest'));
	t.regex(engine.notes.join('\n'), /without real-time priority/);
	t.regex((await user.run('ringproof doctor')).stdout, /^! real time +refused/m);
});

test('where the Docker daemon refuses a lab’s containers, `doctor` says why and `auto` simulates', async t => {
	const {host} = await dockerRelay(t, /^POST \S*\/containers\/create\S*[?&]name=[^&\s]*-node1/);
	const options = {cwd: await ownFolder(t), env: {DOCKER_HOST: host}};
	await writeInputs(options.cwd);
	const doctor = await ringproof(['doctor'], options);
	t.is(doctor.exitCode, UNAVAILABLE);
	t.regex(doctor.stdout, /✕ trial lab .*denied by policy/);
	const auto = await ringproof(
		['prove', 'design.yaml', '--scenario', 'crash.yaml', '--json'],
		options,
	);
	t.is(auto.exitCode, 0, auto.stderr);
	const {engine} = resultSchema.parse(JSON.parse(auto.stdout));
	t.is(engine.evidence, 'simulated');
	t.regex(
		engine.notes.join('\n'),
		/Simulated, because the live lab did not start: .*denied by policy/,
	);
});

test('a lab’s panel has no address and no file outside its container', async t => {
	await using engine = createDockerEngine({network: lan(1), seed: 1, onProgress: () => undefined});
	await engine.up();
	const {Mounts: mounts, State: state} = await connectDocker()
		.getContainer(helperName(engine.run, 'panel'))
		.inspect();
	t.deepEqual(mounts, []);
	const table = async (name: string) =>
		(await readFile(`/proc/${state.Pid}/net/${name}`, 'utf8')).trim().split('\n').slice(1);
	t.deepEqual([await table('tcp'), await table('udp')], [[], []]);
	const user = await asGroupMember(t);
	t.regex(
		(await user.run(`stat /proc/${state.Pid}/root/run/panel.sock`)).stderr,
		/Permission denied/,
	);
});
