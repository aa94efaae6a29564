/** What a new node needs besides corosync. Pacemaker can fence it, and knows where its guests may run, before it joins. */
import type {DeviceId} from '../../../core/ids.ts';
import {shellLine} from '../../../core/shell-line.ts';
import {joined} from '../../../core/text.ts';
import type {Cluster, Fencing} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {hasHaManager, movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {locationScore} from '../../../model/workload/pacemaker-scores.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {when} from '../../procedures/blocks.ts';
import {hasSbd} from '../../../model/network/queries/fencing.ts';
import {createFenceDevice, pacemakerPackages} from '../../procedures/fencing.ts';
import {runOn, instruction, manualStep} from '../../procedures/shell.ts';
import type {Commands, PlanStep} from '../../procedures/step.types.ts';
import type {CorosyncEdit} from './order.ts';
import type {ChangeScope} from './scope.ts';
import {intersects} from '../../../core/lists.ts';

/** Names what is set up on each node by itself, and does not come with the join. */
export function ownSetupText({next: network, added}: ChangeScope): string | false {
	const {workload, routing, overlays} = network;
	const has = (parts: readonly {readonly device: DeviceId}[] = []): boolean =>
		parts.some(({device}) => added.includes(device));
	const needs = [
		...sharedStores(network)
			.filter(({clients}) => intersects(clients ?? added, added))
			.map(({name}) => `access to \`${name}\``),
		...when(has(overlays.flatMap(({members}) => members)), 'the tunnels at both ends'),
		...when(has(routing?.servers), 'routing'),
		...when(has(workload.sanlock?.hosts), 'sanlock with an unused host id'),
	];
	return (
		needs.length > 0 && `Set up ${joined(needs)} for ${joined(added)}, as for the other nodes.`
	);
}

export function fencingSteps(
	{next, kept, added}: ChangeScope,
	stage: Network,
): readonly PlanStep[] {
	const {cluster} = stage;
	if (!cluster?.fencing) {
		return [];
	}
	const {fencing} = cluster;
	const editor = kept.slice(0, 1);
	const devices = fencing.devices.filter(({member}) => added.includes(member));
	return devices.flatMap(device => {
		const node = device.member;
		const create = createFenceDevice(fencing, device);
		const commands = [
			...installCommands(cluster, node, editor),
			...runOn(editor, create, 'with the values in angle brackets filled in'),
			...runOn(editor, locationRules(next, node)),
		];
		return when(
			commands.length > 0,
			manualStep({
				title: `Prepare ${node} for Pacemaker`,
				text: fencingText(fencing, node),
				commands,
				check: instruction(
					`Every command succeeds${fencing.agent === null ? '' : ', and these show the node’s fence device or watchdog'}.`,
					[
						...runOn([node], when(hasSbd(fencing), 'sbd query-watchdog')),
						...runOn(
							editor,
							when(
								create.length > 0,
								`stonith_admin --query fence-${node} && stonith_admin --list ${node}`,
							),
						),
					],
				),
				wayBack:
					create.length === 0
						? null
						: instruction(
								'Delete its fence device.',
								runOn(editor, `pcs stonith delete fence-${node}`),
							),
			}),
		);
	});
}

function fencingText({agent}: Fencing, node: DeviceId): string {
	const watchdog = `${node} needs a hardware watchdog at /dev/watchdog`;
	switch (agent) {
		case null:
			return `The design turns fencing off, so nothing fences ${node}.`;
		case 'fence_ipmilan':
			return `Give the BMC of ${node} an address and a user. If the other nodes are fenced through a power switch or a hypervisor, use their agent instead.`;
		case 'fence_sbd':
			return `${watchdog}, and has to see sbd’s disk under the same path as the others. Do not initialise that disk again.`;
		case 'fence_watchdog':
			return `${watchdog}. Without sbd, the others would take its guests over while it still runs them.`;
	}
}

const SBD_FILE = '/etc/default/sbd';

/** `pcs cluster node add` copies and enables sbd's settings itself. Without it, the copy may name the node that it came from. */
function installCommands(
	cluster: Cluster,
	node: DeviceId,
	editor: readonly DeviceId[],
): readonly Commands[] {
	const packages = pacemakerPackages(cluster).join(' ');
	if (cluster.preset === 'rhel-ha') {
		return runOn([node], when(cluster.fencing?.agent !== null, `dnf install ${packages}`));
	}
	return [
		// Debian starts both daemons with a sample configuration.
		...runOn([node], `apt install ${packages} && systemctl stop pacemaker corosync`),
		...(hasSbd(cluster.fencing)
			? [
					...runOn(editor, shellLine(['scp', SBD_FILE, `${node}:${SBD_FILE}`])),
					...runOn(
						[node],
						[
							shellLine(['sed', '-i', `/^SBD_OPTS=/s/-n *[[:alnum:]._-]*/-n ${node}/`, SBD_FILE]),
							'systemctl enable sbd',
						],
					),
				]
			: []),
	];
}

/** A resource may run on any node that no rule excludes. pcs needs `--force` for a node that has not joined yet. */
const locationRules = (network: Network, node: DeviceId): readonly string[] =>
	movedGuests(network).flatMap(guest => {
		const score = locationScore(guest, node);
		const rule = score === null ? `avoids ${node}` : `prefers ${node}=${score}`;
		return when(score !== 0, `pcs constraint location ${guest.name} ${rule} --force`);
	});

/** Lists what the plan cannot do for the nodes that come or go. */
export function unplannedForNodes(
	{old, next, added}: ChangeScope,
	edits: readonly CorosyncEdit[],
): readonly string[] {
	const {preset, fencing, haFencing, quorum} = old.corosync;
	const hasPcs = preset === 'rhel-ha';
	const needsFencing =
		!hasHaManager(preset) && (hasPcs || haFencing || movedGuests(old).length > 0);
	// pcs/lib/sbd.py, atb_has_to_be_enabled.
	const isTied = edits.some(
		({kind, after}) =>
			['add-node', 'remove-node', 'remove-qdevice'].includes(kind) &&
			after.nodes.length % 2 === 0 &&
			after.settings.qdevice === null,
	);
	return [
		...when(
			added.length > 0 && fencing === null && needsFencing,
			`Nothing fences ${joined(added)}: the design does not say how nodes are fenced. Describe that under \`stack.fencing\`, or set it up before the join.`,
		),
		...when(
			hasPcs && fencing?.agent === 'fence_watchdog' && !quorum.autoTieBreaker && isTied,
			'With sbd and no disk, pcs needs `auto_tie_breaker` for an even number of nodes without a QDevice, as on the way here. ' +
				'It sets that only while the whole cluster is stopped.',
		),
		...next.corosync.members
			.filter(({device, votes}) => hasPcs && added.includes(device) && votes !== 1)
			.map(({device, votes}) => `pcs gives ${device} one vote, and not ${votes}.`),
		...when(
			!hasPcs &&
				!hasHaManager(preset) &&
				edits.some(
					({kind, after}) => kind === 'add-qdevice' && after.settings.qdevice?.tls === true,
				),
			'Every node needs a TLS certificate for the QDevice (`corosync-qdevice-net-certutil`).',
		),
	];
}
