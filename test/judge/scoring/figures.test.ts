/** The figures and marks that a reader acts on, each held against the value that it comes from. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {check, prove} from '../../../src/app/index.ts';
import {latencyOf} from '../../../src/judge/scoring/latency.ts';
import {shippedText} from '../../_support/networks.ts';
import {contradictionsIn} from './_support/one-answer.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';
import {findInterruption} from '../../../src/outcome/fates.ts';
import type {DataLost} from '../../../src/outcome/outcome.types.ts';
import {findById} from '../../../src/core/named-items.ts';
import {harmOfRow} from '../../../src/judge/scoring/findings/row-harm.ts';

test('the answer promises the longest restart, and not the shortest', async t => {
	const {result} = await prove(shippedText('tap-overlay'));
	const restartsMs = result.consequences.flatMap(
		row => findInterruption([row], 'restarted')?.lastsMs ?? [],
	);
	t.true(Math.min(...restartsMs) < Math.max(...restartsMs) - 1000);
	t.is(result.answers.guests?.restartWithinS, Math.ceil(Math.max(...restartsMs) / 1000));
	t.regex(result.answers.guests?.text ?? '', /^Guests restart within 4 min/);
});

test('a restart that can lose any amount of data puts data at risk', t => {
	const {network, result} = check(shippedText('gallery/two-nodes-and-a-pi'));
	const row = findById(result.consequences, 'server:pve1');
	const harmWith = (loss: DataLost) =>
		row &&
		harmOfRow(network, {
			...row,
			outcome: {
				...row.outcome,
				disruptions: row.outcome.disruptions.map(entry => ({...entry, ...loss})),
			},
		});
	t.is(harmWith({}), undefined);
	t.is(harmWith({dataLostUnbounded: true}), 'data');
});

test('a round trip that the lab saw widens the range, even if its host may have caused it', t => {
	const {network, result} = check(shippedText('gallery/three-mini-pcs'));
	const highMsBy = (evidence: 'measured' | 'simulated') =>
		latencyOf(
			network,
			result.checks.map(checkResult =>
				['latency-effects', 'ring-latency'].includes(checkResult.id)
					? {...checkResult, evidence, values: {p99Ms: 3, p99MsMin: 0}}
					: checkResult,
			),
		)?.highMs;
	t.is(highMsBy('simulated'), 1.3);
	t.is(highMsBy('measured'), 3);
});

test('a cluster that cannot start gets a no, and not a doubt with a cross', t => {
	const result = withoutAdvice(
		readFileSync('test/fixtures/reality/flawed/c07-two-node-and-qdevice.yaml', 'utf8'),
	);
	t.like(result.answers.quorum, {state: 'no', mark: 'fail'});
	t.regex(result.answers.quorum?.text ?? '', /is at risk|are at risk/);
	t.deepEqual(contradictionsIn(result), []);
});

test('storage that never came up is named as the reason why no failure was tested', async t => {
	const {network, runs} = await prove(shippedText('gallery/drbd-pair'), {
		scenario: [findShippedScenario('node-crash')],
	});
	const waited = {
		kind: 'waited',
		condition: 'the workload is up',
		outcome: 'limit',
		seq: 0,
		atMs: 0,
	} as const;
	const stuck = runs.map(run => ({...run, status: 'failed' as const, events: [waited]}));
	const {verdict, findings} = judge({network, runs: stuck});
	t.is(verdict, 'inconclusive');
	t.regex(
		findings.find(({id}) => id === 'not-up')?.text ?? '',
		/because the storage “guests” did not come up/,
	);
	t.false(judge({network, runs}).findings.some(({id}) => id === 'not-up'));
});
