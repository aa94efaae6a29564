/** The requirements that each platform states. A design's own requirements are added, and override those with the same metric and statistic. */

export type Profile = {
	readonly origin: 'proxmox' | 'other-platform';
	readonly lines: readonly {readonly text: string; readonly source: string}[];
};

const ANY_ONE_FAILURE = {
	text: 'failures-survived: count >= 1',
	source: 'A cluster is built to survive the loss of any one node, cable, switch, tunnel or site.',
} as const;

/** The watchdog resets a node 60 s after its last renewal; the client's own expiry warns at 50 s. */
const HA_WATCHDOG = {
	text: 'outage: max < 50s',
	source: 'pve-ha-manager, watchdog-mux: client timeout 60 s, warning at 50 s.',
} as const;

export const PROFILES = {
	// Proxmox VE until 2022: below 2 ms, multicast.
	'pve-2ms': {
		origin: 'proxmox',
		lines: [
			{text: 'rtt: p99 < 2ms', source: 'pve-docs, pvecm, until 2022-02: latency below 2 ms.'},
			{
				text: 'multicast-loss: ratio < 1%',
				source: 'pve-docs, Multicast notes: omping loss below 1 %.',
			},
			HA_WATCHDOG,
			ANY_ONE_FAILURE,
		],
	},
	// Proxmox VE today: below 5 ms.
	'pve-current': {
		origin: 'proxmox',
		lines: [
			{
				text: 'rtt: p99 < 5ms',
				source: 'pve-docs, pvecm, since c43c999 (2022-02): latency below 5 ms.',
			},
			HA_WATCHDOG,
			ANY_ONE_FAILURE,
		],
	},
	// RHEL High Availability: 2 ms is best, 300 ms the end.
	'rhel-ha': {
		origin: 'other-platform',
		lines: [
			{
				text: 'rtt: p99 <= 300ms',
				source:
					'Red Hat article 2823721: above 300 ms round trip may be unstable; 2 ms is optimal.',
			},
			ANY_ONE_FAILURE,
		],
	},
	none: {origin: 'other-platform', lines: []},
} as const satisfies Readonly<Record<string, Profile>>;

export type ProfileName = keyof typeof PROFILES;
