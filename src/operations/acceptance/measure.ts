/** The rounds of an acceptance test. Each runs on all nodes at once, and is planned from the answers before it. */
import {isIpv6} from '../../core/address-family.ts';
import {groupBy} from '../../core/group-by.ts';
import {messageOf} from '../../core/errors.ts';
import type {Network} from '../../model/network/network.types.ts';
import {
	corosyncPairs,
	IPERF,
	iperfThreads,
	type LoadTest,
	loadScript,
	planLoadTests,
} from './load.ts';
import {answersOf, type ByNode, type Matched, type MatchedNode, matchMachines} from './match.ts';
import {type MemberProbe, planMemberProbes, memberScript} from './member-probes.ts';
import {type PingPair, listPingPairs} from './pairs.ts';
import {COUNTER_LINES, NEIGHBOURS} from './read/links.ts';
import {INVENTORY_SCRIPT, readMachine} from './read/machine.ts';
import {
	clockPing,
	fullSizePing,
	limitSecondsFor,
	pingIn,
	roundTripPing,
	samplesOf,
	smallPing,
} from './read/pings.ts';
import {
	type RunOnHost,
	atOnce,
	type MeasurementGap,
	gapOf,
	outputOf,
	readAnswers,
	recordedCommand,
	type Script,
	script,
} from '../collect/script.ts';
import {loadObstacle, WATCHDOG_SCRIPT} from './watchdogs.ts';

export type MeasuringRound = {
	readonly title: string;
	readonly host: string;
	readonly script: string;
};

export type MeasureOptions = {
	readonly hosts: readonly string[];
	readonly ask: RunOnHost;
	/** Whether to fill the networks with iperf3. */
	readonly load?: boolean;
	/** This is called before each round, with the script of its first host. */
	readonly onRound?: (round: MeasuringRound) => void;
};

export type Measured = Matched & {
	/** Why a host could not be asked, in any round. */
	readonly failures: ReadonlyMap<string, string>;
	readonly pairs: readonly PingPair[];
	readonly pinged: ByNode;
	readonly memberProbes: readonly MemberProbe[];
	readonly probed: ByNode;
	/** `null`: not asked for. */
	readonly loaded: Loaded | null;
	/** The NICs' counters, read again after everything was sent. */
	readonly counted: ByNode;
};

export type Loaded = {
	readonly sent: readonly (LoadTest & {readonly answers: ByNode})[];
	/** The number of processors that iperf3 can use, by the node's name. */
	readonly threads: ReadonlyMap<string, number>;
	/** Why load was not sent, or no more of it. */
	readonly refusals: readonly (MeasurementGap & {readonly node: MatchedNode})[];
};

/** Runs a script on all nodes at once. `scriptOf` returns `null` for a node that has nothing to do. */
type RunRound = (title: string, scriptOf: (node: MatchedNode) => Script | null) => Promise<ByNode>;

export async function measureCluster(network: Network, options: MeasureOptions): Promise<Measured> {
	const failures = new Map<string, string>();
	const matched = matchMachines(network, await readMachines(options, failures));
	const round: RunRound = async (title, scriptOf) => {
		const jobs = matched.nodes.flatMap(node => {
			const nodeScript = node.machine && scriptOf(node);
			return node.machine && nodeScript !== null
				? [{node, host: node.machine.host, script: nodeScript}]
				: [];
		});
		if (jobs[0] !== undefined)
			options.onRound?.({title, host: jobs[0].host, script: jobs[0].script.text});
		const answers = jobs.map(async ({node, host, script: nodeScript}) => {
			// A host that has failed once is skipped, or each further round would wait for it again.
			if (failures.has(host)) return [node, readAnswers('')] as const;
			const text = await options
				.ask(host, nodeScript.text, nodeScript.limitSeconds)
				.catch((error: unknown) => {
					failures.set(host, messageOf(error));
					return '';
				});
			return [node, readAnswers(text)] as const;
		});
		return new Map(await Promise.all(answers));
	};
	const pairs = listPingPairs(matched);
	const pinged = await sendPings(matched, pairs, round);
	const memberProbes = planMemberProbes(matched, pairs, pinged);
	const probed = await round('Pings over each member of a bond', node => {
		const commands = memberProbes.flatMap(({nic, command}) =>
			nic.node === node && typeof command !== 'string' ? [command] : [],
		);
		return commands.length === 0 ? null : memberScript(commands);
	});
	const loaded = options.load === true ? await sendLoad(matched, pairs, round) : null;
	const counted = await round('Reads the counters again', () => script(COUNTER_LINES));
	return {...matched, failures, pairs, pinged, memberProbes, probed, loaded, counted};
}

