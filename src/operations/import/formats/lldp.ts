/**
 * What is plugged in where, as `lldpctl` of lldpd shows it: plain, `-f keyvalue`, `-f json` and `-f json0` (src/client/*_writer.c).
 * Only each neighbour's name, chassis and port are taken.
 */
import type {Excerpt, Format, Neighbour, Option, Sourced} from '../facts.types.ts';
import {blocksOf, factsIn, hasLines, originOf, type SourceLine, writtenLines} from './_lines.ts';
import {firstOf, jsonIn} from './_options.ts';

const KEY_VALUE =
	/^lldp\.([^.]+(?:\.\d+)?)\.((?:chassis|port)\.(?:name|mac|ifname|local|descr))=(.*)$/;

export const lldp: Format = {
	name: 'lldpctl',
	command: /^(lldpctl|lldpcli)\b/,
	isLike: lines =>
		[/^LLDP neighbors:/, KEY_VALUE].some(pattern => hasLines(pattern)(lines)) ||
		(/^\s*\{/.test(lines[0] ?? '') && hasLines(/"lldp"/)(lines.slice(0, 4))),
	keys: null,
	read: excerpt => {
		const lines = writtenLines(excerpt);
		const isJson = lines[0]?.text.startsWith('{') === true;
		const neighbours = isJson
			? fromJson(excerpt)
			: [...fromKeys(lines), ...fromText(lines)].map(neighbourOf);
		return {neighbours: neighbours.filter(({device}) => device !== '')};
	},
};

/** What is said of one neighbour, under the keys of either form. */
type Found = Sourced<{readonly nic: string; readonly options: readonly Option[]}>;

const TEXT_LINE =
	/^(ChassisID|SysName|PortID|PortDescr):\s+(?:(?:mac|ifname|local|ifalias|ip) )?(.+)/;

const fromText = (lines: readonly SourceLine[]): readonly Found[] =>
	blocksOf(lines, /^Interface:\s+([^\s,]+),/).map(({groups: [nic = ''], body, from}) => ({
		nic,
		options: factsIn(body, TEXT_LINE, (key, value) => ({key, value})),
		from,
	}));

/** A key that comes again begins the NIC's next neighbour. */
function fromKeys(lines: readonly SourceLine[]): readonly Found[] {
	const found: (Found & {options: Option[]})[] = [];
	for (const option of factsIn(lines, KEY_VALUE, (nic, key, value) => ({nic, key, value}))) {
		const last = found.at(-1);
		if (last?.nic === option.nic && firstOf(last.options, option.key) === null)
			last.options.push(option);
		else found.push({...option, options: [option]});
	}
	return found;
}

function neighbourOf({nic, options, from}: Found): Sourced<Neighbour> {
	const valueOf = (keys: RegExp): string | null =>
		options.find(({key}) => keys.test(key))?.value ?? null;
	const chassis = valueOf(/ChassisID|chassis\.(mac|ifname|local)/);
	return {
		nic,
		device: valueOf(/SysName|chassis\.name/) ?? chassis ?? '',
		chassis,
		port: valueOf(/^port/i),
		from,
	};
}

type Tree = Readonly<Record<string, unknown>>;

/** `json` names things by their keys and has no list around a single one; `json0` has lists everywhere. */
function fromJson(excerpt: Excerpt): readonly Sourced<Neighbour>[] {
	const text = excerpt.lines.join('\n');
	const [root] = listOf(jsonIn(text.slice(0, text.lastIndexOf('}') + 1)));
	return listOf(root?.['lldp'])
		.flatMap(({interface: nics}) => listOf(nics))
		.flatMap((entry): readonly (readonly [string, unknown])[] =>
			typeof entry['name'] === 'string' ? [[entry['name'], entry]] : Object.entries(entry),
		)
		.flatMap(([nic, entry]) =>
			listOf(entry).map(({chassis, port}) => ({
				nic,
				...chassisOf(chassis),
				port: valueIn(listOf(port)[0]?.['id']),
				from: originOf(excerpt),
			})),
		);
}

const listOf = (node: unknown): readonly Tree[] =>
	(Array.isArray(node) ? (node as readonly unknown[]) : [node]).filter(
		(entry): entry is Tree => typeof entry === 'object' && entry !== null,
	);

function chassisOf(node: unknown): Pick<Neighbour, 'device' | 'chassis'> {
	const [entry = {}] = listOf(node);
	const [name = ''] = Object.keys(entry).filter(key => !['id', 'name', 'descr'].includes(key));
	const chassis = valueIn(entry['id'] ?? listOf(entry[name])[0]?.['id']);
	return {device: valueIn(entry['name']) ?? ('id' in entry ? (chassis ?? '') : name), chassis};
}

const valueIn = (node: unknown): string | null => {
	const value = listOf(node)[0]?.['value'];
	return typeof value === 'string' ? value : null;
};
