/** The set-up that all SAN disks share: dm-multipath, LVM, and the tasks on the array. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {SharedDisk} from '../../../model/network/workload.types.ts';
import {
	fileText,
	formatNameRanges,
	seconds,
	serviceUnit,
	when,
	enabledAndRestarted,
} from '../../procedures/blocks.ts';
import {runOn, instruction} from '../../procedures/shell.ts';
import {isRhel, namesOf} from '../../procedures/servers.ts';
import type {ServerFile, SetupStep} from '../export.types.ts';
import {clientsOf, sharedLvmLines} from './_proxmox.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';
import type {Instruction} from '../../procedures/step.types.ts';
import {filesOfSet} from '../step-parts.ts';

export const multipathPackage = (network: Network): string =>
	isRhel(network) ? 'device-mapper-multipath' : 'multipath-tools';

/** pve-devel, "multipath: cluster-wide config, storage and health overview". Its drop-ins take precedence over multipath.conf. */
const MANAGED_MULTIPATH =
	'If you let Proxmox VE 9.3 or later manage multipath for the whole cluster (`/etc/pve/multipath.cfg`), keep the `polling_interval`, ' +
	'`no_path_retry` and `fast_io_fail_tmo` of this multipath.conf, because the verdict relies on them.';

/** Sets up multipath on the hosts that have a disk with several paths. */
export function multipathSetup(
	network: Network,
	hosts: readonly DeviceId[],
	disksOf: (host: DeviceId) => readonly SharedDisk[],
): Required<Pick<SetupStep, 'files' | 'commands'>> & {readonly note: Pick<SetupStep, 'text'>} {
	const multipathed = hosts.filter(host => formatMultipathConf(disksOf(host)) !== null);
	const isManageable = network.cluster?.preset === 'proxmox-ve-9' && multipathed.length > 0;
	return {
		note: isManageable ? {text: MANAGED_MULTIPATH} : {},
		files: multipathed.flatMap(device =>
			filesOfSet(device, 'multipath', [
				['/etc/multipath.conf', formatMultipathConf(disksOf(device)) ?? ''],
			]),
		),
		commands: runOn(multipathed, [
			'sh apply.sh install multipath',
			...enabledAndRestarted('multipathd'),
		]),
	};
}

/** Writes multipath.conf. It uses `overrides`, because the built-in table of arrays takes precedence over `defaults`. */
export function formatMultipathConf(disks: readonly SharedDisk[]): string | null {
	const disk = disks.find(({multipath}) => multipath !== null);
	if (!disk?.multipath) {
		return null;
	}
	const {pollingIntervalMs, noPathWaitMs} = disk.multipath;
	const checks = noPathWaitMs === null ? 'queue' : noPathWaitMs / pollingIntervalMs;
	return fileText([
		'defaults {',
		'\tfind_multipaths yes',
		`\tpolling_interval ${seconds(pollingIntervalMs)}`,
		'}',
		'overrides {',
		`\tno_path_retry ${checks === 0 ? 'fail' : checks}`,
		`\tfast_io_fail_tmo ${seconds(disk.replacementTimeoutMs ?? 0)}`,
		'}',
	]);
}

type Retry = {
	readonly set: string;
	readonly connect: string;
	/** A command for each path, which succeeds once the path is connected. */
	readonly tests: readonly string[];
};

/**
 * Returns a unit that retries until all paths are connected. The packages' units try only once, and after a power cut
 * the array boots later than its hosts.
 */
export function retryFiles(device: DeviceId, {set, connect, tests}: Retry): readonly ServerFile[] {
	if (tests.length === 0) {
		return [];
	}
	const script = `/usr/local/sbin/${set}-retry`;
	const unit = serviceUnit(`Connect ${set} paths until all are there`, script, {
		service: ['Restart=on-failure', 'RestartSec=10'],
	});
	return filesOfSet(device, set, [
		[script, fileText(['#!/bin/sh', connect, 'set -e', ...new Set(tests)]), 0o755],
		[`/etc/systemd/system/${set}-retry.service`, unit],
	]);
}

export function protectionLeft(
	network: Network,
	{name, initiators, protection}: SharedDisk,
): readonly string[] {
	const {others} = clientsOf(network, initiators);
	return [
		...when(
			protection === 'cluster-lvm' && others.length > 0,
			`Set up shared LVM (lvmlockd) on ${name} for ${formatNameRanges(others)}.`,
		),
		...when(protection === 'single-user', `Make sure that only one server at a time uses ${name}.`),
	];
}

export const lvmCommands = (
	network: Network,
	{name, store, initiators}: SharedDisk,
): readonly string[] =>
	sharedLvmLines(
		network,
		{store, nodes: clientsOf(network, initiators).nodes},
		`<DEVICE-OF-${name}>`,
	);

export const hostsOf = (disks: readonly SharedDisk[]): readonly DeviceId[] =>
	uniq(disks.flatMap(({initiators}) => devicesOfEnds(initiators)));

export const pathsCheck = (command: string, disks: readonly SharedDisk[]): Instruction =>
	instruction(
		`\`${command}\` shows every path of ${formatNameRanges(namesOf(disks))} on each server.`,
	);
