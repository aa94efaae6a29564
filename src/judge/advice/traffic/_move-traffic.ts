/** Moves migration, replication or backup to another network, by a setting that the design's release has. */
import {type InterfaceChoice, interfaceNames} from '../../../model/network/interface-choice.ts';
import {hasReplicationNetwork} from '../../../model/network/queries/release.ts';
import {networkText} from '../../../model/workload/roles.ts';
import type {DesignAsWritten, Repair} from '../_change.ts';
import {changeKey} from '../_repair.ts';

type Move = {
	readonly id: string;
	readonly kind: 'migration' | 'replication' | 'backup';
	readonly over: InterfaceChoice;
};

export function proposeTrafficMove({network}: DesignAsWritten, {id, kind, over}: Move): Repair {
	const followsMigration = kind === 'replication' && !hasReplicationNetwork(network);
	const setting = followsMigration ? 'migration' : kind;
	const target =
		kind === 'backup'
			? `the backup server’s address on ${interfaceNames(over)}`
			: networkText(network, over);
	return {
		id,
		title: `Move ${setting} to ${target}.${followsMigration ? ' Before Proxmox VE 9, replication follows it.' : ''}`,
		change: changeKey(['traffic', setting, 'over'], over),
	};
}
