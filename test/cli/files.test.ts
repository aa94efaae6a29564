/** No command loses a user's file, changes more of it than was asked, or prints a secret. */
import {execFile} from 'node:child_process';
import {
	chmod,
	chown,
	link,
	mkdir,
	readdir,
	readFile,
	rm,
	stat,
	utimes,
	writeFile,
} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {promisify} from 'node:util';
import test from 'ava';
import {buildProgram} from '../../src/cli/run-cli.ts';
import type {GuardedTerminal} from '../../src/cli/text/terminal.ts';
import {EXIT} from '../../src/core/errors.ts';
import {writeNewFolder} from '../../src/core/files/folder.ts';
import {writeTogether, writeAtomically} from '../../src/core/files/write.ts';
import {ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

const INTERFACES = 'auto eth0\niface eth0 inet static\n\taddress 10.0.0.1/24\n';
const DESIGN = 'topology/gallery/two-nodes-and-a-pi.yaml';

const program = buildProgram('0', {} as GuardedTerminal);
const optionsOf = (name: string) =>
	program.commands.find(command => command.name() === name)?.options ?? [];

test('a file that is read is never the output', async t => {
	const folder = await ownFolder(t);
	const [file, alias, other] = ['a.txt', 'alias', 'b.txt'].map(name => join(folder, name)) as [
		string,
		string,
		string,
	];
	await writeFile(file, INTERFACES);
	await writeFile(other, INTERFACES.replace('.1/', '.2/'));
	await link(file, alias);
	for (const args of [
		['import', file, '-o', file],
		['import', file, '-o', alias],
		['import', folder, '-o', file],
		['import', '-o', file, other],
		['explain', file, '--html', file],
		['explain', folder, '--scenario', file],
		['explain', other, '--design', file, '--scenario', file],
	]) {
		const {exitCode, stderr} = await ringproofHere(args);
		t.is(exitCode, EXIT.usage, args.join(' '));
		t.regex(stderr, /is not overwritten/);
	}
	t.is(await readFile(file, 'utf8'), INTERFACES);
});

test('an import keeps a copy of an earlier design, unless its checksum shows no edit', async t => {
	const folder = await ownFolder(t);
	const design = join(folder, 'cluster.yaml');
	await writeFile(join(folder, 'a.txt'), INTERFACES);
	const again = async (change: (text: string) => string) => {
		await ringproofHere(['import', join(folder, 'a.txt'), '-o', design, '--force']);
		const earlier = change(await readFile(design, 'utf8'));
		await writeFile(design, earlier);
		const {exitCode, stderr} = await ringproofHere(['import', folder, '-o', design]);
		t.is(exitCode, EXIT.ready);
		const copy = /is kept as (.*)\.$/m.exec(stderr)?.[1];
		if (copy !== undefined) t.is(await readFile(copy, 'utf8'), earlier);
		return copy;
	};
	t.is(await again(text => text.replaceAll('\n', '\r\n')), undefined);
	t.is(await again(text => text.replace(/# Checksum.*\n/, '')), `${design}.bak`);
	t.is(await again(text => text.replace('10.0.0.1', '10.0.0.9')), `${design}.2.bak`);
});

test('a plan replaces its own unedited file without a copy, and keeps an edited one', async t => {
	const folder = await ownFolder(t);
	const file = join(folder, 'plan.json');
	const plan = (...what: string[]) =>
		ringproofHere(['plan', DESIGN, ...what, '--no-simulate', '-o', file]);
	await plan('--shutdown');
	await plan('--rolling', 'nodes');
	t.deepEqual(await readdir(folder), ['plan.json']);
	const edited = `${await readFile(file, 'utf8')}\n`;
	await writeFile(file, edited);
	await plan('--shutdown');
	t.is(await readFile(`${file}.bak`, 'utf8'), edited);
});

test('every option that names an output keeps a copy of notes, and replaces a design only by a design (long)', async t => {
	const folder = await ownFolder(t);
	const [input, out] = [join(folder, 'a.txt'), join(folder, 'out')];
	await writeFile(input, INTERFACES);
	const cheap = ['--engine', 'simulator', '--scenario', 'steady-state', '--quiet'];
	await ringproofHere(['prove', DESIGN, ...cheap, '--out', folder]);
	const formats = (command: string) =>
		optionsOf(command).find(({long}) => long === '--format')?.argChoices ?? [];
	const calls = [
		['import', input, '--output'],
		['explain', 'test/fixtures/logs/all-reset', '--html'],
		['advise', 'topology/openvpn-two-node.yaml', '--alone', '--workers', '1', '--quiet', '--apply'],
		['export', DESIGN, '--out'],
		['what-if', DESIGN, 'node-kill', 'any-one-node', 'for=1s', '--save'],
		['compare', DESIGN, DESIGN, '--static', '--format', 'html', '--output'],
		...formats('report').map(format => [
			'report',
			join(folder, 'latest'),
			'--format',
			format,
			'--output',
		]),
		...formats('plan').map(format => [
			'plan',
			DESIGN,
			'--rolling',
			'nodes',
			'--no-simulate',
			'--format',
			format,
			'--output',
		]),
	];
	// These are refused before any work, or never replace anything.
	const refusals = [
		['audit', DESIGN, '--output'],
		['explain', input, '--scenario'],
		['init', '--yes', '--output'],
	];
	const design = `# No. Ready, says the vendor.\n${await readFile(DESIGN, 'utf8')}`;
	const notes = 'Failed: ask about the servers.\n';
	for (const call of [...calls, ...refusals]) {
		const file = call[0] === 'export' ? join(out, 'RUNBOOK.md') : out;
		const run = (...more: string[]) => ringproofHere([...call, out, ...more]);
		const writesDesign = call[0] === 'import' || call[0] === 'advise';
		await rm(out, {recursive: true, force: true});
		await mkdir(dirname(file), {recursive: true});
		await writeFile(file, design);
		if (!writesDesign) {
			t.is((await run()).exitCode, EXIT.usage, call.join(' '));
			t.is(await readFile(file, 'utf8'), design);
		}
		if (!calls.includes(call)) continue;
		if (!writesDesign) {
			t.true((await run('--force')).exitCode < EXIT.usage, call.join(' '));
			await writeFile(file, notes);
		}
		const {exitCode, stderr} = await run();
		t.true(exitCode < EXIT.usage, call.join(' '));
		const copy = /kept as (.*)\.$/m.exec(stderr)?.[1] ?? '';
		t.is(await readFile(copy, 'utf8'), writesDesign ? design : notes);
	}
	const tried = new Set([...calls, ...refusals].map(call => `${call[0]} ${call.at(-1)}`));
	const outputs = program.commands.flatMap(command =>
		command.options
			.filter(
				({flags, description}) => flags.includes('<f') && /\bwrite\b|output file/.test(description),
			)
			.filter(({long}) => long !== '--format')
			.map(({long}) => `${command.name()} ${long}`),
	);
	t.deepEqual(outputs.toSorted(), [...tried].toSorted());
});

test('an edit keeps line ends and the letters of comments, and is written as UTF-8', async t => {
	const text =
		`# Büro\n${await readFile('topology/gallery/three-mini-pcs.yaml', 'utf8')}`.replaceAll(
			'\n',
			'\r\n',
		);
	const folder = await ownFolder(t);
	const [design, ping] = [join(folder, 'design.yaml'), join(folder, 'ping.txt')];
	await writeFile(ping, 'rtt min/avg/max/mdev = 0.200/0.300/0.500/0.050 ms\n');
	const edit = async (bytes: Buffer): Promise<string> => {
		await writeFile(design, bytes);
		await ringproofHere(['ping', design, ping, '--between', 'pc1', 'pc2']);
		return readFile(design, 'utf8');
	};
	const expected = await edit(Buffer.from(text));
	t.not(expected, text);
	t.regex(expected, /^# Büro\r\n/);
	t.notRegex(expected, /[^\r]\n/);
	t.is(await edit(Buffer.from(`\uFEFF${text}`)), expected);
	t.is(await edit(Buffer.from(`\uFEFF${text}`, 'utf16le')), expected);
	t.is(await edit(Buffer.from(text, 'latin1')), expected);
});

test('an edit that changes the encoding keeps a copy, because the code page may have been another', async t => {
	const folder = await ownFolder(t);
	const [design, ping] = [join(folder, 'design.yaml'), join(folder, 'ping.txt')];
	await writeFile(ping, 'rtt min/avg/max/mdev = 0.200/0.300/0.500/0.050 ms\n');
	// This is “główny” in Windows-1250.
	const text = `# g\u00B3\u00F3wny\n${await readFile('topology/gallery/three-mini-pcs.yaml', 'utf8')}`;
	const original = Buffer.from(text, 'latin1');
	await writeFile(design, original);
	for (const peer of ['pc2', 'pc3']) {
		await ringproofHere(['ping', design, ping, '--between', 'pc1', peer]);
	}
	t.deepEqual(await readFile(`${design}.bak`), original);
	t.deepEqual(
		(await readdir(folder)).filter(name => name.endsWith('.bak')),
		['design.yaml.bak'],
	);
});

test('a replaced file keeps its owner and its mode', async t => {
	const file = join(await ownFolder(t), 'd.yaml');
	await writeFile(file, 'old');
	await chmod(file, 0o666);
	if (process.getuid?.() === 0) await chown(file, 65_534, 65_534);
	const {uid, gid, mode} = await stat(file);
	await writeAtomically(file, 'new');
	t.like(await stat(file), {uid, gid, mode, size: 3});
});

test('no error repeats a secret that was given in the wrong place', async t => {
	const secret = '11111111-2222-3333-4444-555555555555';
	const token = `audit@pve!ringproof=${secret}`;
	for (const args of [
		['import', `--token=${token}`],
		['import', `--token=${secret}`],
		['import', '--password=11111111'],
		['import', token],
		['import', secret],
		['import', 'https://root:11111111@pve1.invalid:8006'],
		['audit', `PVEAPIToken=${token}`, 'a.txt'],
		['audit', DESIGN, `PVE_API_TOKEN=${token}`],
		['import', '--api', 'https://pve1.invalid', '--token-file', '11111111'],
		[token],
	]) {
		const {exitCode, stdout, stderr} = await ringproofHere(args);
		t.true(exitCode >= EXIT.usage);
		t.notRegex(stdout + stderr, /11111111/);
	}
});

test('a folder of results appears whole or not at all', async t => {
	const parent = await ownFolder(t);
	const failing = writeNewFolder(parent, 'run', async folder => {
		await writeAtomically(join(folder, 'half'), 'x');
		t.false((await readdir(parent)).includes('run'));
		throw new Error('cut off');
	});
	await t.throwsAsync(failing, {message: 'cut off'});
	const blocked = writeNewFolder(parent, 'run', async folder => {
		await writeAtomically(join(folder, 'file'), 'x');
		await writeAtomically(join(folder, 'file', 'below'), 'x');
	});
	await t.throwsAsync(blocked, {message: /\/run` cannot be written: a part of the path is a file/});
	t.deepEqual(await readdir(parent), []);
});

test('a file in a missing folder gets an error that says so', async t => {
	const file = join(await ownFolder(t), 'chaos', 'node-dies.yaml');
	await t.throwsAsync(writeAtomically(file, 'x'), {message: /its folder does not exist/});
});

test('files that are written together replace all earlier ones or none', async t => {
	const folder = await ownFolder(t);
	const writes = ['a', 'new/deep/b', 'c'].map(path => ({file: join(folder, path), content: 'new'}));
	const names = async () => (await readdir(folder, {recursive: true})).toSorted();
	await writeFile(join(folder, 'a'), 'old');
	await mkdir(join(folder, 'c'));
	await t.throwsAsync(writeTogether(writes, () => Promise.resolve()));
	t.deepEqual(await names(), ['a', 'c']);
	await rm(join(folder, 'c'), {recursive: true});
	// The last move fails, after the others have been made.
	const loseLast = async () =>
		rm(join(folder, (await names()).find(name => name.startsWith('.c-')) ?? ''));
	await t.throwsAsync(writeTogether(writes, loseLast));
	t.deepEqual(await names(), ['a']);
	t.is(await readFile(join(folder, 'a'), 'utf8'), 'old');
	await writeTogether(writes, () => Promise.resolve());
	t.deepEqual(await names(), ['a', 'c', 'new', 'new/deep', 'new/deep/b']);
	t.is(await readFile(join(folder, 'a'), 'utf8'), 'new');
});

test('the next run removes the hidden folder of a killed one, but not that of a run that still writes', async t => {
	const parent = await ownFolder(t);
	const script = `import {writeNewFolder} from '${import.meta.resolve('../../src/core/files/folder.js')}';
		await writeNewFolder(process.argv[1], 'run', async () => process.kill(process.pid, 'SIGKILL'));`;
	const killed = promisify(execFile)(process.execPath, [
		'--input-type=module',
		'-e',
		script,
		parent,
	]);
	t.like(await t.throwsAsync(killed), {signal: 'SIGKILL'});
	const [left = ''] = await readdir(parent);
	const write = () => writeNewFolder(parent, 'run', () => Promise.resolve());
	await write();
	t.deepEqual((await readdir(parent)).toSorted(), [left, 'run']);
	await utimes(join(parent, left), 0, 0);
	await write();
	t.deepEqual((await readdir(parent)).toSorted(), ['run', 'run-2']);
});

test('a place that cannot be written is not called full', async t => {
	const file = join(await ownFolder(t), 'file');
	await writeFile(file, '');
	const {stderr} = await ringproofHere(['prove', DESIGN, '--out', join(file, 'runs')]);
	t.regex(stderr, /runs` cannot be written: a part of the path is a file\. Name another place\./);
});

test('answers of another build are run again, in a resumed search and in a merge (long)', async t => {
	const out = join(await ownFolder(t), 'runs');
	await mkdir(out);
	const args = [
		'explore',
		DESIGN,
		'--depth',
		'1',
		'--simulate',
		'none',
		'--random',
		'2',
		'--workers',
		'1',
	];
	const part = async () => ringproofHere([...args, '--shard', '1/2', '--out', out]);
	const file = (await part()).stdout.trim();
	const written = await readFile(file, 'utf8');
	const old = written
		.replace(/"build":"\w+",/, '')
		.replaceAll('"violations":[]', '"violations":[{"figureMs":1,"property":"split-brain-never"}]');
	t.regex(old, /figureMs/);
	await writeFile(file, old);
	const merged = await ringproofHere(['merge', file, '--out', out]);
	t.regex(merged.stderr, /another build/);
	t.notRegex(merged.stdout, /Unsafe/);
	await part();
	t.is(await readFile(file, 'utf8'), written);
});
