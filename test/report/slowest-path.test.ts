import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import type {Latency} from '../../src/judge/scoring/latency.schema.ts';
import {slowestPathDrawing} from '../../src/report/drawing/slowest-path.ts';
import {html} from '../../src/report/formats/html.ts';
import {markdown} from '../../src/report/formats/markdown.ts';
import {loadedDesign} from '../_support/loaded-design.ts';
import {shippedText} from '../_support/networks.ts';
import {tells} from '../_support/tells.ts';

const checked = check(loadedDesign({more: 'traffic: {backup: {to: pbs}}'}));

type Range = readonly [lowMs: number, highMs: number | null];

/** Reads the ends of the bar's pieces back in milliseconds, by the place of the 2 ms line. */
function drawn(ranges: readonly Range[], [lowMs, highMs]: Range) {
	const parts = ranges.map(([low, high]) => ({
		kind: 'cable',
		title: '<b>',
		basis: 'published',
		lowMs: low,
		typicalMs: low,
		highMs: high,
	}));
	const {markup} = slowestPathDrawing({...checked.result.latency, lowMs, highMs, parts} as Latency);
	const targetPercent = Number(/class="target" x1="([\d.]+)%/.exec(markup)?.[1]);
	const endsMs = [...markup.matchAll(/<rect [^>]*x="([\d.]+)%"[^>]*width="([\d.]+)%/g)].map(
		([, x, width]) => Number((((Number(x) + Number(width)) / targetPercent) * 2).toPrecision(2)),
	);
	return {markup, endsMs, goesOn: markup.includes('class="onward"')};
}

test('the bar has the low ends first, and ends at the high end of the total', t => {
	t.like(
		drawn(
			[
				[0.1, 0.3],
				[0.5, 1],
			],
			[0.6, 1.3],
		),
		{endsMs: [0.1, 0.6, 0.8, 1.3], goesOn: false},
	);
	t.like(drawn([[24, 30]], [24, 30]), {endsMs: [24, 30], goesOn: false});
	t.is(drawn([[1, 1.9]], [1, 2.1]).endsMs.at(-1), 2.1);
});

test('an unknown part comes last and has no end, and a very long bar is cut off', t => {
	t.like(
		drawn(
			[
				[0, null],
				[0.5, 1],
			],
			[0.5, null],
		),
		{endsMs: [0.5, 1, 6], goesOn: true},
	);
	t.like(drawn([[1, 100]], [1, 100]), {endsMs: [1, 6], goesOn: true});
});

test('a part’s title stays text', t => {
	t.true(drawn([[1, 2]], [1, 2]).markup.includes('<span>&lt;b&gt;</span>'));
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

test('reports give each transfer its duration and its cable, and say that disks are left out', async t => {
	for (const format of [html, markdown]) {
		tells(t, await format.render(checked), ['1 h 20 min', 'cable pbs-slow', 'Slow disks, CPUs']);
	}
});
