/** Configuration files as people have them, each with what the design must say. */
import test from 'ava';
import {audit} from '../../../src/app/audit/audit.ts';
import {caseFiles, changed, judged} from '../_support/cases.ts';
import {imported} from '../_support/reports.ts';

const BONDED = {ash: {bond0: {kind: 'bond', ports: ['eno1', 'eno2']}}};
const SURVIVES = {rows: {'server:ash': 'survived'}};
const THREE = {reported: ['ash', 'birch', 'cedar']};

const EXPECTED: Readonly<Record<string, Record<string, unknown>>> = {
	'backup-file-merged': {
		servers: {birch: {interfaces: {vmbr0: {address: '10.20.0.12/24', moreAddresses: undefined}}}},
	},
	'bridge-vids-list': THREE,
	'broadcast-mesh': {
		ash: {bond1: {mode: 'broadcast'}},
		cables: {'ash-eno2': {ends: ['ash.eno2', 'birch.eno2']}},
		stack: {routing: undefined},
		switches: {switch2: undefined},
	},
	'ceph-cluster-network': {stack: {ceph: {over: 'vmbr0', cluster_network: 'eno2'}}},
	'comment-taken-for-command': {stack: {corosync: {links: [{over: 'vmbr0'}, {over: 'eno2'}]}}},
	'dead-link-unreported': {cables: {'ash-eno2': undefined}, findings: [{kind: 'broken'}]},
	'forum-wrapping': BONDED,
	'gateway-outside-subnet': {
		ash: {vmbr0: {extraLines: ['address 192.0.2.44/32', 'gateway 100.64.0.1']}},
	},
	'guessed-prefix': {ash: {eth0: {address: '100.70.12.4/10'}}, result: {verdict: 'inconclusive'}},
	'guests-of-nodes-folder': {services: {shop: {server: 'birch'}, 'shop-100': undefined}},
	'ha-resources-dropped': {
		services: {'vm-100': {highlyAvailable: true}},
		result: {verdict: 'inconclusive'},
	},
	'ha-state': {services: {shop: {server: 'ash', highlyAvailable: undefined}}},
	'implicit-ports': BONDED,
	'members-without-nodelist': {
		name: 'grove',
		servers: {node3: {interfaces: {eth0: {address: '10.20.0.13/24'}}}},
	},
	'mesh-loopback-lost': {stack: {routing: {protocol: 'openfabric', addresses: {ash: 'fd12:3::1'}}}},
	'names-in-hosts-file': {
		...SURVIVES,
		servers: {qdevice: {interfaces: {eth0: {address: '10.20.0.5/24'}}}},
	},
	'outsider-on-tagged-vlan': SURVIVES,
	'password-in-output': THREE,
	'settings-in-up-commands': {ash: {vmbr1: {spanningTree: 'rstp'}}, switches: {switch2: undefined}},
	'several-files-in-paste': BONDED,
	'shared-storage-as-local': {...SURVIVES, services: {shop: {storage: 'iscsi:vault'}}},
	'stray-file-names-node': THREE,
	'unreadable-address': {ash: {vmbr0: {address: '10.20.0.11/24', ports: ['bond0']}}},
	'zero-votes': {servers: {cedar: {votes: 0}}},
	'zfs-replication': {
		...SURVIVES,
		services: {shop: {replication: {to: ['birch', 'cedar'], every: '5min'}}},
	},
};

for (const [name, expected] of Object.entries(EXPECTED)) {
	test(`${name}: the cluster forms, and the design has what the files say`, t => {
		const made = judged(caseFiles(name));
		t.like(made, expected);
		t.is(made.checks['cluster-forms'], 'pass');
		t.notRegex(made.record, /^dropped|How do the nodes reach/m);
	});
}

test('ready-without-cluster: interfaces alone are inconclusive', t => {
	const {result} = judged(caseFiles('ready-without-cluster'));
	t.is(result.verdict, 'inconclusive');
	t.regex(result.reasons.join('\n'), /corosync\.conf/);
});

const designOf = (name: string): string => imported(caseFiles(name)).text ?? '';

test('audit-hides-findings: what the import finds, the audit reports', t => {
	const name = 'audit-hides-findings';
	t.deepEqual(audit(designOf(name), caseFiles(name))?.defects, []);
	t.regex(
		audit(designOf(name), caseFiles(name, 'now'))?.defects.join('\n') ?? '',
		/birch.*10\.20\.0\.99/,
	);
});

test('audit-misses-bond: the audit compares the whole interface stack', t => {
	const name = 'audit-misses-bond';
	t.deepEqual(audit(designOf(name), caseFiles(name))?.differences, []);
	t.like(audit(designOf(name), caseFiles(name, 'now')), {
		differences: [{weight: 'serious', found: 'bridge on NIC'}],
	});
});

test('the audit sees a replication job that was disabled, and a setting that it cannot compare', t => {
	const name = 'zfs-replication';
	const now = changed(changed(caseFiles(name), ['target cedar', '$&\n\tdisable']), [
		'secauth: on',
		'$&\n  netmtu: 1200',
	]);
	const audited = audit(designOf(name), now);
	t.like(audited, {
		differences: [{what: 'replicas of guest shop', found: 'ash, birch, every 5 min'}],
	});
	t.regex(audited?.unconfirmed.find(({isNew}) => isNew)?.text ?? '', /totem\.netmtu/);
});

test('a broadcast bond is audited as one, and is named where it cannot be a mesh', t => {
	const name = 'broadcast-mesh';
	const files = caseFiles(name);
	t.deepEqual(audit(designOf(name), files)?.differences, []);
	t.like(audit(designOf(name), changed(files, ['broadcast', 'balance-rr'], /ash/))?.differences, [
		{weight: 'serious', what: 'what carries 10.21.0.11 on ash'},
	]);
	const withNas = judged([
		...files,
		{
			name: 'storage.cfg',
			text: 'nfs: nas\n\tserver 10.21.0.50\n\texport /a\n\tpath /mnt/a\n\tcontent images\n',
		},
	]);
	t.regex(withNas.record, /^dropped: bond1 has the mode `broadcast`/m);
	t.like(withNas.ash, {bond1: {mode: 'active-backup'}});
});
