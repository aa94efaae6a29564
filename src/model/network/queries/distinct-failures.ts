/** Single failures that differ by more than their names. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {FailureDomain, Network} from '../network.types.ts';
import {groupInterchangeable} from './interchangeable.ts';
import {groupBy} from '../../../core/group-by.ts';

/** The network's failure domains, in groups of interchangeable ones. */
export const interchangeableDomains = memoize((network: Network) =>
	groupInterchangeable(network, network.failureDomains),
);

/** The first of each group in the design's order, with the size of its group. */
export const distinctFailures = memoize((network: Network): ReadonlyMap<FailureDomain, number> => {
	const groups = interchangeableDomains(network);
	const groupOf = new Map(groups.flatMap(group => group.map(domain => [domain, group] as const)));
	const inOrder = groupBy(network.failureDomains, domain => groupOf.get(domain));
	return new Map([...inOrder.values()].map(group => [group[0], group.length]));
});

/** These servers without those that an earlier one stands for. */
export function distinctServers(
	network: Network,
	servers: readonly DeviceId[],
): readonly DeviceId[] {
	const distinct = distinctFailures(network);
	const repeats = new Set(
		network.failureDomains.flatMap(domain =>
			domain.kind === 'device' && !distinct.has(domain) ? domain.devices : [],
		),
	);
	return servers.filter(server => !repeats.has(server));
}
