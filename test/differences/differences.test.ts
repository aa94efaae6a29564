import test from 'ava';
import {EXIT} from '../../src/core/errors.ts';
import {allCalls} from './calls.ts';
import {differences, openBuild} from './output.ts';

const DESIGN = 'topology/reference-three-node.yaml';

test('a build does not differ from itself, in any command (long)', async t => {
	const build = await openBuild('.');
	const calls = allCalls().filter(
		([, input = '']) => input === DESIGN || input.includes('all-reset'),
	);
	const chaosTests = allCalls().filter(call => call.includes('scenarios/node-crash.yaml'));
	for (const call of [...new Map(calls.map(one => [one[0], one])).values(), ...chaosTests]) {
		const output = await build(call);
		t.not(output.get('exit code'), `${EXIT.internal}\n`, call.join(' '));
		t.deepEqual(differences(output, await build(call)), [], call.join(' '));
	}
});

test('a changed line, a lost file and another exit code are all shown', t => {
	const before = new Map(Object.entries({'exit code': '0\n', text: 'a\nb\n', file: 'c\n'}));
	const after = new Map(Object.entries({'exit code': '1\n', text: 'a\nB\n'}));
	const changes = differences(before, after).map(patch => patch.match(/^[+-]\w$/gm));
	t.deepEqual(changes, [['-0', '+1'], ['-b', '+B'], ['-c']]);
});
