/** What a design has against it without its short pings stays open with them. */
import test from 'ava';
import {listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {networkOf} from '../../_support/networks.ts';

const forecast = (text: string) => judge({network: networkOf(text), runs: []});

test('a short ping through a tunnel does not lift the blocker of the storage in it', t => {
	const relayed = `
schemaVersion: 1
name: relayed
servers: {n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}}
switches: {sw: {}}
cables: {n1..3-lan: {ends: [n$n.eth0, sw], rate: 10Gbit}}
overlays:
  vpn:
    kind: tailscale
    relayDelay: 5.25ms
    subnet: 10.9.0.0/24
    underlay: eth0
    members: [n1..3]
    addresses: {n1: 10.9.0.1, n2: 10.9.0.2, n3: 10.9.0.3}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
  ceph: {over: vpn, monitors: [n1..3], osds: {n1..3: 1}}
requirements: {purpose: home, survive: {component: accept}}
`;
	const pings = ['n1, n2', 'n1, n3', 'n2, n3'].map(
		pair => `{between: [${pair}], over: vpn, received: 10, min: 9.2ms, mean: 9.2ms, max: 9.2ms}`,
	);
	const blockersIn = (text: string) =>
		listOpenFindings(forecast(text)).flatMap(({id, state}) => (state === 'blocks' ? id : []));
	t.deepEqual(blockersIn(relayed), ['storage-latency']);
	t.deepEqual(blockersIn(`${relayed}pings: [${pings.join(', ')}]`), ['short-ping']);
});
