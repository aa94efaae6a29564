/** Ceph by pveceph: networks, monitors, managers, OSDs, placement, and a pool for the guests. */
import type {Network} from '../../../model/network/network.types.ts';
import {portOf} from '../../../model/network/queries/lookup.ts';
import {LOOPBACK} from '../../../model/network/routing.types.ts';
import {isInSubnet, parseAddress, subnetOf} from '../../../model/network/subnet.ts';
import type {Ceph, StackEnd} from '../../../model/network/workload.types.ts';
import {devicesOf} from '../../../model/workload/storage/kind.ts';
import {listed, runEach, when} from '../../procedures/blocks.ts';
import {check, run} from '../../procedures/shell.ts';
import type {Commands} from '../../procedures/step.types.ts';
import {isProxmoxNode, proxmoxVersion} from '../../procedures/servers.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {crushRule, placementCommands} from './_ceph-placement.ts';
import {clientsOf, storageId} from './_proxmox.ts';

export function cephStep(ceph: Ceph, {network}: ExportContext): SetupStep {
	const {monitors, osdHosts, size, minSize} = ceph;
	const daemons = [...devicesOf(monitors), ...devicesOf(osdHosts)];
	const byHand = daemons.filter(device => !isProxmoxNode(network, device));
	const hasPveceph = monitors.some(({device}) => isProxmoxNode(network, device));
	const outside = devicesOf(monitors).filter(device => byHand.includes(device));
	const networks = networkLines(network, ceph).map(line => `\`${line}\``);
	const health = `\`ceph -s\` shows \`HEALTH_OK\`, ${monitors.length} monitors in quorum and ${osdHosts.reduce((sum, {osds}) => sum + osds, 0)} OSDs up.`;
	const daemonTable = {
		head: ['Server', 'Monitor', 'OSDs'],
		rows: [...new Set(byHand)].map(device => [
			device,
			monitors.find(monitor => monitor.device === device)?.address ?? '',
			String(osdHosts.find(host => host.device === device)?.osds ?? ''),
		]),
	};
	return {
		title: 'Ceph',
		left: [
			...when(
				byHand.length > 0,
				`Deploy Ceph on ${listed(byHand)} with its own tools, as in the step’s table, with ${networks.join(' and ')}.`,
			),
			...when(hasPveceph && outside.length > 0, outsideMonitorText(outside)),
			...when(
				!hasPveceph,
				`Create the pools with size ${size}, min_size ${minSize} and the CRUSH rule \`${crushRule(ceph) ?? 'replicated_rule'}\`.`,
			),
		],
		tables: when(byHand.length > 0, daemonTable),
		commands: hasPveceph
			? byPveceph(network, ceph)
			: run(devicesOf(monitors).slice(0, 1), placementCommands(network, ceph)),
		check: check(health),
	};
}

/** A quorum refuses a monitor of an older release (src/mon/Monitor.cc, handle_probe_probe). */
const outsideMonitorText = (servers: readonly string[]): string =>
	`The monitor on ${listed(servers)} needs the same Ceph release as the nodes (\`ceph versions\`); Debian’s own may be too old to join. ` +
	'It also needs their `ceph.conf`, the monitors’ keyring (`ceph auth get mon.`), a clock within 50 ms of theirs (NTP), ' +
	'and TCP 3300 and 6789 open in both directions, without NAT. ' +
	'Follow “Adding a Monitor (Manual)” at https://docs.ceph.com/en/latest/rados/operations/add-or-rm-mons/.';

function byPveceph(network: Network, ceph: Ceph): readonly Commands[] {
	const {size, minSize} = ceph;
	const version = proxmoxVersion(network);
	const monitors = ceph.monitors.filter(({device}) => isProxmoxNode(network, device));
	const hosts = ceph.osdHosts.filter(({device}) => isProxmoxNode(network, device));
	const first = devicesOf(monitors).slice(0, 1);
	const [front, back] = [ceph.publicNetwork, ceph.clusterNetwork].map(ends =>
		subnetsOf(network, ends),
	);
	const sizes = `--size ${size} --min_size ${minSize}`;
	const rule = crushRule(ceph);
	const coversAllDaemons =
		monitors.length + hosts.length === ceph.monitors.length + ceph.osdHosts.length;
	// `pveceph init` takes one subnet for each network.
	const several = networkLines(network, ceph).filter(line => line.includes(','));
	return [
		...run(
			clientsOf(network, ceph.publicNetwork).nodes,
			[`pveceph install${version < 8 ? '' : ' --repository no-subscription'}`],
			version < 8 ? undefined : 'with `enterprise` instead if you have a subscription',
		),
		...run(first, [
			`pveceph init --network ${front?.[0] ?? ''}${back?.[0] === undefined ? '' : ` --cluster-network ${back[0]}`} ${sizes}`,
			...several.map(
				line => `sed -i 's|${line.split(' ')[0] ?? ''} *=.*|${line}|' /etc/pve/ceph.conf`,
			),
		]),
		...monitors.flatMap(({device, address}, rank) =>
			run(
				[device],
				// The first monitor brings a manager; in version 5 all do.
				[
					`pveceph mon create --mon-address ${address}`,
					...when(rank > 0 && version > 5, 'pveceph mgr create'),
				],
			),
		),
		...runEach(
			devicesOf(hosts),
			device =>
				Array.from(
					{length: hosts.find(host => host.device === device)?.osds ?? 0},
					(_, index) => `pveceph osd create <DISK-${index + 1}>`,
				),
			'with empty disks such as /dev/sdb',
		),
		...run(
			first,
			[
				...placementCommands(network, ceph),
				`pveceph pool create ${storageId(network, 'ceph')} ${sizes}${rule === null ? '' : ` --crush_rule ${rule}`} --add_storages 1`,
			],
			coversAllDaemons ? undefined : 'once you have added the daemons of the table above',
		),
	];
}

const networkLines = (network: Network, {publicNetwork, clusterNetwork}: Ceph): readonly string[] =>
	Object.entries({public_network: publicNetwork, cluster_network: clusterNetwork})
		.filter(([, ends]) => ends.length > 0)
		.map(([key, ends]) => `${key} = ${subnetsOf(network, ends).join(',')}`);

function subnetsOf(network: Network, ends: readonly StackEnd[]): readonly string[] {
	const routed = ends.filter(({port}) => port === LOOPBACK).map(({address}) => address);
	const around = networkAround(routed);
	const subnets = ends.flatMap(end =>
		end.port === LOOPBACK && around !== undefined
			? [around]
			: portOf(network, end)
					.addresses.filter(({address}) => address === end.address)
					.map(subnetOf),
	);
	return [...new Set(subnets)];
}

/** Ceph finds each server's own address by a network that holds all of them, though each is routed by itself. */
const networkAround = (addresses: readonly string[]): string | undefined =>
	[24, 16, 8]
		.flatMap(length => parseAddress(`${addresses[0] ?? ''}/${length}`) ?? [])
		.map(subnetOf)
		.find(subnet => addresses.every(address => isInSubnet(address, subnet)));
