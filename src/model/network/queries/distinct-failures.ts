/** Single failures that differ by more than their names. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {FailureDomain, Network} from '../network.types.ts';
import {groupInterchangeable} from './interchangeable.ts';

/** The network's failure domains, in groups of interchangeable ones. */
export const interchangeableDomains = memoize((network: Network) =>
	groupInterchangeable(network, network.failureDomains),
);

/** The first of each group in the design's order, with the size of its group. */
export const distinctFailures = memoize((network: Network): ReadonlyMap<FailureDomain, number> => {
	const groupOf = new Map(
		interchangeableDomains(network).flatMap(group => group.map(domain => [domain, group] as const)),
	);
	const groups = new Set<unknown>();
	const distinct = new Map<FailureDomain, number>();
	for (const failure of network.failureDomains) {
		const group = groupOf.get(failure);
		if (!groups.has(group)) {
			groups.add(group);
			distinct.set(failure, group?.length ?? 1);
		}
	}
	return distinct;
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
