/** Guests of a dead node that is removed. They cannot be migrated, so they are recovered (pve-docs, pmxcfs.adoc) or named as not planned. */
import {uniq} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {guestsText} from '../../../engines/readings/words.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {isProxmoxNode, guestsOn} from '../../procedures/servers.ts';
import {listing, recoveryLines} from '../../procedures/stop-or-migrate-guests.ts';
import {runOn, instruction, manualStep} from '../../procedures/shell.ts';
import type {PlanStep} from '../../procedures/step.types.ts';
import type {ChangeScope} from './scope.ts';
import {guestNamesIn} from '../evacuation.ts';

export type StrandedGuest = {
	readonly guest: Guest;
	/** The guest's node in the new design. */
	readonly to: DeviceId;
	/** What restarts the guest: the HA manager, a step that moves its configuration, or nothing. */
	readonly recovery: 'manager' | 'step' | 'none';
};

export function findGuestsOfDeadNodes(
	scope: ChangeScope,
	dead: readonly DeviceId[],
): readonly StrandedGuest[] {
	const {old, next} = scope;
	const recoveryOf = (guest: Guest, to: DeviceId): StrandedGuest['recovery'] => {
		const hasDisk = (node: DeviceId): boolean =>
			guest.storage !== 'local' || guest.replication?.devices.includes(node) === true;
		if (guest.highlyAvailable) {
			return guest.group.some(node => !dead.includes(node) && hasDisk(node)) ? 'manager' : 'none';
		}
		return hasDisk(to) && isProxmoxNode(old, guest.server) ? 'step' : 'none';
	};
	return guestsOn(old, dead).flatMap(guest => {
		const to = guestNamed(next, guest.name)?.server;
		return to === undefined ? [] : {guest, to, recovery: recoveryOf(guest, to)};
	});
}

/** A line for the list of what is not planned, for each guest that no step brings back. */
export const unrecoveredLines = (
	stranded: readonly StrandedGuest[],
	dead: readonly DeviceId[],
): readonly string[] =>
	stranded
		.filter(({recovery}) => recovery === 'none')
		.map(
			({guest, to}) => `${guest.name} stays down with ${guest.server}. ${remedy(guest, to, dead)}`,
		);

function remedy(guest: Guest, to: DeviceId, dead: readonly DeviceId[]): string {
	const copies = guest.replication?.devices.filter(node => !dead.includes(node)) ?? [];
	if (guest.storage === 'local' && copies.length === 0) {
		return `Its disk is on that node alone, so restore it on ${to} from a backup.`;
	}
	if (guest.highlyAvailable) {
		return `Its HA rule allows no other node that has its disk, so add ${copies[0] ?? to} to that rule.`;
	}
	return guest.storage === 'local'
		? `Recover it from its replica on ${joined(copies)}, and then migrate it to ${to}.`
		: `Define it on ${to}, and start it there.`;
}

export function recoverySteps(
	{old: network, kept}: ChangeScope,
	stranded: readonly StrandedGuest[],
): readonly PlanStep[] {
	const namesText = (some: readonly StrandedGuest[]): string =>
		guestsText(network, guestNamesIn(some));
	const byStep = stranded.filter(({recovery}) => recovery === 'step');
	const byManager = stranded.filter(({recovery}) => recovery === 'manager');
	const homes = joined(uniq(byStep.map(({guest}) => guest.server)));
	const replicated = byStep.filter(({guest}) => guest.storage === 'local');
	const targets = [...groupBy(byStep, ({to}) => to)];
	const recover = manualStep({
		title: `Recover ${namesText(byStep)} from ${homes}`,
		text: `First cut the power of ${homes}: a guest that runs twice destroys its disk. Nothing else restarts a guest outside HA.`,
		commands: targets.flatMap(([to, movedGuests]) =>
			runOn(
				[to],
				movedGuests.flatMap(({guest}) => recoveryLines(guest, to)),
			),
		),
		check: listing(
			network,
			targets.map(([to]) => to),
			'Each of them is `running`.',
		),
		ifFails:
			'The error names what the guest lacks on its new node, such as a local ISO image or a device. ' +
			'Take that out of its configuration, or restore the guest from a backup.',
		cost:
			replicated.length === 0
				? null
				: {
						consequence: 'interrupted',
						text: `What ${namesText(replicated)} wrote after the last replication is lost.`,
					},
	});
	const places = [...groupBy(byManager, ({to}) => to)].map(
		([to, movedGuests]) => `${namesText(movedGuests)} to ${to}`,
	);
	const verify = manualStep({
		title: `Check that the HA manager has recovered ${namesText(byManager)}`,
		text: `The manager chooses the node. To match the new design, migrate ${places.join('; ')}.`,
		check: instruction(
			'Each of them is started on a node that stays.',
			kept
				.slice(0, 1)
				.flatMap(node =>
					runOn([node], isProxmoxNode(network, node) ? 'ha-manager status' : 'crm_mon -1r'),
				),
		),
	});
	return [...(byStep.length > 0 ? [recover] : []), ...(byManager.length > 0 ? [verify] : [])];
}
