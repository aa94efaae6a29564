/** The backup job, and the bandwidth limits of bulk traffic. */
import {joined} from '../../core/text.ts';
import {parseLimitBps} from '../../core/units.ts';
import type {DesignSpec} from '../design/design.types.ts';
import {LIMIT_FIELDS, type LimitedKind, formatRateLimit} from '../workload/traffic/limit-text.ts';
import type {Answers} from './answers.types.ts';
import type {Notes} from './import-notes.ts';

/** The limits that keep migrations and scheduled jobs from filling corosync's cables, each as a rate. */
export type JobLimits = {
	readonly migration?: string | undefined;
	readonly replication?: string | undefined;
	readonly backup?: string | undefined;
};

export function draftTraffic(
	{backupEvery, migrationLimit}: Answers,
	{migration, replication, backup}: JobLimits,
	{questions}: Notes,
): DesignSpec['traffic'] {
	const migrationRate = migrationLimit ?? migration;
	const limits = [
		...assumed('migration', migrationRate === migrationLimit ? undefined : migrationRate),
		...assumed('replication', replication),
		...assumed('backup', backup),
	];
	if (limits.length > 0) {
		const text = `Will you set a bandwidth limit of ${joined(limits)}? That is assumed, to leave room for corosync on its cables.`;
		questions.push({weight: 2, text, path: ['traffic']});
	}
	return {
		...(migrationRate !== undefined && {migration: {limit: migrationRate}}),
		...(replication !== undefined && {replication: {limit: replication}}),
		...(backupEvery !== undefined && {
			backup: {to: 'backup', every: backupEvery, ...(backup !== undefined && {limit: backup})},
		}),
	};
}

const assumed = (kind: LimitedKind, rate: string | undefined): readonly string[] =>
	rate === undefined
		? []
		: [
				`${formatRateLimit(kind, parseLimitBps(rate) ?? 0)} (${rate}) for ${LIMIT_FIELDS[kind].what}`,
			];
