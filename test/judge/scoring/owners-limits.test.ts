/** Every limit of the owner's is judged, or named as one that was not. */
import test from 'ava';
import {METRICS} from '../../../src/model/network/requirement-line.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

const GLUSTER = 'preset: none, gluster: {over: eth0, volumes: {v: {bricks: [n1..3]}}}';
const proxmox = (version = 9) => `preset: proxmox-ve-${version}, corosync: {links: [{over: eth0}]}`;

/** A round trip crosses four cables. */
const onSwitch = (stack: string, requirements: string, cable = 'oneWayDelay: 1.5ms') =>
	withoutAdvice(`
schemaVersion: 1
name: three
servers: {n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}}
switches: {sw: {}}
cables: {n1..3-lan: {ends: [n$n.eth0, sw], rate: 10Gbit, ${cable}}}
stack: {${stack}}
requirements: {purpose: home, ${requirements}}`);

type Result = ReturnType<typeof onSwitch>;

const checkIn = ({checks}: Result, wanted: string) => checks.find(({id}) => id === wanted);
const unjudgedIn = ({findings}: Result) => findings.filter(({id}) => id.startsWith('unjudged:'));

for (const [requirements, cable, status] of [
	['', 'oneWayDelay: 1.5ms', 'pass'],
	['maxRtt: 2ms', 'oneWayDelay: 1.5ms', 'fail'],
	['maxRtt: 8ms', 'oneWayDelay: 1.5ms', 'pass'],
	['maxRtt: 8ms', 'oneWayDelay: 1.5ms, jitter: 1ms', 'fail'],
	['maxRtt: 50ms', 'oneWayDelay: 5ms', 'fail'],
	['maxRtt: 0.1ms', '', 'unknown'],
	['maxRtt: 0.5ms', '', 'unknown'],
	['maxRtt: 2ms, lines: ["storage-rtt: max < 20ms"]', 'oneWayDelay: 1.5ms', 'fail'],
	['lines: ["storage-rtt: max < 20ms", "storage-rtt: max < 2ms"]', 'oneWayDelay: 1.5ms', 'fail'],
] as const) {
	test(`storage without corosync, with {${requirements}} and cables of {${cable}}: ${status}`, t => {
		const result = onSwitch(GLUSTER, requirements, cable);
		t.like(checkIn(result, 'storage-latency'), {status, gate: true});
		t.deepEqual(unjudgedIn(result), []);
	});
}

test('without corosync, maxRtt also holds on the path that a failure leaves', t => {
	const result = withoutAdvice(`
schemaVersion: 1
name: detour
servers: {n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}}
switches: {s1: {spanningTree: rstp, priority: 4096}, s2..3: {spanningTree: rstp}}
cables:
  n1..3-lan: {ends: [n$n.eth0, s$n], oneWayDelay: 10us}
  near2..3: {ends: [s1, s$n], oneWayDelay: 10us}
  far: {ends: [s2, s3], oneWayDelay: 3ms}
stack: {${GLUSTER}}
requirements: {purpose: home, maxRtt: 2ms}`);
	t.like(checkIn(result, 'storage-latency'), {status: 'pass'});
	t.like(checkIn(result, 'figures-after-failure'), {status: 'fail', gate: true});
});

for (const [metric, {statistics}] of Object.entries(METRICS)) {
	const [statistic = ''] = statistics;
	const line = `${metric}: ${statistic} ${{ratio: '< 1%', count: '>= 3'}[statistic as string] ?? '< 20s'}`;
	test(`“${line}” is named exactly where no check can use it`, t => {
		for (const [stack, used] of [
			[GLUSTER, ['storage-rtt']],
			[proxmox(), ['rtt', 'jitter', 'loss', 'multicast-loss', 'outage']],
		] as const) {
			const named = unjudgedIn(onSwitch(stack, `lines: ["${line}"]`));
			t.deepEqual(
				named.map(({state, text}) => [state, text.includes(line)]),
				used.some(usedMetric => usedMetric === metric) ? [] : [['blocks', true]],
			);
		}
	});
}

test('maxRtt is named where there is no round trip, and a profile’s limits are not', t => {
	t.like(unjudgedIn(onSwitch('preset: none', 'maxRtt: 2ms')), [{id: 'unjudged:max-rtt'}]);
	t.deepEqual(unjudgedIn(onSwitch(GLUSTER, 'profile: pve-2ms')), []);
});

test('the second line for a metric counts too, and more than one failure means two', t => {
	const lossy = onSwitch(
		proxmox(),
		'lines: ["loss: ratio < 5%", "loss: ratio < 0.01%"]',
		'loss: 0.1%',
	);
	t.like(checkIn(lossy, 'packet-loss'), {status: 'fail', gate: true});
	const twoFailures = onSwitch(proxmox(), 'lines: ["failures-survived: count > 1"]', '');
	t.is(twoFailures.verdict, 'not-ready');
	t.deepEqual(unjudgedIn(twoFailures), []);
});

test('three nodes may be 6 ms apart only where the manual of Proxmox VE says so', t => {
	for (const [version, requirements, gate] of [
		[9, '', false],
		[7, '', false],
		[9, 'profile: pve-2ms', true],
		[6, '', true],
		[5, '', true],
	] as const) {
		t.like(checkIn(onSwitch(proxmox(version), requirements), 'ring-latency'), {
			status: 'fail',
			gate,
		});
	}
});
