/** The report claims only what was tested, and counts only the guests and the room that a failure really takes. */
import test from 'ava';
import {openDesign} from '../../src/app/design/design.ts';
import {check, findScenario, init, report} from '../../src/app/index.ts';
import {cephReserveBytes} from '../../src/judge/checks/storage/capacity-with-one-node-down.ts';
import {formatGiB, serverMemory} from '../../src/model/workload/capacity.ts';
import {hasNode, shortTable} from '../../src/report/summary/short-table.ts';
import {workloadText} from '../../src/report/summary/workload.ts';
import {tells} from '../_support/tells.ts';
import {proveWithoutAdvice, withoutAdvice} from '../_support/without-advice.ts';
import {about, idsOf} from '../../src/outcome/disruptions.ts';

const GIB = 2 ** 30;
const NODE = {
	resources: {memory: '128GiB', disk: '1000GiB'},
	interfaces: {eth0: {address: '10.0.0.$n/24'}},
};
const STACK = {preset: 'proxmox-ve-9', corosync: {links: [{over: 'eth0'}]}};
const WITH_QDEVICE = {
	...STACK,
	corosync: {...STACK.corosync, quorum: {device: {net: {host: 'n3'}}}},
};
const ARBITER = {role: 'arbiter', interfaces: {eth0: {address: '10.0.0.3/24'}}};
const REPLICATED = {server: 'n1', highlyAvailable: true, replication: {to: ['n2']}};

/** Three servers on one switch. Each option replaces the section of its name. */
const lan = (sections: Readonly<Record<string, unknown>>): string =>
	JSON.stringify({
		schemaVersion: 2,
		name: 'lan',
		servers: {'n1..3': NODE},
		switches: {sw: {}},
		cables: {'c1..3': {ends: ['n$n.eth0', 'sw'], rate: '10Gbit', length: '10m'}},
		stack: STACK,
		requirements: {purpose: 'home-ha'},
		...sections,
	});

test('slow starts make only the lost node’s guests late, and the advice names them, but not the boot (long)', async t => {
	const design = lan({
		switches: {sw: {}, sw2: {}},
		cables: {
			'c1..3': {ends: ['n$n.eth0', 'sw'], rate: '10Gbit'},
			'isl1..2': {ends: ['sw', 'sw2'], lag: 'isl'},
		},
		stack: {...STACK, ceph: {over: 'eth0', monitors: ['n1..3'], osds: {'n1..3': 2}}},
		services: {'vm1..12': {server: 'n1..3', storage: 'ceph', highlyAvailable: true}},
		traffic: {migration: {workers: 1}},
		times: {guestStart: '3min', guestBoot: '1min'},
	});
	const {result} = await proveWithoutAdvice(design);
	t.like(
		result.users.outages.find(({failures}) => failures.includes('server:n1')),
		{guests: 4},
	);
	t.regex(
		shortTable(result).lines.find(hasNode)?.cells.at(-1) ?? '',
		/^4 restart [^;]*\(too slow\); others pause/,
	);
	const remedy = check(design).result.findings.find(({cause}) => cause === 'slow')?.remedy ?? '';
	tells(t, remedy, ['more starts at a time', 'service-away']);
	t.notRegex(remedy, /LACP|boot faster/);
});

test('a replica that HA may pass over is not denied', t => {
	const result = withoutAdvice(lan({services: {vm: {...REPLICATED, replication: {to: ['n3']}}}}));
	tells(t, shortTable(result).lines.find(hasNode)?.cells.at(-1), [
		'may pick a node without the disk',
	]);
});

for (const tunnel of [{kind: 'vxlan', vni: 10}, {kind: 'tinc'}]) {
	test(`a node without a link does not split a pair’s network of ${tunnel.kind}`, t => {
		const guests = {kind: 'bridge', ports: ['tap0'], mtu: 1400};
		const {consequences} = withoutAdvice(
			lan({
				servers: {'n1..2': {interfaces: {...NODE.interfaces, guests}}, n3: ARBITER},
				overlays: {
					vpn: {...tunnel, members: ['n1', 'n2'], device: 'tap0', underlay: 'eth0', mtu: 1400},
				},
				stack: WITH_QDEVICE,
				services: {vm: {server: 'n1', network: 'guests'}, other: {server: 'n2', network: 'guests'}},
			}),
		);
		const unreached = (failure: string) =>
			consequences
				.filter(({id}) => id === failure)
				.flatMap(({outcome}) => idsOf(about(outcome.disruptions, 'users')));
		t.deepEqual(unreached('cable:c2'), ['other']);
		t.deepEqual(unreached('switch:sw'), ['vm', 'other']);
	});
}

