import type {DesignSpec} from '../../../model/design/design.types.ts';
import {freshSubnet} from '../../../model/edit/addresses.ts';
import {entryOf} from '../../../model/edit/spec.ts';
import {editableLinks} from '../../../model/edit/switches.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {guestPortsOf} from '../../../model/network/queries/guest-network.ts';
import {lookupOf, memberIds, portOf, segmentAt} from '../../../model/network/queries/lookup.ts';
import {stillReaches} from '../../../model/network/queries/still-reaches.ts';
import {networkText} from '../../../model/workload/roles.ts';
import type {CausedLoss} from '../_caused-losses.ts';
import {type RepairKind, commonPorts, type DesignAsWritten, type Repair} from '../_change.ts';
import {lacksTunnel} from '../../checks/_missing-tunnel.ts';
import {proposeDedicatedLinks} from './_dedicated-link.ts';
import {hasKnet, preferLink, switchToKnet} from './_knet.ts';
import {carriesStorage} from '../traffic/_loaded-link.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import {defineRepair, unique} from '../_repair.ts';
import {nicKeysBeneath} from '../cabling/_cabling.ts';

/** No further link is proposed for a design that has more links than this. */
const LINKS_MAX = 2;

/** Adds a corosync link over an existing network, a direct cable, an existing switch or a new switch. */
export const secondRingLink: RepairKind = {
	id: 'second-ring-link',
	propose(design, problem) {
		const {cluster} = design.network;
		const isForFailure = problem.losses.length > 0;
		const needsKnet = lacksKnet(design);
		if (cluster === null || (!isForFailure && needsKnet) || cluster.rings.length > LINKS_MAX) {
			return [];
		}
		if (lacksTunnel(design.network)) {
			return [];
		}
		const used = cluster.rings.flatMap(({addresses}) => addresses.map(({port}) => port));
		const nth = cluster.rings.length > 1 ? 'third' : 'second';
		const taken = cluster.rings.flatMap(({addresses}) => nicKeysBeneath(design.network, addresses));
		const unused = commonPorts(design).filter(port => !used.includes(port));
		const losses = dropUnsurvivableRisks(design, problem, unused);
		const addressed = unused.filter(port => survives(design, losses, port));
		const overNics = [...addressed, ...listBridgesWithoutAddress(design)]
			// Another VLAN on the same NIC is no second link, unless it leads to another network that survives.
			.filter(
				port =>
					(isForFailure && addressed.includes(port)) ||
					nicKeysBeneath(design.network, endsOn(design, port)).some(nic => !taken.includes(nic)),
			)
			.slice(0, 2)
			.map(port => overPresentNetwork(design, port, nth));
		const all = [
			...(isForFailure || cluster.rings.length === 1 ? overNics : []),
			...proposeDedicatedLinks(design, problem, nth),
		];
		return needsKnet ? all.map(withKnet) : all;
	},
};

const endsOn = ({network}: DesignAsWritten, port: string): readonly PortRef[] =>
	memberIds(network).map(device => ({device, port}));

/** Lists the bridges that join all nodes and have no address on any, as is common for the guests' bridge. */
function listBridgesWithoutAddress({spec, network}: DesignAsWritten): readonly string[] {
	const nodes = memberIds(network);
	return Object.keys(spec.servers[nodes[0] ?? '']?.interfaces ?? {}).filter(port => {
		const isBare = nodes.every(node => {
			const {kind, address} = spec.servers[node]?.interfaces[port] ?? {};
			return kind === 'bridge' && address === undefined;
		});
		const segments = unique(nodes.map(device => segmentAt(network, {device, port})));
		return isBare && segments.length === 1 && segments[0] !== undefined;
	});
}

/**
 * Gives each node an address on the bridge. That would change which interface the guests are assumed to use, so their network is written into
 * the design.
 */
function addAddresses(draft: DesignSpec, network: Network, port: string): void {
	const subnet = freshSubnet(draft);
	for (const [index, node] of memberIds(network).entries()) {
		entryOf(entryOf(draft.servers, node).interfaces, port).address = `${subnet}.${index + 1}/24`;
	}
	for (const guest of network.workload.services) {
		const [used, ...others] = guestPortsOf(network, guest.server).ports;
		if (used?.port === port && others.length === 0 && guest.machine === null) {
			const written = draft.services?.[guest.name] ?? {network: port};
			written.network ??= port;
		}
	}
}

/** Proposes a link over an interface that all nodes have. It gets the highest priority if that takes corosync away from storage. */
function overPresentNetwork(design: DesignAsWritten, port: string, nth: string): Repair {
	const {spec, network} = design;
	const ends = endsOn(design, port);
	const isPreferred =
		hasKnet(spec) &&
		!carriesStorage(network, ends) &&
		linksInUse(network).some(({addresses}) => carriesStorage(network, addresses));
	const isBare = ends.every(end => portOf(network, end).addresses.length === 0);
	const where = `${networkText(network, port)}${isBare ? ', with a new address on each node' : ''}`;
	return defineRepair({
		id: `second-ring-link:${port}`,
		title: `Add a ${nth} corosync link over ${where}${isPreferred ? ', and let corosync prefer it' : ''}.`,
		change(draft) {
			if (isBare) {
				addAddresses(draft, network, port);
			}
			const count = editableLinks(draft, network).push({over: port});
			if (isPreferred) {
				preferLink(draft, network, count - 1);
			}
		},
	});
}

/** Whether the design has to switch to knet first. corosync 2 takes a second ring with any transport, but corosync 3 only with knet. */
const lacksKnet = ({spec, network}: DesignAsWritten): boolean =>
	network.cluster?.transport !== 'knet' && hasKnet(spec);

/** Leaves out the shared risks that no unused network survives, such as the power feed of all switches. If that leaves no loss, all are kept. */
function dropUnsurvivableRisks(
	design: DesignAsWritten,
	{losses}: ProblemToRepair,
	ports: readonly string[],
): readonly CausedLoss[] {
	const left = losses.filter(
		loss => !isOfKind(loss.id, 'shared-risk') || ports.some(port => survives(design, [loss], port)),
	);
	return left.length > 0 ? left : losses;
}

/** Whether the nodes that survive each failure still reach each other over this interface. */
function survives(
	{network}: DesignAsWritten,
	losses: readonly CausedLoss[],
	port: string,
): boolean {
	const addressOf = ({device}: Pick<PortRef, 'device'>): string =>
		lookupOf(network).ports.get(`${device}.${port}`)?.addresses[0]?.address ?? '';
	return losses
		.flatMap(({after}) => after ?? [])
		.every(({removal, dead}) => {
			const [first, ...others] = (network.cluster?.members ?? []).filter(
				({device}) => !dead.has(device),
			);
			const reaches = stillReaches(network, removal);
			return (
				first !== undefined &&
				others.every(other => reaches({from: first.device, address: addressOf(other)}))
			);
		});
}

/** Extends a proposal with a change to knet. */
function withKnet(proposal: Repair): Repair {
	return {
		...proposal,
		title: `${proposal.title} That needs the default transport of corosync 3.`,
		change(draft) {
			switchToKnet(draft);
			proposal.change(draft);
		},
	};
}
