/** After a power cut, machines that are guests start one after the other, each once its host has quorum and its disk. */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {NOTHING_REMOVED} from '../../model/network/queries/removal.ts';
import {
	type GuestMachine,
	guestMachines,
	needsQuorumToStart,
} from '../../model/workload/guest-machines.ts';
import {isRunningAfter} from '../../model/workload/placement.ts';
import {type SurvivingState, standings} from './forecast/standing.ts';
import {fatesAfter} from './guests.ts';
import {failureFrom} from './catalogue/small-parts.ts';
import type {BootDeadlock} from './loss-detail.types.ts';

/** Finds a deadlock in a cold start in which `missing` does not boot. Returns `null` if physical machines would do no better than the guests. */
export function bootDeadlock(network: Network, missing: DeviceId | null): BootDeadlock | null {
	const stateWithout = (off: readonly GuestMachine[]): SurvivingState | undefined => {
		const devices = [...off.map(({machine}) => machine), ...(missing === null ? [] : [missing])];
		const state = failureFrom({
			id: 'boot',
			kind: 'site',
			title: 'boot',
			damage: {devices},
			steps: [],
		});
		return standings(network, [state])?.after[0];
	};
	let off = guestMachines(network).filter(({machine}) => machine !== missing);
	while (off.length > 0) {
		const surviving = stateWithout(off);
		if (surviving === undefined) {
			return null;
		}
		const fates = fatesAfter(network, {standing: surviving, removal: NOTHING_REMOVED}, new Set());
		const waiting = off.filter(
			guest => waitsForQuorum(network, guest, surviving) || !isRunningAfter(fates.get(guest)),
		);
		if (waiting.length === off.length) {
			return explainDeadlock(network, off, surviving);
		}
		off = waiting;
	}
	return null;
}

const waitsForQuorum = (
	network: Network,
	guest: GuestMachine,
	{powered, quorate}: SurvivingState,
): boolean =>
	powered.has(guest.server) &&
	needsQuorumToStart(network, guest) &&
	quorate?.has(guest.server) === false;

/** Finds what the stopped guest machines wait for. One that is merely lost with its host is no deadlock, unless quorum needs it. */
function explainDeadlock(
	network: Network,
	off: readonly GuestMachine[],
	surviving: SurvivingState,
): BootDeadlock | null {
	const machines = off.map(({machine}) => machine);
	const inquorate = off.find(guest => waitsForQuorum(network, guest, surviving));
	if (inquorate !== undefined) {
		const {server, machine: guest} = inquorate;
		return {kind: 'guest-needs-quorum', server, guest, machines};
	}
	if (surviving.quorate?.size === 0) {
		return {kind: 'voter-lost-with-host', machines};
	}
	const diskless = off.find(({server}) => surviving.powered.has(server));
	return diskless === undefined
		? null
		: {kind: 'guest-needs-store', guest: diskless.machine, store: diskless.storage, machines};
}
