/** Complete reports: what a cluster's owner gets back. */
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {importFiles} from '../../../src/operations/import/import.ts';
import {imported, reportsOf} from '../_support/reports.ts';

for (const [cluster, count] of Object.entries({grove: 3, rented: 3, office: 2, islands: 3})) {
	test(`${cluster}: the design is taken at once, with every node under its name`, t => {
		const {text, nodes} = importFiles(reportsOf(cluster));
		const network = loadNetwork(text ?? '', 'imported.yaml');
		t.deepEqual(
			network.cluster?.members.map(({device}) => String(device)),
			[...nodes],
		);
		t.is(nodes.length, count);
	});
}

test('interfaces keep their names, and are made of what they are made of', t => {
	const {spec} = imported(reportsOf('grove'));
	const {bond0, vmbr0, eno2} = spec.servers['birch']?.interfaces ?? {};
	t.like(bond0, {
		kind: 'bond',
		mode: '802.3ad',
		lacpRate: 'fast',
		mtu: 9000,
		ports: ['enp65s0f0np0', 'enp65s0f1np1'],
		address: '10.30.0.12/24',
	});
	t.like(vmbr0, {kind: 'bridge', ports: ['eno1'], address: '192.0.2.12/24', gateway: '192.0.2.1'});
	t.like(eno2, {address: '10.99.0.12/24'});
});

test('corosync’s links run over the interfaces that have their addresses', t => {
	const {stack} = imported(reportsOf('grove')).spec;
	t.is(stack.preset, 'proxmox-ve-8');
	t.is(stack.clusterName, 'grove');
	t.deepEqual(
		stack.corosync?.links?.map(({over}) => over),
		['eno2', 'vmbr0'],
	);
});

test('guests come with what they take, without templates and without their snapshots’ values', t => {
	const {services = {}} = imported(reportsOf('grove')).spec;
	t.deepEqual(Object.keys(services).toSorted(), [
		'proxy1',
		'proxy2',
		'proxy3',
		'shop1',
		'shop2',
		'shop3',
	]);
	t.like(services['shop2'], {server: 'birch', cpuCores: 8, memory: '16GiB', highlyAvailable: true});
	t.like(services['proxy1'], {kind: 'container', cpuCores: 2, memory: '2GiB', disk: '16GiB'});
});

test('one report of three describes the others by their addresses, and asks', t => {
	const [, birch] = reportsOf('grove');
	const {spec, questions, nodes} = imported(birch === undefined ? [] : [birch]);
	t.deepEqual([...nodes], ['alder', 'birch', 'cedar']);
	t.like(spec.servers['cedar']?.interfaces['eno2'], {address: '10.99.0.13/24'});
	t.true(questions.some(({text}) => text.startsWith('Are alder and cedar built like')));
});

test('every value of a server has its place in the report beside it', t => {
	const reports = reportsOf('grove');
	const {text} = importFiles(reports);
	const [, file = '', line = ''] =
		/vmbr0: .*address: 192\.0\.2\.12.* # (.*):(\d+)$/m.exec(text ?? '') ?? [];
	const lines = reports.find(({name}) => name === file)?.text.split('\n') ?? [];
	t.regex(lines[Number(line) - 1] ?? '', /^iface vmbr0 /);
});

test('a hoster’s VLAN on the only card is a network of its own that fails with the card', t => {
	const {spec} = imported(reportsOf('rented'));
	t.is(spec.providers?.['vlan4000']?.preset, 'hetzner-vswitch');
	t.is(spec.providers?.['router']?.preset, 'routed');
	t.deepEqual(spec.sharedRisks?.['fsn1-enp35s0-port']?.cables, [
		'fsn1-uplink',
		'fsn1-enp35s0-4000',
	]);
});

test('a report of another cluster does not become a member', t => {
	const [stranger] = reportsOf('islands');
	const {spec, findings} = imported([
		...reportsOf('grove'),
		...(stranger === undefined ? [] : [stranger]),
	]);
	t.is(spec.servers['atoll']?.role, 'bystander');
	t.true(findings.some(({text}) => text.startsWith('corosync.conf does not list atoll')));
});

test('files that describe no machine give no design', t => {
	const {text, unknownFiles} = importFiles([{name: 'notes.txt', text: 'buy milk\nand bread\n'}]);
	t.is(text, null);
	t.deepEqual([...unknownFiles], ['notes.txt']);
});

test('Ceph comes with its monitors, OSDs and copies, and guests lie on it', t => {
	const {stack, services} = imported(reportsOf('grove')).spec;
	t.deepEqual(stack.ceph, {
		monitors: ['alder', 'birch', 'cedar'],
		over: 'bond0',
		size: 3,
		min_size: 2,
		osds: {alder: 2, birch: 2, cedar: 2},
	});
	t.is(services?.['shop1']?.storage, 'ceph');
});

