import {intersection} from 'es-toolkit/array';
import {allOf, listed} from '../../../core/text.ts';
import {failureKind} from '../../../model/network/failure-ids.ts';
import type {Cluster, Ring} from '../../../model/network/cluster.types.ts';
import type {Network, Port} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {portsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import {isRented} from '../../../model/network/queries/rented.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {shareSegment} from '../../../model/network/queries/shared-segments.ts';
import type {Check} from '../check.types.ts';
import {asNote} from '../_vendor-rules.ts';
import {failed, forCluster, passed} from '../_outcome.ts';
import {sharedParts} from '../_shared-parts.ts';
import {figures} from '../_figures.ts';
import {clusterHasFormed} from '../_premises.ts';
import {failsFor} from '../_costs.ts';
import {inSentence, withoutRepeatedKind} from '../../../outcome/words/failure-names.ts';

const TEXT = {
	samePort: (links: number, {port, nodes}: SharedPort) =>
		`${allOf(links, 'corosync links')} use the ${port.over?.kind === 'bond' ? 'bond' : 'NIC'} ${port.name} of ${listed(nodes)}, ` +
		'so they are not independent: one faulty NIC or cable can take them together.',
	onePort: ({port, nodes}: SharedPort) =>
		`Corosync’s links share the ${port.over?.kind === 'bond' ? 'bond' : 'NIC'} ${port.name} of ${listed(nodes)}, so they are not independent.`,
	independent: (links: number) =>
		`No single NIC, cable, switch, provider or tunnel takes ${links === 2 ? 'both' : `all ${links}`} links between two nodes.`,
	addLink: 'Add a corosync link over separate cables and switches.',
};

const LINKS_WANTED = 2;

export const redundantRingLinks: Check = {
	id: 'redundant-ring-links',
	titles: {
		pass: 'Corosync has two independent links',
		fail: 'Corosync has no second independent link',
	},
	category: 'redundancy',
	source:
		'pve-docs, pvecm: at least two links on different physical networks; corosync takes up to eight.',
	gate: false,
	premises: [clusterHasFormed],
	costs: network => failsFor(sharedParts(network).map(({id}) => id)),
	judge: forCluster(({network}, cluster) => {
		const links = cluster.rings.length;
		const shared = sharedParts(network);
		const failures = shared.map(({id}) => id);
		const values = {links, shared: failures.join(', ')};
		if (links < LINKS_WANTED) {
			return failed(
				{
					reason:
						shared.length > 0
							? `Corosync has only one link, which depends on ${listed(shared.map(withoutRepeatedKind).map(inSentence))}.`
							: 'Corosync’s only link has a path around each cable and switch, but none around a wrong address, VLAN or firewall rule.',
					gist: 'Corosync has only one link, so one fault on it can cut nodes off.',
					remedy: secondLinkAdvice(cluster),
					failures,
				},
				values,
			);
		}
		const working = workingLinks(network);
		if (working.length < LINKS_WANTED) {
			const texts = {
				reason: `Only one of corosync’s ${links} links connects all nodes.`,
				remedy: TEXT.addLink,
			};
			return failed({...texts, flaw: 'one-working-link'}, values);
		}
		const samePort = sharedPort(network, working);
		if (samePort !== null) {
			// An owner who accepts the loss of a switch has not accepted that the second link is useless.
			const outcome = failed(
				{
					reason: TEXT.samePort(working.length, samePort),
					gist: TEXT.onePort(samePort),
					remedy: 'Move one of the links to a NIC and a switch of its own.',
					flaw: 'links-share-port',
					failures,
				},
				{
					...values,
					...figures({sharedPort: samePort.port.name}),
				},
			);
			return shareOnlyTheRentedPort(network, shared) ? asNote(outcome) : outcome;
		}
		if (shared.length === 0 && areInOneSegment(network, cluster.rings)) {
			return failed(
				{
					reason: `The ${links} links are in one broadcast domain. Linux may answer ARP for all of them on one NIC, and a broadcast storm hits them together.`,
					remedy: 'Give each link its own VLAN.',
				},
				values,
			);
		}
		return shared.length === 0
			? passed(TEXT.independent(working.length), values)
			: failed(
					{
						reason: `${allOf(links, 'corosync links')} depend on ${listed(shared.map(withoutRepeatedKind).map(inSentence))}.`,
						remedy: 'Route one of the links around these components.',
						flaw: 'links-share-part',
						failures,
					},
					values,
				);
	}),
};

/** Some hosters give a server one port for two of their networks. Its loss takes one node, as a crash does, so the second link is still worth having. */
const shareOnlyTheRentedPort = (
	network: Network,
	shared: readonly {readonly id: string}[],
): boolean => isRented(network) && shared.every(part => failureKind(part) === 'uplink');

function secondLinkAdvice({transport, corosyncVersion}: Cluster): string {
	if (transport === 'knet') {
		return TEXT.addLink;
	}
	return corosyncVersion === 3
		? `Switch to the knet transport, and add a link over a separate network: ${transport} takes no second link, and does not encrypt.`
		: `Move to corosync 3 with two links over separate networks: ${transport} supports only a passive second ring.`;
}

type SharedPort = {readonly port: Port; readonly nodes: readonly string[]};

/** Returns the bond or NIC of the nodes on which no two links have separate NICs, or `null` if there are no such nodes. */
function sharedPort(network: Network, links: readonly Ring[]): SharedPort | null {
	const found = memberIds(network).flatMap(node => {
		const stacks = links.map(({addresses}) =>
			addresses
				.filter(({device}) => device === node)
				.flatMap(end => portsBeneath(network, end))
				.filter(({over, overlay}) => (over === null ? overlay === null : over.kind === 'bond')),
		);
		const commonTo = (stack: readonly Port[], other: readonly Port[]) => intersection(stack, other);
		const areApart = stacks.some(stack =>
			stacks.some(other => commonTo(stack, other).length === 0),
		);
		const [port] = commonTo(stacks[0] ?? [], stacks[1] ?? []);
		return areApart || port === undefined ? [] : {node, port};
	});
	const [first] = found;
	const withSamePort = found.filter(({port}) => port.name === first?.port.name);
	return first === undefined ? null : {port: first.port, nodes: withSamePort.map(({node}) => node)};
}

function areInOneSegment(network: Network, [first, ...others]: readonly Ring[]): boolean {
	return (first?.addresses ?? []).some(end =>
		others.every(({addresses}) => addresses.some(other => shareSegment(network, end, other))),
	);
}
