/** Imports Pacemaker's fencing into the design's `stack.fencing`. */
import {
	type Levels,
	levelsFor,
	priorityDelayMs,
	reportLevels,
	switchesOutlets,
} from './fence-levels.ts';
import {difference, uniq} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {listed} from '../../../core/text.ts';
import type {StackSpec} from '../../../model/design/design.types.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {resolved, serverNameOfHost} from '../cluster/names.ts';
import {nicNamesBelow} from '../cluster/networks.ts';
import {interfaceOn} from '../cluster/stack.ts';
import {formatOverKey} from '../cluster/ways.ts';
import type {MachineFacts, Sourced} from '../facts.types.ts';
import {hasGateway} from '../formats/_interface.ts';
import {parsePacemakerDurationMs, isFalse, isTrue, MANDATORY} from '../formats/cib.ts';
import {noteDropped, noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {namesOf} from '../named.ts';
import {ask, cite} from '../notes.ts';
import {oneValue} from '../one-value.ts';
import {isOptIn, newestCib, scoresOf} from '../pacemaker.ts';
import type {Cib, CibFenceDevice} from '../pacemaker.types.ts';
import {oneOf, recordOf, stated, unlessEmpty} from '../stated.ts';
import type {Wiring} from './wiring.types.ts';

type Fencing = NonNullable<StackSpec['fencing']>;

type FencingContext = {readonly cluster: ImportedCluster; readonly wiring: Wiring};

const POLICIES = ['freeze', 'demote', 'suicide', 'ignore'] as const;

export function importFencing(context: FencingContext, notes: Notes): Fencing | null {
	const cib = newestCib(context.cluster.facts);
	if (cib === undefined || context.cluster.configuration === null) return null;
	const {properties} = cib;
	const written = properties.get('no-quorum-policy')?.replace(/^fence$/, 'suicide');

	cite(notes, ['stack', 'fencing'], cib.from);
	if (properties.get('stonith-action')?.endsWith('off') === true) {
		const text =
			'Pacemaker leaves a fenced node powered off (`stonith-action`). In the design it restarts.';
		noteDropped(notes, text, {from: cib.from});
	}
	return stated<Fencing>({
		...((isFalse(properties.get('stonith-enabled')) ? null : agentOf(cib, context, notes)) ?? {
			'stonith-enabled': false,
		}),
		'stonith-timeout': timeText(parsePacemakerDurationMs(properties.get('stonith-timeout'))),
		'priority-fencing-delay': timeText(priorityDelayMs(cib, notes)),
		'no-quorum-policy': oneOf(POLICIES, written),
	});
}

const timeText = (ms: number | null): string | null =>
	ms === null ? null : ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`;

/** Imports how nodes are fenced: by the watchdog, by devices, or not at all (`null`). `fence_ipmilan` stands for the agent of any device. */
function agentOf(cib: Sourced<Cib>, context: FencingContext, notes: Notes): Fencing | null {
	const {members} = context.cluster;
	// kdump and heuristics agents switch no node off, and the watchdog is handled below.
	const devices = cib.fenceDevices.filter(
		({agent}) => !/kdump|fence_watchdog|heuristics/.test(agent),
	);
	const helpersOf = (device: CibFenceDevice, victim: ImportedNode): readonly ImportedNode[] =>
		members.filter(node => node !== victim && mayUse(node, device, cib));
	const levelsOf = (victim: ImportedNode): Levels =>
		levelsFor(victim, devicesFor(victim, devices), cib).filter(level =>
			level.every(device => members.length === 1 || helpersOf(device, victim).length > 0),
		);
	const deviceFor = (victim: ImportedNode) => levelsOf(victim).flat()[0];
	const watchdogWaitMs = parsePacemakerDurationMs(
		cib.properties.get('stonith-watchdog-timeout') ?? '0',
	);
	if (devices.length === 0 && watchdogWaitMs !== 0) {
		return hasWatchdog(cib, notes)
			? watchdogOf(watchdogWaitMs, context.cluster.facts, notes)
			: null;
	}
	const unfenced = members.filter(member => deviceFor(member) === undefined);
	reportUnfenced(unfenced, {devices, cib}, notes);
	const limited = members.filter(victim => {
		const helpers = new Set(
			devicesFor(victim, devices).flatMap(device => helpersOf(device, victim)),
		);
		return helpers.size > 0 && helpers.size < members.length - 1;
	});
	if (limited.length > 0) {
		const text = `Location constraints let only some of the other nodes fence ${listed(namesOf(limited))}. In the design, all of them can.`;
		noteDropped(notes, text, {from: cib.from});
	}
	if (unfenced.length === members.length) return null;
	const agents = uniq(devices.map(({agent}) => agent));
	const timesOf = (read: (device: CibFenceDevice | undefined, node: string) => number) =>
		unlessEmpty(
			recordOf(members, member => [
				member.name,
				timeText(read(deviceFor(member), member.name) || null),
			]),
		);
	reportLevels(cib, notes);
	const hasOwnPower = members.every(member => levelsOf(member).some(switchesOutlets));
	const at = recordOf(members, member => [
		member.name,
		placeOf(deviceFor(member), member, context),
	]);
	askAboutDevices({agents, places: uniq(Object.values(at)), hasOwnPower}, cib, notes);
	return stated<Fencing>({
		agent: 'fence_ipmilan',
		at: formatOverKey(at),
		independentPower: hasOwnPower || null,
		pcmk_delay_base: timesOf(delayOf),
		pcmk_delay_max: timesOf(device => device?.delayMsMax ?? 0),
	});
}

type Found = {
	readonly agents: readonly string[];
	readonly places: readonly string[];
	readonly hasOwnPower: boolean;
};

function askAboutDevices(
	{agents, places, hasOwnPower}: Found,
	cib: Sourced<Cib>,
	notes: Notes,
): void {
	const failures = places.flatMap(name => [`switch:${name}`, `provider:${name}`]);
	if (agents.some(agent => /sbd|scsi|mpath/.test(agent))) {
		noteDropped(
			notes,
			`Pacemaker fences through a shared disk (${listed(agents)}), and no file says where that is. ` +
				`A device at ${listed(places)} stands for it. For sbd, write \`agent: fence_sbd\` and its \`disk\`.`,
			{from: cib.from, failures},
		);
	} else {
		ask(
			notes,
			`Are the fence devices (${listed(agents)}) reached through ${listed(places)}` +
				`${hasOwnPower ? ', and do the PDUs keep their power when a node loses its own' : ''}? ` +
				`That is assumed. If they have a switch of their own, add it and name it in \`at\`.`,
			{weight: 88, path: ['stack', 'fencing'], failures},
		);
	}
}

