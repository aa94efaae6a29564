/**
 * Whom each monitor reaches, as all of them tell each other with their pings (src/mon/Elector.cc, ConnectionTracker.cc of 16.2).
 * The `connectivity` strategy elects whoever most of the others reach. Ceph also remembers, with a half-life of 12 hours, who was
 * away before; that decides between equals only, and is left to the caller's `pastScore`.
 */
import type {Connections, Monitor, MonitorConfig, MonitorMessage} from './monitor.types.ts';
import {PING_MS} from './timing.ts';

/** mon_elector_ping_timeout of 2 s at one ping a second. */
const UNANSWERED_MAX = 2;

/** Everybody counts as reached until pings say otherwise. */
export function createConnections(): Connections {
	return {reports: new Map(), unanswered: new Map()};
}

/** Pings the other monitors, and updates this one's report of whom it reaches. It does nothing with classic elections, which ignore that. */
export function pingMonitors(monitor: Monitor): void {
	const {config, connections, sink} = monitor;
	const {reports, unanswered} = connections;
	if (config.elections === 'classic') {
		return;
	}
	const others = ranks(monitor).filter(rank => rank !== config.rank);
	const alive = others.filter(rank => (unanswered.get(rank) ?? 0) < UNANSWERED_MAX);
	for (const rank of others) {
		unanswered.set(rank, (unanswered.get(rank) ?? 0) + 1);
	}
	reports.set(config.rank, {version: (reports.get(config.rank)?.version ?? 0) + 1, alive});
	sendToAllMonitors(monitor, {kind: 'ping', from: config.rank, reports: new Map(reports)});
	sink.setTimer('ping', PING_MS);
}

export function hearPing(
	{config, connections, sink}: Monitor,
	{kind, from, reports}: Extract<MonitorMessage, {kind: 'ping' | 'ping-reply'}>,
): void {
	for (const [rank, report] of reports) {
		if (rank !== config.rank && report.version > (connections.reports.get(rank)?.version ?? 0)) {
			connections.reports.set(rank, report);
		}
	}
	if (kind === 'ping') {
		const known = new Map(connections.reports);
		sink.send(from, {kind: 'ping-reply', from: config.rank, reports: known});
	} else {
		connections.unanswered.set(from, 0);
	}
}

/** Whether one should lead rather than the other. */
export function isBetter(monitor: Monitor, rank: number, other: number): boolean {
	const ahead =
		scoreOf(monitor, rank) - scoreOf(monitor, other) || pastScoreLead(monitor, rank, other);
	return ahead === 0 ? rank < other : ahead > 0;
}

/** How far the remembered score of `rank` is above that of `other`. It is 0 unless neither reaches the other. */
function pastScoreLead(
	{config: {pastScore}, connections}: Monitor,
	rank: number,
	other: number,
): number {
	const misses = (from: number, to: number): boolean =>
		connections.reports.get(from)?.alive.includes(to) === false;
	return pastScore !== undefined && misses(rank, other) && misses(other, rank)
		? pastScore(rank) - pastScore(other)
		: 0;
}

/**
 * ElectionLogic::propose_connectivity_handler: a peon that would vote as before does not let one from outside, which its leader
 * cannot reach, stop the quorum. With the classic strategy two such monitors elect for ever.
 */
export function keepsVote(monitor: Monitor, from: number): boolean {
	const {config, state, quorum, leader} = monitor;
	return (
		config.elections === 'connectivity' &&
		state === 'peon' &&
		!quorum.includes(from) &&
		leader !== null &&
		ranks(monitor).every(rank => rank === leader || isBetter(monitor, leader, rank))
	);
}

/** Whether to ignore a proposal because a better rival that it cannot reach is alive. Otherwise the tiebreaker would let both sites win one election. */
export function backsRivalOf(monitor: Monitor, from: number): boolean {
	const {alive = []} = monitor.connections.reports.get(monitor.config.rank) ?? {};
	return alive.some(
		rival => pastScoreLead(monitor, rival, from) > 0 && isBetter(monitor, rival, from),
	);
}

/** How many of the others reach it; one that may not lead is below everybody. */
function scoreOf({config, connections}: Monitor, rank: number): number {
	if (config.elections === 'classic') {
		return 0;
	}
	const reachedBy = [...connections.reports].filter(
		([reporter, {alive}]) => reporter !== rank && alive.includes(rank),
	);
	return mayLead(config, rank) ? reachedBy.length : -1;
}

/** Monitor::set_elector_disallowed_leaders. */
export const mayLead = ({tiebreaker, isGivenUp}: MonitorConfig, rank: number): boolean =>
	rank !== tiebreaker && isGivenUp?.(rank) !== true;

export function sendToAllMonitors(monitor: Monitor, message: MonitorMessage): void {
	for (let rank = 0; rank < monitor.config.count; rank += 1) {
		if (rank !== monitor.config.rank) {
			monitor.sink.send(rank, message);
		}
	}
}

function ranks({config}: Monitor): readonly number[] {
	return Array.from({length: config.count}, (_, rank) => rank);
}
