/**
 * What a single line of `ping` says. A translation changes the words and their order, but not the order of the numbers, so a line is
 * known by its numbers and signs:
 *
 *            iputils, BusyBox and macOS                      Windows
 *   head     … NAME (ADDRESS) 56(84) …                       … NAME [ADDRESS] … 32 …:
 *   reply    64 … ADDRESS: …=1 …=64 …=0.62 ms                … ADDRESS: …=32 …=1ms TTL=64
 *   counts   5 …, 4 …, 20% …                                 … = 5, … = 4, … = 1 (20% …
 *   times    …/…/…/… = 0.62/0.81/1.07/0.15 ms                … = 1ms, … = 9ms, … = 4ms
 *
 * Counts have to agree with their own loss. No pattern spells a letter outside ASCII, because Windows's code pages mangle those.
 */
import {familyOf, PING_HEADERS_BYTES} from '../../../core/address-family.ts';
import {NUMBER, parseLocalizedNumber, timesOf} from './_runs.ts';
import type {Counts, PingRun, Times} from './ping-run.types.ts';

type Program = PingRun['program'];

export type Head = {
	readonly program: Program;
	readonly to: readonly string[];
	readonly source: string | undefined;
	readonly packetBytes: number | null;
};

export type PingReply = {
	readonly program: Program;
	readonly to: readonly string[];
	/** It is `null` for a duplicate or a damaged reply. */
	readonly ms: number | null;
	readonly sequence: Field | null;
};

/** A `key=number` of a line, and the text up to the next one. */
export type Field = {
	readonly key: string;
	readonly value: number;
	readonly isBelow: boolean;
	readonly after: string;
};

const pattern = (source: string, flags = ''): RegExp => new RegExp(source, flags);

const HOST = String.raw`[\w.:%-]{0,252}\w`;
const FOREIGN = String.raw`[^\0-\x7F]`;
/** A space, which may have been a non-breaking one. */
const SPACE = String.raw`[ \u0080-\uFFFF]{0,3}`;
const IPV4 = String.raw`\d{1,3}(?:\.\d{1,3}){3}`;
/** Eight groups or a `::`, which no time of day has. */
const IPV6 = String.raw`(?:(?:[\da-f]{1,4}:){7}[\da-f]{1,4}|(?:[\da-f]{1,4}(?::[\da-f]{1,4}){0,6})?::[\da-f]{1,4}(?::[\da-f]{1,4}){0,6})(?:%\w{1,32})?`;
const ADDRESS = pattern(String.raw`(?<![\w.])(?:${IPV4}(?!\.?\w)|${IPV6}(?!\w))`, 'gi');

export const addressesIn = (text: string): readonly string[] => text.match(ADDRESS) ?? [];

/** A name with its domain, or an address that somebody has masked, such as `10.x.x.***`. */
const DOTTED_NAME = /(?<![\w.*-])[\w*-]{1,63}(?:\.[\w*-]{1,63}){2,8}/;

export const senderIn = (text: string): string | undefined =>
	addressesIn(text)[0] ?? DOTTED_NAME.exec(text)?.[0];

/** Returns the whole numbers that are no part of an address or a name. */
const integersIn = (text: string): readonly number[] =>
	(text.replaceAll(ADDRESS, ' ').match(/(?<![\w.+-])\d{1,9}(?!\.?\d)/g) ?? []).map(Number);

const FIELD = pattern(String.raw`([\w-]{1,40}|[^\s\w=<:]{1,40}) {0,2}([=<]) ?(${NUMBER})`, 'g');

export function fieldsIn(text: string): readonly Field[] {
	if (!/[=<]/.test(text)) return [];
	const found = [...text.matchAll(FIELD)];
	return found.map(({0: matched, 1: key = '', 2: relation, 3: value, index}, at) => ({
		key,
		value: parseLocalizedNumber(value),
		isBelow: relation === '<',
		after: text.slice(index + matched.length, found[at + 1]?.index),
	}));
}

/** Milliseconds: a word with an `m` that is no minute, or a word in another script. Some Windows cut `ms` down to `m`. */
const MILLISECONDS = pattern(
	String.raw`^(?:${SPACE}m(?!i[nc])[a-z]{0,5}\b| ?${FOREIGN}{2}(?!s\b))`,
);

