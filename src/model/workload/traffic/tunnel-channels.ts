/**
 * The queues in a tunnel's software. A daemon has one thread and one queue, which all its peers and both directions share.
 * The kernel sends and receives on different processors, so each direction has its own.
 */
import {bug} from '../../../core/errors.ts';
import type {DeviceId, OverlayId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, Overlay} from '../../network/network.types.ts';
import {overlayOf} from '../../network/queries/lookup.ts';
import type {Path} from '../../network/queries/path.types.ts';

export type TunnelChannel = {
	readonly cable: null;
	readonly overlay: OverlayId;
	/** The name of the software in a sentence, such as `tunnel vpn on node1`. */
	readonly title: string;
	readonly rateBps: number;
	readonly queueBytes: number;
	readonly isServerQueue: false;
	/** Nothing overtakes in a tunnel's queue. */
	readonly isPrioritised: false;
};

type TunnelEnd = Readonly<Record<'sending' | 'receiving', TunnelChannel>>;

export function tunnelChannelsAt(overlay: Overlay, device: DeviceId): TunnelEnd {
	return endsOf(overlay).get(device) ?? bug(`${device} is no member of ${overlay.id}.`);
}

/** Returns the queues of all tunnels on a path, those beneath tunnels included. */
export function tunnelChannelsOn(network: Network, {steps}: Path): readonly TunnelChannel[] {
	return steps
		.filter(step => step.kind === 'tunnel')
		.flatMap(({overlay, from, to, path}) => [
			tunnelChannelsAt(overlayOf(network, overlay), from).sending,
			...tunnelChannelsOn(network, path),
			tunnelChannelsAt(overlayOf(network, overlay), to).receiving,
		]);
}

const endsOf = memoize(
	(overlay: Overlay): ReadonlyMap<DeviceId, TunnelEnd> =>
		new Map(
			overlay.members.map(({device}) => {
				const sending: TunnelChannel = {
					cable: null,
					overlay: overlay.id,
					title: `tunnel ${overlay.id} on ${device}`,
					rateBps: overlay.rateBps,
					queueBytes: overlay.queue.bytes,
					isServerQueue: false,
					isPrioritised: false,
				};
				return [device, {sending, receiving: overlay.queue.isShared ? sending : {...sending}}];
			}),
		),
);
