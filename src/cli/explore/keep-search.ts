/** Saves a finished search in a folder, and saves it again with the live lab's answers if those were asked for. */
import {concludeSearch, type FinishedSearch} from '../../app/explore/conclude-search.ts';
import {confirm} from '../../app/explore/confirm.ts';
import {uninterrupted} from '../../core/files/folder.ts';
import type {Exploration} from '../../judge/scoring/exploration.schema.ts';
import {engineOf} from '../engines.ts';
import type {Guard} from '../interruption.ts';
import {explorationFolder, keepExploration, writeExploration} from './exploration-folder.ts';

export type KeptSearch = {readonly exploration: Exploration; readonly folder: string};

export type KeepSearch = Omit<FinishedSearch, 'folder'> & {
	/** Replay the shrunk schedules on the live lab. */
	readonly isConfirmed: boolean;
	/** The folder that the exploration's own folder is made in. */
	readonly out: string;
	readonly guard: Guard;
};

export async function keepSearch(search: KeepSearch): Promise<KeptSearch> {
	const {design, startedAtMs, options, onProgress, isConfirmed, out, guard} = search;
	const {network, text: designText} = design;
	const startedAt = new Date(startedAtMs);
	const folder = await explorationFolder(out, {name: network.name, startedAt});
	const found = await concludeSearch({...search, folder});
	if (!(await keepExploration(folder, {...found, designText}))) {
		// Another exploration has taken the folder. The result names its folder, so it is built again for a new one.
		return keepSearch(search);
	}
	if (!isConfirmed) {
		return {exploration: found.exploration, folder};
	}
	const exploration = await confirm(found, network, {
		seed: options.seed,
		engine: engineOf('docker', guard),
		signal: guard.signal,
		onProgress,
	});
	await uninterrupted(() => writeExploration(folder, {...found, exploration, designText}));
	return {exploration, folder};
}
