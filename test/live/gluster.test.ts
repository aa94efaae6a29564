/** A real replica 2: both sides write while they are parted, and the copies contradict each other afterwards. */
import {readFileSync} from 'node:fs';
import test, {type ExecutionContext} from 'ava';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {plan} from '../../src/app/plan/plan.ts';
import {cableId, deviceId} from '../../src/core/ids.ts';
import {createDockerEngine, type DockerEngine} from '../../src/engines/docker/engine.ts';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import {followWorkload, isWorkloadHealthy} from '../../src/engines/interface/workload-state.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {glusterDesign, workloadDesign} from '../_support/workload-designs.ts';
import {onDevice} from './_support/on-device.ts';

/** Far beyond the ping-timeout of 2 s and the 3 s between two tries to connect. */
const WAIT_MS_MAX = 90_000;

/** Waits until every client writes to all bricks. A failure shows what each client reported, and the last lines of each log. */
async function awaitWhole(t: ExecutionContext, engine: DockerEngine, network: Network) {
	const workload = followWorkload();
	const holds = (history: readonly HistoryEvent[]): boolean =>
		isWorkloadHealthy(network, workload.read(history));
	const outcome = await engine.waitFor({title: 'whole', holds}, WAIT_MS_MAX);
	const reports = engine.history().filter(({kind}) => kind === 'storage');
	const lastLines = engine
		.records()
		.flatMap(({device, log}) => log.slice(-10).map(({text}) => `${device}: ${text}`));
	t.is(outcome, 'met', [...reports.map(event => JSON.stringify(event)), ...lastLines].join('\n'));
}

test.serial('two bricks without quorum: both sides write, and then nobody can read', async t => {
	const network = loadNetwork(glusterDesign(false), 'gluster.yaml');
	await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	const says = async (a: string, b: string): Promise<boolean> => {
		const workload = followWorkload();
		const holds = (history: readonly HistoryEvent[]): boolean => {
			const views = workload.read(history).stores.get('gluster:vms');
			const told = ['a', 'b'].map(name => {
				const view = views?.get(deviceId(name));
				return `${view?.state ?? ''} ${view?.members.join('') ?? ''}`;
			});
			return told[0] === a && told[1] === b;
		};
		return (await engine.waitFor({title: `${a}, ${b}`, holds}, WAIT_MS_MAX)) === 'met';
	};
	await engine.up();
	t.true(await says('available ab', 'available ab'));
	await engine.apply('cut', [
		{kind: 'cut', cable: cableId('c-a'), direction: 'both', mode: 'silent'},
	]);
	t.true(await says('available a', 'available b'));
	await engine.heal('cut');
	const split = (history: readonly HistoryEvent[]): boolean =>
		history.some(event => event.kind === 'storage' && event.state === 'split-brain');
	t.is(await engine.waitFor({title: 'split brain', holds: split}, WAIT_MS_MAX), 'met');
	t.true(await says('available ab', 'available ab'));
});

test.serial('a client that falls silent holds up no other node’s writes', async t => {
	const design = workloadDesign({
		servers: ['a', 'b', 'c', 'd'],
		stack: ['gluster: {over: eth0, volumes: {vms: {bricks: [a, b, c], clients: [a, b, c, d]}}}'],
	});
	const network = loadNetwork(design, 'gluster.yaml');
	await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	await engine.up();
	await awaitWhole(t, engine, network);
	const before = engine.history().length;

	// A client keeps its lock on a file for a second after a write, unless another one asks for it.
	const keepsLock = 'while :; do echo d; done >>/mnt/vms/ringproof-0';
	await onDevice({engine}, 'd', 'sh', '-c', `setsid sh -c '${keepsLock}' >/dev/null 2>&1 &`);
	await engine.waitFor({title: 'the lock', holds: () => false}, 1000);
	await engine.apply('cut', [
		{kind: 'cut', cable: cableId('c-d'), direction: 'both', mode: 'silent'},
	]);
	await engine.waitFor({title: 'some writes', holds: () => false}, 10_000);
	const blocked = engine
		.history()
		.slice(before)
		.flatMap(event => (event.kind === 'storage' && event.state === 'blocked' ? event.node : []));
	t.deepEqual([...new Set(blocked)], ['d']);
});

