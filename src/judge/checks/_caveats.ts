/** The failures that checks warn of, as ids of the impact table, and the words that several of them share. */
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {interchangeableDomains} from '../../model/network/queries/distinct-failures.ts';
import {plugsBelow} from '../../model/network/queries/guest-network.ts';
import type {Caveat} from './check.types.ts';
import type {StoragePause} from '../../model/workload/storage-pauses.ts';
import {findStore} from '../../model/workload/storage/index.ts';

const RESET = 'nodes may be reset';

export const RESET_CELLS: Caveat['cells'] = {guests: RESET, users: RESET};

/** The failures of the cables beneath a port. */
export const cableFailuresAt = (network: Network, port: PortRef): readonly string[] =>
	plugsBelow(network, port).map(({cable}) => `${cable.kind}:${cable.id}`);

/** The failures that make a port go silent: that of its server, and that of its cable if it has only one. */
export function silencingFailures(network: Network, port: PortRef): readonly string[] {
	const cables = cableFailuresAt(network, port);
	return [`server:${port.device}`, ...(cables.length === 1 ? cables : [])];
}

/** The failures that lead to a pause: those that silence a brick, or the loss of an array's controller. */
export const pausingFailures = (
	network: Network,
	{store, volume}: StoragePause,
): readonly string[] =>
	volume === null
		? (findStore(network, store)?.dataHosts ?? []).map(host => `server:${host}`)
		: volume.bricks.flatMap(brick => silencingFailures(network, brick));

/** A failure with all that are interchangeable with it, since checks try only one of them. */
export const withAlike = (network: Network, failure: string): readonly string[] =>
	interchangeableDomains(network)
		.find(group => group.some(({id}) => id === failure))
		?.map(({id}) => id) ?? [failure];
