/** One corosync.conf of a cluster that is being changed, and what an edit makes of it. */
import {quorumConfigOf} from '../../../model/cluster/votequorum/section.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster, Qdevice, QuorumSettings, Ring} from '../../../model/network/cluster.types.ts';
import {
	RETRANSMIT_MS_MIN,
	retransmitMsOf,
	totemSettings,
	writtenTotemOf,
	type WrittenTotem,
} from '../../../model/network/totem-timers.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';

export type ConfigFile = {
	readonly version: number;
	/** The node list. */
	readonly nodes: readonly DeviceId[];
	/** The settings, with every node of the design and its addresses, even those that `nodes` leaves out. */
	readonly settings: Cluster;
	readonly totem: WrittenTotem;
};

/** An edit of corosync.conf. Settings that it leaves out stay unchanged. */
export type ConfigEdit = {
	readonly addNodes: readonly DeviceId[];
	readonly removeNodes: readonly DeviceId[];
	/** The edit for each link number. `null` removes the link. */
	readonly links: readonly (readonly [number: number, edit: LinkEdit | null])[];
	readonly totem: Partial<WrittenTotem>;
	readonly quorum: Partial<QuorumSettings>;
	readonly knetMtuBytes?: number | null;
	readonly qdevice?: Qdevice | null;
};

export type LinkEdit = Partial<Pick<Ring, 'addresses' | 'knetLinkPriority'>> & {
	readonly heartbeat: Partial<Ring['heartbeat']>;
};

export function designedFile(cluster: Cluster): ConfigFile {
	return {
		version: 1,
		nodes: memberIds({cluster}),
		settings: cluster,
		totem: writtenTotemOf(cluster.totem),
	};
}

/** Applies an edit, and raises `config_version` by one. */
export function applyConfigEdit(
	{version, nodes, settings, totem}: ConfigFile,
	edit: ConfigEdit,
): ConfigFile {
	const {knetMtuBytes = settings.knetMtuBytes, qdevice = settings.qdevice} = edit;
	const listed = new Set(
		[...nodes, ...edit.addNodes].filter(node => !edit.removeNodes.includes(node)),
	);
	const rings = new Map(settings.rings.map(ring => [ring.linkNumber, ring]));
	for (const [number, link] of edit.links) {
		const ring = rings.get(number) ?? newRing(number);
		if (link === null) {
			rings.delete(number);
		} else {
			rings.set(number, {...ring, ...link, heartbeat: {...ring.heartbeat, ...link.heartbeat}});
		}
	}
	return {
		version: version + 1,
		nodes: devicesOfEnds(settings.members).filter(device => listed.has(device)),
		settings: {
			...settings,
			rings: [...rings.values()].sort((a, b) => a.linkNumber - b.linkNumber),
			quorum: {...settings.quorum, ...edit.quorum},
			knetMtuBytes,
			qdevice,
		},
		totem: {...totem, ...edit.totem},
	};
}

function newRing(linkNumber: number): Ring {
	return {
		linkNumber,
		over: `link ${linkNumber}`,
		addresses: [],
		multicastAddress: '',
		udpPort: 5405 + linkNumber,
		knetLinkPriority: 1,
		heartbeat: {intervalMs: null, timeoutMs: null, pongCount: null, precision: null},
	};
}

/** Returns the cluster as a corosync that reads the file sees it. */
export function clusterIn({version, nodes, settings, totem}: ConfigFile): Cluster {
	const isListed = ({device}: {readonly device: DeviceId}): boolean => nodes.includes(device);
	return {
		...settings,
		members: settings.members.filter(isListed),
		rings: settings.rings.map(ring => ({...ring, addresses: ring.addresses.filter(isListed)})),
		// corosync counts the nodes on link 0 for the token's coefficient (exec/totemconfig.c, totem_volatile_config_read).
		totem: totemSettings(totem, settings.rings[0]?.linkNumber === 0 ? nodes.length : 0),
		configVersion: version,
	};
}

/** Explains why `corosync -t` would refuse the file, or returns `null` if it is valid. */
export function findConfigFlaw(file: ConfigFile): string | null {
	const cluster = clusterIn(file);
	if (cluster.members.length === 0 || cluster.rings.length === 0) {
		return `it has no ${cluster.members.length === 0 ? 'node' : 'link'}`;
	}
	for (const {linkNumber, addresses} of cluster.rings) {
		const without = file.nodes.find(node => addresses.every(({device}) => device !== node));
		if (without !== undefined) {
			return `${without} has no address on link ${linkNumber}`;
		}
	}
	if (cluster.totem.consensusMs < cluster.totem.joinMs) {
		return '`consensus` is shorter than `join`';
	}
	if (retransmitMsOf(cluster.totem) < RETRANSMIT_MS_MIN) {
		return 'the token is too short for its retransmissions';
	}
	const quorum = quorumConfigOf(cluster);
	return quorum.ok ? null : quorum.error.message.replace(/\.$/, '');
}
