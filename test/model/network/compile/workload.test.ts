import test from 'ava';
import {tellsWhereItStands, WHOLE_DESIGN, type Mistake} from '../../../_support/mistakes.ts';
import {networkOf} from '../../../_support/networks.ts';

const CEPH = 'ceph: {monitors: [a, b], over: eth1';
const GLUSTER = 'gluster: {over: eth1, volumes: {vms: {bricks: [a, b]';
const SANLOCK = 'sanlock: {hosts: {a: 1, b: 2}, storage: "gluster:vms"}';
const ADDRESS = 'vip: {kind: ucarp, address: 10.0.0.100/24, over: eth1, holders: {a: {}, b: {}}';

/** The design with further lines in the stack's section, and a section behind it. */
const running = (stack: string, rest = ''): Mistake['change'][number] => [
	'requirements:',
	`${stack === '' ? '' : `  ${stack}\n`}${rest === '' ? '' : `${rest}\n`}requirements:`,
];

const PACEMAKER: Mistake['change'][number] = ['preset: proxmox-ve-9', 'preset: rhel-ha'];

const MISTAKES: readonly Mistake[] = [
	{
		what: 'a monitor on a server that does not exist',
		change: [running('ceph: {monitors: [a, bb], over: eth1}')],
		expected: [['unknown-name', 'bb]']],
	},
	{
		what: 'a guest that is kept from one that does not exist, and that nobody moves',
		change: [running('', 'services: {web: {server: a, apartFrom: [mail]}}')],
		expected: [
			['rule-without-ha', 'apartFrom: [mail]'],
			['unknown-name', 'mail]'],
		],
	},
	{
		what: 'a guest that would leave its server at once for one with a higher priority',
		change: [
			running('', 'services: {web: {server: a, highlyAvailable: true, group: {a: 1, b: 2}}}'),
		],
		expected: [['server-not-preferred', 'a, highly']],
	},
	{
		what: 'Pacemaker’s fencing in Proxmox VE',
		change: [running('fencing: {agent: fence_watchdog}')],
		expected: [['fencing-of-another-stack', 'fencing: {']],
	},
	{
		what: 'fencing without a device',
		change: [running('fencing: {no-quorum-policy: freeze}'), PACEMAKER],
		expected: [['fencing-without-device', 'fencing: {']],
	},
	{
		what: 'a fence device that hangs nowhere, and a delay for a stranger',
		change: [running('fencing: {agent: fence_ipmilan, pcmk_delay_base: {c: 5s}}'), PACEMAKER],
		expected: [
			['fence-device-nowhere', 'fence_ipmilan'],
			['unknown-name', 'c: 5s'],
		],
	},
	{
		what: 'sbd on a disk that nobody has',
		change: [running('fencing: {agent: fence_sbd, disk: lun}'), PACEMAKER],
		expected: [['unknown-name', 'lun}']],
	},
	{
		what: 'a replica of a disk that others reach anyway',
		change: [
			running(`${CEPH}}`, 'services: {web: {server: a, storage: ceph, replication: {to: [b]}}}'),
		],
		expected: [['replicated-shared-disk', 'replication: {to: [b]}']],
	},
	{
		what: 'a replica on the server that has the disk, made every second',
		change: [running('', 'services: {web: {server: a, replication: {to: [a], every: 1s}}}')],
		expected: [
			['replica-at-home', 'a], every'],
			['replication-too-often', '1s}'],
		],
	},
	{
		what: 'a monitor that is listed twice',
		change: [running('ceph: {monitors: [a, b, a], over: eth1}')],
		expected: [['duplicate-member', 'a], over']],
	},
	{
		what: 'monitors over an interface that nobody has',
		change: [running('ceph: {monitors: [a, b], over: eth7}')],
		expected: [['no-address-for-stack', 'eth7']],
		remedy: /eth0, eth1/,
	},
	{
		what: 'more copies to write than there are',
		change: [running(`${CEPH}, size: 2, min_size: 3}`)],
		expected: [['min-size-above-size', '3}']],
	},
	{
		what: 'copies by site on a server without one',
		change: [running(`${CEPH}, osds: {q: 2}, failure_domain: site}`)],
		expected: [['osds-without-site', 'q: 2']],
	},
	{
		what: 'a tiebreaker that is no monitor',
		change: [running(`${CEPH}, tiebreaker_mon: c}`)],
		expected: [['tiebreaker-no-monitor', 'c}']],
	},
	{
		what: 'stretch mode without sites, with classic elections',
		change: [running(`${CEPH}, tiebreaker_mon: b, election_strategy: classic}`)],
		expected: [
			['stretch-sites', 'b, election'],
			['stretch-settings', 'classic}'],
		],
	},
	{
		what: 'stretch mode with another min_size than 2',
		change: [running(`${CEPH}, tiebreaker_mon: b, min_size: 3}`)],
		expected: [
			['stretch-sites', 'b, min_size'],
			['stretch-settings', '3}'],
		],
	},
	{
		what: 'an arbiter of two bricks',
		change: [running(`${GLUSTER}, arbiter: true}}}`)],
		expected: [['arbiter-bricks', '[a, b]']],
	},
	{
		what: 'a fixed quorum without a count',
		change: [running(`${GLUSTER}, options: {cluster.quorum-type: fixed}}}}`)],
		expected: [['quorum-count', '{cluster.quorum-type: fixed}']],
	},
	{
		what: 'one host_id twice',
		change: [running(`${GLUSTER}}}}\n  sanlock: {hosts: {a: 1, b: 1}, storage: "gluster:vms"}`)],
		expected: [['duplicate-host-id', '1}, storage']],
	},
	{
		what: 'leases on storage that does not exist',
		change: [running(SANLOCK)],
		expected: [['unknown-name', '"gluster:vms"']],
	},
	{
		what: 'a shared disk on a server that does not exist',
		change: [running('iscsi: {lun: {target: san, initiators: [a, b], over: eth1}}')],
		expected: [['unknown-name', 'san']],
	},
	{
		what: 'multipath’s settings for one path',
		change: [running('iscsi: {lun: {target: a, initiators: [b], over: eth1, multipath: {}}}')],
		expected: [['multipath-without-paths', 'multipath: {}']],
	},
	{
		what: 'several paths for an initiator that knows one, with a timeout that multipathd overrides',
		change: [
			running(
				'iscsi: {lun: {target: [a, b], initiators: [q], over: {a: eth1, b: eth1, q: eth0}, initiator: libiscsi, replacement_timeout: 9}}',
			),
		],
		expected: [
			['multipath-with-libiscsi', 'libiscsi, replacement'],
			['no-replacement-timeout', 'replacement_timeout: 9'],
		],
	},
	{
		what: 'a controller on none of several paths',
		change: [
			running('iscsi: {lun: {target: [b, q], initiators: [a], over: [{a: eth1, b: eth1}, eth1]}}'),
		],
		expected: [['controller-without-path', '[b, q]']],
	},
	{
		what: 'an address that one server holds alone',
		change: [
			running(
				'',
				'addresses:\n  vip: {kind: ucarp, address: 10.0.0.9/24, over: eth1, holders: {a: {}}}',
			),
		],
		expected: [['too-few-holders', '{a: {}}']],
	},
	{
		what: 'an address that a server has all the time',
		change: [running('', `addresses:\n  ${ADDRESS.replace('.100/', '.2/')}}`)],
		expected: [['duplicate-address', '10.0.0.2/24']],
	},
	{
		what: 'keepalived’s priority for ucarp, and an interval that it cannot count',
		change: [
			running(
				'',
				`addresses:\n  ${ADDRESS.replace('a: {}', 'a: {priority: 9}')}, interval: 500ms}`,
			),
		],
		expected: [
			['holder-key', 'priority: 9'],
			['interval-out-of-range', '500ms'],
		],
	},
	{
		what: 'keepalived’s tracking for ucarp',
		change: [running('', `addresses:\n  ${ADDRESS}, track: eth0}`)],
		expected: [['holder-key', 'track: eth0']],
	},
	{
		what: 'an interface that is tracked and does not exist',
		change: [running('', `addresses:\n  ${ADDRESS.replace('ucarp', 'keepalived')}, track: eth7}`)],
		expected: [
			['unknown-name', 'eth7'],
			['unknown-name', 'eth7'],
		],
	},
	{
		what: 'users at a place that does not exist, behind a gateway that does not either',
		change: [running('', 'services:\n  web: {server: a, users: hostr, gateway: wan}')],
		expected: [
			['unknown-name', 'hostr'],
			['unknown-name', 'wan'],
		],
		remedy: /Did you mean `hoster`/,
	},
	{
		what: 'a guest’s network that a server lacks',
		change: [
			running(
				'',
				'services:\n  web: {server: a, network: eth1}\n  db: {server: a, users: hoster, network: eth7, group: [a]}',
			),
		],
		expected: [['no-network-for-service', 'eth7']],
	},
	{
		what: 'a guest on a server and a storage that do not exist',
		change: [running('', 'services:\n  web: {server: c, storage: ceph}')],
		expected: [
			['unknown-name', 'c, storage'],
			['unknown-name', 'ceph}'],
		],
	},
	{
		what: 'a guest on a storage that does not exist',
		change: [running('', 'services:\n  web: {server: a, storage: ceph}')],
		expected: [['unknown-name', 'ceph}']],
	},
];

