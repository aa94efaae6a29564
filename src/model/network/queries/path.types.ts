/** What the queries about paths ask and answer. */
import type {CableId, DeviceId, OverlayId} from '../../../core/ids.ts';
import type {PortRef} from '../network.types.ts';
import type {CableDirection} from './removal.ts';

export type PathQuestion = {
	readonly from: DeviceId;
	readonly address: string;
	/** The port to leave by, where several are in the address's subnet: see `questionFrom`. */
	readonly port?: string | undefined;
	/** The outer addresses of the routers whose NAT the packet passes on its way in, the outermost first. */
	readonly via?: readonly string[] | undefined;
};

export type Path = {
	/** The port that the packet leaves its device through; its MTU is the first limit. */
	readonly fromPort: PortRef;
	readonly steps: readonly PathStep[];
	/** The devices in the order of travel, both ends included; only a tunnel's own path knows the devices beneath it. */
	readonly devices: readonly DeviceId[];
	/** If servers forward the packet, the path from each of them to the next. */
	readonly legs?: readonly Path[];
};

export type PathStep =
	| {readonly kind: 'cable'; readonly cable: CableId; readonly direction: CableDirection}
	| {
			readonly kind: 'tunnel';
			readonly overlay: OverlayId;
			readonly from: DeviceId;
			readonly to: DeviceId;
			/** The path of the tunnel's packets on the underlay. */
			readonly path: Path;
	  };

/** How a frame came to a port: by `step` from the arrival `from`. Both are `null` at the port where the frame started. */
export type Arrival = {
	readonly port: PortRef;
	readonly from: Arrival | null;
	readonly step: PathStep | null;
};
