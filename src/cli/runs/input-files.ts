/** The copies of the named scenarios and their compose files that a saved run keeps. They are as written, without the values of variables. */
import {relative} from 'node:path';
import type {LabFile} from '../../app/prove/lab-files.ts';
import {readInput} from '../../core/files/read.ts';
import {findComposeFiles} from '../../engines/docker/compose/find-files.ts';
import type {ReadScenario} from './read-scenario.ts';
import {INPUTS_FOLDER} from './run-names.ts';

/** Returns the copies with their paths in the run. A compose file that cannot be read is left out here, and reported when the lab needs it. */
export async function inputFiles(scenarios: readonly ReadScenario[]): Promise<readonly LabFile[]> {
	const texts = new Map<string, string | undefined>();
	for (const {source = '', text, compose} of scenarios) {
		texts.set(copyOf(source), text);
		const found = compose && (await findComposeFiles(compose).catch(() => undefined));
		for (const file of found?.files ?? []) {
			texts.set(copyOf(file), await readInput(file, 'compose file').catch(() => undefined));
		}
	}
	return [...texts].flatMap(([path, text]) => (text === undefined ? [] : {path, text}));
}

/** Returns the path of a file's copy, such as `inputs/tests/a.yaml` for `tests/a.yaml`. A `..` becomes `_`, and a drive loses its colon. */
function copyOf(file: string): string {
	const parts = relative('.', file)
		.split(/[/\\]/)
		.map(part => (part === '..' ? '_' : part.replace(':', '')));
	return [INPUTS_FOLDER, ...parts].join('/');
}
