/** WireGuard, by the kernel or by wireguard-go in its place: what the tunnel carries, and how it comes back. */
import {readFile} from 'node:fs/promises';
import test from 'ava';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {deviceId} from '../../src/core/ids.ts';
import {openLab} from './_support/lab.ts';
import {onDevice} from './_support/on-device.ts';

const DESIGN = 'test/fixtures/designs/wireguard-three-node.yaml';

test.serial(
	'three nodes form over WireGuard, and a node that restarts is back at once',
	async t => {
		const network = loadNetwork(await readFile(DESIGN, 'utf8'), DESIGN);
		await using lab = await openLab(network);
		const {engine} = lab;
		t.true(await lab.isWhole());
		t.regex((await engine.versions())['wireguard'] ?? '', /^wireguard-go|^the kernel’s$/);
		const mtu = await engine.probe({kind: 'mtu', path: 'ring:0'});
		t.deepEqual(
			mtu.kind === 'mtu' && [...new Set(mtu.pairs.map(({mtuBytes}) => mtuBytes))],
			[1420],
		);
		await engine.apply('death', [{kind: 'device', device: deviceId('node3'), action: 'kill'}]);
		t.true(await lab.isOneMembership(['node1', 'node2'], true));
		await engine.heal('death');
		t.true(await lab.isWhole());
		const peers = (await onDevice(lab, 'node3', 'wg', 'show', 'wg0', 'latest-handshakes')).trim();
		t.true(
			peers.split('\n').every(line => !line.endsWith('\t0')),
			peers,
		);
	},
);

test.serial(
	'the handshakes do not cross on long lines, where nodes start within one delay',
	async t => {
		const design = await readFile(DESIGN, 'utf8');
		const distant = design.replace('preset: routed', 'preset: routed, oneWayDelay: 100ms');
		await using lab = await openLab(loadNetwork(distant, DESIGN));
		// Crossed handshakes leave no session until their retry, and corosync takes less time than that to start.
		for (const node of ['node1', 'node2']) {
			const peers = await onDevice(lab, node, 'wg', 'show', 'wg0', 'latest-handshakes');
			t.regex(peers, /^(\S+\t[1-9]\d*\n){2}$/);
		}
	},
);

test.serial('a tunnel that is taken down or blocked cuts its node off, and comes back', async t => {
	await using lab = await openLab(loadNetwork(await readFile(DESIGN, 'utf8'), DESIGN));
	const device = deviceId('node3');
	const outgoing = {
		protocol: 'udp',
		portNumber: 51_800,
		lastPortNumber: 51_899,
		isOutgoing: true,
	} as const;
	const effects = [
		{kind: 'daemon', device, daemon: 'overlay:vpn', action: 'stop'},
		{kind: 'block-port', device, mode: 'drop', ...outgoing},
	] as const;
	t.true(await lab.isWhole());
	for (const effect of effects) {
		await lab.engine.apply(effect.kind, [effect]);
		t.true(await lab.isOneMembership(['node1', 'node2'], true), effect.kind);
		await lab.engine.heal(effect.kind);
		t.true(await lab.isWhole(), effect.kind);
	}
});
