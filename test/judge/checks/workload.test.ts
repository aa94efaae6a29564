import test from 'ava';
import {outcome} from '../../_support/judged.ts';
import {networkOf} from '../../_support/networks.ts';
import {lanText} from '../../engines/simulator/_support/lan.ts';
import {addressDesign, cephDesign, workloadDesign} from '../../_support/workload-designs.ts';
import {tells} from '../../_support/tells.ts';

const status = (id: string, text: string): string => outcome(id, networkOf(text)).status;

const ceph = (more: string, servers = ['a', 'b', 'c']): string =>
	workloadDesign({
		servers,
		stack: [`ceph: {monitors: [${servers.join(', ')}], over: eth0, ${more}}`],
	});

test('Ceph that writes a single copy is no storage, two copies are', t => {
	const id = 'ceph-keeps-two-copies';
	t.is(status(id, ceph('osds: {a: 2, b: 2}, size: 2, min_size: 1')), 'fail');
	t.is(status(id, ceph('osds: {a: 2, b: 2, c: 2}, size: 3, min_size: 2')), 'pass');
	// Two copies on different hosts do not find a second one.
	t.is(status(id, ceph('osds: {a: 4}, size: 3')), 'fail');
	t.is(status(id, ceph('osds: {a: 4}, size: 3, failure_domain: osd')), 'pass');
});

/** Four hosts of 1000 GiB, and one guest with this disk in three copies. */
const filled = (disk: string): string =>
	ceph('osds: {a: 1, b: 1, c: 1, d: 1}, size: 3', ['a', 'b', 'c', 'd'])
		.replaceAll(
			'{interfaces',
			'{resources: {cpuCores: 8, memory: 64GiB, disk: 1000GiB}, interfaces',
		)
		.concat(`services: {web: {server: a, storage: ceph, disk: ${disk}}}\n`);

test('the copies of a lost host have to fit on the others below 95 %', t => {
	const id = 'capacity-with-one-node-down';
	// Three hosts are left, full at 2850 GiB: 950 GiB in three copies fit, a little more does not.
	t.like(outcome(id, networkOf(filled('951GiB'))), {status: 'fail', gate: undefined});
	// From 2700 GiB on they take writes, but no copies that are rebuilt.
	t.like(outcome(id, networkOf(filled('950GiB'))), {status: 'fail', gate: false});
	t.is(status(id, filled('900GiB')), 'pass');
	// With as many hosts as copies nothing is rebuilt, but every host has to hold all of the data: 950 of 1000 GiB.
	const three = filled('951GiB').replace('d: 1}, size', '}, size').replace(', }', '}');
	t.like(outcome(id, networkOf(three)), {status: 'fail', gate: undefined});
	// Above 850 GiB Ceph warns all the time.
	t.like(outcome(id, networkOf(three.replace('951GiB', '950GiB'))), {status: 'fail', gate: false});
	t.is(status(id, three.replace('951GiB', '850GiB')), 'pass');
	t.is(status(id, ceph('osds: {a: 1, b: 1, c: 1}, size: 3')), 'not-applicable');
});

