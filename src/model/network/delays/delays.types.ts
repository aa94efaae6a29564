/** What a design knows about its round trips beyond the single delay that the engines give each cable. */
import type {CableId, DeviceId, SiteId} from '../../../core/ids.ts';
import type {Medium} from '../../design/presets/media.ts';

/** What something adds to a round trip. `highMs` is `null` where nothing bounds it. */
export type DelayRange = {
	readonly lowMs: number;
	readonly typicalMs: number;
	readonly highMs: number | null;
};

/** `pinged`: measured on hardware. `stated`: written into the design. */
export const DELAY_BASES = ['pinged', 'stated', 'published', 'unknown'] as const;

/** `route`: a distance that a provider covers and that nobody knows. `short-ping`: slow replies that no ping rules out. */
export const DELAY_KINDS = [
	'cable',
	'line',
	'distance',
	'route',
	'tunnel',
	'jitter',
	'ping',
	'short-ping',
] as const;

/** One part of a round trip. */
export type DelayPart = DelayRange & {
	/** Parts with the same id are added up in a budget. */
	readonly id: string;
	readonly kind: (typeof DELAY_KINDS)[number];
	/** Its name within a sentence, such as `the tunnel vpn`. */
	readonly title: string;
	readonly basis: (typeof DELAY_BASES)[number];
};

export type CableDelay = {
	/** Its parts, as the design gives them. No ping or distance changes these. */
	readonly parts: readonly DelayPart[];
	readonly medium: Medium;
	/** The round trip that the design states for it. */
	readonly statedMs: number | null;
	/** Light's round trip over the length that the design states. */
	readonly lengthMs: number | null;
	/** What the engines add to its round trip for a distance that nobody knows. */
	readonly guessedDistanceMs: number;
};

export type PingFigures = {
	readonly replies: number;
	/** How many replies were slow, if the ping says so. */
	readonly slowReplies: number | null;
	readonly lossRatio: number;
	readonly minMs: number;
	/** The median, or else the mean without what rare slow replies add to it. */
	readonly usualMs: number;
	/** The path's p99 is at least this. */
	readonly p99MsMin: number;
	/** The path's p99 is at most this, with 95 % confidence. It is `null` if the replies are too few. */
	readonly p99MsMax: number | null;
	/** The slowest round trip that the ping tells of. */
	readonly slowestMs: number;
};

/** A ping that was measured on hardware. */
export type Ping = PingFigures & {
	/** The two servers or sites, as the design names them. */
	readonly between: readonly [string, string];
	/** The two ends that it stands for: servers, or sites with all their servers. */
	readonly ends: readonly (DeviceId | SiteId)[];
	readonly isOfSites: boolean;
	/** What its path is made of, in each direction. It stands only for paths that are made of the same. */
	readonly makeUps: readonly string[];
	/** The cables that it crossed, and those by which the other servers of its sites reach the same network. */
	readonly cables: readonly CableId[];
};

/** A ping that the design contradicts or doubts. It proves nothing, but its slow replies keep an answer open. */
export type PingSetAside = Ping & {
	/** Its position under `pings`. */
	readonly index: number;
	readonly reason: string;
	readonly remedy: string;
};

/** What pings change in one direction of a cable. */
type Fitted = Readonly<Record<'oneWayDelayMs' | 'jitterMs' | 'lossRatio', number>>;

export type Delays = {
	readonly cables: Readonly<Record<string, CableDelay>>;
	/** The parts of each overlay, as the design gives them. */
	readonly tunnels: Readonly<Record<string, readonly DelayPart[]>>;
	readonly pings: readonly Ping[];
	readonly pingsSetAside: readonly PingSetAside[];
	/** The loss that the design states for each cable to which pings have added theirs. */
	readonly statedLoss?: Readonly<Record<string, Record<'aToB' | 'bToA', number>>>;
	/** If a ping is too short to show spikes: the other pings, and what they alone make of each cable and overlay. */
	readonly withoutShortPings?: {
		readonly pings: readonly Ping[];
		readonly impairments: Readonly<Record<string, Record<'aToB' | 'bToA', Fitted>>>;
		readonly tunnels: Readonly<Record<string, Record<'addedRttMs' | 'relayDelayMs', number>>>;
	};
};
