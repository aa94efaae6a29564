/** Finds the protections that an edit has removed or weakened. No single failure shows what they are for, so the two designs are read directly. */
import {uniq, uniqBy} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {listed, oneOrMany} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {Network} from '../../model/network/network.types.ts';
import {guestNamed, movedGuests, nodesOf} from '../../model/network/queries/moved-guests.ts';
import type {Guest, SharedDisk} from '../../model/network/workload.types.ts';
import {costOf} from '../checks/_costs.ts';
import type {Cost} from '../checks/check.types.ts';
import type {IdentifiedChange, WithNetwork} from './change.types.ts';
import type {Edit, Loss} from './protection.types.ts';
import {backupTime, evacuation, rebuildTime, replicationTime} from './transfers.ts';
import {pairTables} from './pairing.ts';
import {DATA_SAFETY_RULES} from './data-safety.ts';
import {nameEarlierParts} from './part-names.ts';

/** A rule's name is in the lines that accept a regression. */
const PROTECTION_RULES: Readonly<Record<string, (edit: Edit) => Loss | null>> = {
	'anti-affinity': antiAffinity,
	backup,
	'shutdown-policy': shutdownPolicy,
	evacuation,
	...DATA_SAFETY_RULES,
	'replication-time': replicationTime,
	'rebuild-time': rebuildTime,
	'backup-time': backupTime,
	'ceph-copies': cephRebuild,
	'start-retries': startRetries,
	encryption,
	'path-wait': pathWait,
	'peer-keepalive': peerKeepalive,
	'tie-breaker': tieBreaker,
	'storm-control': stormControl,
	ups,
};

export function findLostProtections(
	before: WithNetwork,
	after: WithNetwork,
): readonly IdentifiedChange<Loss & {readonly protection: string}>[] {
	const guests = [...pairTables(before.result, after.result).guests].flatMap(([name, pair]) => {
		const old = pair.old && guestNamed(before.network, pair.old.name);
		const now = guestNamed(after.network, name);
		return old && now ? {old, now} : [];
	});
	const earlierName = nameEarlierParts(before)(after);
	return Object.entries(PROTECTION_RULES).flatMap(([protection, find]) => {
		const loss = find({before: before.network, after: after.network, guests, earlierName});
		const status = find === replicationTime ? 'unknown' : 'fail';
		return loss && loss.costs.length > 0
			? {...loss, protection, id: `protection:${protection}`, status}
			: [];
	});
}

const lostFor = (...subjects: readonly (string | false)[]): readonly Cost[] =>
	subjects.flatMap(subject => (subject === false ? [] : costOf(subject, 'protection', 1)));

/** Guests that have no node in common need no rule. */
function antiAffinity({guests}: Edit): Loss {
	const mayMeet = (guest: Guest, other: Guest): boolean =>
		!guest.apartFrom.includes(other.name) &&
		nodesOf(guest).some(node => nodesOf(other).includes(node));
	const pairs = guests.flatMap(({old, now}, index) =>
		(old.apartFrom.length > 0 ? guests.slice(index + 1) : [])
			.filter(other => old.apartFrom.includes(other.old.name) && mayMeet(now, other.now))
			.map(other => [now.name, other.now.name]),
	);
	const names = listed(pairs.map(pair => pair.join(' from ')));
	return {
		costs: lostFor(...pairs.map(pair => pair.toSorted().join('/'))),
		text: `No anti-affinity rule (\`apartFrom\`) separates ${names} any more, so one node’s crash can stop them together.`,
		merit: `separates ${names} by an anti-affinity rule`,
	};
}

function backup({before, after}: Edit): Loss | null {
	const [was = Infinity, isMs = Infinity] = [before, after].map(
		({traffic}) => traffic.backup?.everyMs,
	);
	const rarer = isMs > was ? [{...costOf('interval', 'time', isMs), was}] : [];
	if (after.workload.services.length === 0) {
		return null;
	}
	return isMs === Infinity
		? {
				costs: rarer,
				text: 'The backup job (`traffic.backup`) was removed.',
				merit: 'has a backup job',
			}
		: {
				costs: rarer,
				text: `Backups run every ${formatDurationMs(isMs)} instead of every ${formatDurationMs(was)} (\`traffic.backup.every\`), so a restore loses more data.`,
				merit: 'backs up more often',
			};
}

