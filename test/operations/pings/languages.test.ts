/**
 * The translations were recorded from iputils 20240905 and a later build, against a peer that drops the requests 4 and 9 and answers
 * the third twice.
 */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {readPings} from '../../../src/operations/pings/output/read-pings.ts';
import {countsOf} from '../../../src/operations/pings/runs.ts';

const TRANSLATIONS = readFileSync('test/fixtures/pings/iputils-translations.txt', 'utf8').split(
	/^(?=\$ )/m,
);

function read(text: string) {
	const {runs, unread} = readPings(text.split('\n'));
	return {
		runs: runs.map(run => ({
			to: run.to[0],
			...countsOf(run),
			shown: run.samplesMs.length,
			meanMs: run.times?.meanMs,
		})),
		unread: unread.length,
	};
}

test('each translation of iputils is read, complete and without its summary', t => {
	t.true(TRANSLATIONS.length >= 17);
	for (const text of TRANSLATIONS) {
		const run = {to: '10.1.0.2', sent: 10, received: 8, shown: 8};
		const meanMs = Number(text.trim().split('/').at(-3)?.replace(',', '.'));
		t.deepEqual(read(text), {runs: [{...run, meanMs}], unread: 0}, text);
		const [replies = ''] = text.split('\n\n');
		t.deepEqual(read(replies), {runs: [{...run, meanMs: undefined}], unread: 0}, text);
	}
});

test('a translation that is cut off anywhere never shows less loss than its lines do (long)', t => {
	for (const text of TRANSLATIONS) {
		for (let end = text.indexOf('=10 '); end < text.length; end += 1) {
			const {runs, unread} = read(text.slice(0, end));
			t.true(
				unread > 0 || (runs.length === 1 && runs.every(run => run.sent > run.received)),
				text.slice(0, end),
			);
		}
	}
});

/** Made-up words in the layouts of Windows's translations. Four requests: 3 ms, a router's error, no answer, below 1 ms. */
const WINDOWS = {
	'a unit that is cut off, and the loss on its own line': `Sondo a 10.1.0.2 per 32 octas de datu:
Respo de 10.1.0.2: octas=32 tempu=3ms TTL=64
Respo de 10.1.0.254: Hoste non atingible.
Tempu de spera finito.
Respo de 10.1.0.2: octas=32 tempu<1m TTL=64

Numeros per 10.1.0.2:
    Pakos: misos = 4, prisos = 3,
    perdos = 1 (25% perdos),
Tempus in milisecundas:
    Minima = 0ms, Maxima =  3 ms, Media = 1ms`,
	'units in another script': `Проба pve2 [10.1.0.2] на 32 знака:
Отзыв от 10.1.0.2: число знаков=32 срок=3мс TTL=64
Отзыв от 10.1.0.254: Узла нет.
Отзыва нет.
Отзыв от 10.1.0.2: число знаков=32 срок<1мс TTL=64

Итог для 10.1.0.2:
    Всего: ушло = 4, пришло = 3, пропало = 1
    (25% пропало)
Сроки в мс:
    Меньший = 0мсек, Больший = 3 мсек, Средний = 1 мсек`,
	'the address first, and no spaces after commas': `10.1.0.2 へ 32 字:
10.1.0.2 の答: 字 =32 間 =3ms TTL=64
10.1.0.254 の答: 届かない。
答なし。
10.1.0.2 の答: 字 =32 間 <1ms TTL=64

10.1.0.2 の計:
    数: 出 = 4，入 = 3，欠 = 1 (25% 欠)，
間 (秒):
    小 = 0ms，大 = 3ms，中 = 1ms`,
};

test('Windows is read by its layout, and a router’s error is no reply', t => {
	for (const [layout, text] of Object.entries(WINDOWS)) {
		for (const copy of [text, text.replaceAll(/[^\n -~]/g, '\uFFFD')]) {
			const run = {to: '10.1.0.2', sent: 4, received: 2, shown: 2, meanMs: 1};
			t.deepEqual(read(copy), {runs: [run], unread: 0}, layout);
		}
		t.is(read(text.split('\n\n')[0] ?? '').unread, 1, `${layout}, without the summary`);
	}
});

test('half a reply of Windows at the end is no lost request', t => {
	t.like(read('Отзыв от fd00::2: срок=3мс\nОтзыв от fd00::2: сро').runs, [{sent: 1, received: 1}]);
});

test('a time in another unit is no reply', t => {
	for (const unit of ['us', 'µs', 's']) {
		const reply = `64 bytes from 10.1.0.2: icmp_seq=1 ttl=64 time=345 ${unit}`;
		t.deepEqual(read(`${reply}\nrtt min/avg/max/mdev = 345/345/345/0 ${unit}`).runs, []);
	}
});

test('a run goes on where its sequence numbers begin again at 0', t => {
	const lines = [65_534, 65_535, 0, 2].map(
		number => `64 bytes from 10.1.0.2: icmp_seq=${number} ttl=64 time=1 ms`,
	);
	t.like(read(lines.join('\n')).runs, [{sent: 5, received: 4}]);
});
