/** A step removes the harm that it names, by the cheaper kind of repair, and says what it takes for granted. */
import test from 'ava';
import {check} from '../../../../src/app/index.ts';
import {describeOffers, listHarmKept, planOf, withRenamedNics} from '../_support/offer-laws.ts';

const stepsOf = (text: string) => check(text).result.nextSteps;

const onNas = (thirdNic: string): string => {
	const node = (nic: string, host: string): string => `
    interfaces:
      eno1..2: {}
      bond0: {kind: bond, ports: [eno1, eno2], mode: active-backup}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.0.0.${host}/24}
      ${nic}: {address: 10.0.1.${host}/24}`;
	return `
schemaVersion: 2
name: nas
servers:
  pve1..2: ${node('ens1', '$n')}
  pve3: ${node(thirdNic, '3')}
  nas: {role: bystander, interfaces: {eth0: {address: 10.0.1.50/24}}}
switches: {lan1..2: {}, store: {}}
cables:
  pve1..3-a: {ends: [pve$n.eno1, lan1], rate: 10Gbit}
  pve1..3-b: {ends: [pve$n.eno2, lan2], rate: 10Gbit}
  trunk1..2: {ends: [lan1, lan2], rate: 10Gbit, lag: trunk}
  pve1..2-store: {ends: [pve$n.ens1, store], rate: 10Gbit}
  pve3-store: {ends: [pve3.${thirdNic}, store], rate: 10Gbit}
  nas-store: {ends: [nas.eth0, store], rate: 10Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
  nfs:
    share: {server: nas, clients: [pve1..3], over: {nas: eth0, pve1..2: ens1, pve3: ${thirdNic}}}
services:
  vm1..3: {server: pve1, storage: 'nfs:share', network: vmbr0}
requirements: {purpose: company}`;
};

test('every node of a network is bonded, whatever its NIC is called', t => {
	const [alike, odd] = [planOf(onNas('ens1')), planOf(onNas('ens5'))];
	t.like(odd.unblocked.proposals, [{purchase: {switches: 1, nics: 4}}]);
	t.deepEqual(listHarmKept(odd), []);
	const ends = odd.unblocked.design.spec.stack.nfs?.['share']?.over;
	t.like(ends, {pve1: 'bond2', pve3: 'bond2'});
	t.deepEqual(describeOffers(odd), describeOffers(alike));
});

const onOneSwitch = ({bond = 'mode: 802.3ad, lacpRate: fast', users = '', more = ''}): string => `
schemaVersion: 2
name: office
servers:
  pve1..3:
    interfaces:
      ens1..2: {}
      bond0: {kind: bond, ports: [ens1, ens2], ${bond}}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.0.0.1$n/24, gateway: 10.0.0.1}
      eno1: {address: 10.0.5.$n/24}
      eno2: {}
switches: {core: {}, side: {}}
cables:
  pve1..3-a: {ends: [pve$n.ens1, core], rate: 10Gbit}
  pve1..3-b: {ends: [pve$n.ens2, core], rate: 10Gbit}
  pve1..3-side: {ends: [pve$n.eno1, side], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
  ceph: {over: vmbr0, monitors: [pve1..3], osds: {pve1..3: 2}}
services:
  vm1..3: {server: pve1..3, storage: ceph, highlyAvailable: true, ${users}}
requirements: {purpose: company-ha, ${more}}`;

test('another bond mode is tried before MLAG', t => {
	const [first] = stepsOf(onOneSwitch({}));
	t.like(first, {
		change: 'second-switch:core:without-mlag',
		toBuy: ['1 switch', '3 cables'],
		drawback: 'Only one NIC of each bond carries traffic.',
	});
	t.regex(first?.text ?? '', /bond0\)? of each node as active-backup/);
});

test('an LACP bond that is spread over two present switches changes its mode in the same step', t => {
	const text = onOneSwitch({})
		.replace('side: {}', 'side: {}, floor: {}')
		.replace('stack:', '  up1..2: {ends: [core, floor], rate: 10Gbit, lag: up}\nstack:');
	const [first] = stepsOf(text);
	t.like(first, {
		change: 'second-switch:cable-to-floor',
		drawback: 'Only one NIC of each bond carries traffic.',
	});
	t.regex(first?.text ?? '', /as active-backup.* move ens2 to “floor”/);
});

