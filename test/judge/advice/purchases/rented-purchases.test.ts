/** What rented servers are told to order, and that the order repairs all that it can. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {changeDesign} from '../../../../src/app/design/changed-design.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {check, init} from '../../../../src/app/index.ts';
import {listOpenFindings} from '../../../../src/judge/scoring/findings/read.ts';
import {shippedText} from '../../../_support/networks.ts';
import {betterOf} from '../_support/advice-loop.ts';

const neededOf = (text: string) =>
	check(text).result.nextSteps.flatMap(({need, change}) => (need === 'needed' ? change : []));

const changed = (text: string, id: string): string =>
	changeDesign(openDesign(text), [id])?.text ?? text;

const statusOf = (text: string, id: string) =>
	check(text).result.checks.find(checked => checked.id === id)?.status;

const cephAt = (hoster: 'hetzner' | 'scaleway'): string =>
	init({where: 'rented', hoster, nodes: 3, storage: 'ceph', purpose: 'company-ha'}).text;

test('Ceph on a vSwitch gets the fast private network, and corosync stays where it is', t => {
	t.deepEqual(neededOf(cephAt('hetzner')), ['private-network:storage']);
	const after = changed(cephAt('hetzner'), 'private-network:storage');
	t.is(statusOf(after, 'storage-rate'), 'pass');
	t.is(statusOf(after, 'ring-and-storage'), 'pass');
});

test('a second link that is free is no part of a purchase', t => {
	const path = 'test/fixtures/reality/owners/r08-ovh-advance-cloud-disk-array.yaml';
	t.like(check(readFileSync(path, 'utf8')).result.nextSteps, [
		{change: 'private-network:storage'},
		{change: 'second-ring-link:eth0', isFree: true},
	]);
});

test('where the hoster has no further NIC to rent, replication replaces Ceph (long)', t => {
	t.is(neededOf(cephAt('scaleway'))[0], 'storage-kind:replication');
});

test('a tunnel protects corosync beside it from Ceph only if its speed is known', t => {
	const beside = changed(shippedText('tinc-ovs-hyperconverged'), 'ring-beside-tunnels');
	const blocks = (text: string): boolean =>
		listOpenFindings(check(text).result).some(
			({state, checks}) => state === 'blocks' && checks.includes('ring-and-storage'),
		);
	t.true(blocks(beside));
	t.false(blocks(beside.replace('port: 655', 'port: 655\n    rate: 400Mbit')));
});

test('a node that is only a vote gets no disks, and corosync stays off the modem', t => {
	const {nextSteps} = check(shippedText('nonprofit-two-plus-one')).result;
	const changes = nextSteps.map(({change}) => change);
	t.is(changes[0], 'storage-kind:replication');
	t.false(changes.includes('second-ring-link:other-switch'));
});

const atHetzner = (links: string): string => `schemaVersion: 1
name: three
providers: {private: {preset: hetzner-vswitch}, public: {preset: routed}}
servers:
  node1..3:
    resources: {memory: 64GiB}
    interfaces:
      eth0: {address: 198.18.$n.2/32, gateway: 198.18.$n.1}
      eth0.4000: {kind: vlan, of: eth0, tag: 4000, mtu: 1400}
      vmbr1: {kind: bridge, ports: [eth0.4000], mtu: 1400, address: 10.1.0.$n/24}
uplinks:
  node1..3-private: {from: node$n.eth0.4000, to: private, rate: 1Gbit}
  node1..3-public: {from: node$n.eth0, to: public, rate: 1Gbit}
stack: {preset: proxmox-ve-9, corosync: {links: ${links}}}
services:
  vm1..2:
    server: node$n
    memory: 8GiB
    disk: 100GiB
    highlyAvailable: true
    replication: {to: [node3]}
    group: [node$n, node3]
    network: vmbr1
    users: private
traffic: {migration: {limit: 400Mbit}, replication: {limit: 400Mbit}}
requirements: {purpose: company-ha}
`;

test('a second link that saves quorum raises the score, and a comparison does not reject it', async t => {
	const [oneLink, twoLinks] = [
		atHetzner('[{over: vmbr1}]'),
		atHetzner('[{over: vmbr1}, {over: eth0}]'),
	];
	const [before, after] = [check(oneLink).result, check(twoLinks).result];
	t.true(before.nextSteps.some(({change}) => change === 'second-ring-link:eth0'));
	t.true(after.score > before.score);
	t.false(listOpenFindings(after).some(({id}) => id === 'redundant-ring-links'));
	t.not(await betterOf(oneLink, twoLinks), 0);
	t.not(await betterOf(twoLinks, oneLink), 1);
});

test('an assumption that names no check gets a note', t => {
	const notesOf = (text: string) =>
		check(text).result.findings.flatMap(({id}) => (id.startsWith('assumption:') ? id : []));
	const naming = (id: string): string =>
		`${atHetzner('[{over: vmbr1}, {over: eth0}]')}assumptions: [{text: A guess., checks: [${id}]}]\n`;
	t.deepEqual(notesOf(naming('ring-latency')), []);
	t.deepEqual(notesOf(naming('ring-latensy')), ['assumption:ring-latensy']);
});
