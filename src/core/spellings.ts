/** Spellings that a schema refuses although they have one meaning, such as `yes` for `true`. */
import {parsePrice} from './money.ts';
import type {DocumentPath} from './places.ts';
import {KEYS_IN_MS} from './thousands-dots.ts';
import {parseDurationMs} from './units.ts';

/** A value that a schema refused. `expected` is the type that it wanted, if the type was wrong. */
export type RefusedValue = {readonly path: DocumentPath; readonly expected: string | undefined};

const QUOTED_SCALAR = /^(?:-?(?:0|[1-9]\d*)(?:\.\d+)?|true|false)$/;

/** Zero needs no unit, because it is the same in all of them. */
const ZEROS: readonly (readonly [keys: RegExp, zero: string])[] = [
	[/^(?:loss|badLoss|goodToBad|badToGood|duplicate|reorder|corrupt|changedPerDay)$/, '0%'],
	[/^(?:oneWayDelay|delay|jitter|relayDelay|addedRtt|edgePort|at|after|hold)$/, '0ms'],
];

const isZero = (written: unknown): boolean => written === 0 || written === '0';

/** Returns the schema's own spelling of a value, or `undefined` if it has none. */
export function respelt(written: unknown, {path, expected}: RefusedValue): unknown {
	const key = String(path.at(-1));
	if (expected === 'string' && isZero(written)) return ZEROS.find(([keys]) => keys.test(key))?.[1];
	if (typeof written !== 'string') return emptyOf(written, expected);
	if (expected !== 'string' && QUOTED_SCALAR.test(written)) return JSON.parse(written);
	// YAML 1.1 read these words as booleans, and people still write them.
	if (expected === 'boolean' && /^(?:yes|on|no|off)$/i.test(written)) {
		return /^(?:yes|on)$/i.test(written);
	}
	if (key === 'medium') return mediumOf(written, path[0] === 'uplinks');
	if (KEYS_IN_MS.test(key)) return parseDurationMs(written);
	return key.endsWith('PriceEur') ? amountInEuro(written) : withPrefixLength(written);
}

/** YAML reads a key with nothing beneath it as `null`, as when its last entry is commented out. */
function emptyOf(written: unknown, expected: RefusedValue['expected']): object | undefined {
	if (written !== null) return undefined;
	if (expected === 'array') return [];
	return expected === 'object' || expected === 'record' ? {} : undefined;
}

/** Fibre and copper between two ports are both Ethernet. */
const MEDIA: Readonly<Record<string, string>> = {
	ethernet: 'ethernet|lan|copper|fib(?:er|re)|darkfib(?:er|re)|dac|aoc|twinax|rj45|cat[5-8][ae]?',
	usb: 'usb[23c]?',
	thunderbolt: 'thunderbolt[345]?',
	wifi: 'wifi(?:[4-7]|6e)?|wlan',
	powerline: 'powerline|plc|dlan|homeplug',
	moca: 'moca',
	ftth: 'ftt[hp]|gpon',
	docsis: 'docsis',
	dsl: '[asv]?dsl2?',
	mobile: 'mobile|cellular|lte|4g',
	starlink: 'starlink',
};

function mediumOf(written: string, isUplink: boolean): string | undefined {
	const word = written.toLowerCase().replaceAll(/[\s.-]/g, '');
	// To a provider, fibre or copper may also be an access line.
	if (isUplink && /fib|copper/.test(word)) return undefined;
	const meant = Object.keys(MEDIA).find(name => new RegExp(`^(?:${MEDIA[name]})$`).test(word));
	return meant === written ? undefined : meant;
}

function amountInEuro(written: string): number | undefined {
	const price = parsePrice(written);
	return price?.currency === 'EUR' ? price.amount : undefined;
}

/** Turns `10.0.0.1/255.255.255.0` into `10.0.0.1/24`. */
function withPrefixLength(written: string): string | undefined {
	const [, address, netmask = ''] = /^([\d.]+)\/((?:\d{1,3}\.){3}\d{1,3})$/.exec(written) ?? [];
	const bits = netmask
		.split('.')
		.map(octet => Number(octet).toString(2).padStart(8, '0'))
		.join('');
	const isNetmask = bits.length === 32 && /^1+0*$/.test(bits);
	return isNetmask ? `${address ?? ''}/${bits.lastIndexOf('1') + 1}` : undefined;
}
