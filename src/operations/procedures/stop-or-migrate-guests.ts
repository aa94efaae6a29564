/** Steps that shut guests down or migrate them by hand. Where a guest's VMID is not known, the commands look it up by its name. */
import {groupBy, groupsOf} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {shellLine} from '../../core/shell-line.ts';
import {formatDurationMs} from '../../core/units.ts';
import {haManagerOf} from '../../model/network/queries/moved-guests.ts';
import {isProxmoxNode, namesOf, proxmoxNodesAmong} from './servers.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {guestsText} from '../../engines/readings/words.ts';
import type {Commands, Instruction, StepCost} from './step.types.ts';
import {asRanges, type Bracket, bracket, faultId, runOn, instruction} from './shell.ts';
import {allowedTimeMs} from '../../model/network/times.ts';
import {sentences} from './blocks.ts';

export const TOOLS = {
	vm: {
		tool: 'qm',
		folder: 'qemu-server',
		nameKey: 'name',
		nameField: '$2',
		stateField: '$3',
		moving: ['--online', '--with-local-disks'],
	},
	container: {
		tool: 'pct',
		folder: 'lxc',
		nameKey: 'hostname',
		nameField: '$NF',
		stateField: '$2',
		moving: ['--restart'],
	},
} as const;

/** How long a VM under HA may take to shut down. Proxmox VE's own limits of 60 s and 180 s are too short for a database or an update. */
const HA_SHUTDOWN_TIMEOUT_MS = 1_800_000;

export const HA_SHUTDOWN_OPTION = `--timeout ${HA_SHUTDOWN_TIMEOUT_MS / 1000}`;

/** The HA manager forces every shutdown of a VM at its timeout, whatever the caller asked for (pve-ha-manager, Resources/PVEVM.pm). */
export const isKilledWhenSlow = (network: Network, guest: Guest): boolean =>
	guest.kind === 'vm' &&
	guest.highlyAvailable &&
	haManagerOf(network) === 'pve-ha-manager' &&
	isProxmoxNode(network, guest.server);

export const KILLED_WHEN_SLOW =
	`The HA manager kills a VM that has not shut down after ${formatDurationMs(HA_SHUTDOWN_TIMEOUT_MS)}. ` +
	'Shut one that ignores the request down from its console before then.';

export const guestWords = (network: Network, guests: readonly Guest[]): string =>
	guestsText(network, namesOf(guests));

/** Returns a guest's name in Proxmox VE, which allows no underscores. */
export const nameInProxmox = ({name}: Guest): string => name.replaceAll('_', '-');

/** Shell text that becomes the VMID of a guest on its own node. The name is a word of the shell. */
export const vmidLookup = (kind: Guest['kind'], name: string): string =>
	`$(${TOOLS[kind].tool} list | awk -v name=${name} '${TOOLS[kind].nameField} == name {print $1}')`;

/** Returns the commands that apply a verb to each guest. They continue if one guest fails. */
function forEach(
	network: Network,
	{on, guests}: {readonly on: DeviceId; readonly guests: readonly Guest[]},
	[verb, target]: readonly [verb: string, target?: DeviceId],
): readonly Commands[] {
	const optionsOf = (guest: Guest): string => {
		if (target !== undefined) {
			return ` ${shellLine([target, ...TOOLS[guest.kind].moving])}`;
		}
		return verb === 'shutdown' && isKilledWhenSlow(network, guest) ? ` ${HA_SHUTDOWN_OPTION}` : '';
	};
	const byOptions = groupsOf(guests, guest => guest.kind + optionsOf(guest));
	const lines = byOptions.flatMap(group => {
		const {tool} = TOOLS[group[0].kind];
		const rest = optionsOf(group[0]);
		// `qm start` fails for a guest that has started with its node.
		const command = (id: string): string =>
			verb === 'start' ? `pvenode startall --force 1 --vms ${id}` : `${tool} ${verb} ${id}${rest}`;
		const ids = group.flatMap(({vmid}) => vmid ?? []);
		const names = group.filter(({vmid}) => vmid === undefined).map(nameInProxmox);
		const byName = (name: string): string => command(`"${vmidLookup(group[0].kind, name)}"`);
		return [
			...ids.map(id => command(String(id))),
			...(names.length < 2
				? names.map(name => byName(shellLine([name])))
				: [`for name in ${shellLine(names)}; do`, `  ${byName('"$name"')}`, 'done']),
		];
	});
	return isProxmoxNode(network, on) ? runOn([on], lines) : [];
}

export const listing = (network: Network, nodes: readonly DeviceId[], text: string): Instruction =>
	instruction(text, runOn(proxmoxNodesAmong(network, nodes), 'qm list; pct list'));

export const STILL_RUNNING =
	'Wait a minute, since HA guests stop a little later. Shut down from its console any guest that ignores the request.';

