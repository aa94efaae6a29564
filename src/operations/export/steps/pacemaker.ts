/** The commands of pcs that fence a cluster's nodes as its design says, and place its guests. */
import type {Fencing} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {locationScore, STICKINESS} from '../../../model/workload/pacemaker-scores.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {formatNameRanges, seconds, when} from '../../procedures/blocks.ts';
import {hasSbd} from '../../../model/network/queries/fencing.ts';
import {createFenceDevice, pacemakerPackages} from '../../procedures/fencing.ts';
import {runOn, instruction, runOnFirst} from '../../procedures/shell.ts';
import {isRhel, proxmoxVersion, namesOf} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {pcsLogin} from './cluster.ts';
import {leftToReader} from '../step-parts.ts';

export function fencingStep(network: Network): SetupStep | null {
	const {cluster} = network;
	if (!cluster?.fencing) {
		return null;
	}
	const {fencing} = cluster;
	const {agent, withoutQuorum, timeoutMs, priorityDelayMs = 0} = fencing;
	const members = memberIds(network);
	return {
		title: 'Fencing',
		left: [
			...when(agent === 'fence_ipmilan', bmcNote(fencing)),
			...when(hasSbd(fencing), 'Every member needs a hardware watchdog at /dev/watchdog.'),
			...when(
				priorityDelayMs > 0,
				'Give each guest’s resource `meta priority=1`, without which the priority delay does nothing.',
			),
			...when(agent === 'fence_sbd', 'Set a small LUN aside for SBD.'),
		],
		packages: [{on: members, names: pacemakerPackages(cluster)}],
		commands: [
			...(isRhel(network)
				? []
				: [...runOn(members, 'systemctl enable --now pacemaker'), ...pcsLogin(network)]),
			...runOnFirst(members, [
				...deviceCommands(fencing),
				`pcs property set no-quorum-policy=${withoutQuorum} stonith-timeout=${seconds(timeoutMs)}s`,
				...when(
					priorityDelayMs > 0,
					`pcs property set priority-fencing-delay=${seconds(priorityDelayMs)}s`,
				),
			]),
		],
		...(agent !== null && {
			check: instruction(
				'`pcs stonith fence NAME` restarts each node, one after the other, and `pcs status` lists it as online again.',
			),
		}),
	};
}

function bmcNote({devices}: Fencing): string {
	const switches = devices.flatMap(({at}) => at);
	return `Give each member’s BMC an address and a user${switches.length === 0 ? '' : `, and cable it to ${formatNameRanges(switches)}`}.`;
}

function deviceCommands(fencing: Fencing): readonly string[] {
	const {agent, devices, watchdogMs, assumedAfterMs} = fencing;
	const timeout = `SBD_WATCHDOG_TIMEOUT=${seconds(watchdogMs)}`;
	// SBD starts with the cluster only.
	const restart = ['pcs cluster stop --all', 'pcs cluster start --all --wait'];
	const create = devices.flatMap(device => createFenceDevice(fencing, device));
	switch (agent) {
		case null:
			return ['pcs property set stonith-enabled=false'];
		case 'fence_ipmilan':
			return create;
		case 'fence_sbd':
			return [
				`pcs stonith sbd device setup device=<DISK> watchdog-timeout=${seconds(watchdogMs)} msgwait-timeout=${seconds(assumedAfterMs)}`,
				`pcs stonith sbd enable device=<DISK> ${timeout}`,
				...restart,
				...create,
			];
		case 'fence_watchdog':
			return [
				`pcs stonith sbd enable ${timeout}`,
				...restart,
				`pcs property set stonith-watchdog-timeout=${seconds(assumedAfterMs)}s`,
			];
	}
}

export function placementStep(network: Network): SetupStep | null {
	const guests = movedGuests(network);
	if (proxmoxVersion(network) > 0 || guests.length === 0) {
		return null;
	}
	const title = 'High availability';
	const names = formatNameRanges(namesOf(guests));
	if (network.cluster?.fencing === null) {
		const left = `Set up a resource manager with fencing that restarts ${names}. The design names none; \`stack.fencing\` describes Pacemaker.`;
		return leftToReader(title, left);
	}
	return {
		title,
		left: [`Create a Pacemaker resource of the same name for ${names}.`],
		commands: runOnFirst(memberIds(network), [
			`pcs resource defaults update resource-stickiness=${STICKINESS}`,
			...guests.flatMap(guest => constraints(network, guest)),
		]),
		check: instruction('`pcs status` lists each resource as started on its node.'),
	};
}

function constraints(network: Network, guest: Guest): readonly string[] {
	const {name, tiers, apartFrom, togetherWith} = guest;
	const scores = tiers.flat().flatMap(node => {
		const score = locationScore(guest, node) ?? 0;
		return when(score > 0, `${node}=${score}`);
	});
	const avoided = memberIds(network).filter(node => locationScore(guest, node) === null);
	const colocate = (others: readonly string[], score: string): readonly string[] =>
		others
			.filter(other => name < other)
			.map(other => `pcs constraint colocation add ${name} with ${other} score=${score}`);
	return [
		`pcs constraint location ${name} prefers ${scores.join(' ')}`,
		...when(avoided.length > 0, `pcs constraint location ${name} avoids ${avoided.join(' ')}`),
		...colocate(apartFrom, '-INFINITY'),
		...colocate(togetherWith, 'INFINITY'),
	];
}
