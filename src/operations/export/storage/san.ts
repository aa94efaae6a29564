/** Exports disks to which each host connects by itself: NVMe/TCP, Fibre Channel and SAS. */
import {difference, uniq, intersection} from 'es-toolkit/array';
import {bracketed} from '../../../core/address-family.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	controllersOf,
	needsBinding,
	noPathWaitMsOf,
	pathsFrom,
} from '../../../model/network/queries/disk-paths.ts';
import {diskServer} from '../../../model/network/queries/disk-server.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import type {SharedDisk} from '../../../model/network/workload.types.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';
import {fileText, formatNameRanges, seconds, when} from '../../procedures/blocks.ts';
import {runOn, instruction, runOnFirst} from '../../procedures/shell.ts';
import type {Commands} from '../../procedures/step.types.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {
	lvmCommands,
	multipathPackage,
	multipathSetup,
	protectionLeft,
	retryFiles,
	hostsOf,
	pathsCheck,
} from './_block-device.ts';
import {clientsOf, nodesFlag, storageId} from './_proxmox.ts';
import {filesOfSet} from '../step-parts.ts';

/** IANA's port for NVMe over Fabrics. */
const NVME_PORT = 4420;

export function nvmeStep(disks: readonly SharedDisk[], {network}: ExportContext): SetupStep {
	const hosts = hostsOf(disks);
	const retried = disks.filter(({keepsTrying}) => keepsTrying !== false);
	return {
		title: 'NVMe/TCP',
		left: disks.flatMap(disk => [
			`On ${formatNameRanges(controllersOf(disk))}, create the namespace ${disk.name} for the host NQNs ` +
				`(\`/etc/nvme/hostnqn\`) of ${formatNameRanges(hostsOf([disk]))}, with discovery on port ${NVME_PORT}.`,
			...protectionLeft(network, disk),
		]),
		packages: [{on: hosts, names: ['nvme-cli']}],
		files: hosts.flatMap(device => [
			...filesOfSet(device, 'nvme', [
				[
					'/etc/nvme/discovery.conf',
					fileText(uniq(disks.flatMap(disk => discoveryLines(network, disk, device)))),
				],
				[
					'/etc/udev/rules.d/70-nvme-timeouts.rules',
					fileText(uniq(disks.flatMap(disk => timeoutRules(disk, device)))),
				],
			]),
			...retryFiles(device, {
				set: 'nvme',
				connect: 'nvme connect-all',
				tests: retried
					.flatMap(disk => pathsFrom(disk, device))
					.map(
						({own: initiator, target}) =>
							`grep -qsw traddr=${target.address},trsvcid=${NVME_PORT},host_traddr=${initiator.address} /sys/class/nvme/*/address`,
					),
			}),
		]),
		commands: [
			...runOn(hosts, [
				'sh apply.sh install nvme',
				'udevadm control --reload',
				'modprobe nvme-tcp',
				'echo nvme-tcp >/etc/modules-load.d/nvme-tcp.conf',
				'nvme connect-all',
				'systemctl enable nvmf-autoconnect',
			]),
			...runOn(hostsOf(retried), 'systemctl enable nvme-retry'),
			...disks.flatMap(disk => [
				...sharedLvm(network, disk, '/dev/disk/by-id'),
				...nvmeStorage(network, disk),
			]),
		],
		check: instruction('`nvme list-subsys` shows every path as `live` on each server.'),
	};
}

/**
 * Adds the subsystem as a storage of the type `nvmeof` (pve-storage, NVMeOFPlugin.pm and NVMeOF.pm), which takes over the paths that
 * are connected. It connects a missing one from every node, by any NIC, and never gives a path up. So it is left out where the design
 * has other paths or timeouts. The preset also stands for 9.2, which lacks the type.
 */
function nvmeStorage(network: Network, disk: SharedDisk): readonly Commands[] {
	const {nodes} = clientsOf(network, disk.initiators);
	const paths = nodes.map(node => pathsFrom(disk, node));
	const [portals, ...otherPortals] = new Set(
		paths.map(own =>
			own
				.map(({target: {address}}) => bracketed(address))
				.sort()
				.join(','),
		),
	);
	const fits =
		network.cluster?.preset === 'proxmox-ve-9' &&
		disk.keepsTrying !== false &&
		otherPortals.length === 0 &&
		paths.flat().every(({own}) => !needsBinding(network, own));
	if (!fits || portals === undefined) return [];
	const command =
		`pvesm add nvmeof ${storageId(network, disk.store)}-nvme --subsysnqn <NQN-OF-${disk.name}> --portals '${portals}' ` +
		`--fast-io-fail-tmo ${timeout(noPathWaitMsOf(disk))} --content none${nodesFlag(network, nodes)}`;
	const note =
		'only with Proxmox VE 9.3 or later, and once for each subsystem that `nvme list-subsys` shows';
	return runOnFirst(nodes, [command], note);
}