const isTime = ({after}: Field): boolean => MILLISECONDS.test(after);

const UNIX_HEAD = pattern(
	String.raw`(?:\bPING|^${FOREIGN}{2,12}) (?<name>${HOST}) ?\((?:${HOST} \()?(?<address>${HOST})\)+(?<rest>[^=]*)`,
);
/** `ping6` of macOS and FreeBSD. */
const BSD_HEAD_6 = pattern(
	String.raw`\bPING6?\((?<bytes>\d{1,5})=\S+ bytes\) (?<source>${HOST}) --> (?<address>${HOST})`,
);

export function bsdHead6(text: string): Head | null {
	const {bytes, source, address} = BSD_HEAD_6.exec(text)?.groups ?? {};
	return address === undefined
		? null
		: {program: 'bsd', to: [address], source, packetBytes: Number(bytes)};
}

export function unixHead(text: string): Head | null {
	const {name = '', address, rest = ''} = UNIX_HEAD.exec(text)?.groups ?? {};
	// In another script, an error message can begin like a head. It goes on with a sequence number.
	if (address === undefined || (!text.includes('PING') && text.includes('='))) return null;
	// iputils states the whole packet's size for IPv4. Otherwise only the payload is stated.
	const [, packetSize] = /\d ?\((\d{1,5})\)/.exec(rest) ?? [];
	return {
		program: /^: \d+ data bytes/.test(rest) ? 'bsd' : 'iputils',
		to: [address, name],
		source: addressesIn(rest)[0],
		packetBytes: packetSize === undefined ? packetBytesOf(rest, address) : Number(packetSize),
	};
}

function packetBytesOf(text: string, address: string): number | null {
	const [payload] = integersIn(text);
	return payload === undefined ? null : payload + PING_HEADERS_BYTES[familyOf(address)];
}

const NAME_AND_ADDRESS = pattern(String.raw`(?<![\w.-])(?<name>${HOST}) \[(?<address>${HOST})\]`);

/** Prose can look like this too, so it is a head only above another line of Windows. `answered` is the address in that line. */
export function windowsHead(text: string, answered: string | undefined): Head | null {
	const addresses = addressesIn(text);
	const named = NAME_AND_ADDRESS.exec(text)?.groups;
	const address =
		named?.['address'] ?? addresses.find(candidate => candidate === answered) ?? addresses[0];
	if (address === undefined || !/[:：]$/.test(text) || text.includes('=')) return null;
	const packetBytes = packetBytesOf(text.replace(NAME_AND_ADDRESS, ' '), address);
	const source = addresses.find(candidate => candidate !== address);
	return packetBytes === null
		? null
		: {program: 'windows', to: [address, named?.['name'] ?? address], source, packetBytes};
}

const NAMED_SENDER = pattern(String.raw`(?<![\w.-])(?<name>${HOST}) \((?<address>${HOST})\)`);
/** `(DUP!)` or `(BAD CHECKSUM!)` behind a time, in any language. */
const NO_PROPER_REPLY = /[!！]\)/;

/** A plain name before the colon that ends the beginning of a reply. */
const LAST_NAME = /[a-z][\w-]{0,62}(?= ?:[^:]*$)/i;

export function replyIn(text: string, fields: readonly Field[]): PingReply | null {
	if (fields.length > 4 || !fields.some(isTime)) return null;
	const lead = text.slice(0, text.search(/[=<]/));
	const address = senderIn(lead) ?? LAST_NAME.exec(lead)?.[0];
	return address === undefined
		? null
		: (unixReply(lead, address, fields) ?? windowsReply(address, fields));
}

/** `time<1ms` is Windows's 0. */
const msOf = ({isBelow, value}: Field): number => (isBelow ? Math.max(0, value - 1) : value);

/** The size stands before the sender, the sequence number is the first field, and the time the last. */
function unixReply(
	lead: string,
	address: string,
	[sequence, ...rest]: readonly Field[],
): PingReply | null {
	const time = rest.at(-1);
	const hasSize = integersIn(lead.slice(0, lead.indexOf(address))).length > 0;
	if (
		sequence === undefined ||
		time === undefined ||
		!isTime(time) ||
		!hasSize ||
		/^bytes$/i.test(sequence.key)
	)
		return null;
	const name = NAMED_SENDER.exec(lead)?.groups?.['name'] ?? address;
	const ms = NO_PROPER_REPLY.test(time.after) ? null : msOf(time);
	return {program: 'iputils', to: [address, name], ms, sequence};
}

