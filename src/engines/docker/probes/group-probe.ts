/** The multicast probe, in which all nodes send to a group and listen to each other at the same time. */
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {pathEnds} from '../../interface/probe-ends.ts';
import {orderedPairs} from '../../interface/probe-pairs.ts';
import type {Probe, ProbeResult} from '../../interface/probe.types.ts';
import {answersIn} from './ask-peers.ts';
import type {Words} from '../processes/exec.ts';
import type {Lab} from '../lab.ts';
import {CONTAINERS_AT_ONCE, inParallel} from '../parallel.ts';
import {placeIn} from '../processes/placed-command.ts';

/** How long each member sends to the group and listens: several times any delay that a ring could live with. */
const GROUP_MS = 2000;

/** The interval between packets. It gives 200 packets, which is enough to detect a loss of 1 %. */
const GROUP_INTERVAL_MS = 10;

/**
 * The most packets that the panel delivers per second for this probe. The number grows with the square of the nodes:
 * 32 nodes at 10 ms would need 99,200, which is the panel's limit. A fifth of that does not disturb corosync.
 */
const DELIVERIES_PER_SECOND_MAX = 20_000;

/** The fewest packets that each node sends. With a longer interval, the probe runs longer to reach this number. */
const GROUP_PACKETS_MIN = 100;

/** The packets that a node received from one peer. `span` counts from the first received packet to the last. */
type Heard = {readonly id: string; readonly received: number; readonly span: number};

type GroupTiming = {readonly durationMs: number; readonly intervalMs: number};

/** Returns the probe's duration and interval for this number of nodes. */
export function groupTiming(memberCount: number): GroupTiming {
	const deliveryCount = memberCount * (memberCount - 1);
	const intervalMsMin = Math.ceil((1000 * deliveryCount) / DELIVERIES_PER_SECOND_MAX);
	const intervalMs = Math.max(GROUP_INTERVAL_MS, intervalMsMin);
	return {durationMs: Math.max(GROUP_MS, GROUP_PACKETS_MIN * intervalMs), intervalMs};
}

export async function probeLabMulticast(
	lab: Lab,
	probe: Probe & {kind: 'multicast'},
): Promise<ProbeResult> {
	const ends = pathEnds(lab.network, probe.path);
	const timing = groupTiming(ends.length);
	// All commands are prepared first. Otherwise the first node of a large cluster would finish before the last one
	// starts.
	const place = placeIn(lab, 'group');
	const placed = await inParallel(ends, CONTAINERS_AT_ONCE, async end => ({
		end,
		command: await place(end, commandFor(end, timing)),
	}));
	for (const {command} of placed) {
		command.go();
	}
	const heardBy = new Map(
		await Promise.all(
			placed.map(async ({end, command}) => {
				const heard = (answersIn(await command.output)[0]?.['heard'] ?? []) as readonly Heard[];
				return [end, new Map(heard.map(sender => [sender.id, sender]))] as const;
			}),
		),
	);
	return {
		kind: 'multicast',
		path: probe.path,
		pairs: orderedPairs(ends).map(([from, to]) => {
			const {span = 0, received = 0} = heardBy.get(to)?.get(from.device) ?? {};
			return {from: from.device, to: to.device, heard: received > 0, sent: span, received};
		}),
	};
}

const commandFor = ({device, address}: StackEnd, timing: GroupTiming): Words => [
	...(['rp-probe', 'group', '--id', device, '--from', address] as const),
	'--duration-ms',
	String(timing.durationMs),
	'--interval-ms',
	String(timing.intervalMs),
];
