import test from 'ava';
import {decoderFor, decodeText, encodeLike} from '../../src/core/encoding.ts';

const TEXT = 'nodelist {\n  node { name: Büro\n  }\n}\n';

const utf16le = Buffer.from(TEXT, 'utf16le');
const SAVED: Readonly<Record<string, Buffer>> = {
	'UTF-8': Buffer.from(TEXT),
	'UTF-8 with a byte order mark': Buffer.from(`\uFEFF${TEXT}`),
	'UTF-16 as PowerShell writes it': Buffer.from(`\uFEFF${TEXT}`, 'utf16le'),
	'Windows-1252': Buffer.from(TEXT, 'latin1'),
	'UTF-16 without its mark': utf16le,
	'UTF-16, big end first': Buffer.from(`\uFEFF${TEXT}`, 'utf16le').swap16(),
};

for (const [how, bytes] of Object.entries(SAVED)) {
	test(`a text is read the same when it was saved as ${how}`, t => {
		t.is(decodeText(bytes), TEXT);
	});
}

test('an empty file is an empty text', t => {
	t.is(decodeText(new Uint8Array()), '');
});

/** `€`, `„` and `“` are bytes that Latin-1 lacks. The bytes of `ß“` alone would be valid UTF-8. */
const CODE_PAGE_LINE = Buffer.from('4200 \u0080, \u0084groß\u0093, 50µs\n', 'latin1');
const MIXED = Buffer.concat([CODE_PAGE_LINE, Buffer.from('Köln 東京 \uFFFD\n'), Buffer.of(0xe9)]);

test('each line has its own encoding, wherever the pieces of a stream end', t => {
	for (let size = 1; size <= MIXED.length; size += 1) {
		const decode = decoderFor(MIXED);
		let text = '';
		for (let start = 0; start < MIXED.length; start += size) {
			text += decode(MIXED.subarray(start, start + size));
		}
		t.is(text + decode(), '4200 €, „groß“, 50µs\nKöln 東京 \uFFFD\né', `pieces of ${size}`);
	}
});

test('a long line of UTF-8 is not cut within a character', t => {
	const text = '東😀ü'.repeat(100_000);
	t.true(decodeText(Buffer.from(text)) === text);
});

test('an edit of a file in Windows-1252 stays in it, as far as that has the characters', t => {
	const edited = `${decodeText(CODE_PAGE_LINE)}Büro\n東京\n`;
	const bytes = Buffer.from(encodeLike(CODE_PAGE_LINE, edited));
	const added = [Buffer.from('Büro\n', 'latin1'), Buffer.from('東京\n')];
	t.deepEqual(bytes, Buffer.concat([CODE_PAGE_LINE, ...added]));
	t.is(decodeText(bytes), edited);
});
