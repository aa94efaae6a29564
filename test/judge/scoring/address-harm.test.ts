/** Two holders of an address are harm that a test names, unless one of its expectations has failed for them. */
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

test('two holders are named if the expectation is only about the recovery', async t => {
	const {harm} = await chaosTest(PAIR_WITH_ADDRESS, {
		steps: SPLIT,
		expectAfterRepair: {addresses: 'held'},
	});
	t.true(harm.some(({text}) => text === TWO_HOLDERS));
});
