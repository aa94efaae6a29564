/** A fix, a total or a passed check says nothing that the same report refutes. */
import test from 'ava';
import {check} from '../../src/app/index.ts';
import {findById} from '../../src/core/named-items.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {documentText} from '../../src/report/document/terminal.ts';
import {costsSection} from '../../src/report/sections/failures.ts';
import {priceSection} from '../../src/report/sheet/purchase.ts';
import {withKeys} from '../_support/key-edits.ts';
import {proveWithoutAdvice, withoutAdvice} from '../_support/without-advice.ts';

const titleOf = ({checks}: Result, id: string): string => findById(checks, id)?.title ?? '';

const TWO_RACKS = `schemaVersion: 2
name: racks
servers:
  n1..4:
    interfaces:
      f0..1: {}
      bond0: {kind: bond, ports: [f0, f1], mode: 802.3ad, lacpRate: fast, address: 10.0.0.$n/24}
switches: {tor1..2: {mlag: tor, keepalive: true}}
sharedRisks:
  rack-a: {kind: rack, devices: [n1, n2, tor1]}
  rack-b: {kind: rack, devices: [n3, n4, tor2]}
cables:
  n1..4-a: {ends: [n$n.f0, tor1]}
  n1..4-b: {ends: [n$n.f1, tor2]}
  peer1..2: {ends: [tor1, tor2], lag: peer}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: bond0}]}
  ceph: {monitors: [n1..3], over: bond0, osds: {n1..4: 4}}
services: {vm1..4: {server: n$n, storage: ceph, highlyAvailable: true, network: bond0}}
requirements: {purpose: company-ha}
`;

test('a switch gets no rack of its own if it can stay with a node', t => {
	const needed = check(TWO_RACKS).result.nextSteps.filter(({need}) => need === 'needed');
	t.deepEqual(
		needed.flatMap(({parts = []}) => parts).filter(({kind}) => kind === 'racks'),
		[
			{kind: 'racks', count: 1},
			{kind: 'racks', count: 1},
		],
	);
});

const TWO_ROOMS = `schemaVersion: 2
name: rooms
sites: {hall: {}, station: {place: 2km}}
servers:
  h1..2:
    site: hall
    price: 6000 EUR
    interfaces: {c0: {address: 10.1.0.1..2/24}, d0: {}, vmbr0: {kind: bridge, ports: [d0], address: 10.0.0.1..2/24}}
  s1..2:
    site: station
    price: 6000 EUR
    interfaces: {c0: {address: 10.1.0.3..4/24}, d0: {}, vmbr0: {kind: bridge, ports: [d0], address: 10.0.0.3..4/24}}
  witness: {site: hall, role: arbiter, price: 250 EUR, interfaces: {eth0: {address: 10.0.0.9/24}}}
switches: {sw-hall: {site: hall}, sw-station: {site: station}}
cables:
  h1..2-c: {ends: [h$n.c0, sw-hall], vlans: {untagged: 9}}
  h1..2-d: {ends: [h$n.d0, sw-hall], vlans: {untagged: 1}}
  s1..2-c: {ends: [s$n.c0, sw-station], vlans: {untagged: 9}}
  s1..2-d: {ends: [s$n.d0, sw-station], vlans: {untagged: 1}}
  witness-lan: {ends: [witness.eth0, sw-hall], vlans: {untagged: 1}}
  fibre: {ends: [sw-hall, sw-station], rate: 10Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: c0}, {over: vmbr0}], quorum: {device: {net: {host: witness}}}}
services:
  office1..2: {server: h$n, highlyAvailable: true, replication: {to: [s$n]}, group: [h$n, s$n], users: [sw-hall, sw-station]}
  dispatch1..2: {server: s$n, highlyAvailable: true, replication: {to: [h$n]}, group: [h$n, s$n], users: [sw-hall, sw-station]}
requirements: {purpose: two-sites-ha}
`;

function costsOf(result: Result): string {
	const document = {title: '', meta: '', blocks: [costsSection(result)]};
	return documentText(document, {width: 400, colour: false}).replaceAll(/\s+/g, ' ');
}

test('a new LAG gets fast LACP, and so brings no risk of a reset', t => {
	const text = costsOf(check(TWO_ROOMS).result);
	t.regex(text, /with the first \(fast LACP\)\. To buy: 1 line between sites\. (?!Drawback)/);
});

