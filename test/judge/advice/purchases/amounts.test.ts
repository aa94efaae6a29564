/** What a repair orders is enough, is no more than that, and is named as its seller would name it. */
import test from 'ava';
import {NO_PROBLEM} from '../../../../src/judge/advice/_problems.ts';
import {shoppingList} from '../../../../src/judge/advice/_purchase.ts';
import {repairsFor} from '../../../../src/judge/advice/index.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {networkOf} from '../../../_support/networks.ts';
import type {CheckId} from '../../../../src/model/network/check-id.types.ts';

function proposalOf(text: string, cause: CheckId, start: string) {
	const design = {spec: specOf(text), network: networkOf(text)};
	return repairsFor(design, {...NO_PROBLEM, cause}).find(({id}) => id.startsWith(start));
}

const OWN = `switches: {lan: {}}
cables: {pve1..4-lan: {ends: [pve$n.eth0, lan], rate: 1Gbit}}`;

const RENTED = `providers: {private: {preset: switched}}
uplinks: {port1..4: {from: pve$n.eth0, to: private, rate: 1Gbit}}`;

const cluster = (network: string, rest: string): string => `
schemaVersion: 1
name: amounts
servers: {pve1..4: {resources: {disk: 1000GiB}, interfaces: {eth0: {address: 10.0.0.$n/24}}}}
${network}
${rest}`;

const withCeph = (network: string): string =>
	cluster(
		network,
		`stack: {preset: proxmox-ve-9, ceph: {over: eth0, monitors: [pve1..3], osds: {pve1..4: 4}}}
services: {vm1..4: {server: pve$n, disk: 500GiB, storage: ceph}}`,
	);

test('Ceph gets the disks on which its copies fit with one node down', t => {
	const proposal = proposalOf(withCeph(OWN), 'capacity-with-one-node-down', 'more-disk');
	const sizeGiB = Number(/:(\d+)GiB$/.exec(proposal?.id ?? '')?.[1]);
	// Three copies of four disks lie on the three nodes that are left, which are filled to at most 80 %.
	const neededGiB = (3 * 4 * 500) / 3 / 0.8;
	t.true(sizeGiB >= neededGiB && sizeGiB < 1.5 * neededGiB, String(sizeGiB));
	t.is(proposal?.title, 'Raise the disk space from 1.07 TB to 3 TB on each of pve1 to pve4.');
	t.is(proposal?.costs, '7.71 TB of disk space in total.');
});

const withBackup = (network: string, limit = ''): string =>
	cluster(
		network,
		`stack: {preset: proxmox-ve-9}
services: {vm1: {server: pve1, disk: 900GB}}
traffic: {backup: {to: pve4, every: 1h${limit}}}`,
	);

/** 900 GB in an hour, with a quarter to spare. */
const BACKUP_MBIT = (1.25 * 900e3 * 8) / 3600;

test('the limit of a backup that is late rises to what its interval needs', t => {
	const text = withBackup(OWN.replace('1Gbit', '25Gbit'), ', limit: 100Mbit');
	const proposal = proposalOf(text, 'jobs-finish-in-time', 'faster-jobs:backup:limit');
	const mbit = Number(/(\d+) Mbit/.exec(proposal?.title ?? '')?.[1]);
	t.true(Math.abs(mbit / BACKUP_MBIT - 1) < 0.1, String(mbit));
});

const SWITCH = '1 faster switch (if yours lacks such ports)';

for (const [owner, network, forBackup, forCeph] of [
	['its own cables', OWN, [SWITCH, '2 NIC ports', '2 cables'], [SWITCH, '4 NIC ports', '4 cables']],
	['rented ports', RENTED, ['2 faster ports at the provider'], ['4 faster ports at the provider']],
] as const) {
	test(`a cluster with ${owner} buys what makes those faster`, t => {
		const toBuy = (...question: Parameters<typeof proposalOf>) =>
			shoppingList(proposalOf(...question)?.purchase ?? {});
		const slowBackup = withBackup(network).replace('900GB', '1800GB');
		t.deepEqual(toBuy(slowBackup, 'jobs-finish-in-time', 'faster-jobs:backup:10Gbit'), forBackup);
		t.deepEqual(toBuy(withCeph(network), 'storage-rate', 'better-lines:rate'), forCeph);
	});
}
