/** Steps that tell the HA manager what is coming: maintenance mode, and disarming. */
import {joined} from '../../core/text.ts';
import type {DeviceId} from '../../core/ids.ts';
import {shellLine} from '../../core/shell-line.ts';
import {hasSbd} from '../../model/network/queries/fencing.ts';
import {proxmoxVersion} from './servers.ts';
import type {Network} from '../../model/network/network.types.ts';
import {haManagerOf} from '../../model/network/queries/moved-guests.ts';
import type {StepCost} from './step.types.ts';
import {type Bracket, bracket, faultId, runOn, instruction, runOnFirst} from './shell.ts';

/** The time allowed for an HA change. The manager and its agents run a round every 10 s, and a change takes several. */
const HA_ROUNDS_MS = 60_000;
const HA_ROUNDS = {wait: '1min'};

/** A cluster has not settled while a guest migrates. */
const MIGRATIONS = {wait: 'settled'};

type Emptying = {
	readonly node: DeviceId;
	readonly migrationMs: number;
	readonly cost: StepCost | null;
};

/** Whether Pacemaker's standby takes the place of maintenance mode. That is assumed for any cluster other than Proxmox VE. */
const usesStandby = (network: Network): boolean =>
	haManagerOf(network) === 'pacemaker' || proxmoxVersion(network) === 0;

/** Maintenance mode came with pve-ha-manager 3.6.0, in Proxmox VE 7.4. */
export const hasMaintenanceMode = (network: Network): boolean =>
	usesStandby(network) || proxmoxVersion(network) >= 7;

/** Returns the command that turns maintenance mode on or off. `node` must already be a valid shell word. */
export const maintenanceCommand = (network: Network, node: string, isOn: boolean): string =>
	usesStandby(network)
		? `crm_standby --node ${node} --update ${isOn ? 'on' : 'off'}`
		: `ha-manager crm-command node-maintenance ${isOn ? 'enable' : 'disable'} ${node}`;

export function maintenanceMode(network: Network, {node, migrationMs, cost}: Emptying): Bracket {
	const id = faultId(network, 'maintenance', node);
	const isPacemaker = usesStandby(network);
	const command = (isOn: boolean): string => maintenanceCommand(network, shellLine([node]), isOn);
	const status = runOn([node], isPacemaker ? 'crm_mon -1' : 'ha-manager status');
	const mode = isPacemaker ? 'standby' : 'maintenance mode';
	const durationMs = HA_ROUNDS_MS + migrationMs;
	return bracket(
		{
			title: `Put ${node} into ${mode}`,
			text: `The HA manager moves its guests away.${proxmoxVersion(network) === 7 ? ' This needs Proxmox VE 7.4; before that, migrate them by hand.' : ''}`,
			commands: runOn([node], command(true)),
			check: instruction(
				`No HA guest runs on ${node}. The status shows the mode before they have left, so look at the guests.`,
				status,
			),
			ifFails:
				`Leave ${node} on. ${isPacemaker ? '`crm_mon -1f` shows' : 'The task log shows'} why a guest stays: ` +
				'shut that one down, or migrate it to a node that its HA rules allow.',
			durationMs,
			cost,
			scenario: [{fault: 'node-maintenance', target: `node:${node}`, id}, HA_ROUNDS, MIGRATIONS],
		},
		{
			title: `Take ${node} out of ${mode}`,
			commands: runOn([node], command(false)),
			check: instruction('Every HA guest is started, and none is moving.', status),
			durationMs,
			scenario: [{heal: id}, HA_ROUNDS, MIGRATIONS],
		},
	);
}

type Disarming = {
	/** The members that run. */
	readonly nodes: readonly DeviceId[];
	readonly id: string;
	/** The cluster was read, and its release is too old for the command. */
	readonly lacksCommand: boolean;
};

/**
 * Returns the steps that disarm and rearm HA. Proxmox VE 9.2 has a command for that. Older versions stop every LRM and
 * then every CRM.
 */
export function disarmedHa(network: Network, {nodes, id, lacksCommand}: Disarming): Bracket {
	const hasCommand = proxmoxVersion(network) >= 9 && !lacksCommand;
	const status = runOnFirst(nodes, 'ha-manager status');
	const onDaemons = (verb: string, names: readonly string[]) =>
		names.flatMap(name => runOn(nodes, `systemctl ${verb} pve-ha-${name}`));
	return bracket(
		{
			title: 'Disarm HA',
			text:
				'No watchdog resets a node from here on, and no guest is ' +
				`recovered.${
					hasCommand
						? ' Before Proxmox VE 9.2, stop `pve-ha-lrm` on all nodes and then `pve-ha-crm` instead, and later start them in the opposite order.'
						: ' A node that boots meanwhile starts both services again.'
				}`,
			commands: hasCommand
				? runOnFirst(nodes, 'ha-manager crm-command disarm-ha freeze')
				: onDaemons('stop', ['lrm', 'crm']),
			check: hasCommand
				? instruction('The `fencing` line says `disarmed`. `disarming` is not safe yet.', status)
				: instruction(
						'Both are `inactive` on every node.',
						runOn(nodes, 'systemctl is-active pve-ha-lrm pve-ha-crm'),
					),
			ifFails:
				'Wait: running migrations and recoveries end first. Until then, a node without quorum is reset.',
			durationMs: HA_ROUNDS_MS,
			scenario: [{fault: 'ha-disarm', target: 'members', id}, HA_ROUNDS],
		},
		{
			title: 'Arm HA',
			commands: hasCommand
				? runOnFirst(nodes, 'ha-manager crm-command arm-ha')
				: onDaemons('start', ['crm', 'lrm']),
			check: instruction('The master is active, and no guest is frozen.', status),
			durationMs: HA_ROUNDS_MS,
			scenario: [{heal: id}, HA_ROUNDS],
		},
	);
}

/** Returns the steps that pause and resume Pacemaker. Fencing is turned off too, because maintenance mode alone still allows it. */
export function pausedPacemaker({cluster}: Network, nodes: readonly DeviceId[]): Bracket {
	const agent = cluster?.fencing?.agent ?? null;
	const half = (isPaused: boolean) => {
		const values = Object.entries({
			'maintenance-mode': isPaused,
			...(agent !== null && {'stonith-enabled': !isPaused}),
		});
		const runForProperties = (words: (value: boolean) => string) =>
			runOnFirst(
				nodes,
				values.map(([name, value]) => `crm_attribute --name ${name} ${words(value)}`),
			);
		return {
			commands: runForProperties(value => `--update ${value}`),
			check: instruction(
				`${joined(values.map(([name, value]) => `\`${name}\` is \`${value}\``))}.`,
				runForProperties(() => '--query'),
			),
		};
	};
	const sbd = hasSbd(cluster?.fencing ?? null)
		? ' sbd’s watchdog can still reset a node that loses quorum.'
		: '';
	const text = `Pacemaker stops, recovers and fences nothing from here on.${sbd}`;
	return bracket({title: 'Disarm HA', text, ...half(true)}, {title: 'Arm HA', ...half(false)});
}
