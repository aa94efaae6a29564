/** Advice that no forecast has tested keeps its mark in the JSON, and is a suggestion for people. */
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import {REPORT_FORMATS} from '../../src/report/index.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {shippedText} from '../_support/networks.ts';

const STORED = 'Not tried: Do not stretch the cluster';
/** A format with steps has the advice there, and its finding only refers to that step. */
const SHOWN =
	/Suggestion \(not simulated\): Do not stretch the cluster|Do not stretch the cluster.{0,600}This advice was not simulated/s;

const input = check(shippedText('gallery/two-sites-10ms'));

test('the result keeps the documented mark', t => {
	t.true(input.result.findings.some(({remedy}) => remedy?.startsWith(STORED) === true));
});

test('the screen has a suggestion', t => {
	const text = terminalSummary(input.result, {
		width: 80,
		colour: false,
		reportPath: null,
		verbose: true,
	}).replaceAll(/\s+/g, ' ');
	t.regex(text, SHOWN);
	t.false(text.includes(STORED));
});

for (const name of ['html', 'markdown', 'junit', 'sarif', 'github']) {
	test(`the format ${name} has a suggestion`, async t => {
		const text = await REPORT_FORMATS.find(format => format.id === name)?.render(input);
		t.regex(text ?? '', SHOWN);
		t.false(text?.includes(STORED));
	});
}
