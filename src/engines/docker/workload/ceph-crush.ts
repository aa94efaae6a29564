/** Where the lab's OSDs and monitors stand in Ceph's CRUSH map. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Device, Network} from '../../../model/network/network.types.ts';
import type {CephPool} from '../../../model/network/queries/ceph-pool.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {
	SITE_BUCKET,
	STRETCH_RULE,
	stretchRuleLines,
} from '../../../model/workload/storage/_ceph-stretch-rule.ts';

export const hostBucket = (host: DeviceId): string => `host.${host}`;

const siteLocation = ({site}: Device): string => `${SITE_BUCKET}=site.${String(site)}`;

/** Returns the options of ceph-osd that give it its place and weight. */
export function crushPlaceWords({ceph, layout}: CephPool, host: Device): readonly string[] {
	const site = layout.isStretched || ceph.failureDomain === 'site' ? [siteLocation(host)] : [];
	const otherSite = layout.places.find(({hosts}) => hosts.every(other => other.host !== host.id));
	// Stretch mode needs sites of exactly one weight, also where they spread their disks over different numbers of hosts.
	const weight = layout.isStretched ? (otherSite?.hosts.length ?? 1) : 1;
	return [
		'--crush-location',
		['root=default', ...site, `host=${hostBucket(host.id)}`].join(' '),
		'--osd-crush-initial-weight',
		String(weight),
	];
}

/** Returns the arguments of `ceph-admin.py stretch`. */
export function stretchModeWords(network: Network, {ceph, osds}: CephPool): readonly string[] {
	return [
		String(osds.length),
		STRETCH_RULE,
		stretchRuleLines('host').join('\n'),
		String(ceph.tiebreaker),
		...ceph.monitors.map(({device}) => `${device} ${siteLocation(deviceOf(network, device))}`),
	];
}
