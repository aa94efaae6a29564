/** A passed check claims only what it tested, and a figure keeps its source. */
import test from 'ava';
import {openDesign} from '../../../src/app/design/design.ts';
import {cephReserveBytes} from '../../../src/judge/checks/storage/capacity-with-one-node-down.ts';
import type {CheckResult, Result} from '../../../src/judge/scoring/result.types.ts';
import {decidingGuessText} from '../../../src/report/summary/assumed.ts';
import {shortTable} from '../../../src/report/summary/short-table.ts';
import {networkOf} from '../../_support/networks.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {ownCopyOf} from '../../_support/own-scenarios.ts';

const named = ({checks}: Result, id: string): CheckResult | undefined =>
	checks.find(check => check.id === id);

const latencyText = ({answers}: Result): string => answers.latency?.text ?? '';

/** Three nodes on one switch. Each option replaces the section of its name. */
function lan(sections: Readonly<Record<string, unknown>> = {}): string {
	return JSON.stringify({
		schemaVersion: 2,
		name: 'lan',
		servers: {'n1..3': {interfaces: {eth0: {address: '10.0.0.$n/24'}}}},
		switches: {sw: {}},
		cables: {'c1..3': {ends: ['n$n.eth0', 'sw'], rate: '10Gbit'}},
		stack: {preset: 'proxmox-ve-9', corosync: {links: [{over: 'eth0'}]}},
		requirements: {purpose: 'home'},
		...sections,
	});
}

/** A ping whose replies all took about this long. */
const ping = (between: string, ms: number, keys: Readonly<Record<string, unknown>> = {}) => ({
	between: between.split(' '),
	sent: 400,
	received: 400,
	min: `${ms}ms`,
	mean: `${ms + 0.1}ms`,
	median: `${ms + 0.1}ms`,
	p99AtLeast: `${ms + 0.2}ms`,
	p99AtMost: `${ms + 0.4}ms`,
	max: `${ms + 0.4}ms`,
	...keys,
});

/** Three rented nodes at these places. */
const rented = (places: readonly string[], pings: readonly unknown[] = []): string =>
	lan({
		sites: Object.fromEntries(places.map((place, index) => [`s${index + 1}`, {place}])),
		providers: {net: {preset: 'routed'}},
		servers: {
			'n1..3': {
				site: 's$n',
				interfaces: {eth0: {address: '198.18.$n.2/24', gateway: '198.18.$n.1'}},
			},
		},
		uplinks: {'u1..3': {from: 'n$n.eth0', to: 'net'}},
		switches: undefined,
		cables: undefined,
		...(pings.length > 0 && {pings}),
	});

const PLACES = ['fsn1', 'nbg1', 'hel1'];

const steadily = async (text: string): Promise<Result> =>
	(await proveWithoutAdvice(text, {scenario: [ownCopyOf('steady-state')]})).result;

test('a loss is reported for the pair whose ping lost it, with that ping’s figure', async t => {
	const text = rented(PLACES, [
		ping('n1 n2', 3),
		ping('n1 n3', 25, {received: 397}),
		ping('n2 n3', 24),
	]);
	for (const result of [withoutAdvice(text), await steadily(text)]) {
		const loss = named(result, 'packet-loss');
		t.like(loss, {status: 'fail', values: {pair: 'n1 and n3'}});
		t.true(Math.abs(Number(loss?.values['lossRatio']) - 3 / 400) < 1e-9);
		t.regex(latencyText(result), /25\.2 to 25\.4 ms idle between n1 and n3 \(pinged\)\./);
	}
});

test('a clean ping does not disprove a loss that the design states', t => {
	const cables = {c1: {ends: ['n1.eth0', 'sw'], loss: '1%'}, 'c2..3': {ends: ['n$n.eth0', 'sw']}};
	const pings = [ping('n1 n2', 0.2), ping('n1 n3', 0.2), ping('n2 n3', 0.2, {received: 399})];
	const loss = named(withoutAdvice(lan({cables, pings})), 'packet-loss');
	t.true(Math.abs(Number(loss?.values['lossRatio']) - (1 - 0.99 ** 2)) < 1e-9);
});

