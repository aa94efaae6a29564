/** What a stranger writes into a design, a result or a file's name gives no order to a terminal or a pipeline's runner. */
import {mkdir, readFile, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

const DESIGN = 'topology/openvpn-two-node.yaml';
/** As a line of its own, in the middle of one, and for another runner. */
const ORDERS =
	'\n::error::planted\n ::set-output name=run::planted##[stop-commands]x ##vso[task.x]y';
const HIDDEN = '\u001b[2J\u001b]0;planted\u0007\u009b31m\u202e';

/** What a runner would obey, or a terminal; `null` where there is nothing. */
function order(text: string): string | null {
	const found = /^\s*::.*|##\w*\[.*|[^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069]/mu.exec(
		text.replaceAll('\r\n', '\n'),
	);
	return found === null ? null : JSON.stringify(found[0]);
}

test('a planted key, value or title is shown, never obeyed', async t => {
	const folder = await ownFolder(t);
	const text = await readFile(DESIGN, 'utf8');
	const planted = JSON.stringify(`${ORDERS}${HIDDEN}`);
	const designs = {
		key: `${planted}: 1\n${text}`,
		'inner key': text.replace('sites:\n', `sites:\n  ${planted}: {title: x}\n`),
		title: text.replace(/^title: .*$/m, `title: ${planted}`),
		assumption: text.replace('assumptions:\n', `assumptions:\n  - ${planted}\n`),
		word: text.replace('kind: openvpn', `kind: ${planted}`),
		'another document': `${planted}: 1\n`,
		syntax: `a: *${planted}\nb: "\\q${HIDDEN}`,
	};
	const out = join(folder, 'runs');
	const prove = ['--engine', 'simulator', '--scenario', 'steady-state', '--out', out];
	for (const [what, design] of Object.entries(designs)) {
		const file = join(folder, 'design.yaml');
		await writeFile(file, design);
		for (const args of [
			['check', file],
			['check', file, '--json'],
			['prove', file, ...prove],
			['prove', file, '--json', ...prove],
		]) {
			const {stdout, stderr} = await ringproofHere(args);
			t.not(stdout + stderr, '');
			t.is(order(stdout), null, `${what}: ${args.join(' ')}`);
			t.is(order(stderr), null, `${what}: ${args.join(' ')}`);
		}
	}
	for (const format of ['terminal', 'markdown', 'csv', 'json', 'sarif', 'junit', 'html']) {
		const {exitCode, stdout} = await ringproofHere([
			'report',
			join(out, 'latest'),
			'--format',
			format,
		]);
		t.is(exitCode, 0);
		t.is(order(stdout), null, format);
	}
});

test('what JSON says about a design is what the design says, though no runner sees a command in it', async t => {
	const file = join(await ownFolder(t), 'design.yaml');
	const title = `T ##[error]x\u009b`;
	const text = await readFile(DESIGN, 'utf8');
	await writeFile(file, text.replace(/^title: .*$/m, `title: ${JSON.stringify(title)}`));
	const {stdout} = await ringproofHere(['check', file, '--json']);
	t.is((JSON.parse(stdout) as {design: {title: string}}).design.title, title);
});

test('a file’s name and a result’s words are shown, never obeyed', async t => {
	const folder = join(await ownFolder(t), `x${ORDERS.replaceAll('/', '')}${HIDDEN}`);
	await mkdir(folder);
	const file = join(folder, 'design.yaml');
	for (const args of [
		['check', file],
		['check', folder],
		['report', folder],
		['merge', folder],
		['prove', DESIGN, '--scenario', `${ORDERS}${HIDDEN}`],
		[`${ORDERS}${HIDDEN}`],
		['check', '--seed', `${ORDERS}${HIDDEN}`, DESIGN],
	]) {
		const {exitCode, stdout, stderr} = await ringproofHere(args);
		t.not(exitCode, 0);
		t.is(order(stdout + stderr), null, JSON.stringify(args));
	}
});

test('of another kind of document no line is quoted', async t => {
	const file = join(await ownFolder(t), 'settings.yaml');
	await writeFile(file, 'PASSWORD: one\nTOKEN_OF_US: two\n');
	for (const args of [
		['check', file],
		['prove', DESIGN, '--scenario', file],
	]) {
		const {exitCode, stderr} = await ringproofHere(args);
		t.is(exitCode, 65);
		t.regex(stderr, /error\[unknown-document\]/);
		t.notRegex(stderr, /PASSWORD|TOKEN/);
	}
});
