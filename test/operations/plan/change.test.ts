/** `plan OLD NEW`: what it plans, what it does not, and its commands on a real file. */
import {execFile} from 'node:child_process';
import {readdir, readFile, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {promisify} from 'node:util';
import test from 'ava';
import {openDesign} from '../../../src/app/design/design.ts';
import {plan} from '../../../src/app/plan/plan.ts';
import {prove} from '../../../src/app/prove/prove.ts';
import {formatCorosyncConf} from '../../../src/engines/docker/corosync/corosync-conf.ts';
import {COPY} from '../../../src/operations/plan/change/edit-lines.ts';
import type {Commands} from '../../../src/operations/procedures/step.types.ts';
import type {Plan} from '../../../src/operations/plan/plan.types.ts';
import {changeScenario, clusterDesign} from '../../_support/changing-cluster.ts';
import {ringproof} from '../../_support/cli.ts';
import {ownFolder} from '../../_support/folder.ts';
import {tells} from '../../_support/tells.ts';
import {drawnPair, flawOfPlan} from './_support/drawn-changes.ts';

const THREE = {nodes: [1, 2, 3]};

const notPlanned = ({sections}: Plan): string =>
	sections.find(({id}) => id === 'not-planned')?.lines.join('\n') ?? '';

/** `CHANGE_SEEDS=150` draws that many pairs instead. */
const SEED_COUNT = Number(process.env['CHANGE_SEEDS'] ?? 4);

test('plans between drawn designs pass their own proof, and end in the new design', async t => {
	for (let seed = 1; seed <= SEED_COUNT; seed += 1) {
		t.is(await flawOfPlan(...drawnPair(seed)), null, `seed ${seed}`);
	}
});

test('two files of the same cluster need no step', async t => {
	const old = clusterDesign(THREE);
	const to = old.replace('preset: proxmox-ve-8', '$&\n  clusterName: other');
	t.like(await plan(old, {to: old.replace('name: changing', 'name: later')}), {
		answer: 'yes',
		steps: [],
	});
	t.is((await plan(old, {to})).answer, 'cannot-tell');
});

test('every other difference is named, and the rest is still planned', async t => {
	const to = clusterDesign({
		...THREE,
		links: [0, 1],
		quorum: {wait_for_all: 1},
		totem: {link_mode: 'active'},
		services: {web: {server: 'pve2'}, db: {server: 'pve1'}},
	});
	const planned = await plan(clusterDesign({...THREE, services: {web: {server: 'pve1'}}}), {
		to: to.replace('  pve3:\n', '$&    votes: 2\n'),
	});
	t.is(planned.answer, 'cannot-tell');
	tells(t, notPlanned(planned), [
		'wait_for_all',
		'link_mode',
		'services.web.server',
		'services.db',
		'servers.pve3.votes',
	]);
	t.true(planned.steps.some(({title}) => title.startsWith('Add link 1')));
});

test('an address that Ceph uses too is not taken away', async t => {
	const planned = await plan(clusterDesign({...THREE, ceph: true}), {
		to: clusterDesign({...THREE, ceph: true, subnet: 9}),
		simulate: false,
	});
	t.is(planned.answer, 'cannot-tell');
	tells(t, notPlanned(planned), ['pve1 keeps 10.0.0.1/24']);
	t.notRegex(JSON.stringify(planned.steps.map(({commands}) => commands)), /address del/);
});

test('a QDevice that is reached only over an address that goes is a no', async t => {
	const old = clusterDesign({nodes: [1, 2], arbiter: 'pi'});
	const planned = await plan(old, {to: old.replaceAll(/10\.0\.0\.([12])\//g, '10.9.0.$1/')});
	t.is(planned.answer, 'no');
	tells(t, planned.reason, ['pve1 does not reach pi']);
});

test('guests leave a node before it does, and the others keep their nodeids', async t => {
	const old = clusterDesign({
		nodes: [1, 2, 3, 4],
		services: {web: {server: 'pve2', kind: 'container'}},
	});
	const planned = await plan(old, {
		to: clusterDesign({nodes: [1, 3, 4], services: {web: {server: 'pve3', kind: 'container'}}}),
	});
	t.is(planned.answer, 'yes');
	t.deepEqual(
		planned.steps.slice(2, 6).map(({title}) => title),
		[
			'Evacuate pve2',
			'Check that pve2 may go down',
			'Shut down pve2',
			'Remove pve2 from the cluster',
		],
	);
	t.is(planned.steps[2]?.cost?.consequence, 'interrupted');
	tells(t, JSON.stringify(planned.sections), ['pve3 has 3', 'pve4 has 4']);
});

test('a node that takes the address of the one that it replaces needs two plans', async t => {
	const to = clusterDesign({nodes: [1, 2, 4]}).replace('10.0.0.4', '10.0.0.3');
	const planned = await plan(clusterDesign(THREE), {to});
	t.like(planned, {answer: 'cannot-tell', steps: []});
	tells(t, JSON.stringify(planned.sections), ['10.0.0.3', 'removals first']);
});

/** The lines of a corosync.conf that a plan can change. */
const settingsIn = (text: string): readonly string[] =>
	[
		...text.matchAll(
			/^\s*((?:name|ring\d_addr|linknumber|token\w*|knet_mtu|host|algorithm|votes): .*|two_node: 1)$/gm,
		),
	]
		.map(([, line = '']) => line)
		.sort();

function confOf(design: string): string {
	const {network} = openDesign(design);
	return network.cluster === null ? '' : formatCorosyncConf(network.cluster, 'server');
}

test('the commands make the new corosync.conf of the old one, and the ways back the old one again', async t => {
	const cwd = await ownFolder(t);
	const file = join(cwd, 'corosync.conf');
	// Each step is pasted twice, up to the copy into its place. A `diff` that differs exits with 1.
	const edit = async (pastes: readonly (readonly Commands[])[]): Promise<string> => {
		const lines = pastes
			.flatMap(boxes => [...boxes, ...boxes])
			.flatMap(box => (box.lines.join().includes(COPY) ? box.lines : []))
			.map(line =>
				line.replace(/^corosync -t .*? && (cp \S+ \S+).*/, '$1').replace(/^diff .*/, ''),
			);
		const script = lines.join('\n').replaceAll(/\/(root|etc\/corosync)\//g, './');
		await promisify(execFile)('sh', ['-ec', script], {cwd});
		return readFile(file, 'utf8');
	};
	const preset = 'corosync-3';
	const old = clusterDesign({preset, nodes: [1, 2], quorum: {two_node: 1}});
	const to = clusterDesign({
		preset,
		nodes: [1, 2, 3, 10],
		links: [1, 0],
		arbiter: 'pi',
		totem: {token: 5000, knet_mtu: 1400},
	});
	const {steps} = await plan(old, {to, simulate: false});
	await writeFile(file, confOf(old));
	const changed = await edit(steps.map(({commands}) => commands));
	t.deepEqual(settingsIn(changed), settingsIn(confOf(to)));
	t.notRegex(changed, /consensus/);
	const editCount = steps.filter(({scenario}) =>
		scenario.some(step => 'editConfig' in step),
	).length;
	tells(t, changed, [`config_version: ${editCount + 1}\n`]);
	t.true((await readdir(cwd)).includes('corosync.conf.version-2'));
	const undone = await edit(steps.toReversed().map(({wayBack}) => wayBack?.commands ?? []));
	t.deepEqual(settingsIn(undone), settingsIn(confOf(old)));
});

test('the command line exits with 2 for what is not planned, and `prove` runs the plan on the new design (long)', async t => {
	const cwd = await ownFolder(t);
	await writeFile(join(cwd, 'old.yaml'), clusterDesign({nodes: [1, 2, 3, 4]}));
	await writeFile(
		join(cwd, 'new.yaml'),
		clusterDesign({...THREE, services: {web: {server: 'pve1'}}}),
	);
	const planned = await ringproof(['plan', 'old.yaml', 'new.yaml', '-o', 'change.yaml'], {cwd});
	t.is(planned.exitCode, 2, planned.stderr);
	const proven = await ringproof(
		['prove', 'new.yaml', '--engine', 'simulator', '--scenario', 'change.yaml'],
		{cwd},
	);
	t.is(proven.exitCode, 0, proven.stdout + proven.stderr);
});

test('mistakes in the steps of a change are named', async t => {
	const refused = async (keys: object, message: RegExp, others: readonly string[] = []) =>
		t.throwsAsync(
			prove(clusterDesign(THREE), {
				scenario: [changeScenario('wrong', {steps: [], ...keys}), ...others],
			}),
			{message},
		);
	await refused({steps: [{editConfig: {links: {1: {over: 'eht0'}}}}]}, /eht0.*eth0/s);
	await refused({steps: [{editConfig: {qdevice: {}}}]}, /no QDevice/);
	await refused({configBefore: {links: {0: 'none'}}}, /has no link/);
	await refused({designPatch: {title: 'Other'}}, /together with others/, ['node-crash']);
	await refused({designPatch: {servers: {pve3: null}}}, /designPatch.*pve3/s);
});
