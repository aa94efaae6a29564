/** Compiles Ceph's monitors, OSD hosts and CRUSH placement, with Ceph's own defaults. */
import {parseMemoryBytes} from '../../../core/units.ts';
import type {StackSpec} from '../../design/design.types.ts';
import {isInSubnet, subnetOf} from '../subnet.ts';
import type {Ceph, StackEnd} from '../workload.types.ts';
import {type Compilation, reportKey, reportMistake} from './compilation.ts';
import type {DraftDevices, DraftServer} from './draft.types.ts';
import {resolveEnds, findEnd, resolveServers} from './ends.ts';
import {draftServers} from './drafts.ts';

/** The defaults of osd_pool_default_size and mon_stretch_pool_size (ceph, src/common/options/global.yaml.in). */
const SIZE = 3;
const STRETCH_SIZE = 4;

/** The default of mon_osd_min_down_reporters (ceph, src/common/options/mon.yaml.in). */
const DOWN_REPORTERS = 2;

const PATH = ['stack', 'ceph'];

type CephSpec = NonNullable<StackSpec['ceph']>;

export function compileCeph(compilation: Compilation, devices: DraftDevices): Ceph | null {
	const spec = compilation.spec.stack.ceph;
	if (spec === undefined) {
		return null;
	}
	const osds = spec.osds ?? {};
	const size = spec.size ?? (spec.tiebreaker_mon === undefined ? SIZE : STRETCH_SIZE);
	const minSize = spec.min_size ?? size - Math.floor(size / 2);
	if (minSize > size) {
		reportMistake(compilation, [...PATH, 'min_size'], {
			code: 'min-size-above-size',
			message: `\`min_size\` ${minSize} asks for more copies than \`size\` ${size} makes.`,
			remedy: `Write at most ${size}.`,
		});
	}
	const hosts = resolveServers(compilation, devices, {names: osds, path: [...PATH, 'osds']});
	const monitorHosts = resolveServers(compilation, devices, {
		names: spec.monitors,
		path: [...PATH, 'monitors'],
	});
	const monitors = resolveEnds(compilation, monitorHosts, {
		over: spec.over,
		path: [...PATH, 'over'],
	});
	if (spec.failure_domain === 'site') {
		checkSites(compilation, hosts);
	}
	return {
		monitors,
		osdHosts: hosts.map(({id}) => ({device: id, osds: osds[id] ?? 0})),
		osdMemoryBytes: osdMemoryBytes(spec),
		publicNetwork: publicEnds(compilation, devices, {spec, monitors}),
		clusterNetwork: clusterEnds(compilation, spec, hosts),
		size,
		minSize,
		downReporters: spec.mon_osd_min_down_reporters ?? DOWN_REPORTERS,
		failureDomain: spec.failure_domain ?? 'host',
		tiebreaker: tiebreakerOf(compilation, devices, {spec, hosts}),
		elections:
			spec.election_strategy ?? (spec.tiebreaker_mon === undefined ? 'classic' : 'connectivity'),
	};
}

const osdMemoryBytes = (spec: CephSpec): number | null =>
	parseMemoryBytes(spec.osd_memory_target ?? '') ?? null;

/**
 * Returns the addresses on Ceph's public network. A server that `over` does not name uses its address in a monitor’s subnet.
 *
 * The nodes are on it, and whatever has a daemon or a guest. A QDevice or a router is no client otherwise, wherever its addresses are.
 * Any other server needs more than an interface that happens to have the same name.
 */
function publicEnds(
	{spec: {services = {}}}: Compilation,
	devices: DraftDevices,
	{spec, monitors}: {readonly spec: CephSpec; readonly monitors: readonly StackEnd[]},
): readonly StackEnd[] {
	const {over, osds = {}} = spec;
	const hosts = Object.values(services).map(({server}) => server);
	const named = new Set([...spec.monitors, ...Object.keys(osds), ...hosts]);
	const inMonitorSubnet = ({id, ports}: DraftServer): readonly StackEnd[] =>
		ports.flatMap(({name, addresses}) =>
			addresses
				.filter(held => monitors.some(({address}) => isInSubnet(address, subnetOf(held))))
				.map(({address}) => ({device: id, port: name, address})),
		);
	const isOnPublicNetwork = (server: DraftServer): boolean =>
		server.role === 'member' ||
		named.has(server.id) ||
		(server.role !== 'arbiter' &&
			!server.forwards &&
			(typeof over !== 'string' || inMonitorSubnet(server).length > 0));
	return draftServers(devices)
		.filter(isOnPublicNetwork)
		.flatMap(server => findEnd(server, over) ?? inMonitorSubnet(server).slice(0, 1));
}

