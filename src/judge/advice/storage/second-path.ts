/**
 * Repairs for a SAN disk whose paths share a switch. A `Lead` is a cable as seen from a NIC, and `far` is its other end, usually a switch.
 * `withControllers` lists the arrays' controllers in `spec.servers`, so that they are cabled like hosts.
 */
import {groupBy} from '../../../core/group-by.ts';
import {asName} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addDiskPath} from '../../../model/edit/arrays.ts';
import {freeInterface} from '../../../model/edit/cables.ts';
import {copyOf} from '../../../model/edit/spec.ts';
import {addNetwork} from '../../../model/edit/switches.ts';
import {writtenDisks} from '../../../model/design/storage.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {controllersOf} from '../../../model/network/queries/disk-paths.ts';
import {portOf} from '../../../model/network/queries/lookup.ts';
import {isInSubnet, subnetOf} from '../../../model/network/subnet.ts';
import type {SharedDisk} from '../../../model/network/workload.types.ts';
import type {InterfaceChoice} from '../../../model/network/interface-choice.ts';
import {networkText} from '../../../model/workload/roles.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import {addPortLike} from '../cabling/_bond.ts';
import {nicsBeneath, isSwitch, leadsBeneath, siteOf, switchesBeneath} from '../cabling/_cabling.ts';
import {
	type RepairKind,
	listWrittenNetworks,
	type DesignAsWritten,
	type Repair,
} from '../_change.ts';
import {hasLinkOn} from '../traffic/_loaded-link.ts';
import {multipathDisks, diskPortsByMachine, usesBonds} from './_disk-paths.ts';
import {withControllers} from '../cabling/_machines.ts';
import {replug, listOtherSwitches} from '../cabling/_other-switch.ts';
import {movesText, portsText, serversText, switchText} from '../_names.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {findInterface, interfaceOf, withoutPrefix} from '../_sections.ts';

/** Every host and every controller gets a path through another switch: by a setting, by moving cables, or by a second network. */
export const secondPath: RepairKind = withControllers((design, {losses}) =>
	multipathDisks(design)
		// `losses` are what the failure to be repaired costs. A failed check has none, and then every disk is considered.
		.filter(disk => losses.length === 0 || losses.some(({store}) => store === disk.store))
		.filter(disk => !usesBonds(design, disk) && !isOverTunnel(design.spec, disk))
		.flatMap(disk => {
			const ports = diskPortsByMachine(design.spec, disk);
			const hasOneNetwork = disk.initiators.every(({device}) => ports.get(device)?.length === 1);
			return hasOneNetwork
				? [...overOtherNetwork(design, disk), ...overNewNetwork(design, disk)]
				: [...proposeRecabling(design, disk), ...withSecondPorts(design, disk)];
		}),
);

const isOverTunnel = (spec: DesignSpec, disk: SharedDisk): boolean =>
	[...diskPortsByMachine(spec, disk).values()]
		.flat()
		.some(({device, port}) => findInterface(spec, device, port) === undefined);

const subnetAt = (network: Network, end: PortRef): string =>
	portOf(network, end).addresses.map(subnetOf)[0] ?? '';

const isHbaAt = ({spec}: DesignAsWritten, {device, port}: PortRef): boolean =>
	findInterface(spec, device, port)?.kind === 'hba';

function addPath(draft: DesignSpec, store: string, over: InterfaceChoice): void {
	for (const {kind, name, disk} of writtenDisks(draft)) {
		if (`${kind}:${name}` === store) {
			addDiskPath(disk, over);
		}
	}
}

/** Proposes a second path over a subnet that hosts and controllers already share, and that the disk does not use yet. */
function overOtherNetwork(design: DesignAsWritten, disk: SharedDisk): readonly Repair[] {
	const {spec, network} = design;
	const hosts = disk.initiators.map(({device}) => device);
	const [first] = disk.initiators;
	const hasPortIn = (controller: string, subnet: string): boolean =>
		Object.values(spec.servers[controller]?.interfaces ?? {}).some(
			({address}) => address !== undefined && isInSubnet(withoutPrefix(address), subnet),
		);
	return listWrittenNetworks(design, hosts)
		.filter(({ends}) => ends[0]?.port !== first?.port && !hasLinkOn(network, ends))
		.filter(({ends: [end]}) =>
			controllersOf(disk).every(id => end !== undefined && hasPortIn(id, subnetAt(network, end))),
		)
		.slice(0, 1)
		.map(({name, over}) => ({
			id: `second-path:${disk.store}:${name}`,
			title: `Log ${serversText(network, hosts)} in to ${storeText(disk.store)} over ${networkText(network, over)} too, with multipath.`,
			change: draft => addPath(draft, disk.store, over),
		}));
}

