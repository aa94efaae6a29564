/** How much of a year guests, storage and quorum are expected to be unavailable. */
import {joined, oneOrMany} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {formatNameList} from '../../engines/readings/words.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import type {Exploration} from '../../judge/scoring/exploration.schema.ts';
import {aside, list, section, text} from '../document/blocks.ts';
import type {Blocks, ListItem} from '../document/document.types.ts';
import {EVENT_WORDS, percentAvailable, titlesIn, yearlyRange, yearlyText} from './words.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

type GuestDowntime = NonNullable<Exploration['guestDowntime']>;

const CAUSES_NAMED = 3;
const CAUSE_SHARE_MIN = 0.02;

/** The section on expected downtime. It lists up to `detailsMax` stores and guests, and no details with 0. */
export function downtimeSections(exploration: Exploration, detailsMax: number): Blocks {
	const {guestDowntime, availability} = exploration;
	const hasDetails = detailsMax > 0;
	return guestDowntime === undefined && availability === null && !hasDetails
		? []
		: [
				section(
					'Expected downtime',
					...(guestDowntime === undefined
						? []
						: guestBlocks(guestDowntime, titlesIn(exploration), hasDetails)),
					...quorumBlocks(exploration, hasDetails),
					aside(basisText(exploration, hasDetails)),
				),
				hasDetails
					? section('Of each store and guest', list(workloadItems(exploration), detailsMax))
					: null,
			];
}

function basisText({elements}: Exploration, hasDetails: boolean): string {
	const hasSite = elements.some(({id}) => isOfKind(id, 'site'));
	if (!hasDetails) {
		return `${hasSite ? 'Updates' : 'The room, updates'}, software faults and mistakes are not counted.`;
	}
	const room = hasSite
		? ''
		: ' The design names no site, so outages of the whole site are not counted.';
	return `By the design’s failure rates or the typical ones, for independent failures.${room} Updates, software faults and mistakes are not counted.`;
}

function guestBlocks(
	downtime: GuestDowntime,
	titlesOf: ReturnType<typeof titlesIn>,
	hasDetails: boolean,
): Blocks {
	const {guests, worstGuests, minutesPerYear, meanMinutesPerYear, causes, unrated, users} =
		downtime;
	const figure =
		unrated.length > 0
			? `more than ${yearlyText(Math.max(minutesPerYear.lower, 1 / 60))} a year`
			: `${yearlyRange(minutesPerYear)} a year (${percentAvailable(minutesPerYear.upper)} available)`;
	const parts = [...groupBy(unrated, part => harmWords(part, guests))].map(
		([words, group]) =>
			`${formatNameList(nameRanges(titlesOf(group.map(({failure}) => failure))))} (${words})`,
	);
	const largest = causes
		.filter(cause => cause.minutesPerYear >= CAUSE_SHARE_MIN * minutesPerYear.lower)
		.slice(0, CAUSES_NAMED)
		.map(cause => `${titlesOf([cause.failure]).join()} (${yearlyText(cause.minutesPerYear)})`);
	const details = [
		hasDetails &&
			worstGuests.length < guests &&
			`That is for ${formatNameList(nameRanges(worstGuests))}; the average guest has ${yearlyText(meanMinutesPerYear)}.`,
		hasDetails &&
			largest.length > 0 &&
			`The largest ${oneOrMany(largest, 'share is that', 'shares are those')} of ${joined(largest)}.`,
		users === 'assumed' && 'The path to the users is assumed.',
	].filter(sentence => sentence !== false);
	const leftOut = [
		parts.length > 0 &&
			`Not counted, for lack of a failure rate: ${joined(parts)}. Set \`reliability\` for each.`,
		users === 'unknown' &&
			'Not counted: whether users reach guests whose network the design does not name.',
	].filter(sentence => sentence !== false);
	return [
		{
			...text(figure),
			label: `The worst-hit guest${users === 'unknown' ? '' : ', as its users see it'}`,
		},
		text(details.join(' ')),
		list(leftOut.map(sentence => ({tone: 'risk', text: sentence}))),
	];
}

function harmWords(
	{guestsDown, guestsInterrupted}: GuestDowntime['unrated'][number],
	guests: number,
): string {
	const [verb, count] =
		guestsDown > 0 ? ['takes down', guestsDown] : ['interrupts', guestsInterrupted];
	return `${verb} ${count === guests ? 'every guest' : `${count} of ${guests} guests`}`;
}

/** Formats a number with three significant digits and no exponent. */
const rounded = (value: number): string =>
	Number(value.toPrecision(3)).toLocaleString('en-US', {maximumFractionDigits: 6});

function quorumBlocks({availability, guestDowntime}: Exploration, hasDetails: boolean): Blocks {
	if (availability === null) {
		return [];
	}
	const {minutesPerYear, longRun, meanTimeToLossYears: years, assumptions} = availability;
	const share =
		guestDowntime === undefined
			? ` (quorum for ${percentAvailable(minutesPerYear.upper)} of the time)`
			: '';
	const details = [
		`outages: ${yearlyText(availability.standstillMinutesPerYear)} a year; failover: ${yearlyText(availability.transitionMinutesPerYear)} a year`,
		...(years === null
			? []
			: [`the first loss of quorum after ${rounded(years)} years on average`]),
		`outages in ${rounded(longRun.years)} simulated years: ` +
			`${yearlyText(longRun.minutesPerYear)} a year (standard error: ${yearlyText(longRun.standardErrorMinutes)})`,
	];
	return [
		{...text(`${yearlyRange(minutesPerYear)} a year${share}`), label: 'Time without quorum'},
		...(hasDetails ? [list(details), aside(assumptions.join(' '))] : []),
	];
}

/** Lists the workload's yearly downtime, including the time for restarts on another node. Entries with equal figures share an item. */
function workloadItems({workload}: Exploration): readonly ListItem[] {
	const rated = workload
		.flatMap(({minutesPerYear, answeringMinutesPerYear, ...rest}) =>
			minutesPerYear === null
				? []
				: {...rest, minutesPerYear, failover: answeringMinutesPerYear ?? 0},
		)
		.sort((a, b) => b.minutesPerYear.upper + b.failover - a.minutesPerYear.upper - a.failover);
	const byWords = groupBy(rated, ({event, minutesPerYear, failover, evidence}) => {
		const moving = failover === 0 ? '' : `, and ${yearlyText(failover)} of failover`;
		return `${EVENT_WORDS[event]}, ${yearlyRange(minutesPerYear)} a year${moving} (${EVIDENCE_TAGS[evidence]})`;
	});
	return [...byWords].map(([words, group]) => ({
		label: formatNameList(nameRanges(group.map(({subject}) => subject))),
		text: words,
	}));
}
