/** `check` of a scenario file: whether it is valid, and whether the designs beside it have what it names. */
import {counted} from '../../core/text.ts';
import type {Design} from '../../app/design/design.ts';
import {shellLine} from '../../app/shell-line.ts';
import {ifRefused, invalid, invalidInput} from '../../core/errors.ts';
import {readPathKind, readInput} from '../../core/files/read.ts';
import {visibleText} from '../../report/markup.ts';
import {documentKind} from '../../engines/scenario/document-kind.ts';
import {parseScenario} from '../../engines/scenario/load-scenario.ts';
import {isTestScenario, planNamed} from '../../engines/scenario/plan-tests.ts';
import {documentsIn, type YamlFile} from '../runs/read-scenario.ts';

/**
 * Sorts the named paths into designs and scenarios. A folder stands for its scenarios, as in `prove --scenario`.
 * What cannot be read, and a folder without scenarios, are left to the reader of designs, which says why.
 *
 * @throws RingproofError (65) if a folder has a design and none is named, since exit code 0 would then seem to be its verdict
 */
export async function sortedPaths(
	paths: readonly string[],
): Promise<{readonly designFiles: readonly string[]; readonly scenarios: readonly YamlFile[]}> {
	const found = await Promise.all(paths.map(documentsAt));
	const designFiles = paths.filter((_, index) => found[index]?.scenarios.length === 0);
	const [unnamed] = found.flatMap(({designs}) => designs);
	if (designFiles.length === 0 && unnamed !== undefined) {
		throw invalid(
			'no-design',
			`Only the scenarios of a folder are checked, and not a design such as ${unnamed}.`,
			`Name the design too: \`${shellLine(['ringproof', 'check', unnamed, ...paths])}\`.`,
		);
	}
	return {designFiles, scenarios: found.flatMap(({scenarios}) => scenarios)};
}

async function documentsAt(path: string): ReturnType<typeof documentsIn> {
	if ((await readPathKind(path).catch(ifRefused('file'))) === 'folder') {
		return documentsIn(path);
	}
	const text = await readInput(path, 'design').catch(ifRefused(''));
	// A large design is not parsed twice.
	const isScenario = text.includes('steps') && documentKind(text) === 'scenario';
	return {scenarios: isScenario ? [{file: path, text}] : [], designs: []};
}

/** Compares `compose.place` with the compose file. Returns a line if it cannot. @throws RingproofError (65) */
export async function checkPlacement({file, text}: YamlFile): Promise<readonly string[]> {
	const {compose, placeOf} = parseScenario(text, file);
	if (compose === undefined) {
		return [];
	}
	const [{findComposeFiles}, {placementProblems, writtenServices}] = await Promise.all([
		import('../../engines/docker/compose/find-files.ts'),
		import('../../engines/docker/compose/placement.ts'),
	]);
	const {files} = await findComposeFiles(compose);
	const services = await writtenServices(files);
	if (services === null) {
		return [
			visibleText(
				`${file}: its services were not checked, because ${files[0]} is missing, or only Compose can read it.`,
			),
		];
	}
	const place = placeOf(['compose', 'place']);
	const problems = placementProblems(services, Object.keys(compose.place));
	if (problems.length > 0) {
		throw invalidInput(
			problems.map(problem => ({
				...problem,
				message: `${files[0]}: ${problem.message}`,
				...(place && {place}),
			})),
		);
	}
	return [];
}

/** One line for each design, or one about the file alone. @throws RingproofError (65) with every mistake */
export function checkScenario(
	{file, text}: YamlFile,
	designs: readonly Design[],
): readonly string[] {
	const scenario = parseScenario(text, file);
	const what = `${file}: a valid scenario ${isTestScenario(scenario) ? 'with' : 'without'} expectations`;
	const command = (design: string): string =>
		shellLine(['ringproof', 'prove', design, '--scenario', file]);
	const lines = designs.map(({network, file: design}) => {
		const plans = planNamed([scenario], {network, seed: 1});
		const count = plans.filter(({refusal}) => refusal === null).length;
		return count === 0
			? `${what}, skipped on ${design}. ${plans[0]?.refusal ?? ''}`
			: `${what}, ${counted(count, 'run')} on ${design}. Nothing was run: \`${command(design)}\` does that.`;
	});
	const alone = `${what}. Its targets are checked when a design is named too; \`${command('DESIGN')}\` runs it.`;
	return (lines.length === 0 ? [alone] : lines).map(visibleText);
}
