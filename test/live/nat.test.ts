/** What passes a home's NAT with the real daemons. The forecast and the simulator have the same cases. */
import test from 'ava';
import {deviceId} from '../../src/core/ids.ts';
import {behindNat, mesh} from '../_support/behind-nat.ts';
import {networkOf} from '../_support/networks.ts';
import {SHARED_GATEWAY} from '../_support/shared-gateway.ts';
import {openLab} from './_support/lab.ts';
import {onDevice, pings} from './_support/on-device.ts';

const KEPT_OPEN = `${mesh('wireguard')}, persistentKeepalive: 25s`;

for (const [tunnel, place] of [
	[null, 'rented'],
	[mesh('wireguard'), 'rented'],
	['kind: openvpn, server: vote, clients: [pve1, pve2]', 'rented'],
	[KEPT_OPEN, 'home of rented nodes'],
] as const) {
	test.serial(`QDevice: ${place}, ${tunnel ?? 'no tunnel'}: it votes through NAT`, async t => {
		await using lab = await openLab(networkOf(behindNat(tunnel, place)));
		await lab.isWhole();
		await lab.engine.apply('crash', [{kind: 'device', device: deviceId('pve2'), action: 'kill'}]);
		t.true(await lab.isOneMembership(['pve1'], true));
	});
}

test.serial('a router translates again after its boot, and lets nothing in', async t => {
	await using lab = await openLab(networkOf(behindNat(null, 'rented')));
	await lab.engine.apply('dark', [{kind: 'device', device: deviceId('router1'), action: 'kill'}]);
	await lab.engine.heal('dark');
	t.true(await pings(lab, 'pve1', '203.0.113.20'));
	t.false(await pings(lab, 'vote', '192.168.1.11'));
});

test.serial('WireGuard without a keepalive opens only when the end behind NAT sends', async t => {
	const network = networkOf(behindNat(KEPT_OPEN, 'home of rented nodes'));
	// The lab translates only what the model lets pass, so the keepalive is taken from the daemons alone.
	const overlays = network.overlays.map(overlay => ({
		...overlay,
		options: {...overlay.options, persistentKeepaliveMs: null},
	}));
	// With the QDevice, the lab's check of its paths would rightly find that this tunnel is silent.
	const cluster = network.cluster && {...network.cluster, qdevice: null};
	await using lab = await openLab({...network, overlays, cluster});
	t.false(await pings(lab, 'pve1', '100.64.0.3'));
	t.true(await pings(lab, 'vote', '100.64.0.1'));
	t.true(await pings(lab, 'pve1', '100.64.0.3'));
});

test.serial(
	'the QDevice votes through the second firewall once the first site is lost',
	async t => {
		await using lab = await openLab(networkOf(SHARED_GATEWAY));
		await lab.isWhole();
		await onDevice(
			lab,
			'n2',
			'timeout',
			'120',
			'sh',
			'-c',
			'until corosync-quorumtool -s | grep -q "Total votes: *3"; do sleep 1; done',
		);
		await lab.engine.apply(
			'site',
			['fw1', 'n1'].map(name => ({kind: 'device', device: deviceId(name), action: 'kill'})),
		);
		t.true(await lab.isOneMembership(['n2'], true));
	},
);
