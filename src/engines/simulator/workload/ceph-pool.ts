/**
 * Ceph's OSDs and a client on each node. Heartbeats and writes are not sent as packets, which would cost the square of the
 * hosts every second: after each change of the network the model asks which paths are open.
 */
import {
	advancePool,
	blockedClients,
	createPool,
	flappingHosts,
	type OsdPair,
	type Pool,
	type Surroundings,
} from '../../../model/cluster/ceph-osd/pool.ts';
import {MARK_DOWN_PERIOD_MS, MARK_DOWNS_MAX} from '../../../model/cluster/ceph-osd/timing.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import {hasEveryObject, mayUseMonitor} from '../../../model/network/queries/ceph-copies.ts';
import {CEPH_POOL, type CephPool} from '../../../model/network/queries/ceph-pool.ts';
import {daemonExited} from '../hosts/daemons.ts';
import type {Host} from '../hosts/host.ts';
import {after, type World, simulatedHostOf} from '../world.ts';
import type {TcpEnd} from './backoff.ts';
import type {MonitorMap} from './ceph-mon.ts';
import {watchCephNetwork, watchCephPort} from './ceph-paths.ts';
import {createRebuilds} from './ceph-rebuild.ts';
import {watchSites} from './ceph-stretch.ts';
import {addProcess} from './process.ts';

const STEP_MS = 500;

/** The time from starting the daemon to its boot message. */
const START_MS = 1000;

/** The kinds of event that can change a path or a daemon without any change to a cable. */
const CHANGES = new Set<HistoryEvent['kind']>(['fault', 'device', 'daemon', 'tunnel', 'route']);

type Cluster = {
	readonly world: World;
	readonly config: CephPool;
	/** The ends on the public network, with the OSD hosts first. */
	readonly fronts: readonly TcpEnd[];
	/** The OSD hosts' ends on the cluster network, in the same order. */
	readonly backs: readonly TcpEnd[];
	readonly monitors: readonly TcpEnd[];
	/** The quorum that each monitor is in. */
	readonly quorums: Map<DeviceId, readonly DeviceId[]>;
	/** The daemons that stopped cleanly and so closed their connections, as keys such as `pve1 ceph-osd`. */
	readonly stopped: Set<string>;
	/** Hosts whose OSDs have exited for flapping. */
	readonly flapped: Set<Host>;
};

export function addPool(world: World, config: CephPool, map: MonitorMap): void {
	const {osds, clients, ceph} = config;
	const endOf = (device: DeviceId, address: string): TcpEnd => ({
		host: simulatedHostOf(world, device),
		address,
	});
	const others = clients.filter(({device}) => osds.every(osd => osd.device !== device));
	const cluster: Cluster = {
		world,
		config,
		fronts: [
			...osds.map(({device, front}) => endOf(device, front)),
			...others.map(({device, address}) => endOf(device, address)),
		],
		backs: osds.map(({device, back}) => endOf(device, back)),
		monitors: ceph.monitors.map(({device, address}) => endOf(device, address)),
		quorums: new Map(),
		stopped: new Set(),
		flapped: new Set(),
	};

	for (const {host} of cluster.backs) {
		addProcess(world, host, {name: 'ceph-osd', startMs: START_MS, begin: () => ({})});
	}
	run(cluster, map);
}

