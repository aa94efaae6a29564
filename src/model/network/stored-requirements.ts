/** A result stores a requirement as its text and its source. It gets its figures and its origin back when it is read. */
import {PROFILES} from '../design/presets/profiles.ts';
import {DEFAULT_LIMIT, isDefaultLimit} from './default-limit.ts';
import type {Requirement} from './network.types.ts';
import {parseRequirement} from './requirement-line.ts';

type OwnersOrigin = Exclude<Requirement['origin'], 'proxmox' | 'other-platform'>;

/** The sources of the owner's limits. They are part of the result's format, and so never reworded. */
const STORED_SOURCES: Readonly<Record<OwnersOrigin, string>> = {
	'max-rtt-flag': '--max-rtt',
	'max-rtt-key': 'requirements.maxRtt',
	'design-line': 'the design',
};

/** Returns the origin and the source of a limit that the owner has set. */
export const setBy = (origin: OwnersOrigin): Pick<Requirement, 'origin' | 'source'> => ({
	origin,
	source: STORED_SOURCES[origin],
});

/** A result or a network. The first releases stored no requirements. */
export type WithRequirements = {
	readonly requirements: {
		readonly profile: string;
		readonly lines: readonly (Requirement | Pick<Requirement, 'text' | 'source'>)[];
		readonly defaultLimit?: Requirement;
	} | null;
};

/** The limits on round trips between nodes, without the default that holds for idle ones only. */
export const rttLimitsIn = ({requirements}: WithRequirements): readonly Requirement[] =>
	(requirements?.lines ?? [])
		.filter(line => !isDefaultLimit(line))
		.flatMap(line => ('origin' in line ? line : restored(line, requirements?.profile)))
		.filter(({metric}) => metric === 'rtt');

/** The same with that default, which comes first. */
export function allRttLimitsIn(judged: WithRequirements): readonly Requirement[] {
	const {defaultLimit, lines = []} = judged.requirements ?? {};
	const hasDefault = defaultLimit !== undefined || lines.some(isDefaultLimit);
	return [...(hasDefault ? [DEFAULT_LIMIT] : []), ...rttLimitsIn(judged)];
}

function restored(
	line: Pick<Requirement, 'text' | 'source'>,
	profile: string | undefined,
): readonly Requirement[] {
	const parsed = parseRequirement(line.text);
	const owners = Object.keys(STORED_SOURCES) as OwnersOrigin[];
	const origin =
		owners.find(owner => STORED_SOURCES[owner] === line.source) ??
		Object.entries(PROFILES).find(([name]) => name === profile)?.[1].origin ??
		'other-platform';
	return 'code' in parsed ? [] : [{...parsed, ...line, origin}];
}
