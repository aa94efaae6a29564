/** What has to be bought or rented for the design. Machines that are guests, and their virtual cables, are left out. */
import {formatLengthKm} from '../../core/quantity-text.ts';
import {LIGHT_MS_PER_KM} from '../../model/network/delays/table.ts';
import {range, sum} from 'es-toolkit/math';
import {counted} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {type Price, sumsOf, sumUnpriced} from '../../core/money.ts';
import {nameInId} from '../../model/network/failure-ids.ts';
import type {Cable, Device, Network, Server, Switch} from '../../model/network/network.types.ts';
import {arrayOf, arraysOf} from '../../model/network/queries/arrays.ts';
import {isNic} from '../../model/network/queries/nics.ts';
import {feedsOf} from '../../model/network/queries/power.ts';
import type {StorageArray} from '../../model/network/workload.types.ts';
import {deviceOf, namesBelow, portOf} from '../../model/network/queries/lookup.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {formatStorageSize} from '../sizes.ts';
import {rateOf, speedText} from '../picture/links.ts';
import {chassisOf, fabricOf} from '../picture/storage.ts';
import {givenCapacityBytes, givenResources} from '../../model/network/compile/answered.ts';
import {failoverIpsOf, needsPublicSubnet} from '../../model/workload/public-addresses.ts';

/** Equal pieces at one price. */
export type HardwareItem = NonNullable<Result['hardware']>[number];

/**
 * The names of the items that are told apart by their kind. A stored result has only an item's name, so a name that changes has to stay listed.
 * A quote is the price of the whole design, and replaces the prices of the parts in every total.
 */
const ITEMS = {
	node: ['Cluster node'],
	server: ['Server'],
	switch: [
		'Switch',
		'Unmanaged switch',
		'Stacked switch',
		'Switch with MLAG',
		'Provider’s switched network',
		'Provider’s switched network with a public subnet',
	],
	cable: ['Cable', 'Cable between sites'],
	other: ['Site', 'Provider’s network', 'Other part'],
	extra: ['Further part'],
	quote: ['Whole quote'],
} as const;

type ItemName =
	| (typeof ITEMS)[keyof typeof ITEMS][number]
	| 'QDevice host'
	| 'Firewall'
	| 'Gateway'
	| 'Storage array'
	| 'Storage server'
	| 'Uplink to a provider'
	| 'UPS'
	| 'Power feed';

export const isItem = (kind: keyof typeof ITEMS, item: string): boolean =>
	ITEMS[kind].some(name => name === item);

type Piece = {
	/** Where the design may have its price, such as `servers.node1`. An array that is written as servers has several places. */
	readonly places: readonly string[];
	readonly name: string;
	readonly item: ItemName;
	readonly title?: string;
	readonly specification?: string;
	readonly ports?: string;
	/** The speed of its fastest port. */
	readonly speedBps?: number;
	readonly monthlyEur?: number | null;
};

