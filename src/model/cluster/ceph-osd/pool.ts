/**
 * When a Ceph pool takes writes. A write goes to the primary OSD of its placement group and from there to all other copies, so
 * among many writes some wait for every OSD that the map calls up:
 *
 *   OSD falls silent ─ next ping ─ grace ─ reports of two hosts ─ marked down ─ peering ─ writes go on
 *
 * Hosts are named by numbers. Those with an OSD come first, and all have a client.
 */
import {indexesWhere} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import {
	BEACON_TIMEOUT_MS,
	OSD_HEARTBEAT_GRACE_MS,
	HEALTHY_RATIO_MIN,
	MARK_DOWN_PERIOD_MS,
	MARK_DOWNS_MAX,
	MONITOR_PING_MS,
	MONITOR_TIMEOUT_MS,
	PEERING_MS,
	PING_MS_MAX,
	REPORT_MS_MAX,
	UP_RATIO_MIN,
} from './timing.ts';

/** What the pool's daemons would find if they tried now. */
export type Surroundings = {
	/** `ended`: it announced its stop, or its host refuses connections. `silent`: no power, or frozen. */
	readonly osds: readonly ('runs' | 'ended' | 'silent')[];
	/** Pairs of powered hosts between which packets do not get there and back, in both orders. */
	readonly apart: Readonly<Record<'front' | 'back', readonly OsdPair[]>>;
	/** A map needs every monitor of the quorum, so none is made between the loss of one and the next election. */
	readonly canCommit: boolean;
	/** How each monitor responds, by host, and then by rank. `refuses`: the monitor has ended or is out of quorum. */
	readonly monitors: readonly (readonly ('serves' | 'refuses' | 'silent')[])[];
};

export type OsdPair = readonly [from: number, to: number];

type Osd = {
	isUp: boolean;
	/** The rank of the OSD's monitor, or `null` while it looks for one. */
	monitor: number | null;
	/** When it gives up a monitor that has fallen silent. */
	huntsAtMs: number | null;
	/** The time at which the OSD reports each peer that does not answer. */
	reportsAtMs: Map<number, number>;
	lastBeaconMs: number;
	/** When this process was marked down although it ran. */
	markedDownAtMs: readonly number[];
};

export type Pool = {
	readonly osds: readonly Osd[];
	/** mon_osd_min_down_reporters, which counts hosts (OSDMonitor::check_failure). */
	readonly reportersMin: number;
	readonly random: () => number;
	/** `null`: the map has changed, and some OSD has not learnt of it. */
	peeredAtMs: number | null;
};

export function createPool(osdCount: number, reportersMin: number, random: () => number): Pool {
	const osds = Array.from({length: osdCount}, (): Osd => ({
		isUp: false,
		monitor: null,
		huntsAtMs: null,
		reportsAtMs: new Map(),
		lastBeaconMs: 0,
		markedDownAtMs: [],
	}));
	return {osds, reportersMin, random, peeredAtMs: null};
}

/** Lets the OSDs and the monitors act on what they find. */
export function advancePool(pool: Pool, surroundings: Surroundings, nowMs: number): void {
	const unheard = unheardPeers(surroundings);
	pool.osds.forEach((osd, osdIndex) => {
		if (surroundings.osds[osdIndex] === 'runs') {
			updateMonitorSession(pool, osd, {monitors: surroundings.monitors[osdIndex] ?? [], nowMs});
			scheduleReports(pool, osd, {unheard: unheard[osdIndex] ?? new Set(), nowMs});
		} else {
			osd.reportsAtMs.clear();
			osd.markedDownAtMs = [];
		}
	});
	if (!surroundings.canCommit) {
		return;
	}
	const hasMonitor = (osd: Osd, osdIndex: number): boolean =>
		surroundings.osds[osdIndex] === 'runs' && osd.monitor !== null && osd.huntsAtMs === null;
	const heard = pool.osds.filter(hasMonitor);
	pool.osds.forEach((osd, osdIndex) => {
		osd.lastBeaconMs = hasMonitor(osd, osdIndex) || heard.length === 0 ? nowMs : osd.lastBeaconMs;
		const isUp = osd.isUp
			? !isMarkedDown(pool, osdIndex, {around: surroundings, heard, nowMs})
			: hasMonitor(osd, osdIndex) && isHealthy(pool, osdIndex, unheard[osdIndex] ?? new Set());
		if (isUp !== osd.isUp) {
			if (!isUp && surroundings.osds[osdIndex] === 'runs') {
				const recent = osd.markedDownAtMs.filter(atMs => nowMs - atMs <= MARK_DOWN_PERIOD_MS);
				osd.markedDownAtMs = [...recent, nowMs];
			}
			osd.isUp = isUp;
			osd.reportsAtMs.clear();
			pool.osds.forEach(({reportsAtMs}) => reportsAtMs.delete(osdIndex));
			pool.peeredAtMs = null;
		}
	});
	if (pool.osds.every((osd, osdIndex) => !osd.isUp || hasMonitor(osd, osdIndex))) {
		pool.peeredAtMs ??= nowMs + PEERING_MS;
	}
}

