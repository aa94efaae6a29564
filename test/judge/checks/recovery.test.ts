import {lanDesign} from '../../_support/lan-design.ts';
import {formed} from '../../engines/simulator/_support/lan.ts';
import {linksVsToken} from '../../../src/judge/checks/recovery/links-vs-token.ts';
import test from 'ava';

import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {ran} from '../../_support/history.ts';
import {outcome, withCluster} from '../../_support/judged.ts';
import {networkOf, shippedNetwork} from '../../_support/networks.ts';
import {tells} from '../../_support/tells.ts';

const network = shippedNetwork('openvpn-two-node');
const NODES = ['serveur1', 'serveur2'] as const;

const cut: readonly Effect[] = [
	{kind: 'cut', cable: cableId('uplink1'), direction: 'both', mode: 'silent'},
];
const daemonDies: readonly Effect[] = [
	{kind: 'daemon', device: deviceId('serveur1'), daemon: 'overlay:vpn', action: 'kill'},
];

type Story = {
	readonly id?: string;
	readonly effects?: readonly Effect[];
	readonly healAtMs: number;
	/** Of one membership of all; `null`: never again. */
	readonly reformedAtMs: number | null;
};

/** Broken at 1 s; the quorum is lost at 3.2 s. */
function outage({
	id = 'uplink-down:uplink1',
	effects = cut,
	healAtMs,
	reformedAtMs,
}: Story): ScenarioRun {
	const endMs = Math.max(healAtMs, reformedAtMs ?? 0, 3200) + 12_000;
	return ran(id, story => {
		story.at(0).whole(NODES);
		story.at(1000).phase('faults', 'begin');
		story.at(1000).fault('fault', 'start', effects);
		const heal = (): void => {
			story.at(healAtMs).fault('fault', 'heal', effects);
		};
		if (healAtMs < 3200) {
			heal();
		}
		story.at(3200).formed('serveur1', [1], false);
		story.at(3200).formed('serveur2', [2], false);
		story.at(6400).phase('faults', 'end');
		if (healAtMs >= 3200) {
			heal();
		}
		if (reformedAtMs !== null) {
			for (const node of NODES) {
				story.at(reformedAtMs).formed(node, [1, 2], true);
			}
		}
		story.at(endMs).phase('settle', 'end');
	});
}

test('a daemon whose restart costs two minutes misses the limit of 50 s', t => {
	// Killed at 1 s, back at 2 s; the clients notice after 120 s without an answer.
	const run = outage({
		id: 'vpn-daemon-restarts',
		effects: daemonDies,
		healAtMs: 2000,
		reformedAtMs: 121_000,
	});
	const {status, reason, remedy, values} = outcome('outage-after-fault', network, [run]);
	t.is(status, 'fail');
	t.is(values['longestMs'], 121_000 - 3200);
	tells(t, reason, ['vpn-daemon-restarts']);
	tells(t, remedy, ['vpn']);
	const together = outcome('comes-together-again', network, [run]);
	t.is(together.status, 'pass');
	t.is(together.values['slowestMs'], 121_000 - 2000);
});

test('48 s without quorum are within the limit, and a risk where a watchdog resets nodes', t => {
	const runs = [outage({effects: daemonDies, healAtMs: 2000, reformedAtMs: 3200 + 48_000})];
	const withWatchdog = (haFencing: boolean) =>
		outcome('outage-after-fault', withCluster(network, {haFencing}), runs);
	t.like(withWatchdog(false), {status: 'pass'});
	t.like(withWatchdog(true), {status: 'fail', gate: false});
});

test('as long as the fault lasts is the fault’s own time', t => {
	const run = outage({healAtMs: 90_000, reformedAtMs: 91_500});
	const {status, values} = outcome('outage-after-fault', network, [run]);
	t.is(status, 'pass');
	t.is(values['longestMs'], 91_500 - 90_000);
});

test('a quorum that was not back when the watching ended is neither good nor bad', t => {
	const run = outage({healAtMs: 7000, reformedAtMs: null});
	t.is(outcome('outage-after-fault', network, [run]).status, 'unknown');
	const together = outcome('comes-together-again', network, [run]);
	t.is(together.status, 'fail');
	tells(t, together.reason, ['5 min 30 s']);
});

test('nothing broken is nothing known', t => {
	const steady = ran('steady-state', story => {
		story.at(0).whole(NODES);
	});
	t.is(outcome('outage-after-fault', network, [steady]).status, 'unknown');
	t.is(outcome('comes-together-again', network, [steady]).status, 'unknown');
});

