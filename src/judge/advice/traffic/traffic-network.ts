import type {CableId} from '../../../core/ids.ts';
import {minOf} from '../../../core/lists.ts';
import type {InterfaceChoice} from '../../../model/network/interface-choice.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {overlaysOn, pathFigures} from '../../../model/network/queries/figures.ts';
import {cableOf, memberIds, portKey} from '../../../model/network/queries/lookup.ts';
import type {Path} from '../../../model/network/queries/path.types.ts';
import {queuesOf} from '../../../model/network/queries/shared-queues.ts';
import {cablesOf} from '../../../model/network/queries/storage-paths.ts';
import {isTunnel, type RouteChannel} from '../../../model/workload/traffic/channels.ts';
import {type RepairKind, listWrittenNetworks, type DesignAsWritten} from '../_change.ts';
import {kindsIn, loadedTrip} from './_loaded-link.ts';
import {proposeTrafficMove} from './_move-traffic.ts';
import {cablesOfLinks, linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import {corosyncLinks, endsOfLinks, pathToPort} from '../../checks/_network.ts';
import {difference} from 'es-toolkit/array';

/** Moves migration, replication or backup traffic to another network that its servers already have. */
export const trafficNetwork: RepairKind = design => {
	const trip = loadedTrip(design.network);
	const full = trip?.queues ?? [];
	return kindsIn(trip).flatMap(kind => {
		if (kind !== 'migration' && kind !== 'replication' && kind !== 'backup') {
			return [];
		}
		const over = findFreePort(design, {full, isBackup: kind === 'backup'});
		return over === undefined
			? []
			: proposeTrafficMove(design, {id: `traffic-network:${kind}`, kind, over});
	});
};

type Wanted = {readonly full: readonly RouteChannel[]; readonly isBackup: boolean};

/** The fastest interface whose paths avoid the full cables and tunnels, and corosync's preferred link; one that carries no corosync link comes first. */
function findFreePort(
	design: DesignAsWritten,
	{full, isBackup}: Wanted,
): InterfaceChoice | undefined {
	const {network} = design;
	const backupServer = network.traffic.backup?.ends.slice(0, 1).map(({device}) => device) ?? [];
	const members = memberIds(network);
	const receivers = isBackup ? backupServer : members;
	const onRings = new Set(endsOfLinks(corosyncLinks(network)).map(portKey));
	const isFull = (id: CableId): boolean =>
		(['aToB', 'bToA'] as const)
			.flatMap(direction => queuesOf(network, {cable: cableOf(network, id), direction}))
			.some(({cable}) => full.some(queue => queue.cable === cable.id));
	const isInFullTunnel = (path: Path): boolean =>
		overlaysOn(network, path).some(({id}) =>
			full.filter(isTunnel).some(({overlay}) => overlay === id),
		);
	const ofPreferredLink = new Set(
		[...cablesOfLinks(network, linksInUse(network))].map(({cable}) => cable),
	);
	const candidates = listWrittenNetworks(design, receivers).flatMap(({over, ends}) => {
		const paths = ends.flatMap(end => pathsTo(network, end));
		const usable = paths.filter(path => path !== null);
		return usable.length < paths.length ||
			usable.flatMap(cablesOf).some(isFull) ||
			usable.some(isInFullTunnel) ||
			usable.flatMap(cablesOf).some(cable => ofPreferredLink.has(cable))
			? []
			: {
					over,
					isOnRing: usable.some(({fromPort}) => onRings.has(portKey(fromPort))),
					rateBps: minOf(
						usable.map(path => pathFigures(network, path).rateBps ?? Number.MAX_VALUE),
					),
				};
	});
	return candidates.sort(
		(a, b) => Number(a.isOnRing) - Number(b.isOnRing) || b.rateBps - a.rateBps,
	)[0]?.over;
}

/** The paths to a port from every other member. */
function pathsTo(network: Network, to: PortRef): readonly (Path | null)[] {
	return difference(memberIds(network), [to.device]).map(from => pathToPort(network, from, to));
}
