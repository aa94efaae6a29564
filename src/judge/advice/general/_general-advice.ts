/**
 * General advice for each cause of harm. It is shown, marked as not tried, where no repair was proven. It names the parts and a way to fix
 * them, and asks for nothing that the design already has. Where no way is known it is `null`, and does not merely restate the goal.
 */
import {uniq} from 'es-toolkit/array';
import {maxOf} from '../../../core/lists.ts';
import {asName, joined, oneOrMany} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {FAILOVER_IP_MOVES_MS} from '../../../model/design/presets/providers.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {confirmationMs} from '../../../model/network/queries/fencing.ts';
import {lastingTieAt} from '../../../model/network/queries/guest-address.ts';
import {leasedDisk} from '../../../model/network/queries/leases.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {TIME_ASSUMPTIONS, timeMs} from '../../../model/network/times.ts';
import {startsInTurns} from '../../../model/workload/start-turns.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {guestMachines} from '../../../model/workload/guest-machines.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {isRented} from '../../../model/network/queries/rented.ts';
import {type FailureFacts, gatherFailureFacts} from './_failure-facts.ts';
import {isProxmox} from '../../checks/_vendor-rules.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {findGuestsWithTiedAddress} from '../routing/_stranded.ts';
import {DATA_MOVES} from '../storage/_data-move.ts';
import {STORAGE_ADVICE, witnessAdvice} from './_storage-advice.ts';
import {takeoverVotes} from '../../impact/takeover-votes.ts';
import type {RootCause} from '../../../outcome/causes.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {countGuestsWith} from '../../../outcome/fates.ts';
import {listWeightedNodes} from '../../checks/_network.ts';

/** The token timeout that corosync has had by default since version 3.1. */
const DEFAULT_TOKEN_MS = 3000;

const ADVICE: Readonly<Record<RootCause, (facts: FailureFacts) => string | null>> = {
	...STORAGE_ADVICE,
	votes: facts => nestedNodeAdvice(facts) ?? votesAdvice(facts),
	'split-brain': splitBrainAdvice,
	partition: () => null,
	'qdevice-path': qdevicePathAdvice,
	'storage-side': () => 'Join the sites by a second line, on a route of its own.',
	unstable: () => null,
	mtu: ({part}) =>
		`Give the path that takes over from ${part} the same MTU as the rest of its network.`,
	'runs-twice': () => null,
	unfenced: fencingAdvice,
	pinned: anotherNodeAdvice,
	'group-lost': anotherNodeAdvice,
	'disk-access': anotherNodeAdvice,
	'not-restarted': restartAdvice,
	affinity: ({guests}) => `Add a node, or relax the affinity rule of ${namesOf(guests)}.`,
	memory: ({guests, part}) =>
		`Add memory or a node, so that there is room for ${namesOf(guests)} after the loss of ${part}.`,
	workers: ({network}) =>
		`Raise \`max_workers\` (\`traffic.migration.workers\`, now ${network.traffic.migrationsAtOnce}), ` +
		'or run Proxmox VE 9 with pve-ha-manager 5.2.6 or later.',
	subnet: ({guests}) =>
		`Give ${namesOf(guests)} a bridge of ${oneOrMany(guests, 'its', 'their')} own on a VLAN or VXLAN that reaches all these nodes, ` +
		'or let each guest run only on nodes of its own subnet.',
	users: usersAdvice,
	address: addressAdvice,
	'wait-for-all': ({network}) =>
		network.cluster?.qdevice === null && network.cluster.members.length % 2 === 0
			? 'Add a QDevice, so that the cluster can start while one node is missing.'
			: 'Let the cluster start with a majority of its votes, instead of waiting for all nodes.',
	circular: ({network}) =>
		`Run ${formatNamesBriefly(guestMachines(network).map(({machine}) => machine)) || 'what the cluster needs for its start'} on a server outside the cluster.`,
	slow: slowAdvice,
};

/**
 * Returns the advice for the rows of one finding. If the worst failure also takes storage or a mirror's witness, advice for that is added to
 * that for `cause`.
 */
