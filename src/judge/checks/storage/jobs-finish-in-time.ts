import {uniq} from 'es-toolkit/array';
import {formatBytes} from '../../../core/quantity-text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {guestsByNode} from '../../../model/workload/traffic/flows.ts';
import {listLongestJobs, type TrafficJob} from '../../../model/workload/traffic/jobs.ts';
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
		`Each ${kind} needs at least ${formatDurationMs(repeat.durationMs)}, ` +
		`limited by ${describeBottleneck(repeat.bottleneck)}, and runs every ${formatDurationMs(repeat.everyMs)}.`,
	remedy: ({kind, repeat: {bottleneck}}: RepeatedJob) =>
		`${fasterText(kind, bottleneck)}${kind === 'backup' ? '; or back up incrementally or less often' : ''}.`,
};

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
		'The guests’ sizes over the rates of the cables and tunnels on the way. Disks and CPUs can only make a job slower, and are not modelled.',
	gate: false,
	figures: listJobCosts,
	costs: network => listMissingPathCosts(network, 'jobs-finish-in-time'),
	judge({network}) {
		const jobs = listLongestJobs(network);
		const values = jobs.flatMap(job => Object.entries(valuesOf(job)));
		const timed = judgeJobs(network, jobs);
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
	const late = repeated.filter(({repeat}) => repeat.durationMs > repeat.everyMs);
	if (late.length > 0) {
		const [reason, remedy] = [late.map(TEXT.takes).join(' '), late.map(TEXT.remedy).join(' ')];
		const isReading = late.some(({kind}) => kind === 'backup') && readsUnchangedFiles(network);
		const lags = late.some(({kind}) => kind === 'replication');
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

/** Only the network is timed, and only for the jobs whose size is known. */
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
