/** A guessed card has a line outside the verdict, in every format. */
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {report} from '../../src/app/index.ts';
import {describeCardRemedies} from '../../src/report/summary/card-lines.ts';
import {describeOutsideLines, shortTable} from '../../src/report/summary/short-table.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {twoCards} from '../judge/impact/_support/two-cards.ts';
import {findDepartures} from './_support/record-laws.ts';

function cardLinesOf(text: string) {
	const input = check(text);
	const table = shortTable(input.result);
	const lines = table.outsideLines.filter(({cells}) => cells[0]?.startsWith('card ') === true);
	return {input, table, lines, remedies: describeCardRemedies(input.result, lines) ?? ''};
}

test('like cards share a line, and one free swap follows all of them', async t => {
	const {input, table, lines, remedies} = cardLinesOf(twoCards());
	t.deepEqual(
		lines.map(({tone, cells, rows, evidence}) => [tone, cells[0], rows.length, evidence]),
		['ens1', 'ens2'].map(card => ['rare', `card ${card} of a node`, 3, 'forecast']),
	);
	t.regex(lines[0]?.cells[2] ?? '', /unreachable.*both ports of bond0, going by their names$/);
	t.is(describeOutsideLines(table), 'Not in the verdict');
	t.is(remedies, 'Free: swap ens1f1 with ens2f0 in n1 to n3 (cables and settings).');
	t.deepEqual(await findDepartures(input), []);
	const texts = [await report(input, 'markdown'), await report(input, 'html')];
	for (const text of [
		terminalSummary(input.result, {width: 200, colour: false, reportPath: null}),
		...texts,
	]) {
		t.true(text.includes('card ens2 of a node') && text.includes(remedies));
	}
});

test('a card without a swap can be stated as its line says, and is then in the verdict', t => {
	const cephRate = '10Gbit';
	const guessed = cardLinesOf(twoCards({cephRate}));
	const [, entry] = /`sharedRisks`: `(.*)`/.exec(guessed.remedies) ?? [];
	const stated = cardLinesOf(twoCards({cephRate, more: `sharedRisks: {${entry}}`}));
	t.deepEqual(
		stated.lines.map(({cells: [name]}) => name),
		['card ens2 of a node', 'card ens1 of n2 or n3'],
	);
	const line = stated.table.lines.find(({rows}) => rows[0]?.id === 'shared-risk:n1-ens1');
	t.regex(line?.cells[2] ?? '', /unreachable/);
});

test('bonds across two cards, and a result without `cards`, have no such line', t => {
	const {input, lines} = cardLinesOf(twoCards({ports: ['ens1f0', 'ens2f0', 'ens1f1', 'ens2f1']}));
	t.deepEqual(lines, []);
	t.is(describeCardRemedies({...input.result, cards: undefined}, []), null);
});
