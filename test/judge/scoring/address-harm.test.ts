/** Two holders of an address fail a test if other servers hear both. */
import test from 'ava';
import {chaosTest} from '../../_support/chaos.ts';

const PAIR_WITH_ADDRESS = `
schemaVersion: 2
name: four
servers: {node1..4: {interfaces: {eth0: {address: 10.0.0.$n/24}}}}
switches: {lan: {}}
cables: {node1..4-lan: {ends: [node$n.eth0, lan]}}
stack: {preset: none}
addresses:
  vip: {kind: ucarp, address: 10.0.0.100/24, over: eth0, holders: {node1: {}, node3: {advskew: 100}}}
`;
const SPLIT = [{fault: 'partition', target: ['node:node1..2', 'node:node3..4']}, {wait: '15s'}];
const EXPECT_HELD = {expect: {addresses: 'held'}};
const TWO_HOLDERS = 'there was a split brain (two servers held vip at once)';

test('two holders that failed an expectation are not called unmentioned', async t => {
	const {outcome, harm} = await chaosTest(PAIR_WITH_ADDRESS, {steps: [...SPLIT, EXPECT_HELD]});
	t.is(outcome, 'failed');
	t.false(harm.some(({text}) => text === TWO_HOLDERS));
});

test('two holders fail a test whose expectation is only about the recovery', async t => {
	const {failed} = await chaosTest(PAIR_WITH_ADDRESS, {
		steps: SPLIT,
		expectAfterRepair: {addresses: 'held'},
	});
	t.deepEqual(failed, ['splitBrain']);
});

test('a pass of `splitBrain: none` names a second holder that was cut off, and yields after the repair', async t => {
	const {outcome, claims} = await chaosTest(PAIR_WITH_ADDRESS, {
		steps: [{fault: 'cable-cut', target: 'cable:node1-lan', for: '1min'}, {wait: '2min'}],
		expect: {splitBrain: 'none'},
	});
	t.is(outcome, 'passed');
	t.is(claims[0]?.found, 'two servers held vip, but nobody heard both');
});
