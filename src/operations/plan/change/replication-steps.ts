/** The replication jobs around a node that is removed (pve-manager, API2/ReplicationConfig.pm). */
import {bug} from '../../../core/errors.ts';
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {shellLine} from '../../../core/shell-line.ts';
import {guestsText} from '../../../engines/readings/words.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {scheduleOf} from '../../procedures/schedule.ts';
import {nameInProxmox, vmidLookup} from '../../procedures/stop-or-migrate-guests.ts';
import {
	isProxmoxNode,
	proxmoxVersion,
	guestsOf,
	replicaHoldersOf,
} from '../../procedures/servers.ts';
import {runOn, instruction, manualStep} from '../../procedures/shell.ts';
import type {PlanStep} from '../../procedures/step.types.ts';
import {replicasAfterRemoval} from './replicas.ts';
import type {ChangeScope} from './scope.ts';
import {guestNamesIn} from '../evacuation.ts';

/** A guest's jobs are numbered from 0, so this number and those after it are free. */
const JOB_NUMBER = 90;

type Job = {readonly guest: Guest; readonly target: DeviceId; readonly number: number};

/** Creates the missing jobs to the targets of these moves. Proxmox VE refuses to migrate a replicated VM live to a node that no job of it leads to. */
export function jobCreationSteps(
	network: Network,
	moves: readonly (readonly [Guest, DeviceId])[],
): readonly PlanStep[] {
	const jobs = moves
		.filter(([{replication}, to]) => replication?.devices.includes(to) === false)
		.map(([guest, target]) => ({guest, target, number: JOB_NUMBER}));
	return creationSteps(network, jobs, {
		where: 'to the new place',
		text: 'A replicated guest migrates only to a node that it is replicated to.',
	});
}

/** Creates the jobs that take the place of those to a removed node. */
export function jobReplacementSteps(scope: ChangeScope): readonly PlanStep[] {
	const network = scope.next;
	const jobs = guestsOf(network)
		.flatMap(({name}) => replicasAfterRemoval(scope, name) ?? [])
		.flatMap(({guest, missing}) =>
			missing.map((target, index) => ({guest, target, number: JOB_NUMBER + 1 + index})),
		);
	return creationSteps(network, jobs, {
		where: 'as in the new design',
		text: 'Another node takes over the replica of the one that has left.',
	});
}

function creationSteps(
	network: Network,
	jobs: readonly Job[],
	{where, text}: {readonly where: string; readonly text: string},
): readonly PlanStep[] {
	const byNode = groupBy(jobs, ({guest}) => guest.server);
	const runForJobs = (line: (job: Job) => string) =>
		[...byNode].flatMap(([node, nodeJobs]) => runOn([node], nodeJobs.map(line)));
	const step = manualStep({
		title: `Replicate ${guestsText(network, uniq(guestNamesIn(jobs)))} ${where}`,
		text: `${text} That node needs a ZFS pool of the same name, and storage.cfg has to allow it there.`,
		commands: runForJobs(job => {
			const schedule = scheduleOf(
				job.guest.replication?.everyMs ?? bug('A job has no replication.'),
			).event;
			return `pvesr create-local-job ${jobId(job)} ${shellLine([job.target, '--schedule', schedule])}`;
		}),
		check: instruction(
			'Every replication job is `OK`, and the new ones have a `LastSync`. The first run copies the whole disk.',
			runOn([...byNode.keys()], 'pvesr status'),
		),
		wayBack: instruction(
			'Delete the new jobs.',
			runForJobs(job => `pvesr delete ${jobId(job)}`),
		),
	});
	return jobs.length > 0 && proxmoxVersion(network) > 0 ? [step] : [];
}

const jobId = ({guest, number}: Job): string =>
	guest.vmid === undefined
		? `"${vmidLookup(guest.kind, shellLine([nameInProxmox(guest)]))}-${number}"`
		: `${guest.vmid}-${number}`;

type Deletion = {
	/** The nodes that stay. */
	readonly on: readonly DeviceId[];
	readonly isDead: boolean;
};

/** Deletes the jobs that replicate to a removed node. A migration reverses a job's direction, so that includes the guests that have left it. */
export function jobDeletionSteps(
	network: Network,
	node: DeviceId,
	{on, isDead}: Deletion,
): readonly PlanStep[] {
	const hasJobs = guestsOf(network).flatMap(replicaHoldersOf).includes(node);
	const firstNode = on.slice(0, 1);
	const name = shellLine([node]);
	const step = manualStep({
		title: `Delete the replication jobs to ${node}`,
		text:
			`${isDead ? 'The node cannot clean up, so this needs `--force`.' : 'The removal runs in the background, and needs the node.'} ` +
			'A guest whose only job goes has no replica, unless the new design gives it another.',
		commands: runOn(firstNode, [
			`ids=$(pvesr list | awk -v target=local/${name} '$2 == target {print $1}')`,
			`for id in $ids; do pvesr delete "$id"${isDead ? ' --force' : ''}; done`,
		]),
		check: instruction(`No job has the target ${node}.`, runOn(firstNode, 'pvesr list')),
		ifFails: 'Wait a few minutes for the next run of the replication, and look again.',
	});
	return hasJobs && isProxmoxNode(network, node) ? [step] : [];
}
