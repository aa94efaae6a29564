/** What the runbook tells its reader to run, and what it leaves to them. */
import {readdirSync, readFileSync} from 'node:fs';
import test from 'ava';
import {companyDesign} from '../../_support/company-design.ts';
import {importFiles} from '../../../src/operations/import/import.ts';
import {STORAGE_KINDS} from '../../../src/model/workload/storage/index.ts';
import {bug} from '../../../src/core/errors.ts';
import {pathsFrom} from '../../../src/model/network/queries/disk-paths.ts';
import {arrayDesign} from '../../_support/realistic/arrays.ts';
import {realisticDesign} from '../../_support/realistic/design.ts';
import {pacemakerText} from '../../engines/simulator/_support/pacemaker.ts';
import {servicesText} from '../../engines/simulator/_support/services.ts';
import {callsOf} from '../_support/followed.ts';
import {parseCall} from '../_support/proxmox-commands.ts';
import {designWithVotes} from '../_support/design-with-votes.ts';
import {exported} from '../_support/runbook.ts';

const gallery = (name: string): string => readFileSync(`topology/gallery/${name}.yaml`, 'utf8');
const withPreset = (text: string, preset: string): string =>
	text.replace(/preset: (proxmox|corosync)[\w-]+/, `preset: ${preset}`);
const optionsOf = (text: string, command: string) =>
	callsOf(exported(text))
		.filter(call => call.command === command)
		.map(({options}) => options);

test('Proxmox VE takes every command for the shipped designs (long)', t => {
	const paths = readdirSync('topology', {recursive: true, encoding: 'utf8'});
	for (const path of paths.filter(name => name.endsWith('.yaml'))) {
		const done = exported(readFileSync(`topology/${path}`, 'utf8'));
		const {preset = '', members = []} = done.network.cluster ?? {};
		const joined = callsOf(done).filter(({command}) => /^pvecm (create|add)$/.test(command));
		t.deepEqual(
			joined.map(({node, options}) => [
				node,
				Number(options['nodeid']),
				Number(options['votes'] ?? 1),
			]),
			preset.startsWith('proxmox')
				? members.map(({device, nodeid, votes}) => [device, nodeid, votes])
				: [],
			path,
		);
	}
});

test('the table of parameters refuses what Proxmox VE does', t => {
	for (const [line, version] of [
		['pvecm create five-nodes-two-switches', 8],
		['pvecm create lab --link0 10.1.0.1', 5],
		['pveceph install --repository no-subscription', 7],
		['pvesm add nfs data --server 10.1.0.9', 9],
	] as const) {
		t.throws(() => parseCall('pve1', line, version), {message: /refuses/});
	}
});

test('only the runbook for Proxmox VE 9 mentions the multipath that it can manage itself', t => {
	for (const protocol of ['iscsi', 'fc'] as const) {
		const isMentioned = (preset: string): boolean =>
			JSON.stringify(exported(withPreset(arrayDesign({protocol}), preset))).includes(
				'/etc/pve/multipath.cfg',
			);
		t.deepEqual(['proxmox-ve-8', 'proxmox-ve-9'].map(isMentioned), [false, true], protocol);
	}
});

test('every kind of storage has its commands, in every version (long)', t => {
	const shown = {
		ceph: ['ceph', /pveceph pool create ceph --size 3 --min_size 2 --add_storages 1/],
		gluster: ['gluster', /gluster volume set data network\.ping-timeout 42/],
		iscsi: ['iscsi', /pvesm add lvm data --vgname data --shared 1/],
		nvme: ['nvme', /nvme connect-all[^]*pvesm add lvm data --vgname data --shared 1/],
		hba: ['fc', /install multipath[^]*pvesm add lvm data --vgname data --shared 1/],
		nas: ['smb', /pvesm add cifs data /],
		drbd: ['drbd', /drbdadm up data/],
		replicated: ['replicated', /pvesr create-local-job .* node2 --schedule '\*\/15'/],
	} as const;
	for (const kind of STORAGE_KINDS) {
		const [storage, command] = shown[kind];
		for (const preset of ['proxmox-ve-5', 'proxmox-ve-7', 'proxmox-ve-9']) {
			const done = exported(
				storage === 'nvme' || storage === 'fc'
					? withPreset(arrayDesign({protocol: storage}), preset)
					: realisticDesign(1, {storage, preset, nodes: 3, guests: 6, fabric: 'mlag'}),
			);
			t.regex(done.runbook, command);
			t.notThrows(() => callsOf(done));
		}
	}
});

