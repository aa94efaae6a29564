/** docs/reference/scenario-reference.md: every key of a scenario, every fault, every selector, made of the code that reads them. */
import * as z from 'zod';
import {NAMED_TARGET_KINDS} from '../../src/engines/faults/_named-targets.ts';
import {ROLES} from '../../src/engines/faults/_roles.ts';
import type {Fault} from '../../src/engines/faults/_fault.ts';
import {BLIND_SPOTS} from '../../src/engines/faults/_unseen.ts';
import {FAULTS} from '../../src/engines/faults/index.ts';
import {
	faultStepSchema,
	otherStepSchemas,
	completeScenarioSchema,
} from '../../src/engines/scenario/schema.ts';
import {
	DEFAULT_SUITE,
	FURTHER_SCENARIOS,
	SPLIT_BRAIN_PARTITIONS,
	findShippedScenario,
} from '../../src/engines/scenario/suite.ts';
import {joined} from '../../src/core/text.ts';
import {CHECKS} from '../../src/judge/checks/index.ts';
import {
	asSchema,
	keyRows,
	keyTable,
	quantitiesIn,
	section,
	type Schema,
	withoutRepeats,
} from './reference-page.ts';
import {exampleOf} from './fault-examples.ts';
import {SHOWN_BY_SCENARIO} from '../../src/judge/scoring/predicted-harm.ts';

const introduction = (quantities: string): string => `# Scenario files

A scenario is one YAML file. It breaks a design in a certain way, and may say what has to hold meanwhile. The guide has [examples](../guide/chaos-tests.md).
\`ringproof prove DESIGN --scenario FILE\` runs it; [shipped ones](#shipped-scenarios) run by their name.

A run has four phases: the cluster forms, the steps run in order, everything still broken is repaired, and the cluster gets the
time to re-form that its own timers need.
[The rules of time](time.md) say how long faults last, and when expectations are judged.

Keys in **bold** are required. Values are written like this: ${quantities}. For completion in your editor, begin with
\`# yaml-language-server: $schema=./scenario.schema.json\`; \`ringproof schema scenario\` prints that file.

This page is generated: change the code and run \`npm run generate\`.
`;

const EXPECTING = `What has to be true after the last step (\`expect\`), after the repair (\`expectAfterRepair\`), or between steps (a step
\`expect\`). Such a scenario is a
[chaos test](ci.md#a-chaos-test): it passes or fails.`;

export function scenarioReference(): string {
	const root = jsonSchema(completeScenarioSchema);
	return [
		introduction(quantitiesIn(root)),
		`## The document\n\n${keyTable(root)}`,
		`## \`needs\`\n\n${keyTable(asSchema(root.properties?.['needs'] ?? {}))}`,
		`## \`compose\`\n\n${keyTable(asSchema(root.properties?.['compose'] ?? {}))}`,
		`## \`expect\`\n\n${EXPECTING}\n\n${keyTable(asSchema(root.properties?.['expect'] ?? {}))}`,
		`## \`configBefore\` and \`editConfig\`\n\n${keyTable(asSchema(root.properties?.['configBefore'] ?? {}))}`,
		selectorTable(),
		`## Faults\n\nEvery fault can be ended again, and then everything is as the design says. All faults have these keys:\n\n${keyTable(commonKeys())}`,
		blindSpotTable(),
		withoutRepeats(FAULTS.map(faultSection).join('\n')),
		'## Other steps\n\nAll of them take `at` or `after` too.\n',
		...otherStepSchemas.map(otherSection),
		suiteTable(),
	].join('\n');
}

const TIMING = ['at', 'after'];

/** What a fault's step has besides the fault's own parameters. */
function commonKeys(): Schema {
	const [first] = FAULTS;
	if (first === undefined) {
		throw new Error('There are no faults.');
	}
	const own = Object.keys(first.params.shape);
	return without(jsonSchema(faultStepSchema(first)), ['fault', ...own]);
}

function blindSpotTable(): string {
	const rows = Object.entries(BLIND_SPOTS).map(([id, {engines, text}]) => {
		const kinds = FAULTS.filter(({unseen = []}) => unseen.some(one => one === id));
		const names = kinds.map(({kind}) => `\`${kind}\``).join(', ');
		const who = engines.length > 1 ? 'both' : engines[0] === 'docker' ? 'live lab' : 'simulator';
		return `| ${who} | ${text} | ${kinds.length > 6 ? 'most outages' : names} |\n`;
	});
	const lead =
		'A claim that rests on what its engine cannot see has no answer, or names the assumption:';
	return `${lead}\n\n| engine | cannot see | under |\n| --- | --- | --- |\n${rows.join('')}`;
}

