/** Rented nodes can be rented somewhere else, which ends a distance without a further server. */
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {asName, listed} from '../../../core/text.ts';
import {carrierOf} from '../../../model/network/delays/crossings.ts';
import type {Network, Site} from '../../../model/network/network.types.ts';
import {deviceOf, memberIds} from '../../../model/network/queries/lookup.ts';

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

/** Whether each node is plugged into a hoster's own network. One that has only the internet, or an access line, may stand with its owner. */
export function isAtHoster(network: Network): boolean {
	const uplinks = network.cables.filter(
		cable =>
			carrierOf(cable, deviceOf(network, cable.b.device)) === 'provider' &&
			network.delays.cables[cable.id]?.medium === 'ethernet',
	);
	return memberIds(network).every(node => uplinks.some(({a}) => a.device === node));
}

/**
 * Returns `null` unless the nodes are rented at several sites that the owner can do without. Where no purpose is stated, that is so
 * only if one site has most nodes, since the cluster does not survive its loss anyway.
 */
export function rentedApart(network: Network): RentedApart | null {
	const nodes = memberIds(network);
	const bySite = groupBy(nodes, node => deviceOf(network, node).site);
	const [[id, near] = [null, []]] = [...bySite].sort(([, a], [, b]) => b.length - a.length);
	const site = network.sites.find(one => one.id === id);
	const far = nodes.filter(node => !near.some(one => one === node));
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

/** The instruction as a clause. */
export const rentingText = ({site, near, far}: RentedApart): string =>
	`rent ${listed(far)} at ${asName(site.title)}, the same site as ${listed(near)}`;
