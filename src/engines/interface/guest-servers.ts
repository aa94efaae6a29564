/**
 * A server that is a guest has its guest's state. An engine says where the guest has been started, and applies the effects that follow:
 *
 *   the guest is started nowhere, or still boots     the server is off
 *   it has waited too long for its disk              the server is off, and needs no boot once the disk is back
 *   its host hangs                                   the server is frozen, and not even its kernel answers or forwards
 */
import type {DeviceId} from '../../core/ids.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {Network} from '../../model/network/network.types.ts';
import {haManagerOf} from '../../model/network/queries/moved-guests.ts';
import {timeMs} from '../../model/network/times.ts';
import type {GuestMachine} from '../../model/workload/guest-machines.ts';
import type {Effect} from './effect.types.ts';
import {CONTAINER_RESTART_MS, stoppedGuests} from './guests-by-hand.ts';
import type {Happening} from './history.types.ts';
import {cablesOfDevices} from '../../model/network/queries/cable-ends.ts';

/** The topic of the note that says for how long a server that is a guest still boots. */
export const GUEST_BOOT = 'guest-boot';

/** The host on which a guest has been started, and how it fares there. */
export type GuestPlace = {
	readonly host: DeviceId;
	readonly state: 'running' | 'frozen' | 'diskless';
};

export type GuestServer = {
	readonly guest: GuestMachine;
	/** The id under which an engine keeps the effects. */
	readonly faultId: string;
	/** Whether the guest had a place at the last look. Such a guest needs no quorum to go on. */
	readonly isStarted: () => boolean;
	/** Returns the effects that hold from now on. It is the same list for as long as they stay the same. */
	readonly effectsAt: (place: GuestPlace | null, active: readonly Effect[]) => readonly Effect[];
	/** Forgets the past. The guest has either been running for long, or it is off. */
	readonly begin: (isRunning: boolean) => void;
};

type Journal = {readonly nowMs: () => number; readonly record: (happening: Happening) => void};

/** The effects on a server whose guest works. */
export const NO_EFFECTS: readonly Effect[] = [];

export function followGuestServer(
	network: Network,
	guest: GuestMachine,
	{nowMs, record}: Journal,
): GuestServer {
	const {off, shutDown, frozen} = effectsOn(network, guest.machine);
	const home: GuestPlace = {host: guest.server, state: 'running'};
	let last: GuestPlace | null = home;
	let effects = NO_EFFECTS;
	let [lookedMs, bootLeftMs] = [0, 0];
	/** A boot advances only while the guest runs, and is noted whenever it begins or goes on. */
	const followBoot = (place: GuestPlace): void => {
		const wasRunning = last?.state === 'running';
		const isNew = place.host !== last?.host;
		const spentMs = wasRunning ? nowMs() - lookedMs : 0;
		bootLeftMs = Math.max(bootLeftMs - spentMs, isNew ? startMs(network, guest, last) : 0);
		if (place.state === 'running' && bootLeftMs > 0 && (isNew || !wasRunning)) {
			record(bootNote(guest, bootLeftMs));
		}
	};
	return {
		guest,
		faultId: `guest ${guest.name}`,
		isStarted: () => last !== null,
		effectsAt(offered, active) {
			const isShutDown = stoppedGuests(active).has(guest.name);
			const place = isShutDown ? null : offered;
			if (place !== null) {
				followBoot(place);
			}
			[last, lookedMs] = [place, nowMs()];
			if (place?.state === 'running' && bootLeftMs === 0) {
				effects = NO_EFFECTS;
			} else if (![off, shutDown].includes(effects)) {
				effects = place?.state === 'frozen' ? frozen : isShutDown ? shutDown : off;
			}
			return effects;
		},
		begin(isRunning) {
			[last, bootLeftMs] = [isRunning ? home : null, 0];
		},
	};
}

const bootNote = ({name, machine}: GuestMachine, delayMs: number): Happening => ({
	kind: 'note',
	topic: GUEST_BOOT,
	text: `${machine} is the guest ${name}, which boots for ${formatDurationMs(delayMs)}.`,
	values: {device: machine, delayMs},
});

/** How long a guest takes to serve on a new host. Only a live migration takes no time, and Pacemaker makes none. */
function startMs(network: Network, {kind}: GuestMachine, from: GuestPlace | null): number {
	const bootMs = timeMs(network, 'guest-boot');
	if (from?.state !== 'running' || haManagerOf(network) === 'pacemaker') {
		return bootMs;
	}
	return kind === 'container' ? CONTAINER_RESTART_MS + bootMs : 0;
}

function effectsOn(
	network: Network,
	device: DeviceId,
): Readonly<Record<'off' | 'shutDown' | 'frozen', readonly Effect[]>> {
	const cuts = cablesOfDevices(network, [device]).map((cable): Effect => ({
		kind: 'cut',
		cable,
		direction: 'both',
		mode: 'silent',
	}));
	return {
		off: [{kind: 'device', device, action: 'kill'}],
		shutDown: [{kind: 'device', device, action: 'stop'}],
		frozen: [{kind: 'device', device, action: 'freeze'}, ...cuts],
	};
}