test('two sites get their reserve with one down, and Ceph’s space on all three other hosts', t => {
	const {network} = check(
		init({
			nodes: 4,
			where: 'rooms',
			surviveSite: 'yes',
			storage: 'ceph',
			guests: 4,
			guestMemory: '8GiB',
			guestDisk: '100GiB',
			nodeMemory: '128GiB',
			nodeDisk: '1000GiB',
		}).text,
	);
	const [{totalBytes = 0, reservedBytes = 0} = {}] = serverMemory(network).values();
	const left = formatGiB(totalBytes - reservedBytes - 2 * 8 * GIB);
	tells(t, workloadText({network}), [`node down: ${left}`, 'site down: ']);
	t.is(Math.round((cephReserveBytes(network) ?? 0) / GIB), 3 * (450 - 400));
});

const reserveWith = (memory: string): string | null => {
	const services = {
		moves: {...REPLICATED, group: ['n1', 'n2'], memory},
		stays: {server: 'n1', memory: '20GiB'},
		there: {server: 'n2', memory: '60GiB'},
	};
	const servers = {'n1..3': {...NODE, resources: {memory: '128GiB', hostMemory: '8GiB'}}};
	return workloadText(openDesign(lan({servers, services})));
};

test('the reserve of memory is that of the node where guests restart, without those that cannot move', t => {
	t.regex(reserveWith('50GiB') ?? '', /node down: 10 GiB .* n2\./);
	t.regex(reserveWith('70GiB') ?? '', /node down: none, .* another 10 GiB .* n2\./);
});

test('a check that no repair can answer keeps its own remedy in a design that is not ready', t => {
	const servers = {'n1..1': NODE, 'n2..3': {interfaces: NODE.interfaces}};
	const services = {vm: {...REPLICATED, group: ['n1', 'n2'], memory: '8GiB'}};
	const {verdict, findings, checks} = withoutAdvice(
		lan({servers, services, requirements: {purpose: 'company-ha'}}),
	);
	const memory = checks.find(({id}) => id === 'guests-fit-in-memory');
	t.like({verdict, status: memory?.status}, {verdict: 'not-ready', status: 'unknown'});
	tells(t, findings.find(({id}) => id === 'untested')?.remedy ?? '', [
		memory?.remedy ?? 'a remedy',
	]);
});

test('a power feed that a test only stands for counts as identical', async t => {
	const {result} = await proveWithoutAdvice(
		lan({power: {a: {}, b: {}}, servers: {'n1..3': {...NODE, power: ['a', 'b']}}}),
	);
	const copied = result.consequences.filter(({sameAs}) => sameAs !== undefined);
	t.like(
		copied.find(({id}) => id === 'shared-risk:b'),
		{sameAs: 'shared-risk:a'},
	);
	t.is(copied.length, new Set(result.scenarios.flatMap(({standsFor}) => standsFor)).size);
});

test('resets in vain belong to the failure that costs quorum, whatever else it costs', async t => {
	const nas = {role: 'bystander', interfaces: {eth0: {address: '10.0.0.4/24'}}};
	const {result} = await proveWithoutAdvice(
		lan({
			servers: {'n1..3': NODE, n4: nas},
			cables: {'c1..4': {ends: ['n$n.eth0', 'sw']}},
			stack: {...STACK, nfs: {vms: {server: 'n4', clients: ['n1..3'], over: 'eth0'}}},
			services: {vm: {server: 'n1', highlyAvailable: true, storage: 'nfs:vms'}},
			requirements: {purpose: 'company'},
		}),
		{scenario: [findScenario('switch-down')]},
	);
	const finding = result.findings.find(({checks}) => checks.includes('resets-leave-a-cluster'));
	t.like(finding, {cause: 'storage-path', failures: ['switch:sw']});
});

test('page 1 tells of a release without support', async t => {
	const firstPage = async (preset: string): Promise<string> =>
		(await report(check(lan({stack: {...STACK, preset}})), 'markdown')).split(
			'For the engineer',
		)[0] ?? '';
	t.regex(await firstPage('proxmox-ve-8'), /no more security updates/);
	t.notRegex(await firstPage('proxmox-ve-9'), /security updates/);
});
