import {uniq} from 'es-toolkit/array';
import {formatBytes} from '../../../core/quantity-text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {fastestMs, slowestMs} from '../../../model/network/times.ts';
import {guestsByNode} from '../../../model/workload/traffic/flows.ts';
import type {PickTime} from '../../../model/workload/traffic/idle-round.ts';
import {
	listLongestJobs,
	replicasLag,
	type TrafficJob,
} from '../../../model/workload/traffic/jobs.ts';
import {channelTitle} from '../../../model/workload/traffic/share.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {asNote} from '../_vendor-rules.ts';
import {failed, notApplicable, passed, unknown, withOutcomeTitle} from '../_outcome.ts';
import {listMissingPathCosts, missingPathOutcome} from '../_missing-path.ts';
import {listJobCosts, jobValues} from './_job-figures.ts';
import {backupServerOf} from '../_network.ts';

const TEXT = {
	fullIsLate: ({durationMs}: TrafficJob, everyMs: number) =>
		`A full backup needs at least ${formatDurationMs(durationMs)} and backups run every ${formatDurationMs(everyMs)}, so it depends on how much data changes.`,
	takes: ({kind, repeat}: RepeatedJob) =>
		repeat.idle !== undefined && 2 * repeat.idle.durationMs > repeat.durationMs
			? `A round of the replication jobs on ${repeat.idle.node} takes ${formatDurationMs(repeat.durationMs)}, ` +
				`most of it besides sending, and they run every ${formatDurationMs(repeat.everyMs)}.`
			: `Each ${kind} needs at least ${formatDurationMs(repeat.durationMs)}, ` +
				`limited by ${describeBottleneck(repeat.bottleneck)}, and runs every ${formatDurationMs(repeat.everyMs)}.`,
	remedy: ({kind, repeat: {bottleneck, everyMs, idle}}: RepeatedJob) =>
		(idle?.durationMs ?? 0) >= everyMs
			? 'Replicate less often (`replication.every`), or spread the guests over more nodes.'
			: `${fasterText(kind, bottleneck)}${kind === 'backup' ? '; or back up incrementally or less often' : ''}.`,
};

const isLate = (job: TrafficJob): job is RepeatedJob =>
	job.repeat !== null && job.repeat.durationMs > job.repeat.everyMs;

const findLateReplication = (network: Network, pickTimeMs: PickTime): RepeatedJob | undefined =>
	listLongestJobs(network, pickTimeMs)
		.filter(isLate)
		.find(({kind}) => kind === 'replication');

/** Leaves the check open if it depends on the guess of a job's own time whether the replication fits. */
function unlessGuessed(network: Network, outcome: CheckOutcome): CheckOutcome {
	const slowest = findLateReplication(network, slowestMs);
	return slowest === undefined || outcome.status === 'fail'
		? outcome
		: unknown(
				`If each job takes ${formatDurationMs(slowestMs(network, 'replication-job'))}, the replication does not fit. ${TEXT.takes(slowest)}`,
				'Set `times.replicationJob` to the duration of an idle guest’s job in `pvesr status`.',
			);
}

const describeBottleneck = (bottleneck: TrafficJob['bottleneck']): string =>
	bottleneck === null ? 'its bandwidth limit' : channelTitle(bottleneck);

function fasterText(kind: TrafficJob['kind'], bottleneck: TrafficJob['bottleneck']): string {
	if (bottleneck === null) {
		return `Raise \`traffic.${kind}.limit\``;
	}
	return bottleneck.cable === null
		? `Move the ${kind} to a network outside tunnel ${bottleneck.overlay}`
		: `Move the ${kind} to a faster network, or replace cable ${bottleneck.cable} with a faster one`;
}

type RepeatedJob = TrafficJob & {readonly repeat: NonNullable<TrafficJob['repeat']>};

