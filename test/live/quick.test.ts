/** The README's first command. */
import {join} from 'node:path';
import test from 'ava';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {ringproof, ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

test('a quick proof measures four scenarios, simulates the others, and says which', async t => {
	const out = await ownFolder(t);
	const args = ['prove', 'topology/openvpn-two-node.yaml', '--json', '--out', out];
	const {stdout, stderr} = await ringproof([...args, '--engine', 'docker', '--quick']);
	t.not(stdout, '', stderr);
	const quick = JSON.parse(stdout) as Result;
	t.regex((await ringproofHere(['report', join(out, 'latest')])).stdout, /partly measured/);
	const whole = JSON.parse(
		(await ringproofHere([...args, '--engine', 'simulator'])).stdout,
	) as Result;
	const ids = (scenarios: Result['scenarios']) => scenarios.map(({id}) => id).sort();
	t.deepEqual(ids(quick.scenarios.filter(({evidence}) => evidence === 'measured')), [
		'cut-and-heal',
		'multicast-blocked-cold-start',
		'servers-apart',
		'steady-state',
	]);
	t.deepEqual(ids(quick.scenarios), ids(whole.scenarios));
	t.is(quick.engine.evidence, 'simulated');
	t.is(quick.verdict, whole.verdict);
});
