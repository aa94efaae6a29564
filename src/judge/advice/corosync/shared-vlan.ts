import {uniq} from 'es-toolkit/array';
import {freshSubnet} from '../../../model/edit/addresses.ts';
import {entryOf, freeName} from '../../../model/edit/spec.ts';
import {portOf} from '../../../model/network/queries/lookup.ts';
import {ringPaths} from '../../../model/network/queries/reach.ts';
import {
	allowTag,
	findFreeVlans,
	isSwitch,
	leadsBeneath,
	switchIslands,
} from '../cabling/_cabling.ts';
import type {RepairKind} from '../_change.ts';
import {nameGuestNetwork} from '../routing/_guest-network.ts';
import {corosyncLinks} from '../../checks/_network.ts';
import {listEntries} from '../_sections.ts';
import {moveLinkTo} from './_knet.ts';

/** Moves a corosync link that is routed between nodes on the same switches into one VLAN, so that it needs no router. */
export const sharedVlan: RepairKind = design => {
	const {spec, network} = design;
	const routersOf = (paths: ReturnType<typeof ringPaths>) =>
		uniq(paths.flatMap(({legs = []}) => legs.slice(1).map(({fromPort}) => fromPort.device)));
	const ring = corosyncLinks(network).find(
		candidate => routersOf(ringPaths(network, [candidate])).length > 0,
	);
	if (ring === undefined) {
		return [];
	}
	const islandOf = switchIslands(spec);
	const leads = ring.addresses.map(end => leadsBeneath(design, end));
	const [island, ...others] = uniq(leads.flat().map(({far}) => islandOf(far)));
	const isSwitched = leads.every(
		nodeLeads => nodeLeads.length > 0 && nodeLeads.every(({far}) => isSwitch(spec, far)),
	);
	if (
		!isSwitched ||
		others.length > 0 ||
		ring.addresses.some(end => portOf(network, end).overlay)
	) {
		return [];
	}
	const trunks = listEntries(spec.cables).flatMap(([name, {ends}]) =>
		ends.every(end => islandOf(end) === island) ? name : [],
	);
	const [tag = 0] = findFreeVlans(network, 1);
	const taken = Object.values(spec.servers).flatMap(({interfaces}) => Object.keys(interfaces));
	const name = freeName(`vlan${tag}`, taken);
	const routers = routersOf(ringPaths(network, [ring])).join(' and ');
	return [
		{
			id: 'shared-vlan',
			title: `Move corosync link ${ring.linkNumber} to a new VLAN ${tag} that all nodes share, so that it no longer passes through ${routers}.`,
			change(draft) {
				const subnet = freshSubnet(draft);
				for (const [index, end] of ring.addresses.entries()) {
					const {over} = portOf(network, end);
					entryOf(draft.servers, end.device).interfaces[name] = {
						kind: 'vlan',
						of: over?.kind === 'vlan' ? over.port : end.port,
						tag,
						address: `${subnet}.${index + 1}/24`,
					};
				}
				allowTag(draft, [...leads.flat().map(({name}) => name), ...trunks], tag);
				moveLinkTo(network, ring.linkNumber, name)(draft);
				nameGuestNetwork(draft, network);
			},
		},
	];
};