test('NVMe/TCP also becomes a storage of Proxmox VE 9.3, unless that would change its paths', t => {
	const storagesOf = (text: string) =>
		callsOf(exported(text)).filter(({command}) => command === 'pvesm add nvmeof');
	const design = withPreset(arrayDesign({protocol: 'nvme'}), 'proxmox-ve-9');
	const {network, runbook} = exported(design);
	const [disk] = network.workload.sharedDisks;
	const paths =
		disk === undefined ? [] : pathsFrom(disk, disk.initiators[0]?.device ?? bug('no host'));
	const portals = paths.map(({target}) => target.address).sort();
	t.true(portals.length > 1);
	t.like(storagesOf(design), [{options: {portals: portals.join(','), content: 'none'}}]);
	t.regex(runbook, /only with Proxmox VE 9\.3 or later/);
	t.deepEqual(storagesOf(withPreset(design, 'proxmox-ve-7')), []);
	const zoned = arrayDesign({protocol: 'nvme', mirror: 'with-witness', isZoned: true});
	t.deepEqual(storagesOf(withPreset(zoned, 'proxmox-ve-9')), []);
	t.deepEqual(storagesOf(design.replaceAll(/10\.2\.(\d)\.(\d+)\/24/g, '10.2.$1.$2/16')), []);
});

test('what no command sets up is listed at the top', t => {
	t.regex(exported(gallery('drbd-pair')).left, /Install DRBD 9/);
	t.regex(
		exported(gallery('drbd-pair')).read('mini/etc/drbd.d/guests.res'),
		/quorum majority;[^]*on mini \{[^}]*disk none;/,
	);
	t.regex(exported(gallery('san-two-controllers')).left, /On san-a and san-b, create the LUN lun1/);
	t.regex(exported(gallery('two-nodes-and-a-pi')).left, /SSH login as root[^]*ZFS pool/);
	t.regex(
		exported(readFileSync('topology/campus-san-leases.yaml', 'utf8')).left,
		/sanlock.*io_timeout/,
	);
	const plain = exported(withPreset(gallery('company'), 'corosync-3'));
	t.regex(plain.left, /Deploy Ceph on node1 to node5 .*public_network = 10\.3\.0\.0\/24/);
	t.notRegex(plain.runbook, /pve|ha-manager/);
});

