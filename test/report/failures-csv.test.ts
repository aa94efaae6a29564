import test from 'ava';
import {csvText} from '../../src/report/formats/_csv.ts';
import {check, prove, report} from '../../src/app/index.ts';
import {ACTIVE_BACKUP_OFFICE} from '../_support/office.ts';
import {haGuest, smallCluster} from '../_support/small-clusters.ts';

const DESIGN = smallCluster({
	nodes: 3,
	rest: `${haGuest('n2, n3')}  plain: {server: n1, memory: 4GiB, network: eth0}\n`,
});

const linesOf = (csv: string, failure: string): readonly string[] =>
	csv.split('\r\n').filter(line => line.startsWith(`${failure},`));

test('each failure has a line for each guest that it touches, or else one line', async t => {
	const proof = await prove(DESIGN);
	const csv = await report(proof, 'failures');
	t.deepEqual(linesOf(csv, 'server:n1'), [
		'server:n1,node n1,survived,holds,plain,stopped,,,,local disk,simulated',
		'server:n1,node n1,survived,holds,vm1,restarted,205,false,360,,simulated',
	]);
	t.is(linesOf(csv, 'server:n3').length, 1);
	t.true(proof.result.consequences.every(({id}) => linesOf(csv, id).length > 0));
});

test('a forecast time is a lower bound, and a hung switch is outside the verdict', async t => {
	const csv = await report(check(ACTIVE_BACKUP_OFFICE.oneLink), 'failures');
	t.regex(linesOf(csv, 'server:pve1').join('\n'), /,vm1,restarted,120,true,,,forecast/);
	const hung = linesOf(csv, 'switch:switch1/hung-switch');
	t.is(hung.length, 6);
	t.true(hung.every(line => line.includes(',not in the verdict,')));
});

test('a name cannot become a formula', async t => {
	const run = check(DESIGN);
	const consequences = JSON.parse(
		JSON.stringify(run.result.consequences).replaceAll('"plain"', '"=1+1"'),
	) as typeof run.result.consequences;
	t.regex(
		await report({...run, result: {...run.result, consequences}}, 'failures'),
		/,'=1\+1,stopped,/,
	);
});

test('a table with more than ASCII has the mark by which Excel knows its encoding', t => {
	t.is(csvText([['Büro']]), '\uFEFFBüro\r\n');
	t.is(csvText([['office']]), 'office\r\n');
});
