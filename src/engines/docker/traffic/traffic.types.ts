/** The bulk traffic that runs in a lab. */
import type {Flow} from '../../../model/network/traffic.types.ts';
import type {Scale} from './scale.ts';

export type LabTraffic = {
	scale: Scale;
	connections: readonly FlowConnection[];
	/** `false` once the lab has ended. */
	isOpen: boolean;
};

export type FlowConnection = {
	readonly flow: Flow;
	/** What the receiver has counted since the start. */
	readonly received: () => Received;
	readonly stop: () => Promise<void>;
};

export type Received = {readonly bits: number; readonly seconds: number};
