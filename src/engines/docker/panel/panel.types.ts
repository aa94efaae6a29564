/** The part of the patch panel's protocol that a lab uses. `lab/panel/PROTOCOL.md` describes all of it. */
import type {BurstLoss} from '../../../model/network/network.types.ts';

/** The version of the protocol that these types describe. */
export const PANEL_PROTOCOL = 1;

export type PanelEnd = 'a' | 'b';
export type PanelDirection = 'aToB' | 'bToA';

/** The settings of one direction of a cable. The panel always returns all of them. */
export type PanelSettings = {
	readonly oneWayDelayUs: number;
	/** The half-width of uniform jitter, or the standard deviation of normal jitter. */
	readonly jitterUs: number;
	readonly jitterDistribution: 'uniform' | 'normal';
	/** Whether frames stay in order despite jitter. */
	readonly keepsOrder: boolean;
	readonly lossRatio: number;
	readonly burstLoss: BurstLoss | null;
	readonly duplicateRatio: number;
	readonly reorderRatio: number;
	/** How long a frame that is to be overtaken is held back. */
	readonly reorderExtraDelayUs: number;
	readonly corruptRatio: number;
	readonly rateBps: number | null;
	readonly queueBytes: number;
	/** Whether the packets of corosync and of the probes have a queue of their own, which is served first. */
	readonly prioritisesCorosync: boolean;
	/** The largest layer-3 packet that passes. */
	readonly mtuBytes: number | null;
	/** The most broadcast frames that pass per second. */
	readonly broadcastLimitPps: number | null;
	/** The most multicast frames that pass per second. Control frames between neighbouring switches are exempt. */
	readonly multicastLimitPps: number | null;
	/** Whether IPv4 and IPv6 multicast is dropped. Neighbour discovery still passes, because IPv6 unicast needs it. */
	readonly blocksMulticast: boolean;
	readonly blocksNeighbourDiscovery: boolean;
	/** Whether all frames are dropped while the link stays up. */
	readonly cut: boolean;
	/** Whether a cut spares the control frames between neighbours, such as those of LACP. */
	readonly passesLinkLocal: boolean;
	/** Whether the end that this direction leads to sees a signal; without one nothing passes either. */
	readonly carrier: boolean;
};

export type PanelPlug = {
	/** A process in the network namespace; when it dies, the end is lost. */
	readonly pid: number;
	readonly interface: string;
	readonly mac: string;
	readonly mtuBytes?: number;
	/** Whether the kernel may give the interface an IPv6 link-local address; otherwise it stays quiet. */
	readonly ipv6?: boolean;
};

/** How much later than scheduled the frames left. The figures are `null` without samples. */
export type PanelLateness = {
	readonly samples: number;
	readonly p50Us: number | null;
	readonly p99Us: number | null;
	readonly maxUs: number | null;
};

/** The frames that were let through since the cable was added, and the sum of their times on it. */
export type PanelPassed = Readonly<Record<'frames' | 'multicastFrames' | 'heldUs', number>>;

export type PanelDirectionStats = {readonly lateness: PanelLateness; readonly passed: PanelPassed};

export type PanelStats = {readonly cable: string} & Readonly<
	Record<PanelDirection, PanelDirectionStats>
>;

export type PanelGrant = {readonly granted: boolean; readonly note: string};

/** The state of the machine that the panel runs on. */
export type PanelMachine = {
	readonly unixUs: number;
	readonly processors: number;
	readonly load: number;
	/** The total time since boot in which some process waited for a processor, or `null` if the kernel does not report it. */
	readonly waitedUs: number | null;
	readonly busyTicks: number;
	readonly idleTicks: number;
	/** The length of a stall of a thread without real-time priority, if one happened in the last two seconds. */
	readonly stallUs: number;
	/** How long the overload guard has taken the lab's real-time priority away, since the panel's start. */
	readonly pausedUs: number;
};

export type PanelHello = {
	readonly program: string;
	readonly version: string;
	readonly protocol: number;
	readonly seed: number;
	readonly pid: number;
	readonly spinUs: number;
	readonly captures: boolean;
	readonly realtime: {
		readonly fifo: PanelGrant;
		readonly cpuDmaLatency: PanelGrant;
		readonly memoryLock: PanelGrant;
	};
};

export type PanelCaptureResult = {
	readonly file: string;
	readonly frames: number;
	readonly bytes: number;
	/** The frames that were left out because the disk stalled or the file was full. */
	readonly missedFrames: number;
};
