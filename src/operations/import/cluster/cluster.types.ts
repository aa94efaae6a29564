/** The cluster that the files describe together: what they say, put in one place, and nothing added. */
import type {MachineFacts, Interface, Origin} from '../facts.types.ts';
import type {FrrInterface, HostRoute, SubnetRoute} from '../routing.types.ts';

export type RingLink = {
	readonly number: number;
	/** Each node's address, by the node's name. */
	readonly addresses: ReadonlyMap<string, string>;
};

/** How a machine knows the way to the loopback addresses of others. */
export type LoopbackRouting = {
	readonly protocol: HostRoute['protocol'];
	/** What frr.conf or fabrics.cfg says of each interface that leads to them. The list is empty without those files. */
	readonly timers: readonly FrrInterface[];
	/** Where that file says it. */
	readonly from?: Origin | undefined;
	/** No file names the protocol or its interfaces. */
	readonly isGuessed?: true;
};

export type ImportedNode = {
	readonly name: string;
	readonly role: 'member' | 'arbiter' | 'bystander';
	readonly nodeid: number | null;
	readonly votes: number | null;
	/** It is `NO_FACTS` if nobody handed in a report of this node. */
	readonly facts: MachineFacts;
	/** No file has its interfaces. */
	readonly isAssumed: boolean;
	readonly interfaces: readonly Interface[];
	/** The bridges that guests use, and that lead to other nodes. */
	readonly guestBridges?: readonly string[];
	/** How the node routes. It is set only if the node has a report, and a loopback address for the others. */
	readonly spoken?: LoopbackRouting;
	/** The routes of a node without files, in the way of those that another node has. */
	readonly assumedRoutes?: readonly SubnetRoute[];
	/** The routes into a provider's routed private network, each with the NIC that has a /32 in it. */
	readonly providerRoutes?: readonly (SubnetRoute & {readonly nic: string; readonly mtu: number})[];
	/** The node's section in corosync.conf, or `null` if it has none. */
	readonly from: Origin | null;
};
