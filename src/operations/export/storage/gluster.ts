/** A Gluster volume with the options that it was proven with, and its clients. */
import {compact} from 'es-toolkit/array';
import {isIpv6} from '../../../core/address-family.ts';
import {joined} from '../../../core/text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {GlusterVolume} from '../../../model/network/workload.types.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';
import {formatNameRanges, seconds, when, wrapShellCommand} from '../../procedures/blocks.ts';
import {runOn, instruction, runOnFirst} from '../../procedures/shell.ts';
import type {Commands} from '../../procedures/step.types.ts';
import {proxmoxVersion, addressesOf} from '../../procedures/servers.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {clientsOf, mountCommands, nodesFlag, storageId} from './_proxmox.ts';

/** Gluster speaks only one address family. The package's glusterd.vol has the option for IPv6 as a comment. */
const TO_IPV6 = [
	String.raw`sed -i 's/^#\(.*address-family inet6\)/\1/' /etc/glusterfs/glusterd.vol`,
	'systemctl try-restart glusterd',
];

const usesIpv6 = (bricks: GlusterVolume['bricks']): boolean =>
	bricks.some(({address}) => isIpv6(address));

export function glusterStep(volume: GlusterVolume, {network}: ExportContext): SetupStep {
	const {name, bricks, arbiter, clients} = volume;
	const servers = devicesOfEnds(bricks);
	const folder = `/srv/gluster/${name}`;
	return {
		title: `Gluster volume ${name}`,
		left: [
			`Mount a file system for the brick at \`${folder}\` on ${formatNameRanges(servers)}.`,
			...when(
				volume.distributedWith.length > 0,
				'The commands create each replica set as a volume of its own. ' +
					`For one distributed volume, skip the steps for ${joined(volume.distributedWith)}, and add those bricks with \`gluster volume add-brick ${name}\`.`,
			),
			...when(
				usesIpv6(bricks),
				'Gluster 11’s clients misread an IPv6 address. With that version, mount the volume by a host name.',
			),
		],
		packages: [
			{on: servers, names: ['glusterfs-server']},
			{on: devicesOfEnds(clients), names: ['glusterfs-client']},
		],
		commands: [
			...runOn(servers, [...(usesIpv6(bricks) ? TO_IPV6 : []), 'systemctl enable --now glusterd']),
			...runOnFirst(servers, [
				...bricks.slice(1).map(({address}) => `gluster peer probe ${address}`),
				...wrapShellCommand([
					// Script mode: it would ask whether two bricks are meant, and take the next line for the answer.
					`gluster --mode=script volume create ${name}`,
					...when(bricks.length > 1, `replica ${bricks.length}`),
					...when(arbiter, 'arbiter 1'),
					...bricks.map(({address}) => `${address}:${folder}/brick`),
				]),
				...optionsOf(volume).map(option => `gluster volume set ${name} ${option}`),
				`gluster volume start ${name}`,
			]),
			...clientCommands(network, volume),
		],
		check: instruction(`\`gluster volume status ${name}\` shows ${bricks.length} bricks online.`),
	};
}

function optionsOf(volume: GlusterVolume): readonly string[] {
	const {pingTimeoutMs, frameTimeoutMs, quorum, serverQuorum, bricks} = volume;
	return compact([
		`network.ping-timeout ${seconds(pingTimeoutMs)}`,
		`network.frame-timeout ${seconds(frameTimeoutMs)}`,
		...when(bricks.length > 1, `cluster.quorum-type ${quorum.type}`),
		quorum.type === 'fixed' && `cluster.quorum-count ${quorum.count}`,
		`cluster.server-quorum-type ${serverQuorum ? 'server' : 'none'}`,
	]);
}

/** Proxmox VE 9 has no storage of the type glusterfs, and IPv6 needs a mount option: there a mounted folder stands in. */
function clientCommands(
	network: Network,
	{name, bricks, clients}: GlusterVolume,
): readonly Commands[] {
	const {nodes, others} = clientsOf(network, clients);
	const hasPlugin = proxmoxVersion(network) < 9 && !usesIpv6(bricks);
	const [first = '', ...spare] = addressesOf(bricks);
	const [id, folder] = [storageId(network, `gluster:${name}`), `/mnt/${name}`];
	// mount.glusterfs splits the list of further servers at each colon.
	const further = usesIpv6(bricks)
		? ['xlator-option=transport.address-family=inet6']
		: when(spare.length > 0, `backup-volfile-servers=${spare.join(':')}`);
	const options = ['_netdev', 'nofail', 'x-systemd.automount', ...further].join(',');
	const storage = hasPlugin
		? `glusterfs ${id} --server ${first}${spare[0] === undefined ? '' : ` --server2 ${spare[0]}`} --volume ${name}`
		: `dir ${id} --path ${folder} --is_mountpoint yes --shared 1`;
	return [
		...runOn(
			hasPlugin ? others : [...nodes, ...others],
			mountCommands(`${first}:/${name}`, folder, `glusterfs ${options}`),
		),
		...runOnFirst(nodes, `pvesm add ${storage} --content images${nodesFlag(network, nodes)}`),
	];
}
