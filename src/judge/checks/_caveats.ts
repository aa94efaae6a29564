/** Helpers for a check's `caveats`, which attach warnings to rows of the impact table. A row's id names its failure, such as `server:node1`. */
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {interchangeableDomains} from '../../model/network/queries/distinct-failures.ts';
import {plugsBelow} from '../../model/network/queries/guest-network.ts';
import type {Caveat} from './check.types.ts';
import type {StoragePause} from '../../model/workload/storage-pauses.ts';
import {findStore} from '../../model/workload/storage/index.ts';
import {FORMS} from '../../outcome/words/forms.ts';
import {hasId} from '../../core/named-items.ts';

const RESET = FORMS.cellWarning('reset');

export const RESET_CELLS: Caveat['cells'] = {guests: RESET, users: RESET};

/** The failures of the cables beneath a port. */
export const cableFailuresAt = (network: Network, port: PortRef): readonly string[] =>
	plugsBelow(network, port).map(({cable}) => `${cable.kind}:${cable.id}`);

/** The failures that make a port go silent: that of its server, and that of its cable if it has only one. */
export function silencingFailures(network: Network, port: PortRef): readonly string[] {
	const cables = cableFailuresAt(network, port);
	return [`server:${port.device}`, ...(cables.length === 1 ? cables : [])];
}

/** The failures that make a store pause its I/O: those that silence a Gluster brick, or the loss of an array's controller. */
export const pausingFailures = (
	network: Network,
	{store, volume}: StoragePause,
): readonly string[] =>
	volume === null
		? (findStore(network, store)?.dataHosts ?? []).map(host => `server:${host}`)
		: volume.bricks.flatMap(brick => silencingFailures(network, brick));

/** Returns a failure and all that are equivalent to it, such as the same cable of identical nodes. A check tries only one of such a group. */
export const withEquivalentFailures = (network: Network, failure: string): readonly string[] =>
	interchangeableDomains(network)
		.find(group => hasId(group, failure))
		?.map(({id}) => id) ?? [failure];