test('a switch’s table has each port’s VLANs and LAG, and its peer', t => {
	const {runbook} = exported(
		realisticDesign(1, {fabric: 'mlag-vlans', lacpRate: 'fast', peerCables: 2}),
	);
	t.regex(runbook, /### switch2\n\n- MLAG core with switch1, as secondary/);
	t.regex(
		runbook,
		/node1 eth1 +\| 10 Gbit\/s \| 1500 \| .*tagged 10, 20 +\| node1-bond0: LACP, fast rate/,
	);
	t.regex(runbook, /peer: LACP, slow rate; peer link/);
	t.regex(
		exported(realisticDesign(1, {fabric: 'sites'})).runbook,
		/Spanning tree: RSTP, priority 8192/,
	);
});

for (const [title, management, expected] of [
	['one prefix around them', '192.168.$n.11', ['10.0.0.0/14']],
	[
		'their list afterwards, if the prefix holds other addresses',
		'10.0.$n.11',
		['10.0.0.0/14', 'osd create', '10.1.0.0/24,10.2.0.0/24,10.3.0.0/24', 'restart ceph-osd'],
	],
] as const) {
	test(`OSDs in several subnets get ${title}`, t => {
		const {blocks} = exported(`
schemaVersion: 2
name: racks
providers: {backbone: {preset: routed}}
servers:
  pve1..3:
    interfaces:
      eno1: {address: 10.$n.0.11/24, gateway: 10.$n.0.1}
      eno2: {address: ${management}/24}
uplinks: {pve1..3-up: {from: pve$n.eno1, to: backbone}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eno1}]}
  ceph: {over: eno1, monitors: [pve1..3], osds: {pve1..3: 1}}
`);
		const scripts = blocks.map(({script}) => script).join('\n');
		t.deepEqual(scripts.match(/(?<=cluster_network = )[^|]+|osd create|restart ceph-osd/g), [
			...new Set([...expected, 'osd create']),
		]);
	});
}

test('Ceph gets its cluster network, and a manager beside each further monitor (long)', t => {
	const text = gallery('company').replace('over: bond0', '$&\n    cluster_network: eth1');
	t.like(optionsOf(text, 'pveceph init')[0], {
		network: '10.3.0.0/24',
		'cluster-network': '10.2.0.0/24',
	});
	t.is(optionsOf(text, 'pveceph mgr create').length, 4);
	t.is(optionsOf(text, 'ha-manager add').length, 80);
	t.like(optionsOf(text, 'pvesh set /cluster/options')[0], {
		migration: 'type=secure,network=10.0.0.0/24',
	});
});

test('migration, replication and backup get their networks and limits', t => {
	const company = gallery('company')
		.replace('{over: vmbr0}', '{over: bond0, limit: 8192kbit}')
		.replace('every: 1d', 'every: 6h, limit: 16384kbit');
	t.like(optionsOf(company, 'pvesh set /cluster/options')[0], {
		migration: 'type=secure,network=10.3.0.0/24',
		bwlimit: 'migration=1000',
	});
	t.like(optionsOf(company, 'pvesh create /cluster/backup')[0], {
		schedule: '*/6:00',
		bwlimit: '2000',
	});
	const pair = `${gallery('two-nodes-and-a-pi')}traffic: {replication: {limit: 80Mbit}}\n`;
	t.like(optionsOf(pair, 'pvesr create-local-job')[0], {rate: '10'});
});

test('a design that names no migration network gets none, because its tests used the nodes’ names', t => {
	t.deepEqual(optionsOf(companyDesign(3, 3), 'pvesh set /cluster/options'), []);
});

for (const spare of [1, 4]) {
	test(`node ${spare} of four gets its 0 votes from the design’s corosync.conf, as pvecm cannot write them`, t => {
		const {runbook, read} = exported(designWithVotes([1, 2, 3, 4].map(n => Number(n !== spare))));
		t.notRegex(runbook, /--votes/);
		t.regex(runbook, new RegExp(`apply.sh pve-corosync[^]*0 votes for node ${spare}`));
		t.regex(
			read('n1/etc/corosync/corosync.conf'),
			new RegExp(`name: n${spare}[^}]*quorum_votes: 0`),
		);
	});
}

test('pvecm gives a node several votes by itself', t => {
	const {runbook} = exported(designWithVotes([1, 1, 1, 2]));
	t.regex(runbook, /--nodeid 4 --votes 2/);
	t.notRegex(runbook, /pve-corosync/);
});

test('a replica is never older than the design allows', t => {
	const schedules = ['90s', '7min', '100min', '48h'].map(
		every =>
			optionsOf(
				gallery('two-nodes-and-a-pi').replace('15min', every),
				'pvesr create-local-job',
			)[0]?.['schedule'],
	);
	t.deepEqual(schedules, ['*/1', '*/6', '*/1:00', '00:00']);
});

const ruled = (s1: string, s2: string, preset = 'proxmox-ve-9'): string =>
	withPreset(servicesText(), preset)
		.replace(/( {2}s1: .*)\}/, `$1, ${s1}}`)
		.replace(/( {2}s2: .*)\}/, `$1, ${s2}}`);

test('priorities go to the HA manager as a rule, or before version 9 as a group', t => {
	const rules = ['group: {n1: 2, n2: 1}, strict: false', 'failback: false'] as const;
	t.deepEqual(optionsOf(ruled(...rules), 'ha-manager rules add node-affinity'), [
		{nodes: 'n1:2,n2:1,n3:0', strict: '1', resources: 'vm:100'},
	]);
	t.deepEqual(optionsOf(ruled(...rules, 'proxmox-ve-8'), 'ha-manager groupadd'), [
		{nodes: 'n1:2,n2:1,n3:0', restricted: '1', nofailback: '0'},
		{nodes: 'n1,n2,n3', restricted: '0', nofailback: '1'},
	]);
});

test('guests that stay together share one node rule, without priorities', t => {
	const group = 'group: [n1, n2], strict: false';
	const text = ruled(group, `${group}, togetherWith: [s1]`);
	t.deepEqual(optionsOf(text, 'ha-manager rules add node-affinity'), [
		{nodes: 'n1,n2', strict: '0', resources: 'vm:100,vm:101'},
	]);
	t.deepEqual(optionsOf(text, 'ha-manager rules add resource-affinity'), [
		{affinity: 'positive', resources: 'vm:100,vm:101'},
	]);
});

