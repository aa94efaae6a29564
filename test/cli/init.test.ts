import {readFile, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {guestsIn} from '../../src/cli/init/init-guests.ts';
import {check} from '../../src/app/check/check.ts';
import {EXIT} from '../../src/core/errors.ts';
import {ringproof, ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

test('init writes the design that its options describe, says its verdict, and replaces no file', async t => {
	const file = join(await ownFolder(t), 'cluster.yaml');
	const init = ['init', '--yes', '--nodes', '2', '--where', 'rented', '--output', file];
	const {exitCode, stdout, stderr} = await ringproofHere(init);
	t.regex(stderr, /Two nodes lose quorum/);
	const [, report = ''] = /Report: (\S+)\s+Next: ringproof advise \S+\s*$/.exec(stdout) ?? [];
	t.regex(await readFile(report, 'utf8'), /Not ready/);
	const text = await readFile(file, 'utf8');
	t.is(Object.keys(check(text).network.devices.filter(({kind}) => kind === 'server')).length, 2);
	t.is(exitCode, EXIT.notReady);
	t.regex(stdout, /Not ready .* 2 nodes at a hosting company/);

	t.is((await ringproofHere(init)).exitCode, EXIT.usage);
	t.is(await readFile(file, 'utf8'), text);
});

test('init waits for nobody: without a terminal it names the options that are missing', async t => {
	const cwd = await ownFolder(t);
	const {exitCode, stderr} = await ringproof(['init', '--nodes', '3'], {cwd});
	t.is(exitCode, EXIT.usage);
	t.regex(stderr, /--where.*--network.*--storage.*--purpose/);
	t.regex(stderr, /`--where`.*not\s+given/s);
	t.notRegex(stderr, /`--nodes`.*not\s+given/s);
});

test('init names the answers that a design of the gallery ignores', async t => {
	const file = join(await ownFolder(t), 'cluster.yaml');
	const answers = ['--nodes', '16', '--guest-cores', '4'];
	const {stderr} = await ringproofHere(['init', '--like', 'old-pcs', ...answers, '-o', file]);
	t.regex(stderr, /Ignored: --nodes, --guest-cores\./);
});

test('init starts from a design of the gallery, and keeps its comments', async t => {
	const file = join(await ownFolder(t), 'cluster.yaml');
	const {exitCode, stdout} = await ringproofHere(['init', '--like', 'two-rooms', '-o', file]);
	const [gallery, created] = await Promise.all(
		['topology/gallery/two-rooms.yaml', file].map(path => readFile(path, 'utf8')),
	);
	t.is(created?.split('\n').slice(1).join('\n'), gallery?.split('\n').slice(1).join('\n'));
	t.regex(created ?? '', /^# Made by `ringproof init --like two-rooms`/);
	t.is(exitCode, EXIT.ready);
	t.regex(stdout, /Two rooms/i);
});

test('init needs `--cluster` for a list with several, and asks for it in a dialogue', async t => {
	const folder = await ownFolder(t);
	const [list, file] = [join(folder, 'vInfo.csv'), join(folder, 'cluster.yaml')];
	await writeFile(list, 'Name,RAM GB,Cluster\ndb,16,Main\nproxy,2,DMZ\n');
	const command = ['init', '--yes', '--guest-list', list, '-o', file];
	const refused = await ringproofHere(command);
	t.regex(refused.stderr.replaceAll(/\s+/g, ' '), /Main \(1 guest, 16 GiB\) and DMZ .*--cluster/);
	await ringproofHere([...command, '--cluster', 'DMZ']);
	t.deepEqual(
		check(await readFile(file, 'utf8')).network.workload.services.map(({name}) => name),
		['proxy'],
	);
	const answered = await guestsIn(list, undefined, async () => Promise.resolve('2, 1'));
	t.deepEqual(answered.clusters, ['DMZ', 'Main']);
});

test('init drafts the guests of a workbook, which import points to', async t => {
	const [list, file] = [
		'test/fixtures/guest-lists/rvtools.xlsx',
		join(await ownFolder(t), 'cluster.yaml'),
	];
	const {stderr} = await ringproofHere(['init', '--yes', '--guest-list', list, '-o', file]);
	t.regex(stderr.replaceAll(/\s+/g, ' '), /2 guests with 17\.5 GiB.*Left out: 1 template/);
	t.like(check(await readFile(file, 'utf8')).network.workload.services, [
		{name: 'db'},
		{name: 'web'},
	]);
	for (const table of [list, 'docs/designs/guests.csv']) {
		t.regex((await ringproofHere(['import', table])).stderr, /--guest-list/);
	}
});