/** The check's values hold every job's duration, whatever its status, for the reports and `compare`. */
export const jobsFinishInTime: Check = {
	id: 'jobs-finish-in-time',
	titles: {
		pass: 'Backups and replications finish within their interval',
		fail: 'A backup or replication cannot finish within its interval',
	},
	category: 'storage',
	source:
		'The guests’ sizes over the rates of the cables and tunnels on the way, and `times.replicationJob`. Disks and CPUs, not modelled, only make a job slower.',
	gate: false,
	figures: listJobCosts,
	costs: network => listMissingPathCosts(network, 'jobs-finish-in-time'),
	judge({network}) {
		const jobs = listLongestJobs(network);
		const values = jobs.flatMap(job => Object.entries(valuesOf(job)));
		const timed = unlessGuessed(network, judgeJobs(network, jobs));
		const missing = timed.gate === true ? null : missingPathOutcome(network, 'jobs-finish-in-time');
		const outcome = missing === null ? timed : {...missing, title: 'Guests are never backed up'};
		return {...outcome, values: {...Object.fromEntries(values), ...outcome.values}};
	},
};

function judgeJobs(network: Network, jobs: readonly TrafficJob[]): CheckOutcome {
	const {backup} = network.traffic;
	const nodes = backup === null ? [] : [...guestsByNode(network).keys()];
	const senders = nodes.filter(node => node !== backupServerOf(network));
	const repeated = jobs.filter((job): job is RepeatedJob => job.repeat !== null);
	const late = repeated
		.filter(isLate)
		.filter(
			({kind}) => kind !== 'replication' || findLateReplication(network, fastestMs) !== undefined,
		);
	if (late.length > 0) {
		const [reason, remedy] = [late.map(TEXT.takes).join(' '), late.map(TEXT.remedy).join(' ')];
		const isReading = late.some(({kind}) => kind === 'backup') && readsUnchangedFiles(network);
		const lags = replicasLag(network);
		return failed({
			reason: lags
				? `${reason} The replicas never catch up, so a failover may lose any amount of data.`
				: reason,
			remedy: isReading
				? `Each backup reads all files of a container; set \`traffic.backup.changeDetection: metadata\` to skip unchanged ones. ${remedy}`
				: remedy,
			gate: lags,
		});
	}
	if (senders.length > 0 && !repeated.some(({kind}) => kind === 'backup')) {
		const full = jobs.find(({kind}) => kind === 'backup');
		return judgeByFullCopy(full, backup?.everyMs ?? 0, repeated);
	}
	return repeated.length === 0
		? notApplicable(
				'The design has no backup job, and no replication with `traffic.changedPerDay`.',
			)
		: describePass(repeated, repeated.map(TEXT.takes));
}

/** Judges a backup by its full copy. An incremental one sends no more, so the daily change matters only if the full copy takes too long. */
function judgeByFullCopy(
	full: TrafficJob | undefined,
	everyMs: number,
	others: readonly RepeatedJob[],
): CheckOutcome {
	if (full === undefined) {
		return asNote(
			unknown(
				'The design does not say how much each backup sends, as its guests have no disk sizes.',
				'Give each guest its `disk` size.',
			),
		);
	}
	return full.durationMs > everyMs
		? unknown(
				TEXT.fullIsLate(full, everyMs),
				'Set `traffic.changedPerDay` to the share of the disks that changes in a day, such as `5%`.',
			)
		: describePass(
				[full, ...others],
				[
					`Even a full backup fits into the interval of ${formatDurationMs(everyMs)}: ` +
						`it needs at least ${formatDurationMs(full.durationMs)}, limited by ${describeBottleneck(full.bottleneck)}.`,
					...others.map(TEXT.takes),
				],
			);
}

/** Disks are not timed, nor are jobs whose size is not known. */
function describePass(jobs: readonly TrafficJob[], sentences: readonly string[]): CheckOutcome {
	const kinds = uniq(jobs.map(({kind}) => `${kind}s`));
	return withOutcomeTitle(
		`The network is fast enough for the ${kinds.join(' and ')}`,
		passed(sentences.join(' ')),
	);
}

function readsUnchangedFiles({traffic: {backup}, workload}: Network): boolean {
	const isRead = workload.services.some(({kind, storage}) => kind !== 'vm' && storage !== 'local');
	return backup !== null && backup.isIncremental && backup.readsContainersWhole && isRead;
}

function valuesOf(job: TrafficJob): CheckOutcome['values'] {
	const title = `${job.title} (${formatBytes(job.bytes)})`;
	return jobValues({...job, title, limitedBy: describeBottleneck(job.bottleneck)});
}
