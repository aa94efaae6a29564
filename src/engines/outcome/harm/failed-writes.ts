/** A guest whose write has failed has a read-only file system. It does not work again until it is restarted, although its disk is back. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Happening} from '../../interface/history.types.ts';

/** The node on which each such guest runs, by the guest's name. */
export type FailedWrites = Map<string, DeviceId>;

type Places = {
	readonly network: Network;
	/** The nodes on which the guest has been started, after the event. */
	readonly hostsOf: (guest: string) => readonly DeviceId[];
};

export function noteFailedWrites(failed: FailedWrites, event: Happening, places: Places): void {
	const {network, hostsOf} = places;
	// A guest that has left its node has been stopped. That forgets the error of one that is migrated live, too.
	for (const [name, node] of failed) {
		if (!hostsOf(name).includes(node) || isPowerLoss(event, node)) {
			failed.delete(name);
		}
	}
	if (event.kind === 'storage' && event.state === 'failed') {
		for (const {name, storage} of network.workload.services) {
			if (storage === event.store && hostsOf(name).includes(event.node)) {
				failed.set(name, event.node);
			}
		}
	}
}

const isPowerLoss = (event: Happening, node: DeviceId): boolean =>
	event.kind === 'device' && event.device === node && ['killed', 'stopped'].includes(event.state);
