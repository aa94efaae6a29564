/** Finds where the MTUs in force make a cable drop packets that two servers of a subnet may send each other. */
import type {CableId} from '../../core/ids.ts';
import type {Effect} from '../interface/effect.types.ts';
import {effectiveCable, effectiveMtuBytes} from '../interface/effective.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {cablesBeneath} from '../../model/network/queries/cables-beneath.ts';
import {cableOf, portKey, portOf, serversOf} from '../../model/network/queries/lookup.ts';
import {portsBeneath} from '../../model/network/queries/ports-beneath.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import {subnetOf} from '../../model/network/subnet.ts';
import {groupBy} from '../../core/group-by.ts';
import {sendingBytes} from './network-under.ts';

type End = PortRef & {readonly address: string; readonly subnet: string; readonly mtuBytes: number};

/**
 * Finds a cable or a lowered interface whose MTU is too small for a pair of servers. A new TCP connection uses the smaller
 * MTU of the two ends, and any NIC of a bond may carry the packets.
 */
export function mtuGap(
	network: Network,
	effects: readonly Effect[] = [],
	isAsked: (address: string) => boolean = () => true,
) {
	const asked = endsOf(network, effects).filter(({address}) => isAsked(address));
	for (const ends of groupBy(asked, ({subnet}) => subnet).values()) {
		for (const from of ends) {
			for (const to of ends.filter(({device}) => device !== from.device)) {
				const sentBytes = Math.min(from.mtuBytes, to.mtuBytes);
				const narrow = cablesBetween(network, from, to)
					.map(cable => ({part: `the cable ${cable}`, bytes: passedBytes(network, cable, effects)}))
					.concat(loweredBeneath(network, to, effects))
					.find(({bytes}) => bytes < sentBytes);
				if (narrow !== undefined) {
					return {from, to, sentBytes, ...narrow};
				}
			}
		}
	}
	return null;
}

/**
 * Finds an interface that was lowered under open connections. Their other end keeps sending packets of the agreed size, unless it was
 * lowered too, and the interface drops those without an ICMP message.
 */
export function openConnectionGap(
	network: Network,
	{lowering, inForce}: Readonly<Record<'lowering' | 'inForce', readonly Effect[]>>,
	isAsked: (address: string) => boolean,
) {
	const ends = endsOf(network, inForce).filter(({address}) => isAsked(address));
	const gaps = ends.flatMap(to =>
		loweredBeneath(network, to, lowering).flatMap(narrow =>
			ends
				.filter(({device}) => device !== to.device)
				.map(from => ({...narrow, sentBytes: agreedBytes(network, from, to)})),
		),
	);
	return gaps.find(({bytes, sentBytes}) => bytes < sentBytes) ?? null;
}

const agreedBytes = (network: Network, from: End, to: End): number =>
	from.subnet === to.subnet ? Math.min(from.mtuBytes, portOf(network, to).mtuBytes) : 0;

/** The interfaces that faults have lowered, among this one and those beneath it. */
export function loweredBeneath(network: Network, end: PortRef, effects: readonly Effect[]) {
	const isHit = effects.some(effect => effect.kind === 'mtu' && effect.device === end.device);
	return (isHit ? portsBeneath(network, end) : []).flatMap(port => {
		const bytes = effectiveMtuBytes(end.device, port, effects);
		const part = `the interface ${portKey({...end, port: port.name})}`;
		return bytes < port.mtuBytes ? {part, bytes} : [];
	});
}

export const gapWords = (gap: {part: string; bytes: number; sentBytes: number}): string =>
	`${gap.part} passes only ${gap.bytes} of ${gap.sentBytes} bytes`;

/** Whether any cable carries packets between two servers of one subnet. */
export function hasMtuPair(network: Network): boolean {
	return [...groupBy(endsOf(network, []), ({subnet}) => subnet).values()].some(ends =>
		ends.some(from =>
			ends.some(to => to.device !== from.device && cablesBetween(network, from, to).length > 0),
		),
	);
}

function endsOf(network: Network, effects: readonly Effect[]): readonly End[] {
	return serversOf(network).flatMap(({id: device, ports}) =>
		ports
			.filter(({overlay}) => overlay === null)
			.flatMap(port =>
				port.addresses.map(address => ({
					device,
					port: port.name,
					address: address.address,
					subnet: subnetOf(address),
					mtuBytes: sendingBytes(network, {device, port: port.name}, effects),
				})),
			),
	);
}

function cablesBetween(network: Network, from: End, to: End): readonly CableId[] {
	const path = pathTo(network, {from: from.device, address: to.address});
	return path === null
		? []
		: [
				...path.steps.flatMap(step => (step.kind === 'cable' ? step.cable : [])),
				...cablesBeneath(network, from.device, from.port),
			];
}

function passedBytes(network: Network, cable: CableId, effects: readonly Effect[]): number {
	const {aToB, bToA} = effectiveCable(network, cableOf(network, cable), effects);
	return Math.min(aToB.mtuBytes, bToA.mtuBytes);
}
