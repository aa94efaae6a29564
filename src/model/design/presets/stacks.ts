/** What a stack configures when the design does not say otherwise. */
import type {ProfileName} from './profiles.ts';

export type StackPreset = {
	readonly title: string;
	/** The product's name, as a buyer knows it. */
	readonly platform: string | null;
	/** The defaults for corosync, or `null` if the stack has no corosync. */
	readonly corosync: CorosyncDefaults | null;
	readonly profile: ProfileName;
	readonly source: string;
};

export type CorosyncDefaults = {
	readonly version: 2 | 3;
	readonly transport: 'udp' | 'udpu' | 'knet';
	readonly tokenMs: number;
	readonly tokenCoefficientMs: number;
	readonly secauth: boolean;
	/** Whether the tool that makes the cluster writes `two_node` for two nodes without a third vote. */
	readonly writesTwoNode: boolean;
	/** The Debian release whose daemons it runs, or is closest to. */
	readonly debian: DebianRelease;
};

/** Debian 11 has corosync 3.1.2 with kronosnet 1.20, 12 has 3.1.7 with 1.25, and 13 has 3.1.9 with 1.31. */
export type DebianRelease = 11 | 12 | 13;

/** The defaults since Proxmox VE 6, which introduced knet. It set no timer of its own until 9.2. */
const COROSYNC_3 = {
	version: 3,
	transport: 'knet',
	tokenMs: 3000,
	tokenCoefficientMs: 650,
	secauth: true,
	writesTwoNode: false,
	debian: 12,
} as const satisfies CorosyncDefaults;

/** Proxmox VE 5 leaves these as corosync 2 has them. */
const COROSYNC_2 = {
	version: 2,
	transport: 'udp',
	tokenMs: 1000,
	tokenCoefficientMs: 650,
	secauth: true,
	writesTwoNode: false,
	debian: 12,
} as const satisfies CorosyncDefaults;

const PVE_SOURCE =
	'corosync 3.1 exec/totemconfig.c:68-97: token 3000 ms, coefficient 650 ms; PVE::Corosync writes neither, and secauth on.';

export const STACK_PRESETS = {
	'proxmox-ve-5': {
		title: 'Proxmox VE 5 (corosync 2 over multicast)',
		platform: 'Proxmox VE 5',
		corosync: COROSYNC_2,
		profile: 'pve-2ms',
		source:
			'pve-docs before 2019-07: multicast on UDP 5404/5405; corosync 2.4 exec/totemconfig.c:68-97: ' +
			'token 1000 ms, coefficient 650 ms; PVE::Corosync writes secauth on.',
	},
	'proxmox-ve-6': {
		title: 'Proxmox VE 6 with its last packages (corosync 3.1 over knet)',
		platform: 'Proxmox VE 6',
		corosync: {...COROSYNC_3, debian: 11},
		profile: 'pve-current',
		source: `${PVE_SOURCE} The corosync 3.0 of its first packages has a token of 1000 ms: set \`token\`.`,
	},
	'proxmox-ve-7': {
		title: 'Proxmox VE 7 (corosync 3.1 over knet)',
		platform: 'Proxmox VE 7',
		corosync: {...COROSYNC_3, debian: 11},
		profile: 'pve-current',
		source: PVE_SOURCE,
	},
	'proxmox-ve-8': {
		title: 'Proxmox VE 8 (corosync 3.1 over knet)',
		platform: 'Proxmox VE 8',
		corosync: COROSYNC_3,
		profile: 'pve-current',
		source: PVE_SOURCE,
	},
	'proxmox-ve-9': {
		title: 'Proxmox VE 9, cluster made with 9.2 or later (corosync 3.1 over knet)',
		platform: 'Proxmox VE 9',
		corosync: {...COROSYNC_3, tokenCoefficientMs: 125, debian: 13},
		profile: 'pve-current',
		source:
			'pve-docs 9.1.3: knet on UDP 5405–5412; corosync 3.1.0: token 3000 ms; ' +
			'pve-cluster a7b1c76 (2026-02-12): coefficient 125 ms for new clusters. ' +
			'A cluster made earlier keeps 650 ms until somebody writes `token_coefficient`.',
	},
	'corosync-2': {
		title: 'corosync 2.4 with its own defaults, as RHEL 7 and Debian 9 have it',
		platform: 'corosync 2',
		corosync: COROSYNC_2,
		profile: 'rhel-ha',
		source:
			'corosync 2.4 exec/totemconfig.c: token 1000 ms, coefficient 650 ms, and aes256 with sha1 unless `secauth` is off.',
	},
	'corosync-3': {
		title: 'corosync 3.1 with its own defaults, as Debian 11 to 13 have it',
		platform: 'corosync 3',
		corosync: {...COROSYNC_3, secauth: false},
		profile: 'rhel-ha',
		source:
			'corosync 3.1 exec/totemconfig.c:68-97; corosync.conf(5): crypto_cipher and crypto_hash none.',
	},
	'rhel-ha': {
		title: 'RHEL 8 and later, or a rebuild, set up with pcs (corosync 3.1, Pacemaker)',
		platform: 'Red Hat HA',
		corosync: {...COROSYNC_3, writesTwoNode: true},
		profile: 'rhel-ha',
		source:
			'pcs(8), cluster setup: knet with cipher aes256 and hash sha256; pcs/lib/corosync/config_facade.py, ' +
			'__update_two_node: `two_node` for two nodes without quorum device and auto_tie_breaker.',
	},
	none: {
		title: 'No corosync, as with libvirt over Gluster',
		platform: null,
		corosync: null,
		profile: 'none',
		source: 'The servers are looked at as a network only.',
	},
} as const satisfies Readonly<Record<string, StackPreset>>;

/** The static scheduler came with pve-ha-manager 3.5, in Proxmox VE 7.3. */
export const hasStaticScheduler = (preset: string): boolean => /^proxmox-ve-(?![56]$)/.test(preset);
