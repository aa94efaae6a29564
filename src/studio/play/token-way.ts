/** The way of corosync's token from server to server, as the network carries it now. */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {type CableStep, cableStepsOf} from './tunnel-cables.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import type {Removal} from '../../model/network/queries/removal.ts';
import type {Scene} from './scene.ts';
import {removalAt} from './removal-at.ts';

export type TokenHop = {
	readonly from: DeviceId;
	/** The cables of this hop, or `null` if nothing gets through, so that the token goes no further. */
	readonly cables: readonly CableStep[] | null;
};

/** Returns one round for each group of servers that count each other as members. A server that is alone passes no token. */
export function tokenRounds(network: Network, {moment}: Scene): readonly (readonly TokenHop[])[] {
	const members = network.cluster?.members ?? [];
	const groups = new Map<string, readonly number[]>();
	for (const {state, members: nodeids} of moment.nodes) {
		if (state === 'running' && nodeids.length > 1) {
			groups.set(nodeids.join(' '), nodeids);
		}
	}
	const gone = removalAt(network, moment);
	return [...groups.values()].map(nodeids => {
		const nodes = members.filter(({nodeid}) => nodeids.includes(nodeid)).map(({device}) => device);
		return nodes.map((from, index) => {
			const to = nodes[(index + 1) % nodes.length] ?? from;
			return {from, cables: cablesBetween(network, {from, to}, gone)};
		});
	});
}

function cablesBetween(
	network: Network,
	{from, to}: {readonly from: DeviceId; readonly to: DeviceId},
	gone: Removal,
): readonly CableStep[] | null {
	for (const {addresses} of network.cluster?.rings ?? []) {
		const address = addresses.find(({device}) => device === to)?.address;
		const path = address === undefined ? null : pathTo(network, {from, address}, gone);
		if (path !== null) {
			return cableStepsOf(path);
		}
	}
	return null;
}