export function generalAdvice(
	network: Network,
	cause: RootCause | undefined,
	rows: readonly Row[],
): string | null {
	const facts = gatherFailureFacts(network, rows);
	const causes = cause === undefined ? [] : [cause, ...facts.storageCauses];
	const known = [...causes.map(knownCause => ADVICE[knownCause](facts)), witnessAdvice(facts)];
	return uniq(known.filter(advice => advice !== null)).join(' ') || null;
}

/** Describes how a site without a majority is made to take over by hand, and the danger of doing so. */
export function describeManualTakeover(network: Network, rows: readonly Row[]) {
	const {part, isLost} = gatherFailureFacts(network, rows);
	const left = memberIds(network).filter(node => !isLost(node));
	const {on = [], commands = []} =
		network.cluster === null ? {} : takeoverVotes(network.cluster, left);
	const start = isProxmox(network)
		? 'move the guests’ configuration files there, and start them'
		: 'and start the guests there';
	const which = rows.length > 1 ? 'one site' : part;
	const where =
		rows.length > 1 ? `${on.length > 1 ? 'each' : 'a'} node of the other` : formatNamesBriefly(on);
	return {
		text:
			`Rehearse a takeover by hand: once ${which} is certainly off, ` +
			`run ${joined(commands.map(command => `\`${command}\``))} on ${where}, ${start}. ` +
			'The exported runbook has the whole procedure.',
		danger:
			'If the lost site is only cut off, or boots again before it reaches the other, both run the same guests, and their data diverges.',
	};
}

const namesOf = (guests: readonly Guest[]): string =>
	formatNamesBriefly(guests.map(({name}) => name)) || 'the guests';

function nestedNodeAdvice({network, isLost}: FailureFacts): string | null {
	const nested = guestMachines(network).find(
		({machine, server}) =>
			memberIds(network).includes(machine) && isLost(machine) && isLost(server),
	);
	return nested === undefined
		? null
		: `Run ${asName(nested.machine)} on hardware of its own, not as a guest of ${asName(nested.server)}.`;
}

function votesAdvice({network: {cluster}, rows, part, isLost}: FailureFacts): string {
	const {members = [], qdevice = null} = cluster ?? {};
	const weighted = listWeightedNodes({members});
	const lost = memberIds({cluster}).filter(isLost);
	if (weighted.length > 0) {
		const needsQdevice = qdevice === null && members.length % 2 === 0;
		return `Give ${formatNamesBriefly(weighted)} one vote${needsQdevice ? ', and break ties with a QDevice' : ', like every other node'}.`;
	}
	if (2 * lost.length > members.length) {
		return rows[0] && isOfKind(rows[0].id, 'site')
			? 'Put equally many nodes at both sites and a QDevice at a third, or one node at each of three sites. ' +
					`Now ${part} has ${lost.length} of the ${members.length} nodes.`
			: `Move or add nodes, so that the loss of ${part} leaves a majority. It now takes ${formatNamesBriefly(lost)}.`;
	}
	if (qdevice === null) {
		return `Add a third vote, such as a QDevice, in a place that survives the loss of ${part}.`;
	}
	return isLost(qdevice.device)
		? `Move the QDevice ${qdevice.device} to a third place that survives the loss of ${part}.`
		: `Add a node that survives the loss of ${part}, so that the vote of ${qdevice.device} makes a majority.`;
}

function qdevicePathAdvice({network: {cluster}, rows, part}: FailureFacts): string | null {
	return cluster?.qdevice && rows[0] && isOfKind(rows[0].id, 'site')
		? `Let the other site reach ${formatNamesBriefly([cluster.qdevice.device])} without ` +
				`passing through ${part}: over a line or an internet connection of its own.`
		: null;
}

function splitBrainAdvice({network: {cluster}}: FailureFacts): string {
	const needsQdevice = cluster?.qdevice === null && cluster.members.length % 2 === 0;
	return `Remove the option that gives quorum without a majority${needsQdevice ? ', and let a QDevice decide between equal partitions' : ''}.`;
}

function fencingAdvice({network: {cluster}, part}: FailureFacts): string {
	const hasSbd = ['fence_sbd', 'fence_watchdog'].includes(cluster?.fencing?.agent ?? '');
	const means = hasSbd ? 'a switched PDU on another feed' : 'a watchdog with sbd';
	return `Add a way to fence that does not depend on ${part}, such as ${means}.`;
}

function anotherNodeAdvice({network, guests, part}: FailureFacts): string {
	const local = guests.filter(({storage}) => storage === 'local');
	if (local.length > 0 && !isProxmox(network)) {
		return `Keep the disks of ${namesOf(local)} on DRBD or on shared storage that survives the loss of ${part}. ${DATA_MOVES}`;
	}
	const node = `a node that survives the loss of ${part}`;
	return local.length > 0
		? `Keep a replica of ${namesOf(local)} on ${node}, and let ${oneOrMany(local, 'it', 'each')} run on exactly the nodes that have its disk.`
		: `Let ${namesOf(guests)} run on ${node} and has access to the storage.`;
}

function restartAdvice({network, guests: affectedGuests, isLost}: FailureFacts): string | null {
	const guests =
		affectedGuests.length > 0
			? affectedGuests
			: network.workload.services.filter(({server}) => isLost(server));
	if (network.cluster === null && leasedDisk(network.workload) === null) {
		return 'Run a second instance of each service on another server, behind a load balancer or a floating address.';
	}
	if (guests.length === 0) {
		return null;
	}
	const manual = guests.filter(({highlyAvailable}) => !highlyAvailable);
	const hasOneCopy = manual.some(({storage, replication}) => storage === 'local' && !replication);
	return manual.length === 0
		? `Run a second instance of ${namesOf(guests)} on another node.`
		: `Make ${namesOf(manual)} highly available${hasOneCopy ? ', on shared or replicated storage' : ''}.`;
}

const PUBLIC_SUBNET = 'Have the hoster route a public subnet into your private network';

const hasPublicSubnets = ({devices}: Network): boolean =>
	devices.some(device => device.kind === 'switch' && device.carriesPublicSubnets === true);

function usersAdvice({network, rows, isLost}: FailureFacts): string | null {
	const isProvider = rows.some(({id}) => isOfKind(id, 'provider'));
	if (findGuestsWithTiedAddress(network).some(({server}) => isLost(server))) {
		return hasPublicSubnets(network)
			? `${PUBLIC_SUBNET}, so that the guests’ addresses work on every node.`
			: 'Let a script send the users to a guest’s new node: by a failover IP if one reaches every node, or else by DNS.';
	}
	const behindNodes = movedGuests(network).filter(
		guest =>
			isLost(guest.server) &&
			guest.group.some(node => lastingTieAt(network, guest, node)?.kind === 'node'),
	);
	if (behindNodes.length > 0) {
		const result = oneOrMany(behindNodes, 'its address works', 'their addresses work');
		return `Attach ${namesOf(behindNodes)} to a bridge that has a port, so that ${result} on every node.`;
	}
	const isFirewall = (machine: string): boolean =>
		network.devices.some(
			device => device.id === machine && device.kind === 'server' && device.isFirewall,
		);
	const router = guestMachines(network).find(
		({server, machine}) => isFirewall(machine) && (isLost(server) || isLost(machine)),
	);
	if (router !== undefined) {
		const means = hasPublicSubnets(network) ? PUBLIC_SUBNET : 'Order a failover IP';
		const address = isRented(network) ? ` ${means}, so that the address can move.` : '';
		return `Run a second firewall guest on another node than ${formatNamesBriefly([router.server])}, with CARP or VRRP.${address}`;
	}
	// Nobody can repair the outage of the only hoster.
	if (isRented(network)) {
		return null;
	}
	const providers = network.failureDomains.filter(({id}) => isOfKind(id, 'provider'));
	if (isProvider && providers.length === 1) {
		return 'Order a line from a second provider, and let the firewall fail over to it.';
	}
	const gateway = network.overlays
		.flatMap(({members}) => members)
		.find(({device}) => !memberIds(network).includes(device) && isLost(device));
	return gateway === undefined
		? null
		: `Give ${gateway.device} a standby that takes over both the gateway address and the VPN, on a second switch and with a line of its own.`;
}

function addressAdvice({network}: FailureFacts): string | null {
	const holders = network.workload.addresses.flatMap(address => address.holders);
	const untracked = holders.filter(({tracked}) => tracked.length === 0).map(({device}) => device);
	return untracked.length === 0
		? null
		: `Let ${formatNamesBriefly(untracked)} give the shared address up when an uplink fails.`;
}

const OR_ALLOW = 'or allow the longer outage with `service-away` under `requirements.lines`.';

function slowAdvice(facts: FailureFacts): string {
	const {network, rows, part} = facts;
	const movesMs = maxOf(network.workload.services.map(({users}) => users?.addressMovesMs ?? 0));
	const restarts = rows.some(row => countGuestsWith(row, 'restarted') > 0);
	// The purpose's limit ends when the guest is started, so only the owner's counts its boot.
	const hasOwnLimit = network.requirements.survival.ownBackWithinMs !== undefined;
	const bootMs = restarts && hasOwnLimit ? timeMs(network, 'guest-boot') : 0;
	const isAddressSlow = movesMs > (bootMs > 0 ? FAILOVER_IP_MOVES_MS : 0);
	if (isRented(network) && isAddressSlow && hasPublicSubnets(network)) {
		return `${PUBLIC_SUBNET}, so that no address has to be moved after a restart.`;
	}
	if (movesMs > FAILOVER_IP_MOVES_MS) {
		return `Move the guests’ addresses within ${formatDurationMs(FAILOVER_IP_MOVES_MS)}, as a script does with a failover IP, ${OR_ALLOW}`;
	}
	const means = [
		...(restarts ? [...fasterFence(network), ...moreWorkers(network)] : []),
		...(bootMs > 0
			? [`guests that boot faster (now ${formatDurationMs(bootMs)})`]
			: fasterSwitching(facts)),
		...(hasLongToken(network) ? ['corosync’s default timers'] : []),
	];
	return means.length === 0
		? `Run a second instance of each service that cannot wait for the failover after the loss of ${part}, ${OR_ALLOW}`
		: `Shorten the failover after the loss of ${part} with ${joined(means)}, ${OR_ALLOW}`;
}

const moreWorkers = (network: Network): readonly string[] =>
	startsInTurns(network)
		? [
				`more starts at a time (\`traffic.migration.workers\`, now ${network.traffic.migrationsAtOnce})`,
			]
		: [];

/** Names the fence if it takes longer than a BMC is assumed to. */
function fasterFence(network: Network): readonly string[] {
	const fencing = network.cluster?.fencing ?? null;
	const fenceMs = fencing === null ? 0 : confirmationMs(network, fencing);
	return fenceMs > TIME_ASSUMPTIONS['bmc-fence'].range[1]
		? [`a faster fence (now ${formatDurationMs(fenceMs)})`]
		: [];
}

const hasLongToken = ({cluster}: Network): boolean =>
	(cluster?.totem.tokenMs ?? 0) > DEFAULT_TOKEN_MS;

/**
 * Lists the settings that make the network fail over faster. None helps if a node died, since the restart of its guests waits for no bond or
 * spanning tree.
 */
function fasterSwitching({network: {devices}, rows}: FailureFacts): readonly string[] {
	if (rows[0]?.part === 'node') {
		return [];
	}
	const hasSlowLacp = devices.some(({ports}) =>
		ports.some(({over}) => over?.kind === 'bond' && over.lacpRate === 'slow'),
	);
	const hasStp = devices.some(device => device.kind === 'switch' && device.spanningTree === 'stp');
	return [...(hasSlowLacp ? ['fast LACP'] : []), ...(hasStp ? ['RSTP'] : [])];
}
