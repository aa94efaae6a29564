/** Paths and hearers in a network of which something may be out of order. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, PortRef} from '../network.types.ts';
import {findHearers, findPath} from './find-path.ts';
import {loopsFrom} from './flood.ts';
import type {Arrival, Path, PathQuestion} from './path.types.ts';
import {NOTHING_REMOVED, type Removal} from './removal.ts';
import {viewOf} from './view.ts';
import {serversOf} from './lookup.ts';

/** Returns a packet's path, or `null` if it does not arrive. Throws if the address is the sender's own. */
export function pathTo(
	network: Network,
	question: PathQuestion,
	removal: Removal = NOTHING_REMOVED,
): Path | null {
	return findPath(viewOf(network, removal), question);
}

/** Who hears a frame that leaves this port, and how it gets there; keys are `device.port`. */
export function hearersOf(
	network: Network,
	start: PortRef,
	{
		removal = NOTHING_REMOVED,
		multicast = false,
	}: {readonly removal?: Removal; readonly multicast?: boolean} = {},
): ReadonlyMap<string, Arrival> {
	return findHearers(viewOf(network, removal), start, multicast);
}

/** Switches and servers with bridges at which frames go round, because nothing keeps a loop of cables open. */
export function broadcastLoops(network: Network): readonly DeviceId[] {
	const view = viewOf(network, NOTHING_REMOVED);
	const nics = serversOf(network).flatMap(({id, ports}) =>
		ports.filter(({cable}) => cable !== null).map(({name}) => ({device: id, port: name})),
	);
	return uniq(nics.flatMap(nic => [...loopsFrom(view, nic)])).sort();
}

/** Returns the devices at which the frames from one port circle in the healthy network. */
export function loopsBeyond(network: Network, port: PortRef): readonly DeviceId[] {
	return [...loopsFrom(viewOf(network, NOTHING_REMOVED), port)].sort();
}
