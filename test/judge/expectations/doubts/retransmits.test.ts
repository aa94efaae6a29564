/** A ring that still retransmits has not settled, so blocked multicast fails a test on the cluster that it breaks. */
import test from 'ava';
import {chaos} from '../../../_support/chaos.ts';
import {smallCluster} from '../../../_support/small-clusters.ts';

const BLOCK = "{fault: multicast-block, target: 'all:switch'}";
const OLD = smallCluster({nodes: 3, preset: 'proxmox-ve-5'});
const DISTANT = OLD.replace('rate: 10Gbit', 'oneWayDelay: 2ms');

async function outcomeOf(design: string, steps: string, rest = '') {
	const {result} = await chaos(`steps: [${steps}]\n${rest}`, {design});
	return result.outcome;
}

for (const [expected, outcome, rest] of [
	['quorate: members, within: 30s', 'failed'],
	['quorate: members, within: 1s', 'failed'],
	['quorate: members, within: 10min', 'failed', 'failOnHarm: true'],
	['quorate: members', 'failed'],
	['withoutQuorumMax: 0s', 'failed'],
	['quorate: none, within: 1min', 'passed'],
	['quorate: none', 'passed'],
] as const) {
	test(`\`${expected}\` has ${outcome} without multicast, wherever the next message falls`, async t => {
		for (const before of ['1s', '4s', '7s']) {
			const steps = `{wait: ${before}}, ${BLOCK}, {expect: {${expected}}}`;
			t.is(await outcomeOf(OLD, steps, rest), outcome, before);
		}
	});
}

test('a ring that takes longer to fall apart is waited for', async t => {
	const corosync3 = smallCluster({
		nodes: 3,
		preset: 'proxmox-ve-7',
		corosync: ', totem: {transport: udp}',
	});
	for (const design of [DISTANT, corosync3]) {
		t.not(await outcomeOf(design, `${BLOCK}, {expect: {quorate: members}}`), 'passed');
	}
	t.is(await outcomeOf(DISTANT, `${BLOCK}, {expect: {quorate: members, within: 25s}}`), 'failed');
});

test('a limit that ends while the ring is stuck confirms nothing', async t => {
	const steps = `${BLOCK.replace('}', ', id: block}')}, {expect: {quorate: members, within: 25s}}`;
	t.is(await outcomeOf(DISTANT, `${steps}, {heal: block, after: 1ms}`), 'could-not-tell');
	t.is(await outcomeOf(DISTANT, `${steps}, {heal: block}`), 'failed');
});

test('a cluster that needs no multicast passes, and so does one with a lossy cable', async t => {
	const expected = '{expect: {quorate: members, within: 30s}}';
	t.is(await outcomeOf(smallCluster({nodes: 3}), `${BLOCK}, ${expected}`), 'passed');
	t.is(
		await outcomeOf(OLD, `{fault: impairment, target: 'cable:lan1', loss: 1%}, ${expected}`),
		'passed',
	);
});
