/** A new bond takes its ports from two cards. */
import test from 'ava';
import {addLegs} from '../../src/judge/advice/cabling/_bond.ts';
import type {DesignSpec} from '../../src/model/design/design.types.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {addBond} from '../../src/model/edit/bonds.ts';
import {nextInterfaceName} from '../../src/model/edit/cards.ts';

/** The first NIC has a cable of 10 Gbit/s, and `slow` one of 1 Gbit/s. */
const nodeWith = ([first, ...others]: readonly string[], slow?: string): DesignSpec =>
	specOf(`schemaVersion: 2
name: cards
servers:
  pve1:
    interfaces:
      ${first}: {address: 10.1.0.1/24}
${others.map(nic => `      ${nic}: {}`).join('\n')}
      ${slow === undefined ? '' : `${slow}: {address: 10.2.0.1/24}`}
switches: {switch1..2: {}}
cables:
  lan: {ends: [pve1.${first}, switch1], rate: 10Gbit}
  ${slow === undefined ? '' : `slow: {ends: [pve1.${slow}, switch1], rate: 1Gbit}`}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: ${first}}]}}
`);

const EDITS = {
	'a repair': (spec: DesignSpec, nic: string) =>
		addLegs(spec, [{server: 'pve1', nic, to: 'switch2'}]),
	'the studio': (spec: DesignSpec, nic: string) => addBond(spec, {nic, mode: 'active-backup'}),
};

for (const [who, edit] of Object.entries(EDITS)) {
	const partnerAmong = (nics: readonly string[], slow?: string): string | undefined => {
		const spec = nodeWith(nics, slow);
		edit(spec, nics[0] ?? '');
		return spec.servers['pve1']?.interfaces['bond0']?.ports?.[1];
	};

	test(`${who} bonds a NIC with a spare one on another card`, t => {
		t.is(partnerAmong(['ens1f0', 'ens1f1', 'ens2f0', 'ens2f1']), 'ens2f0');
	});

	test(`${who} keeps to one card rather than buy a port, or take a slower one`, t => {
		t.is(partnerAmong(['ens1f0', 'ens1f1']), 'ens1f1');
		t.is(partnerAmong(['ens1f0', 'ens1f1', 'eno1']), 'ens1f1');
		t.is(partnerAmong(['ens1f0', 'ens1f1', 'ens2f1'], 'ens2f0'), 'ens1f1');
	});

	test(`${who} names a NIC that has to be bought as one on a new card`, t => {
		t.is(partnerAmong(['ens1f0'], 'ens2f1'), 'ens3f0');
	});
}

test('the next name after a NIC on a bus has the next bus, and other names are counted up', t => {
	const next = (like: string, ...others: readonly string[]) =>
		nextInterfaceName(like, [like, ...others]);
	t.deepEqual(
		[next('enp65s0f0np0', 'enp66s0'), next('enp2s0'), next('eno1'), next('eth0', 'eth1')],
		['enp67s0f0np0', 'enp3s0', 'eno2', 'eth2'],
	);
});
