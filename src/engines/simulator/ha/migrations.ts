/**
 * The migrations of HA guests. An LRM hands each to one of its workers, and goes on with its rounds (LRM.pm, run_workers). A
 * worker that cannot connect fails at once (QemuMigrate.pm, prepare), and the manager then orders the migration again.
 */
import {takesDiskAlong} from '../../../model/workload/ha-rules.ts';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Guest, StackEnd} from '../../../model/network/workload.types.ts';
import {migratedBytes} from '../../../model/workload/traffic/jobs.ts';
import {migrationRatesBps} from '../../../model/workload/traffic/migration-rates.ts';
import {
	migrationDataPairs,
	migrationPairs,
	type GuestMove,
} from '../../../model/workload/traffic/networks.ts';
import {migrationKey, NO_MIGRATION_PATH, removalForMigration} from '../../interface/migrations.ts';
import {carriesTcp} from '../workload/backoff.ts';
import {activeEffects, after, simulatedHostOf, type World} from '../world.ts';
import type {Ha, RunningMigration} from './ha.types.ts';
import {
	canMigrate,
	handOver,
	isRunning,
	movesLive,
	stopService,
	type HaGuestOnNode,
} from './services.ts';

/** An LRM looks after its workers once a second. */
const TICK_MS = 1000;

/** Linux drops a connection after this time without an acknowledgement (ip-sysctl, tcp_retries2). */
const STALL_MS_MAX = 924_600;

/** Starts a migration, or asks for its result. Returns `null` while it is on its way. */
export function migrateService(world: World, place: HaGuestOnNode, to: DeviceId): boolean | null {
	const {ha, guest: name, on: from} = place;
	const {byGuest} = ha.migrations;
	const known = byGuest.get(name);
	if (known?.hasSucceeded === null) {
		return null;
	}
	byGuest.delete(name);
	// A guest that runs here again has come back since, so that result is of an earlier order.
	if (known?.from === from && known.to === to && !(known.hasSucceeded && isRunning(place))) {
		return known.hasSucceeded;
	}
	return start(world, place, to);
}

function start(world: World, place: HaGuestOnNode, to: DeviceId): boolean | null {
	const {ha, guest: name, on: from} = place;
	const guest = ha.designed.get(name);
	const move = guest && {guest, from, to};
	if (move === undefined || !canMigrate(world, place, to) || !connects(world, ha, move)) {
		// The LRM shuts a container down before it tries the move (Resources/PVECT.pm, migrate).
		if (guest?.kind === 'container') {
			stopService(world, place);
		}
		return false;
	}
	const migration: RunningMigration = {
		...move,
		powerCycles: powerCyclesOf(world, move),
		leftBytes: movesLive(place) ? migratedBytes(move.guest) : offlineBytes(move.guest),
		stalledMs: 0,
		hasSucceeded: null,
	};
	record(world, migration, true);
	if (migration.leftBytes === 0) {
		end(world, ha, migration);
	} else {
		if (!movesLive(place)) {
			stopService(world, {...place, movesTo: to});
		}
		ha.migrations.byGuest.set(name, migration);
		keepTicking(world, ha);
	}
	return migration.hasSucceeded;
}

/** A container or a stopped VM sends only its local disk, and is down meanwhile. */
const offlineBytes = (guest: Guest): number => (takesDiskAlong(guest) ? guest.diskBytes : 0);

function connects(world: World, {migrations: {withoutPath}}: Ha, move: GuestMove): boolean {
	const {from, to} = move;
	const isOpen = hasPath(world, move, migrationPairs);
	if (!isOpen && !withoutPath.has(`${from} ${to}`)) {
		const text = `A migration from ${from} to ${to} found no path.`;
		world.journal.record({kind: 'note', topic: NO_MIGRATION_PATH, text, values: {from, to}});
	}
	withoutPath[isOpen ? 'delete' : 'add'](`${from} ${to}`);
	return isOpen;
}

function hasPath(world: World, move: GuestMove, pairsOf: typeof migrationPairs): boolean {
	const tcpEnd = ({device, address}: StackEnd) => ({host: simulatedHostOf(world, device), address});
	return (
		![move.from, move.to].some(node => simulatedHostOf(world, node).frozen) &&
		pairsOf(world.network, move).every(
			pair => pair !== null && carriesTcp(world, tcpEnd(pair[0]), tcpEnd(pair[1])),
		)
	);
}

const powerCyclesOf = (world: World, {from, to}: GuestMove): number =>
	simulatedHostOf(world, from).powerCycles + simulatedHostOf(world, to).powerCycles;

const unfinished = ({migrations}: Ha): readonly RunningMigration[] =>
	[...migrations.byGuest.values()].filter(({hasSucceeded}) => hasSucceeded === null);

function keepTicking(world: World, ha: Ha): void {
	if (ha.migrations.isTicking || unfinished(ha).length === 0) {
		return;
	}
	ha.migrations.isTicking = true;
	after(world, TICK_MS, () => {
		transfer(world, ha);
		ha.migrations.isTicking = false;
		keepTicking(world, ha);
	});
}

/** Sends one tick's worth of each migration that has a worker and a path. */
function transfer(world: World, ha: Ha): void {
	const {network} = world;
	const isAborted = (migration: RunningMigration): boolean =>
		migration.powerCycles !== powerCyclesOf(world, migration) || migration.stalledMs > STALL_MS_MAX;
	for (const migration of unfinished(ha).filter(isAborted)) {
		end(world, ha, migration);
	}
	const withWorker = [...groupBy(unfinished(ha), ({from}) => from).values()].flatMap(queue =>
		queue.slice(0, network.traffic.migrationsAtOnce),
	);
	for (const migration of withWorker) {
		migration.stalledMs = hasPath(world, migration, migrationDataPairs)
			? 0
			: migration.stalledMs + TICK_MS;
	}
	const sending = withWorker.filter(({stalledMs}) => stalledMs === 0);
	const ratesBps = migrationRatesBps(network, sending, removalForMigration(activeEffects(world)));
	for (const [index, migration] of sending.entries()) {
		migration.leftBytes -= ((ratesBps[index] ?? 0) * TICK_MS) / 8000;
		if (migration.leftBytes <= 0) {
			end(world, ha, migration);
		}
	}
}

function end(world: World, ha: Ha, migration: RunningMigration): void {
	const {guest, from, to, leftBytes} = migration;
	const place = {ha, guest: guest.name, on: from};
	migration.hasSucceeded =
		leftBytes <= 0 && hasQuorum(ha, migration) && canMigrate(world, place, to);
	if (migration.hasSucceeded) {
		handOver(world, place, to);
	}
	record(world, migration, false);
}

/** The guest's configuration moves through the cluster file system. */
const hasQuorum = ({isQuorate}: Ha, {from, to}: GuestMove): boolean =>
	[from, to].every(node => isQuorate.get(node)?.() === true);

function record({journal}: World, {guest, from, to}: GuestMove, held: boolean): void {
	journal.record({kind: 'holder', node: from, of: migrationKey(guest.name), held, movesTo: to});
}
