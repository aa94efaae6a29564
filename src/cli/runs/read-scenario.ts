/** What `--scenario` names: a shipped scenario, a file, or a folder of them. */
import {basename, relative} from 'node:path';
import {uniqBy} from 'es-toolkit/array';
import {invalid, usage} from '../../core/errors.ts';
import {filesAt, readPathKind, readInput} from '../../core/files/read.ts';
import {withSlashes} from '../../core/files/windows.ts';
import {documentKind} from '../../engines/scenario/document-kind.ts';
import {parseScenario} from '../../engines/scenario/load-scenario.ts';
import {withDistinctNames} from '../../engines/scenario/names.ts';
import {mapCollectingProblems} from '../../engines/scenario/plan.ts';
import type {Scenario} from '../../engines/scenario/scenario.types.ts';
import {SHIPPED_TEXTS} from '../../engines/scenario/shipped-texts.ts';
import {SPLIT_BRAIN_TEST} from '../../engines/interface/stored-words.ts';
import {findShippedScenario} from '../../engines/scenario/suite.ts';
import {isSavedInput} from './run-names.ts';

/** A scenario with the text of its file. A shipped scenario has no text. */
export type ReadScenario = Scenario & {readonly text?: string};

/** The path of a scenario's file from the working folder, alike on every system. */
export const pathOf = ({source = ''}: ReadScenario): string =>
	withSlashes(relative('.', source)).normalize();

const isYaml = (path: string): boolean => /\.ya?ml$/i.test(path);

/**
 * Whatever ends in `.yaml` or `.yml` is a file. A shipped scenario goes before a folder of the same name,
 * but a user's own `split-brain` goes before the shipped test.
 *
 * @throws RingproofError for an unknown name (64), or with the mistakes of all files (65)
 */
export async function readScenarios(names: readonly string[]): Promise<readonly ReadScenario[]> {
	const loaders: (() => ReadScenario)[] = [];
	for (const written of names.map(withSlashes)) {
		const name = written === SPLIT_BRAIN_TEST ? await preferUsersFile(written) : written;
		if (!SHIPPED_TEXTS.has(name) && (await readPathKind(name)) === 'folder') {
			const files = await scenariosIn(name);
			loaders.push(
				...files.map(({file, text}) => () => ({...parseScenario(text, file), text})),
			);
		} else if (isYaml(name)) {
			const text = await readInput(name, 'scenario');
			loaders.push(() => ({...loadNamedFile(text, name), text}));
		} else {
			const shipped = findShippedScenario(name);
			loaders.push(() => shipped);
		}
	}
	const read = mapCollectingProblems(loaders, load => load());
	// A file may be named by itself and by its folder.
	return withDistinctNames(uniqBy(read, one => (one.text === undefined ? one : pathOf(one))));
}

/** Returns the scenario file of this name in the working directory, or the name itself if it has none or is a folder. */
async function preferUsersFile(name: string): Promise<string> {
	for (const file of (await readPathKind(name)) === 'folder'
		? []
		: [`${name}.yaml`, `${name}.yml`]) {
		if (
			(await readPathKind(file)) === 'file' &&
			documentKind(await readInput(file, 'scenario')) !== 'design'
		) {
			return file;
		}
	}
	return name;
}

/** Scenarios have no `services` at the top, and compose files no `steps`. */
const isComposeFile = (file: string, text: string): boolean =>
	(/^(services|include):/m.test(text) || /compose\.override\.ya?ml$/.test(file)) &&
	!/^(steps|schemaVersion):/m.test(text);

export type YamlFile = {readonly file: string; readonly text: string};

/**
 * Sorts a folder's YAML files into scenarios and designs. It skips hidden files, compose files, and the copies in saved runs unless
 * the folder is itself among those. Any other file counts as a scenario, so that a test with a misspelt key is not passed over.
 */
export async function documentsIn(
	folder: string,
): Promise<{readonly scenarios: readonly YamlFile[]; readonly designs: readonly string[]}> {
	const scenarios: YamlFile[] = [];
	const designs: string[] = [];
	const isCandidate = (file: string): boolean =>
		isYaml(file) &&
		!basename(file).startsWith('.') &&
		(isSavedInput(`${folder}/`) || !isSavedInput(file));
	for (const file of (await filesAt(folder)).filter(isCandidate)) {
		const text = await readInput(file, 'scenario');
		if (isComposeFile(file, text)) continue;
		if (documentKind(text) === 'design') designs.push(file);
		else scenarios.push({file, text});
	}
	return {scenarios, designs};
}

async function scenariosIn(folder: string): Promise<readonly YamlFile[]> {
	const {scenarios: found} = await documentsIn(folder);
	if (found.length === 0) {
		throw usage(
			'no-scenarios',
			`The folder ${folder} holds no scenario.`,
			'Put files there whose names end in .yaml or .yml.',
		);
	}
	return found;
}

function loadNamedFile(text: string, file: string): Scenario {
	if (documentKind(text) === 'design') {
		throw invalid(
			'not-a-scenario',
			`${file} is a design, not a scenario.`,
			'Name the design before `--scenario`: `ringproof prove DESIGN --scenario SCENARIO`.',
		);
	}
	return parseScenario(text, file);
}
