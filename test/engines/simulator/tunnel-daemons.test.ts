/** What the end of a tunnel's daemon, and a long silence, do to the cluster above it. The lab's figures are from OpenVPN 2.6 and corosync 3.1.7. */
import test from 'ava';
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import {chaosTest} from '../../_support/chaos.ts';
import {timesOf} from '../../fidelity/tunnels/times.ts';

const NODES = ['node1', 'node2', 'node3'];

const star = ({keys = '', transport = 'knet', address = ''}): string => `
schemaVersion: 2
name: star
providers: {public: {preset: routed}}
servers:
  node1..3: {interfaces: {eth0: {address: 198.18.$n.2/24, gateway: 198.18.$n.1}}}
uplinks:
  node1..3-public: {from: node$n.eth0, to: public, rate: 1Gbit}
overlays:
  vpn:
    {kind: openvpn, server: node1, clients: [node2..3], clientToClient: true, ${keys}
     subnet: 10.2.0.0/24, addresses: {node1..3: 10.2.0.1..3}, mtu: 1400}
stack:
  preset: corosync-3
  corosync: {totem: {token: 3000, transport: ${transport}}, links: [{over: vpn}]}
requirements: {profile: rhel-ha}
${address}`;

const SHORT_KEEPALIVE = 'keepalive: {interval: 1s, timeout: 5s},';

const killOf = (target: string, seconds: number) => [
	{fault: 'daemon-kill', daemon: 'overlay', target, for: `${seconds}s`},
	{wait: `${seconds + 45}s`},
];

const NO_SPLIT = {splitBrain: 'none'};

async function rejoinAfterLongCut(keys: string): Promise<number> {
	const steps = [{fault: 'cable-cut', target: 'cable:node2-public', for: '900s'}, {wait: '1200s'}];
	const {events} = await chaosTest(star({keys}), {steps, expect: NO_SPLIT});
	return timesOf(events, NODES).rejoin;
}

test('after a cut of 15 minutes a client waits out its pause, unless the design limits that (long)', async t => {
	const inLabSeconds = 86;
	t.true(Math.abs((await rejoinAfterLongCut(SHORT_KEEPALIVE)) - inLabSeconds) < 5);
	// A client repeats its first packet after at most 30 s.
	t.true((await rejoinAfterLongCut(`${SHORT_KEEPALIVE} retryPauseMax: 1s,`)) < 35);
});

test('a client without a route fails at once, and so backs off within a minute', async t => {
	const down = {fault: 'interface-down', target: 'node2', interface: 'eth0', for: '80s'};
	const test = {steps: [down, {wait: '150s'}], expect: NO_SPLIT};
	const {events} = await chaosTest(star({keys: SHORT_KEEPALIVE}), test);
	// 5 s of silence, six pauses of 1 s, and then 2, 4, 8, 16, 32 and 64 s.
	t.true(timesOf(events, NODES).rejoin > 5 + 6 + 126 - 80 - 1);
});

test('a thawed client reads its old packets, and so waits out its timeout although the server has dropped it', async t => {
	const steps = [{fault: 'node-freeze', target: 'node3', for: '25s'}, {wait: '70s'}];
	const design = star({keys: 'keepalive: {interval: 2s, timeout: 10s},'});
	const {events} = await chaosTest(design, {steps, expect: NO_SPLIT});
	const inLabSeconds = 13;
	t.true(Math.abs(timesOf(events, NODES).rejoin - inLabSeconds) < 3);
});

test('no tunnel comes up with a keepalive that OpenVPN refuses', async t => {
	const design = star({keys: 'keepalive: {interval: 0s, timeout: 5s},'});
	const {events} = await chaosTest(design, {steps: [{wait: '10s'}], expect: NO_SPLIT});
	t.true(events.some(({kind}) => kind === 'membership'));
	t.false(events.some(({kind}) => kind === 'tunnel'));
});

const stuckNodes = (events: readonly HistoryEvent[]): readonly string[] =>
	events.flatMap(event => (event.kind === 'quorum' && event.isStuck === true ? event.node : []));

test('a multicast node without its tap forms no membership, and its old quorum does not count', async t => {
	const design = star({keys: 'keepalive: {interval: 10s, timeout: 60s},', transport: 'udp'});
	const expect = {withoutQuorumMax: '30s'};
	const {events, failed} = await chaosTest(design, {steps: killOf('node1', 40), expect});
	t.deepEqual(stuckNodes(events), ['node1']);
	t.deepEqual(failed, ['withoutQuorumMax']);
});

test('a cluster has not settled while a node without its tap still reports quorum', async t => {
	const steps = [{fault: 'daemon-kill', daemon: 'overlay', target: 'node3'}, {wait: 'settled'}];
	const expect = {quorate: ['node1', 'node2']};
	const {failed, events} = await chaosTest(star({transport: 'udp'}), {steps, expect});
	const settled = events.findIndex(
		event => event.kind === 'waited' && event.condition === 'settled',
	);
	t.deepEqual(stuckNodes(events.slice(0, settled)), ['node3']);
	t.deepEqual(failed, []);
});

test('on kronosnet a node without its tap forms a membership of its own', async t => {
	const {events} = await chaosTest(star({}), {steps: killOf('node3', 40), expect: NO_SPLIT});
	t.deepEqual(stuckNodes(events), []);
	t.true(events.some(event => event.kind === 'quorum' && event.node === 'node3' && !event.quorate));
});

test('a new tap is reached only once the old ARP entry has failed, unless its node speaks first', async t => {
	const rejoinOf = async (transport: string): Promise<number> => {
		const test = {steps: killOf('node3', 25), expect: NO_SPLIT};
		return timesOf((await chaosTest(star({transport}), test)).events, NODES).rejoin;
	};
	// The kernel waits 5 s and probes for 3 s.
	t.true((await rejoinOf('udp')) >= 8);
	t.true((await rejoinOf('udpu')) < 3);
});

test('a virtual IP vanishes with its tap: keepalived takes it back later, and ucarp exits', async t => {
	const holdersOf = async (kind: string, holders: string): Promise<readonly string[]> => {
		const address = `addresses: {vip: {kind: ${kind}, address: 10.2.0.100/24, over: vpn, holders: {${holders}}}}`;
		const test = {steps: killOf('node2', 25), expect: NO_SPLIT};
		const {events} = await chaosTest(star({address}), test);
		t.true(timesOf(events, NODES)['two holders'] < 1);
		return events.flatMap(event =>
			event.kind === 'holder' && event.held
				? event.node
				: event.kind === 'daemon' && event.state === 'exited'
					? `${event.daemon} exits`
					: [],
		);
	};
	t.deepEqual(await holdersOf('keepalived', 'node2: {priority: 150}, node3: {priority: 100}'), [
		'node2',
		'node3',
		'node2',
	]);
	t.deepEqual(await holdersOf('ucarp', 'node2: {advskew: 0}, node3: {advskew: 100}'), [
		'node2',
		'address:vip exits',
		'node3',
	]);
});