/** `conditional` and `failover` both stop guests for minutes in a reboot, so neither is the weaker. */
const POLICIES = {migrate: 2, failover: 1, conditional: 1, freeze: 0};

function shutdownPolicy({before, after}: Edit): Loss | null {
	const [old, now] = [before.cluster?.haShutdownPolicy, after.cluster?.haShutdownPolicy];
	return old && now && POLICIES[now] < POLICIES[old] && movedGuests(after).length > 0
		? {
				costs: lostFor(old, now === 'freeze' && 'restart'),
				text:
					`The shutdown policy (\`haShutdownPolicy\`) was \`${old}\`, and is \`${now}\`. ` +
					`A node that reboots or shuts down now stops its HA guests${now === 'freeze' ? ' until it is back' : ''}.`,
				merit: `${old === 'migrate' ? 'migrates' : 'restarts'} the HA guests of a node that shuts down`,
			}
		: null;
}

/** Fewer copies are a matter of the rules for data safety. */
function cephRebuild({before, after}: Edit): Loss | null {
	const [old, now] = [before.workload.ceph, after.workload.ceph];
	if (!old || !now || now.size < Math.min(old.size, now.osdHosts.length)) {
		return null;
	}
	// Ceph rebuilds a lost host's copies on the hosts that have none. The pool then has to take writes with one copy less.
	const [survived, survives] = [old, now].map(
		({size, osdHosts}) => Math.min(size, osdHosts.length - 1) > now.minSize,
	);
	return {
		costs: lostFor(isTurnedOff(survived, survives) && 'second host'),
		text: `Ceph survived the loss of a second host once it had rebuilt the first. With ${now.osdHosts.length} hosts for its OSDs, it no longer does.`,
		merit: 'survives the loss of a second host after Ceph’s rebuild',
	};
}

function startRetries({guests}: Edit): Loss {
	const givesUp = ({maxRestart, maxRelocate}: Guest): boolean =>
		maxRestart === 0 && maxRelocate === 0;
	const names = guests.flatMap(({old, now}) =>
		old.highlyAvailable && !givesUp(old) && givesUp(now) ? now.name : [],
	);
	return {
		costs: lostFor(...names),
		text: `HA no longer retries a failed start of ${listed(names)} (\`maxRestart\`, \`maxRelocate\`).`,
		merit: `retries a failed start of ${listed(names)}`,
	};
}

const isTurnedOff = (was?: boolean | null, is?: boolean | null): boolean =>
	was === true && is === false;

function encryption({before: {cluster: old}, after: {cluster: now}}: Edit): Loss {
	const corosync = isTurnedOff(old?.secauth, now?.secauth);
	const qdevice = isTurnedOff(old?.qdevice?.tls, now?.qdevice?.tls);
	const parts = [corosync && 'corosync (`secauth`)', qdevice && 'the QDevice (`tls`)'];
	return {
		costs: lostFor(corosync && 'corosync', qdevice && 'qdevice'),
		text: `The traffic of ${parts.filter(Boolean).join(' and ')} is no longer encrypted.`,
		merit: `encrypts the traffic of ${corosync ? 'corosync' : 'the QDevice'}`,
	};
}

/**
 * Finds the disks whose guests get errors sooner once no path is left. Under sanlock's leases, requests have to fail in time, which a
 * check judges. Another kind of disk, or a first second path, has other timers, and is not compared.
 */
