/** Every default that stands for a fact of the world, except the delays of `delays/table.ts`. docs/reference/assumptions.md is generated from this table. */

import type {Assumption} from './assumption.types.ts';
import {TIME_ASSUMPTIONS} from './times.ts';

export const ASSUMPTIONS = {
	'switch-buffer': {
		title: 'Buffer of a switch port',
		unit: 'bytes',
		typical: 250_000,
		range: [100_000, 6_700_000],
		source:
			'250 kB is a 48th of a Trident II’s 12 MB, ' +
			'which gives one busy port up to 6.7 MB (people.ucsc.edu/~warner/Bufs/Arista-7050X). ' +
			'Ports below 10 Gbit/s get up to 1.3 MB, as Netrounds measured on a Catalyst 3560-E in 2011. ' +
			'The low end is an estimate.',
		howToFind: 'Ask the vendor how much one congested port can buffer.',
		key: 'cables.*.queue',
	},
	'server-queue': {
		title: 'Queue in a server’s NIC',
		unit: 'bytes',
		typical: 128_000,
		range: [64_000, 260_000],
		source:
			'corosync overtakes in the kernel’s queue, but not in the driver’s. ' +
			'Linux’s byte queue limits left 66 kB there without segmentation offload and up to 194 kB with it (Tom Herbert, ' +
			'lwn.net/Articles/469652), and admit one more segment of 64 kB. Drivers without them hold more. ' +
			'The typical value matches published pings of 1.3 to 1.9 ms beside one sender at 1 Gbit/s.',
		howToFind: 'Read `/sys/class/net/NIC/queues/tx-0/byte_queue_limits/limit` during a backup.',
		key: 'cables.*.serverQueue',
	},
	'cable-rate': {
		title: 'Speed of a cable',
		unit: 'bps',
		typical: 1e9,
		range: [1e9, 25e9],
		source:
			'An estimate, at the slow end. Where `init` guessed more, the slow end is 1 Gbit/s at home and 10 Gbit/s in a company.',
		howToFind: 'Read the speed in `ethtool NIC`, or in the offer.',
		key: 'cables.*.rate',
	},
	'tunnel-rate': {
		title: 'Throughput of a tunnel’s software on one server',
		unit: 'bps',
		typical: 400e6,
		range: [200e6, 20e9],
		source:
			'Each kind has its own published figures, which the page on tunnels lists. The typical value here is OpenVPN’s, ' +
			'and the range spans all kinds. Through a vendor’s relay the low end is 10 Mbit/s, which is an estimate.',
		howToFind: 'Run `iperf3 --parallel 4` through the tunnel.',
		key: 'overlays.*.rate',
	},
	takeover: {
		title: 'Pause while an array’s controller or mirror takes over',
		unit: 'ms',
		typical: 30_000,
		range: [5000, 180_000],
		source:
			'VMware’s storage guide expects 30 to 60 s for a path failover. ' +
			'Fujitsu’s design guide for the ETERNUS DX S5 gives up to 3 min for a NAS controller. The low end is an estimate.',
		howToFind: 'Ask the vendor for the longest pause of I/O when a controller fails.',
		key: 'arrays.*.takeover',
	},
	'host-memory': {
		title: 'Memory that the host keeps for itself',
		unit: 'bytes',
		typical: 2e9,
		range: [2e9, 3e9],
		source:
			'Proxmox VE’s system requirements give 2 GB; 3 GB is an estimate. ' +
			'With ZFS replication the high end adds the installer’s limit for ZFS’s cache: ' +
			'a tenth of the memory, at most 16 GiB. A Ceph monitor with its manager adds an estimated 1 GB, ' +
			'and at the high end the 5 GB of Ceph’s hardware recommendations. ' +
			'These also ask for a fifth more than a stated `osd_memory_target`, which the high end adds.',
		howToFind: 'Read `free` and `zfs_arc_max` on a node without guests.',
		key: 'servers.*.resources.hostMemory',
	},
	'osd-memory': {
		title: 'Memory of a Ceph OSD',
		unit: 'bytes',
		typical: 4 * 2 ** 30,
		range: [4 * 2 ** 30, 8 * 2 ** 30],
		source:
			'Ceph’s default `osd_memory_target` is 4 GiB, which an OSD exceeds during recovery. Proxmox VE’s manual (pveceph, Memory) recommends 8 GiB.',
		howToFind: 'Run `ceph config get osd osd_memory_target`.',
		key: 'stack.ceph.osd_memory_target',
	},
	'guest-traffic': {
		title: 'Share of a cable that guests and migrations take',
		unit: 'ratio',
		typical: 1,
		range: [0, 1],
		source:
			'The unfavourable end. Guests’ traffic, and a home’s migrations, are shown and not judged, unless the design declares that traffic or demands a round trip.',
		howToFind: 'Read the nodes’ network graphs, or limit the guests’ NICs.',
		key: 'traffic.guests.limit',
	},
	...TIME_ASSUMPTIONS,
	'mlag-init-delay': {
		title: 'How long an MLAG switch keeps its ports down after a boot beside its peer',
		unit: 'ms',
		typical: 180_000,
		range: [30_000, 300_000],
		source:
			'The default of Cumulus Linux 5.9 (Multi-Chassis Link Aggregation, Set clagctl Timers). Other vendors differ; the ends are estimates.',
		howToFind: 'Read the switch’s reload delay or delay restore.',
		key: 'switches.*.initDelay',
	},
	'mlag-reload-timer': {
		title: 'How long an MLAG switch keeps its ports down after a boot without its peer',
		unit: 'ms',
		typical: 300_000,
		range: [60_000, 600_000],
		source: 'The default of Cumulus Linux 5.9. Other vendors differ; the ends are estimates.',
		howToFind: 'Read the switch’s reload timer or auto-recovery delay.',
		key: 'switches.*.reloadTimer',
	},
} as const satisfies Readonly<Record<string, Assumption>>;

export type AssumptionId = keyof typeof ASSUMPTIONS;

/** What a Ceph monitor and its manager add to `host-memory`. */
export const MONITOR_MEMORY_BYTES = {typical: 1e9, highest: 5e9} as const;

/** The installer's limit for ZFS's cache since Proxmox VE 8.1. */
export const zfsCacheBytes = (memoryBytes: number): number =>
	Math.min(0.1 * memoryBytes, 16 * 2 ** 30);

/** Returns the high end of `switch-buffer`, which depends on the port's speed. */
export function bufferBytesMax(rateBps: number | null): number {
	return rateBps !== null && rateBps < 10e9 ? 1_300_000 : ASSUMPTIONS['switch-buffer'].range[1];
}

/** The parts of a design, cables, overlays or arrays, whose figure nobody has stated. */
export type Guesses = Readonly<
	Record<
		| 'switch-buffer'
		| 'server-queue'
		| 'line-delay'
		| 'tunnel-delay'
		| 'cable-rate'
		| 'tunnel-rate'
		| 'direct-path'
		| 'mlag-init-delay'
		| 'mlag-reload-timer'
		| 'takeover',
		readonly string[]
	>
> & {
	/** The design's own assumptions on which it says that checks rest. */
	readonly stated: readonly {readonly text: string; readonly checks: readonly string[]}[];
};