const timeout = (ms: number | null): string => (ms === null ? '-1' : seconds(ms));

const discoveryLines = (network: Network, disk: SharedDisk, host: DeviceId): readonly string[] =>
	pathsFrom(disk, host).map(
		({own: initiator, target}) =>
			`--transport=tcp --traddr=${target.address} --trsvcid=${NVME_PORT} --host-traddr=${initiator.address}` +
			(needsBinding(network, initiator) ? ` --host-iface=${initiator.port}` : '') +
			` --ctrl-loss-tmo=${timeout(disk.keepsTrying === false ? noPathWaitMsOf(disk) : null)}`,
	);

/** Returns udev rules that set how long requests wait without a path. nvme-cli 2.3 of Debian 12 has no option for that. */
function timeoutRules(disk: SharedDisk, host: DeviceId): readonly string[] {
	const waitMs = disk.keepsTrying === false ? null : noPathWaitMsOf(disk);
	return pathsFrom(disk, host).map(
		({target}) =>
			`ACTION=="add|change", SUBSYSTEM=="nvme", ATTR{address}=="traddr=${target.address},*", ATTR{fast_io_fail_tmo}="${timeout(waitMs)}"`,
	);
}

export function hbaStep(disks: readonly SharedDisk[], {network}: ExportContext): SetupStep {
	const hosts = hostsOf(disks);
	const multipathed = (some: readonly SharedDisk[]): readonly SharedDisk[] =>
		some.filter(({multipath}) => multipath !== null);
	const iscsi = network.workload.sharedDisks.filter(disk => diskServer(disk) === 'tgtd');
	const withConf = intersection(hosts, hostsOf(multipathed(iscsi)));
	const setup = multipathSetup(network, difference(hosts, withConf), host =>
		disks.filter(({initiators}) => devicesOfEnds(initiators).includes(host)),
	);
	const kinds = new Set(disks.map(({initiator}) => (initiator === 'fc' ? 'Fibre Channel' : 'SAS')));
	return {
		title: formatNameRanges([...kinds]),
		...setup.note,
		left: [
			...disks.flatMap(disk => [
				`On ${formatNameRanges(controllersOf(disk))}, create the LUN ${disk.name} and map it to the HBAs in the ` +
					`table.${disk.initiator === 'fc' ? ' Zone any Fibre Channel switches likewise: a design has no WWPNs, so no zoning is exported.' : ''}`,
				...protectionLeft(network, disk),
			]),
			...when(
				withConf.length > 0,
				`The multipath.conf of ${formatNameRanges(withConf)} has the timeouts of iSCSI: add those of the other disks in a \`multipaths\` section.`,
			),
		],
		packages: [{on: hostsOf(multipathed(disks)), names: [multipathPackage(network)]}],
		files: setup.files,
		tables: [{head: ['LUN', 'HBA', 'Target port'], rows: disks.flatMap(pathRows)}],
		commands: [
			...setup.commands,
			...runOn(
				hosts,
				'for scan in /sys/class/scsi_host/host*/scan; do echo "- - -" >"$scan"; done',
			),
			...disks.flatMap(disk =>
				sharedLvm(network, disk, disk.multipath === null ? '/dev/disk/by-id' : '/dev/mapper'),
			),
		],
		check: pathsCheck(multipathed(disks).length === 0 ? 'lsblk' : 'multipath -ll', disks),
	};
}

function pathRows(disk: SharedDisk): readonly (readonly string[])[] {
	return disk.initiators.flatMap(({device}) =>
		pathsFrom(disk, device).map(({own: initiator, target}) => [
			disk.name,
			portKey(initiator),
			portKey(target),
		]),
	);
}

function sharedLvm(network: Network, disk: SharedDisk, folder: string): readonly Commands[] {
	const {nodes} = clientsOf(network, disk.initiators);
	const note = `with the empty disk’s device under ${folder}`;
	return runOnFirst(nodes, lvmCommands(network, disk), note);
}