function pathWait({before, after, guests}: Edit): Loss | null {
	const diskOf = ({workload}: Network, {storage}: Guest) =>
		workload.sharedDisks.find(({store}) => store === storage);
	const shorter = guests.flatMap(pair => {
		const [old, now] = [diskOf(before, pair.old), diskOf(after, pair.now)];
		if (!old || !now || now.protection === 'leases' || (!old.multipath && now.multipath)) {
			return [];
		}
		// The failover to another path may be made faster.
		const msOf = now.multipath ? queueMsOf : waitMsOf;
		return old.store.split(':')[0] === now.store.split(':')[0] && msOf(now) < msOf(old)
			? {store: now.store, wasMs: waitMsOf(old), isMs: waitMsOf(now)}
			: [];
	});
	const disks = uniqBy(shorter, ({store}) => store);
	const {wasMs = 0, isMs = 0} = disks[0] ?? {};
	const stores = listed(disks.map(({store}) => store));
	const was =
		wasMs === Infinity ? 'waited until a path was back' : `failed after ${formatDurationMs(wasMs)}`;
	return {
		// The subject has the new wait, so that accepting it covers no other.
		costs: lostFor(...disks.map(disk => `${disk.store} after ${disk.isMs / 1000}s`)),
		text: `Without a path to ${stores}, writes fail after ${formatDurationMs(isMs)}, which leaves guests read-only. In the baseline they ${was}.`,
		merit: `lets guests wait longer for a path to ${stores}`,
	};
}

const queueMsOf = ({multipath}: SharedDisk): number =>
	multipath === null ? 0 : (multipath.noPathWaitMs ?? Infinity);

const waitMsOf = (disk: SharedDisk): number =>
	(disk.replacementTimeoutMs ?? Infinity) + queueMsOf(disk);

const switchesOf = ({devices}: Network) => devices.filter(device => device.kind === 'switch');

/** A pair or a stack that was renamed is known by its switches. */
function peerKeepalive({before, after}: Edit): Loss {
	const had = switchesOf(before).filter(({union}) => union?.keepalive === true);
	const names = uniq(
		switchesOf(after).flatMap(({id, union}) =>
			union?.keepalive === false && had.some(old => old.id === id || old.union?.name === union.name)
				? union.name
				: [],
		),
	);
	return {
		costs: lostFor(...names),
		text: `The switches of ${listed(names)} have no \`keepalive\` any more, so both stay active if their peer link fails.`,
		merit: `has a keepalive between the switches of ${listed(names)}`,
	};
}

function tieBreaker({before: {cluster: old}, after: {cluster: now}}: Edit): Loss {
	const [decided, decides] = [old, now].map(
		cluster => cluster && (cluster.qdevice !== null || cluster.quorum.autoTieBreaker),
	);
	const isEven = sum(now?.members.map(({votes}) => votes) ?? []) % 2 === 0;
	return {
		costs: lostFor(isEven && isTurnedOff(decided, decides) && 'even split'),
		text: `The nodes have an even number of votes, and without ${old?.qdevice ? 'the QDevice' : '`auto_tie_breaker`'} nothing decides an even split.`,
		merit: 'decides an even split of the nodes',
	};
}

function stormControl({before, after}: Edit): Loss {
	const [had = [], has = []] = [before, after].map(network =>
		switchesOf(network).flatMap(({id, stormControl: control}) =>
			typeof control?.broadcastPacketsPerSecond === 'number' ? id : [],
		),
	);
	const names = switchesOf(after).flatMap(({id}) =>
		had.includes(id) && !has.includes(id) ? id : [],
	);
	return {
		costs: lostFor(...names),
		text: `Nothing limits broadcasts at ${listed(names)} any more (\`stormControl\`), so a loop floods the whole network.`,
		merit: `limits broadcasts at ${listed(names)}`,
	};
}

/** A device that has no feed any more is a lost answer instead. */
function ups({before, after, earlierName}: Edit): Loss {
	const hasUps = (network: Network, device: string): boolean =>
		network.power.some(({kind, devices}) => kind === 'ups' && devices.some(id => id === device));
	const names = uniq(after.power.flatMap(({devices}) => devices)).filter(
		device => hasUps(before, earlierName(device) ?? '') && !hasUps(after, device),
	);
	return {
		costs: lostFor(...names),
		text: `No UPS feeds ${listed(names)} any more (\`power\`), so a failure of the grid stops ${oneOrMany(names, 'it', 'them')} at once.`,
		merit: `has a UPS for ${listed(names)}`,
	};
}
