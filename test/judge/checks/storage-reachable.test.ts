/** No server is cut off from its storage in silence, whatever the kind of storage. */
import test from 'ava';
import {leadsBeneath} from '../../../src/judge/advice/cabling/_cabling.ts';
import {specOf} from '../../../src/model/design/load-design.ts';
import {GALLERY} from '../../../src/model/draft/gallery.ts';
import {editDesignData} from '../../../src/model/edit/edit-design.ts';
import {drop} from '../../../src/model/edit/spec.ts';
import {sharedStores} from '../../../src/model/workload/storage/index.ts';
import {outcome} from '../../_support/judged.ts';
import {networkOf, problemsOf, shippedText} from '../../_support/networks.ts';

const CHECK = 'storage-reachable';

/** For each store of a design, the design with the last node's storage cables pulled. */
function withCablesPulled(text: string) {
	const design = {spec: specOf(text), network: networkOf(text)};
	const members = design.network.cluster?.members.map(({device}) => device) ?? [];
	return sharedStores(design.network).flatMap(({name: store, networks}) => {
		const node = networks.flat().findLast(({device}) => members.includes(device))?.device;
		const ends = networks.flat().filter(({device}) => device === node);
		// The address of a routed mesh has no cable beneath it.
		const leads = ends.flatMap(end => leadsBeneath(design, end));
		const pulled = editDesignData(text, draft => {
			for (const {name} of leads) {
				drop(draft.cables, name);
				drop(draft.uplinks, name);
			}
		});
		return node === undefined || leads.length === 0 || problemsOf(pulled).length > 0
			? []
			: {store, node, pulled};
	});
}

const DESIGNS = GALLERY.map(name => shippedText(`gallery/${name}`)).filter(
	text => sharedStores(networkOf(text)).length > 0,
);

test('every design of the gallery reaches its storage', t => {
	t.deepEqual(
		new Set(DESIGNS.map(text => outcome(CHECK, networkOf(text)).status)),
		new Set(['pass']),
	);
});

test('a node without its storage cables is named, and blocks if one of its guests is on that storage', t => {
	const cases = DESIGNS.flatMap(withCablesPulled);
	t.true(new Set(cases.map(({store}) => store.split(':')[0])).size >= 3);
	for (const {store, node, pulled} of cases) {
		const network = networkOf(pulled);
		const {status, reason, gate} = outcome(CHECK, network);
		t.is(status, 'fail', network.name);
		t.true(reason.includes(node), `${network.name}: ${reason}`);
		const hasGuest = network.workload.services.some(
			({server, storage}) => server === node && storage === store,
		);
		t.true(gate === true || !hasGuest, `${network.name}: ${reason}`);
	}
});

test('a node without its storage cable blocks if HA may move a guest there', t => {
	const judged = (highlyAvailable: boolean) =>
		outcome(
			CHECK,
			networkOf(`schemaVersion: 1
name: san
servers:
  pve1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.1.0.$n/24}}}
  san: {role: bystander, interfaces: {eth1: {address: 10.1.0.9/24}}}
switches: {lan: {}, storage: {}}
cables:
  pve1..3-lan: {ends: [pve$n.eth0, lan]}
  pve1..2-storage: {ends: [pve$n.eth1, storage]}
  san-storage: {ends: [san.eth1, storage]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
  iscsi: {disks: {target: san, initiators: [pve1, pve2, pve3], over: eth1, protection: cluster-lvm}}
services:
  web: {server: pve1, storage: 'iscsi:disks', highlyAvailable: ${String(highlyAvailable)}}
`),
		);
	t.like(judged(true), {status: 'fail', gate: true});
	t.is(judged(false).status, 'fail');
	t.not(judged(false).gate, true);
});
