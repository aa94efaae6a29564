import {readFileSync} from 'node:fs';
import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {firstPings} from '../../../src/engines/docker/tunnels/first-handshakes.ts';
import {networkOf} from '../../_support/networks.ts';

const MESH = readFileSync('test/fixtures/designs/wireguard-three-node.yaml', 'utf8');
const SITES = readFileSync('test/fixtures/designs/site-to-site-vpn.yaml', 'utf8');

const pings = (design: string, starting = ['node1', 'node2', 'node3']): readonly string[] =>
	firstPings(networkOf(design), starting.map(deviceId)).map(
		({from, address}) => `${from} → ${address}`,
	);

test('only one end of each WireGuard tunnel sends first', t => {
	t.deepEqual(pings(MESH), ['node1 → 10.1.0.2', 'node1 → 10.1.0.3', 'node2 → 10.1.0.3']);
});

test('a tunnel between two firewalls gets one ping for all nodes behind them', t => {
	t.deepEqual(pings(SITES), ['node1 → 10.2.0.13']);
});

test('nothing is sent to or from a node that does not start', t => {
	t.deepEqual(pings(MESH, ['node2', 'node3']), ['node2 → 10.1.0.3']);
	t.deepEqual(pings(MESH, ['node1']), []);
	t.deepEqual(pings(SITES, ['node1', 'node2']), []);
});

test('another kind of tunnel needs pings only if it runs over WireGuard', t => {
	const vxlan = `  inner:
    kind: vxlan
    vni: 42
    underlay: wg0
    subnet: 10.2.0.0/24
    addresses: {node1: 10.2.0.1, node2: 10.2.0.2, node3: 10.2.0.3}
    members: [node1, node2, node3]
stack:`;
	const nested = MESH.replace('stack:', vxlan).replace('over: vpn', 'over: inner');
	t.deepEqual(pings(nested), ['node1 → 10.2.0.2', 'node1 → 10.2.0.3', 'node2 → 10.2.0.3']);
	t.deepEqual(pings(MESH.replace('kind: wireguard', 'kind: tinc')), []);
});
