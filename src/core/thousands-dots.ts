/** Finds dots that probably separate thousands, as German data sheets write them. What is plausible depends on the key. */
import type {Problem} from './errors.ts';
import type {DocumentPath} from './places.ts';
import {parseDurationMs, parseLengthKm, parseMemoryBytes, readingsOfDot} from './units.ts';

const DOT_BEFORE_THREE_DIGITS = /^[1-9]\d{0,2}\.\d{3}(?!\d)/;

type Rule = readonly [
	keys: string,
	parse: (text: string) => number | undefined,
	/** The least value in which the dot is taken as a decimal point. These are guesses. */
	plausibleFrom: string,
];

/** The first rule that fits a key holds. Three decimals of a millisecond are usual in a delay, but those of a microsecond are not. */
const RULES: readonly Rule[] = [
	['mtbf', parseDurationMs, '1000h'],
	['mttr|every', parseDurationMs, '1h'],
	['(?:server|switch)(?:Boot|Shutdown)|initDelay|reloadTimer', parseDurationMs, '10s'],
	[
		String.raw`times\.\w+|takeover|addressMovesIn|backWithin|min[RT]x|\w*[Ii]nterval|[\w-]*(?:[Tt]imeout|TIMEOUT)`,
		parseDurationMs,
		'100ms',
	],
	[
		'downFor|wait|within|withoutQuorumMax|downtimeMax|stopMax|stallMax|dataLostMax',
		parseDurationMs,
		'100ms',
	],
	[String.raw`resources\.memory`, parseMemoryBytes, '7GiB'],
	[String.raw`resources\.disk|capacity`, parseMemoryBytes, '16GB'],
	['memory|hostMemory|osd_memory_target|disk', parseMemoryBytes, '1GB'],
	[
		'oneWayDelay|delay|jitter|relayDelay|addedRtt|maxRtt|min|mean|median|p99\\w*|max',
		parseDurationMs,
		'1ms',
	],
	['length', parseLengthKm, '1000km'],
];

/** corosync's timers, which are plain numbers of milliseconds. */
export const KEYS_IN_MS =
	/^(?:token|token_coefficient|consensus|join|merge|send_join|knet_ping_(?:interval|timeout)|last_man_standing_window)$/;

/** Reports a doubtful dot. `written` is the source text, because only that distinguishes the number `1.200` from 1.2. */
export function dotProblem(path: DocumentPath, written: string): Problem | undefined {
	if (!DOT_BEFORE_THREE_DIGITS.test(written) || !isDoubtful(path, written)) return undefined;
	const [thousands, decimal] = readingsOfDot(written);
	return {
		code: 'ambiguous-number',
		message: `The dot in \`${written}\` may be a decimal point or separate thousands.`,
		remedy: `Write \`${thousands}\` or \`${decimal}\`.`,
	};
}

function isDoubtful(path: DocumentPath, written: string): boolean {
	const key = String(path.at(-1));
	if (KEYS_IN_MS.test(key)) return /^[\d.]+\s?(?:ms|msec)?$/.test(written);
	if (path[0] === 'pings' && /^(?:sent|received|slow)$/.test(key)) return true;
	if (key.endsWith('PriceEur')) return /^[\d.]+\s?\D*$/.test(written);
	const name = path.slice(-2).join('.');
	const rule = RULES.find(([keys]) => new RegExp(String.raw`(?:^|\.)(?:${keys})$`).test(name));
	if (rule === undefined) return false;
	const [, parse, plausibleFrom] = rule;
	return (parse(written) ?? Infinity) < (parse(plausibleFrom) ?? 0);
}
