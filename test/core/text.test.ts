/** Bytes become the right text, or an error that says how to save the file. */
import {Readable} from 'node:stream';
import test from 'ava';
import {RingproofError} from '../../src/core/errors.ts';
import {readStreamText} from '../../src/core/files/lines.ts';
import {readText, streamLines} from '../../src/core/input.ts';

const TEXT = 'nodelist {\n  node { name: Büro, 50µs\n  }\n}';
const WIDE = `${TEXT} 東京 😊\n€`;

const SAVED: readonly (readonly [how: string, text: string, bytes: Buffer])[] = [
	['UTF-8', WIDE, Buffer.from(WIDE)],
	['UTF-8 with a byte order mark', WIDE, Buffer.from(`\uFEFF${WIDE}`)],
	['UTF-16 as PowerShell writes it', WIDE, Buffer.from(`\uFEFF${WIDE}`, 'utf16le')],
	['UTF-16, big end first', WIDE, Buffer.from(`\uFEFF${WIDE}`, 'utf16le').swap16()],
	['Windows-1252', TEXT, Buffer.from(TEXT, 'latin1')],
	[
		'Windows-1252 with its own signs',
		'a: “4 €” – b\n',
		Buffer.from('a: \x934 \x80\x94 \x96 b\n', 'latin1'),
	],
	['nothing', '', Buffer.alloc(0)],
];

async function streamed(bytes: Buffer, size: number): Promise<string> {
	const pieces = Array.from({length: Math.ceil(bytes.length / size)}, (_, index) =>
		bytes.subarray(index * size, (index + 1) * size),
	);
	let text = '';
	const source = {file: 'a.log', onBytes: () => undefined};
	for await (const piece of readStreamText(Readable.from(pieces), source)) text += piece;
	return text;
}

for (const [how, text, bytes] of SAVED) {
	test(`a text that was saved as ${how} is read, whole or in pieces of any size`, async t => {
		t.is(readText(bytes, 'a.yaml'), text);
		for (const size of [1, 2, 3, 7, 1000]) {
			t.is(await streamed(bytes, size), text, `pieces of ${size}`);
		}
	});
}

const MIXED = Buffer.concat([Buffer.from('a: 1\nb: Köln\n'), Buffer.from('c: Büro\n', 'latin1')]);

const REFUSED: readonly (readonly [what: string, line: number, bytes: Buffer])[] = [
	['UTF-8 and Windows-1252 in one file', 2, MIXED],
	['UTF-16 without its mark', 1, Buffer.from(TEXT, 'utf16le')],
	['UTF-16 without its mark, big end first', 1, Buffer.from('name: a', 'utf16le').swap16()],
	['the ü of code page 850', 2, Buffer.from('a: 1\nb: B\u0081ro', 'latin1')],
	['Москва in Windows-1251', 1, Buffer.from('a: Ìîñêâà', 'latin1')],
];

for (const [what, line, bytes] of REFUSED) {
	test(`${what} is refused, with its line and how to save it`, t => {
		const {problems} = t.throws(() => readText(bytes, 'a.yaml'), {instanceOf: RingproofError});
		t.like(problems, [{code: 'unreadable-encoding', place: {file: 'a.yaml', line}}]);
		t.regex(problems[0]?.remedy ?? '', /UTF-8/);
	});
}

test('valid UTF-8 is never refused for what it says', t => {
	t.is(readText(Buffer.from('BÃ¼ro Ìîñêâà \u0085'), 'a.yaml'), 'BÃ¼ro Ìîñêâà \u0085');
});

test('a stray byte in a log spoils no other line', async t => {
	t.is(await streamed(MIXED, 1000), 'a: 1\nb: Köln\nc: Büro\n');
});

test('a log in UTF-16 without its mark is refused', async t => {
	const text = ['', await streamed(Buffer.from(TEXT, 'utf16le'), 1000)];
	const reading = streamLines({name: 'a.log', text}, () => undefined);
	const {problems} = await t.throwsAsync(reading, {instanceOf: RingproofError});
	t.like(problems, [{code: 'unreadable-encoding', place: {file: 'a.log'}}]);
});
