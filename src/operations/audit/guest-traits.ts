/** What is compared of guests. */
import type {Network} from '../../model/network/network.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {findNamed} from '../import/named.ts';
import {describePortLayers, portsOf, sizeOf, sortedList} from './machines.ts';
import type {Add, AuditedPart} from './traits.types.ts';

export function addGuests({workload}: Network, add: Add): void {
	for (const {name, kind} of workload.services) add(`guest ${name}`, kind, 'minor');
}

export function addBridges(network: Network, add: Add): void {
	for (const {name, users} of network.workload.services) {
		for (const {device, port} of users?.ports ?? []) {
			const ports = portsOf(network, device) ?? [];
			const bridge = findNamed(ports, port);
			if (bridge?.over?.kind !== 'bridge') continue;
			add(`bridge of guest ${name}`, port);
			add(`what carries ${port} on ${device}`, describePortLayers(bridge, ports));
		}
	}
}

export function addHaState({workload}: Network, add: Add): void {
	for (const {name, highlyAvailable} of workload.services)
		add(`HA of guest ${name}`, highlyAvailable);
}

export function addSizes({workload}: Network, add: Add): void {
	for (const {
		name,
		server,
		machine,
		memoryBytes,
		diskBytes,
		cpuCores,
		highlyAvailable,
	} of workload.services) {
		if (memoryBytes > 0)
			add(
				`memory of guest ${name}`,
				sizeOf(memoryBytes, 'more'),
				highlyAvailable ? 'serious' : 'minor',
			);
		if (diskBytes + memoryBytes > 0)
			add(`disks of guest ${name}`, sizeOf(diskBytes, 'more'), 'minor');
		if (cpuCores > 0) add(`cores of guest ${name}`, cpuCores, 'minor');
		add(`node of guest ${name}`, server, machine === null ? 'minor' : 'serious');
	}
}

/** A value of each guest that HA manages. */
export const addOfManaged =
	(what: string, valueOf: (guest: Guest) => string): AuditedPart['addTraits'] =>
	({workload}, add) => {
		for (const guest of workload.services.filter(({highlyAvailable}) => highlyAvailable)) {
			add(`${what} of guest ${guest.name}`, valueOf(guest));
		}
	};

export const describeReplicas = ({server, replication}: Guest): string =>
	replication === null
		? 'none'
		: `${sortedList([server, ...replication.devices])}, every ${replication.everyMs / 60_000} min`;

export function addRules({workload, cluster}: Network, add: Add): void {
	// Proxmox VE has resource affinity since version 9.
	const weight = /^proxmox-ve-[5-8]$/.test(cluster?.preset ?? '') ? 'minor' : 'serious';
	const textOf = (names: readonly string[]): string => sortedList(names) || 'none';
	for (const guest of workload.services.filter(({highlyAvailable}) => highlyAvailable)) {
		const {name, tiers, failback, apartFrom, togetherWith} = guest;
		add(`allowed nodes of guest ${name}`, tiers.map(textOf).join(' before '));
		add(
			`max_restart and max_relocate of guest ${name}`,
			`${guest.maxRestart}, ${guest.maxRelocate}`,
			'minor',
		);
		if (tiers.length > 1) add(`failback of guest ${name}`, failback);
		add(`guests kept apart from ${name}`, textOf(apartFrom), weight);
		add(`guests kept with ${name}`, textOf(togetherWith), weight);
	}
}
