import {readFileSync} from 'node:fs';
import test from 'ava';
import {strToU8, zipSync} from 'fflate';
import {type Cell, parseRange, writeXlsx, type WriteSheet} from 'hucre/xlsx';
import {readGuestList} from '../../../src/app/init/guest-list.ts';
import {WORKBOOK_LIMITS} from '../../../src/operations/import/guest-list/limits.ts';

/** A row whose cells have no addresses. */
const rowOf = (...cells: readonly string[]): string =>
	`<row>${cells.map(cell => `<c t="inlineStr"><is><t>${cell}</t></is></c>`).join('')}</row>`;

const relation = (id: string, kind: string, target: string): string =>
	`<Relationship Id="${id}" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/${kind}" Target="${target}"/>`;

/** Takes the rows of each sheet as XML, or `null` for a chart. */
function workbookOf(sheets: Readonly<Record<string, string | null>>): Uint8Array {
	const entries = Object.entries(sheets);
	const tabs = entries.map(
		([name], index) => `<sheet name="${name}" sheetId="${index + 1}" r:id="${name}"/>`,
	);
	const relations = entries.map(([name, rows]) =>
		relation(name, rows === null ? 'chartsheet' : 'worksheet', `/xl/${name}.xml`),
	);
	const parts = [
		['[Content_Types].xml', '<Types/>'],
		[
			'_rels/.rels',
			`<Relationships>${relation('book', 'officeDocument', 'xl/workbook.xml')}</Relationships>`,
		],
		['xl/workbook.xml', `<workbook><sheets>${tabs.join('')}</sheets></workbook>`],
		[
			'xl/_rels/workbook.xml.rels',
			`<Relationships>${relations.join('')}${relation('texts', 'sharedStrings', 'texts.xml')}</Relationships>`,
		],
		[
			'xl/texts.xml',
			'<x:sst><x:si><x:r><x:t>R&amp;</x:t></x:r><x:r><x:t>D</x:t></x:r></x:si></x:sst>',
		],
		...entries.map(([name, rows]) => [
			`xl/${name}.xml`,
			`<worksheet><sheetData>${rows ?? ''}</sheetData></worksheet>`,
		]),
	];
	return zipSync(Object.fromEntries(parts.map(([path = '', xml = '']) => [path, strToU8(xml)])), {
		level: 1,
	});
}

const HEAD = rowOf('Name', 'RAM GB');

test('a chart, a far cell and a damaged sheet that is not needed do not matter', async t => {
	const far = '<row r="1048576"><c r="CV1048576"><v>1</v></c><c r="XFD1048576"><v>1</v></c></row>';
	const hidden =
		'<row r="9" hidden="true"><c r="A9" t="s"><v>0</v></c><c r="B9"><v>8</v></c></row>';
	const guests = HEAD + rowOf('a', '4') + hidden + far;
	t.like(
		await readGuestList(workbookOf({Chart: null, Notes: far, Guests: guests, Broken: '<row'})),
		{
			guests: [
				{name: 'a', memoryMib: 4096},
				{name: 'R&D', memoryMib: 8192},
			],
			hiddenCount: 1,
			leftOut: ['the other sheets (Chart, Notes and Broken)'],
		},
	);
});

test('RVTools’ hosts are never read in place of its guests', async t => {
	const vHost = rowOf('Host', '# Memory', '# VMs') + rowOf('esx1', '524288', '9');
	const vCluster = rowOf('Name', 'TotalMemory') + rowOf('Production', '524288');
	for (const sheets of [{vHost}, {vInfo: rowOf('VM', 'CPUs'), vCluster}]) {
		t.like(await t.throwsAsync(readGuestList(workbookOf(sheets))), {
			problems: [{code: 'no-guest-list'}],
		});
	}
});

test('a sheet beyond a limit is refused (long)', async t => {
	const tooLong = HEAD + rowOf('a', '4').repeat(WORKBOOK_LIMITS.rows);
	for (const vInfo of [tooLong, ' '.repeat(WORKBOOK_LIMITS.partBytes)]) {
		t.like(await t.throwsAsync(readGuestList(workbookOf({vInfo}))), {
			problems: [{code: 'file-too-large'}],
		});
	}
});

test('a workbook’s numbers are exact, and its other sheets are named', async t => {
	t.like(await readGuestList(readFileSync('test/fixtures/guest-lists/own.xlsx')), {
		guests: [{name: '101', memoryMib: 1.125 * 1024, diskMib: 8.125 * 1024}],
		leftOut: ['the other sheets (Test)'],
	});
});

