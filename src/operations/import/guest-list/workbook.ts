/**
 * Reads the sheets of an .xlsx file (ECMA-376, part 1, 18.3). A sheet is unpacked only when its rows are asked for, and only cells with
 * content take memory. The libraries load only with this module.
 */
import {once} from 'es-toolkit/function';
import {mapKeys} from 'es-toolkit/object';
import {strFromU8, unzipSync} from 'fflate';
import sax from 'sax';
import {invalid, RingproofError} from '../../../core/errors.ts';
import {WORKBOOK_LIMITS} from './limits.ts';
import {exactNumber} from './sizes.ts';
import type {Row, Table} from './table.types.ts';

type Workbook = {readonly bytes: Uint8Array; readonly file: string};

/** An element that has ended. `text` is its own, and `parent` the name of the element around it. */
type Element = {
	readonly name: string;
	readonly parent: string | undefined;
	readonly attributes: Readonly<Record<string, string | undefined>>;
	text: string;
};

export function readSheets(bytes: Uint8Array, file: string): readonly Table[] {
	const workbook = {bytes, file};
	const attributesOf = (path: string, wanted: string) =>
		[...elementsOf(workbook, path)].flatMap(({name, attributes}) =>
			name === wanted ? [attributes] : [],
		);
	const parts = attributesOf('xl/_rels/workbook.xml.rels', 'Relationship').map(
		({Id: id, Type: type = '', Target: target = ''}) => ({
			id,
			kind: type.split('/').at(-1),
			path: target.startsWith('/') ? target.slice(1) : `xl/${target}`,
		}),
	);
	const textsPath = parts.find(({kind}) => kind === 'sharedStrings')?.path;
	const texts = once(() => (textsPath === undefined ? [] : sharedTexts(workbook, textsPath)));
	// A chart on its own tab is a sheet too, of another kind.
	const paths = new Map(
		parts.filter(({kind}) => kind === 'worksheet').map(({id, path}) => [id, path]),
	);
	return attributesOf('xl/workbook.xml', 'sheet').flatMap(({name = '', id}) => {
		const path = paths.get(id);
		return path === undefined ? [] : {sheet: name, rows: rowsOf(workbook, path, texts)};
	});
}

/** A text may come in runs with their own styles. A phonetic guide is no part of it. */
const isText = ({name, parent}: Element): boolean => name === 't' && parent !== 'rPh';

function sharedTexts(workbook: Workbook, path: string): readonly string[] {
	const texts: string[] = [];
	let text = '';
	for (const element of elementsOf(workbook, path)) {
		if (isText(element)) text += element.text;
		if (element.name === 'si') {
			texts.push(text);
			text = '';
		}
	}
	return texts;
}

/** A row or a cell without an address follows the one before it. */
function* rowsOf(workbook: Workbook, path: string, texts: () => readonly string[]): Iterable<Row> {
	let [number, column, count, value] = [0, -1, 0, ''];
	let cells: string[] = [];
	for (const element of elementsOf(workbook, path)) {
		const {r: address, t: type, hidden} = element.attributes;
		if (element.name === 'v' || isText(element)) value += element.text;
		if (element.name === 'c') {
			column = address === undefined ? column + 1 : columnIndexOf(address);
			if (value !== '' && column < WORKBOOK_LIMITS.columns) {
				cells[column] = cellText(value, type, texts);
			}
			value = '';
		}
		if (element.name === 'row') {
			number = Number(address ?? number + 1);
			if (cells.length > 0) {
				count += 1;
				if (count > WORKBOOK_LIMITS.rows) {
					throw tooLarge(workbook, `${WORKBOOK_LIMITS.rows.toLocaleString('en-US')} rows`);
				}
				yield {number, cells, isHidden: isTrue(hidden)};
			}
			[cells, column] = [[], -1];
		}
	}
}

/** `A7` is in column 0, and `AA7` in column 26. */
const columnIndexOf = (address: string): number =>
	(address.match(/[A-Z]/g) ?? []).reduce(
		(sum, letter) => sum * 26 + Number.parseInt(letter, 36) - 9,
		0,
	) - 1;

const isTrue = (text: string | undefined): boolean => text === '1' || text === 'true';

function cellText(value: string, type: string | undefined, texts: () => readonly string[]): string {
	if (type === 'b') return String(isTrue(value));
	if (type === undefined || type === 'n') return exactNumber(String(Number(value)));
	// Control characters are written like `_x000D_`.
	return (type === 's' ? (texts()[Number(value)] ?? '') : value).replaceAll(
		/_x00[01][\dA-F]_/g,
		' ',
	);
}

const CHUNK_CHARACTERS = 2 ** 16;

/** The elements of a workbook nest less than 20 deep. */
const DEPTH_MAX = 64;

const withoutPrefix = (name: string): string => name.slice(name.indexOf(':') + 1);

/** Yields the elements of one part of the archive as they end. */
function* elementsOf(workbook: Workbook, path: string): Iterable<Element> {
	const xml = unpack(workbook, path);
	const open: Element[] = [];
	const ended: Element[] = [];
	const parser = sax.parser(true);
	parser.onopentag = ({name, attributes}) => {
		if (open.length > DEPTH_MAX) throw damaged(workbook);
		open.push({
			name: withoutPrefix(name),
			parent: open.at(-1)?.name,
			attributes: mapKeys(attributes as Record<string, string>, (_, key) => withoutPrefix(key)),
			text: '',
		});
	};
	parser.ontext = parser.oncdata = text => {
		const element = open.at(-1);
		if (element !== undefined) element.text += text;
	};
	parser.onclosetag = () => void ended.push(...open.splice(-1));
	parser.onerror = () => {
		throw damaged(workbook);
	};
	for (let start = 0; start < xml.length; start += CHUNK_CHARACTERS) {
		parser.write(xml.slice(start, start + CHUNK_CHARACTERS));
		yield* ended.splice(0);
	}
	parser.close();
}

function unpack(workbook: Workbook, path: string): string {
	try {
		const {[path]: part} = unzipSync(workbook.bytes, {
			filter({name, originalSize}) {
				if (name === path && originalSize > WORKBOOK_LIMITS.partBytes) {
					throw tooLarge(workbook, `${WORKBOOK_LIMITS.partBytes / 2 ** 20} MiB when unpacked`);
				}
				return name === path;
			},
		});
		if (part === undefined) throw damaged(workbook);
		return strFromU8(part);
	} catch (error) {
		throw error instanceof RingproofError ? error : damaged(workbook);
	}
}

const damaged = ({file}: Workbook): Error =>
	invalid(
		'unreadable-workbook',
		`${file} is no .xlsx workbook, or it is encrypted or damaged.`,
		'Open the sheet with the guests, which RVTools calls vInfo, and save it as CSV.',
	);

const tooLarge = ({file}: Workbook, limit: string): Error =>
	invalid(
		'file-too-large',
		`A sheet of ${file} has more than ${limit}.`,
		'Copy the guests of one cluster into a new workbook.',
	);