test('a lost host’s copies are rebuilt where the failure domain lets them lie', t => {
	const id = 'capacity-with-one-node-down';
	const sites = (text: string): string =>
		text
			.replace('servers:', 'sites: {east: {}, west: {}}\nservers:')
			.replace(/ {2}([abcd]): \{/g, (_, name: string) =>
				'ab'.includes(name) ? `  ${name}: {site: east, ` : `  ${name}: {site: west, `,
			);
	// One copy at each site: the host that is left there takes all of it, up to 900 of its 1000 GiB.
	const bySite = (disk: string): string =>
		sites(filled(disk)).replace('size: 3', 'size: 2, failure_domain: site');
	t.is(status(id, bySite('900GiB')), 'pass');
	t.like(outcome(id, networkOf(bySite('951GiB'))), {status: 'fail', gate: undefined});
	// With OSDs as failure domains three copies find a place on two hosts as well.
	const three = filled('600GiB').replace('a: 1, b: 1, c: 1, d: 1', 'a: 2, b: 2, c: 2');
	// By host, the 600 GiB of each host do not fit on one of its two OSDs.
	t.like(outcome(id, networkOf(three)), {status: 'fail', gate: false});
	t.is(status(id, three.replace('size: 3', 'size: 3, failure_domain: osd')), 'pass');
	t.is(
		status(
			id,
			three.replace('size: 3', 'size: 3, failure_domain: osd').replace('600GiB', '640GiB'),
		),
		'fail',
	);
});

test('an even number of monitors, or one alone, fails; three pass', t => {
	t.is(status('monitors-odd', cephDesign(2)), 'fail');
	t.is(status('monitors-odd', cephDesign(4)), 'fail');
	t.is(status('monitors-odd', cephDesign(1)), 'fail');
	t.is(status('monitors-odd', cephDesign(3)), 'pass');
	t.is(status('monitors-odd', addressDesign('ucarp')), 'not-applicable');
	const {reason} = outcome('monitors-odd', networkOf(cephDesign(4)));
	// More than half of 4 are 3, so 1 may fail; more than half of 3 are 2, so 1 may fail as well.
	tells(t, reason, ['4', '1', '3']);
});

const order = (nodeids: readonly number[]): string =>
	workloadDesign({servers: ['a', 'b', 'c', 'd']})
		.replace('preset: none', 'preset: corosync-3\n  corosync: {links: [{over: eth0}]}')
		.replace('servers:', 'sites: {east: {}, west: {}}\nservers:')
		.replace(/ {2}([abcd]): \{/g, (_, name: string) => {
			const index = 'abcd'.indexOf(name);
			return `  ${name}: {site: ${index < 2 ? 'east' : 'west'}, nodeid: ${nodeids[index] ?? 0}, `;
		});

test('nodeids that alternate between two sites make every hop a long one', t => {
	const {status: found, values} = outcome('nodeid-order', networkOf(order([1, 3, 2, 4])));
	t.is(found, 'fail');
	t.is(values['longHops'], 4);
	t.is(status('nodeid-order', order([1, 2, 3, 4])), 'pass');
});

const TUNNEL = [
	'schemaVersion: 1',
	'name: tunnel',
	'title: A tunnel over a hoster’s network',
	'providers: {hoster: {preset: routed}}',
	'servers:',
	'  a: {interfaces: {eth0: {address: 198.51.100.10/24, gateway: 198.51.100.1}}}',
	'  b: {interfaces: {eth0: {address: 203.0.113.10/24, gateway: 203.0.113.1}}}',
	'uplinks: {ua: {from: a.eth0, to: hoster}, ub: {from: b.eth0, to: hoster}}',
	'overlays:',
	`  vpn: {kind: openvpn, server: a, clients: [b], subnet: 10.1.0.0/24, addresses: {a: 10.1.0.1, b: 10.1.0.2}}`,
	'stack: {preset: none}',
	'',
].join('\n');

test('a tunnel that does not encrypt fails over a public network, and passes over a private one', t => {
	const statusOf = (text: string) => outcome('tunnels-are-encrypted', networkOf(text)).status;
	t.is(statusOf(TUNNEL), 'pass');
	const bare = TUNNEL.replace('kind: openvpn,', 'kind: openvpn, cipher: none,');
	t.is(statusOf(bare), 'fail');
	const p2p = TUNNEL.replace(
		'kind: openvpn, server: a, clients: [b]',
		'kind: openvpn-p2p, between: [a, b]',
	);
	t.is(statusOf(p2p), 'fail');
	const vxlan = 'kind: vxlan, vni: 7, members: [a, b]';
	t.is(statusOf(TUNNEL.replace('kind: openvpn, server: a, clients: [b]', vxlan)), 'fail');
	t.is(statusOf(bare.replace('preset: routed', 'preset: routed, scope: private')), 'pass');
	t.is(status('tunnels-are-encrypted', cephDesign(3)), 'not-applicable');
});

test('storage that strangers can read makes a design not ready, whatever tunnel it is in', t => {
	const volume = 'gluster: {over: vpn, volumes: {images: {bricks: [a, b]}}}';
	const stored = TUNNEL.replace('{preset: none}', `{preset: none, ${volume}}`);
	t.is(outcome('ring-on-public-network', networkOf(stored)).status, 'pass');
	const open = outcome(
		'ring-on-public-network',
		networkOf(stored.replace('kind: openvpn,', 'kind: openvpn, cipher: none,')),
	);
	t.is(open.status, 'fail');
	tells(t, open.reason, ['hoster']);
	const direct = stored.replace('over: vpn', 'over: eth0');
	t.is(outcome('ring-on-public-network', networkOf(direct)).status, 'fail');
});

test('copies further apart than 10 ms make every write wait, unless the owner says that they may', t => {
	const apart = (oneWay: string): string =>
		ceph('osds: {a: 1, b: 1, c: 1}').replaceAll('oneWayDelay: 0.1ms', `oneWayDelay: ${oneWay}`);
	// Two cables there and two back.
	t.is(status('storage-latency', apart('2.5ms')), 'pass');
	const far = outcome('storage-latency', networkOf(apart('2.6ms')));
	t.is(far.status, 'fail');
	t.is(far.values['rttMs'], 10.4);
	const accepted = `${apart('2.6ms')}requirements: {lines: ["storage-rtt: max < 15ms"]}\n`;
	t.is(status('storage-latency', accepted), 'pass');
});

test('storage over a line that loses packets is reported, and from 1 % on it is a reason', t => {
	const lossy = (loss: string): string =>
		ceph('osds: {a: 1, b: 1, c: 1}').replace(
			'oneWayDelay: 0.1ms',
			`oneWayDelay: 0.1ms, loss: ${loss}`,
		);
	t.is(status('storage-loss', lossy('0.4%')), 'pass');
	t.like(outcome('storage-loss', networkOf(lossy('0.6%'))), {status: 'fail', gate: false});
	t.like(outcome('storage-loss', networkOf(lossy('1%'))), {status: 'fail', gate: true});
});

test('holders that do not hear each other’s advertisements hold the address twice from the start', t => {
	for (const kind of ['keepalived', 'ucarp'] as const) {
		t.is(status('address-held-once', addressDesign(kind)), 'pass');
		const deaf = addressDesign(kind).replace('sw: {}', 'sw: {multicast: false}');
		const found = outcome('address-held-once', networkOf(deaf));
		t.is(found.status, 'fail', kind);
		t.regex(found.remedy ?? '', /^sw drops multicast/);
	}
});

test('two halves with quorum are fatal where they can start or write the same', t => {
	const pair = (services: string): string =>
		lanText({nodeCount: 2, quorum: 'two_node: 1'}).concat(`services: {${services}}\n`);
	const id = 'split-brain-never';
	const apart = outcome(id, networkOf(pair('web: {server: n1}, db: {server: n2}')));
	t.like(apart, {status: 'fail', gate: false});
	const moved = outcome(id, networkOf(pair('web: {server: n1, highlyAvailable: true}')));
	t.like(moved, {status: 'fail', gate: true});
});

test('a reserve way of the storage has to be fast enough as well', t => {
	// A bond over two switches; the second one's cables carry what they say.
	const bonded = (reserve: string): string => {
		const servers = ['a', 'b', 'c'];
		return [
			'schemaVersion: 1',
			'name: bonded',
			'title: Storage on bonds over two switches',
			'servers:',
			...servers.map(
				(name, index) =>
					`  ${name}: {interfaces: {eth0: {}, eth1: {}, st: {kind: bond, ports: [eth0, eth1], mode: active-backup, address: 10.0.0.${index + 1}/24}}}`,
			),
			'switches: {sw1: {}, sw2: {}}',
			'cables:',
			'  between: {ends: [sw1, sw2], rate: 10Gbit}',
			...servers.flatMap(name => [
				`  ${name}1: {ends: [${name}.eth0, sw1], rate: 10Gbit}`,
				`  ${name}2: {ends: [${name}.eth1, sw2], rate: ${reserve}}`,
			]),
			'stack: {preset: none, ceph: {monitors: [a, b, c], over: st, osds: {a: 1, b: 1, c: 1}}}',
			'',
		].join('\n');
	};
	t.is(status('storage-rate', bonded('1Gbit')), 'pass');
	const slow = outcome('storage-rate', networkOf(bonded('100Mbit')));
	t.is(slow.status, 'fail');
	t.is(slow.values['rateBps'], 1e8);
});
