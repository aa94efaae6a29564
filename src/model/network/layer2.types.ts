/** The types of the layers between a NIC and an address: VLANs, bonds and bridges. */

/** A port made of other ports of its own device, by their names. */
export type PortStack = VlanPort | BondPort | BridgePort;

/** A VLAN interface, which gets the frames with this tag from the port below. */
export type VlanPort = {readonly kind: 'vlan'; readonly port: string; readonly tag: number};

/** A bond, which joins several NICs into one interface. */
export type BondPort = {
	readonly kind: 'bond';
	/** Its NICs. The primary one comes first, and a bond that uses one NIC starts with the first. */
	readonly ports: readonly string[];
	readonly mode: BondMode;
	/** The LACP rate, or `null` without LACP. `slow` notices a dead link after 90 s, and `fast` after 3 s. */
	readonly lacpRate: 'slow' | 'fast' | null;
	/** The switch's LACP rate, if it differs from the bond's. */
	readonly switchLacpRate?: 'slow' | 'fast';
	/** The interval of link monitoring, if the design states it. 0 turns monitoring off. */
	readonly miimonMs?: number;
	readonly downdelayMs?: number;
	/** Set if the bond returns to its first NIC as soon as that has a link again. */
	readonly failsBack?: true;
	/** Set if commands give it an ARP monitor, which counts as the usual link monitoring. */
	readonly hasArpMonitor?: true;
	/** Set if Open vSwitch makes the bond, because it is a port of such a bridge. */
	readonly isOvs?: true;
	/** The name of a switch's aggregate, which the members of an MLAG pair share. */
	readonly lag?: string;
};

/** The kernel's modes (Documentation/networking/bonding.rst) and Open vSwitch's (ovs-vswitchd.conf.db(5), bond_mode). */
export type BondMode =
	| 'active-backup'
	| 'balance-rr'
	| 'balance-xor'
	| 'broadcast'
	| '802.3ad'
	| 'balance-tlb'
	| 'balance-alb'
	| 'balance-slb'
	| 'balance-tcp';

/** A bridge inside a server. The port itself is the server's own interface on that bridge. */
export type BridgePort = {
	readonly kind: 'bridge';
	readonly ports: readonly string[];
	readonly implementation: 'linux-bridge' | 'openvswitch';
	readonly spanningTree: 'none' | 'stp' | 'rstp';
	/** The spanning tree priority. The lowest becomes the root, and the MAC address breaks ties (IEEE 802.1D, 9.2.5). */
	readonly priority: number;
	readonly igmpSnooping: boolean;
	readonly igmpQuerier: boolean;
};

/** The VLANs that a port of a bridge or switch allows. */
export type PortVlans = {
	/** The VLAN of untagged frames, or `null` if they are dropped. */
	readonly untagged: number | null;
	readonly tagged: readonly number[] | 'all';
	/** Set if `untagged` is VLAN 1 of a Linux bridge, which the bridge's own address and its unfiltered ports are in too. */
	readonly isBridgesOwn?: true;
};
