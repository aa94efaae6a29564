/** What is known of providers' networks. A design overrides every value; values without a source are marked. */

/**
 * Whose packets pass there. `private`: nobody else's; `public`: all the hoster's customers'; `internet`: everybody's, over
 * the networks of many companies, which do not fail together. Routed networks that are not private reach each other.
 */
export const NETWORK_SCOPES = ['private', 'public', 'internet'] as const;

export type NetworkScope = (typeof NETWORK_SCOPES)[number];

export type ProviderPreset = {
	readonly title: string;
	readonly kind: 'routed' | 'switched';
	readonly scope: NetworkScope;
	readonly carriesMulticast: boolean;
	readonly mtuBytes: number;
	/** The delay of one uplink. A round trip between two servers has four such delays. */
	readonly oneWayDelayMs: number;
	readonly rateBps: number;
	/** The most MAC addresses that it accepts from one port of a server, if it has a limit. */
	readonly macsPerPortMax?: number;
	/** Set if the hoster is known to sell public subnets for this network. */
	readonly carriesPublicSubnets?: true;
	/** Set for a private network that only the servers of one hoster can join. */
	readonly isOfOneHoster?: true;
	/** Set if the hoster gives each server a VLAN tag of its own for this network. */
	readonly hasTagPerServer?: true;
	readonly source: string;
	/** The names of the values above that nobody could check; a report says so. */
	readonly unverified: readonly string[];
};

/**
 * How long a failover IP takes to move. Hetzner's manual, Failover, gave 40 to 60 s until 2023, and newer clients of its API quote
 * it with 90 to 110 s. For other hosters this is a guess.
 */
export const FAILOVER_IP_MOVES_MS = 120_000;

/** The same time as a design writes it. */
export const FAILOVER_IP_MOVES_IN = `${FAILOVER_IP_MOVES_MS / 60_000}min`;

/** The figures of a network whose own are not known. */
const USUAL = {mtuBytes: 1500, oneWayDelayMs: 0.25, rateBps: 1e9} as const;

/** A hoster's private network on layer 2. */
const HOSTERS_LAN = {...USUAL, isOfOneHoster: true, kind: 'switched', scope: 'private'} as const;

export const PROVIDER_PRESETS = {
	routed: {
		...USUAL,
		title: 'A hoster’s routed network',
		kind: 'routed',
		scope: 'public',
		carriesMulticast: false,
		source: 'Layer 3: routers forward no multicast by default (RFC 1812, section 5.3.13).',
		unverified: ['oneWayDelayMs', 'rateBps'],
	},
	internet: {
		...USUAL,
		title: 'The internet',
		kind: 'routed',
		scope: 'internet',
		carriesMulticast: false,
		oneWayDelayMs: 5,
		source:
			'Many networks with ways around each other: one that fails takes its own customers with it, not the others.',
		unverified: ['oneWayDelayMs', 'rateBps'],
	},
	switched: {
		...USUAL,
		title: 'A plain layer-2 network',
		kind: 'switched',
		scope: 'private',
		carriesMulticast: true,
		oneWayDelayMs: 0.1,
		source: 'An Ethernet switch floods multicast that it does not snoop (IEEE 802.1D).',
		unverified: ['oneWayDelayMs', 'rateBps'],
	},
	'hoster-private': {
		...HOSTERS_LAN,
		title: 'A hoster’s private network',
		carriesMulticast: false,
		source:
			'Assumed for a hoster without a preset: layer 2 like the others, and like most of them without multicast.',
		unverified: ['carriesMulticast', 'mtuBytes', 'oneWayDelayMs', 'rateBps'],
	},
	'hetzner-vswitch': {
		...HOSTERS_LAN,
		title: 'Hetzner vSwitch',
		carriesMulticast: false,
		mtuBytes: 1400,
		macsPerPortMax: 32,
		carriesPublicSubnets: true,
		source:
			'Hetzner docs, vSwitch: layer 2 over the main uplink, VLAN 4000–4091, at most 100 servers and 32 MACs a port.',
		unverified: ['carriesMulticast', 'mtuBytes', 'oneWayDelayMs'],
	},
	'hetzner-cloud': {
		...USUAL,
		title: 'Hetzner Cloud network',
		isOfOneHoster: true,
		kind: 'routed',
		scope: 'private',
		carriesMulticast: false,
		mtuBytes: 1450,
		oneWayDelayMs: 0.185,
		source:
			'Hetzner docs, Networks: layer 3, MTU 1450; published measurements of about 0.74 ms round trip in one site.',
		unverified: ['rateBps'],
	},
	'online-rpn': {
		...HOSTERS_LAN,
		title: 'Online RPN v2',
		carriesMulticast: true,
		mtuBytes: 9000,
		source: 'Online documentation, RPN v2: layer 2, multicast carried, at most 255 servers.',
		unverified: ['mtuBytes', 'oneWayDelayMs'],
	},
	'scaleway-elastic-metal': {
		...HOSTERS_LAN,
		title: 'Scaleway Private Network',
		hasTagPerServer: true,
		carriesMulticast: false,
		source:
			'Scaleway documentation, Understanding Elastic Metal networking: a VLAN on the only NIC in use, which also carries the public traffic.',
		unverified: ['carriesMulticast', 'mtuBytes', 'oneWayDelayMs', 'rateBps'],
	},
	'ovh-vrack': {
		...HOSTERS_LAN,
		title: 'OVH vRack',
		carriesMulticast: true,
		carriesPublicSubnets: true,
		source: 'OVH documentation, vRack: one layer-2 network of VLANs across data centres.',
		unverified: ['carriesMulticast', 'mtuBytes', 'oneWayDelayMs'],
	},
} as const satisfies Readonly<Record<string, ProviderPreset>>;

export function carriesPublicSubnets(name: keyof typeof PROVIDER_PRESETS): boolean {
	const preset: ProviderPreset = PROVIDER_PRESETS[name];
	return preset.carriesPublicSubnets === true;
}

type Scoped = {
	readonly preset: keyof typeof PROVIDER_PRESETS;
	readonly scope?: NetworkScope | undefined;
};

/** `internet` is a word of the format: a provider of that name is the internet, whose delays are far longer than one hoster's. */
export const providerScope = (name: string, {preset, scope}: Scoped): NetworkScope =>
	scope ?? (name === 'internet' ? 'internet' : PROVIDER_PRESETS[preset].scope);

export const providerKind = ({
	preset,
	kind,
}: Pick<Scoped, 'preset'> & {
	readonly kind?: ProviderPreset['kind'] | undefined;
}): ProviderPreset['kind'] => kind ?? PROVIDER_PRESETS[preset].kind;
