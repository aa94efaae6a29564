/** A timeline draws a guest as running only while it is of use. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {prove} from '../../src/app/prove/prove.ts';
import {clip, longestMsOf} from '../../src/engines/interface/spans.ts';
import {downtimeOf} from '../../src/outcome/history/spans/away.ts';
import {parseScenario} from '../../src/engines/scenario/load-scenario.ts';
import {bandsOf} from '../../src/report/drawing/bands.ts';
import {shippedText} from '../_support/networks.ts';

const SAN = shippedText('gallery/company-san');

/** Breaks a part for five minutes, and returns the words in the bands of the guests from just before that. */
async function drawn(design: string, fault: string, target: string | readonly string[]) {
	const steps = [
		{at: '10s', fault, target, id: 'b1'},
		{at: '310s', heal: 'b1'},
	];
	const {network, runs} = await prove(design, {
		scenario: [
			parseScenario(JSON.stringify({schemaVersion: 2, name: 'broken', steps}), 'broken.yaml'),
		],
	});
	const run = runs.find(({events}) => events.some(({kind}) => kind === 'fault'));
	if (run === undefined) {
		throw new Error('The fault did not start.');
	}
	const faultMs = (run.events.find(({kind}) => kind === 'fault')?.atMs ?? 0) - 1;
	const bands = bandsOf(network, run).filter(({kind}) => kind === 'guests');
	return {
		bands: bands.map(({stretches}) => [
			...new Set(stretches.filter(({toMs}) => toMs > faultMs).map(({text}) => text)),
		]),
		// Disruptions are rounded to milliseconds.
		wronglyRunning: downtimeOf(network, run).guests.filter(({guest, away, hung}) =>
			bands
				.flatMap(({host, stretches}) => (host === guest.server ? stretches : []))
				.some(
					stretch =>
						stretch.state === 'quorate' && longestMsOf(clip([...away, ...hung], stretch)) > 1,
				),
		),
	};
}

test('guests whose array has failed are stalled', async t => {
	const {bands, wronglyRunning} = await drawn(SAN, 'node-kill', ['node:san1', 'node:san2']);
	t.deepEqual(
		bands,
		Array.from({length: 3}, () => ['running', 'paused']),
	);
	t.deepEqual(wronglyRunning, []);
});

test('guests behind a dead firewall are unreachable', async t => {
	const {bands} = await drawn(SAN, 'node-kill', 'node:fw1');
	t.deepEqual(
		bands,
		Array.from({length: 3}, () => ['running', 'unreachable']),
	);
});

test('a guest without HA is down with its node', async t => {
	const design = readFileSync('src/studio/designs/three-servers.yaml', 'utf8').replaceAll(
		'highlyAvailable: true',
		'highlyAvailable: false',
	);
	const {bands, wronglyRunning} = await drawn(design, 'node-kill', 'node:node3');
	t.deepEqual(
		bands.map(words => words.includes('down')),
		[false, false, true],
	);
	t.deepEqual(wronglyRunning, []);
});
