/** A first draft in the field's usual words loads in two tries. */
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {printFailure} from '../../../src/cli/text/failure.ts';
import {RingproofError} from '../../../src/core/errors.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {shippedText} from '../../_support/networks.ts';
import {memoryTerminal} from '../../_support/terminal.ts';

const DRAFT = `schemaVersion: 1
name: draft
nodes:
  pve1..3:
    nics:
      eno1: {}
      eno2: {}
      bond0: {type: bond, slaves: [eno1, eno2], mode: lacp}
      vmbr0: {type: bridge, ports: [bond0], ip: 10.0.0.$n/24}
switches: {sw1: {}}
cables:
  pve1..3-a: {ends: [pve$n.eno1, sw1:1], speed: 25G, latency: 0.1ms}
  pve1..3-b: {ends: [pve$n.eon2, sw1], speed: 25G}
stack:
  preset: proxmox
  corosync: {links: [{interface: vmbr0}]}
vms:
  web: {node: pve1, ha: yes, cpu: 4, ram: 8GiB, type: lxc}
`;

function failureOf(text: string): RingproofError {
	try {
		loadNetwork(text, 'draft.yaml');
	} catch (error) {
		if (error instanceof RingproofError) return error;
	}
	throw new Error('The draft was not refused.');
}

function screenOf(text: string): string {
	const {terminal, written} = memoryTerminal();
	printFailure(failureOf(text), terminal);
	return written.err;
}

function corrected(text: string): string {
	const lines = text.split('\n');
	for (const {place, excerpt} of failureOf(text).problems) {
		lines[(place?.line ?? 0) - 1] = excerpt?.corrected ?? 'no correction';
	}
	return lines.join('\n');
}

test('the corrected lines of the first try make a design that loads, without a title', t => {
	t.is(loadNetwork(corrected(DRAFT), 'draft.yaml').title, 'draft');
});

test('short forms of lists, mappings and quantities get corrected lines too', t => {
	const text = DRAFT.replace('name: draft', 'name: My Draft')
		.replace('nodes:', 'hosts:')
		.replace('schemaVersion:', 'version:')
		.replace('eno2: {}', 'eno2:')
		.replace('[eno1, eno2]', 'eno1 eno2')
		.replace('{sw1: {}}', '{sw1: {mtu: jumbo}, sw2: {}}')
		.replace('cables:', 'cables:\n  peer: [sw1, sw2]')
		.replace('{interface: vmbr0}', 'vmbr0')
		.replace('type: lxc', 'replication: {to: pve2, every: daily}');
	t.is(loadNetwork(corrected(text), 'draft.yaml').name, 'my-draft');
});

test('a mistake shows behind a renamed section, a list without names and a misplaced key', t => {
	const cables = 'cables:\n  - {from: pve1.eon1, to: sw1}\npurpose: compnay\nstack:';
	const screen = screenOf(DRAFT.replace(/cables:[^]*stack:/, cables).replace('[bond0]', '[bnod0]'));
	for (const word of ['eon1', 'compnay', 'bnod0'])
		t.regex(screen, new RegExp(`error.*\`${word}\``));
	t.notRegex(screen, /lacks/);
});

