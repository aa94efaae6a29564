/** Bridges, bonds, loops, storage beside the ring, and the sizes of packets: judged by the design alone. */
import {readFileSync} from 'node:fs';
import test from 'ava';

import {CHECKS} from '../../../src/judge/checks/index.ts';
import type {CheckOutcome} from '../../../src/judge/checks/check.types.ts';
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {ran} from '../../_support/history.ts';
import {greMeshText} from '../../_support/gre-mesh.ts';
import {networkOf, shippedNetwork, shippedText} from '../../_support/networks.ts';
import {bondedText} from '../../engines/simulator/_support/bonded.ts';
import {bridgedText} from '../../engines/simulator/_support/bridged.ts';
import {realisticDesign} from '../../_support/realistic/design.ts';
import {tells} from '../../_support/tells.ts';

function judged(text: string, id: string): CheckOutcome {
	const check = CHECKS.find(candidate => candidate.id === id);
	if (check === undefined) {
		throw new Error(`No check ${id}`);
	}
	return check.judge({network: networkOf(text), runs: []});
}

test('a loop of bridges without a spanning tree fails, and is named', t => {
	const loop = judged(bridgedText({spanningTree: 'none'}), 'broadcast-loops');
	t.is(loop.status, 'fail');
	tells(t, loop.reason, ['n1', 'n2', 'n3']);
	t.is(judged(bridgedText({spanningTree: 'rstp'}), 'broadcast-loops').status, 'pass');
	t.is(judged(bridgedText({spanningTree: 'none', open: true}), 'broadcast-loops').status, 'pass');
});

test('hellos that are given up before fabricd has ended its first exchange are named', t => {
	const mesh = readFileSync(
		new URL('../../../../test/fixtures/designs/routed-mesh.yaml', import.meta.url),
		'utf8',
	);
	t.is(judged(mesh, 'repaired-cable-used').status, 'pass');
	const short = judged(
		mesh.replace('helloMultiplier: 3', 'helloMultiplier: 2'),
		'repaired-cable-used',
	);
	t.is(short.status, 'fail');
	t.deepEqual(short.values, {exchangeMs: 4000});
	t.is(judged(mesh.replace(/\n\s+hello\w+: \w+/g, ''), 'repaired-cable-used').status, 'pass');
});

/** A run in which frames go round from 10 s on; `null`: until its end at 60 s. */
function stormy(untilMs: number | null): ScenarioRun {
	const note = (atMs: number, devices: string): HistoryEvent => ({
		seq: atMs,
		atMs,
		kind: 'note',
		topic: 'broadcast-storm',
		text: devices === '' ? 'The loop is open again.' : `Frames go round at ${devices}.`,
		values: {devices},
	});
	const run = ran('cable-cut', ({at}) => {
		at(0).phase('faults', 'begin');
		at(60_000).phase('faults', 'end');
	});
	const storm = [note(10_000, 'n1, n2'), note(10_500, 'n1, n2, n3')];
	const end = untilMs === null ? [] : [note(untilMs, '')];
	return {...run, events: [...run.events, ...storm, ...end]};
}

function judgedStorm(untilMs: number | null): CheckOutcome | undefined {
	const network = networkOf(bridgedText({spanningTree: 'rstp'}));
	const check = CHECKS.find(({id}) => id === 'broadcast-loops');
	return check?.judge({network, runs: [stormy(untilMs)]});
}

test('a loop that the spanning tree opens within some hellos is borne, one that stays is not', t => {
	// Whatever joins the storm meanwhile, it is one storm.
	const brief = judgedStorm(11_500);
	t.is(brief?.status, 'pass');
	t.is(brief?.values['stormMs'], 1500);
	// Three hellos of 2 s.
	t.is(judgedStorm(16_000)?.status, 'pass');
	t.is(judgedStorm(16_001)?.status, 'fail');
	const lasting = judgedStorm(null);
	t.is(lasting?.status, 'fail');
	t.is(lasting?.values['stormMs'], 50_000);
	tells(t, lasting?.reason, ['50 s', 'n1', 'n2']);
});

