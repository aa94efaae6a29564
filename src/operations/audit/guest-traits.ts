/** What is compared of guests. */
import type {Network} from '../../model/network/network.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {sizeOf, describePortLayers} from './machines.ts';
import type {Add, AuditedPart} from './traits.types.ts';

export function addGuests({workload}: Network, add: Add): void {
	for (const {name, kind} of workload.services) add('minor', `guest ${name}`, kind);
}

export function addBridges({workload, devices}: Network, add: Add): void {
	for (const {name, users} of workload.services) {
		for (const {device, port} of users?.ports ?? []) {
			const ports = devices.find(({id}) => id === device)?.ports ?? [];
			const bridge = ports.find(
				candidate => candidate.name === port && candidate.over?.kind === 'bridge',
			);
			if (bridge === undefined) continue;
			add('serious', `bridge of guest ${name}`, port);
			add('serious', `what carries ${port} on ${device}`, describePortLayers(bridge, ports));
		}
	}
}

export function addHaState({workload}: Network, add: Add): void {
	for (const {name, highlyAvailable} of workload.services)
		add('serious', `HA of guest ${name}`, highlyAvailable);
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
				highlyAvailable ? 'serious' : 'minor',
				`memory of guest ${name}`,
				sizeOf(memoryBytes, 'more'),
			);
		if (diskBytes + memoryBytes > 0)
			add('minor', `disks of guest ${name}`, sizeOf(diskBytes, 'more'));
		if (cpuCores > 0) add('minor', `cores of guest ${name}`, cpuCores);
		add(machine === null ? 'minor' : 'serious', `node of guest ${name}`, server);
	}
}

/** A value of each guest that HA manages. */
export const addOfManaged =
	(what: string, valueOf: (guest: Guest) => string): AuditedPart['addTraits'] =>
	({workload}, add) => {
		for (const guest of workload.services.filter(({highlyAvailable}) => highlyAvailable)) {
			add('serious', `${what} of guest ${guest.name}`, valueOf(guest));
		}
	};

export const describeReplicas = ({server, replication}: Guest): string =>
	replication === null
		? 'none'
		: `${[server, ...replication.devices].toSorted().join(', ')}, every ${replication.everyMs / 60_000} min`;

export function addRules({workload, cluster}: Network, add: Add): void {
	// Proxmox VE has resource affinity since version 9.
	const weight = /^proxmox-ve-[5-8]$/.test(cluster?.preset ?? '') ? 'minor' : 'serious';
	const textOf = (names: readonly string[]): string => names.toSorted().join(', ') || 'none';
	for (const guest of workload.services.filter(({highlyAvailable}) => highlyAvailable)) {
		const {name, tiers, failback, apartFrom, togetherWith} = guest;
		add('serious', `allowed nodes of guest ${name}`, tiers.map(textOf).join(' before '));
		add(
			'minor',
			`max_restart and max_relocate of guest ${name}`,
			`${guest.maxRestart}, ${guest.maxRelocate}`,
		);
		if (tiers.length > 1) add('serious', `failback of guest ${name}`, failback);
		add(weight, `guests kept apart from ${name}`, textOf(apartFrom));
		add(weight, `guests kept with ${name}`, textOf(togetherWith));
	}
}
