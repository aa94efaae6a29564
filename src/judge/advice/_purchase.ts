/** What a repair has to buy, and how much that weighs against other repairs. */
import {oneOrMany} from '../../core/text.ts';

/** The tiers of cost and effort, the cheapest first. Advice takes the lowest tier that removes the cause. */
export const COST_TIERS = {
	/** A setting, or another use of parts that are there. */
	free: 0,
	cables: 1,
	smallParts: 2,
	purchase: 3,
	/** What the owner's hardware may lack, such as QoS or MLAG. */
	feature: 4,
	/** A server, a line, a site, faster ports everywhere, or another kind of storage. */
	redesign: 5,
	/** Its drawback is so serious that any purchase is preferred. */
	lastResort: 6,
} as const;

export type CostTier = (typeof COST_TIERS)[keyof typeof COST_TIERS];

/** The items that a repair can buy. The weights are not prices: they only rank repairs, and a setting weighs 1. */
const PURCHASE_ITEMS = {
	sites: {one: 'additional site', weight: 6, tier: COST_TIERS.redesign},
	servers: {one: 'server', weight: 12, tier: COST_TIERS.redesign},
	// The rent of the server that it replaces ends, so it weighs nothing.
	replacements: {
		one: 'rented server in place of a present one',
		many: 'rented servers in place of present ones',
		weight: 0,
		tier: COST_TIERS.cables,
	},
	smallMachines: {
		one: 'small server',

		weight: 2,
		tier: COST_TIERS.smallParts,
	},
	switches: {one: 'switch', many: 'switches', weight: 3, tier: COST_TIERS.purchase},
	// This tier is low because the repair raises it with `costTierMin`: only the repair knows whether the present switches are likely to do.
	mlagSwitches: {
		one: 'MLAG switch (if yours lacks MLAG)',
		many: 'MLAG switches (if yours lack MLAG)',
		weight: 3,
		tier: COST_TIERS.cables,
	},
	// The next two replace present switches, which may turn out to be good enough. So they weigh nothing, and only the cost tier counts them.
	mlagPeers: {
		one: 'more switch (if yours lacks MLAG)',
		many: 'more switches (if yours lack MLAG)',
		weight: 0,
		tier: COST_TIERS.purchase,
	},
	fasterSwitches: {
		one: 'faster switch (if yours lacks such ports)',
		many: 'faster switches (if yours lack such ports)',
		weight: 0,
		tier: COST_TIERS.purchase,
	},
	smallSwitches: {
		one: 'small switch',
		many: 'small switches',
		weight: 0.5,
		tier: COST_TIERS.smallParts,
	},
	firewalls: {one: 'firewall', weight: 4, tier: COST_TIERS.purchase},
	arrays: {
		one: 'array with two controllers',
		many: 'arrays with two controllers',
		weight: 20,
		tier: COST_TIERS.redesign,
	},
	// Few boxes with one controller take a second.
	controllers: {
		one: 'array with two controllers (if yours takes no second one)',
		many: 'arrays with two controllers (if yours take no second one)',
		weight: 8,
		tier: COST_TIERS.purchase,
	},
	uplinks: {
		one: 'line to a provider',
		many: 'lines to providers',
		weight: 4,
		tier: COST_TIERS.redesign,
	},
	upgrades: {
		one: 'faster port at the provider',
		many: 'faster ports at the provider',
		weight: 4,
		tier: COST_TIERS.redesign,
	},
	networks: {
		one: 'provider network',

		weight: 4,
		tier: COST_TIERS.purchase,
	},
	subnets: {one: 'public subnet', weight: 0.15, tier: COST_TIERS.purchase},
	addresses: {one: 'failover IP', weight: 0.2, tier: COST_TIERS.purchase},
	lines: {
		one: 'line between sites',
		many: 'lines between sites',
		weight: 4,
		tier: COST_TIERS.redesign,
	},
	slowLines: {one: 'slow line', weight: 2, tier: COST_TIERS.redesign},
	racks: {one: 'rack or room', many: 'racks or rooms', weight: 2, tier: COST_TIERS.purchase},
	routes: {
		one: 'separate cable route',

		weight: 2,
		tier: COST_TIERS.purchase,
	},
	powerFeeds: {
		one: 'UPS or circuit',
		many: 'UPSs or circuits',
		weight: 2,
		tier: COST_TIERS.purchase,
	},
	supplies: {one: 'power supply', many: 'power supplies', weight: 0.3, tier: COST_TIERS.smallParts},
	pdus: {one: 'switched PDU', weight: 2, tier: COST_TIERS.purchase},
	osds: {one: 'disk for an OSD', many: 'disks for OSDs', weight: 0.5, tier: COST_TIERS.purchase},
	pools: {
		one: 'set of disks for a ZFS pool',
		many: 'sets of disks for ZFS pools',
		weight: 0.5,
		tier: COST_TIERS.purchase,
	},
	nics: {one: 'NIC port', weight: 0.2, tier: COST_TIERS.smallParts},
	hbas: {one: 'HBA port', weight: 0.4, tier: COST_TIERS.purchase},
	cables: {one: 'cable', weight: 0.05, tier: COST_TIERS.cables},
	memoryGiB: {
		one: 'GiB of memory',
		many: 'GiB of memory in total',
		weight: 1 / 128,
		tier: COST_TIERS.purchase,
	},
	diskGiB: {
		// Disks are counted in GiB, and listed in the unit in which they are sold.
		one: 'of disk space',
		many: 'of disk space in total',
		weight: 1 / 2000,
		tier: COST_TIERS.purchase,
	},
} as const;

