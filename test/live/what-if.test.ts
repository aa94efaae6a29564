/** A what-if gives the same quorum with the real corosync as in the simulator. */
import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import type {WhatIf} from '../../src/app/index.ts';
import {ringproof} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';
import {smallCluster, TWO_NODE} from '../_support/small-clusters.ts';

const TOKEN = ', totem: {token: 1s}';

const CASES = [
	[smallCluster({nodes: 3, corosync: TOKEN}), 'node-kill n1', 'holds', 'none'],
	[smallCluster({nodes: 3, corosync: TOKEN}), 'node-kill n1 then partition n2', 'lost', 'none'],
	[
		smallCluster({nodes: 2, corosync: TOKEN + TWO_NODE}),
		'switch-hang switch:lan',
		'split',
		'found',
	],
] as const;

for (const [design, words, quorum, splitBrain] of CASES) {
	test.serial(`both engines find the quorum “${quorum}” after ${words}`, async t => {
		t.timeout(300_000);
		const cwd = await ownFolder(t);
		await writeFile(join(cwd, 'cluster.yaml'), design);
		for (const [engine, evidence] of [
			['simulator', 'simulated'],
			['docker', 'measured'],
		] as const) {
			const {exitCode, stdout, stderr} = await ringproof(
				['what-if', ...words.split(' '), '--engine', engine, '--json'],
				{cwd},
			);
			t.is(exitCode, 0, stderr);
			t.like(JSON.parse(stdout) as WhatIf, {
				evidence,
				quorum: {state: quorum},
				splitBrain: {state: splitBrain},
			});
		}
	});
}
