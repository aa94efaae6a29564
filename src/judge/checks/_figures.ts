/** Typed access to those of a check's `values` that other code reads. The names are keys in a saved result, so another name needs a migration. */
import type {CheckOutcome} from './check.types.ts';
import {findById} from '../../core/named-items.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

export type Figures = {
	/** The round trip that the check is about, and the same with its jitter or under load. */
	readonly rttMs?: number;
	readonly rttMsMax?: number | null;
	/** The median and the 99th percentile of the round trips in a run. */
	readonly p50Ms?: number | null;
	readonly p99Ms?: number | null;
	/** The p99 without what the lab's host may have added. */
	readonly p99MsMin?: number | null;
	/** How much longer than the cables' delays a round trip took in a lab that ran at real speed. */
	readonly beyondCablesMs?: number;
	/** The longest round trip that the platform tolerates in a cluster of this size, although it is above the platform's limit. */
	readonly toleratedMs?: number;
	readonly hostWasBusy?: boolean;
	/** The round trip on the slowest path that corosync is left with after one failure. */
	readonly ringRttMsMax?: number | null;
	/** The round trip on the fallback link under load. */
	readonly fallbackRttMsMax?: number;
	readonly lossRatio?: number;
	/** The longest outage, and its limit. */
	readonly longestMs?: number;
	readonly limitMs?: number;
	/** How long the network may be down before watchdogs reset nodes. */
	readonly safeOutageMs?: number;
	/** How long it takes to find another path: at worst, after a silent failure, and in a tunnel. */
	readonly mendsMs?: number;
	readonly silentMs?: number;
	readonly tunnelMs?: number;
	/** How long knet takes to notice a dead link. */
	readonly noticedMs?: number;
	/** How long knet takes to find the path's MTU. */
	readonly discoveryMs?: number;
	/** The kind of cause that keeps the cluster from forming. */
	readonly cause?: string;
	/** The number of the corosync link that the check is about. */
	readonly link?: number;
	/** The port beneath every corosync link. */
	readonly sharedPort?: string;
	/** The failure after which the figures are as bad as that. */
	readonly failure?: string;
	/** It is 1 if a node that has lost all others may keep quorum, and is then not reset. */
	readonly quorumNodesMin?: number;
	/** How many guests are unreachable on their own node, before anything fails. */
	readonly unreachedAtHome?: number;
	/** How many guests cannot reach their disks from their own node, before anything fails. */
	readonly guestsWithoutDisk?: number;
	/** The raw space that Ceph needs, and what it has after the worst loss of a node whose copies it rebuilds. */
	readonly neededGiB?: number;
	readonly thereGiB?: number;
};

type WithValues = {readonly values: Readonly<Record<string, unknown>>};

/** Returns figures as `values`. A misspelt name does not compile. */
export const figures = (set: Figures): CheckOutcome['values'] => set;

export const readCheckFigures = ({values}: WithValues): Figures => values;

/** The figures of one check in a result. They are empty if the release that saved the result did not have that check. */
export const findCheckFigures = (
	checks: readonly (WithValues & {readonly id: string})[],
	id: CheckId,
): Figures => findById(checks, id)?.values ?? {};
