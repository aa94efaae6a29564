/**
 * Turns a simulated run into the logs that its nodes' daemons would have written, and no more. A simulated failure and a real
 * outage can then go through the same reader and be compared line by line.
 */
import {difference} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Effect} from '../../../engines/interface/effect.types.ts';
import {effectiveCable, effectiveDevice} from '../../../engines/interface/effective.ts';
import type {HistoryEvent} from '../../../engines/interface/history.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {aroundPhase} from '../../../engines/interface/timeline.ts';
import {nodeidsIn} from '../reading/nodelist.ts';

type WriteLine = (node: DeviceId, atMs: number, words: string) => void;
type Node = {
	members: readonly number[];
	quorate: boolean;
	/** The time at which the node froze, or `null` if it is not frozen. */
	frozenMs: number | null;
	isUp: boolean;
};
type Writer = {
	readonly network: Network;
	readonly say: WriteLine;
	readonly nodes: ReadonlyMap<DeviceId, Node>;
	/** The effects of the active faults, by fault id. */
	readonly active: Map<string, readonly Effect[]>;
	/** The ids of the cables that have no carrier. */
	readonly dark: Set<string>;
};

/** The interval of filler lines. A running node always logs something, so silence shows that it has stopped. */
const FILLER_INTERVAL_MS = 20_000;

/** Each node’s log from the first fault on, with a short healthy period before it. */
export function simulateLogs(
	network: Network,
	run: Pick<ScenarioRun, 'events'>,
	zeroUnixMs: number,
): ReadonlyMap<DeviceId, readonly string[]> {
	const members = network.cluster?.members ?? [];
	const everybody = nodeidsIn(members);
	const logs = new Map(members.map(({device}) => [device, new Array<string>()]));
	const {before, during} = aroundPhase(run.events, 'faults');
	const events = during.length === 0 ? run.events : run.events.slice(before.length);
	const fromMs = events[0]?.atMs ?? 0;
	const writer: Writer = {
		network,
		say: (node, atMs, words) => {
			if (writer.nodes.get(node)?.isUp === false) {
				return;
			}
			const stamp = new Date(zeroUnixMs + atMs - fromMs).toISOString().slice(0, 19);
			logs.get(node)?.push(`${stamp}+0000 ${node} ${words}`);
		},
		nodes: new Map(
			members.map(({device}) => [
				device,
				{members: everybody, quorate: true, frozenMs: null, isUp: true},
			]),
		),
		active: new Map(),
		dark: new Set(),
	};
	let fillerMs = fromMs;
	for (const event of events) {
		for (; fillerMs <= event.atMs; fillerMs += FILLER_INTERVAL_MS) {
			writeFillerLines(writer, fillerMs);
		}
		write(writer, event);
	}
	return logs;
}

function writeFillerLines({nodes, say}: Writer, atMs: number): void {
	for (const [node, {frozenMs, isUp}] of nodes) {
		if (frozenMs === null && isUp) {
			say(node, atMs, 'CRON[9]: pam_unix(cron:session): session opened for user root(uid=0)');
		}
	}
}

function write(writer: Writer, event: HistoryEvent): void {
	if (event.kind === 'fault') {
		writer.active[event.action === 'start' ? 'set' : 'delete'](event.id, event.effects);
		writeCarriers(writer, event.atMs);
	} else if (event.kind === 'device') {
		writeDevice(writer, event);
	} else if ('node' in event) {
		writeCorosync(writer, event);
	}
}

/** Logs carrier changes. A NIC loses its link when its cable is pulled or the other end has no power. */
function writeCarriers({network, active, dark, say}: Writer, atMs: number): void {
	const effects = [...active.values()].flat();
	const hasPower = (device: DeviceId): boolean => {
		const state = effectiveDevice(device, effects);
		return state === 'running' || state === 'frozen';
	};
	for (const cable of network.cables) {
		const ends = [cable.a, cable.b];
		const isDark =
			!effectiveCable(network, cable, effects).carrier ||
			!ends.every(({device}) => hasPower(device));
		if (isDark === dark.has(cable.id)) {
			continue;
		}
		dark[isDark ? 'add' : 'delete'](cable.id);
		for (const {device, port} of ends.filter(end => hasPower(end.device))) {
			say(
				device,
				atMs,
				`kernel: igb 0000:01:00.0 ${port}: igb: ${port} NIC Link is ${isDark ? 'Down' : 'Up 1000 Mbps Full Duplex'}`,
			);
		}
	}
}

