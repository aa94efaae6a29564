/** Why quorum is gone, where counting votes explains it. */
import {
	afterLoss,
	afterWindow,
	coldStart,
	quorumFor,
	wholeCluster,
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
import {listed, oneOrMany} from '../../core/text.ts';
import {cutOffVoters} from './cut-off-voters.ts';

/**
 * Whether two quorate halves can start the same HA guest or write to the same storage. With fencing first, only one half starts
 * a guest. Guests on local disks just keep running, and only one side's configuration changes are lost.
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
			highlyAvailable ? !isSafe : storage !== 'local',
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
	const whole = wholeCluster(config, cluster.qdevice !== null);
	return afterWindow(config, afterLoss(config, whole, {members: new Set(nodeids), deviceCasts}))
		.quorate;
}

/** Whether a node has died, so that its guests may need to start elsewhere. */
export function losesMember({cluster}: Network, dead: ReadonlySet<DeviceId>): boolean {
	return cluster?.members.some(({device}) => dead.has(device)) === true;
}

/** Explains why quorum is lost when the servers in `gone` no longer vote. */
export function whyNoQuorum(
	network: Network,
	gone: ReadonlySet<DeviceId>,
	removal = NOTHING_REMOVED,
) {
	if (losesSbdDisk(network, gone)) {
		return {
			text: 'sbd’s disk is lost too, so sbd resets the other node',
			cause: 'unfenced',
		} as const;
	}
	const left = votesLeft(network, gone);
	if (left !== null) {
		return {text: left, cause: 'votes'} as const;
	}
	const {members = [], rings = [], qdevice = null} = network.cluster ?? {};
	if (missesQdevice(network, gone, removal)) {
		const reason = `no partition has quorum without the QDevice ${qdevice?.device ?? ''}`;
		return {text: reason, cause: 'qdevice-path'} as const;
	}
	const vote = {
		voters: members.map(({device}) => device),
		networks: rings.map(({addresses}) => addresses),
	};
	const apart = cutOffVoters(network, vote, removal);
	const text =
		apart.length > 1
			? `${listed(apart)} are cut off, so ${NO_QUORUM}`
			: partitionText(partitionsOf(network, gone, removal));
	return {text, cause: 'partition'} as const;
}

const NO_QUORUM = 'no partition has quorum';

function partitionText([largest = [], ...others]: readonly (readonly DeviceId[])[]): string {
	if (others.length === 0) {
		return NO_QUORUM;
	}
	return largest.length === 1
		? `${NO_QUORUM} (corosync connects no two nodes)`
		: `${listed(largest)} are cut off from ${listed(others.flat())}, so ${NO_QUORUM}`;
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
		const own = ends.filter(({device}) => device === node);
		const group = groups.find(
			([from]) => from !== undefined && own.some(({address}) => reaches({from, address})),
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
	if (qdevice === null || votesLeft(network, new Set([...gone, qdevice.device])) === null) {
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
		losesMember(network, gone) &&
		hosts?.every(host => gone.has(host)) === true
	);
}

/** Says how many of the needed votes remain, or returns `null` if the dead servers alone do not explain a loss of quorum. */
function votesLeft({cluster}: Network, dead: ReadonlySet<DeviceId>): string | null {
	const config = cluster === null ? null : quorumConfigOf(cluster);
	if (cluster === null || config?.ok !== true) {
		return null;
	}
	const {quorumVotes, deviceVotes} = quorumFor(config.config);
	const nodeVotes = cluster.members
		.filter(({device}) => !dead.has(device))
		.reduce((sum, {votes}) => sum + votes, 0);
	const isArbiterDead = cluster.qdevice === null || dead.has(cluster.qdevice.device);
	const left = nodeVotes + (isArbiterDead || !hasVotingDevice(cluster) ? 0 : deviceVotes);
	if (left === 0) {
		return `none of the ${quorumVotes} votes needed for quorum remains`;
	}
	return left >= quorumVotes
		? null
		: `${left === 0 ? 'none' : `only ${left}`} of the ${quorumVotes} votes needed for quorum ${oneOrMany(left, 'remains', 'remain')}`;
}
