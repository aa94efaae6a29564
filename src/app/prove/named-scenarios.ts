/** The scenarios that a caller of the library names, in any of the forms that `--scenario` suggests. */
import {stringify} from 'yaml';
import {parseScenario} from '../../engines/scenario/load-scenario.ts';
import {withDistinctNames} from '../../engines/scenario/names.ts';
import type {Scenario} from '../../engines/scenario/scenario.types.ts';
import {findShippedScenario} from '../../engines/scenario/suite.ts';

/** What the library's callers know of a `Scenario`. They pass it on, and do not look into its steps. */
export type LoadedScenario = Pick<Scenario, 'name' | 'title'> & {readonly steps: unknown};

/** The keys of a scenario's file. */
type WrittenScenario = {readonly steps: readonly object[]; readonly [key: string]: unknown};

/** A loaded scenario, the text or the keys of its file, or the name of a shipped one. */
export type ScenarioSource = LoadedScenario | WrittenScenario | string;

type Named = {readonly scenario?: ScenarioSource | readonly ScenarioSource[] | undefined};

/** Returns `undefined` if no scenario was named, so that the default suite runs. */
export const namedScenarios = ({scenario}: Named): readonly Scenario[] | undefined =>
	scenario === undefined
		? undefined
		: withDistinctNames(withOwnSources([scenario].flat().map(loaded)));

/** A test is identified by its `source` file. All scenarios that were given as text have the same placeholder there, so the later ones are numbered. */
function withOwnSources(scenarios: readonly Scenario[]): readonly Scenario[] {
	return scenarios.map((scenario, index) => {
		const {source} = scenario;
		const {length} = scenarios.slice(0, index).filter(other => other.source === source);
		return source === undefined || length === 0 || scenario.isShipped === true
			? scenario
			: {...scenario, source: source.replace(/(?=\.\w+$|$)/, `-${length + 1}`)};
	});
}

/** Parses a string with a colon as a scenario's YAML text, and takes any other for the name of a shipped scenario. */
function loaded(source: ScenarioSource): Scenario {
	if (typeof source !== 'string') {
		return 'placeOf' in source ? (source as Scenario) : parseScenario(textOf(source));
	}
	return source.includes(':') ? parseScenario(source) : findShippedScenario(source);
}

/** An object has no older version to keep, so it need not name one. */
const textOf = (written: object): string =>
	stringify({schemaVersion: 2, ...written}, {aliasDuplicateObjects: false});
