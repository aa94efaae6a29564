import {counted, joined} from '../../../core/text.ts';
import {copyLayout} from '../../../model/network/queries/ceph-copies.ts';
import {failed, passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';
import {failsFor, about} from '../_costs.ts';
import {NOT_STRETCHED} from '../_nothing-to-check.ts';

const TEXT = {
	lacking: (what: readonly string[]) =>
		`Ceph has ${joined(what)}, and stretch mode needs two at each site.`,
};

/** The monitors, and the hosts with OSDs, that each site needs. */
export const PER_SITE = 2;

export const stretchSitesRedundant: Check = {
	id: 'stretch-sites-redundant',
	titles: {
		pass: 'Each site of the stretch cluster has two monitors and two OSD nodes',
		fail: 'A site of the stretch cluster lacks a second monitor or OSD node',
	},
	category: 'storage',
	source:
		'Ceph documentation, Stretch Clusters, Limitations of Stretch Mode: two monitors and two copies in each data center.',
	gate: false,
	costs: network =>
		failsFor(
			(copyLayout(network)?.places ?? []).flatMap(place =>
				(['monitors', 'hosts'] as const)
					.filter(part => place[part].length < PER_SITE)
					.map(part => about`${part} at ${place.title}`),
			),
		),
	judge({network}) {
		const layout = copyLayout(network);
		if (layout?.isStretched !== true) {
			return NOT_STRETCHED;
		}
		const lacking = (part: 'monitors' | 'hosts', noun: string) =>
			layout.places
				.filter(place => place[part].length < PER_SITE)
				.map(place => `${counted(place[part].length, noun)} at ${place.title}`);
		const [monitors, hosts] = [lacking('monitors', 'monitor'), lacking('hosts', 'OSD node')];
		const values = {sitesLackingMonitors: monitors.length, sitesLackingHosts: hosts.length};
		if (monitors.length + hosts.length === 0) {
			return passed('Each site has at least two monitors and two nodes with OSDs.', values);
		}
		const reason =
			hosts.length > 0
				? `${TEXT.lacking(hosts)} Each site has to hold two of the four copies.`
				: `${TEXT.lacking(monitors)} OSDs use only the monitors of their own site.`;
		return failed(
			{
				reason,
				remedy: 'Give each site two nodes with OSDs and two monitors, and keep four copies.',
			},
			values,
		);
	},
};