/** The hosts whose OSDs exit now for flapping. They exit without an error, so systemd does not restart them. */
export const flappingHosts = ({osds}: Pool): readonly number[] =>
	indexesWhere(osds, ({markedDownAtMs}) => markedDownAtMs.length > MARK_DOWNS_MAX);

/** The clients whose writes wait for an OSD; `all` also while placement groups peer. Too few copies are the caller's to see. */
export function blockedClients(
	{osds, peeredAtMs}: Pool,
	{osds: states, apart}: Surroundings,
	nowMs: number,
): 'all' | ReadonlySet<number> {
	const isUp = (host: number): boolean => osds[host]?.isUp === true;
	const isStuck =
		peeredAtMs === null ||
		nowMs < peeredAtMs ||
		states.some((state, host) => state !== 'runs' && isUp(host)) ||
		apart.back.some(pair => pair.every(isUp));
	return isStuck ? 'all' : new Set(apart.front.filter(([, to]) => isUp(to)).map(([from]) => from));
}

/** For each OSD, the peers that do not answer it. Pings go over both networks, and both have to be answered. */
const unheardPeers = memoize(({osds, apart}: Surroundings): readonly ReadonlySet<number>[] => {
	const gone = indexesWhere(osds, state => state !== 'runs');
	const unheard = osds.map(() => new Set(gone));
	for (const [from, to] of [...apart.front, ...apart.back].filter(
		([, host]) => host < osds.length,
	)) {
		unheard[from]?.add(to);
	}
	return unheard;
});

type Session = {readonly monitors: Surroundings['monitors'][number]; readonly nowMs: number};

function updateMonitorSession({random}: Pool, osd: Osd, {monitors, nowMs}: Session): void {
	const state = osd.monitor === null ? 'refuses' : monitors[osd.monitor];
	osd.huntsAtMs =
		state === 'silent'
			? (osd.huntsAtMs ?? nowMs + MONITOR_TIMEOUT_MS + (random() - random()) * MONITOR_PING_MS)
			: null;
	if (state === 'refuses' || nowMs >= (osd.huntsAtMs ?? Infinity)) {
		const serving = indexesWhere(monitors, monitorState => monitorState === 'serves');
		osd.monitor = serving[Math.floor(random() * serving.length)] ?? null;
		osd.huntsAtMs = null;
	}
}

type Pings = {readonly unheard: ReadonlySet<number>; readonly nowMs: number};

function scheduleReports({osds, random}: Pool, osd: Osd, {unheard, nowMs}: Pings): void {
	if (unheard.size === 0 && osd.reportsAtMs.size === 0) {
		return;
	}
	const reportAtMs = (peer: number): number =>
		osd.reportsAtMs.get(peer) ??
		// What is left of an interval that is itself random.
		nowMs +
			Math.min(random(), random()) * PING_MS_MAX +
			OSD_HEARTBEAT_GRACE_MS +
			random() * REPORT_MS_MAX;
	const peers = [...unheard].filter(peer => osd.isUp && osds[peer]?.isUp === true);
	osd.reportsAtMs = new Map(peers.map(peer => [peer, reportAtMs(peer)]));
}

type Reports = {
	readonly around: Surroundings;
	/** The OSDs that reach a monitor in quorum. */
	readonly heard: readonly Osd[];
	readonly nowMs: number;
};

/** Whether the monitors mark an OSD down now. For one that has ended, one report of a refused connection is enough (OSDMonitor::force_failure). */
function isMarkedDown(
	{osds, reportersMin}: Pool,
	host: number,
	{around: surroundings, heard, nowMs}: Reports,
): boolean {
	const reporters = heard.filter(({reportsAtMs}) => nowMs >= (reportsAtMs.get(host) ?? Infinity));
	const isFailed =
		reporters.length >= reportersMin ||
		(surroundings.osds[host] === 'ended' && heard.length > 0) ||
		nowMs - (osds[host]?.lastBeaconMs ?? nowMs) > BEACON_TIMEOUT_MS;
	return isFailed && osds.filter(({isUp}) => isUp).length >= UP_RATIO_MIN * osds.length;
}

function isHealthy({osds}: Pool, osdIndex: number, unheard: ReadonlySet<number>): boolean {
	const peers = indexesWhere(osds, ({isUp}) => isUp).filter(host => host !== osdIndex);
	return peers.filter(peer => !unheard.has(peer)).length >= HEALTHY_RATIO_MIN * peers.length;
}
