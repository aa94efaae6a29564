/**
 * Results of earlier versions, brought to the form of today before they are checked against it: a kept run stays
 * readable, and a baseline from last year still compares.
 *
 *   1 → 2   `requirements` says what was asked of the design; version 1 did not keep it, so it is `null`
 *   2 → 3   each scenario says whether its figures are to be trusted; version 2 only said so where a check was unknown
 *   3 → 4   each scenario says in one line what happened, and holds what it expects against that; things that
 *         could change places are broken once, and the scenario names those that it stands for; what each single failure costs, and which
 *         of them have to be survived
 */
import {isMapping} from '../../core/ranges.ts';
import {RESULT_SCHEMA_VERSION} from './result.schema.ts';

type Document = Readonly<Record<string, unknown>>;
type Step = (old: Document) => Document;

/** The migration steps, by the version that each step starts from. */
const STEPS: ReadonlyMap<unknown, Step> = new Map<unknown, Step>([
	[1, old => ({...old, schemaVersion: 2, requirements: null})],
	[
		2,
		old => ({
			...old,
			schemaVersion: 3,
			scenarios: addToEachScenario(old['scenarios'], {untrusted: null}),
		}),
	],
	[
		3,
		old => ({
			...old,
			schemaVersion: 4,
			consequences: [],
			requirements: withPurpose(old),
			scenarios: addToEachScenario(old['scenarios'], {
				happened: null,
				expectations: [],
				standsFor: [],
			}),
		}),
	],
]);

function withPurpose({requirements}: Document): unknown {
	return isMapping(requirements) ? {...requirements, purpose: null} : requirements;
}

/** Adds to each scenario the fields that the older version did not store. */
function addToEachScenario(scenarios: unknown, added: Document): unknown {
	return Array.isArray(scenarios)
		? scenarios.map((scenario: unknown) =>
				isMapping(scenario) ? {...scenario, ...added} : scenario,
			)
		: scenarios;
}

/** The same document in today's version; what is no result of any known version is given back as it is. */
export function migrateResult(value: unknown): unknown {
	let document = value;
	while (isMapping(document)) {
		const step = STEPS.get(document['schemaVersion']);
		if (step === undefined) {
			return document;
		}
		document = step(document);
	}
	return document;
}

/** Whether a later version of the tool wrote it. */
export function isNewerResult(value: unknown): boolean {
	const version = isMapping(value) ? value['schemaVersion'] : undefined;
	return typeof version === 'number' && version > RESULT_SCHEMA_VERSION;
}
