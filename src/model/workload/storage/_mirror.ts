/**
 * Forecasts which of two mirrored arrays serves after a failure. `src/engines/simulator/workload/mirror.ts` simulates
 * the same rule.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {StackEnd, StorageArray} from '../../network/workload.types.ts';
import type {Shortage, StorageState} from './kind.ts';

/** Returns the networks of the sync links, followed by that of the witness. */
export function mirrorNetworks([
	preferred,
]: readonly StorageArray[]): readonly (readonly StackEnd[])[] {
	const {syncNetworks = [], witnessNetwork = []} = preferred?.mirror ?? {};
	return witnessNetwork.length === 0 ? syncNetworks : [...syncNetworks, witnessNetwork];
}

/**
 * Returns the controllers that do not serve, even if they run. `firstNetwork` is the index of the first mirror network
 * among the store's.
 */
export function offlineControllers(
	[preferred, other]: readonly StorageArray[],
	{connected}: StorageState,
	firstNetwork: number,
): readonly DeviceId[] {
	const mirror = preferred?.mirror ?? null;
	if (preferred === undefined || other === undefined || mirror === null) {
		return [];
	}
	const {syncNetworks, witness} = mirror;
	const reaches = ({controllers}: StorageArray, peer: DeviceId, network: number): boolean =>
		controllers.some(controller => connected(controller, peer, firstNetwork + network));
	const isInSync = syncNetworks.some((_, link) =>
		other.controllers.some(peer => reaches(preferred, peer, link)),
	);
	if (isInSync) {
		return [];
	}
	const winner =
		witness === null
			? preferred
			: [preferred, other].find(array => reaches(array, witness, syncNetworks.length));
	return [preferred, other].flatMap(array => (array === winner ? [] : array.controllers));
}

/** Explains why the array that is left does not serve alone. */
export function takeoverShortages(
	arrays: readonly StorageArray[],
	{isPowered}: StorageState,
): readonly Shortage[] {
	const [left, ...others] = arrays.filter(({controllers}) => controllers.some(isPowered));
	const mirror = arrays[0]?.mirror ?? null;
	if (mirror === null || left === undefined || others.length > 0) {
		return [];
	}
	const {witness} = mirror;
	if (witness === null ? left === arrays[0] : isPowered(witness)) {
		return [];
	}
	return [{missing: 'witness', array: left.name, witness}];
}