/** Proposes a second path for a disk that is on one switch: one more port in each host and controller, cabled to another switch. */
function overNewNetwork(design: DesignAsWritten, disk: SharedDisk): readonly Repair[] {
	const {spec} = design;
	const ports = diskPortsByMachine(design.spec, disk);
	const [old, ...others] = switchesBeneath(design, [...ports.values()].flat());
	const [targetLead] = leadsBeneath(design, disk.target);
	if (old === undefined || others.length > 0 || targetLead === undefined) {
		return [];
	}
	const {kind, mtu} = findInterface(spec, disk.target.device, disk.target.port) ?? {};
	const nicSettings = copyOf({kind: kind === 'hba' ? kind : undefined, mtu});
	const [hostNic] = disk.initiators.flatMap(end => nicsBeneath(design.network, end));
	return listOtherSwitches(design, {
		old,
		moved: [targetLead],
		// Ethernet may use a switch that the design already has. Fibre Channel needs a new one.
		mayExist: kind !== 'hba',
		isForStorage: true,
	}).map(({name, words, add}) => {
		const change = (draft: DesignSpec): void => {
			add(draft);
			const nic = freeInterface(draft, [...ports.keys()], hostNic?.port ?? 'eth0');
			const settings = {rate: targetLead.cable.rate};
			addPath(
				draft,
				disk.store,
				addNetwork(draft, {
					servers: [...ports.keys()],
					nic,
					like: nicSettings,
					to: () => name,
					settings,
				}),
			);
		};
		return {
			id: `second-path:${disk.store}:${name}`,
			title: `Give ${storeText(disk.store)} a second path through ${words}: one more port in ${serversText(design.network, [...ports.keys()])}, with multipath.`,
			change,
		};
	});
}

/** Recables servers whose ports all lead to one switch. Each port moves to the switch of its fabric, or the whole second fabric moves. */
function proposeRecabling(design: DesignAsWritten, disk: SharedDisk): readonly Repair[] {
	const {spec, network} = design;
	const machines = [...diskPortsByMachine(design.spec, disk).values()];
	// An Ethernet port's fabric is its subnet. An HBA has no address, so a machine's HBAs are taken to alternate between two fabrics.
	const fabricOf = (end: PortRef, index: number): string =>
		isHbaAt(design, end) ? String(index % 2) : subnetAt(network, end);
	// In these entries, `network` is the key of the port's fabric, and not the compiled design.
	const ends = machines.flatMap(machinePorts =>
		machinePorts.map((end, index) => ({
			end,
			network: fabricOf(end, index),
			isSingle: machinePorts.length > 1 && switchesBeneath(design, machinePorts).length === 1,
		})),
	);
	const byFabric = [...groupBy(ends, entry => entry.network).values()];
	const miscabled = byFabric.flatMap(fabricEnds => {
		const [rightSwitch] = switchesBeneath(
			design,
			fabricEnds.filter(({isSingle: isOnOneSwitch}) => !isOnOneSwitch).map(({end}) => end),
		);
		return fabricEnds
			.filter(({isSingle: isOnOneSwitch}) => isOnOneSwitch)
			.flatMap(({end}) => leadsBeneath(design, end))
			.flatMap(lead =>
				rightSwitch !== undefined &&
				rightSwitch !== lead.far &&
				siteOf(spec, rightSwitch) === siteOf(spec, lead.far)
					? [{lead, to: rightSwitch}]
					: [],
			);
	});
	if (miscabled.length > 0) {
		const moves = miscabled.map(({lead, to}) => ({lead, target: switchText(design, to)}));
		return [
			{
				id: `second-path:${disk.store}:recable`,
				title: movesText(network, moves),
				change: draft => miscabled.forEach(({lead, to}) => replug(draft, lead, to)),
			},
		];
	}
	const second = (byFabric[1] ?? []).map(({end}) => end);
	const [old, ...others] = switchesBeneath(design, second);
	const isShared = switchesBeneath(
		design,
		(byFabric[0] ?? []).map(({end}) => end),
	).includes(old ?? '');
	if (old === undefined || others.length > 0 || !isShared) {
		return [];
	}
	const moved = second.flatMap(end => leadsBeneath(design, end));
	const ports = second.map(({device, port}) => ({server: device, nic: port}));
	const mayExist = !second.some(end => isHbaAt(design, end));
	return listOtherSwitches(design, {old, moved, mayExist, isForStorage: true}).map(
		({name, words, add}) => ({
			id: `second-path:${disk.store}:${name}`,
			title: `Move ${portsText(network, ports)} from ${asName(old)} to ${words}.`,
			change(draft) {
				add(draft);
				moved.forEach(lead => replug(draft, lead, name));
			},
		}),
	);
}

/** Controllers with a port in only one of the hosts' two networks get one in the other. */
function withSecondPorts(design: DesignAsWritten, disk: SharedDisk): readonly Repair[] {
	const {spec, network} = design;
	const ports = diskPortsByMachine(design.spec, disk);
	const hostEnds = ports.get(disk.initiators[0]?.device ?? '') ?? [];
	const missing = controllersOf(disk).flatMap(controller =>
		hostEnds
			.filter(end => !isHbaAt(design, end))
			.filter(
				end =>
					!(ports.get(controller) ?? []).some(
						controllerPort => subnetAt(network, controllerPort) === subnetAt(network, end),
					),
			)
			.flatMap(end => leadsBeneath(design, end).map(lead => ({controller, end, lead})))
			.filter(
				({lead}) => isSwitch(spec, lead.far) && siteOf(spec, lead.far) === siteOf(spec, controller),
			),
	);
	const change = (draft: DesignSpec): void => {
		for (const {controller, end, lead} of missing) {
			const hostInterface = interfaceOf(spec, end.device, end.port);
			addPortLike(draft, {
				server: controller,
				name: end.port,
				like: hostInterface,
				to: lead.far,
				cable: lead.cable,
			});
		}
	};
	return missing.length === 0
		? []
		: [
				{
					id: `second-path:${disk.store}:ports`,
					title: `Give ${formatNamesBriefly(missing.map(({controller}) => controller))} a port on each of ${formatNamesBriefly(switchesBeneath(design, hostEnds))}.`,
					change,
				},
			];
}