test('a bond into one switch is no loop, with a bridge on it or without', t => {
	t.is(judged(bondedText(), 'broadcast-loops').status, 'pass');
	t.is(judged(shippedText('campus-san'), 'broadcast-loops').status, 'pass');
	const bridged = bondedText().replaceAll(
		/bond0: \{(.*), address: (10\.0\.0\.\d\/24)\}/g,
		'bond0: {$1}\n      br0: {kind: bridge, ports: [bond0], address: $2}',
	);
	t.is(judged(bridged.replace('{over: bond0}', '{over: br0}'), 'broadcast-loops').status, 'pass');
});

test('RSTP needs 6 s for a silent cable and STP 50 s, against token and consensus', t => {
	// Three members: the token is 1000 + 650 ms, consensus 1.2 times that.
	const short = judged(bridgedText(), 'switching-vs-token');
	t.is(short.status, 'fail');
	t.deepEqual(short.values, {silentMs: 6000, carrierMs: 0, tokenAndConsensusMs: 1650 + 1980});
	const long = judged(bridgedText({tokenMs: 3000}), 'switching-vs-token');
	t.is(long.status, 'pass');
	t.is(long.values['tokenAndConsensusMs'], 3650 + 4380);
	const stp = judged(bridgedText({spanningTree: 'stp', tokenMs: 3000}), 'switching-vs-token');
	t.is(stp.status, 'fail');
	t.is(stp.values['silentMs'], 20_000 + 2 * 15_000);
});

test('a mesh of tunnels waits for three hellos, or for BFD', t => {
	// The token is 1000 + 650 ms, consensus 1.2 times that.
	const blind = judged(greMeshText(), 'switching-vs-token');
	t.is(blind.status, 'fail');
	t.is(blind.values['silentMs'], 3 * 2000);
	t.regex(blind.remedy ?? '', /gre1\d/);
	const watched = judged(greMeshText({bfd: '{minRx: 200ms}'}), 'switching-vs-token');
	t.is(watched.status, 'pass');
	t.is(watched.values['silentMs'], 3 * 200);
	// 2 × 2 s are more than token and consensus together.
	const slow = judged(greMeshText({bfd: '{minTx: 2s, multiplier: 2}'}), 'switching-vs-token');
	t.is(slow.status, 'fail');
	t.is(slow.values['silentMs'], 2 * 2000);
});

test('BFD is heard by RSTP alone', t => {
	const bfd = '{}';
	t.is(judged(greMeshText({bfd}), 'bfd-is-heard').status, 'pass');
	const plain = judged(greMeshText({bfd, spanningTree: 'stp'}), 'bfd-is-heard');
	t.is(plain.status, 'fail');
	tells(t, plain.reason, ['gre12', 'gre13', 'gre23']);
	t.is(judged(greMeshText({bfd, spanningTree: 'none', open: true}), 'bfd-is-heard').status, 'fail');
	t.is(judged(greMeshText(), 'bfd-is-heard').status, 'not-applicable');
});

test('slow LACP is too late for the token and for the watchdog, fast LACP for neither', t => {
	const slow = bondedText({lacpRate: 'slow', tokenMs: 3000});
	t.is(judged(slow, 'switching-vs-token').status, 'fail');
	t.is(judged(slow, 'switching-vs-token').values['silentMs'], 3 * 30_000);
	const fast = bondedText({lacpRate: 'fast', tokenMs: 3000});
	t.is(judged(fast, 'switching-vs-token').status, 'pass');
	t.is(judged(fast, 'switching-vs-watchdog').status, 'not-applicable', 'nothing is fenced');
	const network = networkOf(slow);
	const cluster = network.cluster === null ? null : {...network.cluster, haFencing: true};
	const check = CHECKS.find(({id}) => id === 'switching-vs-watchdog');
	const watchdog = check?.judge({network: {...network, cluster}, runs: []});
	t.is(watchdog?.status, 'fail');
	t.deepEqual(watchdog?.values, {mendsMs: 90_000, watchdogMs: 41_000});
});

test('a bond with LACP and a port with STP carry too late for a booting node', t => {
	// The wait of 802.1AX is 2 s; consensus is 1980 ms with a token of 1000 ms and three members.
	t.is(judged(bondedText(), 'network-before-cluster').status, 'fail');
	t.is(judged(bondedText({tokenMs: 3000}), 'network-before-cluster').status, 'pass');
	t.is(judged(bondedText({mode: 'active-backup'}), 'network-before-cluster').values['readyMs'], 0);
	const stp = bondedText({mode: 'active-backup', spanningTree: 'stp', tokenMs: 3000});
	t.is(judged(stp, 'network-before-cluster').values['readyMs'], 30_000);
	t.is(judged(stp, 'network-before-cluster').status, 'fail');
});

