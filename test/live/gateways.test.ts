/** Firewalls that route between two sites' subnets. The contract suite breaks them with WireGuard between; here is the rest. */
import test from 'ava';
import {deviceId} from '../../src/core/ids.ts';
import {networkOf} from '../_support/networks.ts';
import {
	BACK_BY_ANOTHER_TUNNEL,
	OTHER_TUNNELS,
	siteToSite,
	type Change,
} from '../_support/site-to-site.ts';
import {openLab, type Lab} from './_support/lab.ts';
import {onDevice, pings} from './_support/on-device.ts';

test.serial('WireGuard drops what comes from a site that is routed to another peer', async t => {
	await using lab = await openLab(networkOf(siteToSite(...BACK_BY_ANOTHER_TUNNEL)));
	t.true(await pings(lab, 'firewall1', '10.99.0.2'));
	t.true(await pings(lab, 'firewall2', '10.98.0.1'));
	t.false(await pings(lab, 'node1', '10.2.0.13'));
});

/** One lab for all kinds: a further address of node1 lies behind each tunnel. */
const KINDS = Object.entries(OTHER_TUNNELS).map(([kind, keys], index) => ({
	kind,
	keys,
	net: 90 + index,
}));

test.serial('every kind of tunnel brings its routes along, also after a boot', async t => {
	const changes = KINDS.flatMap(({keys, net}): readonly Change[] => [
		[
			'overlays:',
			`overlays:\n  t${net}: {${keys}, port: 50${net}, subnet: 10.${net}.0.0/24, addresses: {firewall1: 10.${net}.0.1, firewall2: 10.${net}.0.2}}`,
		],
		['10.1.0.0/24: 10.99.0.1', `10.1.0.0/24: 10.99.0.1, 10.1.0.${net}/32: 10.${net}.0.1`],
	]);
	const more = KINDS.map(({net}) => `10.1.0.${net}/24`).join(', ');
	await using lab = await openLab(
		networkOf(siteToSite(...changes, ['10.1.0.11/24', `10.1.0.11/24, moreAddresses: [${more}]`])),
	);
	const routes = async (): Promise<string> => onDevice(lab, 'firewall2', 'ip', 'route');
	const before = await routes();
	for (const {kind, net} of KINDS) {
		t.true(before.includes(`10.1.0.${net} via 10.${net}.0.1`), before);
		t.true(await comesTrue(lab, async () => pings(lab, 'node3', `10.1.0.${net}`)), kind);
	}
	await lab.engine.apply('dark', [{kind: 'device', device: deviceId('firewall2'), action: 'kill'}]);
	await lab.engine.heal('dark');
	t.true(await comesTrue(lab, async () => (await routes()) === before));
});

/** Daemons make their interfaces, and agree on keys, a moment after they have started. */
async function comesTrue({engine}: Lab, holds: () => Promise<boolean>): Promise<boolean> {
	for (let tries = 0; tries < 30; tries += 1) {
		if (await holds()) return true;
		await engine.pass(1000);
	}
	return false;
}
