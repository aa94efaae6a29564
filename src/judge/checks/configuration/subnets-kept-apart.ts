import type {Network} from '../../../model/network/network.types.ts';
import {sharedSegments} from '../../../model/network/queries/shared-segments.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {listed} from '../../../core/text.ts';
import {failsFor} from '../_costs.ts';

export const subnetsKeptApart: Check = {
	id: 'subnets-kept-apart',
	titles: {
		pass: 'Each network of a node stays on its own NIC',
		fail: 'Networks of a node share a broadcast domain',
	},
	category: 'configuration',
	source:
		'Linux, Documentation/networking/ip-sysctl.rst, arp_ignore: by default a host replies for any local address, on any interface.',
	gate: false,
	costs: network =>
		failsFor(
			sharedSegments(network).flatMap(({server, ports}) => ports.map(port => `${server}.${port}`)),
		),
	judge({network}) {
		const shared = sharedSegments(network);
		const [first] = shared;
		if (first === undefined) {
			return hasSeveralNetworks(network)
				? passed(
						'Each subnet of a node has its own broadcast domain, or its NIC answers ARP only for itself.',
					)
				: notApplicable('No node has IPv4 addresses on several interfaces.');
		}
		const samePorts = shared.filter(
			({segment, ports}) => segment === first.segment && ports.join() === first.ports.join(),
		);
		const servers = samePorts.map(({server}) => server);
		return failed(
			{
				reason:
					`${listed(first.ports)} of ${listed(servers)} are in one broadcast domain, with ${listed(first.subnets)}. ` +
					'Linux answers ARP on any of them, so traffic may use another NIC than the results assume.',
				gist: `${listed(first.subnets)} share a broadcast domain, so their traffic may use the wrong NIC.`,
				remedy:
					'Give each subnet its own VLAN or switch, for example with `vlans: {untagged: 11}` on its cables.',
			},
			{servers: new Set(shared.map(({server}) => server)).size},
		);
	},
};

function hasSeveralNetworks({devices}: Network): boolean {
	return devices.some(
		({kind, ports}) =>
			kind === 'server' &&
			ports.filter(({addresses}) => addresses.some(({family}) => family === 4)).length > 1,
	);
}