function run(cluster: Cluster, map: MonitorMap): void {
	const {world, config} = cluster;
	const pool = createPool(
		config.osds.length,
		config.ceph.downReporters,
		world.prng.fork('ceph-osd').next,
	);
	const look = watch(cluster, pool);
	const report = reporter(cluster);
	let last: Surroundings | null = null;
	let isAtRest = false;
	const rebuilds = createRebuilds(world, config);
	const sites = watchSites(world, config, map);
	let up: readonly DeviceId[] = [];
	let canRebuild = false;
	const step = (): void => {
		const surroundings = look();
		if (surroundings !== last || !isAtRest) {
			last = surroundings;
			advancePool(pool, surroundings, world.nowMs);
			endFlappingOsds(cluster, pool);
			up = config.osds
				.filter((_, host) => pool.osds[host]?.isUp === true)
				.map(({device}) => device);
			const hasCopies = (host: DeviceId): boolean => up.includes(host) || rebuilds.isRebuilt(host);
			const isWhole =
				config.osds.every(({device}) => hasCopies(device)) &&
				blockedClients(pool, surroundings, world.nowMs) !== 'all';
			const facts = {
				quorum: quorumOf(cluster),
				isUp: (host: DeviceId) => up.includes(host),
				isWhole,
			};
			if (surroundings.canCommit) {
				sites.advance(pool, facts);
			}
			const waiting = blockedClients(pool, surroundings, world.nowMs);
			const blocked = sites.lacksCopies(hasCopies) ? 'all' : waiting;
			report(
				blocked,
				up.filter(host => !sites.isGivenUp(host)),
			);
			// One copy is enough to rebuild from (PeeringState::recoverable, with osd_allow_recovery_below_min_size on by default).
			canRebuild =
				surroundings.canCommit && waiting !== 'all' && hasEveryObject(config.layout, hasCopies);
			isAtRest =
				blocked !== 'all' &&
				blocked.size === 0 &&
				!sites.isRecovering() &&
				pool.osds.every(osd => osd.huntsAtMs === null && osd.reportsAtMs.size === 0);
		}
		if (rebuilds.advance(up, canRebuild)) {
			isAtRest = false;
		}
		after(world, STEP_MS, step);
	};
	after(world, STEP_MS, step);
}

function endFlappingOsds({world, backs, flapped}: Cluster, pool: Pool): void {
	for (const {host} of flappingHosts(pool).flatMap(index => backs[index] ?? [])) {
		const daemon = host.running.get('ceph-osd');
		if (daemon !== undefined) {
			const node = host.server.id;
			daemon.kill(world.nowMs);
			daemonExited(world, host, {name: 'ceph-osd', daemon});
			flapped.add(host);
			world.journal.record({
				kind: 'note',
				topic: 'daemon-exited',
				text:
					`The OSDs of ${node} were marked down more than ${MARK_DOWNS_MAX} times in ` +
					`${MARK_DOWN_PERIOD_MS / 60_000} min and exited. They stay down until somebody starts them.`,
				values: {node, daemon: 'ceph-osd', exitCode: 0},
			});
		}
	}
}

/** Resets the OSDs' flapping history. Scenarios share one simulation, but each must behave like a first failure. */
function forgetFlapping({world, flapped}: Cluster, pool: Pool): void {
	for (const osd of pool.osds) {
		osd.markedDownAtMs = [];
	}
	for (const host of flapped) {
		if (host.device.powered && !host.running.has('ceph-osd')) {
			host.wanted.get('ceph-osd')?.(world.nowMs);
		}
	}
	flapped.clear();
}

/** Returns a function that records changes in each client's view of the pool. A client without power counts as blocked. */
function reporter({world, fronts}: Cluster) {
	const lastReported = new Map<Host, {readonly powerCycles: number; readonly names: string}>();
	return (blocked: ReturnType<typeof blockedClients>, up: readonly DeviceId[]): void => {
		const upNames = up.join(' ');
		for (const [index, {host}] of fronts.entries()) {
			const isBlocked = blocked === 'all' || blocked.has(index) || !host.device.powered;
			const state = isBlocked ? 'blocked' : 'available';
			const members = isBlocked ? [] : up;
			const {powerCycles} = host;
			const names = isBlocked ? '' : upNames;
			const before = lastReported.get(host);
			if (!host.frozen && (before?.powerCycles !== powerCycles || before.names !== names)) {
				lastReported.set(host, {powerCycles, names});
				world.journal.record({
					kind: 'storage',
					node: host.server.id,
					store: CEPH_POOL,
					state,
					members,
				});
			}
		}
	};
}

/** Returns a function that gives the pool's surroundings. It gives the same object until something changes. */
function watch(cluster: Cluster, pool: Pool): () => Surroundings {
	const {world, quorums, stopped} = cluster;
	let [seen, version] = [0, -1];
	const pathsAfter = watchPaths(cluster);
	let paths: Paths | null = null;
	let surroundings: Surroundings | null = null;
	world.linkWatchers.add(() => {
		version = -1;
	});
	return () => {
		const news = world.journal.history().slice(seen);
		seen += news.length;
		for (const event of news) {
			if (event.kind === 'storage' && event.store === 'ceph') {
				quorums.set(event.node, event.members);
				surroundings = null;
			} else if (event.kind === 'daemon') {
				stopped[event.state === 'stopped' ? 'add' : 'delete'](`${event.node} ${event.daemon}`);
			} else if (event.kind === 'scenario' && event.state === 'begin') {
				forgetFlapping(cluster, pool);
			}
		}
		const hasChanged = version !== world.fabric.version || news.some(({kind}) => CHANGES.has(kind));
		version = world.fabric.version;
		const before = paths;
		paths = pathsAfter(hasChanged);
		surroundings = paths === before ? surroundings : null;
		surroundings ??= surroundingsOf(cluster, paths);
		return surroundings;
	};
}