test('a ring on the cables of its storage fails, one with cables of its own does not', t => {
	const shared = judged(shippedText('nonprofit-two-plus-one'), 'ring-and-storage');
	t.is(shared.status, 'fail');
	tells(t, shared.reason, ['Ceph']);
	t.is(judged(shippedText('campus-san'), 'ring-and-storage').status, 'pass');
	t.is(judged(shippedText('openvpn-two-node'), 'ring-and-storage').status, 'not-applicable');
});

test('storage with large packets over a narrow cable fails', t => {
	t.is(judged(shippedText('campus-san'), 'path-mtu').status, 'pass');
	const narrow = shippedText('campus-san').replace(
		'{ends: [blades2, access], vlans: {tagged: [5]}, mtu: 9000,',
		'{ends: [blades2, access], vlans: {tagged: [5]}, mtu: 1500,',
	);
	const outcome = judged(narrow, 'path-mtu');
	t.is(outcome.status, 'fail');
	t.is(outcome.values['passesBytes'], 1500);
	t.is(outcome.values['sentBytes'], 9000);
});

test('a tunnel that splits its packets loses none, one that does not loses the large ones', t => {
	t.is(judged(shippedText('openvpn-two-node'), 'path-mtu').status, 'pass');
	const network = shippedNetwork('openvpn-two-node');
	const unfragmented = {
		...network,
		overlays: network.overlays.map(overlay => ({...overlay, splitsLargePackets: false})),
	};
	const check = CHECKS.find(({id}) => id === 'path-mtu');
	const outcome = check?.judge({network: unfragmented, runs: []});
	const [overlay] = network.overlays;
	t.is(outcome?.status, 'fail');
	t.is(outcome?.values['sentBytes'], (overlay?.innerMtuBytes ?? 0) + (overlay?.overheadBytes ?? 0));
});

test('the failover time of the network below is reported with the protocol, its time and the better setting', t => {
	tells(t, judged(shippedText('campus-san'), 'switching-vs-token').reason, [
		'bond1',
		'hv1',
		'1 min 30 s',
		'3.63 s',
	]);
	tells(t, judged(shippedText('campus-san'), 'switching-vs-token').remedy, ['lacpRate']);
	tells(t, judged(bondedText({lacpRate: 'fast', tokenMs: 1000}), 'switching-vs-token').reason, [
		'bond0',
		'n1',
	]);
	tells(t, judged(bridgedText(), 'switching-vs-token').reason, ['RSTP']);
	t.deepEqual(judged(shippedText('openvpn-two-node'), 'network-before-cluster').values, {
		readyMs: 0,
	});
});

test('of the paths that lose packets, the one whose MTU falls shortest is reported', t => {
	const text = shippedText('campus-san').replace(
		'{ends: [blades2, access], vlans: {tagged: [5]}, mtu: 9000,',
		'{ends: [blades2, access], vlans: {tagged: [5]}, mtu: 1500,',
	);
	const {reason, remedy, values} = judged(text, 'path-mtu');
	tells(t, reason, ['9000 bytes', '1500']);
	tells(t, remedy, ['1500']);
	t.like(values, {sentBytes: 9000, passesBytes: 1500});
	const fitting = judged(shippedText('campus-san'), 'path-mtu');
	tells(t, fitting.reason, ['5']);
	t.deepEqual(fitting.values, {ways: 5, split: 0});
	const split = judged(shippedText('openvpn-two-node'), 'path-mtu');
	tells(t, split.reason, ['1']);
	t.deepEqual(split.values, {ways: 1, split: 1});
});

