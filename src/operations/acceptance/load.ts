/** `--load`: each network that carries bulk traffic is filled in turn, while corosync's links are pinged. */
import {uniqBy} from 'es-toolkit/array';
import * as z from 'zod';
import {groupBy} from '../../core/group-by.ts';
import {minOf} from '../../core/lists.ts';
import type {Network} from '../../model/network/network.types.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';
import type {Path} from '../../model/network/queries/path.types.ts';
import {flowsOf} from '../../model/workload/traffic/flows.ts';
import {tunnelChannelsOn} from '../../model/workload/traffic/tunnel-channels.ts';
import {jsonIn} from '../import/formats/_options.ts';
import type {Matched, MatchedNode} from './match.ts';
import type {PingPair} from './pairs.ts';
import {processorsOf} from './read/machine.ts';
import {limitSecondsFor, roundTripPing, SAMPLES} from './read/pings.ts';
import {
	type CommandResults,
	findCommandResult,
	atOnce,
	type NodeCommand,
	type Script,
	script,
} from '../collect/script.ts';

/** Every node sends to the next, so that each one's cables are full in both directions. */
export type LoadTest = {readonly network: string; readonly streams: readonly PingPair[]};

const PORT = '5299';
const STREAMS = 4;
/** The load's duration. The pings begin after its start, and end before its end. */
const LOAD_SECONDS = 28;
const PINGS_AFTER_SECONDS = 5;

export function planLoadTests(
	{network, nodes}: Matched,
	pairs: readonly PingPair[],
): readonly LoadTest[] {
	const ids = nodes.map(({server}) => server.id);
	const ready = pairs.filter(({obstacle, to}) => obstacle === null && ids.includes(to));
	const loaded = new Set(flowsOf(network).map(({address}) => address));
	const all = [...groupBy(ready, pair => pair.network)];
	const bulk = all.filter(([, networkPairs]) =>
		networkPairs.some(({address}) => loaded.has(address)),
	);
	return (bulk.length > 0 ? bulk : all).map(([title, networkPairs]) => {
		const streams = [...groupBy(networkPairs, ({from}) => from.server.id)].map(
			([id, mine]) => mine.find(({to}) => ids.indexOf(to) > ids.indexOf(id)) ?? mine[0],
		);
		// A receiver takes one stream.
		return {network: title, streams: uniqBy(streams, ({to}) => to)};
	});
}

export const IPERF = ['iperf3', '--version'];

/** The receiver's SSH login may be slower. After these tries, a second apart, more than half of the pings still meet the load. */
const CONNECT_TRIES = 10;

function sender({address}: PingPair): NodeCommand {
	const iperf = `iperf3 -J -i 0 -P ${STREAMS} -t ${LOAD_SECONDS} --connect-timeout 3000 -p ${PORT} -c ${address}`;
	const once = `result=$(${iperf}); case $result in *"Connection refused"*) sleep 1;; *) break;; esac`;
	return [
		'sh',
		'-c',
		`sleep 3; for _ in $(seq ${CONNECT_TRIES}); do ${once}; done; printf %s "$result"`,
	];
}

const receiver = ({address}: PingPair): NodeCommand => [
	'iperf3',
	'-s',
	'-1',
	'-i',
	'0',
	'-p',
	PORT,
	'-B',
	address,
];

/** Marked for low delay, as corosync's packets are (kronosnet, transport_common.c), so that the server gives both the same queue. */
export const loadedPing = (pair: PingPair): NodeCommand => [
	'sh',
	'-c',
	`sleep ${PINGS_AFTER_SECONDS}; exec ${roundTripPing(pair, SAMPLES, '-Q', '0x10').join(' ')}`,
];

export const corosyncPairs = (pairs: readonly PingPair[]): readonly PingPair[] =>
	pairs.filter(({link, isSampled, obstacle}) => link !== null && isSampled && obstacle === null);

export function loadScript(
	{streams}: LoadTest,
	pairs: readonly PingPair[],
	node: MatchedNode,
): Script {
	const commands = [
		...streams.filter(({to}) => to === node.server.id).map(receiver),
		...streams.filter(({from}) => from === node).map(sender),
		...corosyncPairs(pairs).flatMap(pair => (pair.from === node ? [loadedPing(pair)] : [])),
	];
	return script([atOnce(commands)], {
		limitSeconds: limitSecondsFor(SAMPLES),
		start: 'while-connected',
	});
}

const resultSchema = z.object({
	end: z.object({
		sum_received: z.object({bits_per_second: z.number()}),
		cpu_utilization_percent: z.object({host_total: z.number(), remote_total: z.number()}),
	}),
});

export type MeasuredThroughput = {
	readonly rateBps: number;
	/** The sender's load in percent of one processor, summed over iperf3's threads. */
	readonly senderPercent: number;
	readonly receiverPercent: number;
};

/** How many processors iperf3 can keep busy. Since 3.16 it has a thread for each stream. */
export function iperfThreads({machine}: MatchedNode, tools: CommandResults): number {
	const minor = Number(/^iperf 3\.(\d+)/m.exec(findCommandResult(tools, IPERF)?.output ?? '')?.[1]);
	const processors = (machine && processorsOf(machine))?.threads ?? STREAMS;
	return minor < 16 ? 1 : Math.min(STREAMS, processors);
}

/** Returns a stream's throughput, or iperf3's error message. */
export function throughputIn(
	answers: CommandResults,
	stream: PingPair,
): MeasuredThroughput | string {
	const json = jsonIn(findCommandResult(answers, sender(stream))?.output);
	const error = z.object({error: z.string()}).safeParse(json).data?.error;
	const end = resultSchema.safeParse(json).data?.end;
	if (error !== undefined || end === undefined) return error?.slice(0, 120) ?? 'no result';
	const {host_total: senderPercent, remote_total: receiverPercent} = end.cpu_utilization_percent;
	return {rateBps: end.sum_received.bits_per_second, senderPercent, receiverPercent};
}

/** Returns a stream's even share of the narrowest cable or tunnel, or `Infinity` if the design sets no limit. A bond counts as one cable. */
export function designedRateBps(network: Network, {streams}: LoadTest, {path}: PingPair): number {
	const crossed = streams.flatMap(stream => cableSteps(stream.path));
	const passed = streams.flatMap(stream => tunnelChannelsOn(network, stream.path));
	return minOf([
		...tunnelChannelsOn(network, path).map(
			channel => channel.rateBps / passed.filter(other => other === channel).length,
		),
		...cableSteps(path).map(({cable, direction}) => {
			const sharing = crossed.filter(step => step.cable === cable && step.direction === direction);
			return (cableOf(network, cable).impairment[direction].rateBps ?? Infinity) / sharing.length;
		}),
	]);
}

/** Whether a switch on the way prefers corosync's UDP ports, which a ping does not have. */
export const passesPrioritySwitch = (network: Network, {path}: PingPair): boolean =>
	cableSteps(path)
		.map(({cable}) => cableOf(network, cable))
		.some(({a, b}) =>
			network.traffic.prioritySwitches.some(id => id === a.device || id === b.device),
		);

type CableStep = Extract<Path['steps'][number], {kind: 'cable'}>;

const cableSteps = ({steps}: Path): readonly CableStep[] =>
	steps.flatMap(step => (step.kind === 'cable' ? [step] : cableSteps(step.path)));
