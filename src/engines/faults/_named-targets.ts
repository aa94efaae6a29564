/** Lists the parts of a network that a fault can target by name. */
import {intersection, uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import type {CableId, DeviceId} from '../../core/ids.ts';
import {nameInId} from '../../model/network/failure-ids.ts';
import type {Cable, FailureDomain, Network, Overlay} from '../../model/network/network.types.ts';
import {cablesLostWith} from '../../model/network/queries/lines-on-nic.ts';
import {switchesOf} from '../../model/network/queries/lookup.ts';
import type {Target, TargetKind} from './_target.types.ts';
import {controllersOf} from '../../model/network/queries/disk-paths.ts';
import {ofKind} from '../../core/of-kind.ts';
import {cablesOfDevices} from '../../model/network/queries/cable-ends.ts';

/** The words before the colon in a selector. An uplink is a cable that ends at a provider, a gateway a server that forwards. */
export const NAMED_TARGET_KINDS = [
	'node',
	'gateway',
	'controller',
	'switch',
	'provider',
	'cable',
	'uplink',
	'site',
	'overlay',
	'shared-risk',
	'container',
] as const;

export type NamedTargetKind = (typeof NAMED_TARGET_KINDS)[number];

/** All targets of one kind, in the design's order. */
export function targetsOfKind(
	network: Network,
	kind: Exclude<NamedTargetKind, 'container'>,
): readonly Target[] {
	switch (kind) {
		case 'node':
		case 'gateway':
			return network.devices
				.filter(device => device.kind === 'server' && (kind === 'node' || device.forwards))
				.map(({id}) => nodeTarget(network, id));
		case 'controller':
			return controllerTargets(network);
		case 'switch':
			return switchesOf(network).map(({id}) => targetOf(network, [kind, id], [id]));
		case 'provider':
			return providerTargets(network);
		case 'cable':
		case 'uplink':
			return network.cables
				.filter(cable => kind === 'cable' || cable.kind === kind)
				.map(cable => cableTarget(network, kind, cable));
		case 'site':
			return siteTargets(network);
		case 'overlay':
			return network.overlays.map(overlay => overlayTarget(network, overlay));
		case 'shared-risk':
			return ofKind(network.failureDomains, kind).map(domain => sharedRiskTarget(network, domain));
	}
}

function targetOf(
	network: Network,
	[kind, name]: readonly [TargetKind, string],
	devices: readonly DeviceId[],
): Target {
	return {
		kind,
		selector: `${kind}:${name}`,
		name,
		devices,
		cables: cablesOfDevices(network, devices),
	};
}

/** Returns a node as a target. */
export const nodeTarget = (network: Network, id: DeviceId): Target =>
	targetOf(network, ['node', id], [id]);

/** Returns one target for several nodes, with a name such as `minority`, or an empty list if there are none. */
export const groupTargets = (
	network: Network,
	name: string,
	nodes: readonly DeviceId[],
): readonly Target[] =>
	nodes.length === 0 ? [] : [{...targetOf(network, ['group', name], nodes), selector: name}];

/** Returns one target for several cables, or an empty list if there are none. */
export function cablesTarget(
	{cables}: Network,
	name: string,
	wanted: readonly CableId[],
): readonly Target[] {
	const found = intersection(
		cables.map(({id}) => id),
		wanted,
	);
	return found.length === 0
		? []
		: [{kind: 'cable', selector: name, name, devices: [], cables: found}];
}

function cableTarget(network: Network, kind: 'cable' | 'uplink', cable: Cable): Target {
	return {
		kind: 'cable',
		selector: `${kind}:${cable.id}`,
		name: cable.id,
		devices: [],
		cables: cablesLostWith(network, cable),
	};
}

/** Returns the controllers of arrays that have several. Losing an only controller is a failure of the array itself. */
function controllerTargets(network: Network): readonly Target[] {
	const controllers = network.workload.sharedDisks
		.map(controllersOf)
		.filter(({length}) => length > 1)
		.flat();
	return uniq(controllers).map(id => nodeTarget(network, id));
}

/** A hoster's private network is a provider too, although it is built as a switch. */
function providerTargets(network: Network): readonly Target[] {
	const hosted = network.failureDomains.flatMap(domain =>
		domain.kind === 'provider' ? domain.devices : [],
	);
	// The internet is a router too, but no failure domain.
	const owned = network.devices.filter(({kind, id}) => kind === 'router' || hosted.includes(id));
	const byProvider = groupBy(owned, device =>
		device.kind === 'router' ? device.provider : device.id,
	);
	return [...byProvider].map(([provider, devices]) =>
		targetOf(
			network,
			['provider', provider],
			devices.map(({id}) => id),
		),
	);
}

/** Returns the sites that have devices. */
const siteTargets = (network: Network): readonly Target[] =>
	network.sites
		.map(({id: name}) =>
			targetOf(
				network,
				['site', name],
				network.devices.flatMap(({id, site}) => (site === name ? id : [])),
			),
		)
		.filter(({devices}) => devices.length > 0);

function sharedRiskTarget(network: Network, domain: FailureDomain): Target {
	const target = targetOf(network, ['shared-risk', nameInId(domain)], domain.devices);
	return {...target, selector: domain.id, cables: uniq([...domain.cables, ...target.cables])};
}

function overlayTarget(network: Network, overlay: Overlay): Target {
	const servers = overlay.members.filter(member => member.role === 'server');
	const devices = (servers.length > 0 ? servers : overlay.members).map(member => member.device);
	return targetOf(network, ['overlay', overlay.id], devices);
}
