/**
 * Adds the uplink or cable that a needed route lacks. A witness or a router has no counterpart to be compared with, so its addresses decide
 * where the line goes.
 */
import {uniqBy} from 'es-toolkit/array';
import {asName, joined, oneOrMany} from '../../../core/text.ts';
import type {CableSpec, DesignSpec} from '../../../model/design/design.types.ts';
import {writeLine} from '../../../model/edit/cables.ts';
import {writtenPlugsBeneath} from '../../../model/edit/plugs.ts';
import {routeBetween} from '../../../model/edit/routes.ts';
import {copyOf, deviceOfEnd, nicOf} from '../../../model/edit/spec.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {lookupOf, memberIds, portKey, portOf} from '../../../model/network/queries/lookup.ts';
import {isNic} from '../../../model/network/queries/nics.ts';
import {portsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import {isInSubnet, subnetOf} from '../../../model/network/subnet.ts';
import {listBrokenRoutes, listDeadLegs, portsOfLeg} from '../../checks/_broken-routes.ts';
import {siteOf} from '../cabling/_cabling.ts';
import type {DesignAsWritten, Repair} from '../_change.ts';
import {findCorrectionsAmong, correctionAsRepair} from './_corrections.ts';
import {REPAIRS} from '../_repair-names.ts';

/** How many far ends are proposed for one interface. Each costs a forecast. */
const CHOICES_MAX = 2;

export function proposeForgottenLines(design: DesignAsWritten): readonly Repair[] {
	const {spec, network} = design;
	const nodes = memberIds(network);
	const legs = listBrokenRoutes(network).flatMap(question => listDeadLegs(network, question));
	const qdevice = lookupOf(network).serverPorts.get(network.cluster?.qdevice?.address ?? '');
	const halfBonded = qdevice && unpluggedNics(network, qdevice).length > 0 ? [qdevice] : [];
	return uniqBy([...legs.flatMap(portsOfLeg), ...halfBonded], portKey).flatMap(end => {
		const isNode = nodes.includes(end.device);
		const nics = unpluggedNics(network, end);
		if (nics.length === 0) {
			return isNode ? [] : proposeLikeNeighbours(design, end);
		}
		const present = writtenPlugsBeneath(spec, end).map(({far}) => far);
		// A node only gets uplinks here. Its missing cables are found by comparing it with the other nodes.
		const candidates = farEnds(design, end).filter(
			({far}) => !present.includes(far) && (!isNode || isProvider(spec, far)),
		);
		return candidates
			.slice(0, CHOICES_MAX)
			.map((_, first) => proposeConnection(spec, nics, candidates.slice(first)));
	});
}

/** Corrects a port that is plugged in, but in another VLAN or switch than the rest of its subnet. */
const proposeLikeNeighbours = (design: DesignAsWritten, end: PortRef): readonly Repair[] =>
	findCorrectionsAmong(design, [...neighboursOf(design.network, end), end])
		.filter(
			({setting, odd}) =>
				['vlan', 'switch'].includes(setting) && odd.every(({server}) => server === end.device),
		)
		.map(correction => correctionAsRepair(REPAIRS.correctSlip, correction));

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

const unpluggedNics = (network: Network, end: PortRef): readonly string[] =>
	(portOf(network, end).overlay === null ? portsBeneath(network, end) : [])
		.filter(port => isNic(port) && port.cable === null)
		.map(({name}) => `${end.device}.${name}`);

type FarEnd = {readonly far: string; readonly like?: Partial<CableSpec>};

/**
 * Lists where an interface could be plugged in: where the rest of its subnet is, its own site first. Failing that, it is an unplugged NIC of
 * its only neighbour, or a provider's network if it has a gateway.
 */
function farEnds({spec, network}: DesignAsWritten, end: PortRef): readonly FarEnd[] {
	const neighbours = neighboursOf(network, end);
	const isElsewhere = ({far}: FarEnd): number =>
		Number(siteOf(spec, far) !== siteOf(spec, end.device));
	const shared = neighbours
		.flatMap(neighbour => writtenPlugsBeneath(spec, neighbour))
		.filter(({far}) => !Object.hasOwn(spec.servers, deviceOfEnd(far)))
		.map(({far, cable}) => ({far, like: cable}));
	if (shared.length > 0) {
		return uniqBy(shared, ({far}) => far).toSorted((a, b) => isElsewhere(a) - isElsewhere(b));
	}
	const direct =
		neighbours.length === 1
			? neighbours.flatMap(neighbour => unpluggedNics(network, neighbour))
			: [];
	const routers =
		portOf(network, end).gateway === null
			? []
			: network.devices.filter(({kind}) => kind === 'router');
	return [...direct, ...routers.map(({id}) => id)].map(far => ({far}));
}

/** Proposes to connect these NICs to the candidates in order, so that each NIC of a bond gets a different far end. */
function proposeConnection(
	spec: DesignSpec,
	nics: readonly string[],
	candidates: readonly FarEnd[],
): Repair {
	const lines = candidates.slice(0, nics.length).map(({far, like}, index) => {
		const ends = [nics[index] ?? '', far] as const;
		const settings = isProvider(spec, far)
			? {}
			: {
					...routeBetween(spec, [deviceOfEnd(ends[0]), deviceOfEnd(far)]),
					mtu: like?.mtu,
					vlans: like?.vlans,
				};
		return {ends, settings};
	});
	const change = (draft: DesignSpec): void => lines.forEach(line => writeLine(draft, copyOf(line)));
	const kind = lines.some(({ends}) => isProvider(spec, ends[1])) ? 'uplink' : 'cable';
	return {
		id: `${REPAIRS.correctSlip}:line:${lines.flatMap(({ends}) => ends).join('+')}`,
		title: `Connect ${joined(lines.map(({ends}) => ends.map(endText).join(' to ')))}: its ${oneOrMany(lines, `${kind} is`, `${kind}s are`)} missing.`,
		change,
	};
}

const endText = (end: string): string =>
	deviceOfEnd(end) === end ? asName(end) : `${asName(nicOf(end))} of ${asName(deviceOfEnd(end))}`;
