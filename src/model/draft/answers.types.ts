/** The questions of `ringproof init`. */
import {LINE_LIMITS} from '../../core/line-limits.ts';
import {parseDurationMs, parseLimitBps, parseRateBps} from '../../core/units.ts';
import type {GuestList} from './guest-list.ts';

export const QUESTIONS = {
	where: {
		text: 'Where are the nodes?',
		choices: {
			room: 'in one room',
			rooms: 'in two rooms of one building',
			sites: 'at two sites',
			rented: 'at a hosting company',
		},
	},
	network: {
		text: 'How are they connected?',
		choices: {
			single: 'by one network: a switch, or one in each place',
			redundant: 'by two independent switches or networks',
			mlag: 'by a pair of switches with MLAG, and LACP bonds',
			mesh: 'by direct cables for Ceph (a mesh), beside the LAN',
		},
	},
	storage: {
		text: 'Where are the guests’ disks?',
		choices: {
			local: 'in the node that runs them',
			ceph: 'on Ceph, in all nodes',
			gluster: 'on Gluster, a copy in each of two or three nodes',
			san: 'on a storage array (SAN or NAS)',
			zfs: 'on local ZFS, replicated to a second node',
		},
	},
	purpose: {
		text: 'Should guests restart by themselves (`-ha`), and is a switch allowed to stop the cluster (`home`) or not (`company`)?',
		choices: {
			home: 'by hand, and a node may fail',
			company: 'by hand, and a node or a switch may fail',
			'company-ha': 'by themselves, and a node or a switch may fail',
			'home-ha': 'by themselves, and a node may fail',
		},
	},
} as const;

/** The dialogue and the studio ask for the purpose in two steps. Its name is the second answer followed by the first. */
export const PURPOSE_QUESTIONS = {
	restart: {
		text: 'Should the guests of a failed node restart by themselves?',
		choices: {
			'': 'no: I restart them myself',
			'-ha': 'yes, on another node (HA)',
		},
	},
	mayFail: {
		text: 'What may fail without stopping the cluster?',
		choices: {
			home: 'one node; a failed switch or network may stop everything',
			company: 'any one node, switch or cable',
		},
	},
} as const;

/** Without this answer, corosync prefers a link without a tunnel. */
export const VPN_QUESTION = {
	text: 'Which tunnel does corosync run over?',
	choices: {
		wireguard: 'WireGuard: the fastest, without a tap or multicast',
		tinc: 'tinc: a tap, from each node to every other',
		openvpn: 'OpenVPN: a tap, with the first node as its server',
	},
} as const;

export const mayHaveTunnel = ({where}: Partial<Answers>): boolean =>
	where === 'rented' || where === 'sites';

/** Whether each place has one switch. Beside a mesh there are two only if one of them may fail. */
export const hasOneSwitch = ({network = 'single', purpose = 'home'}: Partial<Answers>): boolean =>
	network === 'single' || (network === 'mesh' && purpose.startsWith('home'));

/** The choices of a question that are offered for a new cluster. Proxmox VE 9 has no Gluster storage, so only a flag asks for it. */
export const offeredChoices = ({choices}: {readonly choices: Readonly<Record<string, string>>}) =>
	Object.entries(choices).filter(([word]) => word !== 'gluster');

