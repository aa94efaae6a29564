/** The complete sentences of the checks on who reaches whom, and what is there only once. */
import test from 'ava';
import {findReachCause} from '../../../src/judge/checks/_reach-causes.ts';
import {deviceId} from '../../../src/core/ids.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {ran} from '../../_support/history.ts';
import {outcome, withCluster} from '../../_support/judged.ts';
import {lanDesign} from '../../_support/lan-design.ts';
import {networkOf, shippedNetwork} from '../../_support/networks.ts';
import {tells} from '../../_support/tells.ts';

const two = shippedNetwork('openvpn-two-node');
const [A, B] = ['serveur1', 'serveur2'] as const;

test('votes are counted, halved and reported', t => {
	tells(t, outcome('even-votes', two).reason, ['2']);
	const heavier = withCluster(two, {
		members: (two.cluster?.members ?? []).map(member => ({...member, votes: 3})),
	});
	tells(t, outcome('even-votes', heavier).reason, ['6', '4']);
	t.deepEqual(outcome('even-votes', heavier).values, {nodeVotes: 6, deviceVotes: 0});
	const device = outcome('even-votes', shippedNetwork('reference-two-node-qdevice'));
	tells(t, device.reason, ['3']);
	t.deepEqual(device.values, {nodeVotes: 2, deviceVotes: 1});
});

/** A start of both members at 10 ms, together from the given time on. */
const start = (id: string, formedAtMs: number): ScenarioRun =>
	ran(id, story => {
		story.at(0).phase('bring-up', 'begin');
		story.at(10).corosync(A, 'started');
		story.at(10).corosync(B, 'started');
		story.at(formedAtMs).formed(A, [1, 2], true);
		story.at(formedAtMs).formed(B, [1, 2], true);
		story.at(5000).phase('bring-up', 'end');
	});

test('starts are counted, and the slowest is reported', t => {
	const {reason, values} = outcome('cluster-forms', two, [start('a', 310), start('b', 1010)]);
	tells(t, reason, ['Both', '2 starts', '1 s']);
	t.deepEqual(values, {members: 2, starts: 2, formed: 2, slowestMs: 1000});
	tells(t, outcome('cluster-forms', two, [start('a', 10)]).reason, ['Both', '1 start']);
	tells(t, outcome('cluster-forms', two).reason, ['Both']);
	const apart = ran('apart', story => {
		story.at(0).phase('bring-up', 'begin');
		story.at(10).corosync(A, 'started');
		story.at(10).corosync(B, 'started');
		story.at(300).formed(A, [1], false);
		story.at(300).formed(B, [2], false);
		story.at(5000).phase('bring-up', 'end');
	});
	const never = outcome('cluster-forms', two, [apart]);
	tells(t, never.reason, ['1', '2']);
	t.deepEqual(never.values, {members: 2, starts: 1, formed: 0, slowestMs: 0, cause: 'unknown'});
	tells(t, outcome('cluster-forms', two, [apart, start('b', 310)]).reason, ['1', '2']);
});

test('a loop is the cause only for those whose frames run into it', t => {
	const loop = 'cables:\n  l1: {ends: [sw0, spare]}\n  l2: {ends: [sw0, spare]}\n';
	const looped = (text: string): string =>
		text.replace('switches:\n', 'switches:\n  spare: {site: lab}\n').replace('cables:\n', loop);
	const {reason} = outcome('cluster-forms', networkOf(looped(lanDesign(2))));
	tells(t, reason, ['node1', 'node2', 'spare', 'sw0']);
	const elsewhere = looped(lanDesign(2, 2))
		.replaceAll('[sw0, spare]', '[sw1, spare]')
		.replace('links: [{over: eth0}, {over: eth1}]', 'links: [{over: eth0}]')
		.replace(/ {2}cable2-0: .*\n/, '');
	const other = outcome('cluster-forms', networkOf(elsewhere));
	t.is(other.status, 'fail');
	t.false(other.reason.includes('spare'));
});

test('the cause of a missing way is reported for what it is', t => {
	const star = shippedNetwork('openvpn-three-node');
	const [ring] = star.cluster?.rings ?? [];
	if (ring === undefined) {
		t.fail('There is no ring.');
		return;
	}
	const cause = (network: Network, a: string, b: string) =>
		findReachCause(network, ring, [deviceId(a), deviceId(b)]);
	t.is(cause(star, 'serveur2', 'serveur3')?.kind, 'no-client-to-client');
	t.is(cause(star, 'serveur1', 'serveur2'), null);
	tells(t, cause(star, 'serveur2', 'nobody')?.sentence, [
		'serveur2',
		'nobody',
		`link 0 (${ring.over})`,
	]);
	const bare = {...star, overlays: star.overlays.map(overlay => ({...overlay, members: []}))};
	t.not(cause(bare, 'serveur2', 'nobody'), null);
	const knet = withCluster(star, {transport: 'knet'});
	t.is(cause(knet, 'serveur1', 'serveur2'), null);
});

