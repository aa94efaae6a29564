/** docs/reference/design-reference.md: every key of the design document, made of the schema that reads it, and the preset tables. */
import * as z from 'zod';
import {PROFILES} from '../../src/model/design/presets/profiles.ts';
import {PROVIDER_PRESETS} from '../../src/model/design/presets/providers.ts';
import {STACK_PRESETS} from '../../src/model/design/presets/stacks.ts';
import {designSchema} from '../../src/model/design/schema/design.ts';
import {METRICS} from '../../src/model/network/requirement-line.ts';
import {readInput} from '../../src/core/files/read.ts';
import {groupBy} from '../../src/core/group-by.ts';
import {formatRateBps} from '../../src/core/quantity-text.ts';
import {GALLERY, type GalleryName, galleryPlace} from '../../src/model/draft/gallery.ts';
import {ONE_NAME_OR_EACH, quantitiesIn, section, withoutRepeats} from './reference-page.ts';
import {referenceSections} from './shared-keys.ts';

const introduction = (quantities: string): string => `# Design files

One YAML file describes a cluster's network. The guide explains [a design key by key](../guide/first-design.md), and [the gallery](gallery.md) has designs to start from.

- Keys in **bold** are required. Rarely used ones are folded: click on their names.
- Values are written like this: ${quantities}.
- The form _interface or overlay_ takes ${ONE_NAME_OR_EACH.toLowerCase()}
- \`GB\` counts in thousands and \`GiB\` in 1024s. Memory that is sold as 256 GB is \`256GiB\`, or \`256G\`.
- A dot that may separate thousands is refused where a decimal point would be implausible, as in \`mtbf: 284.490 h\`.
- \`yes\` and \`no\`, a netmask after the slash, a section with nothing in it, and YAML's anchors and merge key (\`<<: *lan\`) work too.
- corosync's own keys are spelt as in corosync.conf. Its timers take milliseconds or a duration, and its flags also \`1\` and \`0\`.
- For completion in your editor, begin with \`# yaml-language-server: $schema=./design.schema.json\`;
  \`ringproof schema design\` prints that file.
- [Limits](input-limits.md) on size have a page of their own.

This page is generated: change \`src/model/design/schema\` and run \`npm run generate\`.
`;

export async function designReference(): Promise<string> {
	const root = z.toJSONSchema(designSchema, {
		io: 'input',
		unrepresentable: 'any',
		target: 'draft-7',
	});
	const texts = await Promise.all(GALLERY.map(galleryText));

	return [
		introduction(quantitiesIn(root)),
		withoutRepeats(referenceSections(root, keysIn(texts)).join('\n')),
		stackTable(),
		providerTable(),
		profileTable(),
		metricTable(),
	].join('\n');
}

const galleryText = (name: GalleryName): Promise<string> => readInput(galleryPlace(name), 'design');

/** What the designs of the gallery say is what most designs need. */
const keysIn = (texts: readonly string[]): ReadonlySet<string> =>
	new Set(texts.flatMap(text => [...text.matchAll(/[\w.-]+(?=:)/g)].map(([key]) => key)));

function stackTable(): string {
	const rows = Object.entries(STACK_PRESETS).map(([name, preset]) => [
		`\`${name}\``,
		preset.title,
		preset.corosync === null
			? ''
			: `${preset.corosync.transport}, token ${preset.corosync.tokenMs} ms + ${preset.corosync.tokenCoefficientMs} ms`,
		`\`${preset.profile}\``,
	]);
	return `${section('Stack presets', ['preset', 'what it is', 'corosync', 'profile'], rows)}\n${sources(STACK_PRESETS)}`;
}

const FIGURES = {
	oneWayDelayMs: 'delay',
	rateBps: 'speed',
	mtuBytes: 'MTU',
	carriesMulticast: 'multicast',
};

function providerTable(): string {
	const rows = Object.entries(PROVIDER_PRESETS).map(([name, preset]) => [
		`\`${name}\``,
		preset.kind,
		preset.carriesMulticast ? 'yes' : 'no',
		String(preset.mtuBytes),
		`${preset.oneWayDelayMs} ms`,
		formatRateBps(preset.rateBps),
		preset.unverified.map(figure => FIGURES[figure]).join(', '),
	]);
	const heads = [
		'preset',
		'kind',
		'multicast',
		'MTU',
		'one-way delay an uplink',
		'speed',
		'guessed',
	];
	return `${section('Provider presets', heads, rows)}\n${sources(PROVIDER_PRESETS)}`;
}

/** Folded: whoever doubts a value opens it. */
function sources(presets: Readonly<Record<string, {readonly source: string}>>): string {
	const lines = [...groupBy(Object.entries(presets), ([, {source}]) => source)].map(
		([source, alike]) => `- ${alike.map(([name]) => `\`${name}\``).join(', ')}: ${source}\n`,
	);
	return `<details><summary>Where these values come from</summary>\n\n${lines.join('')}\n</details>\n`;
}

function profileTable(): string {
	const rows = Object.entries(PROFILES).map(([name, {lines}]) => [
		`\`${name}\``,
		lines.map(({text}) => `\`${text}\``).join(', '),
	]);
	const origins = new Map(
		Object.values(PROFILES).flatMap(({lines}) => lines.map(({text, source}) => [text, {source}])),
	);
	return `${section('Requirement profiles', ['profile', 'requirements'], rows)}\n${sources(Object.fromEntries(origins))}`;
}

function metricTable(): string {
	const rows = Object.entries(METRICS).map(([name, {title, statistics, unit}]) => [
		`\`${name}\``,
		statistics.map(word => `\`${word}\``).join(', '),
		unit.form,
		title,
	]);
	return section('Requirement metrics', ['metric', 'statistic', 'quantity', 'meaning'], rows);
}