test('Ceph’s own rules for copies and elections come along', t => {
	const monmap = [
		'# ceph mon dump',
		'',
		'min_mon_release 16 (pacific)',
		'election_strategy: 3',
		'0: [v2:10.30.0.11:3300/0,v1:10.30.0.11:6789/0] mon.alder',
		'',
		'# pveceph status',
	];
	const files = reportsOf('grove').map(file => ({
		...file,
		text: file.text
			.replace('[global]\n', '[global]\n\tosd_crush_chooseleaf_type = 0\n')
			.replace('# pveceph status', monmap.join('\n')),
	}));
	t.like(imported(files).spec.stack.ceph, {
		monitors: ['alder', 'birch', 'cedar'],
		failure_domain: 'osd',
		election_strategy: 'connectivity',
	});
});

test('a quorum device and a server of NFS are machines of their own', t => {
	const {stack, servers, services} = imported(reportsOf('office')).spec;
	t.like(servers['qdevice'], {role: 'arbiter', interfaces: {eth0: {address: '10.0.5.40/24'}}});
	t.like(stack.corosync?.quorum?.device?.net, {host: 'qdevice', algorithm: 'ffsplit'});
	t.deepEqual(Object.keys(stack.nfs ?? {}), ['tank'], 'a share for backups holds no guest');
	t.is(services?.['files1']?.storage, 'nfs:tank');
});

test('corosync over WireGuard is an overlay between the nodes that have its interface', t => {
	const {overlays, stack} = imported(reportsOf('islands')).spec;
	t.like(overlays?.['wg0'], {kind: 'wireguard', members: ['reef', 'atoll', 'cay'], mtu: 1420});
	t.deepEqual(stack.corosync?.links, [{over: 'wg0'}]);
	t.is(stack.corosync?.totem?.token, 10_000);
});

test('one report of a cluster over WireGuard is enough for the whole of it', t => {
	const [, , reef] = reportsOf('islands');
	const {spec, questions} = imported(reef === undefined ? [] : [reef]);
	t.like(spec.overlays?.['wg0'], {members: ['reef', 'atoll', 'cay']});
	t.deepEqual(spec.stack.corosync?.links, [{over: 'wg0'}]);
	t.true(questions.some(({text}) => text.startsWith('Which address does atoll have outside')));
});

test('differences between the reports of nodes are reported', t => {
	const findingTexts = imported(reportsOf('office')).findings.map(({text}) => text);
	for (const pattern of [
		/^corosync\.conf differs between nodes: version 4 in oak\.txt, older in elm\.txt/,
		/^The name oak means 10\.0\.5\.11, but 10\.0\.5\.110 on elm/,
		/^elm: the name elm means 127\.0\.1\.1/,
		/^The MTUs in 10\.0\.5\.0\/24 differ: 1500 on oak and 9000 on elm/,
	]) {
		t.true(
			findingTexts.some(text => pattern.test(text)),
			`${String(pattern)}\n${findingTexts.join('\n')}`,
		);
	}
});

test('no password, key or note of a guest comes into the design or beside it', t => {
	const all = JSON.stringify(importFiles(reportsOf('office')));
	t.notRegex(all, /hunter2|secret|password/i);
});

test('a report that is cut anywhere gives a design, or none, but never an error', t => {
	const [elm] = reportsOf('office');
	const text = elm?.text ?? '';
	for (let end = 0; end < text.length; end += 397) {
		const cut = importFiles([{name: 'cut.txt', text: text.slice(0, end)}]);
		if (cut.text !== null) {
			t.notThrows(() => loadNetwork(cut.text ?? '', 'cut.yaml'), `the first ${end} characters`);
		}
	}
});

test('a file of a hundred thousand interfaces and a host of too many guests do not hold the import up (long)', t => {
	const many = Array.from(
		{length: 100_000},
		(_, index) => `iface e${index} inet static\n address 10.0.0.1/24\n`,
	);
	t.notThrows(() => importFiles([{name: 'interfaces', text: many.join('')}]));
	const guests = Array.from(
		{length: 1100},
		(_, index) =>
			`\n# cat /etc/pve/qemu-server/${1000 + index}.conf\nname: g${index}\nmemory: 512\n`,
	);
	const [alder] = reportsOf('grove');
	const {spec} = imported([{name: 'alder.txt', text: `${alder?.text ?? ''}${guests.join('')}`}]);
	t.is(Object.keys(spec.services ?? {}).length, 1000);
});
