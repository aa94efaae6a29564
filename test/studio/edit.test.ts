/** The studio's edits, one by one: what each writes, and what it leaves alone. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {type Design, openDesign} from '../../src/app/design/design.ts';
import {init} from '../../src/app/init/init.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {judge} from '../../src/judge/scoring/judge.ts';
import {applyEdit} from '../../src/studio/edit/apply-edit.ts';
import type {StudioEdit} from '../../src/studio/edit/edit.types.ts';
import {cableChoices} from '../../src/studio/edit/networks.ts';
import {pastePing} from '../../src/studio/edit/paste-ping.ts';
import {formatErrorForPage, NOT_LOADED} from '../../src/studio/play/error-text.ts';
import {priceEdit} from '../../src/studio/edit/prices.ts';
import {equalPieces, hardwareOf} from '../../src/report/summary/hardware.ts';

const START = readFileSync('src/studio/designs/three-servers.yaml', 'utf8');
const GUESTS = ['web', 'mail', 'shop', 'files'];

const after = (text: string, ...edits: readonly StudioEdit[]): Design =>
	edits.reduce<Design>((design, edit) => applyEdit(design, edit), openDesign(text));

const violated = ({network}: Design): readonly string[] =>
	judge({network, runs: []}).consequences.flatMap(({id, status}) =>
		status === 'violated' ? [id] : [],
	);

test('an edit keeps the version of the file', t => {
	for (const version of [1, 2]) {
		const start = START.replace(/^schemaVersion: 2$/m, `schemaVersion: ${version}`);
		t.is<number, number>(
			specOf(after(start, {kind: 'add-server', like: 'node3'}).text).schemaVersion,
			version,
		);
	}
});

test('a server is added, wired like the chosen one, and comments stay', t => {
	const {text, network} = after(START, {kind: 'add-server', like: 'node3'});
	t.is(network.cluster?.members.length, 4);
	t.true(network.cables.some(({id}) => id === 'node4-switch1'));
	t.deepEqual(Object.keys(specOf(text).stack.ceph?.osds ?? {}).at(-1), 'node4');
	t.regex(text, /^# The studio’s first example/);
});

test('a title that counts the nodes, switches or guests follows an edit, and other numbers stay', t => {
	const node: StudioEdit = {kind: 'add-server', like: 'node3'};
	const cases: readonly (readonly [string, StudioEdit, string])[] = [
		['3 nodes in one room', node, '4 nodes in one room'],
		['3 nodes in one room', {kind: 'remove-device', id: 'node1'}, '2 nodes in one room'],
		['Three nodes and one switch', node, 'Four nodes and one switch'],
		['Three nodes and one switch', {kind: 'add-switch'}, 'Three nodes and two switches'],
		['3 nodes, 4 guests', {kind: 'guest-count', count: 1}, '3 nodes, 1 guest'],
		['Rack 3, 13 nodes later', node, 'Rack 3, 13 nodes later'],
		['Two nodes and a spare', node, 'Two nodes and a spare'],
	];
	const titled = (title: string): string => {
		const {text} = init({nodes: 3, guests: 4, network: 'single', storage: 'local'});
		return text.replace(/^title: .*/m, `title: ${title}`);
	};
	for (const [title, edit, expected] of cases) {
		t.is(after(titled(title), edit).network.title, expected);
	}
});

test('a setting changes its own line, and what is not there is refused', t => {
	const settings = [{path: ['cables', 'node1-switch1', 'oneWayDelay'], value: '2ms'}];
	const {text, network} = after(START, {kind: 'set', settings});
	t.is(network.cables[0]?.impairment.aToB.oneWayDelayMs, 2);
	t.is(text.replace(', oneWayDelay: 2ms', ''), START);
	t.throws(() => after(START, {kind: 'remove-cable', cable: 'nowhere'}), {message: /nowhere/});
});

test('cables are drawn between any two devices, plugged in elsewhere, and go with what they end at', t => {
	const joined = after(
		START,
		{kind: 'add-switch'},
		{kind: 'add-cable', between: ['node1', 'switch2']},
		{kind: 'add-cable', between: ['node2', 'switch2']},
	);
	const segment = joined.network.segments.find(({switches}) => switches.join() === 'switch2');
	t.is(segment?.subnets.length, 1, 'both new NICs are in one subnet');
	const moved = after(joined.text, {
		kind: 'move-cable',
		cable: 'node2-switch2',
		end: 1,
		to: 'node3',
	});
	t.true(moved.network.cables.some(({id}) => id === 'node2-node3'));
	const {network} = after(moved.text, {kind: 'remove-device', id: 'node3'});
	t.is(network.cables.map(({id}) => id).join(), 'node1-switch1,node2-switch1,node1-switch2');
});

test('without node3 its guests run elsewhere, and a QDevice can take its vote', t => {
	const {network} = after(START, {kind: 'remove-device', id: 'node3'}, {kind: 'add-qdevice'});
	t.is(
		network.workload.services.map(({name, server}) => `${name}@${server}`).join(),
		'web@node1,mail@node2,shop@node1,files@node2',
	);
	t.is(network.cluster?.qdevice?.votes, 1);
});

