/**
 * Entries that journalctl writes in several lines, or not as text, made one line each, in the form of `-o short-iso`:
 *
 *   Sat 2026-11-21 03:00:12.120 CET [s=1f…;i=2b;…]      -o verbose; an entry ends where the next begins
 *       _HOSTNAME=pve1
 *   __CURSOR=s=1f…                                      -o export; an empty line ends it
 *   _HOSTNAME=pve1
 *   {"_HOSTNAME":"pve1", …}                             -o json, json-seq, json-sse
 *   {                                                   -o json-pretty
 *           "_HOSTNAME" : "pve1",
 */

import {withoutColours} from './read-line.ts';

type Emit = (text: string, line: number) => void;

export type EntryReader = {
	readonly read: Emit;
	/** The last entry has nothing behind it that would end it. */
	readonly end: () => void;
};

type Fields = Map<string, string>;
type OpenEntry = {
	readonly line: number;
	readonly fields: Fields;
	/** As it stands in the head of a verbose entry. */
	readonly stamp: string | null;
	/** The name of a field whose value is on the next line, after its length in eight bytes. */
	binary: string | null;
};

const FIELD = /^\s*(_{0,2}[A-Z][A-Z\d_]*)(?:=(.*))?$/;
const HEAD = /^(.*\S) \[s=[\da-f]+;i=[^\]]*\]$/;
/** `-o json-seq` begins its records with this character. */
const RECORD = '\u001E';
const JSON_BEGIN = /^(?:data: )?(?=\{)/;

export function entryReader(emit: Emit): EntryReader {
	let openEntry: OpenEntry | null = null;
	let pretty: string[] | null = null;
	const end = (): void => {
		if (openEntry !== null) {
			emitFields(openEntry.fields, openEntry, emit);
			openEntry = null;
		}
	};
	const readField = (text: string, entry: OpenEntry): boolean => {
		if (entry.binary !== null) {
			entry.fields.set(entry.binary, text.slice(8));
			entry.binary = null;
			return true;
		}
		const [, name, value] = FIELD.exec(text) ?? [];
		if (name !== undefined && value === undefined) {
			entry.binary = name;
		} else if (name !== undefined && value !== undefined) {
			entry.fields.set(name, value);
		}
		// A message of several lines goes on until the next field, or in a verbose entry until the indentation ends.
		return entry.stamp === null ? text !== '' : /^\s/.test(text);
	};
	const readPretty = (text: string, line: number): boolean => {
		pretty?.push(text);
		if (pretty !== null && text.startsWith('}')) {
			emitJson(pretty.join(''), line - pretty.length + 1, emit);
			pretty = null;
			return true;
		}
		return pretty !== null;
	};
	const read = (raw: string, line: number): void => {
		// journalctl colours these forms at a terminal, and a paste pads its lines.
		const text = withoutColours(raw.startsWith(RECORD) ? raw.slice(1) : raw).trimEnd();
		if (readPretty(text, line)) {
			return;
		}
		if (openEntry !== null && readField(text, openEntry)) {
			return;
		}
		end();
		const stamp = text.endsWith(']') ? HEAD.exec(text)?.[1] : undefined;
		if (stamp !== undefined || text.startsWith('__CURSOR=')) {
			openEntry = {line, fields: new Map(), stamp: stamp ?? null, binary: null};
		} else if (text === '{') {
			pretty = [text];
		} else if (JSON_BEGIN.test(text)) {
			emitJson(text.replace(JSON_BEGIN, ''), line, emit);
		} else {
			emit(raw, line);
		}
	};
	return {read, end};
}

function emitJson(text: string, line: number, emit: Emit): void {
	let entry: Readonly<Record<string, unknown>>;
	try {
		entry = JSON.parse(text.slice(0, text.lastIndexOf('}') + 1)) as Readonly<
			Record<string, unknown>
		>;
	} catch {
		// An entry that a pager has cut still counts as a line that was not understood.
		emit(text, line);
		return;
	}
	const fields: Fields = new Map(
		Object.entries(entry).flatMap(([name, value]) => {
			// journald writes a list of bytes where a text is not printable.
			const words = Array.isArray(value) ? textOfBytes(value) : value;
			return typeof words === 'string' || typeof words === 'number' ? [[name, String(words)]] : [];
		}),
	);
	emitFields(fields, {line, stamp: null}, emit);
}

function emitFields(
	fields: Fields,
	{line, stamp}: {readonly line: number; readonly stamp: string | null},
	emit: Emit,
): void {
	const micros = fields.get('__REALTIME_TIMESTAMP') ?? fields.get('_SOURCE_REALTIME_TIMESTAMP');
	const at = stamp ?? (micros === undefined ? null : isoOf(Number(micros) / 1000));
	const message = fields.get('MESSAGE')?.split('\n', 1)[0];
	if (at === null || message === undefined) {
		return;
	}
	const host = fields.get('_HOSTNAME');
	const pid = fields.get('_PID') ?? fields.get('SYSLOG_PID');
	const syslogTag = `${programOf(fields).replaceAll(' ', '-')}${pid === undefined ? '' : `[${pid}]`}`;
	emit(`${at} ${host === undefined ? '' : `${host} `}${syslogTag}: ${message}`, line);
}

const programOf = (fields: Fields): string =>
	fields.get('SYSLOG_IDENTIFIER') ??
	(fields.get('_TRANSPORT') === 'kernel' ? 'kernel' : (fields.get('_COMM') ?? 'unknown'));

const isoOf = (unixMs: number): string | null =>
	Number.isFinite(unixMs) && Math.abs(unixMs) < 1e14 ? new Date(unixMs).toISOString() : null;

const textOfBytes = (bytes: readonly unknown[]): string =>
	bytes.map(byte => String.fromCharCode(Number(byte))).join('');
