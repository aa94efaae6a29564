/** A running node is emptied and shut down before it is removed. */
import {uniq} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import type {ChangeScope, ChangeSide} from './scope.ts';
import {
	faultId,
	nodeSelector,
	runOn,
	instruction,
	manualStep,
	planStep,
	runOnFirst,
} from '../../procedures/shell.ts';
import {quorumCommand} from '../../procedures/health.ts';
import {guestsMigrated, guestWords} from '../../procedures/stop-or-migrate-guests.ts';
import {mayGoDown} from '../../procedures/power.ts';
import {guestsText} from '../../../engines/readings/words.ts';
import {shellLine} from '../../../core/shell-line.ts';
import {formatBytes} from '../../../core/quantity-text.ts';
import {
	isProxmoxNode,
	guestsOf,
	guestsOn,
	monitorHostsOf,
	osdHostsOf,
} from '../../procedures/servers.ts';
import {storesServedBy} from './differences.ts';
import {storageOn} from './stage.ts';
import {isKeptApartFrom, restartsToMove} from '../evacuation.ts';
import {withGuestsAt} from '../../../model/workload/maintenance.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import type {PlanStep} from '../../procedures/step.types.ts';
import {osdHostsAmong} from '../../procedures/ceph.ts';
import type {CorosyncEdit} from './order.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {diskUsage, freeMemoryBytes} from '../../../model/workload/capacity.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {jobCreationSteps, jobDeletionSteps} from './replication-steps.ts';
import {allowedTimeMs} from '../../../model/network/times.ts';

/** Returns the steps that empty a node and power it off. The scenario starts with its guests and storage already moved. */
export function retireSteps(
	scope: ChangeScope,
	stage: Network,
	{node, after}: CorosyncEdit & {readonly node: DeviceId},
): {readonly emptying: readonly PlanStep[]; readonly powerOff: PlanStep} {
	const served = storesServedBy(scope.old, [node]);
	const sections = storageOn(scope.old, [node])
		.filter(
			([section, kind]) =>
				section !== 'stack' ||
				kind === 'sanlock' ||
				served.some(store => store.split(':')[0] === kind),
		)
		.map(path => `\`${path.join('.')}\``);
	const storage = manualStep({
		title: `Move storage and addresses off ${node}`,
		text: `${joined(sections)} of the old design names it. That move is not planned here.${scope.old.workload.ceph === null ? '' : cephOrder(scope)}`,
		check: instruction(`No storage has a copy or a vote on ${node}, and all of it is healthy.`),
		wayBack: instruction('Create them there again.'),
	});
	const powerOff = planStep({
		title: `Shut down ${node}`,
		commands: runOn([node], 'systemctl poweroff'),
		check: instruction('The others are quorate.', runOnFirst(after.nodes, quorumCommand(stage))),
		wayBack: instruction('Power it on.'),
		durationMs: allowedTimeMs(scope.old, 'server-shutdown'),
		scenario: [
			{fault: 'node-stop', target: `node:${node}`, id: faultId(stage, 'off', node)},
			{expect: {quorate: nodeSelector(stage, after.nodes)}},
		],
	});
	const finalCheck = mayGoDown(scope.old, [node]) ?? [];
	return {
		emptying: [
			...emptySteps(scope, stage, node),
			...jobDeletionSteps(scope.old, node, {on: after.nodes, isDead: false}),
			sections.length > 0 ? storage : [],
			finalCheck,
		].flat(),
		powerOff,
	};
}

/** Explains in which order to change Ceph. It becomes healthy without a host only if the others can take all its copies. */
function cephOrder({old, next}: ChangeScope): string {
	const daemons = (network: Network) => [...osdHostsOf(network), ...monitorHostsOf(network)];
	const hosts = uniq(daemons(next));
	const count = (side: ChangeSide, host: DeviceId): number =>
		daemons(side).filter(daemonHost => daemonHost === host).length;
	const fresh = hosts.filter(host => count(next, host) > count(old, host));
	const first =
		fresh.length === 0
			? ''
			: ` First create Ceph’s new OSDs and monitors on ${joined(fresh)}, and wait for \`active+clean\`.`;
	return `${first} Take one of its OSDs out at a time, wait for \`active+clean\`, and only then destroy it. Its monitor and manager go last.`;
}

/** Explains why the removed nodes cannot be emptied as the new design says, or returns `null` if they can. */
export function whyNotEmptied({old, next, removed}: ChangeScope): string | null {
	const {ceph} = next.workload;
	const hostCount = ceph?.osdHosts.length ?? 0;
	const losesOsds = osdHostsAmong(old, removed).length > 0;
	if (ceph !== null && losesOsds && hostCount > 0 && hostCount < ceph.size) {
		return `Ceph keeps ${ceph.size} copies on different hosts, and only ${hostCount} would remain`;
	}
	const moved = guestsOn(old, removed).flatMap(({name}) => guestNamed(next, name) ?? []);
	return moved.flatMap(guest => shortages(next, guest))[0] ?? null;
}

