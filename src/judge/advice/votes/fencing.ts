import {uniq} from 'es-toolkit/array';
import type {StackSpec} from '../../../model/design/design.types.ts';
import {writtenDevices, freeName, linesAt} from '../../../model/edit/spec.ts';
import {addNetwork} from '../../../model/edit/switches.ts';
import type {Cluster, Fencing} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {betterTimeoutMs} from '../../../model/network/queries/fencing.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {hasNodeWithoutRack} from '../../../model/network/queries/rented.ts';
import {type CausedLoss, isDeviceLost} from '../_caused-losses.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {siteWithoutNodes} from '../../../model/edit/witness.ts';
import {setKeys} from '../_sections.ts';

/** The watchdog timeout that crmsh sets with a QDevice, whose vote may take 30 s. */
const WATCHDOG_BESIDE_QDEVICE_S = 35;

/** Repairs fencing, so that each fence device is reachable and powered, and the timeouts are in the right order. */
export const fencing: RepairKind = (design, problem) => {
	const {cluster, workload} = design.network;
	if (problem.cause === 'lease-held-once') {
		const title = 'Run wdmd with a hardware watchdog on every server that takes leases.';
		return workload.sanlock?.watchdog === false
			? [
					{
						id: 'fencing:wdmd',
						title,
						change: ({stack}) => setKeys(stack.sanlock, {watchdog: true}),
					},
				]
			: [];
	}
	// With `haFencing`, the HA manager's watchdog fences already. `cluster.fencing` is Pacemaker's, and its `agent` is `null` while that is off.
	if (cluster === null || cluster.haFencing) {
		return [];
	}
	if (cluster.fencing === null) {
		const title = 'Give every node a watchdog, and let the HA manager fence with it.';
		return [
			{
				id: 'fencing:watchdog',
				title,
				change: ({stack}) => Object.assign(stack, {haFencing: true}),
			},
		];
	}
	return [
		...proposeTimeouts(design.network, cluster.fencing),
		...proposePolicies(cluster, cluster.fencing, problem),
		...proposeDevices(design, cluster.fencing, problem),
	];
};

const setting = (id: string, title: string, keys: NonNullable<StackSpec['fencing']>): Repair => ({
	id: `fencing:${id}`,
	title,
	change: ({stack}) => Object.assign((stack.fencing ??= {}), keys),
});

function proposeTimeouts(network: Network, present: Fencing): readonly Repair[] {
	const {keys, title, isFit} = watchdogTimeouts(network, present);
	if (present.agent === 'fence_watchdog' && !isFit) {
		return [setting('sbd-timeouts', title, keys)];
	}
	const timeoutMs = betterTimeoutMs(network, present);
	if (timeoutMs === null) {
		return [];
	}
	const timeout = `${timeoutMs / 1000}s`;
	const what = present.agent === 'fence_sbd' ? 'sbd’s msgwait' : 'the time that a fence takes';
	return [
		setting('stonith-timeout', `Set \`stonith-timeout: ${timeout}\`, above ${what}.`, {
			'stonith-timeout': timeout,
		}),
	];
}

function watchdogTimeouts(network: Network, present: Fencing) {
	const watchdogS = Math.max(
		Math.ceil(present.watchdogMs / 1000),
		network.cluster?.qdevice ? WATCHDOG_BESIDE_QDEVICE_S : 0,
	);
	const timeoutMs = betterTimeoutMs(network, {
		...present,
		agent: 'fence_watchdog',
		devices: [],
		assumedAfterMs: 2000 * watchdogS,
	});
	const timeout = timeoutMs === null ? null : `${timeoutMs / 1000}s`;
	const andTimeout = timeout === null ? '' : ` and \`stonith-timeout: ${timeout}\``;
	return {
		keys: {
			SBD_WATCHDOG_TIMEOUT: `${watchdogS}s`,
			'stonith-watchdog-timeout': `${2 * watchdogS}s`,
			...(timeout !== null && {'stonith-timeout': timeout}),
		},
		title: `Set \`stonith-watchdog-timeout: ${2 * watchdogS}s\`, with \`SBD_WATCHDOG_TIMEOUT: ${watchdogS}s\`${andTimeout}.`,
		isFit:
			present.watchdogMs >= 1000 * watchdogS && present.assumedAfterMs >= 2 * present.watchdogMs,
	};
}

function proposePolicies(
	{members, quorum}: Cluster,
	present: Fencing,
	{cause}: ProblemToRepair,
): readonly Repair[] {
	const first = members[0]?.device ?? '';
	const isRace =
		quorum.twoNode &&
		present.agent !== null &&
		present.devices.every(({delayMs}) => delayMs === present.devices[0]?.delayMs);
	return [
		...(present.withoutQuorum === 'ignore' && !quorum.twoNode
			? [setting('no-quorum-policy', 'Set `no-quorum-policy: stop`.', {'no-quorum-policy': 'stop'})]
			: []),
		...(isRace && (cause === 'split-brain' || cause === 'fencing-race')
			? [
					setting(
						'delay',
						`Delay the fencing of ${first} by 10 s, so that it wins when both nodes fence each other.`,
						{
							pcmk_delay_base: {[first]: '10s'},
							pcmk_delay_max: undefined,
							'priority-fencing-delay': undefined,
						},
					),
				]
			: []),
	];
}

