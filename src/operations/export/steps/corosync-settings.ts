/** Where a tool has written corosync.conf: the design's file takes its place. */
import {when} from '../../procedures/blocks.ts';
import {runOn, runOnFirst} from '../../procedures/shell.ts';
import {beyondPvecm, corosyncText} from '../corosync.ts';
import {isRhel, proxmoxVersion} from '../../procedures/servers.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {clusterCheck} from './cluster.ts';

const TITLE = 'corosync’s settings';

export function corosyncSettingsStep({network, lab}: ExportContext): SetupStep | null {
	const {cluster} = network;
	if (cluster === null) {
		return null;
	}
	const members = memberIds(network);
	if (isRhel(network)) {
		return {
			title: TITLE,
			commands: [
				...runOn(members, 'sh apply.sh install corosync'),
				...runOnFirst(members, 'pcs cluster start --all --wait'),
			],
			check: clusterCheck(cluster),
		};
	}
	const lines = beyondPvecm(corosyncText(lab, cluster), cluster);
	if (proxmoxVersion(network) === 0 || lines.length === 0) {
		return null;
	}
	const daemons = ['corosync', ...when(cluster.qdevice !== null, 'corosync-qdevice')];
	return {
		title: TITLE,
		text: `The design was proven with settings that pvecm does not write: ${lines.map(line => `\`${line}\``).join(', ')}.`,
		commands: [
			...runOnFirst(
				members,
				'sh apply.sh pve-corosync',
				'to put the design’s file in place with the next `config_version`',
			),
			...runOn(
				members,
				`systemctl restart ${daemons.join(' ')}`,
				'one after the other and while HA is not active',
			),
		],
		check: clusterCheck(cluster),
	};
}
