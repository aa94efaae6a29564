import test from 'ava';

import {deviceId} from '../../../src/core/ids.ts';
import {ran} from '../../_support/history.ts';
import {outcome, withCluster} from '../../_support/judged.ts';
import {shippedNetwork} from '../../_support/networks.ts';
import {tells} from '../../_support/tells.ts';

const network = shippedNetwork('openvpn-two-node');
const [from, to] = [deviceId('serveur1'), deviceId('serveur2')];

const probed = (mtuBytes: number | null) =>
	ran('steady-state', story => {
		story.at(0).probe({kind: 'mtu', path: 'ring:0', pairs: [{from, to, mtuBytes}]});
	});

test('a path that carries less than the interface sends is found, by design and by probe', t => {
	const {status, reason} = outcome('ring-mtu', network, [probed(1434)]);
	t.is(status, 'fail');
	tells(t, reason, ['1434 bytes', '1500']);
	t.is(outcome('ring-mtu', network, [probed(1500)]).status, 'pass');
	t.is(outcome('ring-mtu', network, [probed(null)]).status, 'unknown');
	const [vpn] = network.overlays;
	if (vpn === undefined) {
		throw new Error('no overlay');
	}
	const unfragmented = {...network, overlays: [{...vpn, splitsLargePackets: false}]};
	// 1500 bytes of the uplink, less what the tunnel adds.
	t.is(outcome('ring-mtu', unfragmented).values['pathBytes'], 1500 - vpn.overheadBytes);
	t.is(outcome('ring-mtu', unfragmented).status, 'fail');
});

test('a narrow path costs an encrypted kronosnet minutes, and says how wide the interfaces may be', t => {
	const mesh = shippedNetwork('tinc-ovs-hyperconverged');
	const narrow = outcome('ring-mtu', mesh);
	t.is(narrow.status, 'fail');
	t.is(narrow.values['pathBytes'], 1437);
	t.true(Number(narrow.values['discoveryMs']) > 60_000);
	tells(t, narrow.remedy, ['1437 bytes']);
	const open = outcome('ring-mtu', withCluster(mesh, {secauth: false}));
	t.is(open.status, 'fail');
	t.is(open.values['discoveryMs'], undefined);
	t.is(outcome('ring-mtu', shippedNetwork('tinc-ovs-fitting-mtu')).status, 'pass');
	const believing = outcome('ring-mtu', withCluster(mesh, {knetMtuBytes: 1450}));
	t.is(believing.status, 'fail');
	tells(t, believing.reason, ['1437 bytes', 'knet_mtu', '1450']);
	t.is(believing.values['discoveryMs'], undefined);
	t.is(outcome('ring-mtu', withCluster(mesh, {knetMtuBytes: 1437})).status, 'pass');
});

test('a size that tinc kept from a lost key race is a risk, but no reason to lower the MTU to it', t => {
	const judged = (name: string) => {
		const mesh = shippedNetwork(name);
		const [sender = from, other = to] = mesh.cluster?.members.map(({device}) => device) ?? [];
		const run = ran('steady-state', story => {
			story
				.at(0)
				.probe({kind: 'mtu', path: 'ring:0', pairs: [{from: sender, to: other, mtuBytes: 988}]});
		});
		return outcome('ring-mtu', mesh, [{...run, evidence: 'measured'}]);
	};
	const fitting = judged('tinc-ovs-fitting-mtu');
	t.is(fitting.status, 'fail');
	tells(t, fitting.reason, ['988 bytes', 'key exchange']);
	tells(t, fitting.remedy, ['restart tinc']);
	const tooLarge = judged('tinc-ovs-hyperconverged');
	tells(t, tooLarge.remedy, ['1437 bytes']);
	t.false(`${fitting.remedy} ${tooLarge.remedy}`.includes('988'));
});

test('a ring over a public network passes if corosync encrypts it', t => {
	t.is(outcome('ring-on-public-network', network).status, 'pass');
	const bare = shippedNetwork('openvpn-two-node-public-ring');
	const open = outcome('ring-on-public-network', withCluster(bare, {secauth: false}));
	t.is(open.status, 'fail');
	tells(t, open.reason, ['hoster']);
	tells(t, open.remedy, ['secauth']);
	const closed = withCluster(bare, {secauth: true});
	t.is(outcome('ring-on-public-network', closed).status, 'pass');
});
