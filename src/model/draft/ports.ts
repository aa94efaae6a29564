/** Reads the answer about a node's network ports: a count such as `2`, or counts with speeds such as `2x1G+2x10G`. */
import {parseRateBps} from '../../core/units.ts';
import {type Answers, isNetworkRate} from './answers.types.ts';

const PORTS_MAX = 16;

export const PORT_FORMS = `a count up to ${PORTS_MAX}, or counts with speeds, such as 2x2.5G or 2x1G+2x10G`;

/** `rates` has the speed of each port, the slowest first. It is `null` if only their number is known. */
type Ports = {readonly count: number; readonly rates: readonly string[] | null};

/** Groups are separated by `+`, `and` or a comma. A comma counts only before a count, as in `2x1G, 2x10G`, because `2,5G` has a decimal comma. */
const SEPARATOR = /\+|\band\b|,(?=\s*\d+\s*[x×*])/;
/** Captures the count, the speed and its prefix in lower-case texts such as `2x10`, `2 × 2,5 gbe` or `1*100mbit/s`. */
const GROUP = /^(\d{1,2})\s*[x×*]\s*(\d+(?:[.,]\d+)?)\s*(?:([gm])(?:be?|bps|bit(?:\/s)?|b\/s)?)?$/;

/** Returns `null` for a text that names no ports. */
export function readPorts(answer: Answers['ports']): Ports | null {
	const text = String(answer).normalize('NFKC').trim().toLowerCase();
	const rates = /^\d+$/.test(text) ? null : text.split(SEPARATOR).flatMap(ratesIn);
	const count = rates?.length ?? Number(text);
	const isValid = count >= 1 && count <= PORTS_MAX && (rates ?? []).every(isNetworkRate);
	return isValid ? {count, rates: rates?.toSorted((a, b) => bpsOf(a) - bpsOf(b)) ?? null} : null;
}

/** Returns a speed for each port of a group. A group that cannot be read gives one empty speed, which makes the whole answer invalid. */
function ratesIn(group: string): readonly string[] {
	const [, count = '0', speed = '', prefix = 'g'] = GROUP.exec(group.trim()) ?? [];
	const rate = `${speed.replace(',', '.')}${prefix.toUpperCase()}bit`;
	return Number(count) === 0 ? [''] : Array.from({length: Number(count)}, () => rate);
}

export const bpsOf = (rate: string): number => parseRateBps(rate) ?? 0;

/** The speed of the fastest port, if the answer names speeds. */
export const fastestPort = ({ports}: Partial<Answers>): string | undefined =>
	readPorts(ports)?.rates?.at(-1);
