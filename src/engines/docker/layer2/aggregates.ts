/**
 * The switch's side of bonds. A design names a bond where it is made, on the server; the switch's ports that its cables
 * lead to belong together if the bond's mode asks that of a switch.
 */
import type {BondMode, BondPort} from '../../../model/network/layer2.types.ts';
import type {Cable, Network, Port, Switch} from '../../../model/network/network.types.ts';
import {isAggregated} from '../../../model/network/queries/mlag.ts';

type Aggregate = {
	/** The name of the bond's interface in the switch, such as `lag1`. */
	readonly name: string;
	readonly ports: readonly Port[];
	readonly mode: BondMode;
	readonly lacpRate: BondPort['lacpRate'];
};

/** A port of the switch's bridge: one cable, or an aggregate with the settings of its first port. */
export type SwitchPort = Pick<Port, 'name' | 'mac' | 'mtuBytes' | 'vlans'> & {
	readonly nics: readonly Port[];
	readonly bond: Pick<BondPort, 'ports' | 'mode' | 'lacpRate'> | null;
};

export function labSwitchPorts(network: Network, device: Switch): readonly SwitchPort[] {
	const aggregates = aggregatesOf(network, device);
	const single = device.ports.filter(
		port => port.cable !== null && !aggregates.some(({ports}) => ports.includes(port)),
	);
	return [
		...single.map(port => ({...port, nics: [port], bond: null})),
		...aggregates.flatMap(({name, ports, mode, lacpRate}) => {
			const bond = {mode, lacpRate, ports: ports.map(port => port.name)};
			return ports.slice(0, 1).map(first => ({...first, name, nics: ports, bond}));
		}),
	];
}

function aggregatesOf(network: Network, aSwitch: Switch): readonly Aggregate[] {
	const bonded = new Set(
		aSwitch.ports.flatMap(({over}) => (over?.kind === 'bond' ? over.ports : [])),
	);
	const bonds = network.devices.flatMap(({id, ports}) =>
		ports.flatMap(({over}) => {
			if (over?.kind !== 'bond' || !isAggregated(over)) {
				return [];
			}
			const cables = network.cables.filter(({a, b}) =>
				[a, b].some(({device, port}) => device === id && over.ports.includes(port)),
			);
			const ports = portsAt(aSwitch, cables);
			// Between two switches, both ends declare a bond. The other switch's is left out, so that the ports are not bonded twice.
			return id !== aSwitch.id && ports.some(({name}) => bonded.has(name)) ? [] : [{over, ports}];
		}),
	);
	return bonds
		.filter(({ports}) => ports.length > 0)
		.map(({over: {mode, lacpRate, switchLacpRate}, ports}, index) => ({
			name: `lag${index + 1}`,
			ports,
			mode: lacpRate === null || mode === 'balance-tcp' ? mode : '802.3ad',
			lacpRate: switchLacpRate ?? lacpRate,
		}));
}

function portsAt({id, ports}: Switch, cables: readonly Cable[]): readonly Port[] {
	const names = cables.flatMap(({a, b}) =>
		[a, b].filter(({device}) => device === id).map(({port}) => port),
	);
	return ports.filter(({name}) => names.includes(name));
}
