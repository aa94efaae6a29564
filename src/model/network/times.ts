/** The assumptions about how long machines take, and the values that a design states for them under `times`. */
import type {Assumption} from './assumption.types.ts';

type TimeAssumption = Assumption & {
	/** The time that a plan allows by default. It is generous, because people book a maintenance window by it. */
	readonly allowed?: number;
};

export const TIME_ASSUMPTIONS = {
	'reset-time': {
		title: 'From a server’s reset or reboot to the start of its daemons',
		unit: 'ms',
		typical: 60_000,
		allowed: 240_000,
		range: [20_000, 600_000],
		source:
			'An estimate. Servers with much memory take minutes, and a plan’s timetable allows 4 min. ' +
			'The forecast counts a node that is reset as lost until the repair, so only the times of runs rest on this.',
		howToFind: 'Time a reboot.',
		key: 'times.serverBoot',
	},
	'server-shutdown': {
		title: 'Shutdown of a server without guests',
		unit: 'ms',
		typical: 60_000,
		range: [10_000, 180_000],
		source: 'An estimate, for the timetables of plans.',
		howToFind: 'Time a shutdown.',
		key: 'times.serverShutdown',
	},
	'switch-boot': {
		title: 'From a switch’s restart until it forwards',
		unit: 'ms',
		typical: 180_000,
		allowed: 240_000,
		range: [30_000, 600_000],
		source: 'An estimate, for the fault `switch-restart`. A plan’s timetable allows 4 min.',
		howToFind: 'Ping through the switch while it reboots.',
		key: 'times.switchBoot',
	},
	'edge-port': {
		title: 'From link up until an RSTP switch forwards on a server’s port',
		unit: 'ms',
		typical: 3000,
		range: [0, 30_000],
		source:
			'IEEE 802.1D-2004 detects an edge port after 3 s. A switch without that detection waits two forward delays, ' +
			'unless the port is configured as an edge port. The live lab always detects it.',
		howToFind: 'Plug a server in while you ping it.',
		key: 'times.edgePort',
	},
	'guest-start': {
		title: 'Start of a guest, during which it occupies one of its node’s workers',
		unit: 'ms',
		typical: 2000,
		range: [1000, 10_000],
		source: 'The time in pve-ha-manager’s simulator. The ends are estimates.',
		howToFind: 'Time `qm start`.',
		key: 'times.guestStart',
	},
	'guest-boot': {
		title: 'Boot of a guest',
		unit: 'ms',
		typical: 0,
		allowed: 120_000,
		range: [0, 300_000],
		source:
			'Unless the design states it, a guest’s outage ends when the guest is started, ' +
			'a limit on what users get needs 1 min of room for it, and a plan’s timetable allows 2 min. ' +
			'A stated time is added to every restart. The high end is an estimate.',
		howToFind: 'Time the slowest guest from its start until it serves.',
		key: 'times.guestBoot',
	},
	'guest-shutdown': {
		title: 'Shutdown of a node’s guests',
		unit: 'ms',
		typical: 120_000,
		range: [10_000, 600_000],
		source: 'An estimate, for the timetables of plans.',
		howToFind: 'Time the slowest guest.',
		key: 'times.guestShutdown',
	},
	'guest-disk-timeout': {
		title: 'How long a guest waits for its disk',
		unit: 'ms',
		typical: 60_000,
		range: [30_000, 180_000],
		source:
			'VMware’s storage guide asks for at least 60 s in Windows guests. The ends are estimates. A file server’s takeover is judged against it.',
		howToFind: 'Read `/sys/block/DISK/device/timeout`, or `TimeOutValue` in Windows.',
		key: 'times.guestDiskTimeout',
	},
	'replication-job': {
		title: 'A replication job with nothing to send',
		unit: 'ms',
		typical: 3000,
		range: [1500, 10_000],
		source:
			'A guess. A job logs in to its target to prepare, to send each disk and to finish, and freezes the guest for its snapshots ' +
			'(pve-guest-common, Replication.pm).',
		howToFind: 'Read the duration of an idle guest’s job in `pvesr status`.',
		key: 'times.replicationJob',
	},
	'bmc-fence': {
		title: 'From the order to fence through a BMC until it is confirmed',
		unit: 'ms',
		typical: 4500,
		range: [2000, 30_000],
		source: 'An estimate for the login, the power-off, and the agent’s polling.',
		howToFind: 'Time `fence_ipmilan --action off` on a node without guests.',
		key: 'times.bmcFence',
	},
} as const satisfies Readonly<Record<string, TimeAssumption>>;

export type TimeId = keyof typeof TIME_ASSUMPTIONS;

/** The times that a design states, in milliseconds. */
export type StatedTimes = Readonly<Partial<Record<TimeId, number>>>;

type WithTimes = {readonly times?: StatedTimes};

/** Returns the stated time, or else the typical one. */
export const timeMs = ({times}: WithTimes, id: TimeId): number =>
	times?.[id] ?? TIME_ASSUMPTIONS[id].typical;

/** Returns the stated time, or else the fast end of its range. */
export const fastestMs = ({times}: WithTimes, id: TimeId): number =>
	times?.[id] ?? TIME_ASSUMPTIONS[id].range[0];

/** Returns the stated time, or else the slow end of its range. */
export const slowestMs = ({times}: WithTimes, id: TimeId): number =>
	times?.[id] ?? TIME_ASSUMPTIONS[id].range[1];

/** Returns the stated time, or else what a plan's timetable allows. */
export function allowedTimeMs({times}: WithTimes, id: TimeId): number {
	const {typical, allowed = typical}: TimeAssumption = TIME_ASSUMPTIONS[id];
	return times?.[id] ?? allowed;
}

/** A virtual machine with its services usually serves within this time of its start. It is a guess. */
const USUAL_GUEST_BOOT_MS = 60_000;

/** The room that a limit on what users get has to leave for a guest's boot. A stated boot is counted instead. */
export const guestBootRoomMs = ({times}: WithTimes): number =>
	times?.['guest-boot'] === undefined ? USUAL_GUEST_BOOT_MS : 0;
