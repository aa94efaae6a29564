/** The server that the cluster's backup job writes to. */
import {partition, uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {isAddress} from '../addresses.ts';
import type {BackupJob, MachineFacts, Sourced} from '../facts.types.ts';
import {noteMinor, type Notes} from '../../../model/draft/import-notes.ts';
import {findNamed, namesOf} from '../named.ts';
import type {ImportedNode} from './cluster.types.ts';
import {resolved} from './names.ts';
import {interfaceOn, isMember} from './stack.ts';

export type BackupTarget = {
	readonly job: Sourced<BackupJob>;
	readonly address: string;
	readonly isIncremental: boolean;
};

/** A design has one job: the most frequent one, preferably of those for all guests. Jobs to local storage cross no cable. */
export function backupTarget(
	facts: MachineFacts,
	nodes: readonly ImportedNode[],
	notes: Notes,
): BackupTarget | null {
	const [enabled, disabled] = partition(facts.backups, job => job.isEnabled);
	if (disabled.length > 0) {
		const names = listed(uniq(namesOf(disabled)));
		noteMinor(notes, `Disabled backup jobs are left out of the load: ${names}.`, disabled[0]?.from);
	}
	const remote = enabled
		.flatMap(job => {
			const {type = '', servers: [host] = []} = findNamed(facts.storages, job.storage) ?? {};
			return host === undefined || !/^(pbs|nfs|cifs)$/.test(type)
				? []
				: {job, address: resolved(facts, host), isIncremental: type === 'pbs'};
		})
		.toSorted(
			({job: a}, {job: b}) =>
				Number(b.isOfAll) - Number(a.isOfAll) ||
				(a.everyMinutes ?? Number.MAX_VALUE) - (b.everyMinutes ?? Number.MAX_VALUE),
		);
	const members = nodes.filter(isMember);
	const chosen = remote.find(
		({address}) =>
			isAddress(address) && members.every(node => interfaceOn(node, address) !== undefined),
	);
	for (const {job, address} of remote.filter(other => other.address !== chosen?.address)) {
		const why = chosen
			? 'a design has one backup server'
			: 'no subnet of the nodes is known to hold that server';
		noteMinor(notes, `The backups to ${address} are left out of the load: ${why}.`, job.from);
	}
	return chosen ?? null;
}
