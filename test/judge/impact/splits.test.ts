/** With a token of a second, a scenario is over before two partitions have had quorum for one round of the HA manager. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {prove} from '../../../src/app/prove/prove.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {HARM_MS} from '../../../src/engines/outcome/thresholds.ts';

const TWO_NODE = readFileSync('test/fixtures/designs/lan-two-node-knet.yaml', 'utf8');

test('two partitions that have settled with quorum are a split brain, however soon the scenario repairs it', async t => {
	const {result} = await prove(TWO_NODE, {scenarios: [findShippedScenario('switch-down')]});
	t.like(
		result.consequences.find(({id}) => id === 'switch:sw'),
		{status: 'violated', consequence: 'corrupts', evidence: 'simulated'},
	);
	const check = result.checks.find(({id}) => id === 'split-brain-never');
	t.like(check, {status: 'fail', evidence: 'simulated'});
	t.true(Number(check?.values['longestMs']) < HARM_MS.noticed);
});
