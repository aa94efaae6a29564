/**
 * What an edit does to a design's prices. A new or replaced part takes the price of an equal one, or has none. A part that grows keeps its price,
 * and `addedSincePriced` says what that lacks. The same holds for a quote. `0 EUR` means that a part is owned already, so no new part has it.
 */
import {isSameJson} from '../../core/merge-patch.ts';
import {uniqBy} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {
	amountIn,
	parsePrice,
	sumUnpriced,
	toAddedSincePriced,
	type Unpriced,
	unpricedOf,
} from '../../core/money.ts';
import {parseMemoryBytes, parseRateBps, parseSizeBytes} from '../../core/units.ts';
import type {ArraySpec, CableSpec, DesignSpec, ServerSpec} from '../design/design.types.ts';
import {suppliesOf} from './power.ts';
import {joinsSites} from './routes.ts';
import {deviceOfEnd, drop, linesAt, virtualServers, writtenCablesAndUplinks} from './spec.ts';
import {GIGABIT, switchRate} from './speeds.ts';

const FLAW_KEYS = ['loss', 'burstLoss', 'corrupt', 'jitter', 'reverse'] as const;

/** The keys of a cable that only another cable changes. */
export const QUALITY_KEYS = ['rate', 'medium', ...FLAW_KEYS] as const;

/** The sections that hold hardware, each with the name of one piece. */
const PIECES = {
	servers: 'server',
	switches: 'switch',
	arrays: 'array',
	power: 'power feed',
	cables: 'cable',
	uplinks: 'uplink',
	sharedRisks: null,
	extras: 'further part',
} as const;

type Section = keyof typeof PIECES;

/** The keys that are read, of any kind of part. */
type Entry = Partial<ServerSpec & Pick<ArraySpec, 'capacity' | 'controllers'> & CableSpec> & {
	readonly kind?: string;
	readonly to?: string;
	readonly count?: number;
};

type Part = {readonly section: Section; readonly name: string; readonly entry: Entry};

/** Settles the prices in `after`, which an edit has made of `before`. */
export function settlePrices(before: DesignSpec, after: DesignSpec): void {
	const [oldParts, parts] = [listParts(before), listParts(after)];
	if (![after.quote ?? {}, ...parts.map(({entry}) => entry)].some(hasPrice)) {
		return;
	}
	const oldOf = (part: Part) => oldParts.find(old => isSamePart(old, part));
	const replaced = parts.filter(part => {
		const old = oldOf(part)?.entry ?? part.entry;
		return isReplaced(old, part.entry) || isRentedElsewhere(after, part, old);
	});
	const kept = parts.filter(part => oldOf(part) !== undefined && !replaced.includes(part));
	const faster = countFasterPorts(before, after);
	const growths = kept.map(part => {
		const old = oldOf(part)?.entry ?? {};
		const growth = sumUnpriced([
			difference(sizesOf(before, {...part, entry: old}), sizesOf(after, part)),
			...(part.section === 'cables' ? [] : [part.name]).map(faster),
			...Object.keys(part.entry.controllers ?? {}).map(faster),
		]);
		addUnpriced(part.entry, old, growth);
		return growth;
	});
	const gone = oldParts.filter(old => !parts.some(part => isSamePart(old, part)));
	// Neither a part that is only renamed nor one that has been given its price is priced again.
	const isSettled = (part: Part): boolean =>
		replaced.includes(part)
			? priceOf(part.entry) !== priceOf(oldOf(part)?.entry ?? {})
			: gone.some(old => offerOf(before, old) === offerOf(after, part));
	parts
		.filter(part => !kept.includes(part) && !isSettled(part))
		.forEach(part => takeEqualPrice(after, part, kept));
	const pieces = difference(countPieces(oldParts), countPieces([...parts, ...replaced]));
	addUnpriced(after.quote ?? {}, before.quote ?? {}, sumUnpriced([pieces, ...growths]));
}

/** Leaves out the servers that are guests, and their virtual cables. */
function listParts(spec: DesignSpec): readonly Part[] {
	const virtual = virtualServers(spec);
	return (Object.keys(PIECES) as Section[]).flatMap(section =>
		Object.entries((spec[section] ?? {}) as Record<string, Entry>).flatMap(([name, entry]) =>
			(entry.ends ?? [name]).some(end => virtual.has(deviceOfEnd(end)))
				? []
				: {section, name, entry},
		),
	);
}

const isSamePart = (a: Part, b: Part): boolean => a.name === b.name && a.section === b.section;

const hasPrice = ({price, monthlyPriceEur}: Entry): boolean =>
	(price ?? monthlyPriceEur) !== undefined;

const PRICE_KEYS = ['price', 'monthlyPriceEur', 'addedSincePriced'] as const;

const priceOf = (entry: Entry): string => JSON.stringify(PRICE_KEYS.map(key => entry[key]));

const offerOf = (spec: DesignSpec, part: Part): string =>
	likenessOf(spec, part) + priceOf(part.entry);

/** A cable that is given a flaw is still the same one. */
const isReplaced = (old: Entry, entry: Entry): boolean =>
	(old.kind === 'unmanaged') !== (entry.kind === 'unmanaged') ||
	QUALITY_KEYS.some(
		key =>
			JSON.stringify(old[key]) !== JSON.stringify(entry[key]) &&
			(key in old || key === 'rate' || key === 'medium'),
	);

