/** Stops of Pacemaker's nodes, pasted as printed on the real pcs, pcsd and Pacemaker. */
import test from 'ava';
import {createPcsCluster, PCS_THREE} from './_support/pcs-cluster.ts';
import {follow, openRack} from './_support/rehearsed-cluster.ts';

test.serial('a node stops, and then all do', async t => {
	await using rack = await openRack(t);
	await createPcsCluster(rack);
	const replication = {to: ['pve2', 'pve3'], every: '15min'};
	const services = {web: {server: 'pve1', highlyAvailable: true, replication}};
	await follow(t, rack, {from: {...PCS_THREE, services}, stop: 'pve1'});
	await follow(t, rack, {from: {...PCS_THREE, services}, shutdown: true});
});