test('bonds over a second switch remove the single points of failure of the first design', t => {
	t.true(violated(after(START)).includes('switch:switch1'));
	for (const mode of ['active-backup', '802.3ad'] as const) {
		const bonded = after(START, {kind: 'add-bond', nic: 'eth0', mode});
		t.deepEqual(violated(bonded), [], mode);
		const {servers, stack} = specOf(after(bonded.text, {kind: 'remove-bond', bond: 'bond0'}).text);
		t.deepEqual([servers, stack], [specOf(START).servers, specOf(START).stack]);
	}
});

test('an MLAG pair can lose a peer cable, and a switch', t => {
	const {text} = after(START, {kind: 'add-bond', nic: 'eth0', mode: '802.3ad'});
	const {cables = {}} = specOf(after(text, {kind: 'remove-cable', cable: 'peer-1'}).text);
	t.deepEqual(cables['peer-2'], {ends: ['switch1', 'switch2'], rate: '10Gbit'});
	t.deepEqual(specOf(after(text, {kind: 'remove-device', id: 'switch2'}).text).switches, {
		switch1: {},
	});
});

test('storage comes with its first guest and goes with its last; one in use is not removed', t => {
	const onNfs = after(START, {kind: 'change-guests', names: GUESTS, to: {storage: 'nfs'}});
	t.deepEqual(Object.keys(specOf(onNfs.text).stack).slice(-2), ['corosync', 'nfs']);
	t.throws(() => after(onNfs.text, {kind: 'remove-device', id: 'nas'}), {
		message: /`web` and 3 more .* `nfs:disks`/,
	});
	const onZfs = after(onNfs.text, {kind: 'change-guests', names: GUESTS, to: {storage: 'zfs'}});
	t.like(specOf(onZfs.text).services?.['shop'], {
		replication: {to: ['node1']},
		group: ['node3', 'node1'],
	});
});

