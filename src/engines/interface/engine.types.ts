/** The interface that both engines implement. All times are on the engine's clock, which is virtual or real. */
import type {CableId, DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Identified, StartAttached} from './attach.types.ts';
import type {Containers} from './containers.ts';
import type {CorosyncFiles} from './corosync-files.ts';
import type {DaemonName, Effect} from './effect.types.ts';
import type {Happening, HistoryEvent} from './history.types.ts';
import type {Probe, ProbeResult} from './probe.types.ts';
import type {DeviceRecords} from './records.types.ts';

export type EngineKind = 'simulator' | 'docker';

/** The kind of evidence behind a figure. Users see `static` as "forecast". */
export type Evidence = 'static' | 'simulated' | 'measured';

export type EngineOptions = {
	readonly network: Network;
	readonly seed: number;
	/** Called with a short sentence about what is being waited for. */
	readonly onProgress: (text: string) => void;
	/** The cables whose packets are captured. By default, none are. */
	readonly captures?: readonly CableId[];
	/** Whether a live lab resets a node whose emulated watchdog runs out. */
	readonly resetsNodes?: boolean;
	/** Called with each node that a live lab's watchdog resets. */
	readonly onReset?: (node: DeviceId) => void;
	readonly imageBuild?: ImageBuild;
};

/** A live lab whose image is missing builds it first. This follows that build, or stops it. */
export type ImageBuild = {
	/** Gets a notice for the user. The build waits for it. */
	readonly onBegin?: (notice: string) => void | Promise<void>;
	readonly onStep?: (text: string) => void;
	readonly signal?: AbortSignal | undefined;
};

/** The packets of a cable as they left it, as a pcap file with nanoseconds. */
export type Capture = {
	readonly cable: CableId;
	readonly pcap: Uint8Array;
	/** The number of frames that arrived after the file was full. */
	readonly missedFrames: number;
};

export type Engine = {
	readonly kind: EngineKind;
	readonly evidence: Evidence;
	/** Lists the parts of this network that the engine cannot run. The list is empty if it can run everything. A live lab builds its image for that. */
	readonly lacks: () => Promise<readonly Lack[]>;
	/** Creates the devices, cables and overlays, and gives the tunnels time to connect. It starts no cluster daemon. `onStep` hears its progress too. */
	readonly up: (onStep?: EngineOptions['onProgress']) => Promise<void>;
	/** After `up`, a live lab goes on checking its paths. This waits for the end of that, and fails if one stays silent. */
	readonly untilPathsWork?: () => Promise<void>;
	/** Starts the cluster's daemons on these nodes (and qnetd on the arbiter) from a clean state, as at boot. */
	readonly startCluster: (nodes: readonly DeviceId[]) => Promise<void>;
	/** Stops the cluster on these nodes in an orderly way, and discards their state. */
	readonly stopCluster: (nodes: readonly DeviceId[]) => Promise<void>;
	/** This is absent if the engine cannot change corosync's configuration. */
	readonly corosyncFiles?: CorosyncFiles;
	/** This is absent if the engine cannot run the user's containers. */
	readonly containers?: Containers;
	readonly nowMs: () => number;
	/** Applies effects under an id. Effects that overlap on one target are combined, as effective.ts describes. */
	readonly apply: (id: string, effects: readonly Effect[]) => Promise<void>;
	readonly heal: (id: string) => Promise<void>;
	/** Lets time pass until the condition holds or the limit is reached. The condition is checked after every event. */
	readonly waitFor: (condition: Condition, limitMs: number) => Promise<'met' | 'limit'>;
	/** Lets exactly this much of the engine's time pass. */
	readonly pass: (durationMs: number) => Promise<void>;
	readonly probe: (probe: Probe) => Promise<ProbeResult>;
	/**
	 * Adds one of the runner's events to the history, with the engine's time. The engine itself records no scenarios,
	 * phases, faults, probe results or waits.
	 */
	readonly record: (happening: Happening) => void;
	readonly history: () => readonly HistoryEvent[];
	/** Makes every wait fail as inconclusive once the nodes have processed this many JOIN messages. Only the simulator counts them. */
	readonly limitJoins?: (count: number) => void;
	/** Whether Proxmox VE's HA manager has yet to act on something, which no event shows. Only the simulator runs it. */
	readonly isHaAtWork?: () => boolean;
	/** Whether an emulated watchdog is no longer fed. Only a live lab that resets nodes has this. */
	readonly isResetComing?: () => boolean;
	/** Returns the versions of the daemons, the kernel and the image. */
	readonly versions: () => Promise<Readonly<Record<string, string>>>;
	/** Returns caveats for the reader of the result that became known only while the lab ran. */
	readonly notes?: () => readonly string[];
	/** Stops the packet captures and returns them. */
	readonly captures: () => Promise<readonly Capture[]>;
	/** The logs and configuration files of every device so far. Only an engine that runs real daemons has them. */
	readonly records?: () => readonly DeviceRecords[];
	readonly daemons: (device: DeviceId) => readonly DaemonName[];
	readonly down: () => Promise<void>;
};

/** An engine with the additional functions of the live lab. */
export type LabEngine = Engine & {
	readonly containers: Containers;
	readonly records: () => readonly DeviceRecords[];
	/** The run's name, for `down`, `ps` and `exec`. */
	readonly run: string;
	/** Returns the nodes' image, once the lab is up. */
	readonly image: () => string;
	/** Attaches a container that the caller starts to this device. */
	readonly attach: <Started extends Identified>(
		device: DeviceId,
		start: StartAttached<Started>,
	) => Promise<Started>;
	/** Waits until the attached containers of this id or name serve. */
	readonly untilReady: (container: string) => Promise<void>;
	/** Runs a user's command on a device, to its end. */
	readonly exec: (
		device: DeviceId,
		words: readonly [string, ...string[]],
	) => Promise<CommandResult>;
	/** Starts to capture a cable's packets, and returns what stops it. */
	readonly capture: (cable: CableId) => Promise<() => Promise<Capture>>;
	/** Records how busy the host has been since the scenario began, as the end of a scenario does. */
	readonly noteHostLoad: () => void;
};

export type CommandResult = {
	/** The exit code, or −1 if the device lost power first. */
	readonly exitCode: number;
	readonly stdout: string;
	readonly stderr: string;
};

export type Condition = {
	/** The condition in words, such as `3 members quorate`. */
	readonly title: string;
	/** Tests the condition on the history so far. It must have no side effects. */
	readonly holds: (history: readonly HistoryEvent[], nowMs: number) => boolean;
	/** Whether the condition can become true without an event. Other conditions are tested only when the history grows. */
	readonly isTimed?: true;
};

/** A feature of a design that an engine does not support. */
export type Lack = {
	readonly what: string;
	readonly why: string;
	readonly remedy: string;
	/** Set if the engine can run the rest of the design. The results for this part then stay unknown. */
	readonly isPartial?: true;
	/** Whether a proof with the default suite takes the missing part from the simulator. This applies only with `isPartial`. */
	readonly isSimulated?: true;
};
