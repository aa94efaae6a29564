/** The checks of `--load`: the throughput of each network, and corosync's round trips meanwhile. */
import {LOSS_BREAKS_RATIO} from '../../../judge/checks/_loss.ts';
import {isMet, requirementsFor} from '../../../judge/checks/_requirements.ts';
import {formatRateBps} from '../../../core/quantity-text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {AcceptanceCheck, AcceptanceItem} from '../acceptance.types.ts';
import {
	corosyncPairs,
	designedRateBps,
	loadedPing,
	passesPrioritySwitch,
	throughputIn,
} from '../load.ts';
import {answersOf} from '../match.ts';
import type {Loaded, Measured} from '../measure.ts';
import type {PingPair} from '../pairs.ts';
import {pingIn, statisticOf} from '../read/pings.ts';
import {
	buildAcceptanceCheck,
	failedItem,
	type ItemMeasurement,
	pairItem,
	passedItem,
	unmeasuredItem,
} from './_check.ts';
import {formatAcceptanceLimit, timeOf} from './networks.ts';

type Sent = Loaded['sent'][number];

export function loadChecks({network, pairs, loaded}: Measured): readonly AcceptanceCheck[] {
	if (loaded === null) return [];
	const designed = 'sent on request';
	const refusals = loaded.refusals.map(({node: {server}, ...gap}) => ({
		subject: server.id,
		nodes: [server.id],
		designed,
		...unmeasuredItem(gap),
	}));
	const nothingToSend = {
		subject: 'all nodes',
		nodes: [],
		designed,
		...unmeasuredItem('no two share a network'),
	};
	return [
		...loaded.sent.flatMap(load => {
			const rates = load.streams.map(stream =>
				rateItem(network, {...load, threads: loaded.threads}, stream),
			);
			const times = corosyncPairs(pairs).map(pair => timeItem(network, load, pair));

			return [
				...buildAcceptanceCheck(
					{id: 'throughput', title: 'Throughput', network: load.network, worstBy: 'shortfallRatio'},
					rates,
				),
				...buildAcceptanceCheck(
					{
						id: 'corosync-under-load',
						title: 'corosync while it is full',
						network: load.network,
						worstBy: 'p99Ms',
					},
					times,
				),
			];
		}),
		...buildAcceptanceCheck(
			{id: 'load', title: 'Load'},
			loaded.sent.length + refusals.length === 0 ? [nothingToSend] : refusals,
		),
	];
}

/** TCP's payload is 94 % of the line at best, and acknowledgements for the other direction take some more. */
const RATE_SHARE_MIN = 0.8;
const PROCESSOR_PERCENT_MAX = 90;

function rateItem(
	network: Network,
	load: Sent & Pick<Loaded, 'threads'>,
	stream: PingPair,
): AcceptanceItem {
	const designedBps = designedRateBps(network, load, stream);
	const hasLimit = Number.isFinite(designedBps);
	return pairItem(stream, hasLimit ? formatRateBps(designedBps) : 'any rate', () => {
		const result = throughputIn(answersOf(load.answers, stream.from), stream);
		if (typeof result === 'string') return unmeasuredItem(`iperf3 failed (${result})`);
		const {rateBps, senderPercent, receiverPercent} = result;
		const processorPercent = Math.max(
			senderPercent / (load.threads.get(stream.from.server.id) ?? 1),
			receiverPercent / (load.threads.get(stream.to) ?? 1),
		);
		const values = {rateBps, shortfallRatio: hasLimit ? 1 - rateBps / designedBps : 0};
		const text = formatRateBps(rateBps);
		if (values.shortfallRatio <= 1 - RATE_SHARE_MIN) return {...passedItem(text), values};
		return processorPercent > PROCESSOR_PERCENT_MAX
			? unmeasuredItem(`iperf3 reached ${text} with a processor full`)
			: {
					...failedItem(
						text,
						'Check the cables between switches, rate limits, and the NIC’s PCIe slot.',
					),
					values,
				};
	});
}

function timeItem(network: Network, load: Sent, pair: PingPair): AcceptanceItem {
	const limits = requirementsFor(network, 'rtt');
	return pairItem(
		pair,
		limits.map(formatAcceptanceLimit).join(', ') || 'under 1 % lost',
		(): ItemMeasurement => {
			const wasLoadSent = load.streams.every(
				stream => typeof throughputIn(answersOf(load.answers, stream.from), stream) !== 'string',
			);
			const ping = pingIn(answersOf(load.answers, pair.from), loadedPing(pair));
			if (!wasLoadSent || ping === undefined)
				return unmeasuredItem(wasLoadSent ? 'ping did not end' : 'the load was not sent in full');
			const lost = ping.sent - ping.received;
			const p99Ms = statisticOf(ping.run.samplesMs, 'p99');
			const text =
				ping.received === 0
					? 'no answer'
					: `p99 ${formatDurationMs(p99Ms)}, ${lost} of ${ping.sent} lost`;
			const isSlow =
				lost / ping.sent >= LOSS_BREAKS_RATIO ||
				limits.some(limit => !isMet(limit, timeOf(limit, ping.run.samplesMs)));
			if (isSlow && passesPrioritySwitch(network, pair)) {
				return unmeasuredItem({
					measured: `${text}, for pings outside corosync’s priority queue`,
					remedy: 'Put ICMP into that queue too for this test, and measure again.',
				});
			}
			const remedy =
				'Give corosync a NIC of its own or a priority queue, or limit the bulk traffic.';
			return {
				...(isSlow ? failedItem(text, remedy) : passedItem(text)),
				values: {lost, ...(ping.received > 0 && {p99Ms})},
			};
		},
	);
}