test.serial('writes fail without a quorum of bricks, and not in a reboot', async t => {
	const design = glusterDesign(true).replace('ping-timeout: 2', 'ping-timeout: 10');
	const network = loadNetwork(design, 'gluster.yaml');
	await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	const failures = () =>
		engine
			.history()
			.filter(event => event.kind === 'storage')
			.filter(({state}) => state === 'failed');
	await engine.up();
	await awaitWhole(t, engine, network);
	await engine.apply('off', [{kind: 'device', device: deviceId('a'), action: 'stop'}]);
	await engine.heal('off');
	await awaitWhole(t, engine, network);
	t.deepEqual(failures(), []);

	const cutMs = engine.nowMs();
	await engine.apply('cut', [
		{kind: 'cut', cable: cableId('c-a'), direction: 'both', mode: 'silent'},
	]);
	await engine.waitFor({title: 'an error', holds: () => failures().length > 0}, WAIT_MS_MAX);
	t.log(`Writes failed ${(failures()[0]?.atMs ?? NaN) - cutMs} ms after the cut.`);
	t.deepEqual([...new Set(failures().map(({node}) => node))], ['a']);
	await engine.heal('cut');
	await awaitWhole(t, engine, network);
});

test.serial('a boot forgets the process ids from before a power loss', async t => {
	const network = loadNetwork(glusterDesign(true), 'gluster.yaml');
	await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	await engine.up();
	await awaitWhole(t, engine, network);
	// Ids repeat after a boot. The first process always runs, so glusterd would take it for its brick.
	await onDevice({engine}, 'a', 'sh', '-c', 'echo 1 >"$(ls /run/gluster/vols/vms/*.pid)"');
	await engine.apply('off', [{kind: 'device', device: deviceId('a'), action: 'kill'}]);
	await engine.heal('off');
	await awaitWhole(t, engine, network);
});

test.serial('a mount sends the kernel no notification, in which it could deadlock', async t => {
	const network = loadNetwork(glusterDesign(true), 'gluster.yaml');
	await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	await engine.up();
	await awaitWhole(t, engine, network);
	// Meanwhile both clients change the file that they share.
	await engine.pass(5000);
	const notifier = '"$(dirname "$(grep -l fusenoti /proc/*/task/*/comm)")"';
	t.regex(await onDevice({engine}, 'a', 'sh', '-c', `cat ${notifier}/io`), /^syscw: 0$/m);
});

test.serial('several volumes with an arbiter all come up', async t => {
	const file = 'topology/dedibox-gluster-arbiter.yaml';
	const network = loadNetwork(readFileSync(file, 'utf8'), file);
	await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	await engine.up();
	await awaitWhole(t, engine, network);
});

test.serial(
	'a plan ends the bricks of a node, so that no writer waits for the ping-timeout',
	async t => {
		// With the default of 42 s, a writer that had to wait would be blocked.
		const design = glusterDesign(true).replace('network.ping-timeout: 2', '');
		const network = loadNetwork(design, 'gluster.yaml');
		const {steps} = await plan(design, {stop: 'a', simulate: false});
		const [line = ''] = steps.find(({title}) => title === 'Shut down a')?.commands[0]?.lines ?? [];
		await using engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
		await engine.up();
		await awaitWhole(t, engine, network);
		const before = engine.history().length;

		// A container has no systemd. Its network goes silent, as it does before systemd ends what is left.
		const poweredOff = await onDevice(
			{engine},
			'a',
			'sh',
			'-c',
			`systemctl() { echo $1; }; ${line}`,
		);
		t.is(poweredOff.trim(), 'poweroff');
		// systemd unmounts the volume first.
		await engine.apply('unmounted', [
			{kind: 'daemon', device: deviceId('a'), daemon: 'gluster:vms', action: 'kill'},
		]);
		await engine.apply('off', [
			{kind: 'cut', cable: cableId('c-a'), direction: 'both', mode: 'silent'},
		]);
		await engine.waitFor({title: 'some writes', holds: () => false}, 5000);
		const seen = engine
			.history()
			.slice(before)
			.flatMap(event =>
				event.kind === 'storage' && event.node === 'b'
					? `${event.state} ${event.members.join('')}`
					: [],
			);
		t.deepEqual(seen, ['available bc']);
	},
);
