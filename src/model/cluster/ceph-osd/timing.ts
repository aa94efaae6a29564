/** Ceph's defaults (src/common/options/*.yaml.in) for noticing a lost OSD, and what the live lab shows of the steps between them. */
import {DEFERRED_MS} from '../ceph-mon/timing.ts';

/** osd_heartbeat_grace: a ping that is unanswered for so long makes its sender report the peer (OSD::heartbeat_check). */
export const OSD_HEARTBEAT_GRACE_MS = 20_000;

/** Pings go out at random intervals of 0.5 s plus up to 0.9 × osd_heartbeat_interval (OSD::heartbeat_entry). */
export const PING_MS_MAX = 5900;

/** osd_mon_report_interval, looked at once a second (OSD::tick_without_osd_lock). */
export const REPORT_MS_MAX = 6000;

/** mon_osd_min_up_ratio: below it no more OSDs are marked down (OSDMonitor::can_mark_down). */
export const UP_RATIO_MIN = 0.3;

/** mon_osd_report_timeout: without reporters an OSD is marked down for its missing beacons, at the earliest then. */
export const BEACON_TIMEOUT_MS = 900_000;

/** osd_heartbeat_min_healthy_ratio: an OSD that was marked down boots again when it hears so many peers (OSD::_is_healthy). */
export const HEALTHY_RATIO_MIN = 0.33;

/** osd_max_markdown_count and osd_max_markdown_period: a running OSD that is marked down more often than this exits. */
export const MARK_DOWNS_MAX = 5;
export const MARK_DOWN_PERIOD_MS = 600_000;

/** mon_client_ping_timeout, counted from the last answer and looked at every mon_client_ping_interval (MonClient::tick). */
export const MONITOR_TIMEOUT_MS = 30_000;
export const MONITOR_PING_MS = 10_000;

/** The time from a new OSD map to writes: a second map records who leads each placement group, and monitors commit once a second. */
export const PEERING_MS = 1500;

/** The longest that a write waits if the lost host had the monitor of an OSD that has to report it: for another monitor, and then for peering. */
export const SLOWEST_REPORT_MS = MONITOR_TIMEOUT_MS + MONITOR_PING_MS + PEERING_MS;

/**
 * The election after stretch mode has given up a site. Both are estimates from the live lab: it took up to two rounds, and three where that
 * site's monitors still ran and competed for the tie-breaker.
 */
export const SITE_ELECTION_MS = {alone: 2 * DEFERRED_MS, contested: 4 * DEFERRED_MS} as const;

/** The longest that a write waits for a lost site: for the last report, that election, and peering. */
export const slowestSiteLossMs = (election: keyof typeof SITE_ELECTION_MS): number =>
	PING_MS_MAX + OSD_HEARTBEAT_GRACE_MS + REPORT_MS_MAX + SITE_ELECTION_MS[election] + PEERING_MS;

/** Well beyond the longest that writes wait for a lost OSD where enough hosts report it: 40 s for another monitor, and peering. */
export const FAILOVER_MS_MAX = 60_000;

/** mon_osd_down_out_interval: an OSD that is down for this long is marked out, and its copies are rebuilt elsewhere. */
export const DOWN_OUT_MS = 600_000;

/** mon_osd_min_in_ratio: below it no more OSDs are marked out (OSDMonitor::can_mark_out). */
export const IN_RATIO_MIN = 0.75;

/** mon_stretch_cluster_recovery_ratio: a site that was given up begins to recover when more than this share of all OSDs is up. */
export const STRETCH_RECOVERY_UP_RATIO = 0.6;

/** mon_stretch_recovery_min_wait. */
export const STRETCH_RECOVERY_MS_MIN = 15_000;
