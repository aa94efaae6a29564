/** Finds the large transfers that an edit has made too slow: evacuating a node, Ceph's rebuild, a backup and a replication. */
import type {Edit, Loss} from './protection.types.ts';
import type {Cost} from '../checks/check.types.ts';
import {
	DAY_MS,
	SHUTDOWN_LIMIT_MS,
	type TrafficJob,
	listLongestJobs,
	migrationJob,
	replicationJob,
} from '../../model/workload/traffic/jobs.ts';
import type {Network} from '../../model/network/network.types.ts';
import {costOf} from '../checks/_costs.ts';
import {formatDurationMs} from '../../core/units.ts';
import {groupBy} from '../../core/group-by.ts';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';

/** The `migrate` policy protects guests only if they have left when the shutdown is forced. With any policy, a node is drained before its maintenance. */
export function evacuation(edit: Edit): Loss | null {
	const isByPolicy = [edit.before, edit.after].every(
		({cluster}) => cluster?.haShutdownPolicy === 'migrate',
	);
	const forced = isByPolicy ? findForcedShutdowns(edit) : null;
	return forced && forced.costs.length > 0
		? forced
		: findSlowerJob(edit, {
				kind: 'migration',
				noticedMs: SHUTDOWN_LIMIT_MS,
				merit: 'evacuates a node faster',
			});
}

/** Until the end of a rebuild, Ceph has a copy less. The hour is a guess. */
export const rebuildTime = (edit: Edit): Loss | null =>
	findSlowerJob(edit, {
		kind: 'rebuild',
		noticedMs: DAY_MS / 24,
		merit: 'rebuilds Ceph’s copies faster',
	});

export const backupTime = (edit: Edit): Loss | null =>
	findSlowerJob(edit, {kind: 'backup', noticedMs: DAY_MS, merit: 'makes a full backup faster'});

type JobRule = {
	readonly kind: TrafficJob['kind'];
	readonly noticedMs: number;
	readonly merit: string;
};

/** Finds a job that takes longer than `noticedMs`, at less than half its former speed. That more data takes longer is what an edit asks for. */
function findSlowerJob({before, after}: Edit, {kind, noticedMs, merit}: JobRule): Loss | null {
	const [old, now] = [before, after].map(network =>
		listLongestJobs(network).find(job => job.kind === kind),
	);
	if (
		!old ||
		!now ||
		now.durationMs <= Math.max(noticedMs, 2 * old.durationMs) ||
		!isHalfAsFast(now, old)
	) {
		return null;
	}
	return {
		costs: [{...costOf(kind, 'estimate', now.durationMs), was: old.durationMs}],
		text: `${now.title} takes at least ${formatDurationMs(now.durationMs)} by the forecast. In the baseline, that took ${formatDurationMs(old.durationMs)}.`,
		merit,
	};
}

const isHalfAsFast = (job: TrafficJob, other: TrafficJob): boolean =>
	job.durationMs / job.bytes > (2 * other.durationMs) / other.bytes;

function findForcedShutdowns({before, after, guests}: Edit): Loss {
	const [slowBefore, slowNow] = [listSlowEvacuations(before), listSlowEvacuations(after)];
	const exposed = guests.filter(
		({old}) => old.highlyAvailable && !slowBefore.some(({subject}) => subject === old.server),
	);
	const costs = slowNow.filter(
		({subject}) =>
			slowBefore.length < slowNow.length || exposed.some(({now}) => now.server === subject),
	);
	const {subject = '', amount = 0} = costs[0] ?? {};
	return {
		costs,
		text:
			`Evacuating ${subject} takes at least ${formatDurationMs(amount)} by the forecast. ` +
			`Its shutdown is forced after ${formatDurationMs(SHUTDOWN_LIMIT_MS)}, which stops the guests that have not left.`,
		merit: 'evacuates a node’s guests before its shutdown is forced',
	};
}

const listSlowEvacuations = (network: Network): readonly Cost[] =>
	[...groupBy(movedGuests(network), ({server}) => server)].flatMap(([node, guests]) => {
		const {durationMs = 0} = migrationJob(network, node, guests) ?? {};
		return durationMs > SHUTDOWN_LIMIT_MS ? costOf(node, 'estimate', durationMs) : [];
	});

/**
 * Finds a replication that may no longer finish in time. No check can judge one whose daily change is unknown. So it is a regression if an edit
 * removes that figure, or if without it the full copy takes more than a day at less than half its former speed.
 */
export function replicationTime({before, after}: Edit): Loss | null {
	const everyMs = Math.min(
		...after.workload.services.flatMap(({replication}) => replication?.everyMs ?? []),
	);
	const [old, now] = [replicationJob(before), replicationJob(after)];
	const fullMs = now?.durationMs ?? Infinity;
	// A job has `repeat` only if its daily change is known.
	if (old === null || now?.repeat || fullMs <= everyMs) {
		return null;
	}
	const isStarved = now !== null && fullMs > DAY_MS && isHalfAsFast(now, old);
	return {
		costs: old.repeat || isStarved ? [costOf('full copy', 'estimate', fullMs)] : [],
		text: now
			? `The replicas may never catch up: a full replication needs at least ${formatDurationMs(fullMs)}, ` +
				`and the job runs every ${formatDurationMs(everyMs)}. Set \`traffic.changedPerDay\` to have that judged.`
			: 'It is no longer known whether the replicas catch up. Give each replicated guest its `disk` size.',
		merit: 'leaves less doubt whether its replicas catch up',
	};
}
