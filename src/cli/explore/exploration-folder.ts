/**
 * A finished exploration as a folder beside the proofs:
 *
 *   reports/runs/20260301-140509-reference-three-node-exploration/
 *     design.yaml        the design as it was
 *     exploration.json   the document that reports are made of
 *     exploration.txt    the same for a person
 *     found-1-split-brain-never.yaml …   shrunk schedules, for `ringproof prove --scenario`
 */
import {basename, join} from 'node:path';
import {stableJson} from '../../core/stable-json.ts';
import {freeFolder, uninterrupted, writeFolder} from '../../core/files/folder.ts';
import {pointLink} from '../../core/files/link.ts';
import {writeAtomically} from '../../core/files/write.ts';
import type {Exploration} from '../../judge/scoring/exploration.schema.ts';
import {explorationText} from '../../report/exploration/document.ts';
import {folderStamp} from '../runs/run-folder.ts';
import {DESIGN_FILE, EXPLORATION_FILE} from '../runs/run-names.ts';

const TEXT_COLUMNS = 100;

/** Returns a free path for the folder without creating it. The commands that repeat a finding name that path, so it is needed first. */
export async function explorationFolder(
	parent: string,
	{name, startedAt}: {readonly name: string; readonly startedAt: Date},
): Promise<string> {
	return freeFolder(parent, `${folderStamp(startedAt.toISOString(), name)}-exploration`);
}

export type KeptExploration = {
	readonly exploration: Exploration;
	readonly designText: string;
	readonly scenarios: readonly {readonly fileName: string; readonly text: string}[];
};

/** Writes the folder, and links `latest-exploration` to it. Returns `false`, and writes nothing, if another exploration has taken the path meanwhile. */
export function keepExploration(folder: string, kept: KeptExploration): Promise<boolean> {
	return uninterrupted(async () => {
		const isKept = await writeFolder(folder, fresh => writeExploration(fresh, kept));
		if (isKept) await pointLink(join(folder, '..'), 'latest-exploration', basename(folder));
		return isKept;
	});
}

export async function writeExploration(
	folder: string,
	{exploration, designText, scenarios}: KeptExploration,
): Promise<void> {
	await writeAtomically(join(folder, DESIGN_FILE), designText);
	await writeAtomically(join(folder, EXPLORATION_FILE), `${stableJson(exploration, 2)}\n`);
	const text = explorationText(exploration, {width: TEXT_COLUMNS, colour: false, verbose: true});
	await writeAtomically(join(folder, 'exploration.txt'), `${text}\n`);
	for (const {fileName, text: scenario} of scenarios) {
		await writeAtomically(join(folder, fileName), scenario);
	}
}
