/** A low `expected_votes` is harmless while the cluster runs, and splits it when nodes boot apart. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {withoutAdvice} from '../../_support/without-advice.ts';

const FIVE_NODES = readFileSync('topology/gallery/five-nodes-two-switches.yaml', 'utf8');

// Two nodes have quorum while more than half of the expected votes is 2 or less. Of four nodes, both halves have to reboot for that.
for (const [nodes, quorum, status] of [
	[5, 'expected_votes: 1', 'fail'],
	[5, 'expected_votes: 3', 'fail'],
	[5, 'expected_votes: 3, wait_for_all: true', 'pass'],
	[5, 'expected_votes: 4', 'pass'],
	[5, 'expected_votes: 5', 'pass'],
	[4, 'expected_votes: 2', 'fail'],
	[4, 'expected_votes: 3', 'fail'],
	[4, 'expected_votes: 4', 'pass'],
] as const) {
	test(`${nodes} nodes with ${quorum}: split brain is a ${status}`, t => {
		const design = FIVE_NODES.replaceAll('pve1..5', `pve1..${nodes}`);
		const {checks} = withoutAdvice(design.replace('corosync: {', `$&quorum: {${quorum}}, `));
		t.is(checks.find(({id}) => id === 'split-brain-never')?.status, status);
	});
}