const saved = async (...sheets: readonly Partial<WriteSheet>[]): Promise<Uint8Array> =>
	writeXlsx({sheets: sheets.map((sheet, index) => ({name: `Sheet${index + 1}`, ...sheet}))});

const merges = (...ranges: readonly string[]) => ranges.map(range => parseRange(range));

/** Returns each guest's name, memory and disk, in GiB. */
async function sizesIn(workbook: Uint8Array, clusters?: readonly string[]) {
	const {guests} = await readGuestList(workbook, clusters && {clusters});
	return guests.map(({name, memoryMib, diskMib = 0}) => [name, memoryMib / 1024, diskMib / 1024]);
}

const withDisk = async (cell: Partial<Cell>) =>
	saved({
		rows: [
			['Name', 'RAM GB', 'Disk GB'],
			['a', 4],
		],
		cells: new Map([['1,2', cell]]),
	});

const FORMATTED = [
	[20, '0 "TB"', 20 * 1024],
	[20, String.raw`General\ \T\B`, 20 * 1024],
	[2048, '#,##0" GB"', 2048],
	[0.25, '0" TB"', 256],
	[2e13, '[<1000000000]0.00,," MB";#,##0,,," GB"', 20_000],
	[8.125, '0.000', 8.125],
	[150, '0E+00', 150],
	[80, String.raw`_(* #,##0_);_(* \(#,##0\);_(* "-"??_);_(@_)`, 80],
	['2', '@" TB"', 2048],
] as const;

test('a number format gives its unit and scale, but does not round', async t => {
	for (const [value, numFmt, gib] of FORMATTED) {
		t.deepEqual(await sizesIn(await withDisk({value, style: {numFmt}})), [['a', 4, gib]], numFmt);
	}
});

test('a date, a share, an error and a formula without a result are no sizes', async t => {
	const cells: readonly Partial<Cell>[] = [
		{value: 45_413, style: {numFmt: 'd-mmm'}},
		{value: 0.5, style: {numFmt: '0%'}},
		{value: '#REF!', type: 'error'},
		{formula: 'B2*10'},
	];
	for (const cell of cells) {
		t.like(await t.throwsAsync(readGuestList(await withDisk(cell))), {
			problems: [{place: {line: 2, column: 3}}],
		});
	}
});

test('a merged cell stands in all its rows, and one across the table is a heading', async t => {
	const workbook = await saved({
		rows: [
			['Guests in 2027'],
			['Cluster', 'Name', 'Size'],
			[null, null, 'RAM GB', 'Disk GB', 'State'],
			['Prod', 'a', 4, 50, 'on'],
			[null, 'b', 8, null, 'off'],
			[null, 'c', 8],
			[null, 'd', 16, null, 'on'],
			['Others'],
			['Test', 'e', 2, 10, 'on'],
		],
		merges: merges('A1:XFD1', 'A2:A3', 'B2:B3', 'C2:D2', 'A4:A7', 'D4:D7', 'E5:E6', 'A8:E8'),
	});
	t.deepEqual(await sizesIn(workbook, ['Prod']), [
		['a', 4, 50],
		['d', 16, 50],
	]);
	t.like(await readGuestList(workbook, {clusters: ['all']}), {
		leftOut: ['2 stopped guests (b and c)', '1 section heading (Others)'],
	});
});

test('a name that is merged over several rows is one guest, and may have only one disk', async t => {
	const withSecondRow = async (disk: number | null) =>
		saved({
			rows: [
				['Name', 'RAM GB', 'Disk GB', 'Address'],
				['a', 4, 50, '10.0.0.1'],
				[null, null, disk, '10.0.0.2'],
			],
			merges: merges('A2:A3', 'B2:B3'),
		});
	t.deepEqual(await sizesIn(await withSecondRow(null)), [['a', 4, 50]]);
	t.like(await t.throwsAsync(readGuestList(await withSecondRow(500))), {
		problems: [{place: {line: 3, column: 3}}],
	});
});

test('hidden sheets and columns are not read', async t => {
	const rows = [
		['Name', 'RAM GB', 'RAM GB'],
		['a', 4, 32],
	];
	const old = {rows: rows.map(row => row.slice(0, 2))};
	const shown = {rows, columns: [{}, {hidden: true}]};
	const workbook = await saved(
		{...old, name: 'vInfo', hidden: true},
		{...old, veryHidden: true},
		shown,
	);
	t.deepEqual(await sizesIn(workbook), [['a', 32, 0]]);
	t.like(await readGuestList(workbook), {unreadColumns: ['`RAM GB` (hidden)'], leftOut: []});
	await t.throwsAsync(readGuestList(await saved({rows: [['Notes']]}, {...old, hidden: true})), {
		message: /Hidden sheets and columns are not read/,
	});
});