test('a pinged range leaves out the estimate for another pair', t => {
	const result = withoutAdvice(rented(PLACES, [ping('n1 n3', 25)]));
	t.deepEqual(result.latency?.own, {lowMs: 25.2, highMs: 25.4, usualMs: 25.1});
	t.regex(
		latencyText(result),
		/25\.2 to 25\.4 ms idle between n1 and n3 \(pinged\)\. Other pairs may take up to 5\d/,
	);
});

test('a short ping gives a bound, which is about its slow replies if it lies above the fastest', t => {
	const short = {
		between: ['n1', 'n3'],
		sent: 4,
		received: 4,
		min: '33ms',
		mean: '71ms',
		max: '120ms',
	};
	const textOf = (entry: object) => latencyText(withoutAdvice(rented(PLACES, [entry])));
	t.regex(
		textOf({...short, p99AtLeast: '78ms'}),
		/usually 71 ms between n1 and n3, but slow replies take 78 ms or more/,
	);
	t.regex(
		textOf({...short, mean: '33ms', max: '34ms', p99AtLeast: '33.5ms'}),
		/but slow replies take 33\.5 ms or more/,
	);
	t.regex(
		textOf({...short, mean: '33ms', max: '34ms'}),
		/: 33 to 50\.1 ms idle between n1 and n3 \(partly pinged\)/,
	);
});

const tenReplies = (between: string, ms: number) =>
	ping(between, ms, {sent: 10, received: 10, p99AtMost: undefined});

test('an estimate far above the replies of a short ping is no high end', t => {
	const text = rented(
		['fsn1', 'fsn1', 'Limburg an der Lahn'],
		[tenReplies('s1 s3', 5.6), tenReplies('s2 s3', 5.6)],
	).replace('routed', 'internet');
	const result = withoutAdvice(text);
	t.like(result.latency, {lowMs: 5.8, highMs: null});
	t.regex(latencyText(result), /slow replies take 5\.8 ms or more \(partly pinged\)/);
});

test('a fast short ping takes no yes away, and does not vouch for the estimate', t => {
	const cables = {'c1..3': {ends: ['n$n.eth0', 'sw'], rate: '10Gbit'}};
	const figures = {min: '0.02ms', mean: '0.02ms', max: '0.03ms'};
	const pings = ['n1 n2', 'n1 n3', 'n2 n3'].map(pair => ({
		between: pair.split(' '),
		sent: 10,
		received: 10,
		...figures,
	}));
	const [unpinged, pinged] = [withoutAdvice(lan({cables})), withoutAdvice(lan({cables, pings}))];
	t.is(pinged.answers.latency?.mark, unpinged.answers.latency?.mark);
	t.is(pinged.latency?.highMs, unpinged.latency?.highMs);
	t.regex(latencyText(pinged), /\(estimated\)/);
});

test('a p99 that lies clearly above the usual reply is called that of slow replies', t => {
	const tail = {p99AtLeast: '26.3ms', p99AtMost: '26.5ms', max: '26.5ms'};
	t.regex(
		latencyText(withoutAdvice(rented(PLACES, [ping('n1 n3', 25, tail)]))),
		/usually 25\.1 ms between n1 and n3, but slow replies take 26\.3 to 26\.5 ms \(pinged\)/,
	);
});

const statuses = (result: Result, ids: readonly string[]) =>
	ids.map(id => named(result, id)?.status);

