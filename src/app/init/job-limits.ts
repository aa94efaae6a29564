/** Limits the replication, the backups and the migrations of a draft, where they would fill the links that corosync needs. */
import {jobsFinishInTime} from '../../judge/checks/storage/jobs-finish-in-time.ts';
import type {Answers} from '../../model/draft/answers.types.ts';
import {isHa, isTunnelOnly} from '../../model/draft/machines.ts';
import type {JobLimits} from '../../model/draft/traffic.ts';
import type {Network} from '../../model/network/network.types.ts';
import {fittingLimits} from '../../model/workload/traffic/fitting-limits.ts';
import {unlimitedOnEveryLink} from '../../model/workload/traffic/unlimited.ts';

/** Returns limits only if they remove that risk, and make no job late. `before` is the draft without any. */
export function jobLimitsFor(
	answers: Answers,
	before: Network,
	networkWith: (limits: JobLimits) => Network | null,
): JobLimits | null {
	const resetsNodes = isHa(answers) && unlimitedOnEveryLink(before) !== null;
	if (!resetsNodes && !mayFillFirstLink(answers)) {
		return null;
	}
	const limits = Object.fromEntries(
		fittingLimits(before).map(({kind, megabits}) => [kind, `${megabits}Mbit`] as const),
	);
	const after = networkWith(limits);
	const isBetter =
		after !== null &&
		unlimitedOnEveryLink(after) === null &&
		(hasLateJob(before) || !hasLateJob(after));
	return isBetter ? limits : null;
}

/** Whether jobs may fill corosync's first link. A tunnel is full long before its cable is, and at a hoster, scheduled jobs may share that link. */
function mayFillFirstLink(answers: Answers): boolean {
	const hasJobs = answers.storage === 'zfs' || answers.backupEvery !== undefined;
	return isTunnelOnly(answers) || (answers.where === 'rented' && isHa(answers) && hasJobs);
}

const hasLateJob = (network: Network): boolean =>
	jobsFinishInTime.judge({network, runs: []}).status === 'fail';
