import type {DeviceId} from '../../../core/ids.ts';
import {counted, listed, oneOrMany} from '../../../core/text.ts';
import {guestsText} from '../../../engines/readings/words.ts';
import {RELOCATIONS_MAX} from '../../../model/cluster/ha/times.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {fenceAgentOf} from '../../../model/network/queries/fencing.ts';
import {leasedDisk} from '../../../model/network/queries/leases.ts';
import {
	movedGuests,
	possibleHosts,
	reachableHosts,
} from '../../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {coresOf, cpuFit} from '../../../model/workload/cpus.ts';
import {findStore} from '../../../model/workload/storage/index.ts';
import {failed, notApplicable, passed, withOutcomeTitle, unknown} from '../_outcome.ts';
import {adviseAddingVote} from '../_words.ts';
import type {Check, CheckOutcome, Cost} from '../check.types.ts';
import {failsFor} from '../_costs.ts';
import {compact} from 'es-toolkit/array';
import {hasHaFencing} from '../_network.ts';

export const servicesCanMove: Check = {
	id: 'services-can-move',
	titles: {
		pass: 'HA guests can fail over, with fencing',
		fail: 'HA guests cannot fail over safely',
	},
	category: 'configuration',
	source:
		'pve-docs, ha-manager, Requirements: three cluster nodes, shared storage, a watchdog. pve-ha-manager arms the watchdog only where such a guest runs.',
	gate: false,
	figures: {problems: 'count'},
	costs: listCosts,
	judge({network}) {
		const [failover, cpus] = [judgeFailover(network), judgeGuestCpus(network)];
		// The worse outcome is reported, and that on the CPUs if both are equally bad.
		const rankOf = ({status, gate}: CheckOutcome): number =>
			Number(gate === true) + Number(status === 'fail');
		return cpus === null || rankOf(failover) > rankOf(cpus) ? failover : cpus;
	},
};

function judgeFailover(network: Network): CheckOutcome {
	const leased = leasedDisk(network.workload)?.guests.map(({name}) => name) ?? [];
	// Guests under sanlock leases fail over without a cluster, and other checks judge them.
	const haGuests = network.workload.services.filter(
		({highlyAvailable, name}) =>
			highlyAvailable && !(network.cluster === null && leased.includes(name)),
	);
	const isFenced = fenceAgentOf(network.cluster) !== null;
	if (haGuests.length === 0 && !hasHaFencing(network)) {
		return notApplicable('The design has no HA guests.');
	}
	const problems = listProblems(network, haGuests);
	const values = {services: haGuests.length, problems: problems.length};
	const [first] = problems;
	return first === undefined
		? withOutcomeTitle(
				'HA guests are set up to fail over, with fencing',
				passed(
					`${counted(haGuests.length, 'HA guest')} may run on another node with ${oneOrMany(haGuests, 'its disk', 'their disks')}, ` +
						`and ${isFenced ? 'fencing is configured' : 'a watchdog fences a lost node'}.`,
					values,
				),
			)
		: failed(
				{
					reason: problems.map(({reason}) => reason).join(' '),
					remedy: first.remedy ?? null,
					gate: problems.some(({neverRestarts}) => neverRestarts === true),
				},
				values,
			);
}

type Problem = {
	readonly reason: string;
	readonly remedy?: string;
	/** Whether nothing at all restarts the guest on another node, although the design calls it highly available. */
	readonly neverRestarts?: true;
};

/** The fewest votes that HA needs. With fewer, losing one vote loses quorum, and no guest can move. */
const VOTES_MIN = 3;

function listProblems(network: Network, haGuests: readonly Guest[]): readonly Problem[] {
	const {cluster} = network;
	if (cluster === null) {
		return [
			{
				neverRestarts: true,
				reason: `No cluster manages ${namesOf(network, haGuests)}: the stack has no corosync.`,
				remedy: 'Run a cluster with corosync, or do without HA for these guests.',
			},
		];
	}
	if (haGuests.length === 0) {
		return [
			{
				reason: '`haFencing` is set, but there are no HA guests, so no watchdog is armed.',
				remedy: 'Set `highlyAvailable: true` on the guests that need it.',
			},
		];
	}
	const unfenced = !cluster.haFencing &&
		fenceAgentOf(cluster) === null && {
			reason: `Nothing fences the nodes, so an isolated node may keep running ${namesOf(network, haGuests)}.`,
			remedy:
				cluster.fencing === null
					? 'Give every node a watchdog and set `haFencing: true`.'
					: 'Give `fencing` an `agent`, and leave `stonith-enabled` on.',
		};
	const votes = cluster.members.length + (cluster.qdevice?.votes ?? 0);
	const tooFewVotes = votes < VOTES_MIN &&
		!isPacemakerPair(cluster) && {
			reason: cluster.quorum.twoNode
				? 'With `two_node`, a node cannot tell a dead peer from a cut cable, so both nodes may start the same guests.'
				: `With ${votes} votes, losing one node stops the cluster: guests do not move, and the watchdog resets the remaining node.`,
			remedy: adviseAddingVote(votes),
		};
	return compact([unfenced, ...listDiskProblems(network, haGuests), tooFewVotes]);
}