test('without a distance, nothing about round trips passes and none is typical', t => {
	const apart = (length: object) =>
		withoutAdvice(
			lan({
				sites: {a: {}, b: {}},
				servers: {
					'n1..2': {site: 'a', interfaces: {eth0: {address: '10.0.0.$n/24'}}},
					n3: {site: 'b', interfaces: {eth0: {address: '10.0.0.3/24'}}},
				},
				switches: {sw: {site: 'a'}, far: {site: 'b'}},
				cables: {
					'c1..2': {ends: ['n$n.eth0', 'sw'], rate: '25Gbit'},
					c3: {ends: ['n3.eth0', 'far'], rate: '25Gbit'},
					line: {ends: ['sw', 'far'], rate: '25Gbit', ...length},
				},
				stack: {
					preset: 'proxmox-ve-9',
					corosync: {links: [{over: 'eth0'}]},
					ceph: {over: 'eth0', monitors: ['n1..3'], osds: {'n1..3': 2}},
				},
			}),
		);
	const ids = ['ring-latency', 'latency-effects', 'storage-latency'];
	t.deepEqual(statuses(apart({length: '100m'}), ids), ['pass', 'pass', 'pass']);
	const unknown = apart({});
	t.deepEqual(statuses(unknown, ids), ['unknown', 'not-applicable', 'not-applicable']);
	t.not(named(unknown, 'ring-under-load')?.status, 'pass');
	t.regex(unknown.answers.latency?.text ?? '', /^Latency is unknown: [\d.]+ ms or more idle/);
});

test('in a cluster that does not form, no failure is ticked and no owner’s limit is called unused', t => {
	const requirements = {purpose: 'home', maxRtt: '2ms'};
	const ids = ['ring-latency', 'packet-loss', 'ring-mtu', 'required-failures-survived'];
	t.deepEqual(new Set(statuses(withoutAdvice(lan({requirements})), ids)), new Set(['pass']));
	const result = withoutAdvice(lan({requirements, cables: {'c1..2': {ends: ['n$n.eth0', 'sw']}}}));
	t.false(statuses(result, ids).includes('pass'));
	t.false(result.findings.some(({id}) => id.startsWith('unjudged')));
	t.false(
		shortTable(result).lines.some(({tone, cells}) => tone === 'pass' || cells.includes('holds')),
	);
});

test('a missing querier is named before the failure of the switch', t => {
	const {answers} = withoutAdvice(
		lan({
			switches: {sw: {igmpSnooping: true}},
			stack: {preset: 'proxmox-ve-5', corosync: {links: [{over: 'eth0'}]}},
			services: {'vm1..3': {server: 'n1..3'}},
			requirements: {purpose: 'company'},
		}),
	);
	t.regex(answers.quorum?.text ?? '', /^Quorum is at risk: multicast/);
});

const pair = (quorum: object, fencing?: object): Result =>
	withoutAdvice(
		lan({
			servers: {'n1..2': {interfaces: {eth0: {address: '10.0.0.$n/24'}}}},
			cables: {'c1..2': {ends: ['n$n.eth0', 'sw']}},
			stack: {preset: 'rhel-ha', corosync: {links: [{over: 'eth0'}], quorum}, fencing},
		}),
	);

test('an even split is reported as the quorum options decide it', t => {
	const reasonOf = (quorum: object): string =>
		named(pair(quorum, {'stonith-enabled': false}), 'even-votes')?.reason ?? '';
	t.regex(reasonOf({two_node: false}), /quorum needs 2/);
	t.regex(reasonOf({two_node: true}), /both sides keep quorum/);
	t.regex(reasonOf({two_node: false, auto_tie_breaker: true}), /tie breaker keeps quorum/);
});

test('a pair that fences without wait_for_all can do so in a loop', t => {
	const fencing = {agent: 'fence_ipmilan', at: 'sw', pcmk_delay_base: {n1: '10s'}};
	const ids = ['quorum-configuration', 'fencing-race'];
	t.deepEqual(statuses(pair({two_node: true}, fencing), ids), ['pass', 'pass']);
	const looping = pair({two_node: true, wait_for_all: false}, fencing);
	t.deepEqual(statuses(looping, ids), ['fail', 'not-applicable']);
	t.true(looping.answers.quorum?.findings.includes('quorum-configuration'));
});

