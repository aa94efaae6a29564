/** The state of a running lab, which its wiring, daemons, faults and probes share. */
import type {Container} from 'dockerode';
import {bug, unavailable} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {AttachRequest} from '../interface/attach.types.ts';
import type {DaemonName, Effect} from '../interface/effect.types.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import type {Device, Network} from '../../model/network/network.types.ts';
import type {Life} from './attached/life.types.ts';
import type {DockerClient} from './client.ts';
import type {DockerHost} from './docker-host.ts';
import type {DaemonRun} from './processes/daemons.ts';
import type {MissingFeatures} from './layer2/kernel-features.ts';
import type {LiveJournal} from './live-journal.ts';
import type {Lateness} from './panel/lateness.ts';
import type {MachineLoad} from './machine-load.ts';
import type {PanelClient} from './panel/panel-client.ts';
import type {RealTime} from './panel/real-time.ts';
import type {LabTraffic} from './traffic/traffic.types.ts';

export type Lab = {
	readonly client: DockerClient;
	readonly network: Network;
	/** The kernel features that the design needs and the Docker host lacks. */
	readonly missing: MissingFeatures;
	readonly seed: number;
	readonly journal: LiveJournal;
	readonly panel: PanelClient;
	readonly realTime: RealTime;
	readonly lateness: Lateness;
	readonly machine: DockerHost;
	readonly load: MachineLoad;
	readonly traffic: LabTraffic;
	readonly nodes: ReadonlyMap<DeviceId, LabNode>;
	/** The effects in force, oldest first. */
	readonly active: () => readonly Effect[];
	/** Resets a server. It is off when the promise resolves, and boots later. */
	readonly reset: (device: DeviceId) => Promise<void>;
};

/** A device's container and what runs in it. */
export type LabNode = {
	readonly device: Device;
	readonly container: Container;
	/** The host's pid of the container's first process, or `null` while it is down. */
	pid: number | null;
	/** Whether the lab itself is stopping the container, so that its exit is expected. */
	ending: boolean;
	/** Whether the node's processes are paused. No process can be started then. */
	frozen: boolean;
	/**
	 * The time at which the node or one of its daemons was last thawed. A stall that ends then comes from the fault and
	 * not from the host.
	 */
	thawedAtMs: number;
	/** The node's corosync.conf, if a scenario has replaced that of the design. */
	config?: Cluster;
	/** The process that answers the probes of other nodes. */
	responder: DaemonRun | null;
	/** The daemons that run now. */
	readonly running: Map<DaemonName, DaemonRun>;
	/** The start function of each daemon that should run here, in boot order. */
	readonly wanted: Map<DaemonName, () => Promise<void>>;
	/** Set-up steps that run again after the daemons at each boot. */
	readonly afterBoot: (() => Promise<void>)[];
	/** The user's own containers in this node's network namespace. */
	readonly attached: AttachedContainer[];
	/** The daemons that the lab is stopping on purpose, so that their exit is not unexpected. */
	readonly expectedEnds: Set<DaemonName>;
};

export type AttachedContainer = {
	readonly container: Container;
	readonly request: AttachRequest;
	readonly life: Life;
	readonly ownHost: OwnHost | undefined;
	/** Resolves when its log has been read up to its last exit. */
	untilLogged: () => Promise<void>;
	/** The listeners on this machine for the container's mapped ports, and the streams of its log. */
	readonly connections: {readonly close: () => void}[];
	/** What the lab has done to the container, and has to undo when the fault ends. */
	held: 'down' | 'paused' | null;
	/** Waits until the container serves. Without it, the container's health check decides. */
	waitStrategy: (() => Promise<void>) | null;
};

/** The container from which a service has its host name and its /etc/hosts. */
export type OwnHost = {
	readonly id: string;
	/** Resolves when it is in its node's network. */
	readonly start: () => Promise<void>;
	readonly remove: () => Promise<void>;
	readonly writeHosts: (text: string) => Promise<void>;
};

export type PortListener = {readonly port: number; readonly close: () => void};

export function labNodeOf(lab: Pick<Lab, 'nodes'>, device: DeviceId): LabNode {
	return lab.nodes.get(device) ?? bug(`The lab has no device ${device}`);
}

/** @throws RingproofError (69) if a user's container or command cannot start there now */
export function runningNode(lab: Lab, device: DeviceId, what: 'container' | 'command'): LabNode {
	const node = labNodeOf(lab, device);
	if (!canRun(node)) {
		const message = `No ${what} can start on ${device} while it is down or frozen.`;
		const remedy = 'Start it before the fault, or clear the fault first.';
		throw unavailable('node-down', message, {remedy});
	}
	return node;
}

/** Whether a node can run commands, which it cannot while it is down or paused. */
export const canRun = (node: LabNode): boolean => node.pid !== null && !node.frozen;
