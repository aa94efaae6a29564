/**
 * The step that asks Proxmox VE whether guests can migrate, as its web interface does (`migrate_vm_precondition` in qemu-server's
 * API2/Qemu.pm and pve-container's API2/LXC.pm). The query answers for all other nodes at once.
 */
import {uniq, compact} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {nodesText} from '../../engines/readings/words.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {guestWords, TOOLS} from './stop-or-migrate-guests.ts';
import {proxmoxVersion} from './servers.ts';
import {runOn, instruction, planStep} from './shell.ts';
import type {PlanStep} from './step.types.ts';
import {sentences} from './blocks.ts';

type MigrationCheck = {
	readonly guests: readonly Guest[];
	/** Every node that one of the guests may go to. */
	readonly targets: readonly DeviceId[];
	/** The obstacles that are known already, as sentences. */
	readonly obstacles: readonly string[];
	/** What to do with a guest that stays. */
	readonly ifFails: string;
};

/** The query for containers came with pve-container 6.0, in Proxmox VE 9. It knows only locks and HA rules. */
const CONTAINER_QUERY_SINCE = 9;

const VM_CHECK =
	'For each VM that is to move, `local_resources` is empty, `not_allowed_nodes` gives no reason against a target, ' +
	'and `local_disks` has no ISO image, no device and no disk that is in a snapshot and not replicated.';

const CONTAINER_CHECK =
	'For each container that is to move, the targets have every storage, folder and device that its configuration names.';

const CONTAINER_QUERY_CHECK = 'Its `not-allowed-nodes` names no target.';

const NODE_CHECK =
	'Proxmox VE does not check the rest: each target has the same or a newer version, ' +
	'the same processor vendor, the guests’ bridges, and their storages with enough free space.';

const NODE_COMMANDS = [
	"pveversion --verbose | grep -E '^(pve-manager|pve-qemu-kvm|pve-container):'",
	"lscpu | grep -E '^(Vendor ID|Model name):'",
	'pvesm status',
];

export function migrationCheck(
	network: Network,
	{guests, targets, obstacles, ifFails}: MigrationCheck,
): PlanStep {
	const hasContainerQuery = proxmoxVersion(network) >= CONTAINER_QUERY_SINCE;
	const byNode = groupBy(guests, ({server}) => server);
	const has = (kind: Guest['kind']): boolean => guests.some(guest => guest.kind === kind);
	const text = sentences(
		has('vm') && VM_CHECK,
		has('container') && CONTAINER_CHECK,
		has('container') && hasContainerQuery && CONTAINER_QUERY_CHECK,
		NODE_CHECK,
	);
	return planStep({
		title: `Check that ${guestWords(network, guests)} can migrate`,
		text: [
			`Ask Proxmox VE before anything moves to ${nodesText(network, targets)}.`,
			...obstacles,
		].join(' '),
		check: instruction(text, [
			...[...byNode].flatMap(([node, nodeGuests]) =>
				runOn([node], uniq(nodeGuests.map(({kind}) => queryLoop(node, kind, hasContainerQuery)))),
			),
			...runOn(uniq([...byNode.keys(), ...targets]), NODE_COMMANDS),
		]),
		ifFails,
	});
}

/**
 * Asks about every running guest of a kind, since the HA manager may have brought others than the plan expects. The answer does not
 * say which guest it is about.
 */
function queryLoop(node: DeviceId, kind: Guest['kind'], hasContainerQuery: boolean): string {
	const {tool, stateField} = TOOLS[kind];
	const running = `$(${tool} list | awk '${stateField} == "running" {print $1}')`;
	const path = `/nodes/${node}/${kind === 'vm' ? 'qemu' : 'lxc'}/$id/migrate`;
	const commands = compact([
		'echo "== $id"',
		(kind === 'vm' || hasContainerQuery) && `pvesh get "${path}" --output-format yaml`,
		kind !== 'vm' && 'pct config "$id"',
	]);
	return `for id in ${running}; do ${commands.join('; ')}; done`;
}
