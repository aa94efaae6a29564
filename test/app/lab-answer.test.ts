/** In a test that takes both engines, the lab's answer is called the lab's. */
import test from 'ava';
import {report} from '../../src/app/report/report.ts';
import {labLike} from '../_support/lab-like.ts';
import {haGuest, smallCluster, withQdevice} from '../_support/small-clusters.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

const OPTIONS = {scenario: 'split-brain', seed: 1};
const withGuest = smallCluster({nodes: 3, rest: haGuest('n2')});

test('`split-brain` gives each engine’s answer under its own name, and the lab’s command', async t => {
	const proof = await proveWithoutAdvice(withGuest, {...OPTIONS, engine: labLike});
	const [found] = proof.result.tests ?? [];
	t.is(found?.outcome, 'passed');
	t.regex(
		found?.claims[0]?.found ?? '',
		/^in the lab, .* no split brain; in the simulator, no guest ran twice$/,
	);
	const lines = found?.targets.map(({title, cluster}) => `${title}: ${cluster}`) ?? [];
	t.is(lines.length, 2);
	t.true(lines.some(line => line.startsWith('Partition around n1: n2 and n3 kept quorum')));
	t.true(
		found?.disruptions.some(({what, happens}) => what === 'vm1' && happens.endsWith('(simulated)')),
	);
	t.regex(found?.command ?? '', /--engine docker/);
	t.regex(await report(proof, 'markdown'), /n2 and n3 kept quorum/);
});

test('a guest that runs twice is the simulator’s finding, with its command', async t => {
	const design = `${withQdevice(2)}  haFencing: false\n${haGuest('n2')}`;
	const {result} = await proveWithoutAdvice(design, {...OPTIONS, engine: labLike, fillIn: true});
	const [found] = result.tests ?? [];
	t.is(found?.outcome, 'failed');
	t.regex(found?.claims[0]?.found ?? '', /^vm1 ran on two nodes at once \(simulated\)/);
	t.regex(found?.command ?? '', /--engine simulator/);
});

test('the simulator alone claims nothing for a lab', async t => {
	const [found] = (await proveWithoutAdvice(withGuest, OPTIONS)).result.tests ?? [];
	t.regex(found?.claims[0]?.found ?? '', /^there was no split brain/);
});
