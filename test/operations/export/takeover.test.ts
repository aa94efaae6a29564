/** The order of the runbook's takeover. `test/live/takeover.test.ts` runs its votes. */
import test from 'ava';
import {takeoversOf} from '../../../src/operations/export/takeover.ts';
import {networkOf} from '../../_support/networks.ts';

const DESIGN = `schemaVersion: 1
name: takeover
title: One node in each building
sites: {office: {}, plant: {}}
servers:
  pve1: {site: office, interfaces: {eth0: {address: 10.0.0.1/24}}}
  pve2: {site: plant, interfaces: {eth0: {address: 10.0.0.2/24}}}
switches: {lan: {site: plant}}
cables:
  pve1..2-lan: {ends: [pve$n.eth0, lan], length: 100m}
stack: {preset: proxmox-ve-9}
services: {erp: {server: pve1, replication: {to: [pve2]}}}
requirements: {purpose: two-sites}
`;

test('the survivor saves its /etc/pve, and the lost node puts its own aside before it joins', t => {
	const {steps = []} =
		takeoversOf(networkOf(DESIGN)).find(({title}) => title.includes('office')) ?? {};
	const commands = steps
		.flatMap(step => step.commands)
		.map(({on, lines}) => `${on.join()}: ${lines.join()}`);
	const [saved, putAside, joined] = [
		/^pve2: sqlite3 \S+config\.db "\.backup/,
		/^pve1: systemctl stop pve-cluster && mv \S+config\.db\*/,
		/^pve1: pvecm status/,
	].map(pattern => commands.findIndex(command => pattern.test(command))) as [
		number,
		number,
		number,
	];
	t.true(saved >= 0 && saved < putAside && putAside < joined, commands.join('\n'));
});
