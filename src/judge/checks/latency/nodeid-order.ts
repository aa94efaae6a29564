import type {SiteId} from '../../../core/ids.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import type {Check} from '../check.types.ts';
import {costOf} from '../_costs.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';

export const nodeidOrder: Check = {
	id: 'nodeid-order',
	titles: {
		pass: 'Node IDs keep the token path short',
		fail: 'The token crosses between sites more than necessary',
	},
	category: 'latency',
	source:
		'corosync, exec/totemsrp.c:3310: the token goes round in the order of the nodeids. Each change of site is one long hop of every rotation.',
	gate: false,
	costs: (_, {values: {longHops, longHopsMin}}) => [
		costOf('the needless crossings', 'count', Number(longHops) - Number(longHopsMin)),
	],
	judge({network}) {
		const {cluster} = network;
		const sites = (cluster?.members ?? []).map(({device}) => deviceOf(network, device).site);
		const different = new Set(sites);
		if (cluster === null || different.size < 2 || different.has(null)) {
			return notApplicable('All nodes are at one site, or the design names no sites.');
		}
		const hops = countSiteChanges(sites);
		const values = {longHops: hops, longHopsMin: different.size, order: sites.join(', ')};
		return hops === different.size
			? passed(`The token crosses between sites ${hops} times per rotation, the minimum.`, values)
			: failed(
					{
						reason: `The token crosses between sites ${hops} times per rotation; ${different.size} would do.`,
						remedy: 'Number the nodes site by site (`nodeid` in corosync.conf).',
					},
					values,
				);
	},
};

/** Counts how often the token crosses between sites in one rotation, including from the last node back to the first. */
function countSiteChanges(sites: readonly (SiteId | null)[]): number {
	return sites.filter((site, index) => site !== sites[(index + 1) % sites.length]).length;
}
