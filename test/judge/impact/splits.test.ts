/** With a token of a second, a scenario is over before two partitions have had quorum for one round of the HA manager. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {prove} from '../../../src/app/prove/prove.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {HARM_MS} from '../../../src/engines/readings/thresholds.ts';
import {ran} from '../../_support/history.ts';
import {networkOf} from '../../_support/networks.ts';
import {pacemakerText} from '../../engines/simulator/_support/pacemaker.ts';
import {consequenceIn} from '../../_support/topics.ts';
import {readLastingSplits} from '../../../src/outcome/history/lasting-harm.ts';

const TWO_NODE = readFileSync('test/fixtures/designs/lan-two-node-knet.yaml', 'utf8');

test('two partitions that have settled with quorum are a split brain, however soon the scenario repairs it', async t => {
	const {result} = await prove(TWO_NODE, {scenario: [findShippedScenario('switch-down')]});
	const row = result.consequences.find(({id}) => id === 'switch:sw');
	t.like(row, {status: 'violated', evidence: 'simulated'});
	t.is(consequenceIn(row), 'corrupts');
	const check = result.checks.find(({id}) => id === 'split-brain-never');
	t.like(check, {status: 'fail', evidence: 'simulated'});
	t.true(Number(check?.values['longestMs']) < HARM_MS.noticed);
});

test('two partitions get time for a fence only if the watchdog fires before Pacemaker counts on it', t => {
	const run = ran('apart', ({at}) => {
		at(0).whole(['n1', 'n2', 'n3']);
		at(1000).formed('n1', [1], true);
		['n2', 'n3'].forEach(node => at(1000).formed(node, [2, 3], true));
		at(2000 + HARM_MS.noticed).quorum('n1', false);
		at(60_000).phase('faults', 'end');
	});
	const splitsIfAssumedAfter = (time: string) => {
		const fencing = `agent: fence_watchdog, SBD_WATCHDOG_TIMEOUT: 5s, stonith-watchdog-timeout: ${time}`;
		return readLastingSplits(networkOf(pacemakerText({fencing})), run).length;
	};
	t.is(splitsIfAssumedAfter('10s'), 0);
	t.is(splitsIfAssumedAfter('5s'), 1);
});
