/** The README's first command. */
import {join} from 'node:path';
import test from 'ava';
import {isFillIn} from '../../src/engines/interface/fill-in.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {ringproof, ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';
import {noteIfInconclusive} from '../_support/inconclusive.ts';

test('a quick proof measures four scenarios, simulates the others, says which, and ends ready', async t => {
	const out = await ownFolder(t);
	const args = ['prove', 'topology/tap-overlay.yaml', '--json', '--out', out];
	const {stdout, stderr, exitCode} = await ringproof([...args, '--engine', 'docker', '--quick']);
	t.not(stdout, '', stderr);
	const quick = JSON.parse(stdout) as Result;
	noteIfInconclusive(t, quick);
	const report = (await ringproofHere(['report', join(out, 'latest')])).stdout.replaceAll(
		/\s+/g,
		' ',
	);
	t.regex(report, /partly in the lab/);
	t.regex(report, /Latency below 2 ms [^(]*\(estimated/);
	t.regex(report, /Real daemons: 4 scenarios\. Simulated: \d+ more/);
	const whole = JSON.parse(
		(await ringproofHere([...args, '--engine', 'simulator'])).stdout,
	) as Result;
	const ids = (scenarios: Result['scenarios']) => scenarios.map(({id}) => id).sort();
	t.deepEqual(ids(quick.scenarios.filter(({evidence}) => evidence === 'measured')), [
		'cable-cut:node1-management',
		'multicast-blocked-cold-start',
		'servers-apart',
		'steady-state',
	]);
	// The lab has no HA manager, so its failures are also simulated.
	t.deepEqual(ids(quick.scenarios.filter(one => !isFillIn(one))), ids(whole.scenarios));
	// Each of the four has a figure from both engines, so the cut has met a link that worked.
	t.deepEqual(
		quick.inLab?.map(({id, labMs, simulatedMs}) => [id, labMs !== null, simulatedMs !== null]),
		['latency', 'cut', 'multicast', 'partition'].map(id => [id, true, true]),
		report,
	);
	t.regex(report, /In the lab: .* Partition No split brain/);
	t.is(quick.engine.evidence, 'simulated');
	t.deepEqual([quick.verdict, whole.verdict, exitCode], ['ready', 'ready', 0]);
});
