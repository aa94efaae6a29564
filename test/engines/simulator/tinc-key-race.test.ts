/** After a reboot, an old key of tinc can overtake the new one. In the live lab, that kept a node of this mesh out for 38 s in 1 of 26 reboots. */
import test from 'ava';
import {ofKind} from '../../../src/core/of-kind.ts';
import {chaos} from '../../_support/chaos.ts';

const MESH = `schemaVersion: 2
name: race
servers:
  node1..7: {interfaces: {eth0: {address: 10.9.0.$n/24}}}
switches: {sw: {}}
cables:
  c1..7: {ends: [node$n.eth0, sw], oneWayDelay: 2ms, jitter: 0.5ms, rate: 1Gbit}
overlays:
  vpn:
    {kind: tinc, members: [node1..7], mtu: 1400, pingInterval: 2s, pingTimeout: 2s,
     subnet: 10.1.0.0/24, addresses: {node1..7: 10.1.0.1..7}}
stack: {preset: proxmox-ve-8, corosync: {links: [{over: vpn}]}}
requirements: {purpose: home}
`;

const REBOOTS = Array.from(
	{length: 21},
	(_, index) =>
		`{fault: node-stop, target: 'node:node${(index % 7) + 1}', id: off${index}}, {wait: 2s}, {heal: off${index}}, {wait: formed}, {wait: 1s}`,
);

/** For each reboot, the seconds from the node's start to the last change of a membership. */
async function rejoinSeconds(seed: number): Promise<readonly number[]> {
	const {runs} = await chaos(`steps: [${REBOOTS.join(', ')}]`, {design: MESH, seed});
	const events = runs[0]?.events ?? [];
	const [faults, memberships] = [ofKind(events, 'fault'), ofKind(events, 'membership')];
	return faults.flatMap(({action, atMs}, index) => {
		const last = memberships.findLast(event => event.atMs < (faults[index + 1]?.atMs ?? Infinity));
		return action === 'start' ? [] : ((last?.atMs ?? NaN) - atMs) / 1000;
	});
}

test('most reboots end within seconds, and a few lose the race for as long as in the lab (long)', async t => {
	const seconds = (await Promise.all([1, 2, 3, 4].map(rejoinSeconds))).flat();
	t.true(seconds.filter(one => one < 10).length > 0.75 * seconds.length, String(seconds));
	t.true(
		seconds.some(one => one > 34 && one < 42),
		String(seconds),
	);
});
