/** The networks and limits of migration and replication. Only what the design names is set, because nothing else was tested. */
import {compact} from 'es-toolkit/array';
import {MIGRATIONS_AT_ONCE} from '../../../model/network/traffic.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {fittingLimits} from '../../../model/workload/traffic/fitting-limits.ts';
import {migrationEnds} from '../../../model/workload/traffic/networks.ts';
import {kibPerSecond, when, wrapShellCommand} from '../../procedures/blocks.ts';
import {runOnFirst} from '../../procedures/shell.ts';
import {
	proxmoxVersion,
	addressesOf,
	hasReplicatedGuests,
	linkEndsOf,
} from '../../procedures/servers.ts';
import {subnetFor} from '../../procedures/subnet-for.ts';
import type {SetupStep} from '../export.types.ts';
import {intersects} from '../../../core/lists.ts';

const TITLE = 'Migration network';

const migrationOnLink = (limitBps: number): string =>
	`Migrations share a network with corosync. To leave it room, limit them: \`pvesh set /cluster/options --bwlimit migration=${kibPerSecond(limitBps)}\`.`;

/** pve-guest-common, Replication.pm, takes the job's `rate` alone, in MB/s. */
const replicationOnLink = (limitBps: number): string =>
	'Replication shares a network with corosync, and ignores the datacenter’s `bwlimit`. ' +
	`To leave it room, limit every job: \`pvesr update <JOB> --rate ${limitBps / 8e6}\`.`;

const NO_REPLICATION_NETWORK =
	'Before version 9, Proxmox VE replicates over the migration network. The design’s replication network needs an upgrade.';

export function migrationStep(network: Network): SetupStep | null {
	const {replication, guestLimitBps} = network.traffic;
	const version = proxmoxVersion(network);
	const options = version === 0 ? [] : optionsOf(network);
	const suggested = unlimitedOnLinks(network);
	const left = [
		...when(replication.ends !== null && version < 9, NO_REPLICATION_NETWORK),
		...when(
			guestLimitBps !== null,
			`Set \`rate=${(guestLimitBps ?? 0) / 8e6}\` (MB/s) on every guest’s NIC.`,
		),
	];
	if (version === 0) {
		return null;
	}
	const commands = when(
		options.length > 0,
		...wrapShellCommand(['pvesh set /cluster/options', ...options]),
	);
	return {
		title: TITLE,
		left,
		...(suggested.length > 0 && {
			text: `${suggested.join(' ')} The design was judged without that.`,
		}),
		commands: runOnFirst(
			memberIds(network),
			commands,
			'to set the networks and limits of the design',
		),
	};
}

/** Suggests limits for migration and replication that share a network with a corosync link and have none. */
function unlimitedOnLinks(network: Network): readonly string[] {
	const {migration, replication} = network.traffic;
	const migratesOnLinks = isOnLinks(network);
	const replicatesOnLinks =
		hasReplicatedGuests(network) &&
		(replication.ends === null || proxmoxVersion(network) < 9
			? migratesOnLinks
			: isOnLinks(network, replication.ends));
	const migrates = migratesOnLinks && migration.limitBps === null;
	const replicates = replicatesOnLinks && replication.limitBps === null;
	return (migrates || replicates ? fittingLimits(network) : []).flatMap(({kind, megabits}) => [
		...when(migrates && kind === 'migration', migrationOnLink(megabits * 1e6)),
		...when(replicates && kind === 'replication', replicationOnLink(megabits * 1e6)),
	]);
}

function optionsOf(network: Network): readonly string[] {
	const {migration, migrationsAtOnce, replication} = network.traffic;
	const subnet = subnetFor(network, migration.ends ?? []);
	const replicationSubnet =
		proxmoxVersion(network) < 9 ? null : subnetFor(network, replication.ends ?? []);
	return compact([
		subnet !== null && `--migration type=secure,network=${subnet}`,
		replicationSubnet !== null && `--replication type=secure,network=${replicationSubnet}`,
		migration.limitBps !== null && `--bwlimit migration=${kibPerSecond(migration.limitBps)}`,
		...when(migrationsAtOnce !== MIGRATIONS_AT_ONCE, `--max_workers ${migrationsAtOnce}`),
	]);
}

function isOnLinks(network: Network, ends = migrationEnds(network)): boolean {
	return intersects(addressesOf(ends), addressesOf(linkEndsOf(network)));
}
