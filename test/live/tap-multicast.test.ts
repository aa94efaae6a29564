/** Multicast that is blocked inside a tap, with the real tinc. */
import test from 'ava';
import {deviceId} from '../../src/core/ids.ts';
import {aim} from '../_support/aim.ts';
import {networkOf} from '../_support/networks.ts';
import {openLab} from './_support/lab.ts';

const network = networkOf(`schemaVersion: 1
name: tap
servers: {n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}}
switches: {sw: {}}
cables: {n1..3-a: {ends: [n$n.eth0, sw]}}
overlays:
  vpn:
    kind: tinc
    members: [n1, n2, n3]
    underlay: eth0
    mtu: 1400
    subnet: 10.9.0.0/24
    addresses: {n1: 10.9.0.1, n2: 10.9.0.2, n3: 10.9.0.3}
stack: {preset: proxmox-ve-8, corosync: {links: [{over: vpn}]}}`);

const EVERY_PAIR = ['n1>n2', 'n1>n3', 'n2>n1', 'n2>n3', 'n3>n1', 'n3>n2'];

test.serial(
	'a block at a node or at the overlay reaches the tap, and one beneath it does not',
	async t => {
		await using lab = await openLab(network);
		const {engine} = lab;
		const heard = async (): Promise<readonly string[]> => {
			const result = await engine.probe({kind: 'multicast', path: 'ring:0'});
			const pairs = result.kind === 'multicast' ? result.pairs : [];
			return pairs.flatMap(pair => (pair.heard ? `${pair.from}>${pair.to}` : [])).sort();
		};
		const block = (target: string) =>
			engine.apply('block', aim(network, 'multicast-block', {target}));
		t.true(await lab.isWhole());
		for (const [target, left] of [
			['overlay:vpn', []],
			['switch:sw', EVERY_PAIR],
			['node:n3', ['n1>n2', 'n2>n1']],
		] as const) {
			await block(target);
			t.deepEqual(await heard(), left, target);
			t.true(await lab.isWhole(), 'knet is unicast, which still passes');
			await engine.heal('block');
		}
		// A boot makes a new tap, which has to get the filter too.
		await block('node:n3');
		await engine.apply('off', [{kind: 'device', device: deviceId('n3'), action: 'kill'}]);
		t.true(await lab.isOneMembership(['n1', 'n2'], true));
		await engine.heal('off');
		t.true(await lab.isWhole());
		t.deepEqual(await heard(), ['n1>n2', 'n2>n1']);
		await engine.heal('block');
		t.deepEqual(await heard(), EVERY_PAIR);
	},
);