test('a renamed server keeps its comment and its node id, also when it is called like a storage', t => {
	const text = START.replace('  node2: {', '  # In the cellar.\n  node2: {');
	const named = after(text, {kind: 'rename', what: 'device', from: 'node2', to: 'ceph'});
	t.regex(named.text, /# In the cellar.\n {2}ceph: \{nodeid: 2/);
	t.regex(named.text, /ceph-switch1: \{ends: \[ceph.eth0, switch1\], rate: 10Gbit\}/);
	t.is(after(named.text, {kind: 'rename', what: 'device', from: 'ceph', to: 'node2'}).text, text);
	for (const to of ['node1', 'node4..6', '']) {
		t.throws(() => after(text, {kind: 'rename', what: 'device', from: 'node2', to}), {
			message: new RegExp(`[\`“]${to}[\`”]`),
		});
	}
});

test('a server that is called like an option of an overlay is renamed without it', t => {
	const text = `schemaVersion: 2
name: tunnel
servers:
  hub: {interfaces: {eth0: {address: 10.1.0.1/24}}}
  timeout: {interfaces: {eth0: {address: 10.1.0.2/24}}}
cables: {line: {ends: [hub.eth0, timeout.eth0]}}
overlays:
  vpn:
    kind: openvpn
    server: hub
    clients: [timeout]
    subnet: 10.2.0.0/24
    addresses: {hub: 10.2.0.1, timeout: 10.2.0.2}
    keepalive: {interval: 5s, timeout: 30s}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: vpn}]}}
`;
	const named = after(text, {kind: 'rename', what: 'device', from: 'timeout', to: 'spoke'});
	t.like(specOf(named.text).overlays, {
		vpn: {addresses: {spoke: '10.2.0.2'}, keepalive: {timeout: '30s'}},
	});
});

test('ranges grow with the cluster', t => {
	const {text} = after(
		init({nodes: 5, network: 'mlag', storage: 'ceph', purpose: 'company-ha', guests: 80}).text,
		{kind: 'guest-count', count: 100},
		{kind: 'add-server', like: 'node5'},
	);
	t.regex(text, /^ {2}guest1\.\.100:/m);
	t.regex(text, /^ {2}node1\.\.6:/m);
});

const COMPANY = readFileSync('topology/gallery/company.yaml', 'utf8');

const failedChecks = ({network}: Design): readonly string[] =>
	judge({network, runs: []}).checks.flatMap(({id, status}) => (status === 'fail' ? [id] : []));

test('a new cable gets the address, speed and VLAN of its network, or a bond where the server is on that', t => {
	const ends = {kind: 'connect', server: 'backup', to: 'switch2'} as const;
	const joined = after(COMPANY, {...ends, subnet: '10.3.0.0/24'});
	t.like(specOf(joined.text), {
		servers: {backup: {interfaces: {eth1: {address: '10.3.0.6/24'}}}},
		cables: {'backup-switch2': {rate: '25Gbit', vlans: {untagged: 13}}},
	});
	const bonded = after(COMPANY, {...ends, subnet: '10.0.0.0/24'});
	const interfaces = Object.values(specOf(bonded.text).servers['backup']?.interfaces ?? {});
	t.like(interfaces.at(-1), {kind: 'bond', address: '10.0.0.20/24'});
	t.deepEqual([joined, bonded].map(failedChecks), [[], []]);
});

test('a NIC that has lost its cable gets one like its neighbours’', t => {
	const design = after(
		COMPANY,
		{kind: 'remove-cable', cable: 'node2-ring2'},
		{kind: 'connect', server: 'node2', to: 'switch2', subnet: '10.2.0.0/24'},
	);
	t.like(specOf(design.text).cables?.['node2-switch2'], {
		ends: ['node2.eth1', 'switch2'],
		vlans: {untagged: 12},
	});
	t.deepEqual(failedChecks(design), []);
});

test('one price is for all equal parts, and a bare number gets the currency', t => {
	const {network} = openDesign(COMPANY);
	const edits = equalPieces(network).map(pieces =>
		priceEdit(specOf(COMPANY), pieces, {text: String(pieces.length), currency: 'CHF'}),
	);
	const priced = after(COMPANY, ...edits);
	const priceOf = (name: string) =>
		hardwareOf(priced.network).find(({names}) => names.includes(name))?.price;
	t.deepEqual(
		['node5', 'switch1', 'switch2', 'backup'].map(name => priceOf(name)?.amount),
		[5, 2, 2, 1],
	);
	t.true(hardwareOf(priced.network).every(({price}) => price?.currency === 'CHF'));
	t.regex(priced.text, /node1\.\.5:/);
});

test('a line can have a monthly price, and what is no price is refused with an example', t => {
	const text = readFileSync('topology/gallery/two-firewalls.yaml', 'utf8');
	const typed = (price: string, place = 'uplinks.line1') =>
		priceEdit(specOf(text), [{places: [place]}], {text: price, currency: 'EUR'});
	const lineAfter = (...prices: readonly string[]) =>
		hardwareOf(after(text, ...prices.map(price => typed(price))).network).find(({names}) =>
			names.includes('line1'),
		);
	for (const rent of ['89.90 a month', '89,90 €/month', 'eur 89.90 per month', '89.9 monthly']) {
		t.like(lineAfter(rent), {price: null, monthlyEur: 89.9}, rent);
	}
	t.like(lineAfter('1,500 + 89 a month'), {price: {amount: 1500}, monthlyEur: 89});
	t.like(lineAfter('500 + 89 a month', ''), {price: null, monthlyEur: null});
	for (const wrong of ['9.800', '-5', 'cheap', '1 + 2', '5 +', '89 USD a month']) {
		t.throws(() => typed(wrong), {message: /write .*`\d/i}, wrong);
	}
	t.throws(() => typed('5 a month', 'switches.switch1'), {message: /costs to buy/});
});

test('nodes that get their second cable one by one have the same bond', t => {
	const nodes = ['node1', 'node2', 'node3'];
	const withSwitch = after(START, {kind: 'add-switch'});
	const [choice] = cableChoices(specOf(withSwitch.text), {server: 'node1', to: 'switch2'});
	const subnet = choice?.subnet ?? null;
	const {text} = after(
		withSwitch.text,
		...nodes.map(server => ({kind: 'connect', server, to: 'switch2', subnet}) as const),
	);
	const {servers, stack} = specOf(text);
	t.deepEqual(
		nodes.map(node => servers[node]?.interfaces['bond0']?.ports),
		nodes.map(() => ['eth0', 'eth1']),
	);
	t.is(typeof stack.ceph?.over, 'string');
});

test('a word of three letters is no currency', t => {
	const price = (text: string) =>
		priceEdit(specOf(START), [{places: ['servers.node1']}], {text, currency: 'EUR'});
	t.throws(() => price('500 net'), {message: /not a price/});
	t.like(price('500 chf'), {settings: [{value: '500 CHF'}]});
});

test('a dollar sign means the design’s dollar, or else that of the US', t => {
	for (const [text, currency, value] of [
		['$9800', 'EUR', '9800 USD'],
		['9,800 $', 'EUR', '9800 USD'],
		['$ 9800', 'CAD', '9800 CAD'],
		['US$9800', 'CAD', '9800 USD'],
	] as const) {
		t.like(priceEdit(specOf(START), [{places: ['servers.node1']}], {text, currency}), {
			settings: [{value}],
		});
	}
});

test('a part of the page that cannot be fetched is reported in the page’s own words', t => {
	t.is(
		formatErrorForPage(new TypeError('Failed to fetch dynamically imported module: part-A.js')),
		NOT_LOADED,
	);
});

test('a note on a pasted ping names no flag of the command line', t => {
	const design = openDesign(readFileSync('topology/gallery/rented-wireguard.yaml', 'utf8'));
	const between = Object.keys(specOf(design.text).servers).slice(0, 2);
	const output =
		'PING 192.0.2.9 (192.0.2.9) 56(84) bytes of data.\n64 bytes from 192.0.2.9: icmp_seq=1 ttl=64 time=0.5 ms\n';
	const {html} = pastePing(design, {output, between});
	t.regex(html, /<em>Over<\/em> /);
	t.notRegex(html, /--over|--between/);
});
