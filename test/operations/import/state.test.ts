/** A cluster's state, in the words of the lab's corosync 3.1.7 and Ceph 16.2.15 unless a test says otherwise. */
import test from 'ava';
import {splitIntoPieces} from '../../../src/operations/import/input/split.ts';

const stateIn = (text: string) =>
	splitIntoPieces({name: 'node.txt', text, path: 'node.txt', isInPlace: false}).pieces.flatMap(
		({format, excerpt}) => format.read(excerpt).state?.map(({from, ...state}) => state) ?? [],
	);

const link = (linkNumber: number, isConnected: boolean) => ({
	kind: 'link',
	nodeids: [1, 3],
	linkNumber,
	isConnected,
});

test('a dead link only lacks a word, in each form of corosync-cfgtool', t => {
	const byPeer = `Local node ID 1, transport knet
nodeid: 3 reachable
   LINK: 0 udp (10.1.0.1->10.1.0.3) enabled connected mtu: 1397
   LINK: 1 udp (10.2.0.1->10.2.0.3) enabled mtu: 1397
`;
	const byLink = `Local node ID 1, transport knet
LINK ID 0 udp
	addr	= 10.1.0.1
	status:
		nodeid:          1:	localhost
		nodeid:          3:	connected
LINK ID 1 udp
	addr	= 10.2.0.1
	status:
		nodeid:          1:	localhost
		nodeid:          3:	disconnected
`;
	// Written after the source of corosync 3.0.
	const older = byLink
		.replaceAll('nodeid:  ', 'nodeid')
		.replace('\tconnected', '\tlink enabled:1\tlink connected:1')
		.replace('disconnected', 'link enabled:1\tlink connected:0');
	for (const text of [
		byPeer,
		byLink,
		older,
		`root@pve1:~# corosync-cfgtool -n\r\n${byPeer.replaceAll('\n', '\r\n')}`,
	]) {
		t.deepEqual(stateIn(text), [link(0, true), link(1, false)]);
	}
});

const VOTES = `Quorum information
------------------
Nodes:            2
Quorate:          Yes

Votequorum information
----------------------
Expected votes:   3
Highest expected: 3
Total votes:      2
Quorum:           2  
Flags:            Quorate 

Membership information
----------------------
    Nodeid      Votes Name
         1          1 node1 (local)
         2          1 node2
`;

test('corosync-quorumtool gives the votes, and a QDevice’s flags for each member', t => {
	t.like(stateIn(VOTES)[0], {kind: 'votes', expected: 3, total: 2, needed: 2, isQuorate: true});
	const flagged = VOTES.replace('1 node1', '1    A,V,NMW node1').replace(
		'1 node2',
		'1  NA,NV,NMW node2',
	);
	t.like(stateIn(flagged)[0], {members: [{hasDeviceVote: true}, {hasDeviceVote: false}]});
});

const CEPH = `  services:
    mon: 3 daemons, quorum node1,node2 (age 18s), out of quorum: node3
    mgr: x(active, since 78s)
    osd: 3 osds: 2 up (since 33s), 3 in (since 103s)
 
  data:
    pools:   2 pools, 33 pgs
    objects: 64 objects, 32 KiB
    pgs:     64/192 objects degraded (33.333%)
             28 active+undersized+degraded
             5  active+undersized
 
  io:
    client:   5.0 KiB/s wr, 0 op/s rd, 4 op/s wr
`;

test('Ceph’s placement groups count only while a manager reports them', t => {
	const placementGroups = ['28 active+undersized+degraded', '5 active+undersized'];
	t.deepEqual(stateIn(CEPH), [
		{
			kind: 'ceph',
			monitorsOut: ['node3'],
			placementGroups,
			managers: ['x'],
			blocks: [],
			hasError: false,
			warnings: [],
		},
	]);
	t.like(stateIn(CEPH.replace(/x\(active.*/, 'no daemons active'))[0], {placementGroups: []});
});

test('both of Ceph’s trees say which OSDs are up and in', t => {
	const tree = `ID  CLASS  WEIGHT   TYPE NAME            STATUS  REWEIGHT  PRI-AFF
-4         1.00000      host node2
 1         1.00000          osd.1            up   1.00000  1.00000
-2         1.00000      host node3
 2         1.00000          osd.2          down         0  1.00000`;
	const usage = `ID  CLASS  WEIGHT   REWEIGHT  SIZE   RAW USE  DATA  OMAP  META  AVAIL     %USE  VAR   PGS  STATUS  TYPE NAME
-4         1.00000         -  1 GiB   70 KiB   0 B   0 B   0 B  1024 MiB  0.01  1.03    -              host node2
 1    ssd  1.00000   1.00000  1 GiB   70 KiB   0 B   0 B   0 B  1024 MiB  0.01  1.03   33      up          osd.1
-2         1.00000         -  1 GiB   64 KiB   0 B   0 B   0 B  1024 MiB  0.01  0.94    -              host node3
 2         1.00000         0  1 GiB   64 KiB   0 B   0 B   0 B  1024 MiB  0.01  0.94    0    down          osd.2`;
	for (const text of [tree, usage]) {
		t.deepEqual(stateIn(text), [
			{kind: 'osd', id: 'osd.1', host: 'node2', isUp: true, isIn: true},
			{kind: 'osd', id: 'osd.2', host: 'node3', isUp: false, isIn: false},
		]);
	}
});

test('ha-manager status, written after its source, says whether HA is armed', t => {
	const status = `quorum OK
fencing disarming, resource mode: freeze (CRM watchdog active)
lrm pve1 (maintenance mode, watchdog standby, Tue Mar  4 09:12:44 2025)
lrm pve2 (old timestamp - dead?, watchdog standby, Tue Mar  4 08:00:00 2025)`;
	t.deepEqual(stateIn(status), [
		{
			kind: 'ha',
			armedState: 'disarming',
			maintenance: ['pve1'],
			silent: ['pve2'],
			isMasterSilent: false,
			troubled: [{node: 'pve2', status: 'old timestamp - dead?'}],
		},
	]);
	t.like(stateIn(status.replace(/fencing.*\n/, ''))[0], {armedState: 'armed'});
});