test('a rule that Proxmox VE would refuse is named at the top instead', t => {
	for (const text of [
		ruled('failback: true', 'apartFrom: [s1]'),
		ruled('failback: false', 'apartFrom: [s1]', 'proxmox-ve-8'),
	]) {
		const {left, runbook} = exported(text);
		t.regex(left, /refuses the rules that keep s1/);
		t.notRegex(runbook, /resource-affinity/);
	}
});

test('corosync.conf is replaced only for what pvecm does not write, and consensus follows the token', t => {
	const plain = exported(gallery('three-mini-pcs'));
	t.notRegex(plain.runbook, /pve-corosync/);
	t.notRegex(plain.read('pc1/etc/corosync/corosync.conf'), /consensus/);
	const tuned = exported(
		gallery('three-mini-pcs').replace(
			'{links:',
			'{totem: {consensus: 9000}, quorum: {wait_for_all: 1}, links:',
		),
	);
	t.regex(tuned.runbook, /does not write: `consensus: 9000`, `wait_for_all: 1`\.[^]*pve-corosync/);
});

test('a QDevice is set up by the stack’s own tool, with TLS where that has it', t => {
	const text = gallery('two-nodes-and-a-pi');
	t.regex(exported(text).read('pve1/etc/corosync/corosync.conf'), /tls: on/);
	const odd = realisticDesign(1, {nodes: 3, hasQdevice: true});
	t.deepEqual(optionsOf(odd, 'pvecm qdevice setup'), [{force: '1'}]);
	const {runbook} = exported(withPreset(text, 'rhel-ha'));
	t.regex(runbook, /pcs quorum device add model net host=192\.168\.1\.13 algorithm=ffsplit/);
	t.notRegex(runbook, /pvecm|apt /);
});

test('names lead to the management address, not to corosync’s link', t => {
	t.regex(exported(gallery('vswitch')).read('node1/etc/hosts'), /^203\.0\.113\.20 node2$/m);
});

test('daemons are installed, and start at boot from their packages’ paths', t => {
	const firewalls = exported(gallery('two-firewalls'));
	t.regex(firewalls.read('fw1/etc/sysctl.d/90-routing.conf'), /ip_forward = 1/);
	t.regex(firewalls.read('fw1/etc/keepalived/keepalived.conf'), /priority 150/);
	t.regex(firewalls.runbook, /apt install -y keepalived[^]*systemctl enable keepalived/);
	t.regex(exported(gallery('full-mesh-ceph')).runbook, /openvswitch-switch[^]*apply\.sh network/);
});

test('a node’s routing daemon is turned on in a file that Proxmox VE does not rewrite', t => {
	for (const [protocol, daemon] of [
		['openfabric', 'fabricd'],
		['ospf', 'ospfd'],
	]) {
		const text = gallery('routed-mesh-ceph')
			.replace(/protocol: \w+/, `protocol: ${protocol}`)
			.replaceAll(/ +hello.*\n/g, '');
		const {network, read, runbook} = exported(text);
		for (const {device} of network.cluster?.members ?? []) {
			t.regex(read(`${device}/etc/default/frr`), new RegExp(`^${daemon}=yes$`, 'm'));
			t.regex(read(`${device}/apply.sh`), /routing \d+ \/etc\/default\/frr/);
		}
		t.regex(runbook, /frr-pythontools[^]*frr\.conf\.local/);
		// Proxmox VE would change that line back, and restart FRR for it.
		t.notRegex(runbook, /sed .*\/etc\/frr\/daemons/);
		t.regex(exported(withPreset(text, 'corosync-3')).runbook, /sed .*\/etc\/frr\/daemons/);
	}
});

