/** The cables that carry paths and tunnels. */
import type {DeviceId} from '../../core/ids.ts';
import {memoizePair} from '../../core/memoize.ts';
import type {Cable, Network, Overlay} from '../../model/network/network.types.ts';
import {underlayQuestion} from '../../model/network/queries/nat.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import type {Path} from '../../model/network/queries/path.types.ts';
import type {CableDirection} from '../../model/network/queries/removal.ts';

export type CableStep = {readonly cable: Cable['id']; readonly direction: CableDirection};

/** A tunnel's packets travel over cables, too. */
export const cableStepsOf = ({steps}: Path): readonly CableStep[] =>
	steps.flatMap(step => (step.kind === 'cable' ? [step] : cableStepsOf(step.path)));

type TunnelCables = {
	readonly tunnel: Overlay['tunnels'][number];
	readonly from: DeviceId;
	readonly to: DeviceId;
	readonly cables: readonly Cable['id'][];
};

/** Lists each tunnel from both of its ends, with the cables that it takes while nothing is broken. */
export const listTunnelCables = memoizePair(
	(network: Network, overlay: Overlay): readonly TunnelCables[] =>
		overlay.tunnels
			.flatMap(tunnel => [
				{tunnel, from: tunnel.a, to: tunnel.b},
				{tunnel, from: tunnel.b, to: tunnel.a},
			])
			.flatMap(ends => {
				const path = pathTo(network, underlayQuestion(network, overlay, ends));
				return path ? {...ends, cables: cableStepsOf(path).map(({cable}) => cable)} : [];
			}),
);
