/**
 * Reads the limits on round trips from a compiled network or from a stored result. A network has whole requirements. A result has only the
 * `text` of each, such as `rtt: p99 < 2ms`, and its `source`, the citation that a reader sees. The figures and the `origin`, which tells the
 * code who set the limit, are worked out again from those two.
 */
import {PROFILES} from '../design/presets/profiles.ts';
import {DEFAULT_LIMIT, isDefaultLimit} from './default-limit.ts';
import type {Requirement} from './network.types.ts';
import {parseRequirement} from './requirement-line.ts';

/** The ways in which the cluster's owner sets a limit. The two excluded origins are those of a platform's profile. */
type OwnersOrigin = Exclude<Requirement['origin'], 'proxmox' | 'other-platform'>;

/** The `source` that is stored for each of those origins. A stored result is recognised by these texts, so they are never reworded. */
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

/**
 * A result or a network. A network keeps the default limit in `defaultLimit`, while a result lists it among its `lines`. `requirements` is
 * `null` in results of the first releases, which stored none.
 */
export type WithRequirements = {
	readonly requirements: {
		readonly profile: string;
		readonly lines: readonly (Requirement | Pick<Requirement, 'text' | 'source'>)[];
		readonly defaultLimit?: Requirement;
	} | null;
};

/** Returns the limits on round trips that the owner or the profile sets. It leaves out `DEFAULT_LIMIT`, the 2 ms for an idle cluster. */
export const rttLimitsIn = ({requirements}: WithRequirements): readonly Requirement[] =>
	(requirements?.lines ?? [])
		.filter(line => !isDefaultLimit(line))
		.flatMap(line => ('origin' in line ? line : restoreRequirement(line, requirements?.profile)))
		.filter(({metric}) => metric === 'rtt');

/** Returns `DEFAULT_LIMIT`, if the design has it, followed by the limits of `rttLimitsIn`. */
export function allRttLimitsIn(stored: WithRequirements): readonly Requirement[] {
	const {defaultLimit, lines = []} = stored.requirements ?? {};
	const hasDefault = defaultLimit !== undefined || lines.some(isDefaultLimit);
	return [...(hasDefault ? [DEFAULT_LIMIT] : []), ...rttLimitsIn(stored)];
}

/**
 * Rebuilds a requirement from a stored line. A source that is not the owner's belongs to the profile, and an unknown profile counts as another
 * platform's. The list is empty if the text cannot be parsed, in which case `parseRequirement` returns a mistake with a `code`.
 */
function restoreRequirement(
	line: Pick<Requirement, 'text' | 'source'>,
	profile: string | undefined,
): readonly Requirement[] {
	const parsed = parseRequirement(line.text);
	const ownersOrigins = Object.keys(STORED_SOURCES) as OwnersOrigin[];
	const origin =
		ownersOrigins.find(candidate => STORED_SOURCES[candidate] === line.source) ??
		Object.entries(PROFILES).find(([name]) => name === profile)?.[1].origin ??
		'other-platform';
	return 'code' in parsed ? [] : [{...parsed, ...line, origin}];
}
