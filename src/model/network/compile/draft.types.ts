/** Devices while they are compiled: ports are still added, and each knows where it was written. */
import type {CableId, OverlayId} from '../../../core/ids.ts';
import type {DocumentPath} from '../../../core/places.ts';
import type {PortStack, PortVlans} from '../layer2.types.ts';
import type {InterfaceAddress, Router, Server, Switch} from '../network.types.ts';

export type DraftPort = {
	readonly name: string;
	mtuBytes: number;
	addresses: readonly InterfaceAddress[];
	fabricAddress?: InterfaceAddress;
	readonly gateway: string | null;
	cable: CableId | null;
	readonly overlay: OverlayId | null;
	over: PortStack | null;
	vlans: PortVlans | null;
	/** The interface, or for an overlay's port the member's address. */
	readonly path: DocumentPath;
};

type Draft<Kind extends {ports: unknown}> = Omit<Kind, 'ports'> & {
	readonly ports: DraftPort[];
	readonly path: DocumentPath;
};

export type DraftServer = Omit<Draft<Server>, 'routes'> & {
	/** Filled in once the ports of the server's tunnels have been added. */
	routes: Server['routes'];
};
export type DraftSwitch = Omit<Draft<Switch>, 'implementation' | 'dropsBpdus'> & {
	readonly mtuBytes: number;
	/** Chosen when its ports are known. */
	implementation: Switch['implementation'];
	dropsBpdus?: true;
};
export type DraftRouter = Draft<Router>;
export type DraftDevice = DraftServer | DraftSwitch | DraftRouter;

/** The devices by name. Servers come first, then switches, then routers, each in the design's order. */
export type DraftDevices = ReadonlyMap<string, DraftDevice>;