test('a cut that is no single failure does not count as an outage', t => {
	const three = shippedNetwork('reference-three-node');
	const cables = three.cables.filter(({a, b}) => [a.device, b.device].some(end => end === 'node1'));
	const effects = cables.map(({id}): Effect => ({
		kind: 'cut',
		cable: id,
		direction: 'both',
		mode: 'silent',
	}));
	const run = ran('servers-apart', story => {
		story.at(0).whole(['node1', 'node2', 'node3']);
		story.at(1000).phase('faults', 'begin');
		story.at(1000).fault('cut', 'start', effects);
		story.at(5000).formed('node1', [1], false);
		story.at(9000).phase('faults', 'end');
	});
	t.is(outcome('outage-after-fault', three, [run]).status, 'unknown');
});

test('a tunnel’s timers are compared with token and consensus, a ring without one is not asked', t => {
	t.is(outcome('token-vs-tunnel-restart', network).status, 'fail');
	const [vpn] = network.overlays;
	if (vpn === undefined) {
		throw new Error('no overlay');
	}
	const recovery = {...vpn.recovery, peerLossNoticedMsMax: 2000, restartOutageMsMax: 2200};
	const quick = {...network, overlays: [{...vpn, recovery}]};
	t.is(outcome('token-vs-tunnel-restart', quick).status, 'pass');
	const reference = shippedNetwork('reference-three-node');
	t.is(outcome('token-vs-tunnel-restart', reference).status, 'not-applicable');
});

test('token and consensus have to end within 45 s, where there is a watchdog', t => {
	t.is(outcome('token-vs-watchdog', network).status, 'not-applicable');
	const fenced = withCluster(network, {haFencing: true});
	t.is(outcome('token-vs-watchdog', fenced).status, 'pass');
	const {totem} = network.cluster ?? {};
	if (totem === undefined) {
		throw new Error('no totem section');
	}
	// 32 nodes at 3000/650: 3000 + 30 · 650 = 22 500 ms, consensus 1.2 times that: 49.5 s, which is too much.
	const slow = (effectiveTokenMs: number) => ({
		...totem,
		effectiveTokenMs,
		consensusMs: 1.2 * effectiveTokenMs,
	});
	const judged = (tokenMs: number) =>
		outcome('token-vs-watchdog', withCluster(fenced, {totem: slow(tokenMs)}));
	t.like(judged(22_500), {status: 'fail'});
	t.is(judged(22_500).gate, undefined);
	// In time, but not if consensus takes a second round: 14.7 + 2 × 1.2 × 14.7 s are 50 s.
	t.like(judged(20_400), {status: 'fail', gate: false});
	t.is(judged(14_600).status, 'pass');
});

test('three members need a consensus timeout longer than the token; below the join timeout none start', t => {
	const judged = (nodeCount: number, consensusMs: number) => {
		const text = lanDesign(nodeCount).replace(
			'token: 1000',
			`token: 1000, consensus: ${consensusMs}`,
		);
		return outcome('consensus-vs-token', networkOf(text));
	};
	// The token of three nodes is 1650 ms, and the join timeout 50 ms.
	t.is(judged(3, 1650).status, 'pass');
	t.like(judged(3, 1649), {status: 'fail', gate: false});
	t.like(judged(3, 49), {status: 'fail', gate: true});
	t.is(judged(2, 900).status, 'not-applicable');
	t.like(judged(2, 49), {status: 'fail', gate: true});
});

test('A heartbeat that outlasts the token makes a second link useless, and the check says so', async t => {
	const design = (more: string): string =>
		lanDesign(3, 2).replace('{over: eth0}', `{over: eth0${more}}`);
	const lostMembers = async (more: string): Promise<boolean> => {
		const {sim} = await formed(design(more));
		// kronosnet is patient with a link that has just come up.
		await sim.pass(60_000);
		const before = sim.history().length;
		await sim.apply('cut', [
			{kind: 'cut', cable: cableId('cable1-0'), direction: 'both', mode: 'silent'},
		]);
		await sim.pass(20_000);
		return sim
			.history()
			.slice(before)
			.some(event => event.kind === 'membership');
	};
	const verdict = (more: string) =>
		linksVsToken.judge({network: networkOf(design(more)), runs: []}).status;
	t.false(await lostMembers(''));
	t.is(verdict(''), 'pass');
	// The token of that design is 1 s, and 650 ms for the third node.
	const slow = ', knet_ping_interval: 500, knet_ping_timeout: 5000';
	t.true(await lostMembers(slow));
	t.is(verdict(slow), 'fail');
});