type PurchaseItem = keyof typeof PURCHASE_ITEMS;

export type Purchase = Readonly<Partial<Record<PurchaseItem, number>>>;

/** Equal pieces to buy. Each cable is listed alone, with its ends. */
export type PartToBuy = {
	readonly kind: PurchaseItem;
	readonly count: number;
	/** The speed of a cable or port, or of a switch's ports for servers. It is left out if the design states none. */
	readonly rateBps?: number;
	readonly ends?: readonly string[];
	/** The length of a cable, if the design states it. */
	readonly lengthKm?: number;
	/** The rent of a server. */
	readonly monthlyEur?: number;
};

const ITEM_KINDS = Object.keys(PURCHASE_ITEMS) as readonly PurchaseItem[];

export function sumPurchases(purchases: readonly (Purchase | undefined)[]): Purchase {
	return Object.fromEntries(
		ITEM_KINDS.map(
			name =>
				[name, purchases.reduce((sum, purchase) => sum + (purchase?.[name] ?? 0), 0)] as const,
		).filter(([, count]) => count > 0),
	);
}

export const countParts = (parts: readonly PartToBuy[]): Purchase =>
	sumPurchases(parts.map(({kind, count}) => ({[kind]: count})));

/** Lists a purchase as parts, in the order of the shopping list. */
export const listAsParts = (purchase: Purchase = {}): readonly PartToBuy[] =>
	ITEM_KINDS.map(kind => ({kind, count: purchase[kind] ?? 0})).filter(({count}) => count > 0);

export const inListOrder = (a: PartToBuy, b: PartToBuy): number =>
	ITEM_KINDS.indexOf(a.kind) - ITEM_KINDS.indexOf(b.kind);

type Ranked = {readonly purchase: Purchase; readonly costTierMin?: CostTier};

/** Returns the highest cost tier among the things that a repair buys, or its `costTierMin` if that is higher. */
export function costTierOf({purchase, costTierMin = COST_TIERS.free}: Ranked): number {
	const bought = ITEM_KINDS.filter(name => (purchase[name] ?? 0) > 0).map(
		name => PURCHASE_ITEMS[name].tier,
	);
	return Math.max(costTierMin, ...bought);
}

/** Returns 1 for the change itself, plus the weights of what it buys. */
export function purchaseWeightOf(purchase: Purchase = {}): number {
	return ITEM_KINDS.reduce(
		(sum, name) => sum + PURCHASE_ITEMS[name].weight * (purchase[name] ?? 0),
		1,
	);
}

/** Whether `larger` has at least as many of each item as `smaller`. */
export function buysAll(larger: Purchase, smaller: Purchase): boolean {
	return ITEM_KINDS.every(name => (larger[name] ?? 0) >= (smaller[name] ?? 0));
}

export const formatTerabytes = (bytes: number): string =>
	`${Math.max(0.01, Number((bytes / 1e12).toFixed(2)))} TB`;

/** Lists a purchase in words, such as `1 switch` and `3 cables`. */
export function shoppingList(purchase: Purchase): readonly string[] {
	return listAsParts(purchase).map(({kind, count}) => {
		const {one, many = `${one}s`}: {readonly one: string; readonly many?: string} =
			PURCHASE_ITEMS[kind];
		return `${kind === 'diskGiB' ? formatTerabytes(count * 2 ** 30) : count} ${oneOrMany(count, one, many)}`;
	});
}

/** No list of hardware has a line for these: they are places or services, or are bought only if the present part will not do. */
const BEYOND_HARDWARE: readonly PurchaseItem[] = [
	'sites',
	'racks',
	'routes',
	'subnets',
	'addresses',
	'mlagSwitches',
	'mlagPeers',
	'fasterSwitches',
	'controllers',
];

/** Lists in words that part of a purchase which no total includes or misses. */
export const listBeyondHardware = (purchase: Purchase): readonly string[] =>
	shoppingList(Object.fromEntries(BEYOND_HARDWARE.map(kind => [kind, purchase[kind] ?? 0])));