test('multicast that stops is reported with the place: provider, switch, overlay or cable', t => {
	const open = shippedNetwork('openvpn-two-node-public-ring');
	const {reason, values} = outcome('multicast-where-needed', open);
	tells(t, reason, ['2', 'serveur1', 'serveur2', 'hoster']);
	t.deepEqual(values, {deafPairs: 2});
	const deafTunnel = {
		...two,
		overlays: two.overlays.map(overlay => ({...overlay, carriesMulticast: false})),
	};
	tells(t, outcome('multicast-where-needed', deafTunnel).reason, ['vpn']);
});

test('probes of the ring’s own path are counted, with the tunnel that makes them pass', t => {
	const [from, to] = [deviceId(A), deviceId(B)];
	const run = ran('steady', story => {
		const pairs = [
			{from, to, heard: true, sent: 100, received: 100},
			{from: to, to: from, heard: true, sent: 100, received: 100},
		];
		story.at(0).probe({kind: 'multicast', path: 'ring:0', pairs});
	});
	const {reason, values} = outcome('multicast-where-needed', two, [run]);
	tells(t, reason, ['2', 'hoster']);
	t.deepEqual(values, {pairsAsked: 2, deafPairs: 0});
	const carried = {
		...two,
		devices: two.devices.map(device =>
			device.kind === 'router' ? {...device, carriesMulticast: true} : device,
		),
	};
	tells(t, outcome('multicast-where-needed', carried, [run]).reason, ['2']);
	tells(t, outcome('multicast-where-needed', {...two, overlays: []}, [run]).reason, ['2']);
});

test('the ring’s MTU is reported with the tunnel’s overhead', t => {
	const {reason, values} = outcome('ring-mtu', two);
	const overhead = two.overlays[0]?.overheadBytes ?? NaN;
	tells(t, reason, ['1500 bytes', 'vpn', `${overhead} bytes`]);
	t.deepEqual(values, {
		pair: 'serveur1 and serveur2',
		pathBytes: 1500,
		portBytes: 1500,
		tunnelOverheadBytes: overhead,
	});
	const san = outcome('ring-mtu', shippedNetwork('campus-san'));
	tells(t, san.reason, ['1500 bytes', 'link 0']);
	t.deepEqual(san.values, {pair: 'hv1 and hv2', pathBytes: 1500, portBytes: 1500});
	const [from, to] = [deviceId(A), deviceId(B)];
	const probed = ran('steady', story => {
		const pairs = [
			{from, to, mtuBytes: 1450},
			{from: to, to: from, mtuBytes: 1400},
			{from, to, mtuBytes: null},
		];
		story.at(0).probe({kind: 'mtu', path: 'ring:0', pairs});
	});
	tells(t, outcome('ring-mtu', two, [probed]).reason, [
		'serveur2',
		'serveur1',
		'1400 bytes',
		'1500',
	]);
});

test('tunnels that do not encrypt are counted, and fine on private networks', t => {
	const bare = (network: Network): Network => ({
		...network,
		overlays: network.overlays.map(overlay => ({...overlay, encrypts: false})),
	});
	const open = outcome('tunnels-are-encrypted', bare(two));
	tells(t, open.reason, ['vpn', 'hoster']);
	t.deepEqual(open.values, {unencrypted: 'vpn', exposed: 1});
	const privateNetwork = {
		...bare(two),
		devices: two.devices.map(device =>
			device.kind === 'router' ? {...device, scope: 'private' as const} : device,
		),
	};
	const kept = outcome('tunnels-are-encrypted', privateNetwork);
	t.is(kept.status, 'pass');
	tells(t, kept.reason, ['vpn']);
	t.deepEqual(kept.values, {unencrypted: 'vpn', exposed: 0});
});

test('services without a disk are counted, with the target that they hang on', t => {
	const san = shippedNetwork('campus-san');
	const {reason, values} = outcome('services-outlive-their-storage', san);
	const count = san.workload.services.length;
	tells(t, reason, ['san', `all ${count} guests`]);
	t.deepEqual(values, {disks: 1, servicesLost: count, services: count});
	const [disk] = san.workload.sharedDisks;
	const target = disk?.target.device ?? deviceId('none');
	const services = san.workload.services.map(service => ({...service, group: [target]}));
	const near = {...san, workload: {...san.workload, services}};
	const kept = outcome('services-outlive-their-storage', near);
	t.is(kept.status, 'pass');
	t.deepEqual(kept.values, {disks: 1, servicesLost: 0, services: count});
});
