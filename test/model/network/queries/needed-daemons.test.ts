import test from 'ava';
import {neededDaemons} from '../../../../src/model/network/queries/needed-daemons.ts';
import {lanDesign} from '../../../_support/lan-design.ts';
import {networkOf, shippedNetwork, shippedText} from '../../../_support/networks.ts';
import {
	addressDesign,
	cephDesign,
	diskDesign,
	shareDesign,
	stretchDesign,
} from '../../../_support/workload-designs.ts';

const needed = (preset: string) =>
	neededDaemons(networkOf(lanDesign(3).replace('corosync-3', preset)));

test('a design needs the daemons of its release, and only those that it has a use for', t => {
	t.deepEqual(needed('proxmox-ve-6'), {debian: 11, daemons: 'network'});
	t.deepEqual(needed('corosync-3'), {debian: 12, daemons: 'network'});
	t.deepEqual(needed('proxmox-ve-9'), {debian: 13, daemons: 'network'});
	const size = (name: string) => neededDaemons(shippedNetwork(name)).daemons;
	t.is(size('openvpn-two-node'), 'network');
	t.is(size('tap-overlay'), 'network');
	t.is(size('reference-two-node-qdevice'), 'network');
	t.deepEqual(neededDaemons(shippedNetwork('reference-three-node')), {debian: 13, daemons: 'all'});
});

test('what a release has no package for runs with the daemons of Debian 12', t => {
	const release = (preset: string, design: string) =>
		neededDaemons(networkOf(design.replace('preset: none', `preset: ${preset}`))).debian;
	t.is(release('proxmox-ve-7', addressDesign('keepalived')), 11);
	t.is(release('proxmox-ve-7', addressDesign('ucarp')), 12);
	t.is(release('proxmox-ve-7', diskDesign()), 12);
	const wireguard = shippedText('gallery/rented-wireguard').replace('proxmox-ve-9', 'none');
	t.is(release('proxmox-ve-7', wireguard), 12);
	t.is(release('proxmox-ve-9', wireguard), 13);
	t.is(release('proxmox-ve-9', addressDesign('ucarp')), 13);
	t.is(release('proxmox-ve-9', diskDesign()), 13);
	t.is(release('proxmox-ve-9', cephDesign(3)), 13);
	t.is(release('proxmox-ve-7', cephDesign(3)), 11);
	t.is(release('proxmox-ve-7', stretchDesign()), 12);
	t.is(release('proxmox-ve-9', shareDesign('nfs')), 13);
});