test('a design’s texts stay text', t => {
	const markup = '<img src=x> [a](b) `c` | *d*\n# e\n```bash\nreboot';
	const text = gallery('san-two-controllers')
		.replace(
			/^title: .*/m,
			`title: ${JSON.stringify(markup)}\nassumptions: [${JSON.stringify(markup)}]`,
		)
		.replace('the storage box', JSON.stringify(markup));
	const {files, runbook} = exported(text);
	t.is(runbook.match(/&lt;img src=x&gt; \\\[a\\\]\(b\) \\`c\\` \\\| \\\*d\\\* \\# e /g)?.length, 3);
	t.notRegex(runbook, /<img|^# e|^reboot/m);
	t.deepEqual(
		files.filter(file => file.text.includes('img src')).map(({path}) => path),
		['RUNBOOK.md'],
	);
});

test('stretch mode is set up by Ceph’s own commands, after each server has its site', t => {
	const text = readFileSync('test/fixtures/reality/incidents/33-ceph-stretch/design.yaml', 'utf8');
	const {runbook} = exported(text);
	const order = [
		'ceph osd crush move node03 datacenter=dc2',
		'ceph mon set election_strategy connectivity',
		'ceph mon set_location node06 datacenter=dc3',
		'ceph mon enable_stretch_mode node06 stretch datacenter',
	].map(line => runbook.indexOf(line));
	t.false(order.includes(-1));
	t.deepEqual(
		order,
		order.toSorted((a, b) => a - b),
	);
});

test('a design’s fencing becomes commands of pcs, without its passwords', t => {
	const runbook = (fencing: string): string => exported(pacemakerText({fencing})).runbook;
	t.regex(
		runbook('agent: fence_ipmilan, at: mg, pcmk_delay_base: {n1: 10s}'),
		/stonith create fence-n1 fence_ipmilan ip=<BMC-OF-n1> .* pcmk_host_list=n1 pcmk_delay_base=10s\n/,
	);
	t.regex(
		runbook('agent: fence_watchdog'),
		/sbd enable .*\npcs cluster stop --all\npcs cluster start .*\n.*stonith-watchdog-timeout=10s/,
	);
	t.regex(runbook('stonith-enabled: false'), /stonith-enabled=false/);
});

test('an imported address with a gateway outside its subnet is exported as it was', t => {
	const text = 'auto eth0\niface eth0 inet static\n\taddress 192.0.2.29/32\n\tgateway 192.0.2.1\n';
	const design = importFiles([{name: 'interfaces', text}]).text ?? '';
	t.true(exported(design).read('node1/etc/network/interfaces').includes(`${text}\n`));
});

test('a backup is never rarer than designed, and old ones are pruned', t => {
	const jobOf = (every: string) =>
		optionsOf(
			gallery('company').replace('every: 1d', `every: ${every}`),
			'pvesh create /cluster/backup',
		)[0];
	t.like(jobOf('36h'), {schedule: '00:00'});
	t.like(jobOf('4d'), {schedule: 'wed,sat 00:00'});
	t.like(jobOf('5h'), {schedule: '*/4:00'});
	t.regex(jobOf('1d')?.['prune-backups'] ?? '', /^keep-last=/);
});

test('replication on a corosync link is limited by its jobs, whatever limit migrations have', t => {
	const runbookWith = (traffic: string) =>
		exported(`${gallery('two-nodes-and-a-pi')}traffic: ${traffic}\n`);
	const unlimited = runbookWith('{migration: {limit: 80Mbit}}');
	t.regex(unlimited.runbook, /pvesr update .* --rate \d/);
	t.notRegex(
		unlimited.left,
		/pvesr update/,
		'the verdict does not rely on a limit that is not set',
	);
	t.notRegex(runbookWith('{replication: {limit: 80Mbit}}').runbook, /pvesr update <JOB>/);
});

test('the runbook has firewalls pass storage, backups, VRRP and ICMP', t => {
	const needs = {
		'company-san': /3260.*ICMP/,
		company: /8007/,
		'drbd-pair': /7788/,
		'two-firewalls': /protocol 112/,
	};
	for (const [name, ports] of Object.entries(needs)) t.regex(exported(gallery(name)).left, ports);
});

test('each supply has its feed', t => {
	const {runbook} = exported(gallery('company-san'));
	t.regex(runbook, /^\| .*node1 to node3.*\| ups1 +\| ups2 +\|$/m);
	t.regex(runbook, /^\| switch2 +\| ups2 +\| +\|$/m);
});

test('DRBD is started by its unit or by Pacemaker, never by both', t => {
	const alone = exported(gallery('drbd-pair'));
	t.regex(alone.runbook, /systemctl enable drbd/);
	const managed = exported(
		gallery('drbd-pair').replace(
			'preset: proxmox-ve-9',
			'preset: rhel-ha\n  fencing: {agent: fence_watchdog}',
		),
	);
	t.regex(managed.runbook, /systemctl disable drbd/);
	t.regex(managed.left, /ocf:linbit:drbd/);
});
