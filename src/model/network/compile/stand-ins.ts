/**
 * Chooses the software that stands in for a hardware switch in the live lab. A Linux bridge speaks STP and asks for
 * listeners; Open vSwitch speaks RSTP and LACP, forgets listeners that nobody asks, and needs no module of the kernel for
 * VLANs; its flows make several switches act as one.
 */
import type {BondPort} from '../layer2.types.ts';
import {reportMistake, type Compilation} from './compilation.ts';
import type {DraftDevices, DraftSwitch} from './draft.types.ts';

export function chooseStandIns(compilation: Compilation, devices: DraftDevices): void {
	const {spec} = compilation;
	const aggregated = new Set(
		[...devices.values()].flatMap(({ports}) =>
			ports.flatMap(({over}) =>
				over?.kind === 'bond' && over.lacpRate !== null ? cablesOf(ports, over) : [],
			),
		),
	);
	for (const device of devices.values()) {
		if (device.kind === 'switch') {
			if (!device.managed && device.ports.some(({vlans}) => vlans !== null)) {
				reportMistake(compilation, ['switches', device.id, 'kind'], {
					code: 'unmanaged-switch',
					message: 'An unmanaged switch knows no VLANs, yet cables at it have `vlans`.',
					remedy: 'Remove them from its cables, or buy a managed switch.',
				});
			}
			const written = spec.switches?.[device.id]?.kind;
			const isNamed = written === 'linux-bridge' || written === 'openvswitch';
			const hasLacp = device.ports.some(({cable}) => cable !== null && aggregated.has(cable));
			device.implementation = isNamed ? written : standIn(device, hasLacp);
			if (written === 'openvswitch' && device.spanningTree === 'none') {
				device.dropsBpdus = true;
			}
		}
	}
}

function cablesOf(ports: DraftSwitch['ports'], {ports: names}: BondPort): readonly string[] {
	return ports.flatMap(({name, cable}) => (names.includes(name) && cable !== null ? [cable] : []));
}

function standIn(device: DraftSwitch, hasLacp: boolean): DraftSwitch['implementation'] {
	const {spanningTree, igmpSnooping, igmpQuerier, ports} = device;
	if (igmpQuerier) {
		return 'linux-bridge';
	}
	const hasVlans = ports.some(({vlans}) => vlans !== null);
	return igmpSnooping || spanningTree === 'rstp' || hasLacp || hasVlans || device.union !== null
		? 'openvswitch'
		: 'linux-bridge';
}
