/** What the daemons of one OpenVPN overlay hold, and what they say to each other. */
import type {DeviceId} from '../../../../core/ids.ts';
import type {Overlay, OverlayMember} from '../../../../model/network/network.types.ts';
import type {OpenvpnOptions} from '../../../../model/overlays/openvpn.ts';
import type {World} from '../../world.ts';
import type {TunnelProcess} from '../daemon.ts';

export type Openvpn = {
	readonly world: World;
	readonly overlay: Overlay;
	readonly options: OpenvpnOptions;
	readonly nodes: ReadonlyMap<DeviceId, OpenvpnNode>;
	/** Counts connection attempts over all clients. */
	attempts: number;
};

export type OpenvpnNode = TunnelProcess & {
	readonly member: OverlayMember;
	readonly sessions: Map<DeviceId, OpenvpnSession>;
	running: boolean;
	/** Whether the daemon has reported since its last start that it works. */
	ready: boolean;
	/** A client's attempts since it was last connected, as OpenVPN counts them. */
	failures: number;
};

/** One end's idea of a session. The ends belong together while both name the same attempt. */
export type OpenvpnSession = {
	readonly peer: DeviceId;
	readonly attempt: number;
	up: boolean;
	heardMs: number;
};

export type Control = {
	readonly kind: 'hello' | 'welcome' | 'keys' | 'ping';
	readonly from: DeviceId;
	readonly attempt: number;
};
