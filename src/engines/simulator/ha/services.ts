/** Tracks which guests run on which host, and records each change. */
import {uniq} from 'es-toolkit/array';
import type {MoveOrder} from '../../../model/cluster/ha/ha.types.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import type {Replicas} from '../../../model/cluster/ha/replicas.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {askedMoves, stoppedGuests} from '../../interface/guests-by-hand.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	hasActiveManager,
	movedGuests,
	reachableHosts,
} from '../../../model/network/queries/moved-guests.ts';
import {activeEffects, isPowered, type World} from '../world.ts';
import {
	haGuests,
	migrationObstacle,
	startObstacle,
	takesDiskAlong,
	unmanagedLoad,
} from '../../../model/workload/ha-rules.ts';
import type {Ha} from './ha.types.ts';

/** Creates the HA state, or returns `null` if no manager has anything to do. */
export function createHa(network: Network, beforePowerChanges: () => void): Ha | null {
	const guests = movedGuests(network);
	const replicas: Replicas = new Map();
	return !hasActiveManager(network)
		? null
		: {
				services: haGuests(network),
				designed: new Map(guests.map(guest => [guest.name, guest])),
				replicas,
				refusesDisk: [],
				filesSince: new Map(),
				otherGuests: unmanagedLoad(network),
				dismissed: new Set(),
				dropped: new WeakSet(),
				takenMoves: new Map(),
				diskHosts: new Map(),
				joined: new Set(),
				running: new Map(),
				isQuorate: new Map(),
				agents: new Map(),
				migrations: {byGuest: new Map(), withoutPath: new Set(), isTicking: false},
				watchdogs: new Map(),
				beforePowerChanges,
			};
}

export type HaGuestOnNode = {readonly ha: Ha; readonly guest: string; readonly on: DeviceId};

export function isRunning({ha, guest, on}: HaGuestOnNode): boolean {
	return ha.running.get(on)?.has(guest) === true;
}

export const stoppedServices = (world: World): ReadonlySet<string> =>
	stoppedGuests(activeEffects(world));

function canStart({network}: World, {ha, guest, on}: HaGuestOnNode): boolean {
	const designed = ha.designed.get(guest);
	if (designed !== undefined && takesDiskAlong(designed)) {
		return diskHostOf(ha, designed) === on;
	}
	return (
		designed !== undefined &&
		startObstacle(network, designed, on) === null &&
		!ha.refusesDisk.some(refuses => refuses(guest, on))
	);
}

const diskHostOf = ({diskHosts}: Ha, {name, server}: Guest): DeviceId =>
	diskHosts.get(name) ?? server;

/** The moves that an admin has asked for and the manager has not taken yet, also those back at the end of a fault. */
export function listMoveOrders(world: World, {takenMoves, designed}: Ha): readonly MoveOrder[] {
	const asked = askedMoves(activeEffects(world));
	return uniq([...asked.keys(), ...takenMoves.keys()]).flatMap(name => {
		const [guest, effect] = [designed.get(name), asked.get(name)];
		const take = (): void => {
			if (effect === undefined) takenMoves.delete(name);
			else takenMoves.set(name, effect);
		};
		return guest === undefined || effect === takenMoves.get(name)
			? []
			: {name, to: effect?.to ?? guest.server, take};
	});
}

export function startService(world: World, place: HaGuestOnNode): boolean {
	if (!canStart(world, place)) {
		return false;
	}
	setRunning(world, place, true);
	return true;
}

export function stopService(
	world: World,
	place: HaGuestOnNode & {readonly movesTo?: DeviceId},
): void {
	setRunning(world, place, false);
}

/** A guest stays if its disk is missing at one end, or it already runs on the target. */
export function canMigrate(world: World, place: HaGuestOnNode, to: DeviceId): boolean {
	const there: HaGuestOnNode = {...place, on: to};
	const designed = place.ha.designed.get(place.guest);
	if (designed === undefined || !isPowered(world, to) || isRunning(there)) {
		return false;
	}
	if (takesDiskAlong(designed)) {
		return (
			diskHostOf(place.ha, designed) === place.on &&
			migrationObstacle(world.network, designed, to) === null
		);
	}
	const hosts = reachableHosts(designed);
	const isDiskLeftBehind = designed.storage === 'local' && !hosts.includes(place.on);
	// A live migration starts the virtual machine on its target.
	return hosts.includes(to) && !isDiskLeftBehind && (!movesLive(place) || canStart(world, there));
}

export const movesLive = (place: HaGuestOnNode): boolean =>
	place.ha.designed.get(place.guest)?.kind === 'vm' && isRunning(place);

/** Ends a migration. A VM goes on at its target, and a container stops until the manager starts it there. */
export function handOver(world: World, place: HaGuestOnNode, to: DeviceId): void {
	const isLive = movesLive(place);
	place.ha.diskHosts.set(place.guest, to);
	setRunning(world, {...place, ...(!isLive && {movesTo: to})}, false);
	if (isLive) {
		setRunning(world, {...place, on: to}, true);
	}
}

/** Stops all guests of a host that has lost power. */
export function losePowerOf(world: World, ha: Ha, on: DeviceId): void {
	for (const guest of [...(ha.running.get(on) ?? [])]) {
		setRunning(world, {ha, guest, on}, false);
	}
}

function setRunning(
	{journal}: World,
	{ha, guest, on, ...move}: HaGuestOnNode & {readonly movesTo?: DeviceId},
	held: boolean,
): void {
	const here = ha.running.get(on) ?? new Set<string>();
	ha.running.set(on, here);
	if (here.has(guest) !== held) {
		here[held ? 'add' : 'delete'](guest);
		journal.record({kind: 'holder', node: on, of: `service:${guest}`, held, ...move});
	}
}
