import {difference, isSubset} from 'es-toolkit/array';
import type {Check} from '../check.types.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {FailureDomain, Network} from '../../../model/network/network.types.ts';
import {reachesArbiter} from '../../../model/network/queries/arbiter.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {NOTHING_REMOVED, type Removal, removalOf} from '../../../model/network/queries/removal.ts';
import {failed, passed, withOutcomeTitle} from '../_outcome.ts';
import {guestMachines} from '../../../model/workload/guest-machines.ts';
import {listed} from '../../../core/text.ts';
import {failsFor} from '../_costs.ts';
import {
	domainsHoldingEveryNode,
	singleFailures,
} from '../../../outcome/catalogue/single-failures.ts';
import {isQuorateAlone} from '../../../outcome/forecast/votes.ts';
import {NO_QDEVICE} from '../_nothing-to-check.ts';

const TEXT = {
	shared: (device: string, domains: readonly FailureDomain[]) =>
		`The QDevice ${device} shares ${listed(domains.map(({title}) => title))} with nodes, so one failure takes its vote with theirs.`,
};

export const arbiterIndependence: Check = {
	id: 'arbiter-independence',
	titles: {
		pass: 'The QDevice has its own failure domain',
		fail: 'The QDevice shares a failure domain with nodes',
	},
	category: 'quorum',
	source:
		'corosync-qdevice(8): the device is there for the case that nodes are lost; it must not be lost with them.',
	gate: false,
	costs: (_, {failures = []}) => failsFor(failures),
	judge({network}) {
		const {cluster} = network;
		const arbiter = cluster?.qdevice?.device;
		if (cluster === null || arbiter === undefined) {
			return NO_QDEVICE;
		}
		const everywhere = new Set(domainsHoldingEveryNode(network).map(({id}) => id));
		const host = guestMachines(network).find(({machine}) => machine === arbiter)?.server ?? arbiter;
		const shared = network.failureDomains.filter(
			({id, devices}) =>
				!everywhere.has(id) &&
				devices.includes(host) &&
				cluster.members.some(({device}) => devices.includes(device)),
		);
		const values = {arbiter, sharedDomains: idsOf(shared)};
		if (shared.length > 0) {
			const risk = {
				reason: TEXT.shared(arbiter, shared),
				remedy: 'Move corosync-qnetd to a server in a failure domain of its own.',
			};
			return failed({...risk, failures: shared.map(({id}) => id)}, values);
		}
		const [place] = listTransitDomains(network, cluster);
		if (place === undefined) {
			const outcome = passed(
				`${arbiter} shares no failure domain with only some of the nodes.`,
				values,
			);
			const isWithAll = domainsHoldingEveryNode(network).some(({devices}) =>
				devices.includes(host),
			);
			return isWithAll
				? withOutcomeTitle(
						'The QDevice shares a failure domain only with the whole cluster',
						outcome,
					)
				: outcome;
		}
		return failed(
			{
				reason: `The other nodes can reach the QDevice ${arbiter} only through ${place.title}.`,
				remedy: `Give ${arbiter} a second line, to the other nodes, that does not pass through ${place.title}.`,
				failures: listCuttingFailures(network, place).map(({id}) => id),
			},
			{
				...values,
				reachedThrough: place.id,
			},
		);
	},
};

const idsOf = (domains: readonly FailureDomain[]): string => domains.map(({id}) => id).join(', ');

const nodesOutside = (network: Network, {devices}: FailureDomain): readonly DeviceId[] =>
	difference(memberIds(network), devices);

const noneReaches = (network: Network, nodes: readonly DeviceId[], removal: Removal): boolean =>
	nodes.every(node => !reachesArbiter(network, node, removal));

/** The sites, racks and nodes through which the other nodes reach the QDevice, and without which they need its vote. The largest comes first. */
function listTransitDomains(network: Network, cluster: Cluster): readonly FailureDomain[] {
	return singleFailures(network)
		.filter(place => {
			const others = nodesOutside(network, place);
			return (
				others.length < cluster.members.length &&
				2 * others.length >= cluster.members.length &&
				!isQuorateAlone(cluster, others) &&
				!noneReaches(network, others, NOTHING_REMOVED) &&
				noneReaches(network, others, removalOf([place]))
			);
		})
		.sort((a, b) => b.devices.length - a.devices.length);
}

/** Lists the failures of this site, rack or node, and of the devices in it, that cut the other nodes off from the QDevice. */
function listCuttingFailures(network: Network, place: FailureDomain): readonly FailureDomain[] {
	const others = nodesOutside(network, place);
	return singleFailures(network).filter(
		part =>
			part.devices.length > 0 &&
			isSubset(place.devices, part.devices) &&
			noneReaches(network, others, removalOf([part])),
	);
}
