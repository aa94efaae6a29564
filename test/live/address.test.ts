/** keepalived and ucarp on two servers: who holds the address when they cannot hear each other, when one is gone, and when a signal fails. */
import anyTest, {type TestFn} from 'ava';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {deviceId} from '../../src/core/ids.ts';
import {createDockerEngine, type DockerEngine} from '../../src/engines/docker/engine.ts';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import {followWorkload} from '../../src/engines/interface/workload-state.ts';
import {workloadDesign} from '../_support/workload-designs.ts';
import {onDevice} from './_support/on-device.ts';

const test = anyTest as TestFn<{engine: DockerEngine}>;

const DESIGN = workloadDesign({
	servers: ['a', 'b'],
	rest: [
		'addresses:',
		'  vrrp: {kind: keepalived, address: 10.0.0.100/24, over: eth0, holders: {a: {priority: 150}, b: {}}}',
		'  carp: {kind: ucarp, address: 10.0.0.101/24, over: eth0, holders: {b: {advskew: 100}, a: {}}}',
	],
});

/** Far beyond the four seconds that either protocol takes, so that a busy machine fails no test. */
const WAIT_MS_MAX = 40_000;

test.before(async t => {
	const network = loadNetwork(DESIGN, 'address.yaml');
	const engine = createDockerEngine({network, seed: 1, onProgress: () => undefined});
	t.context = {engine};
	await engine.up();
});

test.after.always(async t => {
	await (t.context as Partial<{engine: DockerEngine}>).engine?.down();
});

/** Waits until each address is held by exactly these nodes. Otherwise it throws, with the history. */
async function heldBy(
	{engine}: {engine: DockerEngine},
	vrrp: string,
	carp = vrrp,
): Promise<boolean> {
	const workload = followWorkload();
	const holds = {
		title: `${vrrp} and ${carp} hold the addresses`,
		holds: (history: readonly HistoryEvent[]) => {
			const {holders} = workload.read(history);
			const names = (of: string): string => [...(holders.get(of) ?? [])].sort().join(' ');
			return names('address:vrrp') === vrrp && names('address:carp') === carp;
		},
	};
	if ((await engine.waitFor(holds, WAIT_MS_MAX)) !== 'met') {
		const events = engine.history().map(event => JSON.stringify(event));
		throw new Error(`Timed out waiting until ${holds.title}:\n${events.join('\n')}`);
	}
	return true;
}

test.serial(
	'the better server starts first, so that a slow start does not cost it the address',
	t => {
		const started = t.context.engine
			.history()
			.flatMap(event =>
				event.kind === 'daemon' && event.daemon === 'address:carp' ? event.node : [],
			);
		t.deepEqual(started, ['a', 'b']);
	},
);

test.serial(
	'the better server holds the address, and the other one after a power loss',
	async t => {
		const {engine} = t.context;
		t.true(await heldBy(t.context, 'a'));
		// The number that keepalived leaves behind belongs to a living process after the boot: the first one, for certain.
		await onDevice(t.context, 'a', 'sh', '-c', 'echo 1 >/run/ringproof-address-vrrp.pid.parent');
		await engine.apply('dark', [{kind: 'device', device: deviceId('a'), action: 'kill'}]);
		t.true(await heldBy(t.context, 'b'));
		await engine.heal('dark');
		// VRRP takes the address back from a server of lower priority, UCarp only where it was told to (--preempt).
		t.true(await heldBy(t.context, 'a', 'b'));
	},
);

test.serial('both hold it while no multicast passes', async t => {
	const {engine} = t.context;
	await engine.apply('block', [{kind: 'block-multicast', device: deviceId('sw')}]);
	t.true(await heldBy(t.context, 'a b'));
	await engine.heal('block');
	t.true(await heldBy(t.context, 'a'));
});

test.serial('a daemon that is killed leaves its address to the kernel', async t => {
	const {engine} = t.context;
	const daemons = ['address:vrrp', 'address:carp'] as const;
	await engine.apply(
		'crash',
		daemons.map(daemon => ({kind: 'daemon', device: deviceId('a'), daemon, action: 'kill'})),
	);
	t.true(await heldBy(t.context, 'a b'));
	await engine.heal('crash');
	t.true(await heldBy(t.context, 'a', 'b'));
});

test.serial(
	'both hold it while firewall rules partition them, which libpcap would get past',
	async t => {
		const {engine} = t.context;
		const servers = [deviceId('a'), deviceId('b')] as const;
		await engine.apply('rules', [
			{kind: 'drop', servers: [...servers], addresses: ['10.0.0.1', '10.0.0.2']},
		]);
		t.true(await heldBy(t.context, 'a b'));
		await engine.heal('rules');
		t.true(await heldBy(t.context, 'a'));
		await engine.apply('route', [{kind: 'part', servers: [...servers]}]);
		t.true(await heldBy(t.context, 'a b'));
		// A server that is off when the fault ends must not remember it.
		await engine.apply('dark', [{kind: 'device', device: deviceId('b'), action: 'kill'}]);
		await engine.heal('route');
		await engine.heal('dark');
		t.is(await onDevice(t.context, 'b', 'ls', '/dev/shm'), '');
	},
);

test.serial(
	'a signal that the kernel refuses is an error, and no fault in the history',
	async t => {
		const {engine} = t.context;
		// The lab sends its signals with `sh`, which now runs as a user who may not signal the daemons.
		const asNobody = '#!/bin/sh\nexec setpriv --reuid 65534 /bin/sh "$@"\n';
		const install =
			'chmod a+r /run/*.pid; printf %s "$0" >/usr/local/bin/sh; chmod +x /usr/local/bin/sh';
		await onDevice(t.context, 'a', 'sh', '-c', install, asNobody);
		const before = engine.history().length;
		for (const [daemon, action] of [
			['address:carp', 'freeze'],
			['address:vrrp', 'kill'],
		] as const) {
			const fault = engine.apply(action, [{kind: 'daemon', device: deviceId('a'), daemon, action}]);
			await t.throwsAsync(fault, {message: /could not send SIG(STOP|KILL) to address:/});
		}
		t.deepEqual(
			engine
				.history()
				.slice(before)
				.filter(event => event.kind === 'daemon' && event.node === 'a'),
			[],
		);
	},
);