export function hardwareOf(network: Network): readonly HardwareItem[] {
	const pieces = piecesOf(network).map(piece => {
		const {item, specification = '', ports = '', monthlyEur = null} = piece;
		const {price, unpriced} = priceOfPiece(network, piece);
		const outdated = Object.keys(unpriced).length > 0 && {unpriced};
		return {piece, shared: {item, specification, ports, price, monthlyEur, ...outdated}};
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
	return [...groupBy(items, ({item}) => item).values()].flat();
}

/** Groups the pieces that one would order as one item, whatever their prices are. Switches count as equal however many of their ports are in use. */
export function equalPieces(network: Network): readonly (readonly [Piece, ...Piece[]])[] {
	const likeness = ({item, specification, speedBps, name}: Piece): string =>
		[item, specification, speedBps, isUnlike(item) ? name : ''].join('|');
	return [...groupBy(piecesOf(network), likeness).values()];
}

export function priceOfPiece(network: Network, {places}: Piece) {
	const prices = pricesAt(network, places);
	const [price = null] = sumsOf(prices);
	return {price, unpriced: sumUnpriced(prices.map(({unpriced = {}}) => unpriced))};
}

/** The design says too little about these items to tell whether two are equal. */
const isUnlike = (item: ItemName): boolean => isItem('server', item) || isItem('other', item);

const pricesAt = ({prices = {}}: Network, places: readonly string[]): readonly Price[] =>
	places.flatMap(place => prices[place] ?? []);

function piecesOf(network: Network): readonly Piece[] {
	const guests = new Set(network.workload.services.map(({machine}) => machine));
	const cables = network.cables.filter(({a, b}) => !guests.has(a.device) && !guests.has(b.device));
	const ends = groupBy(
		// A hoster's VLAN on the public NIC is no further port.
		cables.flatMap(cable =>
			[cable.a, cable.b].flatMap(end =>
				portOf(network, end).over?.kind === 'vlan' ? [] : {device: end.device, cable},
			),
		),
		({device}) => device,
	);
	const portsOf = (devices: readonly Device['id'][]): string =>
		[
			speedsText(
				network,
				devices.flatMap(id => ends.get(id) ?? []).map(({cable}) => cable),
			),
			sparePortsText(network, devices),
		]
			.filter(Boolean)
			.join(', ');
	const devicesOf = (kind: 'server' | 'switch'): readonly Piece[] =>
		network.devices.flatMap(device =>
			device.kind === 'router' ||
			device.kind !== kind ||
			guests.has(device.id) ||
			arrayOf(network, device.id)
				? []
				: {
						...devicePiece(network, device),
						ports: portsOf([device.id]),
						speedBps: Math.max(
							0,
							...(ends.get(device.id) ?? []).map(({cable}) => rateOf(cable) ?? 0),
						),
					},
		);
	const pieces = [
		...devicesOf('server'),
		...arraysOf(network).map(array => ({
			...arrayPiece(network, array),
			ports: portsOf(array.controllers),
		})),
		...devicesOf('switch'),
		...failoverIpPieces(network),
		...powerPieces(network),
		...cables.toSorted(slowestFirst).map(cable => cablePiece(network, cable)),
		...extraPieces(network),
	];
	return [...pieces, ...otherPricedPieces(network, new Set(pieces.flatMap(({places}) => places)))];
}

function devicePiece(network: Network, device: Server | Switch): Piece {
	const {id: name, title} = device;
	if (device.kind === 'switch') {
		return {
			places: [`switches.${name}`, `providers.${name}`],
			name,
			title,
			item: switchName(network, device),
			specification: suppliesText(network, name).join(''),
		};
	}
	return {
		places: [`servers.${name}`],
		name,
		title,
		item: serverName(network, device),
		specification: [...resourceTexts(network, device), ...suppliesText(network, name)].join(', '),
		monthlyEur: device.monthlyPriceEur,
	};
}

function arrayPiece(network: Network, array: StorageArray): Piece {
	const {name, title, controllers, isDeclared} = array;
	const capacityBytes = givenCapacityBytes(network, array);
	const isBox = isDeclared || controllers.length > 1;
	const chassis = chassisOf(network, array);
	const places = [
		...(isDeclared ? [`arrays.${name}`] : []),
		...controllers.map(id => `servers.${id}`),
		...(chassis === undefined ? [] : [riskPlace(chassis.id)]),
	];
	// A price in another currency than the first gets its own line.
	const currency = pricesAt(network, places)[0]?.currency;
	const rents = network.devices.flatMap(device =>
		device.kind === 'server' && controllers.includes(device.id)
			? (device.monthlyPriceEur ?? [])
			: [],
	);
	return {
		places: places.filter(place => network.prices?.[place]?.currency === currency),
		name,
		title,
		item: isBox ? 'Storage array' : 'Storage server',
		specification: [
			...(isBox ? [counted(controllers.length, 'controller')] : []),
			...(capacityBytes === null ? [] : [formatStorageSize(capacityBytes)]),
			...controllers.slice(0, 1).flatMap(id => suppliesText(network, id)),
		].join(', '),
		monthlyEur: rents.length === 0 ? null : sum(rents),
	};
}

const riskPlace = (domain: string): string => `sharedRisks.${nameInId({id: domain})}`;

function cablePiece(network: Network, cable: Cable): Piece {
	const {lineRentsEur = {}} = network;
	const monthlyEur = Object.hasOwn(lineRentsEur, cable.id)
		? (lineRentsEur[cable.id] ?? null)
		: null;
	const common = {name: cable.id, specification: portText(network, cable), monthlyEur};
	if (cable.kind === 'uplink') {
		return {...common, places: [`uplinks.${cable.id}`], item: 'Uplink to a provider'};
	}
	const sites = new Set(
		[cable.a, cable.b].flatMap(({device}) => deviceOf(network, device).site ?? []),
	);
	const isBetweenSites = sites.size > 1;
	return {
		...common,
		specification: [common.specification, ...lengthTexts(network, cable, isBetweenSites)].join(
			', ',
		),
		places: [`cables.${cable.id}`],
		item: isBetweenSites ? 'Cable between sites' : 'Cable',
	};
}

/** The length decides the fibre and the optics, so a line between sites cannot be ordered without it. */
function lengthTexts({delays}: Network, {id}: Cable, isBetweenSites: boolean): readonly string[] {
	const lengthMs = delays.cables[id]?.lengthMs ?? null;
	if (lengthMs === null) {
		return isBetweenSites ? ['length not given'] : [];
	}
	return [formatLengthKm(lengthMs / LIGHT_MS_PER_KM)];
}

const extraPieces = ({extras = []}: Network): readonly Piece[] =>
	extras.flatMap(({name, title, count}) =>
		range(1, count + 1).map(number => ({
			places: [`extras.${name}`],
			name: count === 1 ? name : `${name}${number}`,
			item: 'Further part',
			specification: title,
		})),
	);

/** The provider's price stands for its failover IPs. */
const failoverIpPieces = (network: Network): readonly Piece[] =>
	[...groupBy(failoverIpsOf(network), ({provider}) => provider)].map(([name, {length}]) => ({
		places: [`providers.${name}`],
		name,
		item: 'Provider’s network',
		specification: counted(length, 'failover IP'),
	}));

/** Lists the UPSs. Mains power is not a purchase, unless the design gives it a price. */
function powerPieces({power}: Network): readonly Piece[] {
	return power
		.filter(({kind}) => kind === 'ups')
		.map(({id, title}) => ({places: [`power.${id}`], name: id, title, item: 'UPS'}));
}

const OTHER_ITEMS: Readonly<Record<string, ItemName>> = {
	quote: 'Whole quote',
	sites: 'Site',
	power: 'Power feed',
	providers: 'Provider’s network',
};

/** Lists the remaining parts that have a price, so that the total includes every price in the design. A guest's virtual cable is no purchase. */
function otherPricedPieces({prices = {}}: Network, listed: ReadonlySet<string>): readonly Piece[] {
	return Object.keys(prices)
		.filter(
			place => !listed.has(place) && (prices[place]?.amount !== 0 || !place.startsWith('cables.')),
		)
		.map(place => {
			const [section = '', name = ''] = place.split('.');
			return {places: [place], name, item: OTHER_ITEMS[section] ?? 'Other part'};
		});
}

function serverName({cluster}: Network, {id, forwards, isFirewall}: Server): ItemName {
	if (cluster?.members.some(({device}) => device === id) === true) {
		return 'Cluster node';
	}
	if (cluster?.qdevice?.device === id) {
		return 'QDevice host';
	}
	if (isFirewall) {
		return 'Firewall';
	}
	return forwards ? 'Gateway' : 'Server';
}

function switchName(network: Network, device: Switch): ItemName {
	const {id, scope, union, managed} = device;
	if (needsPublicSubnet(network, device)) {
		return 'Provider’s switched network with a public subnet';
	}
	// A private network at a hoster is rented too, and uplinks lead into it.
	if (
		scope !== 'private' ||
		network.cables.some(({kind, b}) => kind === 'uplink' && b.device === id)
	) {
		return 'Provider’s switched network';
	}
	if (union !== null) {
		return union.kind === 'mlag' ? 'Switch with MLAG' : 'Stacked switch';
	}
	return managed ? 'Switch' : 'Unmanaged switch';
}

const suppliesText = (network: Network, id: Device['id']): readonly string[] =>
	feedsOf(network, id).length > 1 ? [`${feedsOf(network, id).length} power supplies`] : [];

/** Leaves out the cores and disks that `init` made up. Its memory is marked instead, because the failover depends on it. */
function resourceTexts(network: Network, server: Server): readonly string[] {
	const {cpuCores, memoryBytes: givenBytes, diskBytes} = givenResources(network, server);
	const memoryBytes = server.resources?.memoryBytes ?? null;
	return [
		...(cpuCores === null ? [] : [counted(cpuCores, 'core')]),
		...(memoryBytes === null
			? []
			: [`${formatStorageSize(memoryBytes)} RAM${givenBytes === null ? ' assumed' : ''}`]),
		...(diskBytes === null ? [] : [`${formatStorageSize(diskBytes)} disk`]),
	];
}

const slowestFirst = (a: Cable, b: Cable): number =>
	(rateOf(a) ?? Number.MAX_VALUE) - (rateOf(b) ?? Number.MAX_VALUE);

/** Describes a cable's port, such as `25G` or `32G FC`. */
function portText(network: Network, cable: Cable): string {
	const [rateBps, fabric] = [rateOf(cable), fabricOf(network, cable)];
	// The default rate is Ethernet's, which no other fabric is sold at.
	if (fabric !== null && network.guesses['cable-rate'].includes(cable.id)) {
		return fabric;
	}
	return (
		(rateBps === null ? 'any speed' : speedText(rateBps)) + (fabric === null ? '' : ` ${fabric}`)
	);
}

/** Counts ports by speed, such as `2 × 1G, 2 × 25G`. */
function speedsText(network: Network, cables: readonly Cable[]): string {
	return [...groupBy(cables.toSorted(slowestFirst), cable => portText(network, cable))]
		.map(([port, {length}]) => `${length} × ${port}`)
		.join(', ');
}

/** Counts the NICs that have no cable, address or other use, such as `2 spare`. A step may take them, so they have to be ordered too. */
function sparePortsText(network: Network, devices: readonly Device['id'][]): string {
	const {length} = devices
		.map(id => deviceOf(network, id))
		.filter(({kind}) => kind === 'server')
		.flatMap(({ports}) => {
			const used = ports.flatMap(({over}) => namesBelow(over));
			return ports.filter(
				port =>
					isNic(port) &&
					port.cable === null &&
					port.addresses.length === 0 &&
					!used.includes(port.name),
			);
		});
	return length === 0 ? '' : `${length} spare`;
}