type Paths = Pick<Surroundings, 'apart'> & {
	readonly reachesMonitor: (host: number, rank: number) => boolean;
};

/** The quorum that a monitor is in. */
const viewOf = ({quorums}: Cluster, {host}: TcpEnd): readonly DeviceId[] =>
	isRunning(host) ? (quorums.get(host.server.id) ?? []) : [];

/** The quorum on which all its members agree. It is empty if there is none. */
function quorumOf(cluster: Cluster): readonly DeviceId[] {
	const {monitors} = cluster;
	const isAgreed = (quorum: readonly DeviceId[]): boolean =>
		quorum.length > 0 &&
		monitors.every(
			end => !quorum.includes(end.host.server.id) || viewOf(cluster, end).length === quorum.length,
		);
	return monitors.map(end => viewOf(cluster, end)).find(isAgreed) ?? [];
}

function surroundingsOf(cluster: Cluster, paths: Paths): Surroundings {
	const {backs, monitors, stopped, config} = cluster;
	const stateOf = ({host}: TcpEnd): Surroundings['osds'][number] => {
		if (isRunning(host)) {
			return host.listeners.has('ceph-osd') ? 'runs' : 'ended';
		}
		return stopped.has(`${host.server.id} ceph-osd`) ? 'ended' : 'silent';
	};
	return {
		osds: backs.map(stateOf),
		canCommit: quorumOf(cluster).length > 0,
		apart: paths.apart,
		monitors: backs.map(({host}, osd) =>
			monitors.map((end, rank) =>
				(!isRunning(end.host) && !stopped.has(`${end.host.server.id} ceph-mon`)) ||
				!paths.reachesMonitor(osd, rank)
					? 'silent'
					: viewOf(cluster, end).length > 0 &&
						  mayUseMonitor(config.layout, host.server.id, end.host.server.id)
						? 'serves'
						: 'refuses',
			),
		),
	};
}

/** Returns a function that gives the paths. It gives the same object until the network changes, or a retransmission gets through. */
function watchPaths({
	world,
	config,
	fronts,
	backs,
	monitors,
}: Cluster): (hasChanged: boolean) => Paths {
	const all = [...fronts, ...monitors.filter(({host}) => fronts.every(end => end.host !== host))];
	const places = monitors.map(({host}) => all.findIndex(end => end.host === host));
	const publicNetwork = watchCephNetwork(world, all, 'ceph public');
	const clusterNetwork =
		config.ceph.clusterNetwork.length === 0 ? null : watchCephNetwork(world, backs, 'ceph cluster');
	const osdPort = watchCephPort(world, all, 'ceph-osd');
	const monitorPort = watchCephPort(world, all, 'ceph-mon');
	const networks = [
		publicNetwork,
		...(clusterNetwork ? [clusterNetwork] : []),
		osdPort,
		monitorPort,
	];
	const amongOsds = (pairs: readonly OsdPair[]) =>
		pairs.filter(pair => pair.every(host => host < backs.length));
	const pathsNow = (): Paths => {
		const [cut, blocked] = [publicNetwork.apart(), osdPort.apart()];
		const front = [...cut, ...blocked];
		const back = [...(clusterNetwork?.apart() ?? amongOsds(cut)), ...amongOsds(blocked)];
		const keys = new Set(
			[...cut, ...monitorPort.apart()].map(([from, to]) => from * all.length + to),
		);
		return {
			apart: {front, back},
			reachesMonitor: (host, rank) => !keys.has(host * all.length + (places[rank] ?? 0)),
		};
	};
	let paths = pathsNow();
	return hasChanged => {
		for (const network of networks) {
			if (hasChanged) network.look();
			if (network.retransmit() || hasChanged) paths = pathsNow();
		}
		return paths;
	};
}

const isRunning = ({device, frozen}: Host): boolean => device.powered && !frozen;
