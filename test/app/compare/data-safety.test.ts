/** The gate counts copies and finds what destroys them all, whatever the storage. */
import test from 'ava';
import {findLostProtections} from '../../../src/judge/compare/protections.ts';
import {accepting, forecast, gate} from '../../_support/pull-requests.ts';

type Parts = {
	readonly stack?: string;
	readonly disk?: string;
	readonly backup?: string;
	readonly more?: string;
};

const design = ({stack = '', disk = '', backup, more = ''}: Parts): string => `schemaVersion: 2
name: office
sites: {office: {}, home: {}}
servers:
  n1..3: {site: office, interfaces: {eth0: {address: 10.0.0.$n/24}}}
  near1..2: {site: office, role: bystander, interfaces: {eth0: {address: 10.0.0.1$n/24}}}
  far: {site: home, role: bystander, interfaces: {eth0: {address: 10.0.0.20/24}}}
switches: {lan: {site: office}}
cables:
  n1..3-lan: {ends: [n$n.eth0, lan]}
  near1..2-lan: {ends: [near$n.eth0, lan]}
  far-lan: {ends: [far.eth0, lan], length: 2km}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
  ${stack}
services:
  db: {server: n1, ${disk}}
${backup === undefined ? '' : `traffic: {backup: {to: ${backup}}}`}
${more}`;

const lost = (before: string, after: string): readonly string[] =>
	findLostProtections(forecast(before), forecast(after)).map(({protection}) => protection);

const ceph = (size: number) => ({
	stack: `ceph: {monitors: [n1..3], over: eth0, osds: {n1..3: 2}, size: ${size}}`,
	disk: 'storage: ceph',
});
const gluster = (keys: string) => ({
	stack: `gluster: {over: eth0, volumes: {vms: {bricks: [n1..3], ${keys}}}}`,
	disk: "storage: 'gluster:vms'",
});
const replicas = (to: string) => ({disk: `replication: {to: [${to}]}`});
const nfs = {
	stack: 'nfs: {vms: {server: near1, clients: [n1..3], over: eth0}}',
	disk: "storage: 'nfs:vms'",
};
const RACK = 'sharedRisks: {rack1: {kind: rack, devices: [n1, n2, n3, near1]}}';

const WEAKER: Readonly<Record<string, readonly [Parts, Parts, readonly string[]]>> = {
	'a smaller size in Ceph': [ceph(3), ceph(2), ['copies']],
	'a smaller size in a Ceph without guests': [
		{...ceph(3), disk: ''},
		{...ceph(2), disk: ''},
		['copies'],
	],
	'a brick that becomes an arbiter': [gluster(''), gluster('arbiter: true'), ['copies']],
	'one replica less': [replicas('n2, n3'), replicas('n2'), ['copies']],
	'a move from Ceph to one file server': [ceph(3), nfs, ['last-copy', 'copies']],
	'a backup that moves into the site': [
		{...ceph(3), backup: 'far'},
		{...ceph(3), backup: 'near1'},
		['last-copy'],
	],
	'a backup that moves into the rack': [
		{...replicas('n2'), backup: 'near2', more: RACK},
		{...replicas('n2'), backup: 'near1', more: RACK},
		['last-copy'],
	],
	'a backup that moves to the file server': [
		{...nfs, backup: 'near2'},
		{...nfs, backup: 'near1'},
		['last-copy', 'copies'],
	],
	'a backup that moves to a host of Ceph': [
		{...ceph(3), backup: 'near1'},
		{...ceph(3), backup: 'n3'},
		['copies'],
	],
};

for (const [edit, [strong, weak, rules]] of Object.entries(WEAKER)) {
	test(`${edit} is worse, and the way back is not`, t => {
		t.deepEqual(lost(design(strong), design(weak)), rules);
		t.deepEqual(lost(design(weak), design(strong)), []);
	});
}

test('describing a rack, or moving backups within the site, weakens nothing', t => {
	const parts = {...replicas('n2'), backup: 'near1'};
	t.deepEqual(lost(design(parts), design({...parts, more: RACK})), []);
	t.deepEqual(lost(design(parts), design({...parts, backup: 'near2'})), []);
});

test('backups that lose their distance stop a merge, until a line accepts that', t => {
	const [before = '', after = ''] = ['far', 'near1'].map(backup => design({...ceph(3), backup}));
	const {exitCode, acceptable} = gate(before, after);
	t.is(exitCode, 1);
	t.is(gate(before, accepting(after, acceptable)).exitCode, 0);
});