for (const mistake of MISTAKES) {
	test(`${mistake.what} is reported with its place`, t => {
		tellsWhereItStands(t, mistake);
	});
}

const workloadOf = (stack: string, rest = '') =>
	networkOf(WHOLE_DESIGN.replace(...running(stack, rest))).workload;

test('a design that says nothing has no storage, no addresses and no guests', t => {
	t.deepEqual(networkOf(WHOLE_DESIGN).workload, {
		arrays: [],
		ceph: null,
		gluster: [],
		sharedDisks: [],
		drbd: [],
		sanlock: null,
		addresses: [],
		services: [],
	});
});

test('Ceph’s copies are three, of which two must be written', t => {
	const {ceph} = workloadOf(`${CEPH}, osds: {a: 2, b: 4}}`);
	t.deepEqual(ceph, {
		monitors: [
			{device: 'a', port: 'eth1', address: '10.0.0.1'},
			{device: 'b', port: 'eth1', address: '10.0.0.2'},
		],
		osdHosts: [
			{device: 'a', osds: 2},
			{device: 'b', osds: 4},
		],
		osdMemoryBytes: null,
		publicNetwork: ceph?.monitors,
		clusterNetwork: [],
		size: 3,
		minSize: 2,
		failureDomain: 'host',
		downReporters: 2,
		tiebreaker: null,
		elections: 'classic',
	} as unknown as typeof ceph);
});

