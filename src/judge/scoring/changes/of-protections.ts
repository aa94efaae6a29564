/** Finds the protections that an edit has removed or weakened. No single failure shows what they are for, so the two designs are read directly. */
import {listed} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {named} from '../../../engines/outcome/words.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {guestNamed, movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import type {Blocker} from '../pipeline.schema.ts';
import type {WithNetwork} from './compared.types.ts';
import {earlierGuests, guestsOf, isSurelySame} from './same-guests.ts';

type Edit = {
	readonly before: Network;
	readonly after: Network;
	/** The guests that both designs have. A protection may go together with what it protected. */
	readonly guests: readonly {readonly old: Guest; readonly now: Guest}[];
};

/** Each says what was lost, or returns `null`. */
const PROTECTIONS: Readonly<Record<string, (edit: Edit) => string | null>> = {
	'anti-affinity': antiAffinity,
	backup,
	'shutdown-policy': shutdownPolicy,
	replicas,
	'ceph-copies': cephCopies,
	'start-retries': startRetries,
	encryption,
};

export function lostProtections(before: WithNetwork, after: WithNetwork): readonly Blocker[] {
	const earlier = earlierGuests(before.result, after.result);
	const guests = guestsOf(after.result).flatMap(subject => {
		const twin = earlier.get(subject.name);
		const old = twin && isSurelySame(twin, subject) ? guestNamed(before.network, twin.name) : null;
		const now = guestNamed(after.network, subject.name);
		return old && now ? {old, now} : [];
	});
	return Object.entries(PROTECTIONS).flatMap(([name, find]) => {
		const reason = find({before: before.network, after: after.network, guests});
		return reason === null ? [] : {id: `protection:${name}`, status: 'fail', reason};
	});
}

/** Guests that have no node in common need no rule. */
function antiAffinity({guests}: Edit): string | null {
	const nodesOf = ({highlyAvailable, group, server}: Guest) => (highlyAvailable ? group : [server]);
	const mayMeet = (one: Guest, other: Guest): boolean =>
		!one.apartFrom.includes(other.name) && nodesOf(one).some(node => nodesOf(other).includes(node));
	const pairs = guests.flatMap(({old, now}, index) =>
		guests
			.slice(index + 1)
			.filter(other => old.apartFrom.includes(other.old.name) && mayMeet(now, other.now))
			.map(other => `${now.name} from ${other.now.name}`),
	);
	return pairs.length === 0
		? null
		: `No anti-affinity rule (\`apartFrom\`) separates ${listed(pairs)} any more, so one node’s crash can stop them together.`;
}

function backup({before, after}: Edit): string | null {
	const [old, now] = [before.traffic.backup, after.traffic.backup];
	if (old === null || after.workload.services.length === 0) {
		return null;
	}
	if (now === null) {
		return 'The backup job (`traffic.backup`) was removed.';
	}
	const [was, is] = [formatDurationMs(old.everyMs), formatDurationMs(now.everyMs)];
	return now.everyMs > old.everyMs
		? `Backups run every ${is} instead of every ${was} (\`traffic.backup.every\`), so a restore loses more data.`
		: null;
}

/** `conditional` and `failover` both stop guests for minutes in a reboot, so neither is the weaker. */
const POLICIES: Readonly<Record<Cluster['haShutdownPolicy'], number>> = {
	migrate: 2,
	failover: 1,
	conditional: 1,
	freeze: 0,
};

function shutdownPolicy({before, after}: Edit): string | null {
	const [old, now] = [before.cluster?.haShutdownPolicy, after.cluster?.haShutdownPolicy];
	if (!old || !now || POLICIES[now] >= POLICIES[old] || movedGuests(after).length === 0) {
		return null;
	}
	const howLong = now === 'freeze' ? ' until it is back' : '';
	return `The shutdown policy (\`haShutdownPolicy\`) was \`${old}\`, and is \`${now}\`. A node that reboots or shuts down now stops its HA guests${howLong}.`;
}

/** The loss of the last replica shows in the table. A smaller cluster may have no node left for a copy. */
function replicas({after, guests}: Edit): string | null {
	const copiesOf = ({server, replication}: Guest): number =>
		new Set([server, ...(replication?.devices ?? [])]).size;
	const nodeCount = after.cluster?.members.length ?? Infinity;
	const names = guests.flatMap(({old, now}) =>
		now.replication !== null && copiesOf(now) < Math.min(copiesOf(old), nodeCount) ? now.name : [],
	);
	return names.length === 0
		? null
		: `Fewer nodes hold a replica of ${named(names)} (\`replication.to\`).`;
}

function cephCopies({before, after}: Edit): string | null {
	const [old, now] = [before.workload.ceph, after.workload.ceph];
	return old && now && now.size < Math.min(old.size, now.osdHosts.length)
		? `Ceph keeps fewer copies: \`size\` was ${old.size}, and is ${now.size}.`
		: null;
}

function startRetries({guests}: Edit): string | null {
	const givesUp = ({maxRestart, maxRelocate}: Guest): boolean =>
		maxRestart === 0 && maxRelocate === 0;
	const names = guests.flatMap(({old, now}) =>
		old.highlyAvailable && !givesUp(old) && givesUp(now) ? now.name : [],
	);
	return names.length === 0
		? null
		: `HA no longer retries a failed start of ${named(names)} (\`maxRestart\`, \`maxRelocate\`).`;
}

function encryption({before: {cluster: old}, after: {cluster: now}}: Edit): string | null {
	const exposed = [
		old?.secauth === true && now?.secauth === false && 'corosync (`secauth`)',
		old?.qdevice?.tls === true && now?.qdevice?.tls === false && 'the QDevice (`tls`)',
	].filter(part => part !== false);
	return exposed.length === 0 ? null : `The traffic of ${listed(exposed)} is no longer encrypted.`;
}
