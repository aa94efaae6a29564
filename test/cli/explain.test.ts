import {readFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

test('a folder of logs is explained: what was lost, the first cause with its line, the next time', async t => {
	const {exitCode, stdout, stderr} = await ringproofHere([
		'explain',
		'test/fixtures/logs/all-reset',
	]);
	t.is(exitCode, 0, stderr);
	t.regex(
		stdout,
		/Lost[^]*reset by the HA watchdog[^]*first thing[^]*pve1\.log:2: .*Link is Down[^]*next time/,
	);
});

test('a log that is not there is refused', async t => {
	const {exitCode, stderr} = await ringproofHere(['explain', 'test/fixtures/logs/none.log']);
	t.is(exitCode, 65);
	t.regex(stderr, /error\[unreadable-file\]/);
});

test('a page plays the outage, and what is masked names no node', async t => {
	const file = join(await ownFolder(t), 'outage.html');
	const logs = 'test/fixtures/logs/all-reset';
	const {stdout, stderr} = await ringproofHere(['explain', logs, '--mask', '--html', file]);
	const page = await readFile(file, 'utf8');
	t.regex(page, /data-replay="[^"]+/, stderr);
	t.regex(page, /id="scenario-logs"/);
	for (const output of [stdout, page]) {
		t.notRegex(output, /pve[123]\b/);
		t.regex(output, /node-1 kernel: igb .*eno1 NIC Link is Down/);
	}
});
