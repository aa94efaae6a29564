/** What must be true while a fault is in force. A fault states that from its targets, apart from the effects that it chooses. */
import type {CableId, DeviceId} from '../../core/ids.ts';
import type {Impairment} from '../../model/network/network.types.ts';
import type {ContainerOnNode} from './containers.ts';
import type {DaemonName, EffectDirection} from './effect.types.ts';
import type {RunState} from './effective.ts';

export type ServerPair = readonly [DeviceId, DeviceId];

/** `corosync` means its links between two nodes, and every network between other servers. */
export type Networks = 'corosync' | 'all' | 'outside-tunnels';

type Halted = Exclude<RunState, 'running'>;

type OnCable = {readonly cable: CableId; readonly direction: EffectDirection};

type Facts = {
	/** No server exchanges a packet with one of another side. */
	apart: {readonly sides: readonly (readonly DeviceId[])[]; readonly networks: Networks};
	/** These servers reach each other, if they do without a fault. */
	'in-contact': {readonly pairs: readonly ServerPair[]};
	device: {readonly device: DeviceId; readonly state: Halted};
	/** One of the device's two power supplies has no feed. */
	'one-supply': {readonly device: DeviceId};
	daemon: {readonly device: DeviceId; readonly daemon: DaemonName; readonly state: Halted};
	container: {readonly container: ContainerOnNode; readonly state: Halted};
	/** The cable passes no packet, and its link is up or down. */
	'dead-cable': OnCable & {readonly hasLink: boolean};
	/** The cable has these settings, and `extraDelayMs` on top of their one-way delay. */
	'impaired-cable': OnCable & {
		readonly settings: Partial<Impairment>;
		readonly extraDelayMs: number;
	};
	/** The cable delays or loses more than the design says. */
	'congested-cable': OnCable;
	/** The cable ends at another port than the design says. */
	'moved-cable': {readonly cable: CableId};
	'no-multicast-on-cable': {readonly cable: CableId};
	'no-multicast-in-tunnel': {readonly device: DeviceId; readonly overlay: string};
	mtu: {readonly device: DeviceId; readonly port: string; readonly mtuBytes: number};
	'blocked-port': {
		readonly device: DeviceId;
		readonly protocol: 'tcp' | 'udp';
		readonly portNumber: number;
	};
	/** Bulk traffic begins or ends at one of these servers. */
	traffic: {readonly devices: readonly DeviceId[]};
	/** The cluster has taken an administrator's order, such as a migration. */
	'carried-out': object;
};

export type Postcondition<Kind extends keyof Facts = keyof Facts> = {
	[Each in Kind]: {readonly kind: Each} & Facts[Each];
}[Kind];
