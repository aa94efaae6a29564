/** Lists the properties of each kind of storage that an audit compares. */
import {ASSUMPTIONS} from '../../model/network/assumptions.ts';
import type {Network} from '../../model/network/network.types.ts';
import {formatAddressList, formatDeviceList, sizeOf} from './machines.ts';
import type {Add} from './traits.types.ts';

export function addCephTraits({workload: {ceph}}: Network, add: Add): void {
	if (ceph === null) {
		return;
	}
	add('copies that Ceph keeps', `${ceph.size}, at least ${ceph.minSize}`);
	add('Ceph monitors', formatDeviceList(ceph.monitors));
	for (const {device, address} of ceph.monitors)
		add(`address of the Ceph monitor on ${device}`, address);
	add('Ceph’s cluster network', ceph.clusterNetwork.length > 0 ? 'separate' : 'the public network');
	add('Ceph’s failure domain', ceph.failureDomain === 'osd' ? 'osd' : 'host or larger');
	add('Ceph’s election strategy', ceph.elections);
	add('mon_osd_min_down_reporters', ceph.downReporters);
	add(
		'osd_memory_target',
		sizeOf(ceph.osdMemoryBytes ?? ASSUMPTIONS['osd-memory'].typical, 'more'),
	);
}

export function addOsds({workload: {ceph}}: Network, add: Add): void {
	if (ceph === null) return;
	const hosts = ceph.osdHosts;
	add('Ceph OSD hosts', formatDeviceList(hosts));
	for (const {device, osds} of hosts) add(`Ceph disks of ${device}`, osds, 'minor');
}

export function addSharedDisks({workload}: Network, add: Add): void {
	for (const {store, target, multipath, initiators, keepsTrying} of workload.sharedDisks) {
		// No file that is read shows retries that were set up by hand, so this may be no real difference.
		add(`logins to ${store}`, keepsTrying === false ? 'only at boot' : 'retried', 'minor');
		add(`nodes with access to ${store}`, formatDeviceList(initiators));
		add(
			`paths to ${store}`,
			formatAddressList(multipath?.paths.map(path => path.target) ?? [target]),
		);
	}
}

export function addDrbdTraits({workload}: Network, add: Add): void {
	for (const resource of workload.drbd) {
		const {store, nodes, copies, quorum, onNoQuorum, pingIntervalMs, pingTimeoutMs} = resource;
		add(`addresses of ${store}`, formatAddressList(nodes));
		add(`copies of ${store}`, formatDeviceList(nodes.slice(0, copies)));
		add(`quorum of ${store}`, quorum === 0 ? 'off' : `${quorum} copies, else ${onNoQuorum}`);
		if (quorum === 0) add(`on-no-quorum of ${store}`, onNoQuorum, 'minor');
		add(`connect interval of ${store}`, `${resource.connectIntervalMs} ms`);
		add(`fencing policy of ${store}`, resource.fencing);
		add(`two primaries of ${store}`, resource.allowsTwoPrimaries);
		add(`asynchronous writes of ${store}`, resource.isAsynchronous);
		add(`ping interval and timeout of ${store}`, `${pingIntervalMs} ms, ${pingTimeoutMs} ms`);
	}
}

export function addMultipath({workload}: Network, add: Add): void {
	for (const {store, multipath, replacementTimeoutMs} of workload.sharedDisks) {
		if (multipath === null) continue;
		const {pollingIntervalMs, noPathWaitMs} = multipath;
		add(`path check interval of ${store}`, `${pollingIntervalMs} ms`);
		add(
			`wait without a path to ${store}`,
			noPathWaitMs === null ? 'unlimited' : `${noPathWaitMs} ms`,
		);
		add(`path timeout of ${store}`, `${replacementTimeoutMs ?? 'default'} ms`);
	}
}

export function addGluster({workload}: Network, add: Add): void {
	for (const {
		name,
		bricks,
		arbiter,
		pingTimeoutMs,
		frameTimeoutMs,
		quorum,
		serverQuorum,
	} of workload.gluster) {
		const what = `Gluster volume ${name}`;
		add(`bricks of ${what}`, bricks.map(({address}) => address).join(', '));
		add(`arbiter of ${what}`, arbiter);
		add(`ping and frame timeout of ${what}`, `${pingTimeoutMs} ms, ${frameTimeoutMs} ms`);
		add(`client quorum of ${what}`, quorum.type === 'fixed' ? quorum.count : quorum.type);
		add(`server quorum of ${what}`, serverQuorum);
	}
}
