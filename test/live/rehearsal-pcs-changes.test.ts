/** Changes of a Pacemaker cluster, pasted as printed on the real pcs, pcsd and Pacemaker. */
import test from 'ava';
import {createPcsCluster, PCS_THREE} from './_support/pcs-cluster.ts';
import {change, follow, openRack} from './_support/rehearsed-cluster.ts';

test.serial('a node joins and leaves, and a link is added', async t => {
	const four = {...PCS_THREE, nodes: [1, 2, 3, 4]};
	await using rack = await openRack(t, four);
	await createPcsCluster(rack);
	t.regex(await follow(t, rack, change(PCS_THREE, four)), /pve4: Total votes: +4/);
	t.regex(await follow(t, rack, change(four, PCS_THREE)), /pve1: Expected votes: +3/);
	t.regex(await follow(t, rack, change(PCS_THREE, {...PCS_THREE, links: [0, 1]})), /pve3: LINK: 1/);
});
