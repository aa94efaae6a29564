/** What steps are written with. */
import {uniq, compact} from 'es-toolkit/array';
import {joined, oneOrMany} from '../../core/text.ts';
import {groupsOf} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {asRanges, runOn} from './shell.ts';
import type {Commands} from './step.types.ts';

const LINE_LENGTH = 100;

export const WORKSTATION = ['your workstation'];

/** Servers with the same commands share a block. */
export function runEach<Machine extends string>(
	devices: readonly Machine[],
	linesOf: (device: Machine) => readonly string[],
	purpose?: string,
): readonly Commands[] {
	const groups = groupsOf(devices, device => linesOf(device).join('\n'));
	return groups.flatMap(group => runOn(group, linesOf(group[0]), purpose));
}

export const when = <Item>(condition: boolean, ...items: readonly Item[]): readonly Item[] =>
	condition ? items : [];

/** `node1 to node4 and pi`. */
export const formatNameRanges = (names: readonly string[]): string =>
	joined(nameRanges(uniq(names)));

/** Returns a shell loop over the words, or only its body for a single word. */
export function forEach(
	variable: string,
	words: readonly string[],
	body: (word: string) => readonly string[],
): readonly string[] {
	if (words.length < 2) {
		return words.flatMap(body);
	}
	return [
		...wrapShellCommand([`for ${variable} in`, ...withBraces(words)]).map((line, index, all) =>
			index === all.length - 1 ? `${line}; do` : line,
		),
		...body(`$${variable}`).map(line => `  ${line}`),
		'done',
	];
}

/** `vm{1..300}` for a long run of numbered names. */
const withBraces = (names: readonly string[]): readonly string[] =>
	names.length < 10 ? names : asRanges(names, '$1{$2..$3}');

/** One shell command on as many lines as it needs. */
export function wrapShellCommand(words: readonly string[]): readonly string[] {
	const lines: string[] = [];
	let line = '';
	for (const word of words) {
		if (line !== '' && line.length + word.length >= LINE_LENGTH) {
			lines.push(`${line} \\`);
			line = '   ';
		}
		line = line === '' ? word : `${line} ${word}`;
	}
	return [...lines, line];
}

export const fileText = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

export const seconds = (ms: number): string => String(ms / 1000);

/** Formats a size in the unit that the design is likely to have. */
export function formatDesignSize(bytes: number | null): string {
	const units = {TiB: 2 ** 40, TB: 1e12, GiB: 2 ** 30, GB: 1e9, MiB: 2 ** 20};
	const [unit, size] = Object.entries(units).find(
		([, unitBytes]) => (bytes ?? 0) % unitBytes === 0,
	) ?? ['GB', 1e9];
	return bytes === null || bytes === 0 ? '' : `${Number((bytes / size).toFixed(2))} ${unit}`;
}

/** The unit of Proxmox VE's `bwlimit`. */
export const kibPerSecond = (rateBps: number): number => Math.floor(rateBps / 8192);

type UnitLines = {readonly unit?: readonly string[]; readonly service: readonly string[]};

/** Returns a systemd unit that starts once the network is up, with further lines for `[Unit]` and `[Service]`. */
export const serviceUnit = (
	description: string,
	command: string,
	{unit = [], service}: UnitLines,
): string =>
	fileText([
		'[Unit]',
		`Description=${description}`,
		'Wants=network-online.target',
		'After=network-online.target',
		...unit,
		'',
		'[Service]',
		`ExecStart=${command}`,
		...service,
		'',
		'[Install]',
		'WantedBy=multi-user.target',
	]);

/** Joins the sentences that apply. */
export const sentences = (...texts: readonly (string | false | null)[]): string =>
	compact(texts).join(' ');

/** Formats the name of one or several things with its verb, as in `pve1 and pve2 are`. */
export const isOrAre = (subject: string, things: readonly unknown[]): string =>
	`${subject} ${oneOrMany(things, 'is', 'are')}`;

export const enabledAndRestarted = (units: string): readonly string[] => [
	`systemctl enable ${units}`,
	`systemctl restart ${units}`,
];
