/** Exports iSCSI storage: a session on every path, the timeouts, multipath and LVM. */
import {uniq} from 'es-toolkit/array';
import {bracketed} from '../../../core/address-family.ts';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	controllersOf,
	isProxmoxIscsi,
	needsBinding,
	pathsFrom,
	pathsOf,
	portalsFrom,
	zonedHosts,
} from '../../../model/network/queries/disk-paths.ts';
import type {SharedDisk, StackEnd} from '../../../model/network/workload.types.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';
import {formatNameRanges, runEach, seconds, when} from '../../procedures/blocks.ts';
import {runOn, runOnFirst} from '../../procedures/shell.ts';
import type {Commands} from '../../procedures/step.types.ts';
import {isRhel} from '../../procedures/servers.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {oneOrMany} from '../../../core/text.ts';
import {
	lvmCommands,
	formatMultipathConf,
	multipathPackage,
	multipathSetup,
	protectionLeft,
	retryFiles,
	hostsOf,
	pathsCheck,
} from './_block-device.ts';
import {clientsOf, nodesFlag, storageId} from './_proxmox.ts';

export function iscsiStep(disks: readonly SharedDisk[], {network}: ExportContext): SetupStep {
	const initiators = hostsOf(disks);
	const disksOf = (device: DeviceId): readonly SharedDisk[] =>
		disks.filter(
			disk => disk.initiator === 'open-iscsi' && devicesOfEnds(disk.initiators).includes(device),
		);
	const multipath = multipathSetup(network, initiators, disksOf);
	const retriedOf = (device: DeviceId): readonly SharedDisk[] =>
		disksOf(device).filter(({keepsTrying}) => keepsTrying !== false);
	const retrying = initiators.filter(device => retriedOf(device).length > 0);
	const differing = initiators.filter(device => haveDifferentTimeouts(disksOf(device)));
	return {
		title: 'iSCSI',
		...multipath.note,
		left: [
			...disks.flatMap(disk => leftOf(network, disk)),
			...when(
				differing.length > 0,
				`The disks of ${formatNameRanges(differing)} were proven with different timeouts, ` +
					'and iscsid.conf and multipath.conf hold one set: set the others for their targets.',
			),
		],
		packages: disks.map(disk => ({
			on: devicesOfEnds(disk.initiators),
			names: packagesOf(network, disk),
		})),
		files: [
			...multipath.files,
			...retrying.flatMap(device =>
				retryFiles(device, {
					set: 'iscsi',
					connect: 'iscsiadm -m node --loginall=automatic',
					tests: retriedOf(device)
						.flatMap(disk => portalsOf(network, disk, device))
						.map(portal => `iscsiadm -m node -p ${portal} --stats >/dev/null`),
				}),
			),
		],
		commands: [
			...multipath.commands,
			...runEach(initiators, device =>
				disksOf(device).flatMap(disk => login(network, disk, device)),
			),
			...runOn(retrying, ['sh apply.sh install iscsi', 'systemctl enable iscsi-retry']),
			...disks.flatMap(disk => proxmoxStorage(network, disk)),
		],
		check: pathsCheck(
			multipath.files.length === 0 ? 'iscsiadm -m session' : 'multipath -ll',
			disks,
		),
	};
}

function leftOf(network: Network, disk: SharedDisk): readonly string[] {
	const {name, initiators} = disk;
	const portals = uniq(pathsOf(disk).map(({target}) => target.address));
	return [
		`On ${formatNameRanges(controllersOf(disk))}, create the LUN ${name} with ` +
			`${oneOrMany(portals, 'the portal', 'the portals')} ${portals.join(', ')}, for ${formatNameRanges(devicesOfEnds(initiators))}.`,
		...zoningLeft(disk),
		...protectionLeft(network, disk),
	];
}

function zoningLeft(disk: SharedDisk): readonly string[] {
	return [...groupBy(zonedHosts(disk), host => portalsFrom(disk, host).join(', '))].map(
		([portals, hosts]) =>
			`Offer ${formatNameRanges(hosts)} only these portals of ${disk.name}: ${portals}.`,
	);
}