/** A rented server cannot be carried to another site. */
const isRentedElsewhere = (spec: DesignSpec, {section, name, entry}: Part, old: Entry): boolean =>
	section === 'servers' &&
	old.site !== entry.site &&
	linesAt(spec, name).some(line => line.section === 'uplinks');

/** Equal parts have the same text. */
function likenessOf(spec: DesignSpec, part: Part): string {
	const {section, name, entry} = part;
	return JSON.stringify([
		section,
		['sharedRisks', 'extras'].includes(section) && name,
		section === 'switches' ? switchRate(spec, [name]) : sizesOf(spec, part),
		section === 'servers' ? (entry.role ?? 'member') : entry.kind === 'unmanaged',
		joinsSites(spec, entry.ends ?? []),
		entry.length,
		entry.to,
		QUALITY_KEYS.map(key => entry[key]),
	]);
}

/** A copy of a machine keeps the price of its original. Equal parts whose prices differ give none. */
function takeEqualPrice(spec: DesignSpec, part: Part, kept: readonly Part[]): void {
	const {section, entry} = part;
	const isForSale = (other: Entry): boolean => hasPrice(other) && !isOwned(other);
	const likeness = likenessOf(spec, part);
	const equals = kept
		.filter(other => other.section === section && isForSale(other.entry))
		.filter(other => likenessOf(spec, other) === likeness)
		.map(other => other.entry);
	const isMachine = !['switches', 'cables', 'uplinks'].includes(section);
	if (isForSale(entry) && (isMachine || equals.map(priceOf).includes(priceOf(entry)))) {
		return;
	}
	const [equal = {}, other] = uniqBy(equals, priceOf);
	for (const key of PRICE_KEYS) {
		drop(entry, key);
		Object.assign(
			entry,
			other === undefined && key in equal && {[key]: structuredClone(equal[key])},
		);
	}
}

const isOwned = ({price = '', monthlyPriceEur}: Entry): boolean =>
	parsePrice(price)?.amount === 0 && monthlyPriceEur === undefined;

/** What a machine is ordered with. A size that the design does not state is left out. */
function sizesOf({stack}: DesignSpec, {section, name, entry}: Part): Unpriced {
	const {memory, cpuCores, disk} = {disk: entry.capacity, ...entry.resources};
	const controllers = Object.values(entry.controllers ?? {});
	const ports = [entry, ...controllers].flatMap(({interfaces = {}}) => Object.values(interfaces));
	return {
		'GiB of memory': (parseMemoryBytes(memory ?? '') ?? NaN) / 2 ** 30,
		'GB of disk space': (parseSizeBytes(disk ?? '') ?? NaN) / 1e9,
		'× core': Number(cpuCores),
		'× disk for an OSD': section === 'servers' ? (stack.ceph?.osds?.[name] ?? 0) : 0,
		'× controller': controllers.length,
		'× NIC port': ports.filter(({kind = 'card'}) => kind === 'card').length,
		'× HBA port': ports.filter(({kind}) => kind === 'hba').length,
		'× power supply': Math.max(1, suppliesOf(entry).length),
	};
}

/** Returns for a device one entry for each of its ports whose speed has changed. Every port is assumed to manage 1 Gbit/s. */
function countFasterPorts(before: DesignSpec, after: DesignSpec) {
	const bpsOf = (rate: string | undefined): number =>
		Math.max(...[rate, GIGABIT].map(text => parseRateBps(text ?? '') ?? 0));
	const changed = writtenCablesAndUplinks(after).flatMap(({name, ends}) => {
		const [old, cable] = [before.cables?.[name], after.cables?.[name]];
		const sign = old && cable ? Math.sign(bpsOf(cable.rate) - bpsOf(old.rate)) : 0;
		return sign === 0 ? [] : ends.map(end => ({device: deviceOfEnd(end), sign}));
	});
	return (name: string): Unpriced => ({
		'× faster port': sum(changed.filter(({device}) => device === name).map(({sign}) => sign)),
	});
}

const countPieces = (parts: readonly Part[]): Unpriced =>
	sumUnpriced(
		parts.map(({section, entry}) => {
			const isNode = section === 'servers' && (entry.role ?? 'member') === 'member';
			return PIECES[section] === null
				? {}
				: {[`× ${isNode ? 'node' : PIECES[section]}`]: entry.count ?? 1};
		}),
	);

const difference = (old: Unpriced, now: Unpriced): Unpriced =>
	Object.fromEntries(
		Object.keys({...old, ...now}).map(what => [
			what,
			Math.round((now[what] ?? 0) - (old[what] ?? 0)) || 0,
		]),
	);

/** A price that the same edit has set is for the part as it is now, unless the edit also says what it lacks. */
function addUnpriced(entry: Entry, old: Entry, more: Unpriced): void {
	const isKept = hasPrice(entry) && priceOf(entry) === priceOf(old);
	if (isKept && Object.keys(more).length > 0) {
		const added = toAddedSincePriced(sumUnpriced([unpricedOf(entry), more]));
		drop(entry, 'addedSincePriced');
		Object.assign(
			entry,
			entry.price !== undefined && {price: amountIn(entry.price)},
			added && {addedSincePriced: added},
		);
	} else if (!isKept && isSameJson(entry.addedSincePriced, old.addedSincePriced)) {
		drop(entry, 'addedSincePriced');
	}
}
