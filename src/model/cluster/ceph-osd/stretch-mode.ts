/**
 * Ceph's stretch mode (src/mon/Monitor.cc and OSDMonitor.cc of 16.2 and 19.2). A write needs a copy at both sites, until the monitors give one up:
 *
 *   healthy ──all monitors and OSDs of a site are down──▶ degraded ──most OSDs are up again──▶ recovering
 *      ▲                                                                                           │
 *      └──────────────────────────── after 15 s, when no copy is missing ──────────────────────────┘
 *
 * Until it is healthy again, a write needs a copy at the site that remained, and the other one cannot take over.
 */
import {sum} from 'es-toolkit/math';
import type {DeviceId} from '../../../core/ids.ts';
import {STRETCH_RECOVERY_MS_MIN, STRETCH_RECOVERY_UP_RATIO} from './timing.ts';

export type StretchSite = {
	readonly name: string;
	readonly monitors: readonly DeviceId[];
	readonly osdHosts: readonly {readonly device: DeviceId; readonly osds: number}[];
};

export type StretchMode = {
	readonly sites: readonly StretchSite[];
	readonly tiebreaker: DeviceId;
	/** `null` while the mode is healthy. */
	givenUp: StretchSite | null;
	recoversSinceMs: number | null;
	/** The number of OSDs that were up in the map before. */
	upCount: number;
};

/** What the leading monitor knows. */
export type StretchFacts = {
	readonly quorum: readonly DeviceId[];
	readonly isUp: (host: DeviceId) => boolean;
	/** Whether every placement group is active and has all its copies. */
	readonly isWhole: boolean;
};

export function createStretchMode(
	sites: readonly StretchSite[],
	tiebreaker: DeviceId,
): StretchMode {
	return {sites, tiebreaker, givenUp: null, recoversSinceMs: null, upCount: 0};
}

/** Lets the leading monitor act. Returns whether it has given up a site or taken one back, which changes the maps of both monitors and OSDs. */
export function advanceStretchMode(mode: StretchMode, facts: StretchFacts, nowMs: number): boolean {
	const {sites, givenUp: before, recoversSinceMs} = mode;
	const {quorum, isUp, isWhole} = facts;
	const hasMonitor = ({monitors}: StretchSite): boolean =>
		monitors.some(one => quorum.includes(one));
	const upCount = countOsds(sites, isUp);
	if (before === null) {
		// OSDMonitor::check_for_dead_crush_zones.
		const isDead = (site: StretchSite): boolean =>
			!hasMonitor(site) && countOsds([site], isUp) === 0;
		mode.givenUp = sites.find(isDead) ?? null;
	} else if (recoversSinceMs === null) {
		// OSDMonitor::update_from_paxos asks only when an OSD has come up, and the tie-breaker's place counts as a site too.
		const mayRecover =
			upCount > mode.upCount &&
			upCount > STRETCH_RECOVERY_UP_RATIO * countOsds(sites, () => true) &&
			sites.every(hasMonitor) &&
			quorum.includes(mode.tiebreaker);
		mode.recoversSinceMs = mayRecover ? nowMs : null;
	} else if (isWhole && nowMs - recoversSinceMs > STRETCH_RECOVERY_MS_MIN) {
		mode.givenUp = null;
		mode.recoversSinceMs = null;
	}
	mode.upCount = upCount;
	return mode.givenUp !== before;
}

const countOsds = (sites: readonly StretchSite[], isCounted: (host: DeviceId) => boolean): number =>
	sum(
		sites.flatMap(({osdHosts}) => osdHosts).map(({device, osds}) => (isCounted(device) ? osds : 0)),
	);
