/**
 * Where CRUSH puts the copies of an object, and what is left of them. Placement is pseudo-random, so among thousands of objects
 * one always has its copies in the worst places. The results are those for that object.
 */
import {sum} from 'es-toolkit/math';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../network.types.ts';

/** Machines are named by their ids, or by the forecast’s numbers. */
export type CopyLayout<Machine = DeviceId> = {
	/** The number of copies that find a place when everything works. */
	readonly copies: number;
	readonly minSize: number;
	/** Stretch mode: each site that has monitors in quorum must hold a copy. */
	readonly isStretched: boolean;
	readonly places: readonly CopyPlace<Machine>[];
};

/** A site where copies are placed by site; everything otherwise. */
type CopyPlace<Machine> = {
	readonly title: string;
	readonly copiesMax: number;
	readonly hosts: readonly {readonly host: Machine; readonly copiesMax: number}[];
	/** Stretch mode: disks speak to the monitors of their own site only. */
	readonly monitors: readonly Machine[];
};

/** `null`: the design has no Ceph, or does not say where its disks are. */
export function copyLayout({devices, workload}: Pick<Network, 'devices' | 'workload'>) {
	const {ceph} = workload;
	if (ceph === null || ceph.osdHosts.length === 0) {
		return null;
	}
	const {failureDomain, tiebreaker, size, minSize, osdHosts} = ceph;
	const isStretched = tiebreaker !== null;
	const siteOf = new Map(devices.map(({id, site}) => [id, site]));
	const hosts = osdHosts.map(({device, osds}) => ({
		host: device,
		copiesMax: failureDomain === 'osd' ? osds : 1,
	}));
	const sites = new Set(osdHosts.map(({device}) => siteOf.get(device)));
	const isBySite = isStretched || failureDomain === 'site';
	const places = isBySite
		? [...sites].map(site => ({
				title: String(site),
				copiesMax: isStretched ? size / 2 : 1,
				hosts: hosts.filter(({host}) => siteOf.get(host) === site),
				monitors: ceph.monitors
					.map(({device}) => device)
					.filter(device => siteOf.get(device) === site),
			}))
		: [{title: 'the cluster', copiesMax: size, hosts, monitors: []}];
	const copies = Math.min(size, sum(places.map(place => copiesIn(place, () => true))));
	return {copies, minSize, isStretched, places} satisfies CopyLayout;
}

/** Why writes wait: some object has fewer copies left than a write needs. */
export type CopyShortage = {
	/** In stretch mode, the site that has no usable copy left. It is `null` if the cluster as a whole has too few. */
	readonly site: string | null;
	readonly left: number;
	readonly needed: number;
};

/** Returns `null` if every object has the copies that a write needs. */
export function findCopyShortage<Machine>(
	{copies, minSize, isStretched, places}: CopyLayout<Machine>,
	isThere: (machine: Machine) => boolean,
	hasOsdsUp = isThere,
): CopyShortage | null {
	const isLost = (machine: Machine): boolean => !hasOsdsUp(machine);
	if (!isStretched) {
		const left = Math.max(0, copies - sum(places.map(place => copiesIn(place, isLost))));
		return left < minSize ? {site: null, left, needed: minSize} : null;
	}
	// A site is given up once its monitors and all its OSDs are down, and the other one goes on with a single copy
	// (OSDMonitor::check_for_dead_crush_zones). OSDs that outlast their monitors answer pings and stay up, but can no longer peer.
	const needsPeering = places.some(({hosts}) => hosts.some(({host}) => !isThere(host)));
	const bare = places.find(place =>
		place.monitors.some(isThere)
			? lacksAnObject(place, hasOsdsUp)
			: needsPeering && place.hosts.some(({host}) => isThere(host)),
	);
	return bare === undefined ? null : {site: bare.title, left: 0, needed: 1};
}

/** Whether some object has lost all the copies that it has in this place. */
export const lacksAnObject = <Machine>(
	place: CopyPlace<Machine>,
	isThere: (machine: Machine) => boolean,
): boolean => copiesIn(place, machine => !isThere(machine)) >= copiesIn(place, () => true);

/** Whether an OSD's host may use a monitor. In stretch mode those of other sites send it away (Monitor::session_stretch_allowed). */
export const mayUseMonitor = (
	{isStretched, places}: CopyLayout,
	osdHost: DeviceId,
	monitor: DeviceId,
): boolean =>
	!isStretched ||
	places.some(
		({hosts, monitors}) => monitors.includes(monitor) && hosts.some(({host}) => host === osdHost),
	);

/** Whether the hosts that are there have at least one copy of every object. */
export const hasEveryObject = (layout: CopyLayout, isThere: (host: DeviceId) => boolean): boolean =>
	findCopyShortage({...layout, minSize: 1, isStretched: false}, isThere) === null;

/**
 * Whether a host's whole site is down, where copies are placed by site. Ceph then marks none of its OSDs out, and rebuilds nothing
 * (OSDMonitor::tick, mon_osd_down_out_subtree_limit).
 */
export const isSiteDown = (
	{places}: CopyLayout,
	lost: DeviceId,
	isUp: (host: DeviceId) => boolean,
): boolean =>
	places.some(
		({hosts}) => hosts.some(({host}) => host === lost) && !hosts.some(({host}) => isUp(host)),
	);

/** Returns the most copies of one object that can lie on the hosts that are counted. */
function copiesIn<Machine>(
	{hosts, copiesMax}: CopyPlace<Machine>,
	isCounted: (machine: Machine) => boolean,
): number {
	const counted = hosts.filter(({host}) => isCounted(host));
	return Math.min(copiesMax, sum(counted.map(host => host.copiesMax)));
}
