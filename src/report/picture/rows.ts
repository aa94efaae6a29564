/**
 * The row and the horizontal place of each box. From the top: providers, gateways, core switches, access switches, servers, and
 * the switches below them. Sites stand side by side and share their rows; what is too wide wraps.
 */
import {groupBy} from '../../core/group-by.ts';
import type {Network, Site} from '../../model/network/network.types.ts';
import type {Diagram, PictureOptions} from './picture.types.ts';
import {witnessSites} from './sides.ts';
import {
	GROUP_PADDING,
	lineWidth,
	NAME_CHARACTER_WIDTH,
	SMALL_CHARACTER_WIDTH,
	TIERS,
	type Unit,
	unitsOf,
} from './units.ts';

const SITE_PADDING = 14;
/** The gap between two sites. With the padding, it has room for a cable and its label. */
const SITE_GAP = 28;
/** Between two cables that pass beside the servers. */
export const GUTTER_SPACING = 16;

export type Slot = {
	readonly x: number;
	readonly width: number;
	readonly row: number;
	/** A switch as wide as its row of servers, with a port straight above or below each of theirs. */
	readonly isBar?: boolean;
	readonly isBelowServers?: boolean;
};

export type Rows = {
	readonly count: number;
	/** The slots of boxes and groups, by id. */
	readonly slots: ReadonlyMap<string, Slot>;
	readonly sites: readonly (Site & Slot & {readonly lastRow: number})[];
};

type Column = {
	readonly site: Site | undefined;
	readonly units: readonly Unit[];
	/** Left of the servers, for the cables between the switches above and below them. */
	readonly gutter: number;
	width: number;
};

export function layOutRows(network: Network, diagram: Diagram, options: PictureOptions): Rows {
	const slots = new Map<string, Slot>();
	const sites: Rows['sites'][number][] = [];
	let count = 0;
	const units = unitsOf(network, diagram, options);
	for (const band of bandsOf(network, {units, diagram}, options.width)) {
		let left = Math.round(-bandWidth(band) / 2);
		const placed = band.map(column => {
			const x = left;
			left += outerWidth(column) + SITE_GAP;
			return {column, x, width: outerWidth(column)};
		});
		const firstRow = count;
		for (const tier of Object.values(TIERS)) {
			const top = count;
			for (const {column, x, width} of placed) {
				const inner = {x: x + (width - column.width) / 2, width: column.width};
				for (const [index, line] of linesOf(column, tier).entries()) {
					const [first] = line;
					const slot = {...inner, row: top + index, isBelowServers: tier === TIERS.lower};
					if (first !== undefined && diagram.lower !== null && isBar(line, column)) {
						slots.set(first.boxes[0].id, {...slot, isBar: true});
					} else {
						const gutter = tier === TIERS.server ? column.gutter : 0;
						placeLine(line, {...slot, x: slot.x + gutter, width: slot.width - gutter}, slots);
					}
					count = Math.max(count, top + index + 1);
				}
			}
		}
		sites.push(
			...placed.flatMap(({column: {site}, x, width}) =>
				site === undefined ? [] : [{...site, x, width, row: firstRow, lastRow: count - 1}],
			),
		);
	}
	return {count, slots, sites};
}

const isBar = ([first, second]: readonly Unit[], {units}: Column): boolean =>
	second === undefined &&
	first?.boxes.length === 1 &&
	(first.tier === TIERS.access || first.tier === TIERS.lower) &&
	units.some(({tier}) => tier === TIERS.server);

/** A band has the sites that stand side by side, a column each. What connects them and has no site stands above them all, and so does a witness. */
function bandsOf(
	network: Network,
	{units, diagram}: {readonly units: readonly Unit[]; readonly diagram: Diagram},
	widthMax: number,
): readonly (readonly Column[])[] {
	const columnOf = (columnUnits: readonly Unit[]): Column[] => {
		const column = {
			site: columnUnits[0]?.site,
			units: columnUnits,
			gutter: gutterOf(columnUnits, diagram),
			width: Infinity,
		};
		const width =
			diagram.lower === null
				? Math.max(...columnUnits.map(unit => unit.width))
				: neededWidth(column);
		return columnUnits.length === 0 ? [] : [{...column, width}];
	};
	const isShared = ({site, tier}: Unit): boolean =>
		site === undefined &&
		network.sites.length > 0 &&
		tier < TIERS.server &&
		!hasServersWithoutSite(units, tier);
	const columns = [...network.sites, undefined].flatMap(site =>
		columnOf(units.filter(unit => unit.site === site && !isShared(unit))),
	);
	const isWitness = ({site}: Column): boolean => witnessSites(network).has(site?.id ?? '');
	const fits = (band: readonly Column[]): boolean => bandWidth(band) <= widthMax;
	const bands = [
		columnOf(units.filter(isShared)),
		...wrap(columns.filter(isWitness), fits),
		...wrap(
			columns.filter(column => !isWitness(column)),
			fits,
		),
	];
	for (const band of bands) {
		widen(band, widthMax);
	}
	for (const equal of groupBy(columns, shapeOf).values()) {
		const width = Math.min(...equal.map(column => column.width));
		for (const column of equal) {
			column.width = width;
		}
	}
	return bands;
}

