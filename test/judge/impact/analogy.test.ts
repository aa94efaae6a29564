/** Of interchangeable nodes only one is broken in a run, and the others take their result from it. */
import test from 'ava';
import {init} from '../../../src/app/init/init.ts';
import {workloadCell} from '../../../src/outcome/words/short-cells.ts';
import {proveWithoutAdvice} from '../../_support/without-advice.ts';
import {countIn} from '../../_support/topics.ts';

test('an untested node interrupts its own guests, and not those of the tested node too (long)', async t => {
	const {text} = init({
		nodes: 3,
		guests: 5,
		network: 'redundant',
		storage: 'san',
		purpose: 'company-ha',
	});
	const {consequences} = (await proveWithoutAdvice(text)).result;
	const nodes = consequences.filter(({id}) => id.startsWith('server:node'));
	t.true(nodes.some(({sameAs}) => sameAs !== undefined));
	t.deepEqual(
		nodes.map(row => countIn(row, 'users')),
		[2, 2, 1],
	);
});

test('when a Ceph node fails, only its own guests are reported to restart', async t => {
	const {text} = init({
		nodes: 3,
		guests: 6,
		network: 'redundant',
		storage: 'ceph',
		purpose: 'company-ha',
	});
	const {consequences} = (await proveWithoutAdvice(text)).result;
	const nodes = consequences.filter(({id}) => id.startsWith('server:node'));
	const cell = workloadCell(nodes, {topic: 'guests', title: 'Guests', guests: 6, stores: ['ceph']});
	t.regex(cell.join('; '), /^2 restart .*; others pause for up to \d+ s$/);
});
