/** The lines that say where an all-clear ends: the outages that are left, an unsupported release, and what was not judged. They advise nothing. */
import {joined, listed} from '../../core/text.ts';
import {gistOf, type WithFindings} from '../../judge/scoring/findings/read.ts';
import type {NotJudged} from '../../judge/scoring/impact.schema.ts';
import type {Result} from '../../judge/scoring/result.types.ts';

/** The words for each kind of entry in `notJudged`, given its names. */
type Words = Readonly<Record<string, (names: string) => string>>;

const PARTICULAR: Words = {
	'separate-backups': names => `the disks of ${names}, which hold both guests and their backups`,
	'other-power': () => 'any undescribed power',
	'power-of': names => `the power of ${names}`,
	'power-loss': names =>
		`a loss of both supplies in ${names}, after which no BMC confirms the fence and guests stay down`,
	'public-subnet': names => `the route from the internet into ${names}`,
};

const GENERAL: Words = {
	disks: () => 'disks',
	site: () => 'the whole site',
	router: names => `the router ${names}`.trim(),
	'users-switch': () => 'the users’ own switch',
};

type Scoped = WithFindings & Pick<Result, 'notJudged' | 'cards' | 'migrated'>;

export function describeOutagesLeft(
	outages: readonly {readonly text: string}[] = [],
): readonly string[] {
	const cases = outages.map(({text}) => `if ${text}`);
	return cases.length === 0 ? [] : [`Most guests can still go offline ${cases.join(', or ')}.`];
}

export const describeLimits = (result: Scoped): readonly string[] =>
	[describeEndedSupport(result), describeNotJudged(result), result.migrated?.note ?? null].filter(
		text => text !== null,
	);

/** Ended support is only a note, but nobody should buy a cluster without knowing of it. */
function describeEndedSupport(result: Scoped): string | null {
	const finding = result.findings.find(
		({id, state}) => id === 'release-supported' && state === 'note',
	);
	return finding === undefined ? null : gistOf(finding, result);
}

/** Names only what this design leaves open. What holds for nearly every design is in `describeNeverJudged`. */
function describeNotJudged({notJudged, cards}: Scoped): string | null {
	const undescribed = notJudged.flatMap(({what}) =>
		['backups', 'power'].includes(what) ? what : [],
	);
	const parts = [
		...(undescribed.length > 0 ? [`${joined(undescribed)} (none is described)`] : []),
		...nameUnjudged(notJudged, PARTICULAR),
		...(cards?.areUnknown === true ? ['network cards'] : []),
	];
	return parts.length === 0 ? null : `Not judged: ${parts.join('; ')}.`;
}

/** The entries in the report's list of what was not tested. */
export function describeNeverJudged({
	notJudged,
	scenarios,
}: Pick<Result, 'notJudged' | 'scenarios'>): readonly string[] {
	const hasLostSite = scenarios.some(
		({id, status}) => id.startsWith('site-down:') && status === 'completed',
	);
	const notRun = notJudged.filter(({what}) => what !== 'site' || !hasLostSite);
	const parts = nameUnjudged(notRun, GENERAL);
	return [
		...(parts.length === 0 ? [] : [`The failure of ${joined(parts, 'or')}.`]),
		...(notRun.length < notJudged.length
			? ['Whether the loss of the whole site is acceptable: it was run, but is not judged.']
			: []),
	];
}

const nameUnjudged = (items: readonly NotJudged[], words: Words): readonly string[] =>
	items.flatMap(
		({what, names = []}) => words[what]?.(names.length === 0 ? '' : listed(names)) ?? [],
	);
