/**
 * Where an engine runs no OSDs, only the monitors report on Ceph, and a node without one reports nothing. Such a node's view is
 * worked out from the monitors' quorum and the remaining paths, by the rule of the forecast.
 */
import {uniq} from 'es-toolkit/array';
import type {CableId, DeviceId} from '../../../core/ids.ts';
import {unorderedPairs} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cablesBeneath} from '../../../model/network/queries/cables-beneath.ts';
import {areEndsJoined} from '../../../model/network/queries/joined-ends.ts';
import {possibleHosts} from '../../../model/network/queries/moved-guests.ts';
import {routeOf, sourceAddress} from '../../../model/network/queries/routes.ts';
import type {Ceph, EndPair, StackEnd} from '../../../model/network/workload.types.ts';
import {usersAsBuilt} from '../../../model/workload/storage-gaps.ts';
import {findStore} from '../../../model/workload/storage/index.ts';
import {devicesOfEnds, guestsOn} from '../../../model/workload/storage/kind.ts';
import type {StoreView} from '../../interface/workload-state.ts';
import {type BrokenParts, cephPaths} from '../tcp-paths.ts';
import {getOrCreate} from '../../../core/get-or-create.ts';

type CephUsers = {
	/** The servers that can use Ceph if every remaining path is found. */
	readonly possible: ReadonlySet<DeviceId>;
	/** Those that can use it even if nothing gets around the faults that keep links up. */
	readonly certain: ReadonlySet<DeviceId>;
};

/** Returns the monitors that some running node sees in quorum. */
export function monitorsInQuorum(
	views: ReadonlyMap<DeviceId, StoreView>,
	downDevices: ReadonlySet<DeviceId>,
): readonly DeviceId[] {
	const members = [...views].flatMap(([node, view]) =>
		view.state === 'available' && !downDevices.has(node) ? view.members : [],
	);
	return uniq(members)
		.filter(monitor => !downDevices.has(monitor))
		.sort();
}

/** The servers that hold Ceph's data or may run one of its guests, as far as the design gives them a way to it. */
export const cephClients = memoize((network: Network): readonly DeviceId[] => {
	const store = findStore(network, 'ceph');
	const hosts = guestsOn(network.workload, 'ceph').flatMap(possibleHosts);
	return store === undefined
		? []
		: uniq([...store.dataHosts, ...hosts]).filter(server =>
				usersAsBuilt(network)(store).has(server),
			);
});

export function cephUsers(
	network: Network,
	broken: BrokenParts,
	quorum: readonly DeviceId[],
): CephUsers {
	const known = usersByQuorum(cephPaths(network, broken));
	const key = quorum.join(' ');
	return getOrCreate(known, key, () => findUsers(network, broken, quorum));
}

const usersByQuorum = memoize<ReturnType<typeof cephPaths>, Map<string, CephUsers>>(
	() => new Map(),
);

const ruleOf = memoize((network: Network) => findStore(network, 'ceph')?.availability(network));

function findUsers(network: Network, broken: BrokenParts, quorum: readonly DeviceId[]): CephUsers {
	const {ceph} = network.workload;
	const rule = ruleOf(network);
	if (ceph === null || rule === undefined) {
		return {possible: new Set(), certain: new Set()};
	}
	const paths = cephPaths(network, broken);
	const monitors = ceph.monitors.filter(({device}) => quorum.includes(device));
	// Monitors that keep their quorum have got around the dead cables between them.
	const bypassed = new Set<CableId>(unorderedPairs(monitors).flatMap(paths.cablesBetween));
	const isPowered = (server: DeviceId): boolean => !broken.devices.includes(server);
	// The network with the index 0 is Ceph's public one, and any other is its cluster network.
	const reach = (node: DeviceId, other: DeviceId, networkIndex = 0) => {
		const ends = networkIndex === 0 ? ceph.publicNetwork : ceph.clusterNetwork;
		const [from, to] = [node, other].map(id => ends.find(({device}) => device === id));
		if (from === undefined || to === undefined || ![node, other].every(isPowered)) {
			return 'no';
		}
		const found = from === to ? 'yes' : paths.reach([from, to], bypassed);
		const areInQuorum = networkIndex === 0 && quorum.includes(node) && quorum.includes(other);
		return found === 'unknown' && areInQuorum ? 'yes' : found;
	};
	const routedReach = (pair: EndPair) => {
		if (areEndsJoined(network, pair)) {
			return paths.reach(pair, bypassed);
		}
		// The design does not describe the router, so only the server's own cables are known.
		const portCables = cablesBeneath(network, pair[0].device, pair[0].port);
		const isHit = broken.effects.some(
			effect => 'cable' in effect && portCables.includes(effect.cable),
		);
		return isHit || broken.effects.some(effect => 'servers' in effect) ? 'unknown' : 'yes';
	};
	const usersWith = (isEnough: (found: ReturnType<typeof reach>) => boolean) => {
		const {users} = rule({
			isPowered,
			hasShutDown: server => broken.shutDown?.includes(server) === true,
			runs: server => quorum.includes(server),
			isQuorate: () => true,
			hasLink: ({device}) => isPowered(device),
			connected: (node, other, networkIndex) => isEnough(reach(node, other, networkIndex)),
		});
		const hasWay = (server: DeviceId): boolean =>
			devicesOfEnds(ceph.publicNetwork).includes(server) ||
			routedPairs(network, {...ceph, monitors}, server).some(pair => isEnough(routedReach(pair)));
		return new Set(users.filter(hasWay));
	};
	return {
		possible: usersWith(found => found !== 'no'),
		certain: usersWith(found => found === 'yes'),
	};
}

/** Pairs the address from which a server without one on Ceph's public network reaches each monitor with that monitor. */
function routedPairs(network: Network, {monitors}: Ceph, device: DeviceId): readonly EndPair[] {
	return monitors.flatMap((monitor): readonly EndPair[] => {
		const {port, gateway} = routeOf(network, device, monitor.address) ?? {};
		const address = port && sourceAddress(port, monitor.address, gateway);
		if (port === undefined || address === undefined || address === null) {
			return [];
		}
		const clientEnd: StackEnd = {device, port: port.name, address};
		return [[clientEnd, monitor]];
	});
}