/** A node that does not answer is a result. Only if none does is it an error. */
async function readMachines({hosts, ask, onRound}: MeasureOptions, failures: Map<string, string>) {
	onRound?.({title: 'Reads the servers', host: hosts[0] ?? '', script: INVENTORY_SCRIPT.text});
	const answers = await Promise.allSettled(
		hosts.map(host => ask(host, INVENTORY_SCRIPT.text, INVENTORY_SCRIPT.limitSeconds)),
	);
	const machines = hosts.flatMap((host, index) => {
		const answer = answers[index];
		if (answer?.status === 'fulfilled') return readMachine(host, answer.value);
		failures.set(host, messageOf(answer?.reason));
		return [];
	});
	if (machines.length === 0 && answers[0]?.status === 'rejected') throw answers[0].reason;
	return machines;
}

/** Returns the pairs whose clocks are compared: from the first node that was read to each other one. */
export function clockPairs({nodes}: Matched, pairs: readonly PingPair[]): readonly PingPair[] {
	const read = nodes.filter(({machine}) => machine !== null);
	const usable = pairs.filter(
		({from, to, address, obstacle}) =>
			from === read[0] &&
			obstacle === null &&
			!isIpv6(address) &&
			read.some(({server}) => server.id === to),
	);
	// Two networks, in case one is broken.
	return [...groupBy(usable, ({to}) => to).values()].flatMap(pairsToTarget =>
		pairsToTarget.slice(0, 2),
	);
}

/** The short pings come first, so that no sample waits for ARP, or for a peer that never answers. */
async function sendPings(
	matched: Matched,
	pairs: readonly PingPair[],
	round: RunRound,
): Promise<ByNode> {
	const from = (node: MatchedNode, all: readonly PingPair[]): readonly PingPair[] =>
		all.filter(pair => pair.from === node && pair.obstacle === null);
	const clocks = clockPairs(matched, pairs);
	const short = await round('Pings for MTU, ARP and clocks', node => {
		const nodePairs = from(node, pairs);
		const pings = [
			...nodePairs.map(smallPing),
			...nodePairs.map(fullSizePing),
			...from(node, clocks).map(clockPing),
		];
		return script([atOnce(pings), recordedCommand(NEIGHBOURS)]);
	});
	const samples = samplesOf(matched.network);
	const long = await round('Pings for round trips and loss', node => {
		const answering = from(node, pairs).filter(
			pair =>
				pair.isSampled && (pingIn(answersOf(short, node), smallPing(pair))?.received ?? 0) > 0,
		);
		return script([atOnce(answering.map(pair => roundTripPing(pair, samples)))], {
			limitSeconds: limitSecondsFor(samples),
		});
	});
	return new Map(
		[...short].map(([node, answers]) => [node, new Map([...answers, ...answersOf(long, node)])]),
	);
}

const DISARM =
	'Load can get nodes fenced. Name every node with `--ssh`, as root, and disarm HA meanwhile: `ha-manager crm-command disarm-ha freeze`, later `arm-ha`.';

/** Fills one network after the other, and stops as soon as a node could be fenced or lacks iperf3. The watchdogs are read before each. */
async function sendLoad(
	matched: Matched,
	pairs: readonly PingPair[],
	round: RunRound,
): Promise<Loaded> {
	const sent: Loaded['sent'][number][] = [];
	const tools = await round('Looks for iperf3', () => script([recordedCommand(IPERF)]));
	const threads = new Map(
		[...tools].map(([node, toolAnswers]) => [node.server.id, iperfThreads(node, toolAnswers)]),
	);
	for (const load of planLoadTests(matched, pairs)) {
		const watchdogs = await round('Reads the watchdogs', () => WATCHDOG_SCRIPT);
		const refusals = matched.nodes.flatMap(node => {
			const [watchdogAnswers, tool] = [watchdogs.get(node), answersOf(tools, node)];
			const obstacle =
				watchdogAnswers === undefined
					? 'its watchdog cannot be read'
					: loadObstacle(watchdogAnswers);
			if (obstacle !== null) return [{node, measured: `not sent, as ${obstacle}`, remedy: DISARM}];
			return outputOf(tool, IPERF) === null ? [{node, ...gapOf(tool, IPERF)}] : [];
		});
		if (refusals.length > 0) return {sent, threads, refusals};
		const pinging = corosyncPairs(pairs);
		const answers = await round(`Fills ${load.network}`, node => loadScript(load, pinging, node));
		sent.push({...load, answers});
	}
	return {sent, threads, refusals: []};
}