test('the switch that storage falls back to has to take packets as large as the first one', t => {
	const bonded = (name: string, number: number) =>
		`  ${name}: {interfaces: {eth0: {}, eth1: {}, bond0: {kind: bond, mode: active-backup, ports: [eth0, eth1], mtu: 9000, address: 10.0.0.${number}/24}}}`;
	const text = (backupMtu: number) =>
		[
			'schemaVersion: 1',
			'name: fallback',
			'title: Two switches for storage',
			'servers:',
			bonded('a', 1),
			bonded('b', 2),
			`switches: {first: {mtu: 9000}, second: {mtu: ${backupMtu}}}`,
			'cables:',
			...['a', 'b'].flatMap(name => [
				`  ${name}1: {ends: [${name}.eth0, first]}`,
				`  ${name}2: {ends: [${name}.eth1, second]}`,
			]),
			'stack: {preset: none, gluster: {over: bond0, volumes: {images: {bricks: [a, b]}}}}',
			'',
		].join('\n');
	t.is(judged(text(9000), 'path-mtu').status, 'pass');
	const narrow = judged(text(1500), 'path-mtu');
	t.is(narrow.status, 'fail');
	tells(t, narrow.reason, ['switch', '9000 bytes', '1500']);
});

test('LACP over two switches asks for a stack or an MLAG pair', t => {
	const id = 'bonds-meet-one-switch';
	t.is(judged(bondedText(), id).status, 'pass');
	t.is(judged(bondedText({mode: 'active-backup', switches: 2}), id).status, 'not-applicable');
	const scattered = bondedText({switches: 2});
	const half = judged(scattered, id);
	t.is(half.status, 'fail');
	t.is(half.gate, false);
	tells(t, half.reason, ['n1.bond0', 'sw1', 'sw2']);
	const fixed = judged(
		scattered.replaceAll(/mode: 802.3ad, lacpRate: fast/g, 'mode: balance-xor'),
		id,
	);
	t.is(fixed.gate, true);
	const unmanaged = judged(bondedText().replace('spanningTree: none', 'kind: unmanaged'), id);
	t.is(unmanaged.status, 'fail');
	tells(t, unmanaged.reason, ['unmanaged', 'sw1']);
	for (const key of ['mlag', 'stack']) {
		const splittable = scattered.replaceAll('spanningTree: none', `${key}: core`);
		t.like(judged(splittable, id), {status: 'fail', isNote: undefined});
		tells(t, judged(splittable, id).reason, ['keepalive', 'trunk']);
		const united = splittable.replaceAll(`${key}: core`, '$&, keepalive: true');
		t.is(judged(united, id).status, 'pass');
		t.is(judged(united, 'broadcast-loops').status, 'pass');
	}
});

test('two cables between switches are a loop, and as one aggregate they are none', t => {
	const trunk = '  trunk: {ends: [sw1, sw2], oneWayDelay: 0.1ms}';
	const plain = bondedText({mode: 'active-backup', switches: 2});
	const twice = plain.replace(trunk, `${trunk}\n${trunk.replace('trunk', 'trunk2')}`);
	t.is(judged(twice, 'broadcast-loops').status, 'fail');
	const lag = twice.replaceAll('ends: [sw1, sw2]', 'ends: [sw1, sw2], lag: trunk');
	t.is(judged(lag, 'broadcast-loops').status, 'pass');
	t.is(judged(lag, 'bonds-meet-one-switch').status, 'pass');
});

test('a stack restarts as a whole, an MLAG pair one by one', t => {
	const united = (key: string): Network =>
		networkOf(bondedText({switches: 2}).replaceAll('spanningTree: none', `${key}: core`));
	const risks = (key: string): readonly string[] =>
		united(key)
			.failureDomains.filter(({kind}) => kind === 'shared-risk')
			.flatMap(({devices}) => devices);
	t.deepEqual(risks('stack'), ['sw1', 'sw2']);
	t.deepEqual(risks('mlag'), []);
});

test('a second corosync link on the same slow bond covers for nothing, one on other NICs does', t => {
	const statusOf = (fabric: 'mlag-vlans' | 'mlag', lacpRate: 'slow' | 'fast') =>
		judged(
			realisticDesign(1, {nodes: 3, storage: 'replicated', hasHa: true, fabric, lacpRate}),
			'switching-vs-watchdog',
		).status;
	t.is(statusOf('mlag-vlans', 'slow'), 'fail');
	t.is(statusOf('mlag-vlans', 'fast'), 'pass');
	t.not(statusOf('mlag', 'slow'), 'fail');
});
