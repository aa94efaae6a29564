/** Stretch mode in the simulator: which of the OSDs that are up a write may count on. */
import type {DeviceId} from '../../../core/ids.ts';
import {ELECTION_MS} from '../../../model/cluster/ceph-mon/timing.ts';
import type {Pool} from '../../../model/cluster/ceph-osd/pool.ts';
import {
	advanceStretchMode,
	createStretchMode,
	type StretchFacts,
} from '../../../model/cluster/ceph-osd/stretch-mode.ts';
import {PEERING_MS, SITE_ELECTION_MS} from '../../../model/cluster/ceph-osd/timing.ts';
import {findCopyShortage, lacksAnObject} from '../../../model/network/queries/ceph-copies.ts';
import type {CephPool} from '../../../model/network/queries/ceph-pool.ts';
import type {Ceph} from '../../../model/network/workload.types.ts';
import {simulatedHostOf, type World} from '../world.ts';
import {carriesTcp} from './backoff.ts';
import type {MonitorMap} from './ceph-mon.ts';

export type Sites = {
	/** Call it while the monitors can commit. If they give up a site or take one back, the pool has to peer again. */
	readonly advance: (pool: Pool, facts: StretchFacts) => void;
	/** Whether the host's site is given up. Its OSDs may be up again, but cannot take over from the others yet. */
	readonly isGivenUp: (host: DeviceId) => boolean;
	/** Whether the mode may change without anything else changing first. */
	readonly isRecovering: () => boolean;
	/** Whether some object has too few copies on these hosts for a write. */
	readonly lacksCopies: (hasCopies: (host: DeviceId) => boolean) => boolean;
};

export function watchSites(world: World, {ceph, layout}: CephPool, map: MonitorMap): Sites {
	const sites = layout.places.map(({title, monitors, hosts}) => ({
		name: title,
		monitors,
		osdHosts: ceph.osdHosts.filter(({device}) => hosts.some(({host}) => host === device)),
	}));
	const mode = ceph.tiebreaker === null ? null : createStretchMode(sites, ceph.tiebreaker);
	return {
		advance: (pool, facts) => {
			if (mode === null || !advanceStretchMode(mode, facts, world.nowMs)) {
				return;
			}
			map.givenUp = mode.givenUp?.monitors ?? [];
			map.readers.forEach(read => read());
			// The live lab shows both quick and slow elections, so seeds take turns.
			const slowMs = world.seed % 2 === 1 ? slowElectionMs(world, ceph, map) : 0;
			pool.peeredAtMs = slowMs > 0 ? world.nowMs + slowMs + PEERING_MS : null;
		},
		isGivenUp: host => mode?.givenUp?.osdHosts.some(({device}) => device === host) === true,
		isRecovering: () => mode !== null && mode.recoversSinceMs !== null,
		lacksCopies: hasCopies =>
			mode === null
				? findCopyShortage(layout, hasCopies) !== null
				: layout.places.some(
						place => place.title !== mode.givenUp?.name && lacksAnObject(place, hasCopies),
					),
	};
}

/** How long the election after a change of the mode can take through races that the simulated monitors do not have. It is 0 where they show it well. */
function slowElectionMs(world: World, {monitors, tiebreaker}: Ceph, {givenUp}: MonitorMap): number {
	if (givenUp.length === 0) {
		// One that all attend takes no time, unless a monitor misses its start and it runs out.
		return ELECTION_MS;
	}
	const running = monitors
		.map(({device, address}) => ({host: simulatedHostOf(world, device), address}))
		.filter(({host}) => host.device.powered && host.running.has('ceph-mon'));
	const arbiter = running.find(({host}) => host.server.id === tiebreaker);
	const isContested = running.some(
		end =>
			arbiter !== undefined &&
			givenUp.includes(end.host.server.id) &&
			carriesTcp(world, end, arbiter),
	);
	return isContested ? SITE_ELECTION_MS.contested : 0;
}