/** Access switches without a site stay with the servers that have none, where most servers have none. */
function hasServersWithoutSite(units: readonly Unit[], tier: number): boolean {
	const servers = units.filter(unit => unit.tier === TIERS.server);
	return (
		tier === TIERS.access &&
		2 * servers.filter(({site}) => site === undefined).length > servers.length
	);
}

/** The same for sites that have to look identical. */
const shapeOf = ({site, units, gutter}: Column): string =>
	JSON.stringify([site === undefined, gutter, units.map(({tier, width}) => [tier, width])]);

function gutterOf(units: readonly Unit[], {links}: Diagram): number {
	const idsIn = (tier: number) =>
		new Set(units.filter(unit => unit.tier === tier).flatMap(({boxes}) => boxes.map(({id}) => id)));
	const [upper, lower] = [idsIn(TIERS.access), idsIn(TIERS.lower)];
	const passing = links.filter(
		({from, to}) => (upper.has(from) && lower.has(to)) || (upper.has(to) && lower.has(from)),
	);
	const labelWidth = Math.max(0, ...passing.map(({label}) => label.length * SMALL_CHARACTER_WIDTH));
	return passing.length === 0
		? 0
		: Math.ceil((passing.length + 0.5) * GUTTER_SPACING + Math.max(0, labelWidth - 16));
}

function neededWidth(column: Column): number {
	return Math.max(
		...Object.values(TIERS).flatMap(tier =>
			linesOf(column, tier).map(
				line => lineWidth(line) + (tier === TIERS.server ? column.gutter : 0),
			),
		),
	);
}

/** Gives spare width to the tallest columns for as long as that saves rows, and what is left to the sites' names. */
function widen(band: readonly Column[], widthMax: number): void {
	const lineCount = (column: Column): number =>
		Object.values(TIERS).flatMap(tier => linesOf(column, tier)).length;
	const wraps = (column: Column): number =>
		lineCount(column) - lineCount({...column, width: Infinity});
	while (bandWidth(band) < widthMax) {
		const most = Math.max(0, ...band.map(wraps));
		if (most === 0) {
			break;
		}
		for (const column of band.filter(candidate => wraps(candidate) === most)) {
			column.width += 4;
		}
	}
	for (const column of band) {
		column.width = neededWidth(column);
	}
	const spare = Math.max(0, widthMax - bandWidth(band)) / band.length;
	const wanted = band.map(
		column =>
			Math.max(
				...band
					.filter(other => shapeOf(other) === shapeOf(column))
					.map(({site}) => site?.title.length ?? 0),
			) * NAME_CHARACTER_WIDTH,
	);
	for (const [index, column] of band.entries()) {
		column.width += Math.floor(Math.max(0, Math.min(spare, (wanted[index] ?? 0) - column.width)));
	}
}

function linesOf({units, width}: Column, tier: number): readonly (readonly Unit[])[] {
	return wrap(
		units.filter(unit => unit.tier === tier),
		line => lineWidth(line) <= width,
	);
}

function wrap<Item>(items: readonly Item[], fits: (line: readonly Item[]) => boolean): Item[][] {
	const lines: Item[][] = [];
	for (const item of items) {
		const last = lines.at(-1);
		if (last !== undefined && fits([...last, item])) {
			last.push(item);
		} else {
			lines.push([item]);
		}
	}
	return lines;
}

function placeLine(line: readonly Unit[], within: Slot, slots: Map<string, Slot>): void {
	let left = Math.round(within.x + (within.width - lineWidth(line)) / 2);
	for (const {group, boxes, width, gap} of line) {
		let x = left;
		if (group !== undefined) {
			slots.set(group.id, {...within, x, width});
			x += GROUP_PADDING;
		}
		for (const box of boxes) {
			slots.set(box.id, {...within, x, width: box.width});
			x += box.width + gap;
		}
		left += width + gap;
	}
}

const outerWidth = ({site, width}: Column): number =>
	width + (site === undefined ? 0 : 2 * SITE_PADDING);

const bandWidth = (band: readonly Column[]): number =>
	lineWidth(band.map(column => ({width: outerWidth(column), gap: SITE_GAP})));
