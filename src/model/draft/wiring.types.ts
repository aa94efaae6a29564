import type {DesignSpec, ServiceSpec} from '../design/design.types.ts';

export type DraftWiring = Pick<
	DesignSpec,
	| 'sites'
	| 'providers'
	| 'power'
	| 'servers'
	| 'arrays'
	| 'switches'
	| 'cables'
	| 'uplinks'
	| 'overlays'
	| 'addresses'
> & {
	readonly routed?: Pick<DesignSpec['stack'], 'routing'>;
	/** The interfaces or tunnels that corosync's links go over, the first preferred. */
	readonly links: readonly string[];
	/** The interface that shared storage goes over; one for each path to an array. */
	readonly forStorage: readonly [string, ...string[]];
	/** The same for a QDevice's server that has a monitor or a brick. */
	readonly forArbitersStorage: string;
	/** How users reach each guest. */
	readonly access: Pick<ServiceSpec, 'network' | 'users' | 'addressMovesIn'>;
};