/** These answers apply only if their conditions hold. The studio asks for them, and the terminal assumes them. The first choice is the default. */
export const PART_QUESTIONS = {
	hoster: {
		text: 'Whose private network joins the servers?',
		choices: {
			ovh: 'OVHcloud’s vRack, or another on a NIC of its own',
			hetzner: 'Hetzner’s vSwitch: a VLAN on the only NIC',
			scaleway: 'Scaleway’s, for Elastic Metal: a VLAN on the only NIC',
			dedibox: 'Scaleway’s RPNv2, for Dedibox: a VLAN on a NIC of its own',
		},
	},
	surviveSite: {
		text: 'Must the cluster survive the loss of a whole room or site?',
		choices: {
			no: 'no: the cluster may stop with it',
			yes: 'yes: the other one has to carry on',
		},
	},
	medium: {
		text: 'Does plain Ethernet reach every node?',
		choices: {
			ethernet: 'yes',
			usb: 'yes, but through USB NICs',
			wifi: 'no: one node or room is on Wi-Fi',
			powerline: 'no: one node or room is on powerline',
			moca: 'no: one node or room is on MoCA',
		},
	},
	switch: {
		text: 'Is the switch managed?',
		choices: {
			unmanaged: 'no: it has no settings',
			managed: 'yes: it has VLANs and QoS',
		},
	},
	line: {
		text: 'What joins the two sites?',
		choices: {
			own: 'a fibre or leased line of their own',
			ftth: 'the internet, by fibre to the home',
			docsis: 'the internet, by TV cable',
			dsl: 'the internet, by DSL',
			mobile: 'the internet, by a mobile network',
			starlink: 'the internet, by Starlink',
		},
	},
	arrays: {
		text: 'How many arrays are there?',
		choices: {two: 'two that mirror each other, one in each place', one: 'one, in the first place'},
	},
	controllers: {
		text: 'How many controllers does the array have?',
		choices: {two: 'two, in one chassis', one: 'one'},
	},
	protocol: {
		text: 'How do the nodes reach the array?',
		choices: {
			iscsi: 'by iSCSI',
			nfs: 'by NFS',
			nvme: 'by NVMe/TCP',
			fc: 'by Fibre Channel, over two switches of its own',
		},
	},
	firewall: {
		text: 'Which firewall do users come through?',
		choices: {
			none: 'leave it out of the design',
			one: 'one, on one line: I accept that either cuts users off',
			pair: 'a pair that shares one address',
		},
	},
	uplinks: {
		text: 'How many lines lead to the internet?',
		choices: {
			two: 'two, one for each firewall',
			one: 'one: I accept that its failure cuts users off',
		},
	},
	power: {
		text: 'How is everything powered?',
		choices: {
			none: 'leave it out of the design',
			one: 'by one UPS: I accept that its failure stops everything',
			two: 'by two UPSs, with two supplies in each node',
		},
	},
} as const;

/** The risks that a draft can accept, if its owner says so. */
export const RISKS = {
	firewall: 'users are cut off while the one firewall or its line is down',
	uplinks: 'users are cut off while the one line to the internet is down',
	power: 'everything stops if the one UPS fails',
	latency: 'round trips may take up to the 5 ms that Proxmox VE allows, instead of 2 ms',
} as const;

export type RiskName = keyof typeof RISKS;

/** The hosters whose private networks are known. */
export type HosterName = keyof typeof PART_QUESTIONS.hoster.choices;

export type PartName = keyof typeof PART_QUESTIONS;

type Condition = {readonly text: string; readonly holds: (answers: Partial<Answers>) => boolean};

const ON_PREMISES: Condition = {
	text: 'nodes on your own premises, not `--where rented`',
	holds: ({where}) => where !== 'rented',
};

const OWN_ARRAY: Condition = {
	text: '`--storage san` on your own premises',
	holds: ({where, storage}) => storage === 'san' && where !== 'rented',
};

/** The earlier answers that each of these questions depends on. */
export const PART_CONDITIONS: Readonly<Record<PartName, Condition>> = {
	hoster: {text: '`--where rented`', holds: ({where}) => where === 'rented'},
	surviveSite: {
		text: '`--where rooms` or `--where sites`',
		holds: ({where}) => where === 'rooms' || where === 'sites',
	},
	medium: {
		text: 'a home with one network, in one or two rooms',
		holds: ({where = 'room', network = 'single', purpose = 'home'}) =>
			where.startsWith('room') && network === 'single' && purpose.startsWith('home'),
	},
	switch: {
		text: 'a home with one network, on your own premises',
		holds: ({where, network = 'single', purpose = 'home'}) =>
			where !== 'rented' && hasOneSwitch({network, purpose}) && purpose.startsWith('home'),
	},
	line: {
		text: '`--where sites` with `--network single`',
		holds: ({where, network = 'single'}) => where === 'sites' && network === 'single',
	},
	arrays: {
		text: '`--storage san` with `--survive-site yes`; any other draft has at most one array',
		holds: answers => OWN_ARRAY.holds(answers) && answers.surviveSite === 'yes',
	},
	controllers: OWN_ARRAY,
	protocol: OWN_ARRAY,
	firewall: ON_PREMISES,
	uplinks: {
		text: '`--firewall pair`',
		holds: ({where, firewall}) => firewall === 'pair' && where !== 'rented',
	},
	power: ON_PREMISES,
};

export const isAsked = (name: string, answers: Partial<Answers>): boolean =>
	!Object.hasOwn(PART_CONDITIONS, name) || PART_CONDITIONS[name as PartName].holds(answers);

export const THIRD_MACHINE_QUESTION =
	'Is there a small machine beside the nodes that can break a tie, such as a Raspberry Pi, a NAS or a VPS?';

