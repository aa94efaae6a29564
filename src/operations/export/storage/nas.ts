/**
 * Exports NFS and SMB shares with the mount options that were tested, which are the defaults: `hard` for NFS and
 * `soft` for SMB.
 */
import {bracketed} from '../../../core/address-family.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import type {SharedDisk} from '../../../model/network/workload.types.ts';
import {formatNameRanges} from '../../procedures/blocks.ts';
import {runOn, instruction, runOnFirst} from '../../procedures/shell.ts';
import type {Commands} from '../../procedures/step.types.ts';
import {isRhel, proxmoxVersion, addressesOf} from '../../procedures/servers.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {clientsOf, mountCommands, nodesFlag, storageId} from './_proxmox.ts';

export function nasStep(shares: readonly SharedDisk[], {network}: ExportContext): SetupStep {
	const nfs = isRhel(network) ? 'nfs-utils' : 'nfs-common';
	return {
		title: 'File shares',
		left: shares.map(
			({name, target, initiator, initiators, standby}) =>
				`On ${target.device}, share a folder for ${name} by ${initiator.toUpperCase()}, writable for root at ` +
				`${formatNameRanges(addressesOf(initiators))}.${
					standby.length === 0
						? ''
						: ` Let its address ${target.address} fail over to ${formatNameRanges(standby.map(path => portKey(path.target)))}.`
				}`,
		),
		packages: shares.map(({initiator, initiators}) => ({
			on: clientsOf(network, initiators).others,
			names: [initiator === 'nfs' ? nfs : 'cifs-utils'],
		})),
		commands: shares.flatMap(share => mounts(network, share)),
		check: instruction(
			`\`${proxmoxVersion(network) > 0 ? 'pvesm status' : 'findmnt'}\` shows each share on every client.`,
		),
	};
}

function mounts(network: Network, share: SharedDisk): readonly Commands[] {
	const {name, store, target, initiator, initiators} = share;
	const {nodes, others} = clientsOf(network, initiators);
	const common = `${storageId(network, store)} --server ${target.address} --content images,rootdir${nodesFlag(network, nodes)}`;
	const [storage, source, options] =
		initiator === 'nfs'
			? [
					`nfs ${common} --export <PATH-OF-${name}>`,
					`${bracketed(target.address)}:<PATH-OF-${name}>`,
					'nfs hard,bg,_netdev',
				]
			: [
					`cifs ${common} --share <SHARE-OF-${name}> --username <USER> --password`,
					`//${target.address}/<SHARE-OF-${name}>`,
					'cifs soft,_netdev,credentials=<CREDENTIALS-FILE>',
				];
	return [
		...runOnFirst(nodes, `pvesm add ${storage}`),
		...runOn(others, mountCommands(source, `/mnt/${name}`, options)),
	];
}
