import test from 'ava';
import {loadNetwork} from '../../../../src/app/design/load-network.ts';
import {RingproofError} from '../../../../src/core/errors.ts';
import {deviceId} from '../../../../src/core/ids.ts';
import {arraysOf} from '../../../../src/model/network/queries/arrays.ts';
import {pathsFrom} from '../../../../src/model/network/queries/disk-paths.ts';
import {portKey} from '../../../../src/model/network/queries/lookup.ts';
import {arrayDesign} from '../../../_support/realistic/arrays.ts';
import {multipathDesign} from '../../../_support/workload-designs.ts';

const SHORT = `schemaVersion: 1
name: short
title: Two nodes and an array
servers:
  node1..2: {interfaces: {a: {address: 10.2.1.$n/24}, b: {address: 10.2.2.$n/24}}}
arrays:
  san:
    capacity: 12TB
    controllers:
      san1..2: {interfaces: {p1: {address: 10.2.1.10$n/24}, p2: {address: 10.2.2.10$n/24}}}
switches: {s1: {}, s2: {}}
cables:
  node1..2-a: {ends: [node$n.a, s1]}
  node1..2-b: {ends: [node$n.b, s2]}
  san1..2-a: {ends: [san$n.p1, s1]}
  san1..2-b: {ends: [san$n.p2, s2]}
stack:
  preset: none
  iscsi: {vms: {target: san, initiators: [node1..2], over: [a, b]}}
`;

const load = (text: string) => loadNetwork(text, 'array.yaml');

function pathsOf(text: string, host: string): readonly string[] {
	return load(text).workload.sharedDisks.flatMap(disk =>
		pathsFrom(disk, deviceId(host)).map(
			({own: initiator, target}) => `${initiator.port} ${portKey(target)}`,
		),
	);
}

/** Each as its code and the text of its line. */
function problemsOf(text: string): readonly (readonly [string, string])[] {
	try {
		load(text);
		return [];
	} catch (error) {
		if (!(error instanceof RingproofError)) {
			throw error;
		}
		const lines = text.split('\n');
		return error.problems.map(({code, place}) => [code, lines[(place?.line ?? 0) - 1] ?? '']);
	}
}

test('an array has controllers, a capacity and a chassis, and its ports in the hosts’ subnets are the paths', t => {
	const network = load(SHORT);
	t.like(arraysOf(network), [{name: 'san', controllers: ['san1', 'san2'], capacityBytes: 12e12}]);
	const chassis = network.failureDomains.find(({id}) => id === 'shared-risk:array-san');
	t.deepEqual(chassis?.devices.map(String), ['san1', 'san2']);
	t.deepEqual(pathsOf(SHORT, 'node1'), ['a san1.p1', 'b san1.p2', 'a san2.p1', 'b san2.p2']);
});

test('controllers that are written as servers are an array too', t => {
	t.like(arraysOf(load(multipathDesign())), [{controllers: ['ca', 'cb'], isDeclared: false}]);
});

test('an array’s ports may share a subnet, and a node’s only as bound paths', t => {
	t.deepEqual(pathsOf(arrayDesign({wiring: 'one-subnet'}), 'node1'), [
		'bond0 east1.a',
		'bond0 east1.b',
		'bond0 east2.a',
		'bond0 east2.b',
	]);
	const shared = SHORT.replace('10.2.2.$n', '10.2.1.5$n');
	t.is(problemsOf(shared.replace('over: [a, b]', 'over: a'))[0]?.[0], 'overlapping-subnets');
});

test('a host sees the targets that it is zoned to, or cabled to', t => {
	const zoned = SHORT.replace('[a, b]}', '[a, b], zoning: {node1: [san1.p1, san2]}}');
	t.deepEqual(pathsOf(zoned, 'node1'), ['a san1.p1', 'a san2.p1', 'b san2.p2']);
	t.is(pathsOf(zoned, 'node2').length, 4);
	const unplugged = SHORT.replace('node1..2-b: {ends: [node$n.b', 'node2-b: {ends: [node2.b');
	t.deepEqual(pathsOf(unplugged, 'node1'), ['a san1.p1', 'a san2.p1']);
	const [disk] = load(unplugged).workload.sharedDisks;
	t.deepEqual(disk?.multipath?.idlePorts.map(portKey), ['node1.b']);
});

test('each path of a host may be named for that host alone', t => {
	const over = '[{a: eth1, ca: eth1}, {a: eth2, b: eth2, cb: eth2}]';
	t.deepEqual(pathsOf(multipathDesign('', over), 'b'), ['eth2 cb.eth2']);
});

test('the paths of HBAs follow the cables', t => {
	t.deepEqual(pathsOf(arrayDesign({protocol: 'sas', wiring: 'direct'}), 'node2'), [
		'to-east1 east1.to-node2',
		'to-east2 east2.to-node2',
	]);
	t.is(pathsOf(arrayDesign({protocol: 'fc', wiring: 'one-switch'}), 'node1').length, 8);
});

test('a mistake in an array is reported once, on its line', t => {
	const mirror = arrayDesign({mirror: 'with-witness', nodes: 2});
	const fc = arrayDesign({protocol: 'fc'});
	for (const [text, code, line] of [
		[SHORT.replace('10.2.1.10$n/24', '10.2.1.300/24'), 'address-invalid', 'san1..2'],
		[SHORT.replace('capacity: 12TB', 'site: attic'), 'unknown-name', 'attic'],
		[SHORT.replace('target: san', 'target: sam'), 'unknown-name', 'iscsi'],
		[
			SHORT.replace('  san:', '  s1:').replace('target: san', 'target: s1'),
			'duplicate-name',
			's1:',
		],
		[SHORT.replace(/10\.2\.(\d)\.10/g, '10.9.$1.10'), 'controller-without-path', 'iscsi'],
		[SHORT.replace('[a, b]}', '[a, b], zoning: {node1: [san3]}}'), 'unknown-name', 'zoning'],
		[SHORT.replace('iscsi', 'fc').replace('[a, b]', 'a'), 'not-an-hba', 'fc'],
		[mirror.replace('with: west', 'with: east'), 'unknown-name', 'with'],
		[mirror.replace('witness: witness', 'witness: west1'), 'witness-is-an-array', 'west1'],
		[fc.replace('kind: hba', 'address: 10.5.0.1/24'), 'hba-on-ethernet', 'a:'],
	] as const) {
		const [[found, written] = ['', ''], ...others] = problemsOf(text);
		t.is(found, code);
		t.true(written.includes(line), `${code}: ${written}`);
		t.deepEqual(code === 'hba-on-ethernet' ? [] : others, [], code);
	}
});
