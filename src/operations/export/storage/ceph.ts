/** Ceph by pveceph: networks, monitors, managers, OSDs, placement, and a pool for the guests. */
import {sumBy} from 'es-toolkit/math';
import {intersection, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {deviceOf, portOf} from '../../../model/network/queries/lookup.ts';
import {LOOPBACK} from '../../../model/network/routing.types.ts';
import {isInSubnet, parseAddress, subnetOf} from '../../../model/network/subnet.ts';
import type {Ceph, StackEnd} from '../../../model/network/workload.types.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';
import {
	SITE_BUCKET,
	STRETCH_RULE,
	stretchRuleLines,
} from '../../../model/workload/storage/_ceph-stretch-rule.ts';
import {formatNameRanges, runEach, when} from '../../procedures/blocks.ts';
import {
	isProxmoxNode,
	proxmoxVersion,
	addressesOf,
	heldAddressesOf,
} from '../../procedures/servers.ts';
import {runOn, instruction, runOnFirst} from '../../procedures/shell.ts';
import type {Commands} from '../../procedures/step.types.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {clientsOf, storageId} from './_proxmox.ts';
import {minOf} from '../../../core/lists.ts';
import {subnetAround} from '../../procedures/subnet-for.ts';

export function cephStep(ceph: Ceph, {network}: ExportContext): SetupStep {
	const {monitors, osdHosts, size, minSize} = ceph;
	const byHand = clientsOf(network, [...monitors, ...osdHosts]).others;
	const hasPveceph = monitors.some(({device}) => isProxmoxNode(network, device));
	const outside = intersection(devicesOfEnds(monitors), byHand);
	const networks = networkLines(network, ceph).map(line => `\`${line}\``);
	const health = `\`ceph -s\` shows \`HEALTH_OK\`, ${monitors.length} monitors in quorum and ${sumBy(osdHosts, ({osds}) => osds)} OSDs up.`;
	const daemonTable = {
		head: ['Server', 'Monitor', 'OSDs'],
		rows: byHand.map(device => [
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
				`Deploy Ceph on ${formatNameRanges(byHand)} with its own tools, as in the step’s table, with ${networks.join(' and ')}.`,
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
			: runOnFirst(devicesOfEnds(monitors), placementCommands(network, ceph)),
		check: instruction(health),
	};
}

/** A quorum refuses a monitor of an older release (src/mon/Monitor.cc, handle_probe_probe). */
const outsideMonitorText = (servers: readonly string[]): string =>
	`The monitor on ${formatNameRanges(servers)} needs the same Ceph release as the nodes (\`ceph versions\`); Debian’s own may be too old to join. ` +
	'It also needs their `ceph.conf`, the monitors’ keyring (`ceph auth get mon.`), a clock within 50 ms of theirs (NTP), ' +
	'and TCP 3300 and 6789 open in both directions, without NAT. ' +
	'Follow “Adding a Monitor (Manual)” at https://docs.ceph.com/en/latest/rados/operations/add-or-rm-mons/.';

function byPveceph(network: Network, ceph: Ceph): readonly Commands[] {
	const {size, minSize} = ceph;
	const version = proxmoxVersion(network);
	const monitors = ceph.monitors.filter(({device}) => isProxmoxNode(network, device));
	const hosts = ceph.osdHosts.filter(({device}) => isProxmoxNode(network, device));
	const first = devicesOfEnds(monitors).slice(0, 1);
	const publicSubnets = subnetsOf(network, ceph.publicNetwork);
	const clusterSubnets = subnetsOf(network, ceph.clusterNetwork);
	const sizes = `--size ${size} --min_size ${minSize}`;
	const rule = crushRule(ceph);
	const coversAllDaemons =
		monitors.length + hosts.length === ceph.monitors.length + ceph.osdHosts.length;
	const osdNetwork = osdNetworkOf(network, ceph);
	const initialSubnet = clusterSubnets[0] ?? publicSubnets[0];
	return [
		...runOn(
			clientsOf(network, ceph.publicNetwork).nodes,
			[`pveceph install${version < 8 ? '' : ' --repository no-subscription'}`],
			version < 8 ? undefined : 'with `enterprise` instead if you have a subscription',
		),
		...runOn(first, [
			`pveceph init --network ${publicSubnets[0] ?? ''}${clusterSubnets[0] === undefined ? '' : ` --cluster-network ${clusterSubnets[0]}`} ${sizes}`,
			// `pveceph init` takes one subnet for each network, and writes both keys.
			...when(publicSubnets.length > 1, setKey('public_network', publicSubnets)),
			...when(osdNetwork.prefix !== initialSubnet, setKey('cluster_network', [osdNetwork.prefix])),
		]),
		...monitors.flatMap(({device, address}, rank) =>
			runOn(
				[device],
				// The first monitor brings a manager; in version 5 all do.
				[
					`pveceph mon create --mon-address ${address}`,
					...when(rank > 0 && version > 5, 'pveceph mgr create'),
				],
			),
		),
		...runEach(
			devicesOfEnds(hosts),
			device =>
				Array.from(
					{length: hosts.find(host => host.device === device)?.osds ?? 0},
					(_, index) => `pveceph osd create <DISK-${index + 1}>`,
				),
			'with empty disks such as /dev/sdb',
		),
		...when(
			osdNetwork.isTooWide,
			...runOn(
				first,
				setKey('cluster_network', osdNetwork.subnets),
				`because ${osdNetwork.prefix} also holds other addresses of the nodes; set it again while you create further OSDs`,
			),
			...runOn(devicesOfEnds(hosts), 'systemctl restart ceph-osd.target'),
		),
		...runOn(
			first,
			[
				...placementCommands(network, ceph),
				`pveceph pool create ${storageId(network, 'ceph')} ${sizes}${rule === null ? '' : ` --crush_rule ${rule}`} --add_storages 1`,
			],
			coversAllDaemons ? undefined : 'once you have added the daemons of the table above',
		),
	];
}

const setKey = (key: string, subnets: readonly string[]): string =>
	`sed -i 's|${key} *=.*|${key} = ${subnets.join(',')}|' /etc/pve/ceph.conf`;

/**
 * The subnets in which the OSDs replicate, and one prefix around them. `pveceph osd create` refuses a node without an address in
 * `cluster_network`, and fails on a list (pve-manager, API2/Ceph/OSD.pm). If the prefix `isTooWide`, an OSD may bind to the wrong address.
 */
function osdNetworkOf(network: Network, {publicNetwork, clusterNetwork, osdHosts}: Ceph) {
	const hosts = devicesOfEnds(osdHosts);
	const own = publicNetwork.filter(({device}) => hosts.length === 0 || hosts.includes(device));
	const subnets = subnetsOf(network, clusterNetwork.length > 0 ? clusterNetwork : own);
	const prefix = prefixAround(subnets);
	const isTooWide = hosts
		.flatMap(host => heldAddressesOf(deviceOf(network, host)))
		.some(
			({address}) =>
				isInSubnet(address, prefix) && !subnets.some(subnet => isInSubnet(address, subnet)),
		);
	return {subnets, prefix, isTooWide};
}

/** The smallest prefix that holds all these subnets. */
function prefixAround(subnets: readonly string[]): string {
	const bases = subnets.flatMap(subnet => parseAddress(subnet) ?? []);
	const [base] = bases;
	const prefixLength = minOf(bases.map(other => other.prefixLength));
	return (base && subnetAround({...base, prefixLength}, addressesOf(bases))) ?? subnets[0] ?? '';
}

const networkLines = (network: Network, {publicNetwork, clusterNetwork}: Ceph): readonly string[] =>
	Object.entries({public_network: publicNetwork, cluster_network: clusterNetwork})
		.filter(([, ends]) => ends.length > 0)
		.map(([key, ends]) => `${key} = ${subnetsOf(network, ends).join(',')}`);

function subnetsOf(network: Network, ends: readonly StackEnd[]): readonly string[] {
	const routed = addressesOf(ends.filter(({port}) => port === LOOPBACK));
	const around = networkAround(routed);
	const subnets = ends.flatMap(end =>
		end.port === LOOPBACK && around !== undefined
			? [around]
			: portOf(network, end)
					.addresses.filter(({address}) => address === end.address)
					.map(subnetOf),
	);
	return uniq(subnets);
}

/** Ceph finds each server's own address by a network that holds all of them, though each is routed by itself. */
const networkAround = (addresses: readonly string[]): string | undefined =>
	[24, 16, 8]
		.flatMap(length => parseAddress(`${addresses[0] ?? ''}/${length}`) ?? [])
		.map(subnetOf)
		.find(subnet => addresses.every(address => isInSubnet(address, subnet)));

/** The name of the CRUSH rule, or `null` for Ceph's default of one copy on each host. */
function crushRule({failureDomain, tiebreaker}: Ceph): string | null {
	if (tiebreaker !== null) {
		return STRETCH_RULE;
	}
	return failureDomain === 'host' ? null : `by-${failureDomain}`;
}

/** The commands for Ceph's placement of copies and its monitor elections, where the design differs from the defaults. */
function placementCommands(network: Network, ceph: Ceph): readonly string[] {
	const {failureDomain, tiebreaker, elections, osdHosts, monitors} = ceph;
	const siteOf = (device: DeviceId): string => deviceOf(network, device).site ?? '';
	const sites = uniq(osdHosts.map(({device}) => siteOf(device)));
	const rule = crushRule(ceph);
	return [
		...when(
			failureDomain === 'site' || tiebreaker !== null,
			...sites.flatMap(site => [
				`ceph osd crush add-bucket ${site} ${SITE_BUCKET}`,
				`ceph osd crush move ${site} root=default`,
			]),
			...osdHosts.map(
				({device}) => `ceph osd crush move ${device} ${SITE_BUCKET}=${siteOf(device)}`,
			),
		),
		...when(
			ceph.downReporters !== 2,
			`ceph config set mon mon_osd_min_down_reporters ${ceph.downReporters}`,
		),
		...when(
			ceph.osdMemoryBytes !== null,
			`ceph config set osd osd_memory_target ${Math.round(Number(ceph.osdMemoryBytes))}`,
		),
		...when(elections !== 'classic', `ceph mon set election_strategy ${elections}`),
		...when(
			tiebreaker === null && rule !== null,
			`ceph osd crush rule create-replicated ${rule ?? ''} default ${failureDomain === 'site' ? SITE_BUCKET : failureDomain}`,
			`for pool in $(ceph osd pool ls); do ceph osd pool set "$pool" crush_rule ${rule ?? ''}; done`,
		),
		...when(
			tiebreaker !== null,
			...monitors.map(
				({device}) => `ceph mon set_location ${device} ${SITE_BUCKET}=${siteOf(device)}`,
			),
			...addStretchRule(failureDomain === 'osd' ? 'osd' : 'host'),
			`ceph mon enable_stretch_mode ${tiebreaker ?? ''} ${STRETCH_RULE} ${SITE_BUCKET}`,
		),
	];
}

const addStretchRule = (leaf: 'osd' | 'host'): readonly string[] => [
	'ceph osd getcrushmap -o crush.bin',
	'crushtool -d crush.bin -o crush.txt',
	'cat >>crush.txt <<END',
	...stretchRuleLines(leaf),
	'END',
	'crushtool -c crush.txt -o crush.new && ceph osd setcrushmap -i crush.new',
];
