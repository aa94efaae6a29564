/** The inputs of a search for a frame's route over layer 2 (explore.ts). */
import type {DeviceId} from '../../../core/ids.ts';
import type {Fabric} from './fabric.ts';
import type {FabricDevice, PortEnd} from './fabric.types.ts';
import type {Encapsulation, PacketGate, RouteNode} from './frames.ts';

export type LayerTwo = {
	readonly fabric: Fabric;
	readonly gates: Gates;
	/** By overlay id; filled in once the overlays exist. */
	readonly overlays: ReadonlyMap<string, OverlayRouting>;
	/** Ports of bridges that speak a spanning tree protocol, as `device.port`, with their place among all of them. */
	readonly speakingPorts: ReadonlyMap<string, number>;
};

/** Makes the gates of a route. A gate is a point that may delay or drop a packet. */
export type Gates = {
	/** A server that routes, by the port that packets leave it through. */
	readonly forwarder: (out: PortEnd, around: Encapsulation) => PacketGate;
	/** The bonds, bridges and VLANs below a sender's interface; `null`: they pass whatever it and its NICs do. */
	readonly stack: (start: PortEnd, around: Encapsulation) => PacketGate | null;
	readonly device: (device: FabricDevice) => PacketGate;
	/** A receiver of multicast, whom the bridges of the domain may have forgotten. */
	readonly group: (domain: GroupDomain, receiver: FabricDevice) => PacketGate;
	/** A switch's port that limits multicast; `null`: it does not. */
	readonly storm: (end: PortEnd) => PacketGate | null;
};

/** What the bridges that a multicast frame passes do about groups; known when all have been looked at. */
export type GroupDomain = {
	/** Some bridge forgets listeners that nobody asks; a server's Linux bridge floods instead (br_multicast_querier_exists). */
	forgets: boolean;
	/** Devices that ask for listeners while they have power. */
	readonly queriers: Set<FabricDevice>;
};

/** The tunnels of an overlay. */
export type OverlayRouting = {
	readonly carriesMulticast: boolean;
	/** To whom the device sends frames of this kind at present. */
	readonly neighbours: (device: FabricDevice, kind: Quest['kind']) => readonly PortEnd[];
	/** Whether it passes frames of one tunnel on to another. */
	readonly relays: (device: FabricDevice) => boolean;
	/** Returns the route through a tunnel and on to `next`, or `null` if the underlay has no path. `around` is what outer tunnels add. */
	readonly tunnel: (
		ends: {readonly from: FabricDevice; readonly to: FabricDevice},
		around: Encapsulation,
		next: RouteNode,
	) => RouteNode | null;
};

/** The frame whose route is searched. */
export type Quest = {
	readonly start: PortEnd;
	readonly kind: 'unicast' | 'multicast' | 'spanning-tree';
	/** Names the sender and the receiver. Bonds choose a NIC by its hash. */
	readonly flow: string;
	readonly around: Encapsulation;
	/** The only server that the frame is for; `null`: none, only routers and loops matter. Not given: any. */
	readonly to?: DeviceId | null;
	/** Returns how the route goes on at a port that gets the frame, usually with an arrival. It is `null` if the frame is not for that port. */
	readonly land: (end: PortEnd) => RouteNode | null;
};
