/** The state of a simulated OpenVPN overlay in server mode, and the packets that its daemons exchange. sessions.ts has the state machine. */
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
	/** Counts the connection attempts of all clients, and so gives each `attempt` a unique number. */
	attempts: number;
};

/** The daemon on one member, which is the server or a client. */
export type OpenvpnNode = TunnelProcess & {
	readonly member: OverlayMember;
	/** By peer. The server has a session for each client, and a client has at most one, with the server. */
	readonly sessions: Map<DeviceId, OpenvpnSession>;
	/** Whether the daemon has finished starting and listens for packets. It stays `true` while the daemon is frozen. */
	running: boolean;
	/** Whether the history has its `ready` event for this start. The server is ready once it listens, and a client once it has connected. */
	ready: boolean;
	/** A client's failed attempts in a row, which decide the pause before the next. As in OpenVPN, it is 1 after a start and 0 after connecting. */
	failures: number;
};

/** A connection as one of its ends sees it. The tunnel works while both ends are `up` and have the same `attempt`. */
export type OpenvpnSession = {
	readonly peer: DeviceId;
	readonly attempt: number;
	/** Whether this end has finished the handshake. */
	up: boolean;
	/** When this end last heard its peer. The keepalive timeout counts from then. */
	heardMs: number;
};

/** A control packet. The handshake is the client's `hello`, the server's `welcome` and the client's `keys`. After that, both send `ping`. */
export type Control = {
	readonly kind: 'hello' | 'welcome' | 'keys' | 'ping';
	readonly from: DeviceId;
	readonly attempt: number;
};