function proposeDevices(
	design: DesignAsWritten,
	present: Fencing,
	{cause, losses}: ProblemToRepair,
): readonly Repair[] {
	const {spec, network} = design;
	const {quorum} = network.cluster ?? {};
	const bySbd =
		quorum?.twoNode === true || present.agent === 'fence_watchdog'
			? []
			: [disklessSbd(network, present)];
	if (present.agent === null) {
		const enable = setting('stonith-enabled', 'Enable fencing: set `stonith-enabled: true`.', {
			'stonith-enabled': true,
		});
		return spec.stack.fencing?.agent === undefined
			? [...bySbd, ...hosterOrOwnDevices(design, [managementSwitch(design)])]
			: [enable];
	}
	if (cause === 'fencing-reaches-lost-nodes') {
		return [...bySbd, ...hosterOrOwnDevices(design, [switchedPdus(), managementSwitch(design)])];
	}
	return cause === 'unfenced'
		? [...hosterOrOwnDevices(design, reachableDevice(design, present, losses)), ...bySbd]
		: [];
}

/**
 * Proposes diskless sbd, with the timeouts and the policy that it needs to be safe. sbd follows Pacemaker's policy, and resets no node that
 * ignores a lost quorum.
 */
function disklessSbd(network: Network, present: Fencing): Repair {
	const ignoresQuorum = present.withoutQuorum === 'ignore';
	const {keys, title, isFit} = watchdogTimeouts(network, present);
	const sentences = [
		'Fence with diskless sbd: every node resets itself by its hardware watchdog when it loses quorum.',
		...(isFit ? [] : [title]),
		...(ignoresQuorum ? ['Set `no-quorum-policy: stop`.'] : []),
	];
	return setting('sbd', sentences.join(' '), {
		...(!isFit && keys),
		...(ignoresQuorum && {'no-quorum-policy': 'stop'}),
		agent: 'fence_watchdog',
		'stonith-enabled': undefined,
		at: undefined,
		independentPower: undefined,
		disk: undefined,
		pcmk_delay_base: undefined,
		pcmk_delay_max: undefined,
	});
}

/** Returns `ownersDevices`, unless the nodes are rented. Those are powered off through their hoster instead. */
const hosterOrOwnDevices = (
	design: DesignAsWritten,
	ownersDevices: readonly Repair[],
): readonly Repair[] =>
	hasNodeWithoutRack(design.network) ? throughHoster(design) : ownersDevices;

/** Proposes fencing through the hoster's API, provided that each node is plugged into a routed network by which to reach it. */
function throughHoster({spec, network}: DesignAsWritten): readonly Repair[] {
	const members = memberIds(network);
	const routed = network.devices.filter(({kind}) => kind === 'router').map(({id}) => id);
	const places = members.flatMap(member => {
		const ends = linesAt(spec, member).flatMap(line => line.ends);
		const provider = routed.find(id => ends.includes(id));
		return provider === undefined ? [] : [[member, provider] as const];
	});
	const [only, ...others] = uniq(places.map(([, provider]) => provider));
	if (places.length < members.length) {
		return [];
	}
	return [
		{
			id: 'fencing:hoster',
			title: 'Fence through the hoster’s API or remote management, which can power a server off.',
			weakens: 'This needs a fence agent for your hoster.',
			change(draft) {
				Object.assign((draft.stack.fencing ??= {}), {
					agent: 'fence_ipmilan',
					at: others.length === 0 ? only : Object.fromEntries(places),
					'stonith-enabled': undefined,
				});
			},
		},
	];
}

function reachableDevice(
	design: DesignAsWritten,
	present: Fencing,
	losses: readonly CausedLoss[],
): readonly Repair[] {
	const isCutOff = losses.some(loss =>
		present.devices.some(({at}) => at.length > 0 && at.every(place => isDeviceLost(loss, place))),
	);
	const isUnpowered =
		present.devices.some(({sharesPower}) => sharesPower) &&
		losses.some(({after}) => (after?.unpowered?.size ?? 0) > 0);
	return [
		...(isUnpowered ? [switchedPdus()] : []),
		...(present.agent === 'fence_ipmilan' && (isCutOff || !isUnpowered)
			? [managementSwitch(design)]
			: []),
	];
}

const switchedPdus = (): Repair => ({
	id: 'fencing:pdu',
	title: 'Fence through switched PDUs on a feed of their own: a BMC loses power with its server.',
	extras: {pdu: 2},
	change: ({stack}) => setKeys(stack.fencing, {independentPower: true}),
});

function managementSwitch({spec, network}: DesignAsWritten): Repair {
	const members = memberIds(network);
	const name = freeName('bmc-switch', writtenDevices(spec));
	const sites = new Set(members.map(member => spec.servers[member]?.site));
	// A switch without a site would survive the loss of every site.
	const site = (sites.size > 1 ? siteWithoutNodes(spec) : undefined) ?? [...sites][0];
	const place = sites.size > 1 && site !== undefined ? `, at ${site}` : '';
	return {
		id: 'fencing:own-switch',
		title: `Fence through the BMCs, on a management switch of their own that every node is cabled to, ${name}${place}.`,
		suffices: 'small-switch',
		extras: {'bmc-cable': members.length},
		change(draft) {
			(draft.switches ??= {})[name] = {site};
			addNetwork(draft, {servers: members, nic: 'mgmt', to: () => name});
			Object.assign((draft.stack.fencing ??= {}), {
				agent: 'fence_ipmilan',
				at: name,
				'stonith-enabled': undefined,
			});
		},
	};
}