test('a fallback link that misses 2 ms is an exception to the answer on latency', t => {
	const withSpare = (oneWayDelay: string) =>
		withoutAdvice(
			lan({
				servers: {
					'n1..3': {interfaces: {eth0: {address: '10.0.0.$n/24'}, eth1: {address: '10.0.1.$n/24'}}},
				},
				switches: {sw: {}, spare: {}},
				cables: {
					'c1..3': {ends: ['n$n.eth0', 'sw']},
					'd1..3': {ends: ['n$n.eth1', 'spare'], oneWayDelay},
				},
				stack: {preset: 'proxmox-ve-9', corosync: {links: [{over: 'eth0'}, {over: 'eth1'}]}},
			}),
		).answers.latency?.mark;
	t.deepEqual(['0.2ms', '0.7ms', '7.5ms'].map(withSpare), ['pass', 'accepted', 'accepted']);
});

test('the answer names the owner’s limit beside a stricter one of the platform', t => {
	const cables = {'c1..3': {ends: ['n$n.eth0', 'sw'], oneWayDelay: '0.7ms'}};
	const result = withoutAdvice(lan({cables, requirements: {purpose: 'home', maxRtt: '10ms'}}));
	t.regex(latencyText(result), /Your limit is 10 ms\. Proxmox VE allows 5 ms/);
});

test('resets that the purpose allows are not said to have left a cluster', async t => {
	const services = {
		vm: {server: 'n1', highlyAvailable: true, replication: {to: ['n2', 'n3'], every: '15min'}},
	};
	const proved = async (purpose: string) =>
		(
			await proveWithoutAdvice(lan({services, requirements: {purpose}}), {
				scenario: ['node-crash', 'switch-down'].map(ownCopyOf),
			})
		).result;
	const allowed = await proved('home-ha');
	t.like(named(allowed, 'resets-leave-a-cluster'), {status: 'pass'});
	t.regex(named(allowed, 'resets-leave-a-cluster')?.reason ?? '', /no node left/);
	t.regex(named(allowed, 'services-come-back')?.reason ?? '', /stay down if switch .?sw.? fails/);
	t.is(named(await proved('company-ha'), 'services-come-back')?.status, 'not-applicable');
});

test('Ceph’s reserve with a node down is the free space of the other nodes', t => {
	const network = networkOf(
		lan({
			servers: {
				'n1..3': {resources: {disk: '1000GiB'}, interfaces: {eth0: {address: '10.0.0.$n/24'}}},
			},
			stack: {
				preset: 'proxmox-ve-9',
				corosync: {links: [{over: 'eth0'}]},
				ceph: {over: 'eth0', monitors: ['n1..3'], osds: {'n1..3': 2}},
			},
			services: {vm: {server: 'n1', storage: 'ceph', disk: '300GiB'}},
		}),
	);
	// A lost OSD is rebuilt on the other one of its node, up to 90 % of that half.
	t.is(Math.round((cephReserveBytes(network) ?? 0) / 2 ** 30), 2 * (450 - 300));
});

test('DRBD’s io-error gets a note where guests are on it', t => {
	const checkWith = (policy: string) => {
		const drbd = {
			r0: {nodes: ['n1', 'n2', 'n3'], over: 'eth0', quorum: 'majority', 'on-no-quorum': policy},
		};
		const stack = {preset: 'proxmox-ve-9', corosync: {links: [{over: 'eth0'}]}, drbd};
		const services = {vm: {server: 'n1', storage: 'drbd:r0'}};
		return withoutAdvice(lan({stack, services})).findings.find(
			({id}) => id === 'failover-keeps-writes',
		);
	};
	t.is(checkWith('suspend-io'), undefined);
	t.is(checkWith('io-error')?.state, 'note');
});

test('no guess of init is named for a design that is not ready', t => {
	const assumptions = ['Do backups cross the network? None are assumed.'];
	const textOf = (purpose: string) => {
		const design = openDesign(
			lan({assumptions, services: {vm: {server: 'n1'}}, requirements: {purpose}}),
		);
		return decidingGuessText({result: withoutAdvice(design), network: design.network});
	};
	t.regex(textOf('home') ?? '', /no backups/);
	t.is(textOf('company-ha'), null);
});
