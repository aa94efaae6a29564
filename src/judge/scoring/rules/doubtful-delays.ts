/** Reports what a design says about its round trips that does not count: pings that are set aside, and doubtful places. */
import {type Flaw, question} from '../findings/flaw.ts';
import {LOSS_RATIO_MAX} from '../../checks/_loss.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {PingSetAside} from '../../../model/network/delays/delays.types.ts';
import type {Rule} from './rule.types.ts';
import {counted} from '../../../core/text.ts';
import {describePingEnds, slowRepliesText} from '../../../model/network/delays/pinged.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {lightMs} from '../../../model/network/delays/distance.ts';
import {percent} from '../../checks/_words.ts';
import {placeSuggestedBy} from '../../../model/network/places/read-place.ts';
import {ringBudgets} from '../../checks/latency/_round-trips.ts';

export const pingsCount: Rule = {
	id: 'ping-set-aside',
	titles: {pass: 'Every ping in the design counts'},
	category: 'latency',
	source: 'The design’s `pings`.',
	gate: false,
	find: ({network}) => findSetAside(network),
};

export const placesKnown: Rule = {
	id: 'doubtful-place',
	titles: {pass: 'It is clear where each site is'},
	category: 'latency',
	source: 'The `place` of each site, and the table of towns.',
	gate: false,
	find: ({network}) => [...findDoubtfulPlaces(network), ...findNamedSite(network)],
};

const isLossy = ({lossRatio}: PingSetAside): boolean => lossRatio >= LOSS_RATIO_MAX;

/** One flaw covers all pings that are set aside. If one of them lost packets, it keeps the verdict open, because no other check sees that loss. */
function findSetAside({delays: {pingsSetAside}}: Network): readonly Flaw[] {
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
		question({
			id: 'ping-set-aside',
			cause: 'doubtful-delay',
			state: isLossy(ping) ? 'blocks' : 'to-decide',
			title: 'A ping is set aside',
			reason: sentences.flat().join(' '),
			remedy: ping.remedy,
		}),
	];
}

/** Asks about each site whose place is doubtful. The question keeps the verdict open if a round trip between nodes has no upper bound. */
function findDoubtfulPlaces(network: Network): readonly Flaw[] {
	return network.sites.flatMap(({id, placeQuestion}): readonly Flaw[] => {
		if (placeQuestion === undefined) {
			return [];
		}
		const decides = ringBudgets(network).some(({highMs}) => highMs === null);
		return [
			question({
				id: `doubtful-place:${id}`,
				cause: 'doubtful-delay',
				state: decides ? 'blocks' : 'to-decide',
				title: `Where is the site ${id}?`,
				reason: `${placeQuestion.text} Until that is clear, the site ${id} has no place.`,
				remedy: placeQuestion.remedy,
			}),
		];
	});
}

/**
 * Asks where a site is if its name suggests a distant town, such as `paris` beside `berlin`, and the distance is unknown. A cable of unknown length
 * is fine between two rooms, but a design must not be ready on one between towns.
 */
function findNamedSite(network: Network): readonly Flaw[] {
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
		question({
			id: `doubtful-place:${site.id}`,
			cause: 'doubtful-delay',
			state: 'blocks',
			title: `Where is the site ${site.id}?`,
			reason: `Is the site ${site.id} in ${location.name}? Then its nodes may be too far from the others.`,
			remedy: 'Give each site a `place`, or the cables between them a `length`.',
		}),
	];
}