test('Ceph’s cluster network has an address for each host of OSDs', t => {
	const {ceph} = workloadOf(`${CEPH}, osds: {b: 4}, cluster_network: eth0}`);
	t.deepEqual(
		ceph?.clusterNetwork.map(({device, port}) => `${device}.${port}`),
		['b.eth0'],
	);
});

test('two bricks have no quorum unless one is set, three have', t => {
	const [two] = workloadOf(`${GLUSTER}}}}`).gluster;
	t.deepEqual(two?.quorum, {type: 'none'});
	t.is(two?.pingTimeoutMs, 42_000);
	const [three] = workloadOf(
		'gluster: {over: {a: eth1, b: eth1, q: eth0}, volumes: {vms: {bricks: [a, b, q], arbiter: true}}}',
	).gluster;
	t.deepEqual(three?.quorum, {type: 'auto'});
	// The arbiter holds no data, so nobody works there.
	t.deepEqual(
		three?.clients.map(({device}) => String(device)),
		['a', 'b'],
	);
});

test('a guest may run on every member unless its group says otherwise', t => {
	const {services} = workloadOf(
		'',
		'services:\n  web: {server: a, memory: 4GiB}\n  db: {server: b, group: [b]}',
	);
	t.deepEqual(
		services.map(({name, group, memoryBytes}) => [name, group.join(' '), memoryBytes]),
		[
			['web', 'a b', 4 * 2 ** 30],
			['db', 'b', 0],
		],
	);
});
