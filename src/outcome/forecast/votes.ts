/** Counts votes: which nodes keep quorum when they are cut off, and why a failure costs quorum. */
import {
	afterLoss,
	afterWindow,
	coldStart,
	quorumFor,
	healthyQuorumMoment,
} from '../../model/cluster/votequorum/forecast.ts';
import {hasVotingDevice} from '../../model/cluster/qdevice/config.ts';
import {quorumConfigOf} from '../../model/cluster/votequorum/section.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {isFencedFirst, isFenceOnlyDisk} from '../../model/network/queries/fencing.ts';
import {findStore, sharedStores} from '../../model/workload/storage/index.ts';
import {arbiterReach} from '../../model/network/queries/arbiter.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {stillReaches} from '../../model/network/queries/still-reaches.ts';
import {NOTHING_REMOVED, type Removal} from '../../model/network/queries/removal.ts';
import {cutOffVoters} from './cut-off-voters.ts';
import type {QuorumCause} from '../cause.types.ts';
import {isOnStore} from '../../model/network/queries/moved-guests.ts';
import {memberVotes} from '../../model/network/queries/votes.ts';

/**
 * Whether two quorate halves can start the same HA guest or write to the same storage. With fencing first, only one half starts
 * a guest. Guests on local disks just keep running, and only one side's configuration changes are lost. It is true if the design lists no guests.
 */
export function sharesAnything(network: Network): boolean {
	const {workload, cluster} = network;
	const isSafe = isFencedFirst(cluster);
	const {services, addresses} = workload;
	// A store that is open to every server, as Ceph is, decides by a quorum of its own.
	const stores = sharedStores(network)
		.filter(({name, clients}) => clients !== null && !isFenceOnlyDisk(network, name))
		.filter(({name}) => !isSafe || !services.some(({storage}) => storage === name));
	return (
		services.length === 0 ||
		services.some(({highlyAvailable, storage}) =>
			highlyAvailable ? !isSafe : isOnStore({storage}),
		) ||
		addresses.length + stores.length > 0
	);
}

/**
 * Whether some members get quorum when they boot cut off from the others. They then know only the configured `expected_votes`,
 * which a running cluster raises to the votes that it has seen (votequorum.c, recalculate_quorum).
 */
export function isQuorateAfterBoot(cluster: Cluster, members: readonly DeviceId[]): boolean {
	const result = quorumConfigOf(cluster);
	const booted = cluster.members.filter(({device}) => members.includes(device));
	const nodeVotes = new Map(booted.map(({nodeid, votes}) => [nodeid, votes]));
	return (
		result.ok &&
		coldStart(
			{...result.config, nodeVotes},
			{members: new Set(nodeVotes.keys()), deviceCasts: false},
		).quorate
	);
}

/** Whether some members, cut off from the others and from any QDevice, keep quorum. */
export const isQuorateAlone = (cluster: Cluster, members: readonly DeviceId[]): boolean =>
	keepsQuorum(cluster, members, false);

/** Whether a node that is cut off from all others can keep quorum, by its own votes or with the QDevice's. */
export const oneNodeCanKeepQuorum = (cluster: Cluster): boolean =>
	cluster.members.some(({device}) => keepsQuorum(cluster, [device], hasVotingDevice(cluster)));

function keepsQuorum(
	cluster: Cluster,
	members: readonly DeviceId[],
	deviceCasts: boolean,
): boolean {
	const result = quorumConfigOf(cluster);
	if (!result.ok) {
		return false;
	}
	const {config} = result;
	const nodeids = cluster.members
		.filter(({device}) => members.includes(device))
		.map(({nodeid}) => nodeid);
	const healthy = healthyQuorumMoment(config, cluster.qdevice !== null);
	return afterWindow(config, afterLoss(config, healthy, {members: new Set(nodeids), deviceCasts}))
		.quorate;
}

/** Explains why quorum is lost when the servers in `gone` no longer vote. */
export function whyNoQuorum(
	network: Network,
	gone: ReadonlySet<DeviceId>,
	removal = NOTHING_REMOVED,
): QuorumCause {
	if (losesSbdDisk(network, gone)) {
		return {kind: 'sbd-disk-lost'};
	}
	const votes = findMissingVotes(network, gone);
	if (votes !== null) {
		return votes;
	}
	const {rings = [], qdevice = null} = network.cluster ?? {};
	if (qdevice !== null && missesQdevice(network, gone, removal)) {
		return {kind: 'qdevice-unreachable', qdevice: qdevice.device};
	}
	const vote = {
		voters: memberIds(network),
		networks: rings.map(({addresses}) => addresses),
	};
	const nodes = cutOffVoters(network, vote, removal);
	return nodes.length > 1
		? {kind: 'nodes-cut-off', nodes}
		: {kind: 'partitioned', sides: partitionsOf(network, gone, removal)};
}

/** The groups of running nodes that reach each other on some corosync link, the largest first. */
export function partitionsOf(
	network: Network,
	gone: ReadonlySet<DeviceId>,
	removal: Removal,
): readonly (readonly DeviceId[])[] {
	const reaches = stillReaches(network, removal);
	const ends = network.cluster?.rings.flatMap(({addresses}) => addresses) ?? [];
	const groups: DeviceId[][] = [];
	for (const node of memberIds(network).filter(member => !gone.has(member))) {
		const nodeEnds = ends.filter(({device}) => device === node);
		const group = groups.find(
			([from]) => from !== undefined && nodeEnds.some(({address}) => reaches({from, address})),
		);
		if (group === undefined) {
			groups.push([node]);
		} else {
			group.push(node);
		}
	}
	return groups.toSorted((a, b) => b.length - a.length);
}

/** Whether the surviving nodes need the QDevice's vote, and some of them cannot reach it. */
function missesQdevice(network: Network, gone: ReadonlySet<DeviceId>, removal: Removal): boolean {
	const {members = [], qdevice = null} = network.cluster ?? {};
	if (qdevice === null || findMissingVotes(network, new Set([...gone, qdevice.device])) === null) {
		return false;
	}
	const inTouch = arbiterReach(network, removal);
	return members.some(({device}) => !gone.has(device) && !inTouch.has(device));
}

/** Whether the survivor of two nodes has lost sbd's disk as well as its peer, and so resets itself. */
function losesSbdDisk(network: Network, gone: ReadonlySet<DeviceId>): boolean {
	const {fencing = null, quorum} = network.cluster ?? {};
	const hosts = findStore(network, fencing?.disk ?? 'local')?.dataHosts;
	return (
		quorum?.twoNode === true &&
		memberIds(network).some(node => gone.has(node)) &&
		hosts?.every(host => gone.has(host)) === true
	);
}

/** Counts how many of the needed votes remain, or returns `null` if the dead servers alone do not explain a loss of quorum. */
function findMissingVotes({cluster}: Network, dead: ReadonlySet<DeviceId>): QuorumCause | null {
	const config = cluster === null ? null : quorumConfigOf(cluster);
	if (cluster === null || config?.ok !== true) {
		return null;
	}
	const {quorumVotes, deviceVotes} = quorumFor(config.config);
	const nodeVotes = memberVotes(cluster.members.filter(({device}) => !dead.has(device)));
	const isArbiterDead = cluster.qdevice === null || dead.has(cluster.qdevice.device);
	const left = nodeVotes + (isArbiterDead || !hasVotingDevice(cluster) ? 0 : deviceVotes);
	return left >= quorumVotes ? null : {kind: 'too-few-votes', left, needed: quorumVotes};
}
