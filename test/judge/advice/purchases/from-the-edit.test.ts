/** A step's words, parts and prices are those of its edit, and fit the design. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {orderByDowntime} from '../../../../src/app/advise/search/benefit.ts';
import {searchFrom, withChanges} from '../../../../src/app/advise/search/search.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {check} from '../../../../src/app/index.ts';
import type {RepairKind} from '../../../../src/judge/advice/_change.ts';
import {NO_PROBLEM, listProblemsOfFinding} from '../../../../src/judge/advice/_problems.ts';
import {deriveProposal} from '../../../../src/judge/advice/_proposal.ts';
import {proposeFasterCables} from '../../../../src/judge/advice/cabling/_upgrade.ts';
import {ringBesideTunnels} from '../../../../src/judge/advice/corosync/ring-beside-tunnels.ts';
import {proposalsOf, repairsFor} from '../../../../src/judge/advice/index.ts';
import {correctMisconfiguration} from '../../../../src/judge/advice/misconfigurations/correct-slip.ts';
import {secondController} from '../../../../src/judge/advice/storage/second-controller.ts';
import {judge} from '../../../../src/judge/scoring/judge.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {editDesignData} from '../../../../src/model/edit/edit-design.ts';
import {copyOf} from '../../../../src/model/edit/spec.ts';
import {describeLatencyWayOut} from '../../../../src/report/summary/latency-way-out.ts';
import {describePurchase} from '../../../../src/report/summary/step-purchase.ts';
import {applyEdit} from '../../../../src/studio/edit/apply-edit.ts';
import {tells} from '../../../_support/tells.ts';
import {brokenLaws} from '../_support/step-laws.ts';

const readDesign = (text: string) => ({spec: specOf(text), network: openDesign(text).network});

const propose = (change: RepairKind, text: string) =>
	proposalsOf(change, readDesign(text), NO_PROBLEM);

function searchRepairs(text: string) {
	const design = readDesign(text);
	const judgement = judge({network: design.network, runs: []});
	const proposals = judgement.findings
		.flatMap(finding => listProblemsOfFinding(design.network, judgement, finding))
		.flatMap(problem => repairsFor(design, problem));
	const search = searchFrom({design, proposals: [], judgement});
	const find = (id: string) => proposals.filter(proposal => proposal.id === id).slice(0, 1);
	return {find, apply: (...ids: readonly string[]) => withChanges(search, ids.flatMap(find))};
}

const ONE_SWITCH = `schemaVersion: 2
name: sample
servers:
  node1..3:
    price: 9000 EUR
    interfaces:
      eth0: {address: 10.1.0.$n/24}
      eth1: {}
      vmbr0: {kind: bridge, ports: [eth1], address: 10.0.0.1$n/24, gateway: 10.0.0.1}
      eth2: {}
      eth3: {}
      bond0: {kind: bond, ports: [eth2, eth3], mode: active-backup, address: 10.3.0.$n/24}
switches:
  switch1: {price: 0 EUR}
cables:
  node1..3-ring: {ends: [node$n.eth0, switch1], rate: 1Gbit, vlans: {untagged: 11}}
  node1..3-lan: {ends: [node$n.eth1, switch1], rate: 1Gbit, vlans: {untagged: 1}}
  node1..3-a: {ends: [node$n.eth2, switch1], rate: 25Gbit, vlans: {untagged: 13}}
  node1..3-b: {ends: [node$n.eth3, switch1], rate: 25Gbit, vlans: {untagged: 13}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: vmbr0}]}
  ceph: {monitors: [node1..3], over: bond0, osds: {node1..3: 2}}
services:
  vm1..3: {server: node1..3, storage: ceph, highlyAvailable: true, network: vmbr0, users: [switch1]}
requirements: {purpose: company-ha}
`;

test('corosync’s own port gets no bond where its other link gets one (long)', t => {
	const needed = check(ONE_SWITCH).result.nextSteps.filter(({need}) => need === 'needed');
	t.deepEqual(needed.map(describePurchase), [
		'1 switch and 3 cables, all 25 Gbit/s',
		'3 NIC ports and 3 cables, all 1 Gbit/s',
	]);
	t.deepEqual(brokenLaws(ONE_SWITCH), []);
});

test('a second switch has the price of the first, unless that is owned already', t => {
	const prices = ['0 EUR', '700 EUR'].map(price => {
		const text = ONE_SWITCH.replace('price: 0 EUR', `price: ${price}`);
		const {switches} = searchRepairs(text).apply('second-switch:switch1')?.design.spec ?? {};
		return [switches?.['switch1']?.price, switches?.['switch2']?.price];
	});
	t.deepEqual(prices, [
		['0 EUR', undefined],
		['700 EUR', '700 EUR'],
	]);
});

test('a faster cable has neither the price of the one that it replaces, nor is it owned already', t => {
	for (const price of ['0 EUR', '5 EUR']) {
		const design = readDesign(ONE_SWITCH.replaceAll('rate: 1Gbit', `rate: 1Gbit, price: ${price}`));
		const slow = design.network.cables.filter(({id}) => id === 'node1-lan');
		const after = copyOf(design.spec);
		deriveProposal(design, proposeFasterCables({id: 'faster', slow, gbit: 10}))?.change(after);
		t.deepEqual(
			['node1-lan', 'node2-lan'].map(name => after.cables?.[name]?.price),
			[undefined, price],
		);
	}
});

const TWO_PAIRS_ON_ONE_FEED = `schemaVersion: 2
name: sample
power: {ups: {}}
servers:
  pve1..3:
    power: ups
    interfaces:
      eno1: {}
      eno2: {}
      bond0: {kind: bond, ports: [eno1, eno2], mode: active-backup, address: 10.0.0.$n/24}
      sfp1: {address: 10.1.0.$n/24}
      sfp2: {address: 10.2.0.$n/24}
switches: {lan: {power: ups}, san: {power: ups}, lan2: {power: ups}, san2: {power: ups}}
cables:
  trunk: {ends: [lan, lan2]}
  pve1..3-lan: {ends: [pve$n.eno1, lan]}
  pve1..3-lan2: {ends: [pve$n.eno2, lan2]}
  pve1..3-san: {ends: [pve$n.sfp1, san]}
  pve1..3-san2: {ends: [pve$n.sfp2, san2]}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: bond0}]}}
services:
  vm1..3: {server: pve1..3}
requirements: {purpose: company-ha}
`;

test('a second power feed takes one switch of each pair, in whichever order they are written', t => {
	const id = 'second-supply:pve1';
	const {switches = {}} = searchRepairs(TWO_PAIRS_ON_ONE_FEED).apply(id)?.design.spec ?? {};
	t.deepEqual(
		Object.keys(switches).filter(name => String(switches[name]?.power) === 'ups2'),
		['lan2', 'san2'],
	);
});

test('a node that is copied in the studio is not owned already', t => {
	const design = openDesign(ONE_SWITCH.replace('9000 EUR', '0 EUR'));
	const {servers} = specOf(applyEdit(design, {kind: 'add-server', like: 'node3'}).text);
	t.deepEqual(
		Object.values(servers).map(({price}) => price),
		['0 EUR', '0 EUR', '0 EUR', undefined],
	);
});

test('a purchase with several speeds names those of each item', t => {
	const parts = [
		{kind: 'servers', count: 1},
		{kind: 'cables', count: 1, rateBps: 25e9},
		{kind: 'cables', count: 1, rateBps: 1e9},
	];
	t.is(
		describePurchase({toBuy: ['1 server', '2 cables'], parts}),
		'1 server and 2 cables at 1G/25G',
	);
});

const WITH_NAS = `schemaVersion: 2
name: sample
servers:
  pve1..3:
    interfaces:
      eno1: {}
      vmbr0: {kind: bridge, ports: [eno1], address: 10.0.0.1$n/24, gateway: 10.0.0.254}
  fw: {role: firewall, interfaces: {lan: {address: 10.0.0.254/24}, wan: {address: 198.51.100.2/29, gateway: 198.51.100.1}}}
arrays:
  nas: {price: 0 EUR, controllers: {head: {interfaces: {lan1: {address: 10.0.0.100/24}}}}}
providers: {internet: {preset: internet}}
switches: {sw1: {}}
cables:
  pve1..3-lan: {ends: [pve$n.eno1, sw1], rate: 10Gbit}
  nas-lan: {ends: [head.lan1, sw1], rate: 10Gbit}
  fw-lan: {ends: [fw.lan, sw1], rate: 1Gbit}
uplinks:
  fibre: {from: fw.wan, to: internet, rate: 300Mbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
  iscsi:
    vms: {target: nas, initiators: [pve1..3], over: vmbr0, protection: cluster-lvm}
services:
  vm1..3: {server: pve1..3, storage: 'iscsi:vms', highlyAvailable: true}
requirements: {purpose: company-ha}
`;

test('a NAS is offered another array, a second box or the risk, and the new array has no price', t => {
	const [proposal] = propose(secondController, WITH_NAS);
	tells(t, proposal?.title, ['Replace “nas”', 'second box', 'accept the risk']);
	const {arrays} = specOf(editDesignData(WITH_NAS, draft => proposal?.change(draft)));
	t.deepEqual(Object.keys(arrays?.['nas'] ?? {}), ['controllers']);
});

test('a standby firewall has the words and cables for the design that its step meets', t => {
	const {apply} = searchRepairs(WITH_NAS);
	const [alone, later] = [[], ['second-switch:sw1']].map(earlier =>
		apply(...earlier, 'second-firewall:fw')?.proposals.at(-1),
	);
	tells(t, alone?.title, ['on sw1 and with']);
	tells(t, later?.title, ['on sw2 and with']);
	t.deepEqual(
		[alone, later].map(step => step?.parts.at(-1)?.ends),
		[
			['fw2.lan', 'sw1'],
			['fw2.lan', 'sw2'],
		],
	);
});

test('of two sets of like cost, the one with less downtime comes first, and a dearer one keeps its place', t => {
	const {apply} = searchRepairs(WITH_NAS);
	const [link, firewall] = ['second-ring-link:own-switch', 'second-firewall:fw'].map(id =>
		apply(id),
	);
	if (link === undefined || firewall === undefined) {
		throw new Error('A repair is missing.');
	}
	// The firewall halves the downtime, which the link leaves as it is.
	const cheapFirewall = {...firewall, proposals: link.proposals};
	t.is(orderByDowntime([link, cheapFirewall])[0], cheapFirewall);
	t.is(orderByDowntime([link, firewall])[0], link);
});

const inTunnel = (network: string): string => `schemaVersion: 2
name: sample
servers:
  pve1..3: {interfaces: {eth0: {address: 10.20.0.$n/24}}}
${network}
overlays:
  vpn: {kind: openvpn, server: pve1, clients: [pve2, pve3], clientToClient: true, underlay: eth0, subnet: 10.8.0.0/24, addresses: {pve1: 10.8.0.1, pve2: 10.8.0.2, pve3: 10.8.0.3}}
stack: {preset: proxmox-ve-8, corosync: {links: [{over: vpn}]}}
`;

test('corosync beside its tunnel crosses a provider only where there is one', t => {
	const [onSwitch, atProvider] = [
		'switches: {sw1: {}}\ncables:\n  pve1..3-lan: {ends: [pve$n.eth0, sw1]}',
		'providers: {net: {preset: switched}}\nuplinks:\n  pve1..3-net: {from: pve$n.eth0, to: net}',
	].map(network => propose(ringBesideTunnels, inTunnel(network))[0]?.weakens);
	t.is(onSwitch, null);
	tells(t, atProvider ?? '', ['provider']);
});

const TAKEN_VLAN = `schemaVersion: 2
name: sample
servers:
  pve1:
    interfaces:
      eno1: {}
      vmbr0: {kind: bridge, ports: [eno1], address: 10.0.0.11/24}
      vmbr0.40: {kind: vlan, of: vmbr0, tag: 40, address: 10.40.0.11/24}
      eno1.40: {kind: vlan, of: eno1, tag: 40}
      vmbr0v40: {kind: bridge, ports: [eno1.40]}
  pve2..3:
    interfaces:
      eno1: {}
      vmbr0: {kind: bridge, ports: [eno1], address: 10.0.0.1$n/24}
      vmbr0.40: {kind: vlan, of: vmbr0, tag: 40, address: 10.40.0.1$n/24}
switches: {switch1: {}}
cables:
  pve1..3-lan: {ends: [pve$n.eno1, switch1], rate: 1Gbit, vlans: {untagged: 1, tagged: [40]}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: vmbr0.40}]}}
services:
  vm1..3: {server: pve1..3, storage: local}
requirements: {purpose: home}
`;

test('guests whose VLAN takes the node’s frames keep it, and the address moves', t => {
	t.false(propose(correctMisconfiguration, TAKEN_VLAN).some(({id}) => id.endsWith('eno1.40')));
	t.is(check(TAKEN_VLAN).result.nextSteps[0]?.change, 'rejoin-network:address');
});

const farApart = (oneWayDelay: string): string => `schemaVersion: 2
name: sample
servers:
  pve1..3: {interfaces: {eth0: {address: 10.20.0.$n/24}}}
switches: {sw1: {}}
cables:
  pve1..3-lan: {ends: [pve$n.eth0, sw1], oneWayDelay: ${oneWayDelay}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
`;

test('the buyer hears of the platform’s own limit only where that is met', t => {
	const [within, beyond] = ['0.7ms', '3ms'].map(delay => check(farApart(delay)).result);
	tells(t, (within && describeLatencyWayOut(within, 'buyer')) ?? '', ['Proxmox VE allows 5 ms']);
	t.is(beyond && describeLatencyWayOut(beyond, 'buyer'), null);
});

test('a failover IP is bought also where the guests’ subnet ties them to their node (long)', t => {
	const text = readFileSync('test/fixtures/reality/owners/n12-cloud-three-cities.yaml', 'utf8');
	t.deepEqual(
		check(text).result.nextSteps.flatMap(({toBuy}) => toBuy),
		['2 failover IPs'],
	);
});

const RENTED_PAIR = `schemaVersion: 2
name: shop
sites:
  fsn: {place: fsn1}
providers:
  hetzner: {preset: routed}
  vswitch: {preset: hetzner-vswitch}
servers:
  ax1..2:
    site: fsn
    monthlyPriceEur: 109
    resources: {cpuCores: 16, memory: 128GiB, disk: 1900GB}
    interfaces:
      eth0: {}
      vmbr0: {kind: bridge, ports: [eth0], address: 198.18.$n.10/26, gateway: 198.18.$n.1}
      eth0.4000: {kind: vlan, of: eth0, tag: 4000, mtu: 1400, address: 10.0.100.$n/24}
uplinks:
  ax1..2-public: {from: ax$n.eth0, to: hetzner, rate: 1Gbit}
  ax1..2-private: {from: ax$n.eth0.4000, to: vswitch, rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0.4000}]}
services:
  shop: {server: ax1, memory: 32GiB, disk: 300GiB, highlyAvailable: true, replication: {to: [ax2], every: 5min}, users: hetzner}
  wiki: {server: ax2, memory: 8GiB, disk: 50GiB, highlyAvailable: true, replication: {to: [ax1], every: 15min}, users: hetzner}
requirements:
  purpose: company-ha
`;

test('a cheaper repair gives way where it would leave another blocker without a cure (long)', t => {
	const {nextSteps, afterNeededSteps} = check(RENTED_PAIR).result;
	t.deepEqual(
		nextSteps.filter(({need}) => need === 'needed').flatMap(({toBuy}) => toBuy),
		['1 small server', '2 failover IPs'],
	);
	t.is(afterNeededSteps?.blocker, null);
});
