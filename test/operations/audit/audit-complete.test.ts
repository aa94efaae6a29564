/**
 * Whatever `import` reads, `audit` compares. Every kind of line in the samples is changed, and deleted, once. Where that
 * changes the imported design, the audit against the first design has to say so.
 *
 * A reader that learns a setting needs a line with it in test/fixtures/audit, and a trait in src/operations/audit.
 */
import {readdirSync, readFileSync} from 'node:fs';
import {basename} from 'node:path';
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {exportNetwork} from '../../../src/app/export/export.ts';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {compareWithRunning} from '../../../src/operations/audit/audit.ts';
import {FORMATS} from '../../../src/operations/import/formats/index.ts';
import {importFiles, type InputFile} from '../../../src/operations/import/import.ts';
import {caseFiles, filesIn} from '../_support/cases.ts';
import {reportsOf} from '../_support/reports.ts';

const exported = (file: string): readonly InputFile[] =>
	exportNetwork(loadNetwork(readFileSync(file, 'utf8'), file))
		.filter(({path}) => path.includes('/etc/'))
		.map(({path, text}) => ({name: path, text}));

const SAMPLES: Readonly<Record<string, readonly InputFile[]>> = {
	...Object.fromEntries(
		readdirSync('test/fixtures/audit').map(name => [name, filesIn(`test/fixtures/audit/${name}`)]),
	),
	harbour: filesIn('test/fixtures/configurations/harbour'),
	grove: reportsOf('grove'),
	replication: caseFiles('zfs-replication'),
	tinc: exported('topology/tinc-three-node-short-pings.yaml'),
	openvpn: exported('topology/openvpn-two-node.yaml'),
	arp: [
		...exported('topology/openvpn-two-node.yaml'),
		{name: 'serveur1/etc/sysctl.conf', text: 'net.ipv4.conf.all.arp_ignore = 1\n'},
	],
	mesh: caseFiles('mesh-loopback-lost'),
};

/** These tell how the network behaves at a moment, which is no setting. test/operations/acceptance covers bonds and pings, and state.test.ts the links. */
const MEASUREMENTS = ['corosync-cfgtool', '/proc/net/bonding', 'ping', 'multicast test'];

test('the samples have every format that is read', t => {
	const read = new Set(Object.values(SAMPLES).flatMap(files => importFiles(files).formats));
	const names = FORMATS.map(({name}) => name).filter(name => name !== 'a format without a reader');
	t.deepEqual(
		names.filter(name => !read.has(name)),
		MEASUREMENTS,
	);
});

const OPPOSITES = new Map(
	[
		['on', 'off'],
		['yes', 'no'],
		['true', 'false'],
		['fast', 'slow'],
		['1', '0'],
	].flatMap(
		([first = '', other = '']) =>
			[
				[first, other],
				[other, first],
			] as const,
	),
);

/** Its last value turned round or doubled, and nothing in its place. */
const changesOf = (line: string): readonly string[] =>
	[
		line.replace(
			/\b(?:on|off|yes|no|true|false|fast|slow)\b(?!.*\d)|\d+(?!.*\d)/,
			value => OPPOSITES.get(value) ?? String(2 * Number(value)),
		),
		'',
	].filter(changed => changed !== line);

/** Lines that differ only in their numbers, or one whole block of statistics, are of one kind. */
const kindOf = (line: string): string =>
	line
		.replaceAll(/[\d.:/]+/g, '')
		.trim()
		.split(/\s+/)
		.slice(0, 1)
		.join(' ');

/** Without what no verdict depends on: comments, titles, the order of lists, the record of questions, and lines that are only kept. */
const essenceOf = (text: string): string =>
	JSON.stringify(loadNetwork(text, 'design.yaml'), (key, value: unknown) =>
		['title', 'unconfirmed', 'assumptions', 'mac'].includes(key)
			? undefined
			: Array.isArray(value)
				? value.toSorted((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)))
				: value,
	);

const tried = new Set<string>();

for (const [sample, files] of Object.entries(SAMPLES)) {
	const variants = files.flatMap((file, at) =>
		file.text.split('\n').flatMap((line, index, lines) => {
			const kind = `${basename(file.name).replace(/.*\.txt$/, '')} ${kindOf(line)}`;
			if (tried.has(kind) || /^[#=]/.test(line)) return [];
			tried.add(kind);
			return changesOf(line).map(changed => ({
				what: `${file.name}:${index + 1}: ${line.trim()} → ${changed.trim()}`,
				files: files.with(at, {...file, text: lines.with(index, changed).join('\n')}),
			}));
		}),
	);
	test.serial(`the audit notices every change to ${sample} that the import does`, async t => {
		// Lets the runner report the test before this one.
		await setImmediate();
		const original = importFiles(files);
		const proven = loadNetwork(original.text ?? '', 'design.yaml');
		const before = compareWithRunning(proven, proven, original);
		const essence = essenceOf(original.text ?? '');
		const withoutComments = (text: string | null) => text?.replaceAll(/#.*/g, '');
		const missed = variants.filter(variant => {
			const imported = importFiles(variant.files);
			const {text} = imported;
			if (text === null || withoutComments(text) === withoutComments(original.text)) return false;
			const now = compareWithRunning(proven, loadNetwork(text, 'now.yaml'), imported);
			return JSON.stringify(now) === JSON.stringify(before) && essenceOf(text) !== essence;
		});
		t.deepEqual(before.differences, []);
		t.deepEqual(
			missed.map(({what}) => what),
			[],
		);
	});
}
