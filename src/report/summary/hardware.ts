/** What has to be bought or rented for the design. Machines that are guests, and their virtual cables, are left out. */
import {counted} from '../../checks/_words.ts';
import {groupBy} from '../../core/group-by.ts';
import type {Cable, Device, Network, Server, Switch} from '../../network/network.types.ts';
import {deviceOf} from '../../network/queries/lookup.ts';
import type {Result} from '../../scoring/result.types.ts';
import {rateOf, speedText} from '../picture/links.ts';

/** Equal pieces at one price. */
export type HardwareItem = NonNullable<Result['hardware']>[number];

type Piece = {
	/** Where the design has it, and so its price. */
	readonly section: string;
	readonly name: string;
	readonly item: string;
	readonly title?: string;
	readonly specification?: string;
	readonly ports?: string;
	readonly monthlyEur?: number | null;
};

/** Variants of one item beyond these come last, so that a list that is cut still has switches and cables. */
const VARIANTS_MAX = 4;

export function hardwareOf(network: Network): readonly HardwareItem[] {
	const pieces = piecesOf(network).map(piece => {
		const {item, specification = '', ports = '', monthlyEur = null} = piece;
		const price = network.prices?.[placeOf(piece)] ?? null;
		return {piece, shared: {item, specification, ports, price, monthlyEur}};
	});
	const items = [...groupBy(pieces, ({shared}) => JSON.stringify(shared)).values()].map(same => {
		const [{piece: first, shared}] = same;
		const isTitled =
			first.title !== first.name && same.every(({piece}) => piece.title === first.title);
		return {
			...shared,
			names: same.map(({piece}) => piece.name),
			title: isTitled ? (first.title ?? '') : '',
		};
	});
	const byItem = [...groupBy(items, ({item}) => item).values()];
	return [
		...byItem.flatMap(variants => variants.slice(0, VARIANTS_MAX)),
		...byItem.flatMap(variants => variants.slice(VARIANTS_MAX)),
	];
}

const placeOf = ({section, name}: Piece): string => `${section}.${name}`;

function piecesOf(network: Network): readonly Piece[] {
	const guests = new Set(network.workload.services.map(({machine}) => machine));
	const cables = network.cables.filter(({a, b}) => !guests.has(a.device) && !guests.has(b.device));
	const ends = groupBy(
		cables.flatMap(cable => [cable.a, cable.b].map(({device}) => ({device, cable}))),
		({device}) => device,
	);
	const portsOf = ({id}: Device): string => speedsText(ends.get(id)?.map(({cable}) => cable) ?? []);
	const pieces = [
		...network.devices.flatMap(device =>
			device.kind === 'router' || guests.has(device.id)
				? []
				: {...devicePiece(network, device), ports: portsOf(device)},
		),
		...cables.toSorted(slowestFirst).map(cable => cablePiece(network, cable)),
		...powerPieces(network),
	];
	return [...pieces, ...otherPricedPieces(network, new Set(pieces.map(placeOf)))];
}

function devicePiece(network: Network, device: Server | Switch): Piece {
	const {id: name, title} = device;
	if (device.kind === 'switch') {
		const isRented =
			device.scope !== 'private' || network.prices?.[`providers.${name}`] !== undefined;
		return {section: isRented ? 'providers' : 'switches', name, title, item: switchName(device)};
	}
	return {
		section: 'servers',
		name,
		title,
		item: serverName(network, device),
		specification: resourcesText(device),
		monthlyEur: device.monthlyPriceEur,
	};
}

function cablePiece(network: Network, cable: Cable): Piece {
	const common = {name: cable.id, specification: rateText(rateOf(cable))};
	if (cable.kind === 'uplink') {
		return {...common, section: 'uplinks', item: 'Uplink to a provider'};
	}
	const sites = new Set(
		[cable.a, cable.b].flatMap(({device}) => deviceOf(network, device).site ?? []),
	);
	return {...common, section: 'cables', item: sites.size > 1 ? 'Cable between sites' : 'Cable'};
}

/** A shared risk counts as a UPS where it is called one. */
function powerPieces({failureDomains}: Network): readonly Piece[] {
	return failureDomains
		.filter(
			({id, kind, title}) => kind === 'shared-risk' && /\bups(?![a-z])/i.test(`${id} ${title}`),
		)
		.map(({id, title}) => ({
			section: 'sharedRisks',
			name: id.replace('shared-risk:', ''),
			title,
			item: 'UPS',
		}));
}

const OTHER_ITEMS: Readonly<Record<string, string>> = {
	sites: 'Site',
	providers: 'Provider’s network',
};

/** Every price that the design states is in the sum, whatever it is for. */
function otherPricedPieces({prices = {}}: Network, listed: ReadonlySet<string>): readonly Piece[] {
	return Object.keys(prices)
		.filter(place => !listed.has(place))
		.map(place => {
			const [section = '', name = ''] = place.split('.');
			return {section, name, item: OTHER_ITEMS[section] ?? 'Other part'};
		});
}

function serverName({cluster}: Network, {id, forwards}: Server): string {
	if (cluster?.members.some(({device}) => device === id) === true) {
		return 'Cluster node';
	}
	if (cluster?.qdevice?.device === id) {
		return 'QDevice host';
	}
	return forwards ? 'Gateway' : 'Server';
}

function switchName({scope, union, managed}: Switch): string {
	if (scope !== 'private') {
		return 'Provider’s switched network';
	}
	if (union !== null) {
		return union.kind === 'mlag' ? 'Switch with MLAG' : 'Stacked switch';
	}
	return managed ? 'Switch' : 'Unmanaged switch';
}

function resourcesText({resources}: Server): string {
	const {cpuCores = null, memoryBytes = null, diskBytes = null} = resources ?? {};
	return [
		...(cpuCores === null ? [] : [counted(cpuCores, 'core')]),
		...(memoryBytes === null ? [] : [`${sizeText(memoryBytes)} RAM`]),
		...(diskBytes === null ? [] : [`${sizeText(diskBytes)} disk`]),
	].join(', ');
}

/** In binary units where the design wrote it so. */
function sizeText(bytes: number): string {
	const isBinary = bytes % 2 ** 20 === 0 && bytes % 1e6 !== 0;
	const base = isBinary ? 1024 : 1000;
	const power =
		[4, 3].find(exponent => bytes >= base ** exponent && (100 * bytes) % base ** exponent === 0) ??
		2;
	return `${Number((bytes / base ** power).toFixed(2))} ${'MGT'.charAt(power - 2)}${isBinary ? 'i' : ''}B`;
}

const slowestFirst = (a: Cable, b: Cable): number =>
	(rateOf(a) ?? Number.MAX_VALUE) - (rateOf(b) ?? Number.MAX_VALUE);

const rateText = (rateBps: number | null): string =>
	rateBps === null ? 'any speed' : speedText(rateBps);

/** `2 × 1G, 2 × 25G`. */
function speedsText(cables: readonly Cable[]): string {
	return [...groupBy(cables.toSorted(slowestFirst), rateOf)]
		.map(([rateBps, {length}]) => `${length} × ${rateText(rateBps)}`)
		.join(', ');
}
