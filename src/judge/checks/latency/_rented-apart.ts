/** Finds nodes that are rented at different sites. Renting them all at one site removes the distance, and needs no further server. */
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {asName, listed} from '../../../core/text.ts';
import {carrierOf} from '../../../model/network/delays/crossings.ts';
import type {Network, Site} from '../../../model/network/network.types.ts';
import {deviceOf, memberIds} from '../../../model/network/queries/lookup.ts';
import {findById} from '../../../core/named-items.ts';

export type RentedApart = {
	/** The site with the most nodes, and those nodes. */
	readonly site: Site;
	readonly near: readonly DeviceId[];
	readonly far: readonly DeviceId[];
};

/** Whether the design itself, and no guess, asks to survive the loss of a site. */
export function asksToSurviveSite({requirements}: Network): boolean {
	const {survive, candidates} = requirements.survival;
	return candidates === undefined && ['run', 'restart'].includes(survive.site);
}

/** Whether each node is plugged into a hoster's own network. One that has only the internet, or an access line, may be on its owner's premises. */
export function isAtHoster(network: Network): boolean {
	const uplinks = network.cables.filter(
		cable =>
			carrierOf(cable, deviceOf(network, cable.b.device)) === 'provider' &&
			network.delays.cables[cable.id]?.medium === 'ethernet',
	);
	return memberIds(network).every(node => uplinks.some(({a}) => a.device === node));
}

/**
 * Returns `null` unless the nodes are rented at several sites, and the design need not survive the loss of one. If it states no purpose, that is
 * assumed only where one site has most of the nodes, because the cluster would not survive the loss of that site anyway.
 */
export function findRentedApart(network: Network): RentedApart | null {
	const nodes = memberIds(network);
	const bySite = groupBy(nodes, node => deviceOf(network, node).site);
	const [[id, near] = [null, []]] = [...bySite].sort(([, a], [, b]) => b.length - a.length);
	const site = findById(network.sites, id);
	const far = nodes.filter(node => !near.some(nearNode => nearNode === node));
	const isGuessed = network.requirements.survival.candidates !== undefined;
	const needsSites = isGuessed ? far.length >= near.length : asksToSurviveSite(network);
	return site === undefined ||
		far.length === 0 ||
		bySite.has(null) ||
		needsSites ||
		!isAtHoster(network)
		? null
		: {site, near, far};
}

/** Returns the advice as a clause, such as `rent node3 at fsn1, the same site as node1 and node2`. */
export const adviseRenting = ({site, near, far}: RentedApart): string =>
	`rent ${listed(far)} at ${asName(site.title)}, the same site as ${listed(near)}`;
