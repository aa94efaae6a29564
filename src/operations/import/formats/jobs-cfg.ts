/** Proxmox VE's jobs.cfg (vzdump(1), Backup Jobs): where backups go, how often, and how fast. */
import type {Format} from '../facts.types.ts';
import {parseScheduleGaps} from './_schedule.ts';
import {configEntries, isSet} from './_section-config.ts';

const JOB = /^(vzdump|realm-sync): \S+$/;

export const jobsCfg: Format = {
	name: 'jobs.cfg',
	command: /^cat (\S*\/)?jobs\.cfg$/,
	starts: JOB,
	unindented: JOB,
	isLike: (lines, path) => path.endsWith('jobs.cfg') || lines.some(line => JOB.test(line)),
	read: excerpt => {
		const backups = configEntries(excerpt)
			.filter(({type}) => type === 'vzdump')
			.filter(({options}) => !options.has('enabled') || isSet(options, 'enabled'))
			.map(({options, from}) => ({
				value: {
					storage: options.get('storage') ?? 'local',
					everyMinutes: parseScheduleGaps(options.get('schedule') ?? '')?.shortestMinutes ?? null,
					limitKib: options.has('bwlimit') ? Number(options.get('bwlimit')) || 0 : null,
					changeDetection: options.get('pbs-change-detection-mode') ?? null,
					isOfAll: isSet(options, 'all'),
				},
				from,
			}));
		// A job's other keys choose guests, retention and notifications.
		return {facts: {backups}};
	},
};
