/** What Pacemaker's configuration (the CIB) says. Of agents' parameters only a few are kept, since others are passwords. */

export type Cib = {
	/** `admin_epoch` and `epoch`: the higher one is in force. */
	readonly version: readonly [number, number];
	readonly properties: ReadonlyMap<string, string>;
	/** The name of each node by its id, which is corosync's nodeid. */
	readonly nodeNames: ReadonlyMap<string, string>;
	readonly standbyNodes: readonly string[];
	readonly fenceDevices: readonly CibFenceDevice[];
	/** The fencing levels in the order in which they are tried. All devices of a level have to succeed. `node` is empty for a pattern. */
	readonly fenceLevels: readonly {readonly node: string; readonly devices: readonly string[]}[];
	/** The `priority` of each resource that is no fence device. */
	readonly priorities: readonly number[];
	readonly resources: readonly CibResource[];
	readonly locations: readonly {
		readonly resource: string;
		readonly node: string;
		readonly score: number;
	}[];
	readonly colocations: readonly {
		readonly resource: string;
		readonly other: string;
		readonly score: number;
	}[];
	/** The mandatory ones: `next` runs only while `first` does. */
	readonly orders: readonly {readonly first: string; readonly next: string}[];
};

export type CibFenceDevice = {
	/** The device's own id, and that of the group or clone that it is in. */
	readonly ids: readonly string[];
	readonly agent: string;
	/** `null`: the agent finds out whom it can fence. */
	readonly hosts: readonly string[] | null;
	readonly address: string | null;
	/** The fencing delay for each node. The key `*` stands for all nodes. */
	readonly delaysMs: ReadonlyMap<string, number>;
	/** The longest random delay, or 0 without one. */
	readonly delayMsMax: number;
};

/** What moves as a whole: a primitive, a group or a clone. */
export type CibResource = {
	/** The resource's own id, and then those of its parts. */
	readonly ids: readonly [string, ...string[]];
	readonly kind: 'single' | 'clone' | 'promotable';
	readonly agents: readonly string[];
	readonly drbdResources: readonly string[];
	readonly isManaged: boolean;
	readonly stickiness: number;
	/** `null`: the file has no status, or it runs nowhere. */
	readonly runsOn: string | null;
};
