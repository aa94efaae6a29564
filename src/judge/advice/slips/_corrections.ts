/**
 * Compares how servers are attached to one network, and makes the odd ones like the others. Interfaces are matched by their
 * network and not by their names, so a NIC may be called differently on each server.
 */
import {firstOfEach, groupBy} from '../../../core/group-by.ts';
import {memoize} from '../../../core/memoize.ts';
import {asName} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {linesAt} from '../../../model/edit/spec.ts';
import type {PortRef} from '../../../model/network/network.types.ts';
import {guestPortsOf} from '../../../model/network/queries/guest-network.ts';
import {memberIds, portKey} from '../../../model/network/queries/lookup.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {ASPECTS} from './_aspects.ts';
import {siteOf, switchIslands} from '../cabling/_cabling.ts';
import type {DesignAsWritten, Repair} from '../_change.ts';
import {repair, unique} from '../_repair.ts';
import {type Aspect, type Endpoint, endpointAt, switchPlugs} from './_endpoint.ts';

type Correction = {
	readonly setting: Aspect['id'];
	/** The servers that are changed, and those that they are made like. */
	readonly odd: readonly Endpoint[];
	readonly models: readonly Endpoint[];
	/** Its id has the aspect and the ports, and lacks that of the change. */
	readonly proposal: Repair;
};

/** The corrections among the nodes, on each of their networks. */
export const nodeCorrections = memoize((design: DesignAsWritten): readonly Correction[] =>
	distinct(networksOfNodes(design).flatMap(ends => correctionsAmong(design, ends))),
);

const distinct = (corrections: readonly Correction[]): readonly Correction[] =>
	firstOfEach(corrections, ({proposal}) => proposal.id);

export const idWith = (change: string, correction: Correction): Repair => ({
	...correction.proposal,
	id: `${change}:${correction.proposal.id}`,
	formerIds: formerIdsFor(correction),
});

function formerIdsFor({setting, odd}: Correction): readonly string[] {
	const moved = `move-cables:${unique(odd.map(({server}) => server)).join('+')}`;
	const byAspect: Readonly<Record<string, readonly string[]>> = {
		address: ['rejoin-network'],
		vlan: ['rejoin-network'],
		switch: ['rejoin-network', moved],
		swap: ['rejoin-network', moved],
	};
	return byAspect[setting] ?? [];
}

/** A node with a switch to itself that leads on to the others', such as a blade in its chassis, is there on purpose. */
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

/** The interfaces of one name, and those of one use, whatever their names. */
function networksOfNodes({spec, network}: DesignAsWritten): readonly (readonly PortRef[])[] {
	const nodes = memberIds(network);
	const tops = nodes.flatMap(device =>
		Object.entries(spec.servers[device]?.interfaces ?? {})
			.filter(([, {kind = '', address}]) => address !== undefined || USED_BARE.includes(kind))
			.map(([port]) => ({device, port})),
	);
	const uses = [
		...(network.cluster?.rings.map(({addresses}) => addresses) ?? []),
		...sharedStores(network).flatMap(({networks}) => networks),
		nodes.flatMap(node => guestPortsOf(network, node).ports),
	]
		.map(ends => ends.filter(({device}) => nodes.includes(device)))
		.filter(ends => unique(ends.map(({device}) => device)).length === ends.length);
	const all = [...groupBy(tops, ({port}) => port).values(), ...uses];
	return [...new Map(all.map(ends => [ends.map(portKey).join(), ends])).values()];
}

/** The kinds of interface that are in use without an address. */
const USED_BARE = ['bridge', 'vlan', 'hba'];

/** Compares the servers of each site, and for what does not depend on the place also all of them. */
export function correctionsAmong(
	design: DesignAsWritten,
	ends: readonly PortRef[],
): readonly Correction[] {
	const endpoints = ends.flatMap(end => endpointAt(design, end) ?? []);
	const sites = [...groupBy(endpoints, ({server}) => siteOf(design.spec, server)).values()];
	const all = ASPECTS.flatMap(aspect =>
		(aspect.isLocal === true || sites.length === 1 ? sites : [endpoints, ...sites]).flatMap(peers =>
			correctionsOf(design, aspect, peers),
		),
	);
	return distinct(all);
}

/** Both of the two most common ways are tried: a pair has no majority, and a majority may be wrong. */
function correctionsOf(
	design: DesignAsWritten,
	aspect: Aspect,
	endpoints: readonly Endpoint[],
): readonly Correction[] {
	const ways = groupBy(endpoints, endpoint => aspect.valueOf(endpoint));
	const compared = endpoints.filter(endpoint => ways.get(undefined)?.includes(endpoint) !== true);
	const sound = [...ways].flatMap(([value = '', alike]) => (value === '' ? [] : [alike]));
	return sound
		.toSorted((a, b) => b.length - a.length)
		.slice(0, 2)
		.flatMap(models => {
			const all = compared
				.filter(endpoint => !models.includes(endpoint))
				.flatMap(endpoint => {
					const fix = aspect.fix(endpoint, models[0]);
					return fix === undefined ? [] : {endpoint, ...fix};
				});
			// Servers may be spread over two switches or VLANs on purpose, but none is left off its network on purpose.
			const broken = all.filter(({endpoint}) => aspect.valueOf(endpoint) === '');
			const fixes = broken.length > 0 ? broken : all;
			if (fixes.length === 0) {
				return [];
			}
			const change = (draft: DesignSpec): void => fixes.forEach(fix => fix.change(draft));
			const areAll = models.length > 1 && models.length + 1 === memberIds(design.network).length;
			const model = areAll && fixes.length === 1 ? 'the other nodes' : asName(models[0].server);
			const ports = fixes.flatMap(({endpoint, ports: own}) =>
				own.map(port => `${endpoint.server}.${port}`),
			);
			const proposal = repair({
				id: `${aspect.id}:${ports.toSorted().join('+')}`,
				title: `${unique(fixes.map(({words}) => words)).join('. ')}, as on ${model}.`,
				suffices: 'cable',
				change,
			});
			return {setting: aspect.id, odd: fixes.map(({endpoint}) => endpoint), models, proposal};
		});
}
