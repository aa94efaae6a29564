/** The interface through which a user's test controls a lab. */
import type {Attachable, Identified} from '../../engines/interface/attach.types.ts';
import type {CommandResult} from '../../engines/interface/engine.types.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {ProbeResult, RttPair} from '../../engines/interface/probe.types.ts';
import type {WrittenExpectation} from '../../engines/scenario/expect.schema.ts';
import type {ActiveFault} from '../../engines/scenario/stepwise/fault-list.ts';
import type {ClaimResult} from '../../judge/scoring/tests/schema.ts';

/** A fault as a scenario's step has it, such as `{fault: 'cable-cut', target: 'cable:uplink1', mode: 'silent'}`. */
export type FaultStep = {
	readonly fault: string;
	/** One selector or a list of them. A side of a partition may be a list of its own. */
	readonly target: string | readonly (string | readonly string[])[];
	readonly [parameter: string]: unknown;
};

export type InjectedFault = {
	readonly id: string;
	/** The fault's title for people, such as `Power loss of node1`. */
	readonly title: string;
	/** Ends this fault alone, and does not wait for the recovery. A fault that has had no time first gets it. */
	readonly heal: () => Promise<void>;
};

export type AttachOptions = {
	/** The server from which connections to mapped ports come, so that they cross cables. Default: the container's own node. */
	readonly clientOn?: string;
	/** The container's name in logs and faults. Default: that of `withName`, or its first network alias, or its image's. */
	readonly name?: string;
};

/** The keys of a scenario's `rtt` probe. */
export type RoundTripOptions = {
	/** `ring:0` to `ring:7`, or `underlay`. Default: the first corosync link. */
	readonly path?: string;
	readonly count?: number;
	readonly interval?: string;
};

export type RoundTrips = Omit<RttPair, 'from' | 'to'> & {
	/** How a busy host has skewed the times; `null`: it has not. */
	readonly unreliable: string | null;
};

export type RunningCapture = {
	/** `missedFrames` came after the file was full. */
	readonly stop: () => Promise<{readonly pcap: Uint8Array; readonly missedFrames: number}>;
};

/** One service of a compose file on one node. */
export type ServiceContainer = Identified & {
	readonly name: string;
	readonly node: string;
	readonly getHost: () => string;
	/** The port on this machine that leads to one of the service's TCP `ports`. */
	readonly getMappedPort: (port: number) => number;
	/** Runs a list of words, or a line for `sh`, in the container. */
	readonly exec: (command: string | readonly string[]) => Promise<CommandResult>;
};

export type RunningLab = AsyncDisposable & {
	/** The lab's name for `ringproof exec`. It is empty in the simulator, and so is `image`. */
	readonly run: string;
	/** The image that the lab's nodes run. */
	readonly image: string;
	/** Starts the container with the node's interfaces and addresses. It goes down, freezes and boots with the node. */
	readonly attach: <Started extends Identified>(
		node: string,
		container: Attachable<Started>,
		options?: AttachOptions,
	) => Promise<Started>;
	/** Starts the services of a compose file, each on its node or on each of several, and resolves when they are healthy. */
	readonly compose: (
		file: string,
		place: Record<string, string | string[]>,
	) => Promise<readonly ServiceContainer[]>;
	/** Waits until a container serves again, by its wait strategy or else its health check. A name stands for all that have it. */
	readonly ready: (container: Identified | string) => Promise<void>;
	/** Resolves when the fault is in force. A fault with `for`, or one that ends by itself, resolves when it is over. */
	readonly inject: (step: FaultStep) => Promise<InjectedFault>;
	/** The faults in force, oldest first. */
	readonly faults: () => readonly ActiveFault[];
	/** Ends one fault, or all of them. If none is left it waits for the cluster; `false`: not everything came back. */
	readonly heal: (fault?: string | InjectedFault) => Promise<boolean>;
	/**
	 * Waits for a scenario's expectation, such as `{quorate: 'others', within: '15s'}`. Throws what was seen instead. If `within`
	 * ends before the cluster has settled, it has to keep holding, or else the next change or `stop` throws. `stop` waits for that.
	 * It also throws for a split brain, whatever is expected.
	 */
	readonly expect: (expectation: WrittenExpectation) => Promise<readonly ClaimResult[]>;
	/** Runs any step of a scenario, and returns the results of its probes. Throws for a probe with nothing to measure. */
	readonly step: (step: Readonly<Record<string, unknown>>) => Promise<readonly ProbeResult[]>;
	/** Waits until the cluster has settled. Resolves to `false` if it keeps changing. */
	readonly settle: () => Promise<boolean>;
	/** The nodes whose corosync runs, and has counted enough votes in its present membership. Throws without corosync. */
	readonly quorate: () => Promise<readonly string[]>;
	/** The running nodes by partition. More than one quorate partition is a split brain. Throws without corosync. */
	readonly partitions: () => Promise<
		readonly {readonly nodes: readonly string[]; readonly quorate: boolean}[]
	>;
	/** Runs a list of words, or a line for `sh`, on a device. The exit code is −1 if the device lost power meanwhile. */
	readonly exec: (device: string, command: string | readonly string[]) => Promise<CommandResult>;
	readonly roundTrip: (from: string, to: string, options?: RoundTripOptions) => Promise<RoundTrips>;
	/** Records the packets of a cable from now on. */
	readonly capture: (cable: string) => Promise<RunningCapture>;
	/** The log of one daemon or attached container on a device, or of all of them. */
	readonly logs: (device: string, daemon?: string) => Promise<string>;
	/** The report of the test so far, by default as HTML. It also works after `stop`. */
	readonly report: (format?: string) => Promise<string>;
	readonly history: () => readonly HistoryEvent[];
	/** Removes the lab and the attached containers. In a test that has called `expect`, it then throws for a split brain that no call has thrown. */
	readonly stop: () => Promise<void>;
};
