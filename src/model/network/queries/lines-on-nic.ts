/** A hoster's private network is a VLAN on a NIC that has another line too: one plug, two uplinks. */
import type {CableId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Cable, Device, Network} from '../network.types.ts';

/** The uplinks that run as VLANs over the NICs at this cable's ends, and are lost with it. */
export function linesOnNic(devices: readonly Device[], {a, b}: Cable): readonly CableId[] {
	return [a, b].flatMap(({device: id, port: nic}) =>
		(devices.find(device => device.id === id)?.ports ?? [])
			.filter(({over}) => over?.kind === 'vlan' && over.port === nic)
			.flatMap(({cable}) => cable ?? []),
	);
}

/** The cable itself, and all lines that run over it. */
export const cablesLostWith = (network: Network, {kind, id}: Cable): readonly CableId[] =>
	cablesByDomain(network).get(`${kind}:${id}`) ?? [id];

const cablesByDomain = memoize(
	({failureDomains}: Network) => new Map(failureDomains.map(({id, cables}) => [id, cables])),
);
