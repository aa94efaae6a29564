/** Puts back the uplink or cable that a needed route lacks. A witness or a router has no twin to be compared with, so the addresses say where it goes. */
import {firstOfEach} from '../../core/group-by.ts';
import {asName} from '../../core/text.ts';
import type {CableSpec, DesignSpec} from '../../model/design/design.types.ts';
import {writeLine} from '../../model/edit/cables.ts';
import {plugsBeneath} from '../../model/edit/plugs.ts';
import {routeBetween} from '../../model/edit/routes.ts';
import {copyOf, deviceOf, nicOf} from '../../model/edit/spec.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {lookupOf, memberIds, portKey, portOf} from '../../model/network/queries/lookup.ts';
import {isNic} from '../../model/network/queries/nics.ts';
import {portsBeneath} from '../../model/network/queries/ports-beneath.ts';
import {isInSubnet, subnetOf} from '../../model/network/subnet.ts';
import {brokenRoutes, deadLegs, portsOfLeg} from '../checks/_broken-routes.ts';
import {hasNoCable} from '../checks/_lost-frames.ts';
import {partsAdded, siteOf} from './_cabling.ts';
import type {DesignAsWritten, Proposal} from './_change.ts';
import {correctionsAmong, idWith} from './_corrections.ts';
import {repair} from './_repair.ts';

/** Each far end costs a forecast. */
const CHOICES_MAX = 2;

export function forgottenLines(design: DesignAsWritten): readonly Proposal[] {
	const {network} = design;
	const nodes = memberIds(network);
	const legs = brokenRoutes(network).flatMap(question => deadLegs(network, question));
	return firstOfEach(legs.flatMap(portsOfLeg), portKey).flatMap(end => {
		const isNode = nodes.includes(end.device);
		if (!hasNoCable(network, end)) {
			return isNode ? [] : likeNeighbours(design, end);
		}
		// A node's cables are compared with those of the other nodes.
		return farEnds(design, end)
			.filter(({far}) => !isNode || isProvider(design.spec, far))
			.slice(0, CHOICES_MAX)
			.flatMap(far => connection(design, end, far));
	});
}

/** Corrects a port that is plugged in, but in another VLAN or switch than the rest of its subnet. */
const likeNeighbours = (design: DesignAsWritten, end: PortRef): readonly Proposal[] =>
	correctionsAmong(design, [...neighboursOf(design.network, end), end])
		.filter(
			({aspect, odd}) =>
				['vlan', 'switch'].includes(aspect) && odd.every(({server}) => server === end.device),
		)
		.map(correction => idWith('correct-slip', correction));

const isProvider = ({providers = {}}: DesignSpec, name: string): boolean =>
	Object.hasOwn(providers, name);

function neighboursOf(network: Network, end: PortRef): readonly PortRef[] {
	const subnets = portOf(network, end).addresses.map(subnetOf);
	return [...lookupOf(network).serverPorts]
		.filter(
			([address, {device}]) =>
				device !== end.device && subnets.some(subnet => isInSubnet(address, subnet)),
		)
		.map(([, port]) => port);
}

const nicAt = (network: Network, end: PortRef): readonly string[] =>
	portsBeneath(network, end)
		.filter(isNic)
		.slice(0, 1)
		.map(({name}) => `${end.device}.${name}`);

type FarEnd = {readonly far: string; readonly like?: Partial<CableSpec>};

/** Where the rest of its subnet is plugged in, its own site first. Without that, its only neighbour, or the provider of its gateway. */
function farEnds({spec, network}: DesignAsWritten, end: PortRef): readonly FarEnd[] {
	const neighbours = neighboursOf(network, end);
	const isElsewhere = ({far}: FarEnd): number =>
		Number(siteOf(spec, far) !== siteOf(spec, end.device));
	const shared = neighbours
		.flatMap(neighbour => plugsBeneath(spec, neighbour))
		.filter(({far}) => !Object.hasOwn(spec.servers, deviceOf(far)))
		.map(({far, cable}) => ({far, like: cable}));
	if (shared.length > 0) {
		return firstOfEach(shared, ({far}) => far).toSorted((a, b) => isElsewhere(a) - isElsewhere(b));
	}
	const direct =
		neighbours.length === 1
			? neighbours.filter(one => hasNoCable(network, one)).flatMap(one => nicAt(network, one))
			: [];
	const routers =
		portOf(network, end).gateway === null
			? []
			: network.devices.filter(({kind}) => kind === 'router');
	return [...direct, ...routers.map(({id}) => id)].map(far => ({far}));
}

function connection(
	{spec, network}: DesignAsWritten,
	end: PortRef,
	{far, like}: FarEnd,
): readonly Proposal[] {
	return nicAt(network, end).map(nic => {
		const isUplink = isProvider(spec, far);
		const settings = isUplink
			? {}
			: {...routeBetween(spec, [end.device, deviceOf(far)]), mtu: like?.mtu, vlans: like?.vlans};
		const change = (draft: DesignSpec): void =>
			void writeLine(draft, {ends: [nic, far], settings: copyOf(settings)});
		return repair({
			id: `correct-slip:line:${nic}+${far}`,
			title: `Connect ${endText(nic)} to ${endText(far)}: its ${isUplink ? 'uplink' : 'cable'} is missing.`,
			purchase: partsAdded(spec, change),
			change,
		});
	});
}

const endText = (end: string): string =>
	deviceOf(end) === end ? asName(end) : `${asName(nicOf(end))} of ${asName(deviceOf(end))}`;
