/** Holds a postcondition against the network as some effects leave it. It knows nothing of how they were chosen. */
import {isEqual} from 'es-toolkit/predicate';
import {unorderedPairs} from '../../../core/lists.ts';
import {ofKind} from '../../../core/of-kind.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {devicesJoinedBy} from '../../../model/network/queries/cable-ends.ts';
import {cableOf, portOf} from '../../../model/network/queries/lookup.ts';
import {containerText} from '../../interface/containers.ts';
import {listPoweredOffDevices} from '../../interface/effect-lists.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {
	activeFlows,
	blockedPorts,
	effectiveCable,
	effectiveContainer,
	effectiveDaemon,
	effectiveDevice,
	effectiveMtuBytes,
	mutedTaps,
} from '../../interface/effective.ts';
import {pluggedNetwork} from '../../interface/plugged.ts';
import type {Postcondition, ServerPair} from '../../interface/postcondition.types.ts';
import {contactUnder} from './contact.ts';

type Broken = {readonly network: Network; readonly effects: readonly Effect[]};

/** Returns a clause that says what is true instead, or `null` if the postcondition holds. */
export const findUnmetByEffects = (wanted: Postcondition, broken: Broken): string | null =>
	CHECKS[wanted.kind](wanted as never, broken);

const unless = (holds: boolean, instead: string): string | null => (holds ? null : instead);

const CHECKS: {
	readonly [Kind in Postcondition['kind']]: (
		wanted: Postcondition<Kind>,
		broken: Broken,
	) => string | null;
} = {
	apart: findContact,
	'in-contact': findLostContact,
	device: ({device, state}, {effects}) =>
		unless(effectiveDevice(device, effects) === state, `${device} is not ${state}`),
	'one-supply': ({device}, {effects}) =>
		unless(
			ofKind(effects, 'supply').some(effect => effect.device === device),
			`${device} keeps both power feeds`,
		),
	daemon: ({state, ...target}, {effects}) =>
		unless(
			effectiveDaemon(target, effects) === state,
			`${target.daemon} on ${target.device} is not ${state}`,
		),
	container: ({container, state}, {effects}) =>
		unless(
			effectiveContainer(container, effects) === state,
			`${containerText(container)} is not ${state}`,
		),
	'dead-cable': findLiveCable,
	'impaired-cable': (wanted, broken) =>
		unless(
			wiresOf(wanted, broken).every(({designed, now}) => {
				const {oneWayDelayMs = designed.oneWayDelayMs} = wanted.settings;
				const settings = {...wanted.settings, oneWayDelayMs: oneWayDelayMs + wanted.extraDelayMs};
				return isEqual({...now, ...settings}, now);
			}),
			`${wanted.cable} does not have these settings`,
		),
	'congested-cable': (wanted, broken) =>
		unless(
			wiresOf(wanted, broken).every(
				({designed, now}) =>
					now.oneWayDelayMs > designed.oneWayDelayMs || now.lossRatio > designed.lossRatio,
			),
			`${wanted.cable} is no slower and loses no more than before`,
		),
	'moved-cable': ({cable}, {network, effects}) =>
		unless(
			!isEqual(cableOf(pluggedNetwork(network, effects), cable), cableOf(network, cable)),
			`${cable} is plugged in where it was`,
		),
	'no-multicast-on-cable': ({cable}, broken) =>
		unless(
			wiresOf({cable, direction: 'both'}, broken).every(({now}) => now.blocksMulticast),
			`${cable} still passes multicast`,
		),
	'no-multicast-in-tunnel': findMulticastInTunnel,
	mtu: ({mtuBytes, ...end}, {network, effects}) =>
		unless(
			effectiveMtuBytes(end.device, portOf(network, end), effects) === mtuBytes,
			`${end.device}.${end.port} has another MTU`,
		),
	'blocked-port': ({device, protocol, portNumber}, {effects}) =>
		unless(
			blockedPorts(device, effects).some(
				block => block.protocol === protocol && block.portNumber === portNumber,
			),
			`${protocol.toUpperCase()} port ${portNumber} of ${device} is open`,
		),
	traffic: ({devices}, {effects}) =>
		unless(
			activeFlows(effects).some(
				({from, to}) => devices.includes(from.device) || devices.includes(to.device),
			),
			'no traffic runs there',
		),
	// Only a history shows what the cluster makes of an order.
	'carried-out': () => null,
};

export const pairsAcross = ({sides}: Postcondition<'apart'>): readonly ServerPair[] =>
	unorderedPairs(sides).flatMap(([left, right]) =>
		left.flatMap(a => right.map(b => [a, b] as const)),
	);

function findContact(wanted: Postcondition<'apart'>, {network, effects}: Broken): string | null {
	const reached = contactUnder(network, effects);
	for (const [from, to] of pairsAcross(wanted)) {
		const [address] = reached([from, to], wanted.networks);
		if (address !== undefined) {
			return `${from} still reaches ${to} at ${address}`;
		}
	}
	return null;
}

function findLostContact(
	{pairs}: Postcondition<'in-contact'>,
	{network, effects}: Broken,
): string | null {
	const [before, now] = [contactUnder(network, []), contactUnder(network, effects)];
	const lost = pairs.find(
		pair => now(pair, 'corosync').length === 0 && before(pair, 'corosync').length > 0,
	);
	return lost === undefined ? null : `${lost[0]} loses ${lost[1]} too`;
}

function findLiveCable(wanted: Postcondition<'dead-cable'>, broken: Broken): string | null {
	const {cable, hasLink} = wanted;
	const {network, effects} = broken;
	const poweredOff = listPoweredOffDevices(effects);
	if (devicesJoinedBy(network, cable).some(device => poweredOff.includes(device))) {
		return null;
	}
	if (wiresOf(wanted, broken).some(({now}) => !now.cut)) {
		return `${cable} still passes packets`;
	}
	// An MLAG pair may take a silent cable's link down by itself, so only a link that stays up is a miss.
	const {carrier} = effectiveCable(network, cableOf(network, cable), effects);
	return unless(hasLink || !carrier, `${cable} keeps its link`);
}

function findMulticastInTunnel(
	{device, overlay: name}: Postcondition<'no-multicast-in-tunnel'>,
	{network, effects}: Broken,
): string | null {
	const overlay = network.overlays.find(({id}) => id === name);
	const port = overlay?.members.find(member => member.device === device)?.port;
	const isMuted = mutedTaps(network, effects).some(
		tap => tap.device === device && tap.port === port,
	);
	return unless(
		isMuted || overlay?.carriesMulticast === false,
		`${name} still carries multicast at ${device}`,
	);
}

/** The wanted directions of a cable, as the design has them and as they are now. */
function wiresOf(
	{cable: id, direction}: Pick<Postcondition<'dead-cable'>, 'cable' | 'direction'>,
	{network, effects}: Broken,
) {
	const cable = cableOf(network, id);
	const state = effectiveCable(network, cable, effects);
	return (direction === 'both' ? (['aToB', 'bToA'] as const) : [direction]).map(way => ({
		designed: cable.impairment[way],
		now: state[way],
	}));
}
