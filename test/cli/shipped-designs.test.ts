/** What a good engineer says of each shipped design once everything was tried: from the facts in its head. */
import {readdirSync} from 'node:fs';
import test from 'ava';
import {PUBLISHED_CLUSTERS} from '../../scripts/docs/published-clusters.ts';
import type {Result, Verdict} from '../../src/judge/scoring/result.types.ts';
import {longUnless} from '../_support/long.ts';
import {shippedText} from '../_support/networks.ts';
import {shippedProof} from '../_support/shipped-proofs.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

const FOLDER = 'topology';

/** The verdict, and a check that has to fail for it; `null`: none has to. A variant names what it mends, which has to pass. */
const EXPECTED: Readonly<
	Record<string, readonly [verdict: Verdict, failing: string | null, mended?: string]>
> = {
	// All votes hang on one switch, and a disk is open to two servers without a lock.
	'campus-san': ['not-ready', 'shared-disks-protected'],
	// The bonds are quick now; the access switch and the open disk are as they were.
	'campus-san-lacp-fast': ['not-ready', 'shared-disks-protected', 'switching-vs-token'],
	// A lease keeps every machine from running twice; the access switch still joins all votes.
	'campus-san-leases': [
		'not-ready',
		'quorum-through-every-single-failure',
		'shared-disks-protected',
	],
	// Two copies without a third voice: both sides write while the private network is gone.
	'dedibox-gluster': ['not-ready', 'storage-split-brain-never'],
	// Only a majority writes; one private network carries it all, and nobody has accepted that.
	'dedibox-gluster-arbiter': ['ready-with-risks', null, 'storage-split-brain-never'],
	// Any cable may be pulled, as its builders wanted; but two hosts with data go on writing a single copy,
	'nonprofit-two-plus-one': ['not-ready', 'ceph-keeps-two-copies'],
	// or either takes the writes with it.
	'nonprofit-two-plus-one-min-size-2': [
		'not-ready',
		'required-failures-survived',
		'ceph-keeps-two-copies',
	],
	// A star whose centre parts its clients.
	'openvpn-three-node-client-to-client': ['not-ready', 'quorum-through-every-single-failure'],
	// The third node never joins.
	'openvpn-three-node': ['not-ready', 'cluster-forms'],
	// Round trips beyond 2 ms.
	'openvpn-two-node-distant': ['not-ready', 'ring-latency'],
	// The provider carries no multicast.
	'openvpn-two-node-public-ring': ['not-ready', 'cluster-forms'],
	// Two votes, of which none may go.
	'openvpn-two-node': ['not-ready', 'quorum-through-every-single-failure'],
	// These two pass every check. The first names no network for its guests, and the second has none.
	'reference-three-node': ['ready-with-risks', null],
	'reference-two-node-qdevice': ['ready-with-risks', null],
	// Two independent links, a bond for the guests, and a replica on every node.
	'tap-overlay': ['ready', null],
	// Ceph fills corosync's tunnel, as in its original. The gateway keeps one holder when node3 is cut off, as it does in the lab.
	'tinc-ovs-failover-address': ['not-ready', 'ring-under-load', 'required-failures-survived'],
	// As its original, without what its packets' size costs.
	'tinc-ovs-fitting-mtu': ['not-ready', 'ring-under-load'],
	// Any one server may fail, as its owner saw; but Ceph fills the tunnel that corosync's only link takes, with watchdogs armed.
	'tinc-ovs-hyperconverged': ['not-ready', 'ring-under-load'],
	'tinc-three-node-partial': ['not-ready', 'token-vs-tunnel-restart'],
	// Nothing is highly available there, so a late tunnel costs memberships and no guests.
	'tinc-three-node': ['ready-with-risks', 'token-vs-tunnel-restart'],
	// The mesh is quick now; the ring still has one link.
	'tinc-three-node-short-pings': [
		'ready-with-risks',
		'redundant-ring-links',
		'token-vs-tunnel-restart',
	],
};

const names = readdirSync(FOLDER).flatMap(file => /^(.*)\.yaml$/.exec(file)?.[1] ?? []);

test('somebody has thought about every shipped design', t => {
	t.deepEqual(names.toSorted(), Object.keys(EXPECTED).toSorted());
});

const SAMPLES = new Set(['dedibox-gluster-arbiter', 'openvpn-three-node', 'reference-three-node']);

for (const [name, [expectedVerdict, expectedFailure, mended]] of Object.entries(EXPECTED)) {
	test.serial(
		`${name} gets the verdict that its facts demand, with the reason${longUnless(SAMPLES.has(name))}`,
		async t => {
			const {verdict, checks} = await shippedProof(t, `${FOLDER}/${name}.yaml`);
			const failing = checks.filter(({status}) => status === 'fail').map(({id}) => id);
			t.is(verdict, expectedVerdict, failing.join(', '));
			t.true(
				expectedFailure === null || failing.some(id => id === expectedFailure),
				failing.join(', '),
			);
			t.true(
				mended === undefined || checks.some(({id, status}) => id === mended && status === 'pass'),
			);
		},
	);
}

const blockingIn = ({findings}: Result): readonly string[] =>
	findings.filter(({state}) => state === 'blocks').flatMap(({checks}) => checks);

for (const {name, verdict, checks, assumption, variant} of PUBLISHED_CLUSTERS) {
	test.serial(`the gallery’s row of ${name} says what its proofs say (long)`, async t => {
		const stillBlocking = (result: Result) => checks.filter(id => blockingIn(result).includes(id));
		const built = await shippedProof(t, `${FOLDER}/${name}.yaml`);
		t.deepEqual([built.verdict, stillBlocking(built)], [verdict, checks]);
		if (assumption !== null) {
			const {result} = await proveWithoutAdvice(shippedText(name).replaceAll(...assumption.undo));
			t.deepEqual(stillBlocking(result), [], 'without the assumption');
		}
		if (variant !== null) {
			const repaired = await shippedProof(t, `${FOLDER}/${variant.name}.yaml`);
			t.deepEqual([repaired.verdict, stillBlocking(repaired)], [variant.verdict, checks.slice(1)]);
			t.true(variant.left === undefined || blockingIn(repaired).includes(variant.left.check));
		}
	});
}

test('the middle of a partial mesh is missed only when its pings go unanswered, and is missed then', async t => {
	const {consequences} = await shippedProof(t, `${FOLDER}/tinc-three-node-partial.yaml`);
	const row = consequences.find(({id}) => id === 'server:node1');
	t.like(row, {status: 'violated', evidence: 'simulated'});
});
