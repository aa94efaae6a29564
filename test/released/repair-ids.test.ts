/** Programs match the ids of repairs, so they stay. Those that 0.5.0 replaced are in `formerIds`. */
import test from 'ava';
import {proposalsFor} from '../../src/app/design/changed-design.ts';
import {advise, check} from '../../src/app/index.ts';
import {NO_PROBLEM} from '../../src/judge/advice/_problems.ts';
import {CHANGES, repairsFor} from '../../src/judge/advice/index.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {networkOf} from '../_support/networks.ts';

/** What comes before the first colon of an id in 0.5.0. */
const RELEASED = `
another-node balance-votes better-lines bond-mode ceph-monitors ceph-rule correct-slip default-timers encryption failover-address far-nodes
faster-jobs fencing fitting-mtu guest-disks ha-rules igmp-querier knet-transport lacp-fast link-priority longer-token mesh mirror-array
mlag-pair more-disk more-memory move-cables move-link node-ids own-machine own-switch own-vlans pass-frames path-mtu priority-queue
private-network quorum-options rejoin-network ring-beside-tunnels root-priority routed-mesh routing-protocol second-controller
second-firewall second-path second-ring-link second-supply second-switch second-trunk separate-risk shared-disk shared-vlan
smaller-coefficient spanning-tree spread-replicas spread-voters storage-array storage-elsewhere storage-kind storage-network storage-quorum
stretch-sites strict-arp track-uplink traffic-limit traffic-network tunnel-bfd tunnel-settings unicast-transport without-two-node witness
zoning
`
	.trim()
	.split(/\s+/);

test('every released repair keeps its id', t => {
	t.deepEqual(
		RELEASED.filter(released => CHANGES.every(({id}) => id !== released)),
		[],
	);
});

type Parts = {readonly stack?: string; readonly box?: string; readonly nodes?: number};

/** The odd nodes are on one switch and the even ones on another. `box` has the keys of a further server on the first. */
function design({stack = '', box, nodes = 2}: Parts, sites = ['east', 'east']): string {
	const numbers = Array.from({length: nodes}, (_, index) => index + 1);
	return `schemaVersion: 1
name: ids
sites: {east: {}, west: {}, north: {}}
servers:
${numbers.map(n => `  n${n}: {site: ${sites[(n + 1) % 2]}, interfaces: {eth0: {address: 10.0.0.${n}/24}}}`).join('\n')}
  ${box === undefined ? '' : `box: {${box}, interfaces: {eth0: {address: 10.0.0.9/24}}}`}
switches: {s1: {site: ${sites[0]}}, s0: {site: ${sites[1]}}}
cables:
${numbers.map(n => `  c${n}: {ends: [n${n}.eth0, s${n % 2}]}`).join('\n')}
  trunk: {ends: [s1, s0], length: 100m}
  ${box === undefined ? '' : 'box-lan: {ends: [box.eth0, s1], length: 100m}'}
stack: {preset: proxmox-ve-9, ${stack}}
requirements: {purpose: ${sites[0] === sites[1] ? 'home-ha' : 'two-sites-ha'}}
`;
}

const APART = ['east', 'west'];
const QDEVICE = 'corosync: {quorum: {device: {net: {host: box}}}}';
const SPARE = 'site: east, role: bystander';
const ARBITER = 'site: east, role: arbiter';
const ceph = (nodes: string): string =>
	`ceph: {monitors: [${nodes}], over: eth0, osds: {${nodes}: 2}}`;

for (const [former, id, text] of [
	['quorum-device', 'witness', design({})],
	['quorum-device:box', 'witness:box', design({box: SPARE})],
	['arbiter-elsewhere', 'witness', design({box: ARBITER, stack: QDEVICE}, APART)],
	[
		'qdevice-line:s0',
		'witness:line-to-s0',
		design({box: 'site: north, role: arbiter', stack: QDEVICE}, APART),
	],
	[
		'arbiter-brick',
		'witness:box',
		design({box: SPARE, stack: 'gluster: {over: eth0, volumes: {v: {bricks: [n1, n2]}}}'}),
	],
	['storage-quorum:drbd:r', 'witness', design({stack: 'drbd: {r: {nodes: [n1, n2], over: eth0}}'})],
	['ceph-monitors:own-machine', 'witness', design({stack: ceph('n1..2')})],
	['ceph-rule:stretch-mode', 'witness', design({nodes: 4, stack: ceph('n1..4')}, APART)],
	[
		'rejoin-network',
		'correct-slip:vlan:n3.eth0',
		design({nodes: 3}).replace('[n3.eth0, s1]', '$&, vlans: {untagged: 7}'),
	],
] as const) {
	test(`${former} is now ${id}`, t => {
		const proposal = proposalsFor(text, networkOf(text)).find(one => one.id === id);
		t.true(proposal?.formerIds?.includes(former));
	});
}

test('quorum-device:remove is now witness:no-qdevice', t => {
	const text = design({
		nodes: 3,
		box: ARBITER,
		stack: QDEVICE.replace('box', 'box, algorithm: lms'),
	});
	const [proposal] = repairsFor(
		{spec: specOf(text), network: networkOf(text)},
		{...NO_PROBLEM, cause: 'even-votes'},
	);
	t.like(proposal, {id: 'witness:no-qdevice', formerIds: ['quorum-device:remove']});
});

test('steps, findings and advice have both ids', async t => {
	const formerIds = ['quorum-device'];
	const {nextSteps, findings} = check(design({})).result;
	t.like(nextSteps[0], {change: 'witness', formerIds});
	t.like(
		findings.find(({repair}) => String(repair) === 'witness'),
		{formerIds},
	);
	const {advice} = await advise(design({}));
	t.like(advice.turning[0]?.changes[0], {id: 'witness', formerIds});
});
