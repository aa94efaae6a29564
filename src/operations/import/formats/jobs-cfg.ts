/** Proxmox VE's jobs.cfg (vzdump(1), Backup Jobs): where backups go, how often, and how fast. */
import type {Excerpt, Format} from '../facts.types.ts';
import {fileNamed} from './_lines.ts';
import {parseScheduleGaps} from './_schedule.ts';
import {configEntries, isSet} from './_section-config.ts';
import {VZDUMP_KEYS} from './vzdump-conf.ts';

const JOB = /^(vzdump|realm-sync): \S+$/;

export const jobsCfg: Format = {
	...fileNamed('jobs.cfg', JOB),
	starts: JOB,
	unindented: JOB,

	keys: {...VZDUMP_KEYS, of: excerpt => backupJobs(excerpt).flatMap(({written}) => written)},
	read: excerpt => {
		const backups = backupJobs(excerpt).map(({name, options, from}) => ({
			name,
			isEnabled: !options.has('enabled') || isSet(options, 'enabled'),
			storage: options.get('storage') ?? 'local',
			everyMinutes: parseScheduleGaps(options.get('schedule') ?? '')?.shortestMinutes ?? null,
			limitKib: options.has('bwlimit') ? Number(options.get('bwlimit')) || 0 : null,
			changeDetection: options.get('pbs-change-detection-mode') ?? null,
			isOfAll: isSet(options, 'all') && !options.has('node'),
			from,
		}));
		return {backups};
	},
};

const backupJobs = (excerpt: Excerpt) =>
	configEntries(excerpt).filter(({type}) => type === 'vzdump');