/** The time stands between the size and the TTL. Over IPv6 it stands alone. */
function windowsReply(address: string, fields: readonly Field[]): PingReply | null {
	const isAlone = ({key, after}: Field): boolean =>
		fields.length === 1 && familyOf(address) === 6 && !key.includes('seq') && after.length <= 10;
	const time = fields.length === 3 ? fields[1] : fields.find(isAlone);
	return time !== undefined && isTime(time) && Number.isInteger(time.value)
		? {program: 'windows', to: [address], ms: msOf(time), sequence: null}
		: null;
}

/** The counts in English. In any other language, the printed loss has to confirm them. */
const ENGLISH_COUNTS = /\b(\d{1,9}) packets transmitted, (\d{1,9}) (packets )?received/;
/** Turkish has the sign before the number. */
const PERCENTAGE = pattern(String.raw`(${NUMBER})${SPACE}%|%(${NUMBER})`);

export function unixCounts(text: string): {program: Program; counts: Counts} | null {
	const [, sent, received, ofBsd] = ENGLISH_COUNTS.exec(text) ?? [];
	if (sent !== undefined) {
		const counts = {sent: Number(sent), received: Number(received)};
		return {program: ofBsd === undefined ? 'iputils' : 'bsd', counts};
	}
	const loss = PERCENTAGE.exec(text);
	const lead = text.slice(0, loss?.index ?? 0);
	// Duplicates and errors stand between the replies and the loss, each behind a `+`.
	const counts = countsOf(integersIn(lead).slice(-2));
	if (loss === null || counts === null || /=|\d\/\d/.test(lead)) return null;
	const lossPercent = 100 * (1 - counts.received / counts.sent);
	const agrees = Math.abs(lossPercent - parseLocalizedNumber(loss[1] ?? loss[2])) < 1;
	return agrees ? {program: 'iputils', counts} : null;
}

const countsOf = ([sent, received]: readonly number[]): Counts | null =>
	sent === undefined || received === undefined || received > sent ? null : {sent, received};

const WINDOWS_COUNT = /= (\d{1,9})(?!\.?\d| ?%)/g;

const countsAfterSigns = (text: string): readonly number[] =>
	[...text.matchAll(WINDOWS_COUNT)].map(([, count]) => Number(count));

/** Some languages break the line before the lost requests, so it takes the next line too. */
export function windowsCounts(text: string, next: string): Counts | null {
	const signedCounts = countsAfterSigns(text);
	if (signedCounts.length < 2 || (signedCounts.length === 3 && windowsTimes(text) !== null))
		return null;
	const [, , lost] = [...signedCounts, ...countsAfterSigns(next)];
	const counts = countsOf(signedCounts);
	return counts !== null && counts.sent - counts.received === lost ? counts : null;
}

const UNIX_TIMES = pattern(
	String.raw`(?<names>/[^/=]{1,30}/[^=]{1,60})= (${NUMBER})/(${NUMBER})/(${NUMBER})(?:/(${NUMBER})(?![\d.,]* ?(?:[uµμ]?s|usec)\b)|/nan| ?ms)`,
);

export function unixTimes(text: string): Times | null {
	const [, names = '', ...figures] = UNIX_TIMES.exec(text) ?? [];
	// Ctrl-\ prints the times so far in another order, and so do some routers.
	return figures.length === 0 || /^\/max|ewma\/max/i.test(names) ? null : timesOf(figures);
}

/** Windows prints the mean last. */
export function windowsTimes(text: string): Times | null {
	if (!text.includes('= ')) return null;
	const times = fieldsIn(text).slice(-3);
	const [min, max, mean] = times.map(({value}) => value);
	const isTimes = times.every(time => isTime(time) && Number.isInteger(time.value));
	return isTimes && min !== undefined && max !== undefined && mean !== undefined
		? {minMs: min, meanMs: mean, maxMs: max}
		: null;
}
