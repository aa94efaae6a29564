/** The configuration of the lab's Ceph. Its timers are Ceph's defaults. */
import {bracketed, isIpv6} from '../../../core/address-family.ts';
import type {CephPool} from '../../../model/network/queries/ceph-pool.ts';
import type {Ceph} from '../../../model/network/workload.types.ts';

export const CONF = '/etc/ceph/ceph.conf';
export const MONITOR_SOCKET = '/run/ceph-mon.asok';

/** The bucket types of a new CRUSH map by their numbers (src/osd/OSDMap.cc, _build_crush_types). */
const CRUSH_TYPES = {osd: 0, host: 1, site: 8};

/** Returns the arguments for monmaptool. The monitors of a first map rank themselves by their addresses (Monitor::bootstrap). */
export function monitorMapWords({monitors}: Ceph, fsid: string): readonly string[] {
	return [
		'--fsid',
		fsid,
		'--enable-all-features',
		'--clobber',
		...monitors.flatMap(({device, address}) => {
			const host = bracketed(address);
			return ['--addv', device, `[v2:${host}:3300,v1:${host}:6789]`];
		}),
	];
}

export function formatLabCephConf(
	{monitors, elections}: Ceph,
	fsid: string,
	pool: CephPool | null,
): string {
	const usesIpv6 = monitors.some(({address}) => isIpv6(address));
	return [
		'[global]',
		`fsid = ${fsid}`,
		`mon initial members = ${monitors.map(({device}) => device).join(',')}`,
		`mon host = ${monitors.map(({address}) => bracketed(address)).join(',')}`,
		// The numbers are those of src/mon/MonMap.h. The first monitor map takes its strategy from this setting.
		`mon election default strategy = ${elections === 'classic' ? 1 : 3}`,
		`ms bind ipv4 = ${String(!usesIpv6)}`,
		`ms bind ipv6 = ${String(usesIpv6)}`,
		// The lab’s containers trust each other, so authentication is off.
		'auth cluster required = none',
		'auth service required = none',
		'auth client required = none',
		'run dir = /run',
		'log to stderr = true',
		'log file =',
		'mon cluster log file =',
		// Otherwise the monitors commit each of the lab's own questions to their audit log, and that is most of an idle lab's traffic.
		// It is off for every channel, because a monitor fails an assertion when only one is off (src/common/LogClient.cc).
		'clog to monitors = false',
		'debug rocksdb = 0',
		// The monitors should keep running even if the host’s disk is nearly full.
		'mon data avail crit = 1',
		'mon data avail warn = 2',
		...(pool === null ? [] : poolSettings(pool)),
		'[mon]',
		`admin socket = ${MONITOR_SOCKET}`,
		'',
	].join('\n');
}

/** Returns enough placement groups that every OSD is the primary of some. */
export const placementGroups = ({osds}: CephPool): number =>
	Math.max(32, 2 ** Math.ceil(Math.log2(4 * osds.length)));

function poolSettings(pool: CephPool): readonly string[] {
	const {size, minSize, failureDomain, downReporters} = pool.ceph;
	return [
		`osd pool default size = ${size}`,
		`osd pool default min size = ${minSize}`,
		`osd pool default pg num = ${placementGroups(pool)}`,
		'osd pool default pg autoscale mode = off',
		`osd crush chooseleaf type = ${CRUSH_TYPES[failureDomain]}`,
		`mon osd min down reporters = ${downReporters}`,
		'osd class update on start = false',
		'mon allow pool delete = true',
		'osd objectstore = memstore',
		// Each scenario is a first failure: what earlier ones did in the same lab neither lengthens the grace nor ends an OSD.
		'mon osd adjust heartbeat grace = false',
		'osd max markdown count = 1000',
		// The OSDs use few threads, and avoid the scheduler that benchmarks the disk to pace recovery.
		'osd op queue = wpq',
		'osd op num shards = 1',
		'osd op num threads per shard = 1',
		'osd recovery sleep hdd = 0',
		'ms async op threads = 1',
	];
}
