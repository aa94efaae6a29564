/** What is compared of migration, replication and backup. */
import {formatRateBps} from '../../core/quantity-text.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {backupEnd, migrationEnds, replicationEnds} from '../../model/workload/traffic/networks.ts';
import {formatAddressList} from './machines.ts';
import type {Add, Amount} from './traits.types.ts';

export function namesTransfers({traffic: {migration, replication}}: Network): boolean {
	return migration.ends !== null || migration.limitBps !== null || replication.ends !== null;
}

export function addTransfers(network: Network, add: Add): void {
	add('migration network', formatAddressList(migrationEnds(network)));
	add('replication network', formatAddressList(replicationEnds(network)));
	add('bandwidth limit of migrations', limitOf(network.traffic.migration.limitBps));
	if (network.traffic.migration.limitBps !== null) {
		const amount = network.traffic.migrationsAtOnce;
		add('migrations at once', {amount, text: String(amount), worse: 'more'});
	}
}

export function addReplicationLimit({traffic}: Network, add: Add): void {
	add('bandwidth limit of replications', limitOf(traffic.replication.limitBps));
}

export function addBackup(network: Network, add: Add): void {
	const {backup} = network.traffic;
	const [end] = memberIds(network).flatMap(device => backupEnd(network, device) ?? []);
	add('backup server', end?.address ?? 'none');
	if (backup !== null) {
		add('time between backups', formatDurationMs(backup.everyMs), 'minor');
		add('bandwidth limit of backups', limitOf(backup.limitBps));
	}
}

const limitOf = (limitBps: number | null): Amount | string =>
	limitBps === null ? 'none' : {amount: limitBps, text: formatRateBps(limitBps), worse: 'more'};
