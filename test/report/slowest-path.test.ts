import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import type {Latency} from '../../src/judge/scoring/latency.schema.ts';
import {slowestPathDrawing} from '../../src/report/drawing/slowest-path.ts';
import {html} from '../../src/report/formats/html.ts';
import {markdown} from '../../src/report/formats/markdown.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {loadedDesign} from '../_support/loaded-design.ts';
import {shippedText} from '../_support/networks.ts';
import {tells} from '../_support/tells.ts';

const checked = check(loadedDesign({more: 'traffic: {backup: {to: pbs}}'}));

type Range = readonly [lowMs: number, highMs: number | null];

/** Reads the end of each part's bar back in milliseconds, by the place of the 2 ms line. */
function drawn(ranges: readonly Range[]) {
	const parts = ranges.map(([lowMs, highMs]) => ({
		kind: 'cable',
		title: '<b>',
		basis: 'published',
		lowMs,
		typicalMs: lowMs,
		highMs,
	}));
	const {markup} = slowestPathDrawing({...checked.result.latency, parts} as Latency);
	const targetPercent = Number(/<line x1="([\d.]+)%/.exec(markup)?.[1]);
	const endsMs = [...markup.matchAll(/class="pale"[^>]*width="([\d.]+)%/g)].map(([, width]) =>
		Number(((Number(width) / targetPercent) * 2).toPrecision(2)),
	);
	return {markup, endsMs, goesOn: markup.includes('class="onward"')};
}

test('each part has a bar that ends at its high end, with its range and its basis', t => {
	const bars = drawn([
		[0.1, 0.3],
		[0.5, 1],
	]);
	t.like(bars, {endsMs: [0.3, 1], goesOn: false});
	tells(t, bars.markup, ['0.1 to 0.3 ms (estimated)', '0.5 to 1 ms (estimated)']);
});

test('the bar of an unknown part has no end, and a very long one is cut off', t => {
	const unknown = drawn([[0, null]]);
	t.true(unknown.goesOn);
	tells(t, unknown.markup, ['no upper limit']);
	t.like(drawn([[1, 100]]), {endsMs: [20], goesOn: true});
});

test('a part’s title stays text', t => {
	t.true(drawn([[1, 2]]).markup.includes('<span>&lt;b&gt;</span>'));
});

test('the page draws the bar, Markdown has a row for each part, and an older result has neither', async t => {
	const tunnelled = check(shippedText('tap-overlay'));
	const {latency, ...older} = tunnelled.result;
	const barsIn = (page: string): number => page.split('<div class="slowest-path">').length - 1;
	const rowsIn = (text: string): number =>
		text.match(/ ms +\| (?:estimated|stated) +\|$/gm)?.length ?? 0;
	t.is(barsIn(await html.render(tunnelled)), 1);
	t.is(rowsIn(await markdown.render(tunnelled)), latency?.parts.length ?? -1);
	t.is(barsIn(await html.render({...tunnelled, result: older})), 0);
	t.is(rowsIn(await markdown.render({...tunnelled, result: older})), 0);
	// A path of one part would only repeat the answer.
	t.is(checked.result.latency?.parts.length, 1);
	t.is(barsIn(await html.render(checked)), 0);
});

test('`--verbose` gives each transfer its duration and its cable, and says that disks are left out', t => {
	const options = {width: 200, colour: false, reportPath: null, verbose: true};
	tells(t, terminalSummary(checked.result, options), [
		'1 h 20 min',
		'cable pbs-slow',
		'Slow disks, CPUs',
	]);
});
