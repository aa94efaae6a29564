/** Which tree tinc's broadcasts take is chance, so the simulator takes the one that a failure hurts. */
import test from 'ava';
import type {CableId, DeviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {simulate} from './_support/lan.ts';

const SERVERS = ['n1', 'n2', 'n3'] as DeviceId[];

/** A full mesh with tinc's default pings. The two servers other than `bystander` share an address. */
function design(bystander: DeviceId, oneWayDelay: string): string {
	const [first, second] = SERVERS.filter(server => server !== bystander);
	return `
schemaVersion: 2
name: mesh
title: A virtual IP in a tinc mesh
servers:
  n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}
switches: {sw: {}}
cables:
  first: {ends: [${first}.eth0, sw]}
  second: {ends: [${second}.eth0, sw]}
  third: {ends: [${bystander}.eth0, sw], oneWayDelay: ${oneWayDelay}}
overlays:
  vpn:
    kind: tinc
    members: [n1, n2, n3]
    underlay: eth0
    device: tap0
    subnet: 10.9.0.0/24
    addresses: {n1: 10.9.0.1, n2: 10.9.0.2, n3: 10.9.0.3}
stack:
  preset: corosync-3
  corosync: {links: [{over: vpn}]}
addresses:
  vip:
    kind: ucarp
    address: 10.9.0.100/24
    over: tap0
    holders: {${first}: {advskew: 0}, ${second}: {advskew: 100}}
`;
}

/** Returns whether the standby took the address during a fault of the bystander, and how many hold it 70 s into that fault. */
async function outcome(bystander: DeviceId, fault: Effect, oneWayDelay = '0.1ms') {
	const {sim} = simulate(design(bystander, oneWayDelay));
	await sim.up();
	await sim.pass(15_000);
	const before = sim.history().length;
	await sim.apply('fault', [fault]);
	await sim.pass(70_000);
	const changes = sim
		.history()
		.slice(before)
		.filter(event => event.kind === 'holder');
	return {
		hadTwoHolders: changes.some(({held}) => held),
		holders: changes.reduce((count, {held}) => count + (held ? 1 : -1), 1),
	};
}

const CUT: Effect = {kind: 'cut', cable: 'third' as CableId, direction: 'both', mode: 'silent'};

const SILENT_FAULTS: Record<string, (device: DeviceId) => Effect> = {
	'is cut off': () => CUT,
	'loses power': device => ({kind: 'device', device, action: 'kill'}),
	'has a frozen tinc': device => ({
		kind: 'daemon',
		device,
		daemon: 'overlay:vpn',
		action: 'freeze',
	}),
};

for (const [what, faultOf] of Object.entries(SILENT_FAULTS)) {
	test(`Two servers hold an address until a ping times out, whichever third server ${what}`, async t => {
		for (const server of SERVERS) {
			t.deepEqual(
				await outcome(server, faultOf(server)),
				{hadTwoHolders: true, holders: 1},
				server,
			);
		}
	});
}

test('A lossy third server costs the others their broadcasts', async t => {
	const lossy: Effect = {
		kind: 'impair',
		cable: 'third' as CableId,
		direction: 'both',
		settings: {lossRatio: 0.7},
	};
	t.like(await outcome('n3' as DeviceId, lossy), {hadTwoHolders: true});
});

test('A killed daemon is noticed at once, and costs the others no broadcasts', async t => {
	for (const device of SERVERS) {
		const kill: Effect = {kind: 'daemon', device, daemon: 'overlay:vpn', action: 'kill'};
		t.deepEqual(await outcome(device, kill), {hadTwoHolders: false, holders: 1}, device);
	}
});

test('The broadcasts between two near servers never go through a distant one', async t => {
	for (const server of SERVERS) {
		t.deepEqual(await outcome(server, CUT, '20ms'), {hadTwoHolders: false, holders: 1}, server);
	}
});
