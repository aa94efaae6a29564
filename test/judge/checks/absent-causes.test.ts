/** No rule applies where its cause is absent, and no repair where it cannot be built. */
import test from 'ava';
import {findById} from '../../../src/core/named-items.ts';
import {withKeys, compiled} from '../../_support/key-edits.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {NO_PROBLEM} from '../../../src/judge/advice/_problems.ts';
import {mlagPair} from '../../../src/judge/advice/cabling/mlag-pair.ts';
import {proposalsOf} from '../../../src/judge/advice/index.ts';
import {specOf} from '../../../src/model/design/load-design.ts';

const star = (guest: string): string => `schemaVersion: 2
name: star
sites: {paris: {}}
providers: {hoster: {preset: routed}}
servers:
  n1..3: {site: paris, interfaces: {eth0: {address: 198.18.$n.10/24, gateway: 198.18.$n.1}}}
uplinks: {up1..3: {from: n$n.eth0, to: hoster}}
overlays:
  vpn:
    {kind: openvpn, server: n1, clients: [n2, n3], clientToClient: true, keepalive: {interval: 10s, timeout: 60s},
     subnet: 10.8.0.0/24, addresses: {n1..3: 10.8.0.1..3}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: vpn}]}}
services: {${guest}}
`;

test('the watchdog’s limit blocks unless the design shows that no guest has HA (long)', async t => {
	const outcomeOf = async (text: string) =>
		findById((await proveWithoutAdvice(text, {seed: 1})).result.checks, 'outage-after-fault');
	const plain = star('shop: {server: n2}');
	t.like(await outcomeOf(plain), {status: 'fail', gate: false, isNote: true});
	t.like(await outcomeOf(star('')), {status: 'fail', gate: true});
	t.like(await outcomeOf(`${plain}requirements: {lines: ['outage: max < 50s']}`), {gate: true});
});

const HALLS = `schemaVersion: 2
name: halls
sites: {east: {}, west: {}}
servers:
  n1..3:
    site: east
    interfaces: {eth0: {}, eth1: {}, bond0: {kind: bond, ports: [eth0, eth1], mode: 802.3ad, address: 10.0.0.$n/24}}
switches: {a: {site: east}, b: {site: west}}
cables:
  a1..3: {ends: [n$n.eth0, a]}
  b1..3: {ends: [n$n.eth1, b], length: 12km}
  line: {ends: [a, b], length: 12km}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: bond0}]}}
`;

test('only switches at one site become an MLAG pair', t => {
	const pairsIn = (text: string) =>
		proposalsOf(
			mlagPair,
			{spec: specOf(text), network: compiled(text)},
			{...NO_PROBLEM, cause: 'bonds-meet-one-switch'},
		);
	t.is(pairsIn(HALLS).length, 0);
	t.is(pairsIn(withKeys(HALLS, {'switches/b/site': 'east'})).length, 1);
});

const ROOMS = `schemaVersion: 2
name: rooms
servers:
  n1..4:
    interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {}, eth2: {}, bond0: {kind: bond, ports: [eth1, eth2], mode: 802.3ad, address: 10.1.0.$n/24}}
switches: {a1..2: {mlag: a}, b1..2: {mlag: b}}
cables:
  east1..2-ring: {ends: [n$n.eth0, a2], rate: 1Gbit, vlans: {untagged: 11}}
  west3..4-ring: {ends: [n$n.eth0, b2], rate: 1Gbit, vlans: {untagged: 11}}
  east1..2-one: {ends: [n$n.eth1, a1], rate: 25Gbit}
  east1..2-two: {ends: [n$n.eth2, a2], rate: 25Gbit}
  west3..4-one: {ends: [n$n.eth1, b1], rate: 25Gbit}
  west3..4-two: {ends: [n$n.eth2, b2], rate: 25Gbit}
  peer-a: {ends: [a1, a2], rate: 25Gbit}
  peer-b: {ends: [b1, b2], rate: 25Gbit}
  line1..2: {ends: [a$n, b$n], rate: 10Gbit, lag: lines}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
  ceph: {over: bond0, monitors: [n1..3], osds: {n1..4: 2}}
`;

test('storage that crosses a LAG shares each of its cables with corosync', t => {
	t.like(findById(withoutAdvice(ROOMS).checks, 'ring-and-storage'), {
		status: 'fail',
		values: {shared: 'line2'},
	});
});
