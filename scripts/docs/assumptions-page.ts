/** docs/reference/assumptions.md: every default that stands for a fact of the world. */
import {groupBy} from '../../src/core/group-by.ts';
import {formatBytes, formatRateBps} from '../../src/core/quantity-text.ts';
import {formatDurationMs} from '../../src/core/units.ts';
import {ASSUMPTION_USES} from '../../src/judge/assumptions/index.ts';
import {RELIABILITY_PRESETS} from '../../src/model/design/presets/reliability.ts';
import {ASSUMPTIONS, type AssumptionId} from '../../src/model/network/assumptions.ts';
import type {Assumption} from '../../src/model/network/assumption.types.ts';
import {
	MEDIUM_DELAYS,
	type PublishedDelay,
	type PublishedRoute,
	ROUTES,
	TUNNEL_DELAYS,
	WIRED,
} from '../../src/model/network/delays/table.ts';
import {section} from './reference-page.ts';

const INTRODUCTION = `# Assumptions

If a design does not state a figure, such as a delay or a boot time, Ringproof uses the typical value below. It then forecasts the design again with each
value marked _both ends_ at the unfavourable end of its range. If an answer changes, you get a finding to decide. It names the value at which the answer
changes. If you demanded that limit, the verdict is inconclusive. Write the real value into the design, and the guess is gone.
The [order in which guests restart](guests.md#where-a-guest-restarts) (\`guest-order\`) is tried in the same way. The design reference has [the providers’ lines](design-reference.md#provider-presets).

This page is generated from \`src/model/network/assumptions.ts\` and \`src/model/network/delays/table.ts\` by \`npm run generate\`.
`;

const FORMATS: Readonly<Record<Assumption['unit'], (value: number) => string>> = {
	bytes: formatBytes,
	ms: formatDurationMs,
	bps: formatRateBps,
	ratio: value => `${100 * value} %`,
};

function row(id: AssumptionId): readonly string[] {
	const {title, unit, typical, range, key, howToFind, source}: Assumption = ASSUMPTIONS[id];
	const atOneValue = typical === range[1] ? 'the unfavourable end' : 'typical only';
	return [
		`${title} (\`${id}\`)`,
		FORMATS[unit](typical),
		range.map(FORMATS[unit]).join(' to '),
		ASSUMPTION_USES[id].findThreshold === undefined ? atOneValue : 'both ends',
		`${howToFind} Write \`${key}\`.`,
		source,
	];
}

const delayRow = (name: string, {typicalMs, lowMs, highMs, source}: PublishedDelay) => [
	name,
	`${typicalMs} ms`,
	`${lowMs} to ${highMs} ms`,
	source,
];

const routeRow = ({title, factors, baseMs, highs, source}: PublishedRoute) => [
	title,
	`× ${factors.typical}${baseMs === 0 ? '' : `, and ${baseMs} ms`}`,
	`× ${factors.low} to × ${factors.high}`,
	highs.map(([km, ms]) => (km === 0 ? `${ms} ms` : `${ms} ms from ${km} km`)).join(', '),
	source,
];

export function assumptionsPage(): string {
	return [
		INTRODUCTION,
		section(
			'Defaults',
			['assumption', 'typical', 'range', 'judged at', 'how to find the real value', 'source'],
			(Object.keys(ASSUMPTIONS) as AssumptionId[]).map(row),
		),
		section(
			'What each part adds to a round trip',
			['part', 'typical', 'range', 'source'],
			[
				...Object.values(WIRED).map(delay => delayRow(delay.title, delay)),
				...Object.entries(MEDIUM_DELAYS).map(([name, delay]) =>
					delayRow(`\`medium: ${name}\``, delay),
				),
				...[...groupBy(Object.entries(TUNNEL_DELAYS), ([, delay]) => delay)].map(([delay, kinds]) =>
					delayRow(
						`a tunnel in ${delay.title}: ${kinds.map(([kind]) => `\`${kind}\``).join(', ')}`,
						delay,
					),
				),
			],
		),
		section(
			'Distance, as a multiple of light’s 1 ms for each 100 km',
			['route', 'typical', 'range', 'the high end is at least', 'source'],
			Object.values(ROUTES).map(routeRow),
		),
		section(
			'Failures and repairs, for the yearly downtime only',
			['part', 'failures a year', 'hours to repair', 'typical values and their source'],
			Object.entries(RELIABILITY_PRESETS).map(([name, {range, source}]) => [
				name,
				range.failuresAYear.join(' to '),
				range.repairHours.join(' to '),
				source,
			]),
		),
	].join('\n');
}
