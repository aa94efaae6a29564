import {formatDurationMs} from '../../../core/units.ts';
import {SAFE_STALL_MS, safeOutageMs} from '../../../model/cluster/ha/times.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {failed, passed} from '../_outcome.ts';
import {reformRemedy, describeReformTime} from './_reform.ts';
import {figures, readCheckFigures} from '../_figures.ts';
import {oneNodeCanKeepQuorum} from '../../../outcome/forecast/votes.ts';
import {reformMsOf} from '../../../engines/readings/recovery.ts';
import {NO_WATCHDOG} from '../_nothing-to-check.ts';
import {returnsWithItsCables} from './_failover-mechanisms.ts';

/** Proxmox VE's limit for token and consensus together in a cluster with HA. */
const LIMIT_MS = 45_000;

const TEXT = {
	outage: (safeMs: number, hasException: boolean) =>
		`If all corosync links are down for more than ${formatDurationMs(safeMs)}, every node with HA guests can be reset` +
		`${hasException ? ', unless it keeps quorum without the other nodes' : ''}.`,
};

export const tokenVsWatchdog: Check = {
	id: 'token-vs-watchdog',
	titles: {
		pass: 'Corosync re-forms before the watchdog fires',
		fail: 'The watchdog can fire before corosync re-forms',
	},
	category: 'recovery',
	source:
		'pve-docs 9.2, pvecm, Changing the Token Coefficient: with HA, token and consensus together must stay below 45 s, with a margin. ' +
		'pve-ha-manager, watchdog-mux: 60 s client timeout.',
	gate: true,
	figures: {tokenAndConsensusMs: 'estimate'},
	costs: 'whole',
	judge({network}) {
		const {cluster} = network;
		if (cluster?.haFencing !== true) {
			return NO_WATCHDOG;
		}
		const {effectiveTokenMs, consensusMs} = cluster.totem;
		const remedy = reformRemedy(cluster);
		const reformMs = reformMsOf(cluster);
		const safeMs = safeOutageMs(effectiveTokenMs);
		const values = {
			tokenAndConsensusMs: reformMs,
			watchdogMs: LIMIT_MS,
			...(cluster.rings.some(ring => returnsWithItsCables(network, ring)) &&
				figures({safeOutageMs: safeMs})),
			...(oneNodeCanKeepQuorum(cluster) && figures({quorumNodesMin: 1})),
		};
		const summary = `${describeReformTime(cluster)}; the watchdog allows less than ${formatDurationMs(LIMIT_MS)}`;
		if (reformMs >= LIMIT_MS) {
			return failed(
				{reason: `${summary}. Healthy nodes can be reset while the cluster re-forms.`, remedy},
				values,
			);
		}
		// If one node answers late, all nodes wait for a second consensus timeout.
		const repeatedMs = reformMs + consensusMs;
		const reason = `${summary}. One late answer means a second consensus round, ${formatDurationMs(repeatedMs)} in total, and every node is reset.`;
		return repeatedMs >= SAFE_STALL_MS
			? failed({reason, remedy, gate: false}, values)
			: passed(`${summary}. ${safeOutageText({values}) ?? ''}`.trim(), values);
	},
};

/** Says how long corosync's links may be down, from this check's outcome. It is `null` if that states no such time. */
export function safeOutageText(outcome: Pick<CheckOutcome, 'values'>): string | null {
	const {safeOutageMs: safeMs = 0, quorumNodesMin} = readCheckFigures(outcome);
	return safeMs <= 0 ? null : TEXT.outage(safeMs, quorumNodesMin === 1);
}
