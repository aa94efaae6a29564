/** Steps that shut down every guest of a cluster, and start those again that ran. */
import {joined} from '../../core/text.ts';
import {
	HA_SHUTDOWN_OPTION,
	isKilledWhenSlow,
	KILLED_WHEN_SLOW,
	listing,
	nameInProxmox,
	STILL_RUNNING,
	TOOLS,
	allInState,
} from './stop-or-migrate-guests.ts';
import type {DeviceId} from '../../core/ids.ts';
import {asRanges, type Bracket, bracket, nodeSelector, runOn, instruction} from './shell.ts';
import {haManagerOf, movedGuests} from '../../model/network/queries/moved-guests.ts';
import {proxmoxVersion, guestsOf, homesOf, namesOf, proxmoxNodesAmong} from './servers.ts';
import type {Instruction} from './step.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {allowedTimeMs} from '../../model/network/times.ts';
import {sentences} from './blocks.ts';

const NOTED = '/root/guests-that-ran';

type ShutdownScope = {
	readonly nodes: readonly DeviceId[];
	readonly guests: readonly Guest[];
	/** Guests that the others depend on, which have steps of their own. */
	readonly spared: readonly Guest[];
};

/**
 * Returns the step in which each node records its running guests, so that exactly those start again. It only appends,
 * so a second paste loses none.
 */
export function runningGuestsNoted(
	network: Network,
	{nodes, spared}: ShutdownScope,
): Bracket | null {
	const hosts = proxmoxNodesAmong(network, nodes);
	const lines = Object.values(TOOLS).map(({tool, nameField, stateField}) => {
		const others = spared.map(guest =>
			guest.vmid === undefined
				? ` && ${nameField} != "${nameInProxmox(guest)}"`
				: ` && $1 != ${guest.vmid}`,
		);
		return `${tool} list | awk '${stateField} == "running"${others.join('')} {print $1}' >> ${NOTED}`;
	});
	return hosts.length === 0
		? null
		: bracket(
				{
					title: 'Note which guests run',
					commands: runOn(hosts, lines),
					check: instruction('It has their VMIDs.', runOn(hosts, `sort -nu ${NOTED}`)),
				},
				{
					title: 'Delete the note of the guests',
					commands: runOn(hosts, `rm -f ${NOTED}`),
					check: instruction('The next shutdown starts without it.'),
				},
			);
}

const bulkLines = (command: string, filter = ''): readonly string[] => [
	`ids=$(sort -nu ${NOTED}${filter} | paste -sd, -)`,
	`[ -z "$ids" ] || pvenode ${command} --vms "$ids"`,
];

/** `stopall` cannot keep the HA manager from killing a slow VM, so VMs under HA follow the others with a long timeout. */
function shutdownLines(network: Network, hasHaVms: boolean): readonly string[] {
	const command = proxmoxVersion(network) >= 7 ? 'stopall --force-stop 0' : 'stopall';
	return hasHaVms
		? [
				`ha=$(ha-manager status | awk '$1 == "service" && sub(/^vm:/, "", $2) {print $2}')`,
				...bulkLines(command, ' | grep -vxF "$ha"'),
				`for id in $(sort -nu ${NOTED} | grep -xF "$ha"); do qm shutdown "$id" ${HA_SHUTDOWN_OPTION}; done`,
			]
		: bulkLines(command);
}

/** `--force-stop` came with Proxmox VE 7.4. */
function shutdownText(network: Network, hasHaVms: boolean): string {
	const version = proxmoxVersion(network);
	return sentences(
		'All have to be off before the first server, since shared storage stops with it.',
		version === 0 && 'Shut down by hand those that no cluster manager looks after.',
		hasHaVms && KILLED_WHEN_SLOW,
		version > 0 &&
			version <= 7 &&
			'Before Proxmox VE 7.4, `stopall` has no `--force-stop` and kills every guest that needs more than 3 min. Shut slow ones down by hand first.',
	);
}

/**
 * Stops and starts all guests with the bulk commands. These keep the `startup` order, continue after an error, and
 * include HA guests only if they are listed (pve-manager, API2/Nodes.pm).
 */
export function allGuestsShutDown(
	network: Network,
	{nodes, guests, spared}: ShutdownScope,
): Bracket {
	const hosts = proxmoxNodesAmong(network, nodes);
	const hasHaVms = guests.some(guest => isKilledWhenSlow(network, guest));
	const pacemaker =
		haManagerOf(network) === 'pacemaker' && movedGuests(network).length > 0
			? nodes.slice(0, 1)
			: [];
	const stopAll = (isOn: boolean) =>
		runOn(pacemaker, `crm_attribute --name stop-all-resources --update ${isOn}`);
	const status = (text: string): Instruction =>
		instruction(text, [
			...runOn(pacemaker, 'crm_mon -1r'),
			...listing(network, nodes, text).commands,
		]);
	const [off, on] = pacemaker.length > 0 ? ['Stopped', 'Started'] : ['stopped', 'running'];
	const isAll = guests.length === guestsOf(network).length;
	const names = asRanges(namesOf(guests));
	const expect = (state: string) => ({
		expect: {
			services: isAll ? state : allInState(names, state),
			within: '5min',
		},
	});
	const target = nodeSelector(network, homesOf(guestsOf(network)));
	return bracket(
		{
			title: 'Shut down all guests',
			text: shutdownText(network, hasHaVms),
			commands: [...stopAll(true), ...runOn(hosts, shutdownLines(network, hasHaVms))],
			check: status(
				`Every guest is \`${off}\`${spared.length === 0 ? '' : `, apart from ${joined(namesOf(spared))}`}.`,
			),
			ifFails: STILL_RUNNING,
			durationMs: allowedTimeMs(network, 'guest-shutdown'),
			cost: {consequence: 'down', text: 'All guests are down from here on.'},
			scenario: [
				{fault: 'guests-stop', target, ...(!isAll && {guests: names}), id: 'guests-off'},
				expect('stopped'),
			],
		},
		{
			title: 'Start the guests',
			commands: [...stopAll(false), ...runOn(hosts, bulkLines('startall --force 1'))],
			check: status(`Every guest that ran before is \`${on}\`.`),
			durationMs: allowedTimeMs(network, 'guest-boot'),
			scenario: [{heal: 'guests-off'}, expect('running')],
		},
	);
}