export const allInState = (names: readonly string[], state: string) =>
	Object.fromEntries(names.map(name => [name, state]));

export function guestsShutDown(
	network: Network,
	on: DeviceId,
	{guests, text}: {readonly guests: readonly Guest[]; readonly text: string},
): Bracket {
	const who = guestWords(network, guests);
	const id = faultId(network, 'guests-off', guests[0]?.machine ?? on);
	const names = asRanges(namesOf(guests));
	const expect = (state: string) => ({
		expect: {services: allInState(names, state), within: '2min'},
	});
	return bracket(
		{
			title: `Shut down ${who}`,
			text: sentences(
				text,
				guests.some(guest => isKilledWhenSlow(network, guest)) && KILLED_WHEN_SLOW,
			),
			commands: forEach(network, {on, guests}, ['shutdown']),
			check: listing(network, [on], 'The status is `stopped`.'),
			ifFails: STILL_RUNNING,
			durationMs: allowedTimeMs(network, 'guest-shutdown'),
			cost: {consequence: 'down', text: `Downtime for ${who}, until ${on} is back.`},
			scenario: [
				{fault: 'guests-stop', target: `node:${on}`, guests: names, id},
				expect('stopped'),
			],
		},
		{
			title: `Start ${who}`,
			commands: forEach(network, {on, guests}, ['start']),
			check: listing(network, [on], 'The status is `running`.'),
			durationMs: allowedTimeMs(network, 'guest-boot'),
			scenario: [{heal: id}, expect('running')],
		},
	);
}

type Migration = {
	readonly from: DeviceId;
	readonly moves: readonly (readonly [Guest, DeviceId])[];
	readonly migrationMs: number;
	readonly cost: StepCost | null;
	/** Guests that the design has under HA. In the simulator, the HA manager moves them. */
	readonly managedInDesign?: ReadonlySet<string>;
};

export function guestsMigrated(
	network: Network,
	{from, moves, migrationMs, cost, managedInDesign = new Set()}: Migration,
): Bracket {
	const who = guestWords(
		network,
		moves.map(([guest]) => guest),
	);
	const id = faultId(network, 'migrated', from);
	const targets = [...groupBy(moves, ([, to]) => to)].map(([to, targetMoves]) => ({
		to,
		guests: targetMoves.map(([guest]) => guest),
	}));
	const places = targets.map(({to, guests}) => `${guestWords(network, guests)} to ${to}`);
	const byTarget = Object.fromEntries(
		targets
			.map(
				({to, guests}) => [to, namesOf(guests).filter(name => !managedInDesign.has(name))] as const,
			)
			.filter(([, names]) => names.length > 0)
			.map(([to, names]) => [to, asRanges(names)]),
	);
	const isSimulated = Object.keys(byTarget).length > 0;
	return bracket(
		{
			title: `Migrate ${who} by hand`,
			text: sentences(
				moves.some(([guest]) => guest.highlyAvailable)
					? 'For an HA guest the command only asks the manager, so wait for its task.'
					: 'The HA manager moves only its own guests.',
				`Move ${places.join('; ')}.`,
			),
			commands: targets.flatMap(({to, guests}) =>
				forEach(network, {on: from, guests}, ['migrate', to]),
			),
			check: listing(
				network,
				[from],
				`Every migration has succeeded: none of them is left on ${from}.`,
			),
			ifFails: `Leave ${from} on. Stop a migration that hangs in the task list, which leaves the guest where it was; then try again, or shut the guest down.`,
			durationMs: migrationMs,
			cost,
			scenario: isSimulated
				? [{fault: 'guests-migrate', target: `node:${from}`, to: byTarget, id}]
				: [],
		},
		{
			title: `Migrate ${who} back to ${from}`,
			commands: targets.flatMap(({to, guests}) =>
				forEach(network, {on: to, guests}, ['migrate', from]),
			),
			check: listing(network, [from], `They run on ${from}.`),
			durationMs: migrationMs,
			cost,
			scenario: isSimulated ? [{heal: id}, {wait: '1min'}] : [],
		},
	);
}

/** Returns the commands that take a guest from its dead node and start it on another (pve-docs, pmxcfs.adoc and pvesr.adoc). */
export function recoveryLines(guest: Guest, to: DeviceId): readonly string[] {
	const {tool, folder, nameKey} = TOOLS[guest.kind];
	const [from, into] = [guest.server, to].map(node => `/etc/pve/nodes/${node}/${folder}/`);
	if (guest.vmid !== undefined) {
		return [`mv ${from}${guest.vmid}.conf ${into} && ${tool} start ${guest.vmid}`];
	}
	const nameLine = shellLine([`${nameKey}: ${nameInProxmox(guest)}`]);
	return [
		`file=$(grep -lxF ${nameLine} ${from}*.conf)`,
		`mv "$file" ${into} && ${tool} start "$(basename "$file" .conf)"`,
	];
}