function packagesOf(network: Network, {initiator, multipath}: SharedDisk): readonly string[] {
	const [kernel, library] = isRhel(network)
		? ['iscsi-initiator-utils', 'libiscsi-utils']
		: ['open-iscsi', 'libiscsi-bin'];
	return [
		initiator === 'libiscsi' ? library : kernel,
		...when(multipath !== null, multipathPackage(network)),
	];
}

/**
 * Returns the commands that log in to a target. Settings go into iscsid.conf, because each discovery resets the
 * target's record from there.
 */
function login(network: Network, disk: SharedDisk, device: DeviceId): readonly string[] {
	const settings = {
		'node.startup': 'automatic',
		...(disk.multipath === null && {
			'node.session.timeo.replacement_timeout': seconds(disk.replacementTimeoutMs ?? 0),
		}),
	};
	const paths = pathsFrom(disk, device);
	const bound = new Set(
		paths.flatMap(({own: initiator}) => when(needsBinding(network, initiator), initiator.port)),
	);
	const portals = portalsOf(network, disk, device);
	return [
		...Object.entries(settings).map(
			([key, value]) => `sed -i 's/^${key} *=.*/${key} = ${value}/' /etc/iscsi/iscsid.conf`,
		),
		...[...bound].flatMap(port => [
			`iscsiadm -m iface -I ${port} -o new`,
			`iscsiadm -m iface -I ${port} -o update -n iface.net_ifacename -v ${port}`,
		]),
		// One discovery covers all NICs, because it deletes the portal's records for any other NIC.
		...[...groupBy(paths, ({target}) => target.address)].map(
			([address, portalPaths]) =>
				`iscsiadm -m discovery -t sendtargets -p ${bracketed(address)}${portalPaths.map(path => ifaceFlag(network, path.own)).join('')}`,
		),
		...portals.map(portal => `iscsiadm -m node -p ${portal} --login`),
	];
}

/** Returns the arguments that follow `iscsiadm -p` for each path. */
const portalsOf = (network: Network, disk: SharedDisk, device: DeviceId): readonly string[] =>
	pathsFrom(disk, device).map(
		({own: initiator, target}) => `${bracketed(target.address)}${ifaceFlag(network, initiator)}`,
	);

const ifaceFlag = (network: Network, initiator: StackEnd): string =>
	needsBinding(network, initiator) ? ` -I ${initiator.port}` : '';

function haveDifferentTimeouts(disks: readonly SharedDisk[]): boolean {
	const single = disks.filter(({multipath}) => multipath === null);
	const confs = disks.flatMap(disk => formatMultipathConf([disk]) ?? []);
	return new Set(single.map(disk => disk.replacementTimeoutMs)).size > 1 || new Set(confs).size > 1;
}

function proxmoxStorage(network: Network, disk: SharedDisk): readonly Commands[] {
	const {name, store, target, initiator, protection, multipath} = disk;
	const {nodes} = clientsOf(network, disk.initiators);
	const [id, only] = [storageId(network, store), nodesFlag(network, nodes)];
	const where = `--portal ${bracketed(target.address)} --target <IQN-OF-${name}>`;
	if (!isProxmoxIscsi(network, disk)) {
		// The sessions above start by themselves.
		const note = 'with the empty LUN’s device under /dev/mapper';
		return runOnFirst(nodes, lvmCommands(network, disk), note);
	}
	if (initiator === 'libiscsi' || (protection !== 'cluster-lvm' && multipath === null)) {
		const type = initiator === 'libiscsi' ? 'iscsidirect' : 'iscsi';
		return runOnFirst(nodes, `pvesm add ${type} ${id} ${where} --content images${only}`);
	}
	return runOnFirst(
		nodes,
		[`pvesm add iscsi ${id}-target ${where} --content none${only}`, ...lvmCommands(network, disk)],
		`with the empty LUN’s device under ${multipath === null ? '/dev/disk/by-id' : '/dev/mapper'}`,
	);
}
