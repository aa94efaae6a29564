/** All shell that Ringproof prints or sends, before shellcheck. */
import {spawnSync} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import test, {type ExecutionContext} from 'ava';
import {plan} from '../../src/app/plan/plan.ts';
import {READ_SCRIPT} from '../../src/operations/collect/read-script.ts';
import type {Plan} from '../../src/operations/plan/plan.types.ts';
import {ownFolder} from '../_support/folder.ts';
import {drawnCluster} from '../_support/rehearsal/drawn-cluster.ts';
import {requirePrograms} from '../_support/skip.ts';
import {exported} from './_support/runbook.ts';
import {replay} from './acceptance/_support/replay.ts';
import {drawnPair} from './plan/_support/drawn-changes.ts';

const GALLERY = [
	'company',
	'company-san',
	'drbd-pair',
	'gluster-pair-arbiter',
	'old-pcs',
	'rented-wireguard',
	'routed-mesh-ceph',
	'two-firewalls',
	'two-nodes-and-a-pi',
].map(name => readFileSync(`topology/gallery/${name}.yaml`, 'utf8'));

/** shellcheck takes the `do` of `ping -M do` for the keyword. Ceph's list of OSDs is meant to be split, and a list may have one name. */
const MEANT = /^SC1010 .*ping .*-M do |^SC2046 .*\$\(ceph osd ls-tree |^SC2043 /;

/** Of scripts that differ only in their numbers, one is checked. */
async function warningsOf(
	t: ExecutionContext,
	shell: 'sh' | 'bash',
	scripts: readonly string[],
): Promise<readonly string[]> {
	requirePrograms('shellcheck');
	t.timeout(300_000);
	const cwd = await ownFolder(t);
	const unlike = [...new Map(scripts.map(text => [text.replaceAll(/\d+/g, ''), text])).values()];
	for (const [index, text] of unlike.entries())
		writeFileSync(join(cwd, String(index)), `${text}\n`);
	const words = [`--shell=${shell}`, '--severity=warning', '--format=json', ...Object.keys(unlike)];
	const {stdout, error} = spawnSync('shellcheck', words, {cwd, encoding: 'utf8'});
	if (error !== undefined) throw error;
	const warnings = (JSON.parse(stdout) as {file: string; line: number; code: number}[]).map(
		({file, line, code}) => `SC${code} ${unlike[Number(file)]?.split('\n')[line - 1] ?? ''}`,
	);
	return [...new Set(warnings)].filter(warning => !MEANT.test(warning));
}

const boxesOf = ({steps}: Plan): readonly string[] =>
	steps
		.flatMap(({commands, check, wayBack}) => [
			...commands,
			...check.commands,
			...(wayBack?.commands ?? []),
		])
		.map(({lines}) => lines.join('\n'));

test('the boxes of plans (long)', async t => {
	const designs = [...GALLERY, drawnCluster(0).text, drawnCluster(5).text];
	const plans = await Promise.all([
		...designs.flatMap(text => [
			plan(text, {shutdown: true, simulate: false}),
			plan(text, {rolling: 'nodes', simulate: false}),
		]),
		...Array.from({length: 16}, (_, seed) => drawnPair(seed)).map(([old, to]) =>
			plan(old, {to, simulate: false}),
		),
	]);
	t.deepEqual(await warningsOf(t, 'bash', plans.flatMap(boxesOf)), []);
});

test('the boxes of runbooks, with their placeholders filled in, and apply.sh (long)', async t => {
	const exports = GALLERY.map(exported);
	const boxes = exports.flatMap(({blocks}) =>
		blocks.map(({script}) => script.replaceAll(/<[A-Z][\w-]*>/g, 'filled')),
	);
	const scripts = exports.flatMap(
		({files}) => files.find(({path}) => path.endsWith('/apply.sh'))?.text ?? [],
	);
	t.deepEqual(await warningsOf(t, 'bash', boxes), []);
	t.deepEqual(await warningsOf(t, 'sh', scripts), []);
});

test('the scripts that run on nodes', async t => {
	const scripts = [READ_SCRIPT.text];
	await replay({load: true, onScript: script => void scripts.push(script)});
	t.deepEqual(await warningsOf(t, 'sh', scripts), []);
});
