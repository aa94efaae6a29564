/** Proxmox VE's replication.cfg (pvesr(1)): a job for each guest and target. */
import type {Format} from '../facts.types.ts';
import {fileNamed} from './_lines.ts';
import {parseScheduleGaps} from './_schedule.ts';
import {configEntries, entryOptions, isSet} from './_section-config.ts';

const JOB = /^local: \d+-\d+$/;

export const replicationCfg: Format = {
	...fileNamed('replication.cfg', JOB),
	starts: JOB,
	unindented: JOB,

	keys: {
		of: entryOptions,
		used: 'local target source schedule disable remove_job rate',
		irrelevant: 'comment',
	},
	read: excerpt => {
		const entries = configEntries(excerpt).filter(({type}) => type === 'local');
		const replication = entries.map(({name, options, from}) => ({
			guest: name.replace(/-\d+$/, ''),
			target: options.get('target') ?? '',
			source: options.get('source') ?? null,
			everyMinutes: parseScheduleGaps(options.get('schedule') ?? '*/15')?.longestMinutes ?? null,
			rateMegabytes: Number(options.get('rate')) || null,
			isActive: !isSet(options, 'disable') && !options.has('remove_job'),
			from,
		}));
		return {replication};
	},
};
