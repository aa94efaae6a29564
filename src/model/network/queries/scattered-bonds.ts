/** Finds the bonds that use several NICs at once, and whether the switches at their other end act as one. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {BondPort} from '../layer2.types.ts';
import type {Device, Network} from '../network.types.ts';
import {cableOf, deviceOf, plugAt} from './lookup.ts';
import {isAggregated, logicalSwitch, switchGroups} from './mlag.ts';

export const scatteredBonds = (network: Network) =>
	network.devices.flatMap(device => [
		...aggregatesOf(network, device)
			.filter(isScattered)
			.map(({id, far}) => ({id, switches: far.map(end => end.id)})),
		...spreadBondsOf(network, device),
	]);

/** Lists the balance-tlb and balance-alb bonds that span several switches. They need no LAG, but send through all their NICs. */
export function spreadBondsOf(network: Network, {id, ports}: Device) {
	return ports.flatMap(({name, over}) => {
		if (over?.kind !== 'bond' || !['balance-tlb', 'balance-alb'].includes(over.mode)) {
			return [];
		}
		const switches = new Set(farEndsOf(network, id, over));
		return switches.size > 1 ? [{id: `${id}.${name}`, switches: [...switches]}] : [];
	});
}

export type Aggregate = {
	readonly id: string;
	readonly over: BondPort;
	/** The devices that its cables lead to, each once. */
	readonly far: readonly Device[];
};

export function aggregatesOf(network: Network, {id, ports}: Device): readonly Aggregate[] {
	return ports.flatMap(({name, over}) => {
		if (over?.kind !== 'bond' || !isAggregated(over)) {
			return [];
		}
		const devices = uniq([
			...farEndsOf(network, id, over),
			...listFarEndsOfLag(network, id, over),
		]).map(device => deviceOf(network, device));
		return [{id: `${id}.${name}`, over, far: devices}];
	});
}

/** Returns the devices that the same LAG leads to from all switches of an MLAG pair or a stack. */
function listFarEndsOfLag(
	network: Network,
	device: DeviceId,
	{lag}: BondPort,
): readonly DeviceId[] {
	const group = switchGroups(network).find(({members}) => members.includes(device));
	return (group?.aggregates.find(({name}) => name === lag)?.cables ?? [])
		.map(cable => cableOf(network, cable))
		.map(({a, b}) => (group?.members.includes(a.device) === true ? b.device : a.device));
}

export const isManaged = (device: Device): boolean => device.kind !== 'switch' || device.managed;

export const isScattered = ({far}: Aggregate): boolean =>
	new Set(far.map(logicalSwitch)).size > 1 || !far.every(isManaged);

const farEndsOf = (network: Network, device: DeviceId, {ports}: BondPort): readonly DeviceId[] =>
	ports.flatMap(port => plugAt(network, {device, port})?.to.device ?? []);
