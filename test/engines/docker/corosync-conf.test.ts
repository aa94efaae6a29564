import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {formatCorosyncConf} from '../../../src/engines/docker/corosync/corosync-conf.ts';
import type {Cluster} from '../../../src/model/network/cluster.types.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {lanCluster, type ClusterOptions} from '../../_support/lab-networks.ts';

const conf = (options: ClusterOptions, change: Partial<Cluster> = {}): string => {
	const network: Network = lanCluster(2, options);
	if (network.cluster === null) {
		throw new Error('no cluster');
	}
	return formatCorosyncConf({...network.cluster, ...change});
};

const lines = (text: string): readonly string[] => text.split('\n').map(line => line.trim());

test('A value that would end its line is refused', t => {
	t.throws(() => conf({}, {name: 'x\n  secauth: off'}), {message: /Not a value/});
	t.throws(() => conf({}, {name: 'x }'}), {message: /Not a value/});
});

test('Every line is a section’s start, its end, or one key', t => {
	for (const line of lines(conf({transport: 'knet'})).filter(Boolean)) {
		t.regex(line, /^(?:[a-z]+ \{|\}|[a-z0-9_]+: .+)$/);
	}
});

test('A lab’s daemons ask for no priority above the patch panel’s; a server’s keep their own', t => {
	const network = lanCluster(2);
	t.regex(conf({}), /^system \{\s+sched_rr: no\s+\}$/m);
	t.false(network.cluster && formatCorosyncConf(network.cluster, 'server').includes('sched_rr'));
});

test('udp has its group and port, udpu only the port, knet a priority', t => {
	const [udp, udpu, knet] = (['udp', 'udpu', 'knet'] as const).map(transport =>
		lines(conf({transport})),
	);
	t.true(udp?.includes('mcastaddr: 239.192.1.1'));
	t.false(udpu?.includes('mcastaddr: 239.192.1.1'));
	t.true(udpu?.includes('mcastport: 5405'));
	t.true(knet?.includes('knet_link_priority: 1'));
	t.true(knet?.includes('link_mode: passive'));
	t.true(knet?.includes('ip_version: ipv4-6'));
	t.true(udp?.includes('ip_version: ipv4'));
	t.false(udp?.some(line => line.startsWith('link_mode')));
	t.false(knet?.some(line => line.startsWith('knet_mtu')));
	t.true(lines(conf({transport: 'knet'}, {knetMtuBytes: 1400})).includes('knet_mtu: 1400'));
	t.false(conf({transport: 'udp'}, {knetMtuBytes: 1400}).includes('knet_mtu'));
});

test('Only knet is encrypted, because corosync 3 refuses keys on the other transports', t => {
	t.true(lines(conf({transport: 'knet'})).includes('secauth: on'));
	t.true(lines(conf({transport: 'udp'})).includes('secauth: off'));
});

test('Each node has its number, name, votes and ring address', t => {
	const text = conf({});
	for (const [nodeid, address] of [
		[1, '10.0.0.1'],
		[2, '10.0.0.2'],
	] as const) {
		t.regex(
			text,
			new RegExp(
				`node \\{\\s+nodeid: ${nodeid}\\s+name: n${nodeid}\\s+quorum_votes: 1\\s+ring0_addr: ${address}\\s+\\}`,
			),
		);
	}
});

test('wait_for_all is left out when the design leaves it to two_node', t => {
	t.false(conf({quorum: 'two_node: true'}).includes('wait_for_all'));
	t.true(lines(conf({quorum: 'wait_for_all: false'})).includes('wait_for_all: 0'));
});

test('A tie breaker by nodes is a list', t => {
	const text = conf({quorum: 'auto_tie_breaker: true, auto_tie_breaker_node: [2, 1]'});
	t.true(lines(text).includes('auto_tie_breaker_node: 2 1'));
});

test('A QDevice stands inside the quorum section', t => {
	const text = conf(
		{},
		{
			qdevice: {
				device: deviceId('arbiter'),
				address: '10.0.0.9',
				algorithm: 'ffsplit',
				votes: 1,
				tieBreaker: 'lowest',
				keepActivePartitionTieBreaker: false,
				tls: false,
			},
		},
	);
	t.regex(text, /quorum \{[^}]*device \{\s+model: net\s+votes: 1\s+net \{\s+host: 10\.0\.0\.9\s/);
});

test('A link’s heartbeat is written only where the design says it', t => {
	t.notRegex(conf({transport: 'knet'}), /knet_ping|knet_pong/);
	const [ring] = lanCluster(2, {transport: 'knet'}).cluster?.rings ?? [];
	t.truthy(ring);
	const heartbeat = {intervalMs: 500, timeoutMs: 1000, pongCount: null, precision: null};
	const text = conf({transport: 'knet'}, ring && {rings: [{...ring, heartbeat}]});
	t.regex(text, /knet_ping_interval: 500\n\s+knet_ping_timeout: 1000\n/);
	t.notRegex(text, /knet_pong_count/);
});