function faultSection({kind, description, accepts, params}: Fault): string {
	const targets = accepts.map(word => `\`${word}\``).join(', ');
	const opening = `### \`fault: ${kind}\`\n\n${description} Takes: ${targets}.`;
	const example = `\n\n    - ${exampleOf(kind) ?? ''}\n`;
	if (Object.keys(params.shape).length === 0) return opening + example;
	const keys = keyTable(jsonSchema(params));
	const first = FAULTS.find(other => keyTable(jsonSchema(other.params)) === keys)?.kind ?? kind;
	if (first === kind) return `${opening}${example}\n${keys}`;
	return `${opening} It has the keys of [\`${first}\`](#fault-${first}).${example}`;
}

function otherSection(schema: z.ZodType): string {
	const json = jsonSchema(schema);
	const opening = `### \`${json.title ?? ''}\`\n\n${json.description ?? ''}`;
	const own = without(json, TIMING);
	const [only, ...others] = keyRows(own);
	// A step whose only key is its name needs no table.
	return only !== undefined && others.length === 0
		? `${opening} It takes ${only.cells.at(-1)?.replace(/^The/, 'the')}\n`
		: `${opening}\n\n${keyTable(own)}`;
}

function without(schema: Schema, keys: readonly string[]): Schema {
	const kept = Object.entries(schema.properties ?? {}).filter(([key]) => !keys.includes(key));
	return {...schema, properties: Object.fromEntries(kept)};
}

function selectorTable(): string {
	const kinds = NAMED_TARGET_KINDS.map(kind => `\`${kind}\``).join(', ');
	return section(
		'Selectors',
		['selector', 'what it finds'],
		[
			[
				'`KIND:NAME`',
				`One thing by its name, or several by a range (\`node:pve1..3\`); kinds: ${kinds}. ` +
					`Where only a node can be meant, its bare name works. A hoster's private network is a \`provider\`, and also a \`switch\`. ` +
					`The names in reports work too: \`server:pve1\`, \`daemon:pve1/corosync\`. ` +
					`\`uplink:SERVER\` is a server's only uplink. ` +
					`\`container:SERVICE@NODE\` is one container of a service, and \`container:SERVICE\` all of them.`,
			],
			['`each:KIND`', 'Every thing of a kind, and one run of the scenario for each.'],
			['`each:KIND:RANGE`', 'The same for a range of names: `each:node:pve1..3`.'],
			['`all:KIND`', 'Every thing of a kind, together.'],
			['`any-one-KIND`', 'One of them, chosen by the seed.'],
			[
				'`ring:NUMBER`',
				'The cables by which the members reach that link of the ring, beneath its tunnels or in its mesh.',
			],
			...Object.entries(ROLES).map(([role, {describes}]) => [`\`${role}\``, `${describes}.`]),
		],
	);
}

function predictedBy(scenario: string): string {
	const ids = CHECKS.filter(({id}) => SHOWN_BY_SCENARIO[scenario]?.includes(id) === true).map(
		({id}) => `\`${id}\``,
	);
	return ids.length === 0 ? '' : `if ${joined(ids, 'or')} fails`;
}

function suiteTable(): string {
	const rows = [...DEFAULT_SUITE, ...FURTHER_SCENARIOS].map(name => {
		const {title} = findShippedScenario(name);
		const inSuite = (DEFAULT_SUITE as readonly string[]).includes(name) ? 'yes' : predictedBy(name);
		return [`\`${name}\``, inSuite, title];
	});
	const list = section('Shipped scenarios', ['name', 'in the default suite', 'what happens'], rows);
	const partitions = joined(SPLIT_BRAIN_PARTITIONS.map(name => `\`${name}\``));
	return `${list}
Each is a file in [\`scenarios\`](../../scenarios/), with its purpose and its steps.
A design can add two runs: a partition in which both sides reach the QDevice, and \`ring-cable-one-way\` on a cable that storage shares.
\`split-brain\` runs ${partitions} as one test, unless you have a file or folder of that name. With Ceph, DRBD or Gluster, it also cuts a node off from every network. Partitions with the same effects run once.
`;
}

function jsonSchema(schema: z.ZodType): Schema {
	return z.toJSONSchema(schema, {io: 'input', unrepresentable: 'any', target: 'draft-7'});
}