/** Returns the devices that can fence a node. Those that name it come before those without a host list. */
const devicesFor = (
	{name}: ImportedNode,
	devices: readonly CibFenceDevice[],
): readonly CibFenceDevice[] => [
	...devices.filter(({hosts}) => hosts?.map(serverNameOfHost).includes(name) === true),
	...devices.filter(({hosts}) => hosts === null),
];

/** Whether a node may use a fence device. A negative location score forbids it (Pacemaker Explained, Fencing). */
function mayUse({name}: ImportedNode, device: CibFenceDevice, cib: Cib): boolean {
	const scores = scoresOf(device, name, cib);
	return scores.length === 0 ? !isOptIn(cib) : !scores.includes(-MANDATORY) && sum(scores) >= 0;
}

function reportUnfenced(
	nodes: readonly ImportedNode[],
	{devices, cib}: {readonly devices: readonly CibFenceDevice[]; readonly cib: Sourced<Cib>},
	notes: Notes,
): void {
	const banned = nodes.filter(node => devicesFor(node, devices).length > 0);
	const reasons = [
		[difference(nodes, banned), 'no fence device for'],
		[banned, 'its location constraints let no other node use the fence device for'],
	] as const;
	for (const [victims, why] of reasons.filter(([some]) => some.length > 0)) {
		noteSerious(
			notes,
			`Pacemaker has \`stonith-enabled\` on, but ${why} ${listed(namesOf(victims))}. Resources of a node that cannot be fenced are never recovered.`,
			cib.from,
		);
	}
}

/** Whether sbd runs. Pacemaker sets `have-watchdog` itself when it finds sbd. */
function hasWatchdog({properties, from}: Sourced<Cib>, notes: Notes): boolean {
	const isRunning = isTrue(properties.get('have-watchdog'));
	if (!isRunning) {
		noteSerious(
			notes,
			'Pacemaker has `stonith-watchdog-timeout`, but not `have-watchdog`: sbd is not running, so no node can be fenced.',
			from,
		);
	}
	return isRunning;
}

const delayOf = (device: CibFenceDevice | undefined, node: string): number =>
	[...(device?.delaysMs ?? [])].find(
		([name]) => name === '*' || serverNameOfHost(name) === node,
	)?.[1] ?? 0;

/**
 * Imports watchdog fencing. `assumedMs` is `null` for a negative setting, with which Pacemaker waits twice the
 * watchdog's timeout.
 */
function watchdogOf(assumedMs: number | null, {settings}: MachineFacts, notes: Notes): Fencing {
	const seconds = oneValue(
		'`SBD_WATCHDOG_TIMEOUT`',
		settings.filter(({key}) => key === 'SBD_WATCHDOG_TIMEOUT'),
		notes,
	);
	if (seconds === undefined) {
		ask(
			notes,
			'Is `SBD_WATCHDOG_TIMEOUT` 5 s? That is assumed. Add /etc/sysconfig/sbd or /etc/default/sbd.',
			{weight: 88, path: ['stack', 'fencing'], checks: ['qdevice-vs-sbd']},
		);
	}
	return stated({
		agent: 'fence_watchdog',
		SBD_WATCHDOG_TIMEOUT: seconds === undefined ? null : `${seconds}s`,
		'stonith-watchdog-timeout': timeText(assumedMs),
	});
}

/** Returns the switch or provider of the device's subnet, else that of the node's default gateway. */
function placeOf(
	device: CibFenceDevice | undefined,
	node: ImportedNode,
	{cluster, wiring}: FencingContext,
): string {
	const ways = [
		interfaceOn(node, resolved(cluster.facts, device?.address ?? '')),
		...node.interfaces.filter(hasGateway),
		...node.interfaces,
	];
	const lines = [
		...Object.values(wiring.cables)
			.map(({ends}) => ends)
			.filter(([, to]) => to?.includes('.') === false),
		...Object.values(wiring.uplinks).map(({from, to}) => [from, to]),
	];
	const nics = ways.flatMap(iface =>
		iface === undefined ? [] : nicNamesBelow(iface, node.interfaces),
	);
	return (
		nics.flatMap(nic => lines.find(([from]) => from === `${node.name}.${nic}`)?.[1] ?? [])[0] ?? ''
	);
}
