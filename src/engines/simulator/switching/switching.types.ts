/** What keeps layer 2 together in one simulation. */
import type {BfdEnd, BfdMessage} from '../../../model/cluster/layer2/bfd.ts';
import type {Bpdu, Bridge} from '../../../model/cluster/layer2/bridge-state.ts';
import type {LacpEnd, Lacpdu} from '../../../model/cluster/layer2/lacp.ts';
import type {DeviceId, OverlayId} from '../../../core/ids.ts';
import type {FabricBond, BondNic} from '../net/bond.ts';
import type {FabricDevice, PortEnd} from '../net/fabric.types.ts';
import type {RouteNode} from '../net/frames.ts';
import type {SimulatedWire} from '../net/wire.ts';

/** What a BPDU takes behind the headers of Ethernet and LLC, at most (IEEE 802.1D-2004, 9.3.3). */
export const BPDU_BYTES = 36;

export type Switching = {
	/** The bridges in order of rank. The first one becomes the root of whatever it reaches. */
	readonly bridges: readonly BridgeNode[];
	/** All their ports, bridge by bridge: whose each one is, and its number there. */
	readonly ports: readonly {readonly node: BridgeNode; readonly number: number}[];
	readonly bonds: readonly BondNode[];
	readonly bfd: readonly BfdSession[];
	/** The sessions' ends, by the `device.port` whose use they decide. */
	readonly bfdPorts: ReadonlyMap<string, BfdNode>;
	/** What servers that route for each other are about to notice. */
	readonly neighbours: Neighbours;
	/** The devices of the loop that was last recorded in the history, joined by commas. It is empty while there is none. */
	storm: string;
	/** The state of each port of a bond or bridge as it was last recorded, by `device.port`. It is `null` until a scenario begins. */
	recordedPorts: Map<string, string> | null;
};

/** The neighbour state of servers that route for each other. */
export type Neighbours = {
	/** The pending change of each hop: whether its server will know the neighbour, and from when. */
	readonly turns: Map<string, {readonly known: boolean; readonly atMs: number}>;
	/** The neighbour over which a server reaches another, keyed by both, as last recorded in the history. */
	readonly routes: Map<string, DeviceId | null>;
};

/** A bridge that speaks a spanning tree protocol, in its place. */
export type BridgeNode = {
	/** Several for an MLAG pair or a stack, which runs while one of them does. */
	readonly devices: readonly FabricDevice[];
	/** The physical ports behind each port number. */
	readonly ends: readonly (readonly PortEnd[])[];
	/** The outputs of the state machine that have not been carried out yet. */
	readonly outbox: {
		readonly forwards: {readonly port: number; readonly forwards: boolean}[];
		readonly messages: {readonly port: number; readonly bpdu: Bpdu}[];
	};
	/** Creates a fresh spanning tree state machine, as after a boot. */
	readonly make: () => Bridge;
	machine: Bridge;
	powered: boolean;
	/** The time of the next timer, or Infinity if none runs. */
	wakeMs: number;
};

/** A bond and what its NICs know. */
export type BondNode = {
	readonly bond: FabricBond;
	readonly nics: readonly {
		readonly nic: BondNic;
		readonly lacp: LacpLink | null;
		/** When the bond gives up a NIC that it still uses without a carrier. It is `null` unless such a delay is running. */
		downAtMs: number | null;
	}[];
	/** Looks at the NICs again, and tells the bridges if that changed anything. */
	readonly review: () => void;
};

/** LACP on one cable of a bond: the NIC's end, and that of whatever is at the other end. */
export type LacpLink = {
	readonly near: LacpEnd;
	readonly far: LacpEnd;
	readonly there: SimulatedWire;
	readonly back: SimulatedWire;
	/** The messages of the two ends that have not been sent yet. */
	readonly outbox: {readonly from: 'near' | 'far'; readonly message: Lacpdu}[];
	/** The switch at the far end has left its pair's LACP system id. */
	hasOtherPartner: boolean;
	/** Has the bond look which of its NICs it uses. */
	readonly changed: () => void;
	wakeMs: number;
};

/** BFD through one tunnel. */
export type BfdSession = {
	readonly overlay: OverlayId;
	readonly nodes: readonly [BfdNode, BfdNode];
	/** The messages of the two ends that have not been sent yet. */
	readonly outbox: {readonly from: 0 | 1; readonly message: BfdMessage}[];
	/** Has the bridges look at their ports. */
	readonly changed: () => void;
	wakeMs: number;
};

export type BfdNode = {
	readonly end: PortEnd;
	/** Between 0 and 1: nobody starts two switches at the same moment. */
	readonly phase: number;
	readonly machine: BfdEnd;
	/** The state that was last recorded in the history. */
	wasUp: boolean;
	/** The cached route to the other end, with the version of the network for which it holds. */
	way: {readonly version: number; readonly route: RouteNode | null} | null;
};
