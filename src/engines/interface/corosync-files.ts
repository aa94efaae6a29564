/** The interface through which a scenario changes and inspects each node's corosync.conf. */
import type {DeviceId} from '../../core/ids.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import type {Happening} from './history.types.ts';

export type CorosyncFiles = {
	/** Replaces the node's local file, and starts qnetd on the arbiter that it names. A running corosync does not notice. */
	readonly write: (node: DeviceId, config: Cluster) => Promise<void>;
	/** Runs `corosync-cfgtool -R`, with which every node in the partition rereads its local file. */
	readonly reload: (node: DeviceId) => Promise<void>;
	/** Returns a node's running configuration, or `null` if corosync does not answer. */
	readonly ask: (node: DeviceId) => Promise<RunningConfig | null>;
};

export type RunningConfig = {
	readonly version: number;
	/** The effective token timeout, including the coefficient. */
	readonly tokenMs: number;
	readonly connected: readonly {readonly peer: number; readonly link: number}[];
	/** Whether it refused its last reload. */
	readonly hasRefused: boolean;
};

export type ConfigChange = Extract<Happening, {kind: 'config'}>;
export type ConfigSurvey = Extract<Happening, {kind: 'configs'}>;

/** Returns the event for a reload that changes a link's address (exec/totemconfig.c, check_things_have_not_changed). */
export const refusedAddresses = (node: DeviceId, link: number): ConfigChange => ({
	kind: 'config',
	node,
	state: 'refused',
	text: `refused the reload and kept the old configuration, since an address on link ${link} cannot change while corosync runs`,
});

/** Returns the event for a node that starts with an old config_version (exec/cmap.c, cmap_sync_activate). */
export const outdatedVersion = (node: DeviceId, local: number, highest: number): ConfigChange => ({
	kind: 'config',
	node,
	state: 'outdated',
	text: `started with config_version ${local} while the cluster ran ${highest}, so corosync exited`,
});
