/**
 * Everything of a design that a live lab would write into a file, hand to a daemon as an argument, or call a container
 * by: what could be taken for something else there.
 */
import {formatCorosyncConf} from '../../src/engines/docker/corosync/corosync-conf.ts';
import {deviceSteps} from '../../src/engines/docker/addressing.ts';
import {hostsText} from '../../src/engines/docker/host-names.ts';
import {deviceSpec} from '../../src/engines/docker/containers.ts';
import {setupScript} from '../../src/engines/docker/layer2/steps.ts';
import {addressCommand, addressFiles} from '../../src/engines/docker/workload/address-files.ts';
import {cephPool} from '../../src/model/network/queries/ceph-pool.ts';
import {formatLabCephConf, monitorMapWords} from '../../src/engines/docker/workload/ceph-conf.ts';
import {volumeMountWords} from '../../src/engines/docker/workload/gluster.ts';
import {initiatorWords} from '../../src/engines/docker/workload/shared-disks.ts';
import {folderStamp} from '../../src/cli/runs/run-folder.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {tunnelDaemon} from '../../src/model/overlays/index.ts';
import {sampleSecrets} from './overlays.ts';

/** One text a line; a text may hold several lines itself. */
export function labWords(network: Network): readonly string[] {
	return [
		folderStamp('2026-01-01T00:00:00Z', network.name),
		...network.cables.map(({id}) => `captures/${id}.pcap`),
		...(network.cluster === null ? [] : [formatCorosyncConf(network.cluster)]),
		...containerWords(network),
		...tunnelWords(network),
		...workloadWords(network),
	];
}

function containerWords(network: Network): readonly string[] {
	return network.devices.flatMap(device => [
		setupScript(deviceSteps(network, device)),
		hostsText(network, device),
		JSON.stringify(
			deviceSpec(device, {
				identity: {run: '0123456789ab', owner: 'nobody', design: network.name, image: 'node'},
				sharesNics: false,
				mountsVolumes: true,
				shares: null,
			}),
		),
	]);
}

function tunnelWords(network: Network): readonly string[] {
	return network.overlays.flatMap(overlay =>
		overlay.members.flatMap(({device}) => {
			const secrets = sampleSecrets(overlay);
			const {files, setup, command} = tunnelDaemon({
				network,
				overlay,
				device,
				secrets,
			});
			return [
				...files.flatMap(({path, text}) => [path, text]),
				...setup.map(words => words.join(' ')),
				command.join(' '),
			];
		}),
	);
}

function workloadWords(network: Network): readonly string[] {
	const {ceph, gluster, sharedDisks, addresses} = network.workload;
	return [
		...(ceph === null
			? []
			: [
					formatLabCephConf(ceph, 'fsid', cephPool(network)),
					monitorMapWords(ceph, 'fsid').join(' '),
				]),
		...gluster.map(volume => volumeMountWords(volume).join(' ')),
		...sharedDisks.flatMap(disk =>
			disk.initiators.map(({device}) => initiatorWords(network, disk, device).join(' ')),
		),
		...addresses.flatMap(address =>
			address.holders.flatMap(holder => [
				...addressFiles(address, holder).flatMap(({path, content}) => [path, content]),
				addressCommand(`address:${address.name}`, address, holder).join(' '),
			]),
		),
	];
}