export const YES_OR_NO = ['yes', 'no'] as const;

/** Whether the nodes can split into equal halves. */
export const canTie = ({nodes = NODES.usual}: Partial<Answers>): boolean => nodes % 2 === 0;

const PLACE_QUESTIONS: Readonly<Partial<Record<Answers['where'], readonly string[]>>> = {
	sites: ['Where is the first site?', 'Where is the second site?'],
	rented: ['Where is the first node?', 'Where is the second node?', 'Where are the other nodes?'],
};

/** Returns a question for each entry of `places` that a dialogue asks for. */
export const placeQuestionsFor = ({where = 'room', nodes = NODES.usual}: Partial<Answers>) =>
	(PLACE_QUESTIONS[where] ?? []).slice(0, nodes);

/** The only entry of `places` for rented nodes that share a data centre, wherever that is. */
export const TOGETHER = 'together';

export const PLACE_FORMS =
	'a town, a hoster’s location such as fsn1, coordinates, or a distance such as 15km';

/** Returns the command-line flag of an answer, such as `--guest-cores` for `guestCores`. */
export const flagOf = (name: string): string =>
	`--${name.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}`;

type Chosen<Questions extends Record<string, {choices: object}>> = {
	readonly [Name in keyof Questions]: keyof Questions[Name]['choices'];
};

/** The default size of one guest. */
export const GUEST_SIZE = {guestCores: 2, guestMemory: '8GiB', guestDisk: '100GiB'};

export const NODES = {min: 2, max: 32, usual: 3} as const;

/** The speeds that the studio offers; `--rate` takes any from 100Mbit. */
export const RATES = ['1Gbit', '2.5Gbit', '10Gbit', '25Gbit', '100Gbit'] as const;

export const isNetworkRate = (text: string): boolean => {
	const rateBps = parseRateBps(text) ?? 0;
	return rateBps >= 100e6 && rateBps <= LINE_LIMITS.rateBpsMax;
};

export const GUESTS_MAX = 1000;

export const isBackupInterval = (text: string): boolean => (parseDurationMs(text) ?? 0) >= 60_000;

export const TITLE_RULE = 'one line of at most 100 characters';

export const isTitle = (text: string): boolean =>
	text.trim() !== '' && /^[^\p{Cc}\p{Zl}\p{Zp}]{1,100}$/u.test(text);

export const isLimit = (text: string): boolean => (parseLimitBps(text) ?? 0) >= 10_000;

export type Answers = {
	readonly nodes: number;
	/** The heading of reports. Default: the number of nodes and their place. */
	readonly title?: string;
	/** The `place` of each of the two sites, or of each rented node. The last one holds for the remaining nodes. For two rooms, the length of their cables. */
	readonly places?: readonly string[];
	/** The hoster of all rented nodes, or of each. The last one holds for the remaining nodes. It may have any name. */
	readonly hoster?: string | readonly string[];
	/** The tunnel that corosync prefers, between rented nodes or two sites. Default: none. */
	readonly vpn?: keyof typeof VPN_QUESTION.choices;
	/** The number of guests. The default is one on each node. */
	readonly guests?: number;
	/** The real guests, in place of `guests` and `guestMemory`. `readGuestList` makes it of a spreadsheet. */
	readonly guestList?: GuestList;
	/** Whether a machine beside an even number of nodes can run a QDevice. Default: yes, where the other answers ask for redundancy. */
	readonly thirdMachine?: (typeof YES_OR_NO)[number];
	/** The interval between backups, as a duration. Giving it adds a backup server. */
	readonly backupEvery?: string;
	/** The bandwidth limit of migrations, as a rate. */
	readonly migrationLimit?: string;
	/** The network ports of a node: their number, or numbers with speeds such as `2x1G+2x10G`. Default: a guess, which the design records. */
	readonly ports?: number | string;
	/** The speed of the network for guests and storage, or of a mesh's direct cables. Default: a guess, which the design records. */
	readonly rate?: string;
	/** The cores of nodes that the user already owns. The default is enough for the guests with one node down. */
	readonly nodeCores?: number;
	readonly nodeMemory?: string;
	readonly nodeDisk?: string;
	/** The risks that the design accepts. Default: none. */
	readonly accept?: readonly RiskName[];
} & Readonly<Partial<typeof GUEST_SIZE>> &
	Chosen<typeof QUESTIONS> &
	Partial<Omit<Chosen<typeof PART_QUESTIONS>, 'hoster'>>;