function listDiskProblems(
	network: Network,
	haGuests: readonly Guest[],
): readonly (Problem | undefined)[] {
	const pinned = haGuests.filter(guest => isPinned(guest) && !hasStrayReplica(guest));
	const stray = haGuests.filter(hasStrayReplica);
	const noDisk = haGuests.filter(guest => mayMissDisk(network, guest));
	const noReplica = haGuests.filter(mayMissReplica);
	return [
		pinned[0] && {
			reason: `Because of a local disk or a \`group\` of one, ${namesOf(network, pinned)} can run on one node only.`,
		},
		stray[0] && {
			reason:
				`The replica of ${stray[0].name} is on ${listed(listReplicaNodes(stray[0]))}, but its \`group\` is ${listed(stray[0].group)}.` +
				describeOtherGuests(network, stray),
		},
		noDisk[0] && {
			neverRestarts: true,
			reason:
				`The HA manager may start ${noDisk[0].name} on ${listed(hostsWithoutDisk(network, noDisk[0]))}, ` +
				`where ${noDisk[0].storage} is not available, and stops trying after ${counted(relocationsOf(noDisk[0]) + 1, 'node')}.` +
				describeOtherGuests(network, noDisk),
			remedy: 'Give every node in the `group` access to the disk, or remove the ones without it.',
		},
		noReplica[0] && {
			neverRestarts: true,
			reason:
				`The HA manager may start ${noReplica[0].name} on ${listed(hostsWithoutReplica(noReplica[0]))}, ` +
				`where there is no replica of the disk, and cannot move it on from there.${describeOtherGuests(network, noReplica)}`,
			remedy:
				'Replicate to every node in the `group`, or limit the `group` to those with a replica.',
		},
	];
}

/** Whether this is a Pacemaker cluster with `two_node`, in which one node keeps quorum and fences the other. */
const isPacemakerPair = ({fencing, quorum}: Cluster): boolean => fencing !== null && quorum.twoNode;

/** How many other nodes HA tries before it leaves a guest in error (pve-docs, ha-manager: max_relocate). */
const relocationsOf = ({maxRelocate}: Guest): number => maxRelocate ?? RELOCATIONS_MAX;

/** The nodes on which HA may start the guest, but which lack its disk. Every member can reach Ceph. */
function hostsWithoutDisk(network: Network, {server, group, storage}: Guest): readonly DeviceId[] {
	const clients = findStore(network, storage)?.clients ?? group;
	return group.filter(host => host !== server && !clients.includes(host));
}

/** Lists the nodes of the guest's group that lack a replica. pve-ha-manager may still choose them (Manager.pm, select_service_node). */
function hostsWithoutReplica(guest: Guest): readonly DeviceId[] {
	return guest.group.filter(host => !reachableHosts(guest).includes(host));
}

const describeOtherGuests = (network: Network, [, ...others]: readonly Guest[]): string =>
	others.length === 0
		? ''
		: ` The same can happen to ${others.length > 3 ? `${others.length} other guests` : namesOf(network, others)}.`;

function namesOf(network: Network, guests: readonly Guest[]): string {
	return guestsText(
		network,
		guests.map(({name}) => name),
	);
}

const CPU_RULE = 'Proxmox VE starts no VM with more virtual CPUs than its node has threads.';

/**
 * Judges the VMs that have more virtual CPUs than a possible host has cores, or returns `null` if every VM fits. A VM that is too large blocks
 * if it cannot start on its own node, or if HA can run out of attempts or of nodes before it finds one that is large enough.
 */
function judgeGuestCpus(network: Network): CheckOutcome | null {
	const oversized = listGuestsByCpuFit(network, 'too-wide');
	const stuck = oversized.find(
		({guest, nodes}) =>
			nodes.includes(guest.server) ||
			nodes.length > relocationsOf(guest) ||
			nodes.length === possibleHosts(guest).length - 1,
	);
	const worst = stuck ?? oversized[0];
	if (worst !== undefined) {
		const remedy = `Give ${listed(oversized.map(({guest}) => guest.name))} no more virtual CPUs than ${worst.node} has threads.`;
		return failed(
			{
				reason: `${worst.figures}. ${CPU_RULE}`,
				remedy,
				title: 'A VM has more CPUs than a node can start',
				gate: stuck !== undefined,
			},
			{tooWide: oversized.length},
		);
	}
	const [uncertain] = listGuestsByCpuFit(network, 'needs-threads');
	return uncertain === undefined
		? null
		: unknown(
				`${uncertain.figures}, so it starts there only with two threads on a core. ${CPU_RULE}`,
				`Run \`nproc\` on ${uncertain.node}, and write its threads as \`cpuCores\`.`,
			);
}

function listGuestsByCpuFit(network: Network, fit: ReturnType<typeof cpuFit>) {
	return network.workload.services.flatMap(guest => {
		const nodes = possibleHosts(guest).filter(node => cpuFit(network, guest, node) === fit);
		const [node] = nodes;
		if (node === undefined) {
			return [];
		}
		const cores = counted(coresOf(network, node) ?? 0, 'core');
		const figures = `${guest.name} has ${guest.cpuCores} virtual CPUs, and ${node} has ${cores}`;
		return {guest, nodes, node, figures};
	});
}

const isPinned = (guest: Guest): boolean => reachableHosts(guest).length < 2;

const listReplicaNodes = ({server, replication}: Guest): readonly DeviceId[] =>
	replication?.devices.filter(node => node !== server) ?? [];

/** Whether the guest has a replica, but on no node of its group. */
const hasStrayReplica = (guest: Guest): boolean =>
	isPinned(guest) && listReplicaNodes(guest).length > 0;

const mayMissDisk = (network: Network, guest: Guest): boolean =>
	guest.replication === null && hostsWithoutDisk(network, guest).length > relocationsOf(guest);

const mayMissReplica = (guest: Guest): boolean =>
	guest.replication !== null && hostsWithoutReplica(guest).length > 0;

function listCosts(network: Network): readonly Cost[] {
	const stuck = movedGuests(network).filter(
		guest => isPinned(guest) || mayMissDisk(network, guest) || mayMissReplica(guest),
	);
	const oversized = listGuestsByCpuFit(network, 'too-wide').map(({guest}) => guest);
	return failsFor([...stuck, ...oversized].map(({name}) => name));
}
