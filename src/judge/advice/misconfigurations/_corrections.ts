/**
 * Compares how servers are attached to one network, and makes the odd ones like the others. Interfaces are matched by their
 * network and not by their names, so a NIC may be called differently on each server.
 */
import {difference, uniq, uniqBy} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {memoize} from '../../../core/memoize.ts';
import {asName} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {linesAt} from '../../../model/edit/spec.ts';
import type {PortRef} from '../../../model/network/network.types.ts';
import {guestPortsOf} from '../../../model/network/queries/guest-network.ts';
import {memberIds, portKey} from '../../../model/network/queries/lookup.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {ENDPOINT_ASPECTS} from './_aspects.ts';
import {siteOf, switchIslands} from '../cabling/_cabling.ts';
import type {DesignAsWritten, Repair} from '../_change.ts';
import {type EndpointAspect, type Endpoint, endpointAt, switchPlugs} from './_endpoint.ts';
import {corosyncLinks} from '../../checks/_network.ts';
import {listEntries} from '../_sections.ts';

type Correction = {
	readonly setting: EndpointAspect['id'];
	/** `odd` are the endpoints that are changed, and `models` those that they are made to match. */
	readonly odd: readonly Endpoint[];
	readonly models: readonly Endpoint[];
	/** Its id is only the aspect and the ports, such as `vlan:node3.eth1`. `correctionAsRepair` puts the kind of repair in front. */
	readonly proposal: Repair;
};

/** The corrections among the nodes, on each of their networks. */
export const findNodeCorrections = memoize((design: DesignAsWritten): readonly Correction[] =>
	distinct(networksOfNodes(design).flatMap(ends => findCorrectionsAmong(design, ends))),
);

const distinct = (corrections: readonly Correction[]): readonly Correction[] =>
	uniqBy(corrections, ({proposal}) => proposal.id);

export const correctionAsRepair = (change: string, correction: Correction): Repair => ({
	...correction.proposal,
	id: `${change}:${correction.proposal.id}`,
});

/** Whether the odd node is on another switch on purpose: no other node uses that switch, and it leads on to theirs, as with a blade in its chassis. */
export function isPlacedApart(
	{spec, network}: DesignAsWritten,
	{setting, odd, models}: Correction,
): boolean {
	const islandOf = switchIslands(spec);
	const wanted = models.flatMap(switchPlugs).map(({far}) => islandOf(far));
	const others = memberIds(network).filter(node => node !== odd[0]?.server);
	const shared = others.flatMap(node => linesAt(spec, node)).flatMap(({ends}) => ends);
	return (
		setting === 'switch' &&
		odd
			.flatMap(switchPlugs)
			.some(({far}) => !shared.includes(far) && wanted.includes(islandOf(far)))
	);
}

/** Groups the nodes' interfaces into networks in two ways: by their name, and by their use for a corosync link, a store or the guests. */
function networksOfNodes({spec, network}: DesignAsWritten): readonly (readonly PortRef[])[] {
	const nodes = memberIds(network);
	const usedPorts = nodes.flatMap(device =>
		listEntries(spec.servers[device]?.interfaces)
			.filter(
				([, {kind = '', address}]) =>
					address !== undefined || KINDS_USED_WITHOUT_ADDRESS.includes(kind),
			)
			.map(([port]) => ({device, port})),
	);
	const uses = [
		...corosyncLinks(network).map(({addresses}) => addresses),
		...sharedStores(network).flatMap(({networks}) => networks),
		nodes.flatMap(node => guestPortsOf(network, node).ports),
	]
		.map(ends => ends.filter(({device}) => nodes.includes(device)))
		.filter(ends => uniq(ends.map(({device}) => device)).length === ends.length);
	const all = [...groupBy(usedPorts, ({port}) => port).values(), ...uses];
	return [...new Map(all.map(ends => [ends.map(portKey).join(), ends])).values()];
}

/** The kinds of interface that are in use without an address. */
const KINDS_USED_WITHOUT_ADDRESS = ['bridge', 'vlan', 'hba'];

/** Compares the endpoints within each site. Aspects that do not depend on the site, such as the MTU, are also compared across all sites. */
export function findCorrectionsAmong(
	design: DesignAsWritten,
	ends: readonly PortRef[],
): readonly Correction[] {
	const endpoints = ends.flatMap(end => endpointAt(design, end) ?? []);
	const sites = [...groupBy(endpoints, ({server}) => siteOf(design.spec, server)).values()];
	const all = ENDPOINT_ASPECTS.flatMap(aspect =>
		(aspect.isLocal === true || sites.length === 1 ? sites : [endpoints, ...sites]).flatMap(peers =>
			findCorrectionsInAspect(design, aspect, peers),
		),
	);
	return distinct(all);
}

/** Tries each of the two most common values as the correct one, because a pair has no majority, and a majority may be wrong. */
function findCorrectionsInAspect(
	design: DesignAsWritten,
	aspect: EndpointAspect,
	endpoints: readonly Endpoint[],
): readonly Correction[] {
	// An endpoint whose value is `undefined` is not compared. One whose value is empty is broken, and so never a model.
	const byValue = groupBy(endpoints, endpoint => aspect.valueOf(endpoint));
	const compared = endpoints.filter(
		endpoint => byValue.get(undefined)?.includes(endpoint) !== true,
	);
	const modelGroups = [...byValue].flatMap(([value = '', equivalent]) =>
		value === '' ? [] : [equivalent],
	);
	return modelGroups
		.toSorted((a, b) => b.length - a.length)
		.slice(0, 2)
		.flatMap(models => {
			const all = difference(compared, models).flatMap(endpoint => {
				const fix = aspect.fix(endpoint, models[0]);
				return fix === undefined ? [] : {endpoint, ...fix};
			});
			// If some endpoints are broken, only those are fixed. The others may be on another switch or VLAN on purpose.
			const broken = all.filter(({endpoint}) => aspect.valueOf(endpoint) === '');
			const fixes = broken.length > 0 ? broken : all;
			if (fixes.length === 0) {
				return [];
			}
			const change = (draft: DesignSpec): void => fixes.forEach(fix => fix.change(draft));
			const areAll = models.length > 1 && models.length + 1 === memberIds(design.network).length;
			const model = areAll && fixes.length === 1 ? 'the other nodes' : asName(models[0].server);
			const ports = fixes.flatMap(({endpoint, ports: fixedPorts}) =>
				fixedPorts.map(port => `${endpoint.server}.${port}`),
			);
			const proposal: Repair = {
				id: `${aspect.id}:${ports.toSorted().join('+')}`,
				title: `${uniq(fixes.map(({words}) => words)).join('. ')}, as on ${model}.`,
				...(!fixes.some(({needsNic}) => needsNic === true) && {suffices: 'cable'}),
				change,
			};
			return {setting: aspect.id, odd: fixes.map(({endpoint}) => endpoint), models, proposal};
		});
}
