/** What files say of routes from machine to machine. */

export type FrrInterface = {
	readonly name: string;
	/** The routing protocol, or `null` if the interface's section names none. */
	readonly protocol: 'openfabric' | 'ospf' | null;
	/** Whether the interface's address is announced without looking for neighbours there. */
	readonly isPassive: boolean;
	readonly helloSeconds: number | null;
	readonly helloMultiplier: number | null;
	readonly deadSeconds: number | null;
};

export type FrrConfig = {
	/** The routing protocols, such as `openfabric`, `ospf` and `bgp`. */
	readonly protocols: readonly string[];
	readonly interfaces: readonly FrrInterface[];
	/** Interfaces with an address in one of these speak OSPF too. */
	readonly ospfNetworks: readonly string[];
};

/** A node's part in a fabric of Proxmox VE. */
export type FabricNode = {readonly node: string; readonly interfaces: readonly FrrInterface[]};

/** A route to a single address. */
export type HostRoute = {
	readonly to: string;
	/** `null`: the address is a neighbour itself. */
	readonly via: string | null;
	readonly device: string;
	/** `static`: not made by a daemon of FRR. */
	readonly protocol: 'openfabric' | 'ospf' | 'static';
};

/** A route to a subnet that somebody has written down. */
export type SubnetRoute = {readonly subnet: string; readonly via: string};