function writeDevice({nodes, say}: Writer, event: HistoryEvent & {readonly kind: 'device'}): void {
	const {device, state, atMs} = event;
	const node = nodes.get(device);
	if (node === undefined) {
		return;
	}
	if (state === 'frozen') {
		node.frozenMs = atMs;
	} else if (state === 'running' && node.frozenMs !== null) {
		const stalledMs = atMs - node.frozenMs;
		node.frozenMs = null;
		say(device, atMs, `corosync[7]: [MAIN  ] ${stallWords(stalledMs)}`);
	} else if (state === 'running') {
		node.isUp = true;
		say(device, atMs, 'kernel: Linux version 6.8.12-4-pve');
	} else {
		if (state === 'stopped') {
			say(device, atMs, 'systemd-logind[5]: System is powering down.');
		}
		Object.assign(node, {isUp: false, members: [], quorate: false});
	}
}

type WriteCorosyncLine = (part: string, words: string) => void;
type EventOfKind<Kind extends HistoryEvent['kind']> = HistoryEvent & {readonly kind: Kind};

function writeCorosync(writer: Writer, event: HistoryEvent & {readonly node: DeviceId}): void {
	const {nodes, say, network} = writer;
	const node = nodes.get(event.node);
	const tell: WriteCorosyncLine = (part, words) =>
		say(event.node, event.atMs, `corosync[7]:   [${part.padEnd(6)}] ${words}`);
	if (node === undefined) {
		return;
	}
	if (event.kind === 'membership') {
		writeMembership(event, node, tell);
	} else if (event.kind === 'quorum') {
		writeQuorum(event, node, tell);
	} else if (event.kind === 'daemon' && event.daemon === 'corosync') {
		writeDaemon(event, node, tell);
		if (event.state === 'killed' || event.state === 'exited') {
			say(
				event.node,
				event.atMs,
				'systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL',
			);
		}
	} else {
		writeRing(network, event, tell);
	}
}

function writeRing({cluster}: Network, event: HistoryEvent, tell: WriteCorosyncLine): void {
	if (event.kind === 'knet-link') {
		const {peer, link, state} = event;
		const part = state === 'up' ? 'rx' : 'link';
		tell('KNET', `${part}: host: ${peer} link: ${link} is ${state}`);
	} else if (event.kind === 'token-lost') {
		const {effectiveTokenMs = 0, consensusMs = 0} = cluster?.totem ?? {};
		tell(
			'TOTEM',
			`A processor failed, forming new configuration: token timed out (${effectiveTokenMs}ms), waiting ${consensusMs}ms for consensus.`,
		);
	} else if (event.kind === 'retransmit') {
		tell('TOTEM', 'Retransmit List: 1f');
	}
}

function writeMembership(
	{members, ringId}: EventOfKind<'membership'>,
	node: Node,
	tell: WriteCorosyncLine,
): void {
	const part = (word: string, ids: readonly number[]): string =>
		ids.length === 0 ? '' : ` ${word}: ${ids.join(' ')}`;
	const joined = difference(members, node.members);
	const left = difference(node.members, members);
	const ring = `${ringId.representative.toString(16)}.${ringId.seq.toString(16)}`;
	tell('QUORUM', `Sync members[${members.length}]: ${members.join(' ')}`);
	tell(
		'TOTEM',
		`A new membership (${ring}) was formed. Members${part('joined', joined)}${part('left', left)}`,
	);
	node.members = members;
}

function writeQuorum({quorate}: EventOfKind<'quorum'>, node: Node, tell: WriteCorosyncLine): void {
	if (quorate !== node.quorate) {
		tell(
			'QUORUM',
			quorate
				? 'This node is within the primary component and will provide service.'
				: 'This node is within the non-primary component and will NOT provide any services.',
		);
	}
	node.quorate = quorate;
	tell('QUORUM', `Members[${node.members.length}]: ${node.members.join(' ')}`);
}

function writeDaemon(
	{state, atMs}: EventOfKind<'daemon'>,
	node: Node,
	tell: WriteCorosyncLine,
): void {
	if (state === 'started') {
		tell('MAIN', 'Corosync Cluster Engine 3.1.7 started and ready to provide service.');
	} else if (state === 'stopped') {
		tell('MAIN', 'Node was shut down by a signal');
	} else if (state === 'frozen') {
		node.frozenMs = atMs;
	} else if (state === 'thawed' && node.frozenMs !== null) {
		tell('MAIN', stallWords(atMs - node.frozenMs));
		node.frozenMs = null;
	}
	if (state === 'stopped' || state === 'killed' || state === 'exited') {
		Object.assign(node, {members: [], quorate: false});
	}
}

const stallWords = (stalledMs: number): string =>
	`Corosync main process was not scheduled for ${stalledMs.toFixed(4)} ms (threshold is 2400.0000 ms). Consider token timeout increase.`;
