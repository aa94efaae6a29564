/** The same lines give the same answer, however they were saved, ordered or posted. */
import {readdir, readFile} from 'node:fs/promises';
import test from 'ava';
import {
	boots,
	cutOff,
	explainFiles,
	type Files,
	filesOf,
	HANG,
	kernel,
	type Line,
	quiet,
	rejoins,
	stampOf,
} from './_support/cluster-log.ts';

const night: Line[] = [
	...quiet(-1500, 1500),
	kernel(0, 'beta', HANG),
	...cutOff(0, 'beta'),
	[62, 'beta', 'watchdog-mux[500]: client watchdog expired - disable watchdog updates'],
	...boots(170, 'beta'),
	...rejoins(185, 'beta'),
];
const plain = filesOf(night);
const mapFiles = (change: (lines: readonly string[]) => readonly string[]): Files =>
	Object.fromEntries(Object.entries(plain).map(([name, lines]) => [name, change(lines)]));
const beta = plain['beta.log'] ?? [];
const changeAt = (changeMs: number, byMs: number) => (second: number) =>
	stampOf(changeMs + (second - 30) * 1000 + (second < 30 ? 0 : byMs));

const FORMS: Record<string, Files> = {
	'backwards, as by journalctl -r': mapFiles(lines => lines.toReversed()),
	'all nodes in one file': {'all.txt': Object.values(plain).flat()},
	'rotated files in the wrong order': {
		...plain,
		'beta.log': beta.slice(12),
		'syslog.1': beta.slice(0, 12),
	},
	'the journal and syslog of one node': {...plain, 'beta/syslog': beta},
	'dmesg -T beside the journal': {
		...plain,
		'beta.log': beta.filter(line => !line.includes(HANG)),
		'dmesg-beta.txt': [`[Tue Jun  9 14:00:00 2026] ${HANG}`],
	},
	'dmesg -T whose clock is a minute off': {
		...plain,
		'beta.txt': ['[Tue Jun  9 14:03:55 2026] Linux version 6.8.12-4-pve'],
	},
	'Korean months': mapFiles(lines => lines.map(line => line.replace('Jun', ' 6월'))),
	'Finnish months': mapFiles(lines => lines.map(line => line.replace('Jun', 'kesä'))),
	'months of no known language': mapFiles(lines => lines.map(line => line.replace('Jun', 'Xyz'))),
	'a quoted mail, broken at blanks': mapFiles(lines =>
		lines.flatMap(line => line.match(/\S.{0,59}(?= |$)/g) ?? []).map(line => `> ${line}`),
	),
	'a terminal that breaks words': mapFiles(lines =>
		lines.flatMap(line => line.match(/.{1,70}/g) ?? []),
	),
	'a page that lost its line breaks': mapFiles(lines => [lines.join(' ')]),
	'non-breaking spaces': mapFiles(lines => lines.map(line => line.replaceAll(' ', '\u00A0'))),
	'the night in which summer time ends': filesOf(
		night,
		changeAt(Date.UTC(2026, 9, 25, 3), -3_600_000),
	),
	'the night in which it begins': filesOf(
		[...night, ...quiet(25, 35)],
		changeAt(Date.UTC(2026, 2, 29, 2), 3_600_000),
	),
};

for (const [form, files] of Object.entries(FORMS)) {
	test(`the answer is the same for ${form}`, async t => {
		const {outage, otherOutages, logs} = await explainFiles(files);
		t.like(outage?.first, {cause: 'card-hangs', nodes: ['beta']});
		t.deepEqual(outage?.lost, [
			'beta was reset by the HA watchdog, and started again after 1 min 48 s.',
			'beta was out of the quorate cluster for 2 min 57 s.',
			'The rest of the cluster kept quorum.',
		]);
		t.deepEqual([otherOutages, logs.members.length], [[], 3]);
	});
}

test('a node in another time zone is recognised, even if it never came back', async t => {
	const lines = [kernel(0, 'beta', HANG), ...cutOff(0, 'beta')];
	const {outage, logs} = await explainFiles(
		filesOf(
			lines.map(([second, node, text]) => [second + (node === 'beta' ? 7200 : 0), node, text]),
		),
	);
	t.is(outage?.first?.cause, 'card-hangs');
	t.deepEqual(
		logs.members.map(({clockAheadMs}) => clockAheadMs),
		[0, 7_200_000, 0],
	);
});

/** The same journal, as journalctl 252 writes it with each `-o`. */
test('every form of journalctl is read', async t => {
	for (const file of await readdir('test/fixtures/logs/journal')) {
		const text = await readFile(`test/fixtures/logs/journal/${file}`, 'utf8');
		const {outage, logs} = await explainFiles({[file]: [text]});
		const form = file.replace('.log', '');
		t.is(outage?.first?.cause, 'card-hangs', form);
		t.is(
			logs.since,
			form === 'cat' ? 'first-line' : /monotonic|delta/.test(form) ? 'boot' : 'epoch',
		);
		t.regex(outage?.lost.join() ?? '', /still out of the quorate cluster/, form);
	}
});

test('entries of several lines are read the same with a terminal’s colours and padding', async t => {
	for (const form of ['verbose', 'json-pretty', 'json']) {
		const text = await readFile(`test/fixtures/logs/journal/${form}.log`, 'utf8');
		const pasted = text.replaceAll(/^.+$/gm, '\u001B[32m$&\u001B[0m  ');
		const [clean, coloured] = await Promise.all(
			[text, pasted].map(async logText => (await explainFiles({'a.log': [logText]})).outage),
		);
		t.deepEqual(coloured, clean, form);
	}
});

test('a binary message of any length in a JSON journal is read', async t => {
	const bytes = [...Buffer.from(HANG.padEnd(200_000))];
	const entry = {__REALTIME_TIMESTAMP: '1781013600000000', _TRANSPORT: 'kernel', MESSAGE: bytes};
	const {unrest} = await explainFiles({'beta.json': [JSON.stringify(entry)]});
	t.is(unrest?.first?.cause, 'card-hangs');
});