function clusterEnds(
	compilation: Compilation,
	spec: CephSpec,
	hosts: readonly DraftServer[],
): readonly StackEnd[] {
	if (spec.cluster_network === undefined) {
		return [];
	}
	const overPath = [...PATH, 'cluster_network'];
	if (Object.keys(spec.osds ?? {}).length === 0) {
		reportKey(compilation, overPath, {
			code: 'cluster-network-without-osds',
			message: 'Only OSDs use `cluster_network`, and the design names none.',
			remedy: 'List the servers that hold data under `osds`, or remove the key.',
		});
	}
	return resolveEnds(compilation, hosts, {over: spec.cluster_network, path: overPath});
}

/** Reports OSD hosts without a site, which CRUSH cannot use when it places copies by site. */
function checkSites(compilation: Compilation, hosts: readonly DraftServer[]): void {
	for (const {id} of hosts.filter(({site}) => site === null)) {
		reportKey(compilation, [...PATH, 'osds', id], {
			code: 'osds-without-site',
			message: `\`${id}\` has OSDs and no \`site\`, so Ceph cannot place copies by site.`,
			remedy: `Give \`${id}\` its \`site\`, or leave \`failure_domain\` out.`,
		});
	}
}

/** Returns the tiebreaker, after the checks that `ceph mon enable_stretch_mode` makes (src/mon/MonmapMonitor.cc, OSDMonitor.cc). */
function tiebreakerOf(
	compilation: Compilation,
	devices: DraftDevices,
	{spec, hosts}: {readonly spec: CephSpec; readonly hosts: readonly DraftServer[]},
): Ceph['tiebreaker'] {
	const name = spec.tiebreaker_mon;
	if (name === undefined) {
		return null;
	}
	const path = [...PATH, 'tiebreaker_mon'];
	const tiebreaker = devices.get(name);
	if (!spec.monitors.includes(name) || tiebreaker?.kind !== 'server') {
		reportMistake(compilation, path, {
			code: 'tiebreaker-no-monitor',
			message: `\`${name}\` is not one of the \`monitors\`.`,
			remedy: `Name one of ${spec.monitors.join(', ')}.`,
		});
		return null;
	}
	checkSites(compilation, hosts);
	const sites = new Set(hosts.flatMap(({site}) => site ?? []));
	if (sites.size !== 2 || tiebreaker.site === null || sites.has(tiebreaker.site)) {
		reportMistake(compilation, path, {
			code: 'stretch-sites',
			message:
				'Stretch mode needs OSDs at exactly two sites and its tiebreaker at a third; ' +
				`the OSDs are at ${[...sites].join(', ') || 'none'}, \`${name}\` at ${tiebreaker.site ?? 'none'}.`,
			remedy: 'Correct the `site` of the servers, or leave `tiebreaker_mon` out.',
		});
	}
	checkStretched(compilation, spec);
	return tiebreaker.id;
}

/** Checks what stretch mode requires: four copies, two at each site, and the connectivity election strategy. */
function checkStretched(compilation: Compilation, spec: CephSpec): void {
	const wrong = {
		size: spec.size !== undefined && spec.size !== STRETCH_SIZE,
		// Ceph itself sets it back to 2 whenever a site has recovered (OSDMonitor::trigger_healthy_stretch_mode).
		min_size: spec.min_size !== undefined && spec.min_size !== STRETCH_SIZE / 2,
		failure_domain: spec.failure_domain === 'site',
		election_strategy: spec.election_strategy === 'classic',
	};
	for (const [key] of Object.entries(wrong).filter(([, isWrong]) => isWrong)) {
		reportMistake(compilation, [...PATH, key], {
			code: 'stretch-settings',
			message:
				'Stretch mode keeps four copies, two at each site, has `min_size` 2, and elects monitors by `connectivity`.',
			remedy: `Leave \`${key}\` out, or \`tiebreaker_mon\`.`,
		});
	}
}