function shortages(network: Network, {name, server, storage}: Guest): readonly string[] {
	const disk = diskUsage(network).find(usage => usage.server === server && storage === 'local');
	const free = {
		memory: freeMemoryBytes(network, server),
		disk: disk === undefined ? 0 : (disk.totalBytes ?? Infinity) - disk.localBytes - disk.copyBytes,
	};
	return Object.entries(free)
		.filter(([, bytes]) => bytes < 0)
		.map(
			([what, bytes]) =>
				`${name} does not fit on ${server}, which would lack ${formatBytes(-bytes)} of ${what}`,
		);
}

const rulesNaming = (node: DeviceId): string => `grep -sw ${shellLine([node])} /etc/pve/ha/*.cfg`;

const hasRule = ({highlyAvailable, nodeRule}: Guest): boolean =>
	highlyAvailable && nodeRule !== 'none';

/** Takes a node out of the HA rules. The HA manager refuses a target outside a strict rule, and returns a guest to the node with the highest priority. */
function ruleSteps(network: Network, node: DeviceId): readonly PlanStep[] {
	const ruled = guestsOf(network).filter(guest => hasRule(guest) && guest.group.includes(node));
	const step = manualStep({
		title: `Take ${node} out of the HA rules`,
		text:
			`Give ${guestWords(network, ruled)} the nodes and priorities of the new design first. ` +
			'With the old ones the HA manager would refuse a migration, or undo it.',
		check: instruction(`No rule or group names ${node}.`, runOn([node], rulesNaming(node))),
		wayBack: instruction(`Put ${node} back into the rules.`),
	});
	return ruled.length > 0 && isProxmoxNode(network, node) ? [step] : [];
}

/** The HA manager refuses to migrate a guest to the node of one that it is kept apart from. */
function separationSteps(
	network: Network,
	moves: readonly (readonly [Guest, DeviceId])[],
): readonly PlanStep[] {
	const moved = withGuestsAt(network, new Map(moves));
	const names = moves
		.filter(([{name}, to]) => isKeptApartFrom(moved, name, to))
		.map(([{name}]) => name);
	const step = manualStep({
		title: `Lift the HA rules that keep ${guestsText(network, names)} apart`,
		text: 'The new design puts guests on one node that a rule keeps apart, and the HA manager would refuse that migration.',
		check: instruction(
			'No negative resource affinity rule names two guests that are to share a node.',
		),
		wayBack: instruction('Restore those rules.'),
	});
	return names.length > 0 ? [step] : [];
}

function emptySteps(
	{old: network, next}: ChangeScope,
	stage: Network,
	from: DeviceId,
): readonly PlanStep[] {
	const moves = guestsOn(network, [from]).flatMap(guest => {
		const to = guestNamed(next, guest.name)?.server;
		return to === undefined ? [] : [[guest, to] as const];
	});
	const restarted = moves.map(([guest]) => guest).filter(guest => restartsToMove(network, guest));
	const cost =
		restarted.length === 0
			? null
			: ({
					consequence: 'interrupted',
					text: `Moving restarts ${guestWords(network, restarted)}.`,
				} as const);
	// With failback, the HA manager has moved a guest as soon as its rule was changed.
	const byHand = moves.filter(
		([guest]) => !(hasRule(guest) && guest.failback && isProxmoxNode(network, from)),
	);
	// The rollback starts on the target nodes. Only `stage`, the old design with all new hardware, has the new nodes among its members.
	const withNewNodes = {...network, cluster: stage.cluster};
	const migration =
		byHand.length === 0
			? null
			: guestsMigrated(withNewNodes, {from, moves: byHand, migrationMs: 0, cost}).open;
	const isProxmox = isProxmoxNode(network, from);
	return guestsOf(network).length === 0
		? []
		: [
				...jobCreationSteps(network, moves),
				...ruleSteps(network, from),
				...separationSteps(network, moves),
				manualStep({
					title: `Evacuate ${from}`,
					text:
						'Move its guests to where the new design has ' +
						`them.${byHand.length < moves.length ? ' The HA manager moves those whose rule has changed, so wait for it.' : ''}`,
					commands: migration?.commands ?? [],
					check: instruction(
						`No guest is left on ${from}, and no HA rule names it.`,
						runOn(isProxmox ? [from] : [], ['qm list; pct list', rulesNaming(from)]),
					),
					wayBack: migration?.wayBack ?? null,
					cost,
				}),
			];
}
