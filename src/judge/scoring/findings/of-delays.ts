/** Reports what a design says about its round trips that does not count: pings that are set aside, and doubtful places. */
import {counted} from '../../../core/text.ts';
import type {PingSetAside} from '../../../model/network/delays/delays.types.ts';
import {slowRepliesText, describePingEnds} from '../../../model/network/delays/pinged.ts';
import {lightMs} from '../../../model/network/delays/distance.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {placeSuggestedBy} from '../../../model/network/places/read-place.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {LOSS_RATIO_MAX} from '../../checks/_loss.ts';
import {percent} from '../../checks/_words.ts';
import {type FindingDraft, QUESTION_DEFAULTS} from './draft.ts';
import {ringBudgets} from '../../checks/latency/_round-trips.ts';

export const delayDrafts = (network: Network): readonly FindingDraft[] => [
	...setAsideDrafts(network),
	...placeDrafts(network),
	...namedSiteDrafts(network),
];

const isLossy = ({lossRatio}: PingSetAside): boolean => lossRatio >= LOSS_RATIO_MAX;

/** One finding covers all pings that are set aside. If one of them lost packets, it keeps the verdict open, because no other check sees that loss. */
function setAsideDrafts({delays: {pingsSetAside}}: Network): readonly FindingDraft[] {
	const ping = pingsSetAside.find(isLossy) ?? pingsSetAside[0];
	if (ping === undefined) {
		return [];
	}
	const others = pingsSetAside.length - 1;
	const sentences = [
		`The ping ${describePingEnds(ping)} is set aside${others > 0 ? `, like ${counted(others, 'other')}` : ''}.`,
		ping.reason,
		slowRepliesText(ping) ?? [],
		isLossy(ping) ? `It also lost ${percent(ping.lossRatio)} of its packets.` : [],
	];
	return [
		{
			...QUESTION_DEFAULTS,
			id: 'ping-set-aside',
			state: isLossy(ping) ? 'blocks' : 'to-decide',
			title: 'A ping is set aside',
			text: sentences.flat().join(' '),
			remedy: ping.remedy,
		},
	];
}

/** Asks about each site whose place is doubtful. The question keeps the verdict open if a round trip between nodes has no upper bound. */
function placeDrafts(network: Network): readonly FindingDraft[] {
	return network.sites.flatMap(({id, placeQuestion}): readonly FindingDraft[] => {
		if (placeQuestion === undefined) {
			return [];
		}
		const decides = ringBudgets(network).some(({highMs}) => highMs === null);
		return [
			{
				...QUESTION_DEFAULTS,
				id: `doubtful-place:${id}`,
				state: decides ? 'blocks' : 'to-decide',
				title: `Where is the site ${id}?`,
				text: `${placeQuestion.text} Until that is clear, the site ${id} has no place.`,
				remedy: placeQuestion.remedy,
			},
		];
	});
}

/**
 * Asks where a site is if its name suggests a distant town, such as `paris` beside `berlin`, and the distance is unknown. A cable of unknown length
 * is fine between two rooms, but a design must not be ready on one between towns.
 */
function namedSiteDrafts(network: Network): readonly FindingDraft[] {
	const open = ringBudgets(network).filter(({parts}) =>
		parts.some(({kind, basis}) => kind === 'distance' && basis === 'unknown'),
	);
	const ids = new Set(
		open.flatMap(({from, to}) => [from, to].map(end => deviceOf(network, end.device).site)),
	);
	const placed = network.sites
		.filter(({id, placeQuestion}) => ids.has(id) && placeQuestion === undefined)
		.flatMap(site => {
			const location = site.location ?? placeSuggestedBy(site.id) ?? placeSuggestedBy(site.title);
			return location === null ? [] : [{site, location}];
		});
	const guessed = placed.find(
		({site, location}) =>
			site.location === null && placed.some(other => lightMs(location, other.location) > 0),
	);
	if (guessed === undefined) {
		return [];
	}
	const {site, location} = guessed;
	return [
		{
			...QUESTION_DEFAULTS,
			id: `doubtful-place:${site.id}`,
			state: 'blocks',
			title: `Where is the site ${site.id}?`,
			text: `Is the site ${site.id} in ${location.name}? Then its nodes may be too far from the others.`,
			remedy: 'Give each site a `place`, or the cables between them a `length`.',
		},
	];
}
