import type {DesignSpec} from '../../../model/design/design.types.ts';
import {freshSubnet} from '../../../model/edit/addresses.ts';
import {portOn} from '../../../model/network/interface-choice.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {guestPortsOf} from '../../../model/network/queries/guest-network.ts';
import {memberIds, portOf, portRefsOf, segmentAt} from '../../../model/network/queries/lookup.ts';
import {stillReaches} from '../../../model/network/queries/still-reaches.ts';
import {LOOPBACK} from '../../../model/network/routing.types.ts';
import {
	type CommonNetwork,
	listCommonNetworks,
	matchInterfaces,
} from '../../../model/workload/common-networks.ts';
import {networkText} from '../../../model/workload/roles.ts';
import type {CausedLoss} from '../_caused-losses.ts';
import {
	type RepairKind,
	listWrittenNetworks,
	type DesignAsWritten,
	type AnyRepair,
} from '../_change.ts';
import {lacksTunnel} from '../../checks/_missing-tunnel.ts';
import {describeNewLink, proposeDedicatedLinks} from './_dedicated-link.ts';
import {addLink, hasKnet, switchToKnet} from './_knet.ts';
import {carriesStorage, hasLinkOn} from '../traffic/_loaded-link.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import {titleOf} from '../_repair.ts';
import {nicKeysBeneath} from '../cabling/_cabling.ts';
import {endsOfLinks, firstAddressAt} from '../../checks/_network.ts';
import {interfaceOf} from '../_sections.ts';

/** No further link is proposed for a design that has more links than this. */
const LINKS_MAX = 2;

/** Adds a corosync link over an existing network, a direct cable, an existing switch or a new switch. */
export const secondRingLink: RepairKind = (design, problem) => {
	const {network} = design;
	const {cluster} = network;
	const isForFailure = problem.losses.length > 0;
	const needsKnet = lacksKnet(design);
	if (
		cluster === null ||
		(!isForFailure && needsKnet) ||
		cluster.rings.length > LINKS_MAX ||
		lacksTunnel(network)
	) {
		return [];
	}

	const taken = nicKeysBeneath(network, endsOfLinks(cluster.rings));
	const unused = [
		...listWrittenNetworks(design),
		...listCommonNetworks(network).filter(({over}) => over === LOOPBACK),
	].filter(({ends}) => !hasLinkOn(network, ends));
	const losses = dropUnsurvivableRisks(design, problem, unused);
	const addressed = unused.filter(other => survives(design, losses, other));
	const overNics = [...addressed, ...listBridgesWithoutAddress(design)]
		// Another VLAN on the same NIC is no second link, unless it leads to another network that survives.
		.filter(
			other =>
				(isForFailure && addressed.includes(other)) ||
				other.over === LOOPBACK ||
				nicKeysBeneath(network, other.ends).some(nic => !taken.includes(nic)),
		)
		.slice(0, 2)
		.map(other => overPresentNetwork(design, other));
	const needsSpare = isForFailure || problem.cause === 'redundant-ring-links';
	const all = [
		...(needsSpare || cluster.rings.length === 1 ? overNics : []),
		...proposeDedicatedLinks(design, problem),
	];
	return needsKnet ? all.map(withKnet) : all;
};

/** Lists the bridges that join all nodes and have no address on any, as is common for the guests' bridge. */
function listBridgesWithoutAddress({network}: DesignAsWritten): readonly CommonNetwork[] {
	const isBareBridge = (end: PortRef): boolean => {
		const {over, addresses} = portOf(network, end);
		return over?.kind === 'bridge' && addresses.length === 0;
	};
	return matchInterfaces(
		memberIds(network).map(node => portRefsOf(network, node).filter(isBareBridge)),
		[end => segmentAt(network, end) ?? null],
	);
}

/**
 * Gives each node an address on the bridge. That would change which interface the guests are assumed to use, so their network is written into
 * the design.
 */
function addAddresses(draft: DesignSpec, network: Network, {ends, over}: CommonNetwork): void {
	const subnet = freshSubnet(draft);
	for (const [index, {device, port}] of ends.entries()) {
		interfaceOf(draft, device, port).address = `${subnet}.${index + 1}/24`;
	}
	for (const guest of network.workload.services) {
		const [used, ...others] = guestPortsOf(network, guest.server).ports;
		if (
			used !== undefined &&
			used.port === portOn(over, guest.server) &&
			others.length === 0 &&
			guest.machine === null
		) {
			const written = draft.services?.[guest.name] ?? {network: over};
			written.network ??= over;
		}
	}
}

/** Proposes a link over a network that all nodes have. It gets the highest priority if that takes corosync away from storage. */
function overPresentNetwork(design: DesignAsWritten, common: CommonNetwork): AnyRepair {
	const {spec, network} = design;
	const {ends, over, name} = common;
	const isPreferred =
		hasKnet(spec) &&
		!carriesStorage(network, ends) &&
		linksInUse(network).some(({addresses}) => carriesStorage(network, addresses));
	const isBare = ends.every(end => portOf(network, end).addresses.length === 0);
	const where = `${networkText(network, over)}${isBare ? ', with a new address on each node' : ''}`;
	return {
		id: `second-ring-link:${name}`,
		title: describeNewLink(where, isPreferred),
		change(draft) {
			if (isBare) {
				addAddresses(draft, network, common);
			}
			addLink(draft, network, {over, isPreferred});
		},
	};
}

/** Whether the design has to switch to knet first. corosync 2 takes a second ring with any transport, but corosync 3 only with knet. */
const lacksKnet = ({spec, network}: DesignAsWritten): boolean =>
	network.cluster?.transport !== 'knet' && hasKnet(spec);

/** Leaves out the shared risks that no unused network survives, such as the power feed of all switches. If that leaves no loss, all are kept. */
function dropUnsurvivableRisks(
	design: DesignAsWritten,
	{losses}: ProblemToRepair,
	unused: readonly CommonNetwork[],
): readonly CausedLoss[] {
	const left = losses.filter(
		loss =>
			!isOfKind(loss.id, 'shared-risk') || unused.some(other => survives(design, [loss], other)),
	);
	return left.length > 0 ? left : losses;
}

/** Whether the nodes that survive each failure still reach each other over this network. */
function survives(
	{network}: DesignAsWritten,
	losses: readonly CausedLoss[],
	{ends}: CommonNetwork,
): boolean {
	return losses
		.flatMap(({after}) => after ?? [])
		.every(({removal, dead}) => {
			const [first, ...others] = ends.filter(({device}) => !dead.has(device));
			const reaches = stillReaches(network, removal);
			return (
				first !== undefined &&
				others.every(other =>
					reaches({from: first.device, address: firstAddressAt(network, other)}),
				)
			);
		});
}

/** Extends a proposal with a change to knet. */
function withKnet(proposal: AnyRepair): AnyRepair {
	return {
		...proposal,
		title: (after, before) =>
			`${titleOf(proposal, after, before)} That needs the default transport of corosync 3.`,
		change(draft) {
			switchToKnet(draft);
			proposal.change(draft);
		},
	};
}
