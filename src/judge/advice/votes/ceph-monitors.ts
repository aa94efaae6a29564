import {isSubset, uniq} from 'es-toolkit/array';
import {isInSubnet, subnetOf} from '../../../model/network/subnet.ts';
import type {RepairKind, DesignAsWritten} from '../_change.ts';
import {pickIndependentServers, removalText, chooseStretchMonitors} from './_monitors.ts';
import {withInterfaces} from '../_over.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {findById} from '../../../core/named-items.ts';
import {setKeys} from '../_sections.ts';

/** Places three monitors on present servers, so that no failure that has to be survived takes two. Two sites get `witness` and stretch mode instead. */
export const cephMonitors: RepairKind = (design, problem) => {
	const {ceph} = design.network.workload;
	// There is nothing to propose without Ceph, or in stretch mode, which has a `tiebreaker`.
	if (ceph?.tiebreaker !== null) {
		return [];
	}
	const present: readonly string[] = ceph.monitors.map(({device}) => device);
	const ports = new Map<string, string>(
		[...ceph.publicNetwork, ...qdeviceAmongMonitors(design)].map(({device, port}) => [
			device,
			port,
		]),
	);
	const withSwitches = problem.cause === 'storage-path';
	const servers = uniq([...present, ...ports.keys()]);
	const chosen = pickIndependentServers(design, servers, {withSwitches}).slice(0, 3);
	const isSame = (withSwitches || present.length === 3) && isSubset(present, chosen);
	if (chosen.length < 3 || isSame || chooseStretchMonitors(design, problem) !== null) {
		return [];
	}
	const gain =
		problem.cause === 'monitors-odd'
			? 'their number is odd'
			: 'no single failure takes two of them';
	return [
		{
			id: 'ceph-monitors',
			title: `Run the Ceph monitors on ${formatNamesBriefly(chosen)}, so that ${gain}.${removalText(design, chosen)}`,
			change({stack}) {
				const {over = '', osds = {}} = stack.ceph ?? {};
				const users = [...Object.keys(osds), ...chosen];
				setKeys(stack.ceph, {
					monitors: [...chosen],
					over: withInterfaces(over, users, (server, port) => ports.get(server) ?? port),
				});
			},
		},
	];
};

/** Returns the QDevice's interface in the monitors' subnet, if it has one. Its host is no client of Ceph, but can then run a monitor. */
function qdeviceAmongMonitors({network}: DesignAsWritten) {
	const {monitors = []} = network.workload.ceph ?? {};
	const host = findById(network.devices, network.cluster?.qdevice?.device);
	const port = host?.ports.find(({addresses}) =>
		addresses.some(held => monitors.some(({address}) => isInSubnet(address, subnetOf(held)))),
	);
	return host === undefined || port === undefined ? [] : [{device: host.id, port: port.name}];
}
