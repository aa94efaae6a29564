import {readFileSync} from 'node:fs';
import test from 'ava';
import {parse} from 'yaml';
import {openDesign} from '../../src/app/design/design.ts';
import {prove} from '../../src/app/prove/prove.ts';
import type {Click} from '../../src/studio/play/clicks.ts';
import {savedTest} from '../../src/studio/play/saved-test.ts';

const design = openDesign(readFileSync('topology/reference-three-node.yaml', 'utf8'));

const kill = (node: string, atMs: number): Click => ({
	atMs,
	step: {fault: 'node-kill', target: `node:${node}`, id: node},
});

const outcomeOf = async (...clicks: readonly Click[]) =>
	(
		await prove(design, {
			scenario: savedTest(design.network, {clicks, atMs: clicks.at(-1)?.atMs ?? 0}),
		})
	).result.outcome;

test('saved clicks are a test: it passes where the cluster copes, and fails on an outage', async t => {
	t.is(await outcomeOf(kill('node1', 90_000)), 'passed');
	t.is(await outcomeOf(kill('node1', 1000), {atMs: 9000.4, step: {heal: 'node1'}}), 'passed');
	t.is(await outcomeOf(kill('node1', 1000), kill('node2', 5000)), 'failed');
});

test('a repair of a fault that was dropped, and a fault that was undone at once, are left out', t => {
	const clicks = [
		kill('node1', 0),
		{atMs: 0, step: {heal: 'node1'}},
		{atMs: 5000, step: {heal: 'dropped'}},
		kill('node2', 9000),
	];
	t.like(parse(savedTest(design.network, {clicks, atMs: 60_000})), {
		steps: [
			{target: 'node:node2', at: '9000ms'},
			{wait: 'settled', at: '60000ms'},
		],
	});
});
