/** Steps that switch servers off, and on again. */
import {difference, intersection} from 'es-toolkit/array';
import {oneOrMany} from '../../core/text.ts';
import type {DeviceId} from '../../core/ids.ts';
import {appliancesOf, isProxmoxNode, isRhel, idsOf, monitorHostsOf} from './servers.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import type {Instruction, PlanStep, ScenarioStep, StepCost} from './step.types.ts';
import {
	bracket,
	type Bracket,
	faultId,
	mergeCommandBlocks,
	nodeSelector,
	runOn,
	instruction,
	manualStep,
	planStep,
	runOnFirst,
} from './shell.ts';
import {listing} from './stop-or-migrate-guests.ts';
import {allowedTimeMs} from '../../model/network/times.ts';
import {intersects} from '../../core/lists.ts';
import {formatNameRanges, sentences} from './blocks.ts';

export type Checkpoint = {readonly check: Instruction; readonly expect: ScenarioStep};

export type PlannedOutage = {
	/** The checks while the part is off, and once it is back. */
	readonly during: Checkpoint;
	readonly after: Checkpoint;
	readonly cost: StepCost | null;
};

type Halt = PlannedOutage & {
	readonly servers: readonly DeviceId[];
	readonly isReboot?: boolean;
	/** Commands that have to succeed before a single server stops. */
	readonly guards?: readonly string[];
	/** Whether other servers go on using the storage that these serve. */
	readonly isInUse?: boolean;
	readonly text?: string;
};

/** The simulated downtime, which is long enough for every daemon to notice. */
export const AWAY = {wait: '3min'};

const BEGIN_AGAIN =
	'Take the way back. A boot starts guests and HA services, so undo all earlier steps too, and begin any new try at step 1.';

export function serversOff(network: Network, halt: Halt): Bracket {
	const {servers, isReboot = false, guards = [], during, after, cost} = halt;
	const who = formatNameRanges(servers);
	const id = faultId(network, 'off', servers[0] ?? '');
	const hosts = difference(servers, idsOf(appliancesOf(network)));
	const halting = `systemctl ${isReboot ? 'reboot' : 'poweroff'}`;
	const bricks = bricksEnded(network, halt);
	const text = halt.text ?? bricks.text;
	const before = [...(servers.length === 1 ? guards : []), ...bricks.commands];
	return bracket(
		{
			title: `${isReboot ? 'Reboot' : 'Shut down'} ${who}`,
			// A reboot cannot be undone.
			...(isReboot && {wayBack: null}),
			...(text !== undefined && {text}),
			commands: runOn(hosts, [...before, halting].join(' && ')),
			check: during.check,
			ifFails: isReboot ? `Wait until ${who} is back, and stop there.` : BEGIN_AGAIN,
			durationMs: allowedTimeMs(network, 'server-shutdown'),
			cost,
			scenario: [
				...bricks.before,
				{fault: 'node-stop', target: nodeSelector(network, servers), id},
				...bricks.after,
				AWAY,
				during.expect,
			],
		},
		{
			title: `${isReboot ? 'Wait for' : 'Power on'} ${who}`,
			...afterBoot(network, servers),
			check: after.check,
			ifFails:
				'Wait: daemons and storage need some minutes. ' +
				`If ${who} ${oneOrMany(servers, 'does', 'do')} not return, look at the console, and stop no other server.`,
			durationMs: allowedTimeMs(network, 'reset-time'),
			scenario: [{heal: id}, after.expect],
		},
	);
}

/**
 * The command that stops Gluster's bricks. glusterd.service leaves its bricks running (`KillMode=process`), so at a
 * shutdown they outlive the network. Their clients then wait for up to twice `network.ping-timeout`, 84 s by default, which is
 * longer than a guest's disk waits.
 */
export const END_BRICKS = '(pkill -x glusterfsd; sleep 5)';

function bricksEnded(network: Network, {servers, isInUse = false}: Halt) {
	const hosts = servers.filter(server =>
		network.workload.gluster.some(({bricks}) => bricks.some(({device}) => device === server)),
	);
	if (!isInUse || hosts.length === 0) {
		return {commands: [], before: [], after: []};
	}
	const id = faultId(network, 'bricks', hosts[0] ?? '');
	const target = nodeSelector(network, hosts);
	return {
		text: 'Gluster’s bricks are ended first, so that their clients go on without waiting for a timeout.',
		commands: [END_BRICKS],
		before: [{fault: 'daemon-kill', target, daemon: 'glusterd', id}, {wait: '5s'}],
		after: [{heal: id}],
	};
}

const afterBoot = (network: Network, servers: readonly DeviceId[]): {readonly text?: string} =>
	isRhel(network) && intersects(servers, memberIds(network))
		? {text: 'Unless the cluster is enabled at boot, run `pcs cluster start` there.'}
		: {};

type CephQueries = {readonly questions?: readonly string[]; readonly isRefusalForetold?: boolean};

/** Returns the last check before servers go down. It also finds guests that the design lacks, and migrations that have failed. */
export function mayGoDown(
	network: Network,
	servers: readonly DeviceId[],
	{questions = [], isRefusalForetold = false}: CephQueries = {},
): PlanStep | null {
	const guests = listing(network, servers, 'No guest is `running`');
	const asked = runOnFirst(
		[...intersection(monitorHostsOf(network), servers), ...servers],
		questions.length === 0 ? [] : questions.join(' && '),
	);
	const parts = [
		{...guests, ifFails: 'Migrate or shut down any guest that runs.'},
		{
			text: isRefusalForetold
				? 'you accept what Ceph’s refusal means: guests lose their disks'
				: 'Ceph answers without an error',
			commands: asked,
			ifFails:
				'If Ceph refuses, wait until all placement groups are `active+clean`, and ask again.',
		},
	].filter(({commands}) => commands.length > 0);
	return parts.length === 0
		? null
		: planStep({
				title: `Check that ${formatNameRanges(servers)} may go down`,
				check: instruction(
					`${parts.map(({text}) => text).join(', and ')}.`,
					mergeCommandBlocks(parts.flatMap(({commands}) => commands)),
				),
				ifFails: sentences('Switch nothing off.', ...parts.map(({ifFails}) => ifFails)),
			});
}

/** The step that updates an emptied node before its reboot. A plain `apt upgrade` holds back packages that Proxmox VE needs. */
export function updateStep(network: Network, server: DeviceId): PlanStep {
	const command = isProxmoxNode(network, server)
		? ['apt update && apt dist-upgrade']
		: isRhel(network) && memberIds(network).includes(server)
			? ['dnf upgrade']
			: [];
	return manualStep({
		title: `Update ${server}`,
		text: 'Install its updates now, while it is empty. Skip this for a plain reboot.',
		commands: runOn([server], command),
		check: instruction('The update has ended without an error.'),
		ifFails: 'Do not reboot. Repair the packages first.',
	});
}
