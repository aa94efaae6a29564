/**
 * The purposes of a cluster, each with the failures that it must survive. A design names its purpose, or it is inferred from
 * the workload. `survive` and `accept` override single entries.
 */

/** The classes of failure that requirements are stated for. */
export const FAILURE_CLASSES = [
	'component',
	'shared',
	'site',
	'provider',
	'array',
	'cold-start',
] as const;

/**
 * A class of failure. `component`: one server, NIC, cable, tunnel or daemon. `shared`: a part that several of them depend on,
 * such as a switch or a power strip. `provider`: a hosting company's network. `array`: a dedicated storage system with internal
 * redundancy. `cold-start`: one server does not come back after a power cut.
 */
export type FailureClass = (typeof FAILURE_CLASSES)[number];

/** What a failure may cost, the strictest first. */
export const SURVIVALS = ['restart', 'run', 'frozen', 'accept'] as const;

/**
 * A level of survival. `restart`: guests keep running, or restart automatically in time. `run`: guests on other nodes keep
 * running, and lost ones can be started there. `frozen`: guests on other nodes keep running, but nothing can be started or
 * changed before the repair. `accept`: the owner accepts any harm except damaged data.
 */
export type Survival = (typeof SURVIVALS)[number];

export type Purpose = {
	readonly title: string;
	readonly survive: Readonly<Record<FailureClass, Survival>>;
	/** The longest allowed downtime of a guest that restarts automatically, if that is not `HA_BACK_WITHIN`. */
	readonly backWithin?: string;
};

/**
 * The allowed downtime of an HA guest. Recovery takes about two minutes, including fencing (pve-docs, ha-manager). If the lost
 * node was the HA master, its lock of 120 s must expire first, which makes it 180 to 200 s.
 */
export const HA_BACK_WITHIN = '4min';

type Demands = Purpose['survive'];

const NOTHING: Demands = {
	component: 'accept',
	shared: 'accept',
	site: 'accept',
	provider: 'accept',
	array: 'accept',
	'cold-start': 'accept',
};

const MANUAL_RESTART: Demands = {
	...NOTHING,
	component: 'run',
	shared: 'frozen',
	'cold-start': 'run',
};

const AUTOMATIC_RESTART: Demands = {
	...NOTHING,
	component: 'restart',
	shared: 'restart',
	'cold-start': 'run',
};

/** The network includes each cable and the router, since their loss does no more harm than that of the switch. */
const HOME_ALLOWS =
	'a failure of the network, the power or another shared part may stop everything';

const BY_NAME = {
	// What owners of home clusters write that they live with.
	home: {
		title: `A lost node’s guests may stay down until somebody acts; ${HOME_ALLOWS}`,
		survive: {...NOTHING, component: 'run'},
	},
	// What owners of home clusters write that they live with.
	'home-ha': {
		title: `A lost node’s guests restart automatically; ${HOME_ALLOWS}`,
		survive: {...NOTHING, component: 'restart'},
	},
	// pve-docs, pvecm, Quorum: without it the cluster is read-only, and guests that run go on.
	company: {
		title: 'No high availability: a lost node’s guests may stay down until somebody acts',
		survive: MANUAL_RESTART,
	},
	// pve-docs, ha-manager, Requirements: hardware redundancy at all levels.
	'company-ha': {
		title: 'High availability: guests restart automatically',
		survive: AUTOMATIC_RESTART,
	},
	// What a second site is paid for.
	'two-sites': {
		title: 'Two sites: survive the loss of either; its guests may stay down until somebody acts',
		survive: {...MANUAL_RESTART, site: 'run', provider: 'run'},
	},
	// What a second site is paid for.
	'two-sites-ha': {
		title: 'Two sites: survive the loss of either; guests restart automatically',
		survive: {...AUTOMATIC_RESTART, site: 'restart', provider: 'restart'},
		backWithin: '5min',
	},
	// The design’s own requirements.
	none: {
		title: 'Only the failures that the design names',
		survive: NOTHING,
	},
} as const satisfies Readonly<Record<string, Purpose>>;

export type PurposeName = keyof typeof BY_NAME;

export const PURPOSES: Readonly<Record<PurposeName, Purpose>> = BY_NAME;
