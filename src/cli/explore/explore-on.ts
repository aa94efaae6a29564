/** Runs one search on a batch system: submits it in parts, waits for them, and merges their answers here. */
import {resolve} from 'node:path';
import {unavailable} from '../../core/errors.ts';
import type {SearchOptions} from '../../judge/explore/run/search-plan.ts';
import {filesAt} from '../../core/files/read.ts';
import {newFolder} from '../../core/files/write.ts';
import {mergeParts} from './merge-parts.ts';
import type {Submit} from './batch/batch.types.ts';
import {submitToKubernetes} from './batch/kubernetes.ts';
import {submitToSlurm} from './batch/slurm.ts';
import type {BatchSystem, ExploreFlags} from './flags.types.ts';
import {interruptible} from '../interruption.ts';
import {createProgress} from '../text/progress.ts';
import type {Terminal} from '../text/terminal.ts';

const SYSTEMS: Readonly<Record<BatchSystem, {readonly title: string; readonly submit: Submit}>> = {
	slurm: {title: 'Slurm', submit: submitToSlurm},
	kubernetes: {title: 'Kubernetes', submit: submitToKubernetes},
};

export async function exploreOn(
	system: BatchSystem,
	search: {readonly file: string; readonly options: SearchOptions},
	{flags, terminal}: {readonly flags: ExploreFlags; readonly terminal: Terminal},
): Promise<number> {
	const {parts, image, quiet = false} = flags;
	const {title, submit} = SYSTEMS[system];
	const folder = resolve(await newFolder(flags.out, system));
	const progress = createProgress(terminal, {quiet});
	const exitCode = await interruptible(terminal, async guard => {
		const job = await submit({...search, parts, folder, image});
		guard.onInterrupt(job.cancel);
		progress.note(`${title} runs the search as job ${job.name}; its results go to ${folder}.`);
		await job.follow({
			signal: guard.signal,
			onLeft: left => terminal.status(`${left} of ${parts} parts are left`),
		});
		terminal.status('');
		return 0;
	});
	if (exitCode !== 0) {
		return exitCode;
	}
	const journals = (await filesAt(folder)).filter(name => name.endsWith('.ndjson'));
	if (journals.length === 0) {
		throw unavailable('no-parts', 'No part of the search has written anything.', {
			remedy: `Read their logs in ${folder}.`,
		});
	}
	return mergeParts(journals, flags, terminal);
}
