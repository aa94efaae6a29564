/** What a reader has to know before signing, besides the checks. */
import {listed} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {serversWithoutHbas} from '../procedures/servers.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {answersOf, type MatchedNic, nicsBelow, nodeNamed, speaksLldp} from './match.ts';
import type {Measured} from './measure.ts';
import {linksIn} from './read/links.ts';
import {SAMPLES} from './read/pings.ts';

/** `eno1 and eno2 of node1 to node16`. */
function nicsText(nics: readonly MatchedNic[]): string {
	const byNode = [...groupBy(nics, ({node}) => node.server.id)].map(([id, nodeNics]) => ({
		id,
		names: listed(nodeNics.map(({name, port}) => name ?? port.name)),
	}));
	const byNames = [...groupBy(byNode, ({names}) => names)];
	return listed(
		byNames.map(([names, nodes]) => `${names} of ${listed(nameRanges(nodes.map(({id}) => id)))}`),
		3,
	);
}

export function listAcceptanceNotes({deviceNames, nics}: Measured): readonly string[] {
	const renamed = [...deviceNames].filter(([real, designed]) => real !== designed);
	// systemd.net-naming-scheme(7): these count PCI buses, or the order in which drivers find the NICs.
	const unpinned = nics.filter(
		({name, node}) =>
			name !== null &&
			/^(en(P\d+)?p|eth)\d/.test(name) &&
			node.machine?.pinnedNames.includes(name) === false,
	);
	return [
		renamed.length > 0 &&
			`By most of their cables, ${listed(
				renamed.map(([real, designed]) => `${real} is ${designed}`),
				6,
			)}.`,
		unpinned.length > 0 &&
			`A new card can rename ${nicsText(unpinned)}, and leave a node without network. Pin the names with \`pve-network-interface-pinning generate\`.`,
	].filter(note => note !== false);
}

export function listNotCovered(measured: Measured): readonly string[] {
	const {network, nodes, nics, loaded} = measured;
	const others = serversWithoutHbas(network).filter(
		({id}) => nodeNamed(measured, id) === undefined,
	);
	const withoutLldp = nics.filter(nic => !speaksLldp(nic, nodes));
	const unpinged = nics.filter(nic => isUnpinged(measured, nic));
	const hasTrunks = network.cables.some(({a, b}) =>
		[a, b].every(({device}) => deviceOf(network, device).kind !== 'server'),
	);
	return [
		loaded === null && 'throughput and round trips under load (`--load`)',
		others.length > 0 &&
			`the hardware of ${listed(nameRanges(others.map(({id}) => id)))}, not named with \`--ssh\``,
		withoutLldp.length > 0 &&
			`the cabling of ${nicsText(withoutLldp)}, whose other ends are not designed to speak LLDP`,
		unpinged.length > 0 && `loss and MTU of ${nicsText(unpinged)}, which no ping covers`,
		hasTrunks && 'cables between switches',
		'failover, power, disks and guests’ VLANs',
		'whether the design is sound (`prove`)',
		'the settings of corosync, storage and guests (`audit` without `--measure`)',
	].filter(text => text !== false);
}

/** Whether a NIC carried none of the test's packets, because it has no address above it or spanning tree blocks it. */
function isUnpinged(measured: Measured, nic: MatchedNic): boolean {
	const {node, name} = nic;
	if (node.machine === null || name === null) return false;
	const [before, after] = [node.machine.links, linksIn(answersOf(measured.counted, node))];
	const sent = (after.get(name)?.sentPackets ?? NaN) - (before.get(name)?.sentPackets ?? NaN);
	const ports = new Set(measured.pairs.flatMap(({from, port}) => (from === node ? [port] : [])));
	const isProbed = measured.memberProbes.some(probe => probe.nic === nic);
	return (
		!isProbed &&
		(sent < SAMPLES / 2 || ![...ports].some(port => nicsBelow(measured, node, port).includes(nic)))
	);
}
