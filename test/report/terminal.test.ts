import {readFileSync} from 'node:fs';
import {stripVTControlCharacters} from 'node:util';
import test from 'ava';
import {check} from '../../src/app/index.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {hostileInput} from '../_support/hostile.ts';
import {sampleInput} from '../_support/sample-run.ts';
import {completeResult} from '../../src/stored/complete.ts';
import {madeUpFinding} from '../_support/findings.ts';

const {result} = sampleInput();

test('without colour no escape sequence is written, not even one from a name', t => {
	for (const input of [result, hostileInput().result]) {
		const text = terminalSummary(input, {width: 80, colour: false, reportPath: null});
		// oxlint-disable-next-line no-control-regex -- the absence of control characters is what is tested
		t.notRegex(text, /[\u0000-\u0009\u000B-\u001F\u007F-\u009F\u202E]/);
	}
});

test('a title that does not fit beside the verdict stands whole beneath it', t => {
	const title = 'Two servers in the cellar of the office, with the firewall as a guest';
	for (const width of [40, 80]) {
		const titled = {...result, design: {...result.design, title}};
		const text = terminalSummary(titled, {width, colour: false, reportPath: null});
		t.true(text.replaceAll(/\s+/g, ' ').includes(title), text);
	}
});

test('an optional remedy is left to the details, and the screen points to a free one (long)', t => {
	const pair = check(readFileSync('topology/gallery/drbd-pair.yaml', 'utf8')).result;
	const options = {width: 80, colour: false, reportPath: null};
	const free = pair.silentRemedy && {...pair, silentRemedy: {...pair.silentRemedy, toBuy: []}};
	t.regex(terminalSummary(free ?? pair, options), /free change helps against a hung switch/);
	t.notRegex(terminalSummary(pair, options), /against a hung switch/);
	t.regex(terminalSummary(pair, {...options, verbose: true}), /Optional, against[^]*MLAG/);
});

test('colour changes no word', t => {
	const options = {width: 80, reportPath: 'reports/runs/x/report.html'};
	const coloured = terminalSummary(result, {...options, colour: true});
	const plain = terminalSummary(result, {...options, colour: false});
	t.not(coloured, plain);
	t.is(stripVTControlCharacters(coloured), plain);
});

test('wrapped lines stay within the terminal’s width', t => {
	for (const width of [60, 80, 100]) {
		const text = terminalSummary(result, {width, colour: false, reportPath: null});
		const reasons = text.split('\n').filter(line => /^ {2}(\d| {2})/.test(line));
		t.true(reasons.length > 0);
		for (const line of reasons) {
			t.true(line.length <= width, `${String(width)}: ${line}`);
		}
	}
});

test('every finding that blocks is shown, and a long screen repeats the verdict', t => {
	const reasons = Array.from({length: 30}, (_, index) => `Reason ${String(index + 1)}.`);
	const options = {width: 80, colour: false, reportPath: 'x/report.html'};
	const text = terminalSummary(
		completeResult({...result, reasons, findings: undefined, nextSteps: undefined}),
		options,
	);
	t.true(reasons.every(reason => text.includes(reason)));
	t.regex(text, /Reason 30\.\s+Not ready/);
	const short = {...result, design: {...result.design, title: 'Office'}};
	t.is(terminalSummary(short, options).match(/Not ready/g)?.length, 1);
});

test('the last line of a long screen has the verdict, its evidence and the report', t => {
	const reasons = Array.from({length: 30}, (_, index) => `Reason ${String(index + 1)}.`);
	const long = completeResult({...result, reasons, findings: undefined, nextSteps: undefined});
	const reportPath = 'reports/runs/latest/report.html';
	const text = terminalSummary(long, {width: 80, colour: false, reportPath});
	t.regex(text, /\n {2}Not ready {2}[a-z ]+ {4}Report: reports\S+\n$/);
});

test('no risk is left out, however many there are', t => {
	const findings = Array.from({length: 30}, (_, index) =>
		madeUpFinding('to-decide', {id: `risk:${index}`, title: 'A risk', text: `Risk ${index}.`}),
	);
	const options = {width: 80, colour: false, reportPath: 'x/report.html'};
	const text = terminalSummary({...result, verdict: 'ready-with-risks', findings}, options);
	t.deepEqual(
		findings.filter(finding => !text.includes(finding.text)),
		[],
	);
});

test('verdict, remedy and report are there, and the command on request', t => {
	const options = {width: 200, colour: false, reportPath: 'x/report.html'};
	const text = terminalSummary(result, options);
	t.regex(text, /Not ready {2}58 of 100/);
	t.true(text.includes('1. Give the cluster a third vote'));
	t.true(text.includes('x/report.html'));
	t.true(terminalSummary(result, {...options, verbose: true}).includes(result.command));
});

test('the details refer to no page of the report, and give the ping itself', t => {
	const options = {width: 500, colour: false, reportPath: null, verbose: true};
	const step = {
		need: 'needed',
		kind: 'question',
		text: 'Run `ping 10.0.0.2`. If replies are too slow, move node2.',
		why: 'Round trips may be too slow.',
		toBuy: [],
		isFree: true,
		drawback: null,
		findings: ['ring-latency'],
		reasonOf: 'ring-latency',
	} as const;
	const text = terminalSummary({...result, nextSteps: [step]}, options);
	t.regex(text, /1\. Run `?ping 10\.0\.0\.2`?\. If replies are too slow, move node2\./);
	t.false(text.includes('engineer’s pages'));
});
