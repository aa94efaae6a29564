import {joined} from '../../../core/text.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {guestPortsOf} from '../../../model/network/queries/guest-network.ts';
import {portKey, portOf} from '../../../model/network/queries/lookup.ts';
import {portsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import {preferredLinkOf} from '../../../model/network/queries/preferred-link.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import type {TrafficKind} from '../../../model/network/traffic.types.ts';
import {flowsOf} from '../../../model/workload/traffic/flows.ts';
import {migrationEnds, replicationEnds} from '../../../model/workload/traffic/networks.ts';
import {asNote, isProxmox, NOT_PROXMOX} from '../_vendor-rules.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';
import {corosyncLinks} from '../_network.ts';
import {nameLink} from '../_sentences.ts';

const USES: Readonly<Record<TrafficKind, string>> = {
	guests: 'guests',
	disks: 'storage',
	rebuild: 'storage',
	migration: 'migration',
	replication: 'replication',
	backup: 'backups',
};

export const corosyncOwnNic: Check = {
	id: 'corosync-own-nic',
	titles: {
		pass: 'Corosync has a NIC of its own',
		fail: 'Corosync shares its NIC with other traffic',
	},
	category: 'configuration',
	source:
		'pve-docs, pvecm, Requirements and Corosync Over Bonds: a dedicated physical NIC for the primary link. ' +
		'Migration Network: by default migration uses the cluster’s network, which it can disrupt.',
	gate: false,
	costs: 'whole',
	judge({network}) {
		const links = workingLinks(network);
		const link = preferredLinkOf(links);
		if (!isProxmox(network) || link === undefined) {
			return NOT_PROXMOX;
		}
		const onNics = kindsOnNics(network);
		const kindsOn = (ends: readonly PortRef[]) =>
			new Set(
				ends.flatMap(end => nicsOf(network, end)).flatMap(nic => [...(onNics.get(nic) ?? [])]),
			);
		const kinds = kindsOn(link.addresses);
		const name = nameLink(link);
		if (kinds.size === 0) {
			return passed(`No guest, storage or migration uses the NICs of ${name}.`);
		}
		// Replication follows the migration network, unless the design gives it one.
		const isOnlyMigration = [...kinds].every(
			kind =>
				kind === 'migration' ||
				(kind === 'replication' && replicationEnds(network) === migrationEnds(network)),
		);
		if (isOnlyMigration && isMigrationNetworkGuessed(network)) {
			return notApplicable('The design does not say which network migration uses.');
		}
		const uses = new Set(
			Object.entries(USES).flatMap(([kind, use]) => (kinds.has(kind as TrafficKind) ? use : [])),
		);
		const remedy = isOnlyMigration
			? 'Set another migration network in datacenter.cfg (`traffic.migration.over`).'
			: adviseDedicatedNic(network, ({addresses}) => kindsOn(addresses).size === 0);
		const values = {linkNumber: link.linkNumber};
		return asNote(
			failed(
				{
					reason: `Corosync’s ${name} shares its NICs with ${joined([...uses])}. Proxmox VE recommends a NIC of its own.`,
					remedy,
				},
				values,
			),
		);
	},
};

/** Prefers an existing link with dedicated NICs, even one that has to be repaired first, to buying new NICs. */
function adviseDedicatedNic(network: Network, isFree: (link: Ring) => boolean): string {
	const working = workingLinks(network).find(isFree);
	if (working !== undefined) {
		return `Give link ${working.linkNumber}, whose NICs carry nothing else, the highest \`knet_link_priority\`.`;
	}
	const dead = corosyncLinks(network).find(isFree);
	return dead === undefined
		? 'Give corosync a NIC of its own on each node, as its preferred link. 1 Gbit/s is enough.'
		: `Repair link ${dead.linkNumber}, whose NICs carry nothing else, and give it the highest \`knet_link_priority\`.`;
}

/** By default, migration uses the addresses of the nodes' names. Those are a guess unless the design has `hosts`, or a gateway on these interfaces. */
const isMigrationNetworkGuessed = (network: Network): boolean =>
	network.traffic.migration.ends === null &&
	network.names.length === 0 &&
	migrationEnds(network).every(end => portOf(network, end).gateway === null);

/** The kinds of traffic on each NIC. If the design lists no guests, their traffic is still assumed on each node's bridge for guests. */
function kindsOnNics(network: Network): ReadonlyMap<string, ReadonlySet<TrafficKind>> {
	const unlisted = network.workload.services.length > 0 ? [] : (network.cluster?.members ?? []);
	const uses = [
		...flowsOf(network).flatMap(({kind, from, to}) => [from, to].map(end => ({kind, end}))),
		...unlisted
			.map(({device}) => guestPortsOf(network, device))
			.flatMap(({ports, isKnown}) => (isKnown ? ports : []))
			.map(end => ({kind: 'guests' as const, end})),
	];
	const kinds = new Map<string, Set<TrafficKind>>();
	for (const {kind, end} of new Map(
		uses.map(use => [`${use.kind} ${portKey(use.end)}`, use]),
	).values()) {
		for (const nic of nicsOf(network, end)) {
			kinds.set(nic, (kinds.get(nic) ?? new Set<TrafficKind>()).add(kind));
		}
	}
	return kinds;
}

const nicsOf = (network: Network, end: PortRef): readonly string[] =>
	portsBeneath(network, end).flatMap(({name, cable}) =>
		cable === null ? [] : portKey({device: end.device, port: name}),
	);
