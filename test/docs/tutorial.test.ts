import {readFile} from 'node:fs/promises';
import test from 'ava';
import {ringproof} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

/** Verdicts have exit codes of their own; what the page goes on to say names them. */
const EXIT_CODES = new Map([['init', 1]]);

test('the commands of the tutorial work one after the other, and say what it quotes', async t => {
	t.timeout(900_000);
	const page = await readFile('docs/guide/tutorial.md', 'utf8');
	const cwd = await ownFolder(t);
	let said = '';
	for (const [, line = ''] of page.matchAll(/^ {4}ringproof (.+)$/gm)) {
		const args = line.split(' ');
		const {exitCode, stdout, stderr} = await ringproof(args, {cwd});
		t.is(exitCode, EXIT_CODES.get(args[0] ?? '') ?? 0, `${line}\n${stdout}\n${stderr}`);
		said += stdout;
	}
	const words = said.replace(/\s+/g, ' ');
	const quotes = [...page.matchAll(/^> (.+)$/gm)].map(([, quote = '']) => quote);
	t.true(quotes.length > 0);
	for (const quote of quotes) {
		t.true(words.includes(quote), quote);
	}
	t.true(words.includes('Not ready') && words.includes('Ready, with risks'));
});