test('a step says that users have to leave their switch, and what happens to those who stay', t => {
	const [moving, other] = ['users: core', ''].map(users => stepsOf(onOneSwitch({users}))[0]);
	t.regex(moving?.text ?? '', /move users who are plugged into “core”/);
	t.regex(moving?.drawback ?? '', /Users who stay plugged into “core” still lose every guest/);
	t.notRegex(`${other?.text} ${other?.drawback}`, /plugged into/);
});

test('a present network gives a free corosync link, whatever its NICs are called', t => {
	const text = withRenamedNics(onOneSwitch({more: 'accept: {"switch:core": a spare}'}), 1);
	const link = stepsOf(text).find(({change = ''}) => change.startsWith('second-ring-link'));
	t.like(link, {isFree: true});
	t.regex(link?.text ?? '', /eno1\/eno91|eno91\/eno1/);
});

test('a routed mesh gives a free third corosync link', t => {
	const steps = stepsOf(`
schemaVersion: 2
name: ring
servers:
  n1..3: {interfaces: {eno1: {address: 10.0.5.$n/24}, eno2: {address: 10.0.0.$n/24}, tb1..2: {}}}
switches: {lan: {}}
cables:
  n1..3-ring: {ends: [n$n.eno1, lan], vlans: {untagged: 5}}
  n1..3-lan: {ends: [n$n.eno2, lan], vlans: {untagged: 1}}
  tb12: {ends: [n1.tb1, n2.tb2], rate: 20Gbit}
  tb23: {ends: [n2.tb1, n3.tb2], rate: 20Gbit}
  tb31: {ends: [n3.tb1, n1.tb2], rate: 20Gbit}
stack:
  preset: proxmox-ve-9
  routing: {protocol: openfabric, over: [tb1, tb2], addresses: {n1: 10.9.0.1, n2: 10.9.0.2, n3: 10.9.0.3}}
  corosync: {links: [{over: eno1}, {over: eno2}]}
  ceph: {monitors: [n1..3], over: lo, osds: {n1..3: 1}}
services:
  vm1..3: {server: n1..3, storage: ceph, highlyAvailable: true}
requirements: {purpose: home-ha}`);
	t.like(
		steps.find(({change}) => change === 'second-ring-link:lo'),
		{isFree: true},
	);
});

test('fast LACP leaves out a bond on one switch that no guest waits for', t => {
	const text = onOneSwitch({bond: 'mode: 802.3ad', more: 'accept: {"switch:core": a spare}'})
		.replace(
			'switches:',
			`  vault:
    role: bystander
    interfaces:
      eth1..2: {}
      bond0: {kind: bond, ports: [eth1, eth2], mode: 802.3ad, address: 10.0.5.50/24}
switches:`,
		)
		.replace(
			'stack:',
			'  vault1..2: {ends: [vault.eth$n, side]}\ntraffic: {backup: {to: vault}}\nstack:',
		);
	const {silentRemedy} = check(
		text.replace('[{over: vmbr0}]', '[{over: eno1}, {over: vmbr0}]'),
	).result;
	const expected = 'Set the LACP rate of bond0 on each node to fast, also on the switches.';
	t.is(stepsOf(text).find(({change}) => change === 'lacp-fast')?.text, expected);
	t.is(silentRemedy?.text, expected);
});

test('a drawback stands with the change that causes it', t => {
	const steps = stepsOf(`
schemaVersion: 2
name: pair
servers:
  pve1..2:
    interfaces:
      eno1: {}
      vmbr0: {kind: bridge, ports: [eno1], address: 10.0.0.1$n/24, gateway: 10.0.0.1}
      eno2: {address: 10.1.0.$n/24}
switches: {lan: {}}
cables:
  pve1..2-lan: {ends: [pve$n.eno1, lan], rate: 2.5Gbit}
  direct: {ends: [pve1.eno2, pve2.eno2], rate: 2.5Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
  drbd: {disks: {nodes: [pve1, pve2], over: eno2}}
services:
  web1..2: {server: pve1, storage: 'drbd:disks', highlyAvailable: true}
requirements: {purpose: company-ha, accept: {"switch:lan": a spare}}`);
	t.like(steps.slice(-2), [
		{change: 'second-ring-link:eno2', stillLost: ['switch:lan']},
		{change: 'second-switch:cable-to-lan', drawback: null},
	]);
});
