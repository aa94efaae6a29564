import {memoize} from '../../../core/memoize.ts';
import {sameRing} from '../../../model/cluster/totem/messages.ts';
import type {Fabric} from '../net/fabric.ts';
import {isLossy} from '../net/wire.ts';
import type {Corosync} from './corosync.types.ts';

/** The size of a token with all its headers. */
const PACKET_BYTES = 250;

/**
 * Whether a message to the whole ring would get through now. If the token cannot circulate, the message waits until a
 * new ring has formed.
 */
export function ringCarries({totem, cluster, processes}: Corosync): boolean {
	if (totem.phase !== 'operational') {
		return false;
	}
	for (const device of devicesIn(cluster)(totem.members)) {
		const member = processes.get(device);
		if (
			member === undefined ||
			!passesTokenOn(member) ||
			!sameRing(member.totem.ring, totem.ring)
		) {
			return false;
		}
	}
	return true;
}

const devicesIn = memoize(({members}: Corosync['cluster']) =>
	memoize((nodeids: readonly number[]) =>
		members.filter(({nodeid}) => nodeids.includes(nodeid)).map(({device}) => device),
	),
);

/** Whether the token can get lost by chance on its way round, so that only sending a message tells how long it takes. */
export function isRingLossy({world, totem, processes}: Corosync): boolean {
	return (
		hasLossyWire(world.fabric) &&
		[...processes.values()].some(
			member =>
				!member.gone &&
				sameRing(member.totem.ring, totem.ring) &&
				member.transport.loses(member.totem.tokenTarget),
		)
	);
}

const lastSearch = memoize(() => ({settings: -1, hasLossyWire: false}));

/** Most scenarios have no loss, so the wires are searched only after their settings have changed. */
function hasLossyWire(fabric: Fabric): boolean {
	const search = lastSearch(fabric);
	if (search.settings !== fabric.settings) {
		search.settings = fabric.settings;
		search.hasLossyWire = [...fabric.plugs.values()].some(({wire}) => isLossy(wire));
	}
	return search.hasLossyWire;
}

/** Whether a member runs, and has an open path to the next member of its ring. */
function passesTokenOn({gone, frozenSinceMs, nodeid, totem, transport}: Corosync): boolean {
	const isAlive = !gone && Number.isNaN(frozenSinceMs);
	return (
		isAlive && (totem.tokenTarget === nodeid || transport.reaches(totem.tokenTarget, PACKET_BYTES))
	);
}
