/** The queues of tunnels' software as wires. They pass every packet at once, until bulk traffic fills them. */
import {bug} from '../../../core/errors.ts';
import {memoize} from '../../../core/memoize.ts';
import {defaultImpairment} from '../../../model/network/compile/impairment.ts';
import {
	tunnelChannelsAt,
	type TunnelChannel,
} from '../../../model/workload/traffic/tunnel-channels.ts';
import {changedWireState} from '../../interface/effective.ts';
import type {RouteNode} from '../net/frames.ts';
import {createWire, type SimulatedWire} from '../net/wire.ts';
import type {World} from '../world.ts';

export const tunnelWiresOf = memoize(
	({network, prng}: World): ReadonlyMap<TunnelChannel, SimulatedWire> => {
		const idle = changedWireState(defaultImpairment(Infinity), {
			oneWayDelayMs: 0,
			jitterMs: 0,
			rateBps: null,
		});
		const channels = network.overlays.flatMap(overlay =>
			overlay.members.flatMap(({device}) => Object.entries(tunnelChannelsAt(overlay, device))),
		);
		return new Map(
			channels.map(([direction, channel]) => [
				channel,
				createWire(`${channel.title} ${direction}`, idle, prng),
			]),
		);
	},
);

/** Puts a queue of a tunnel's software in front of a route. */
export function throughQueue(world: World, channel: TunnelChannel, next: RouteNode): RouteNode {
	const wire =
		tunnelWiresOf(world).get(channel) ?? bug(`The simulator has no queue for ${channel.title}.`);
	return {kind: 'wire', wire, extraBytes: 0, pieceBytesMax: Infinity, next};
}