test('a wrong name in the hardware shows while the stack is unfinished', t => {
	const screen = screenOf(
		DRAFT.replace('vms:', '  ceph: {monitors: 3}\nvms:').replace('type: bridge, ', ''),
	);
	t.regex(screen, /has no `ports`.*`kind: bridge`/);
	t.regex(screen, /monitors.*such as `\[pve1/);
	t.regex(screen, /`eon2` is not/);
});

test('`quorum` in a scenario is one mistake, for `quorate`', t => {
	const text =
		'schemaVersion: 1\nname: a\ntitle: a\npurpose: a\nsteps:\n  - expect: {quorum: others}';
	const {problems} = t.throws(() => parseScenario(text), {instanceOf: RingproofError});
	t.deepEqual(
		problems.map(({meant}) => meant),
		['quorate'],
	);
});

test('only a key or value that means the same gets a line to paste', t => {
	const lineFor = (from: string, to: string) => {
		const text = corrected(DRAFT);
		return corrected(text.replace(from, to)) === text;
	};
	for (const slip of ['intrefaces:', 'interface:', 'Interfaces:']) {
		t.true(lineFor('interfaces:', slip), slip);
	}
	for (const other of ['subinterfaces:', 'interspaces:']) {
		t.false(lineFor('interfaces:', other), other);
	}
});

test('a mistake is reported once, with its line and the corrected line', t => {
	const screen = screenOf(DRAFT);
	t.is(screen.match(/`speed` is not a key/g)?.length, 1);
	t.regex(screen, /`speed`.*same mistake is on line 13\. Write `rate`/);
	t.regex(screen, /^ +17 \| vms:\n +write \| services:$/m);
});

test('mistakes within a list that should be a mapping show at their own lines', t => {
	const text = DRAFT.replace('switches: {sw1: {}}', 'switches:\n  - name: sw1\n    mut: 9000');
	const screen = screenOf(text);
	t.regex(screen, /`switches` is a list.*such as `\{sw1: \{\}/);
	t.regex(screen, /draft\.yaml:12:5: .*`mut`/);
});

test('no line of another kind of file is shown', t => {
	t.notRegex(screenOf('name: x\npassword: hunter2\n'), /hunter2/);
});

const withGuest = (guest: string): string =>
	corrected(DRAFT).replace(/ {2}web: .*/, () => `  ${guest}`);

test('a missing key hides no wrong name in the stack or the guests', t => {
	const text = withGuest('web: {group: [pev1]}\n  db: {server: pev2, storage: ceph}').replace(
		'services:',
		'  ceph: {monitors: [pev3]}\nservices:',
	);
	const {problems} = failureOf(text);
	t.true(problems.some(({code}) => code === 'missing-key'));
	t.deepEqual(
		problems.filter(({code}) => code !== 'missing-key').map(({word}) => word),
		['pev3', 'pev1', 'pev2'],
	);
});

test('a storage that is named as in Proxmox VE is one mistake, with the line to write', t => {
	for (const [storage, remedy] of [
		['zfs', /`replication: \{to:/],
		['local-zfs, replication: {to: [pve2]}', /is `local`/],
		['local-lvm', /Write `local`/],
		['rbd', /`storage: ceph`.*monitors/],
	] as const) {
		const {problems} = failureOf(withGuest(`web: {server: pve1, storage: ${storage}}`));
		t.is(problems.length, 1);
		t.regex(problems[0]?.remedy ?? '', remedy);
	}
});

test('a network in a guest’s replication gets one error, which leads to `traffic`', t => {
	const {problems} = failureOf(
		withGuest('web: {server: pve1, replication: {to: [pve2], over: vmbr0}}'),
	);
	t.is(problems.length, 1);
	t.regex(problems[0]?.remedy ?? '', /`traffic: \{replication: \{over: /);
});

test('a range of guests is replicated to every listed node but its own', t => {
	const text = withGuest('vm1..2: {server: pve$n, replication: {to: [pve1..2]}}');
	t.deepEqual(
		loadNetwork(text, 'draft.yaml').workload.services.map(guest =>
			guest.replication?.devices.join(),
		),
		['pve2', 'pve1'],
	);
});

test('delay and loss in a scenario lead to `impairment`, and an unknown fault to the list of all', t => {
	for (const [fault, remedy] of [
		['cable-delay', /`fault: impairment` with `extraDelay: /],
		['latency', /`fault: impairment` with `extraDelay: /],
		['packet-loss', /`fault: impairment` with `loss: /],
		['impairment, oneWayDelay: 5ms', /Write `delay`/],
		['earthquake', /scenario-reference\.md lists all faults/],
	] as const) {
		const text = `schemaVersion: 1\nname: a\ntitle: a\npurpose: a\nsteps:\n  - {fault: ${fault}, target: "node:a"}`;
		const {problems} = t.throws(() => parseScenario(text), {instanceOf: RingproofError});
		t.regex(problems[0]?.remedy ?? '', remedy);
	}
});

test('a malformed part is one mistake with an example, and hides no misspelt name', t => {
	for (const [design, right, wrong] of [
		['routed-mesh-ceph', /^ +over: \[.*\n/m, ''],
		['routed-mesh-ceph', /^ +addresses: .*\n/m, ''],
		['routed-mesh-ceph', /links: \[.*\]/, 'links: {over: eth0}'],
		['routed-mesh-ceph', /links: \[.*\]/, 'links: {link0: eth0, link1: lo}'],
		['routed-mesh-ceph', /monitors: \[.*?\]/, 'monitors: {pve1: {}, pve2: {}, pve3: {}}'],
		['routed-mesh-ceph', /osds: \{.*?\}/, 'osds: [pve1: 4, pve2: 4, pve3: 4]'],
		['routed-mesh-ceph', '  switch1: {}', '  - switch1: {}'],
		['routed-mesh-ceph', '  switch1: {}', '  1'],
		['gluster-pair-arbiter', /bricks: \[.*?\], /, ''],
		['gluster-pair-arbiter', /^ +volumes:\n.*\n/m, ''],
	] as const) {
		const text = shippedText(`gallery/${design}`)
			.replace(right, wrong)
			.replace(/(?<=server: \w+)2/, 'x2');
		const [form, ...others] = failureOf(text).problems;
		t.regex(form?.remedy ?? '', /such as `/, String(right));
		t.deepEqual(
			others.map(({word}) => word?.slice(-2)),
			['x2'],
			String(right),
		);
	}
});

test('mistakes show within a tunnel without `kind`, and within a storage without a name', t => {
	const tunnel = shippedText('gallery/rented-wireguard')
		.replace('kind: wire', 'type: wire')
		.replace('members:', 'peers:');
	t.is(loadNetwork(corrected(tunnel), 'draft.yaml').overlays.length, 1);
	const store = shippedText('gallery/drbd-pair')
		.replace(/\{guests: (.*)\}/, '$1')
		.replace('[mini]', '[mnii]');
	t.deepEqual(
		failureOf(store).problems.map(({code, word}) => word ?? code),
		['wrong-form', 'mnii', 'drbd:guests'],
	);
});

test('what has to be survived, written under `survive`, is answered with the purpose that says so', t => {
	for (const [written, purpose] of [
		['[site]', 'two-sites-ha'],
		['[node, Rooms]', 'two-sites-ha'],
		['site', 'two-sites-ha'],
		['[switch]', 'company-ha'],
	] as const) {
		const design = shippedText('gallery/two-rooms').replace(
			'purpose: two-sites-ha',
			`survive: ${written}`,
		);
		const remedies = failureOf(design).problems.map(({remedy}) => remedy);
		t.is(remedies.length, 1);
		t.true(remedies[0]?.includes(`\`purpose: ${purpose}\``), written);
	}
});

test('a misspelt kind of failure under `survive` is corrected', t => {
	const design = shippedText('gallery/two-rooms').replace(
		'purpose: two-sites-ha',
		'survive: {sites: restart}',
	);
	t.like(failureOf(design).problems, [{word: 'sites', meant: 'site'}]);
});
