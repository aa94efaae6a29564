/** Keeps the guests' network known when a repair gives the nodes another one. */
import {uniq} from 'es-toolkit/array';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {guestPortsOf} from '../../../model/network/queries/guest-network.ts';
import {memberIds, portOf} from '../../../model/network/queries/lookup.ts';

/** Writes the guests' network into the design. A plain NIC is assumed to carry the guests only while it is the node's only network. */
export function nameGuestNetwork(draft: DesignSpec, before: Network): void {
	const found = memberIds(before).map(node => guestPortsOf(before, node));
	const ports = found.flatMap(guestPorts => guestPorts.ports).map(port => portOf(before, port));
	const [name, ...others] = uniq(ports.map(({name}) => name));
	const isPlain = ports.every(({over, gateway}) => over?.kind !== 'bridge' && gateway === null);
	if (isPlain && others.length === 0 && found.every(({isKnown}) => isKnown)) {
		for (const guest of Object.values(draft.services ?? {})) {
			guest.network ??= name;
		}
	}
}
