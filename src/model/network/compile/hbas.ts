/** Host bus adapters: each fabric or direct cable becomes a subnet of its own (see `Port.fabricAddress`), and carries nothing else. */
import {groupBy} from '../../../core/group-by.ts';
import type {PortRef, Segment} from '../network.types.ts';
import {portKey} from '../queries/lookup.ts';
import {type Compilation, entryAt, reportKey} from './compilation.ts';
import type {DraftDevices, DraftPort} from './draft.types.ts';

const IP_KEYS = ['address', 'moreAddresses', 'gateway', 'mtu'] as const;

type Hba = {readonly ref: PortRef; readonly port: DraftPort};

export function numberHbas(
	compilation: Compilation,
	devices: DraftDevices,
	segments: readonly Segment[],
): void {
	const hbas = [...devices.values()].flatMap(({id, ports}) =>
		ports
			.filter(({name}) => interfacesOf(compilation, id)[name]?.kind === 'hba')
			.map((port): Hba => ({ref: {device: id, port: port.name}, port})),
	);
	if (hbas.length === 0) {
		return;
	}
	const segmentOf = new Map(
		segments.flatMap(segment => segment.ports.map(port => [portKey(port), segment])),
	);
	const fabrics = groupBy(hbas, ({ref}) => segmentOf.get(portKey(ref))?.id ?? portKey(ref));
	for (const [fabric, members] of [...fabrics.values()].entries()) {
		checkFabric(compilation, members, segmentOf.get(portKey(members[0].ref))?.ports ?? []);
		for (const [index, hba] of members.entries()) {
			checkKeys(compilation, hba);
			// Each fabric gets a /16 of the reserved 240.0.0.0/4, short of 255.0.0.0, and its HBAs are numbered from 1.
			const bytes = [240 + ((fabric >> 8) % 15), fabric % 256, (index + 1) >> 8, (index + 1) % 256];
			hba.port.fabricAddress = {address: bytes.join('.'), prefixLength: 16, family: 4};
		}
	}
}

const interfacesOf = ({spec}: Compilation, device: string) =>
	entryAt(spec.servers, device)?.interfaces ?? {};

function checkKeys(compilation: Compilation, {ref, port}: Hba): void {
	const interfaces = interfacesOf(compilation, ref.device);
	for (const key of IP_KEYS.filter(ipKey => interfaces[ref.port]?.[ipKey] !== undefined)) {
		reportKey(compilation, [...port.path, key], {
			code: 'key-out-of-place',
			message: `An HBA carries no IP, so it has no \`${key}\`.`,
			remedy: 'Remove it. For iSCSI or NVMe/TCP, remove `kind: hba` instead.',
		});
	}
	for (const [name, {kind, ports = [], of}] of Object.entries(interfaces)) {
		if (of === ref.port || ports.includes(ref.port)) {
			reportKey(compilation, [...port.path.slice(0, -1), name], {
				code: 'hba-in-interface',
				message: `The HBA \`${ref.port}\` cannot be part of the ${kind ?? 'interface'} \`${name}\`.`,
				remedy: 'List each HBA under the disk’s `over`: multipath joins them.',
			});
		}
	}
}

function checkFabric(
	compilation: Compilation,
	[{ref, port}]: readonly [Hba, ...Hba[]],
	connected: readonly PortRef[],
): void {
	const nic = connected.find(({device, port: name}) => {
		const written = entryAt(interfacesOf(compilation, device), name);
		return written !== undefined && written.kind !== 'hba';
	});
	if (nic !== undefined) {
		reportKey(compilation, port.path, {
			code: 'hba-on-ethernet',
			message: `The HBA \`${portKey(ref)}\` is connected to the Ethernet interface \`${portKey(nic)}\`.`,
			remedy: 'Cable HBAs only to each other, directly or through switches of their own.',
		});
	}
}