test('a part of a fix has only its own drawback', t => {
	const {result} = check(TWO_ROOMS);
	const drawback = 'The line takes months to lay.';
	const findings = result.findings.map(finding =>
		finding.repairByFailure?.['cable:fibre'] === undefined
			? finding
			: {...finding, drawback, drawbackByFailure: {'cable:fibre': drawback}},
	);
	const text = costsOf({...result, findings});
	t.regex(text, /To buy: 1 line between sites\. Drawback: The line takes months/);
	t.regex(text, /To buy: 4 NIC ports and 4 cables\. (?!Drawback)/);
});

test('the total with the steps names what no list of hardware has', t => {
	t.regex(
		JSON.stringify(priceSection(check(TWO_ROOMS))),
		/no price yet for [^"]*1 (?:additional )?site/,
	);
});

const RENTED = `schemaVersion: 2
name: rented
providers: {hoster: {preset: routed}}
servers:
  n1..3:
    interfaces: {eth0: {}, vmbr0: {kind: bridge, ports: [eth0], address: 198.18.$n.2/24, gateway: 198.18.$n.1}}
uplinks: {n1..3-public: {from: n$n.eth0, to: hoster}}
stack: {preset: proxmox-ve-9}
services: {shop: {server: n1, highlyAvailable: true, replication: {to: [n2, n3]}, users: hoster}}
`;

test('users are not said to reach a guest whose address stays behind', t => {
	const titleWith = (text: string) => titleOf(withoutAdvice(text), 'users-reach-services');
	t.regex(titleWith(RENTED), /only once its address is moved/);
	t.regex(titleWith(withKeys(RENTED, {'services/shop/addressMovesIn': '1min'})), /wherever/);
});

const PAIR = `schemaVersion: 2
name: pair
servers:
  db1..2:
    interfaces:
      lan0..1: {}
      bond0: {kind: bond, ports: [lan0, lan1], mode: active-backup, address: 10.0.0.$n/24}
      x0: {address: 10.9.0.$n/24}
switches: {core1..2: {}}
cables:
  db1..2-a: {ends: [db$n.lan0, core1]}
  db1..2-b: {ends: [db$n.lan1, core2]}
  trunk: {ends: [core1, core2]}
  direct: {ends: [db1.x0, db2.x0]}
stack:
  preset: rhel-ha
  corosync: {links: [{over: bond0}, {over: x0}]}
  fencing: {agent: fence_ipmilan, at: {db1: core1, db2: core2}, independentPower: true}
services:
  app1..2: {server: db$n, storage: none, highlyAvailable: true, network: bond0, users: [core1, core2]}
`;

test('fencing is not promised while the switch of a fence device is down', t => {
	t.regex(titleOf(withoutAdvice(PAIR), 'fencing-reaches-lost-nodes'), /unless/);
});

test('a cable that a run tried in one direction is named with the others that go silent', async t => {
	const {silentFailures} = (await proveWithoutAdvice(PAIR)).result;
	t.deepEqual(
		['cable:db1-a', 'cable:db2-a'].map(id => findById(silentFailures, id)?.silent.way),
		['silent-cable', 'silent-cable'],
	);
});

const TWO_BRICKS = `schemaVersion: 2
name: bricks
servers:
  kvm1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.1.0.$n/24}}}
switches: {office: {}, storage: {}}
cables:
  kvm1..3-lan: {ends: [kvm$n.eth0, office]}
  kvm1..3-san: {ends: [kvm$n.eth1, storage]}
stack:
  preset: corosync-3
  corosync: {links: [{over: eth0}, {over: eth1}]}
  fencing: {agent: fence_watchdog}
  gluster: {over: eth1, volumes: {images: {bricks: [kvm1, kvm2], clients: [kvm1..3]}}}
services: {vm1..3: {server: kvm$n, storage: 'gluster:images', highlyAvailable: true}}
requirements: {purpose: company}
`;

test('storage that diverges has not survived, and is not why a guest without a path stops', async t => {
	const {result} = await proveWithoutAdvice(TWO_BRICKS);
	t.regex(titleOf(result, 'storage-through-every-single-failure'), /data is at risk/);
	const {disruptions = []} = findById(result.consequences, 'switch:storage')?.outcome ?? {};
	t.like(
		disruptions.find(({state}) => state === 'read-only'),
		{ids: ['vm3'], cause: {kind: 'no-disk-path'}},
	);
});
