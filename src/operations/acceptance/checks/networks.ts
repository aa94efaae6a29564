/** Round trips, loss and MTU of each network, held against the design's cables and its requirements. */
import {isMet, requirementsFor} from '../../../judge/checks/_requirements.ts';
import {percent} from '../../../judge/checks/_words.ts';
import {groupBy} from '../../../core/group-by.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {ReportedPing} from '../../import/facts.types.ts';
import {isDefaultLimit, listedLines} from '../../../model/network/default-limit.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import type {AcceptanceCheck, AcceptanceItem} from '../acceptance.types.ts';
import {answersOf} from '../match.ts';
import type {Measured} from '../measure.ts';
import {NO_ANSWER, type PingPair} from '../pairs.ts';
import {
	fullSizePing,
	pingIn,
	roundTripPing,
	samplesFor,
	samplesOf,
	smallPing,
	statisticOf,
} from '../read/pings.ts';
import {type NodeCommand, gapOf} from '../../collect/script.ts';
import {
	buildAcceptanceCheck,
	failedItem,
	type ItemMeasurement,
	pairItem,
	passedItem,
	unmeasuredItem,
} from './_check.ts';

export const networkChecks = (measured: Measured): readonly AcceptanceCheck[] =>
	[...groupBy(measured.pairs, ({network}) => network)].flatMap(([network, pairs]) => {
		const timed = pairs.filter(({isSampled}) => isSampled);
		const roundTrips = timed.map(pair => roundTripItem(measured, pair));
		const losses = timed.map(pair => lossItem(measured, pair));
		return [
			...buildAcceptanceCheck(
				{id: 'round-trip', title: 'Round trip', network, worstBy: 'p99Ms'},
				roundTrips,
			),
			...buildAcceptanceCheck({id: 'loss', title: 'Loss', network, worstBy: 'lossRatio'}, losses),
			...buildAcceptanceCheck(
				{id: 'mtu', title: 'MTU', network},
				pairs.map(pair => mtuItem(measured, pair)),
			),
		];
	});

/** Returns a function that judges one of the pair's pings. A ping that did not run to its end counts as unmeasured. */
const pingJudgeOf =
	({pinged: answers}: Measured, pair: PingPair) =>
	(command: NodeCommand, judge: (ping: ReportedPing) => ItemMeasurement): ItemMeasurement => {
		const senderAnswers = answersOf(answers, pair.from);
		const ping = pingIn(senderAnswers, command);
		return ping === undefined ? unmeasuredItem(gapOf(senderAnswers, command)) : judge(ping);
	};

/** Judges a pair by its long ping. If the short ping had no answer, no long one was sent, and the short one is judged. */
const sampled = (
	measured: Measured,
	pair: PingPair,
	judge: (ping: ReportedPing) => ItemMeasurement,
): ItemMeasurement =>
	pingJudgeOf(measured, pair)(smallPing(pair), short =>
		short.received === 0
			? judge(short)
			: pingJudgeOf(measured, pair)(roundTripPing(pair, samplesOf(measured.network)), judge),
	);

/** What the design requires of a pair's times. */
const timeLimits = (network: Network, {link, isStorage}: PingPair): readonly Requirement[] =>
	listedLines(network.requirements).filter(limit => {
		const {metric} = limit;
		if (isDefaultLimit(limit)) {
			return linksInUse(network).some(({linkNumber}) => linkNumber === link);
		}
		return metric === 'storage-rtt'
			? isStorage
			: link !== null && (metric === 'rtt' || metric === 'jitter');
	});

export const formatAcceptanceLimit = ({metric, statistic, relation, value}: Requirement): string =>
	`${metric === 'jitter' ? 'jitter ' : ''}${statistic} ${relation} ${formatDurationMs(value)}`;

export function timeOf({metric, statistic}: Requirement, samplesMs: readonly number[]): number {
	return (
		statisticOf(samplesMs, statistic) - (metric === 'jitter' ? statisticOf(samplesMs, 'p50') : 0)
	);
}

/** What the hosts may add to the design's round trip, which is that of the cables: interrupt coalescing and sleeping processors. */
const HOSTS_MS = 1;
const DELAY_TOLERANCE = 0.25;

export const HOW_TO_READ = `Each network shows its worst pair of nodes. A median may exceed the design by ${HOSTS_MS} ms or ${percent(DELAY_TOLERANCE)}.`;

/** The fewest replies that are judged, because a p99 of fewer says little. */
const REPLIES_MIN = 500;

function roundTripItem(measured: Measured, pair: PingPair): AcceptanceItem {
	const {rttMs, jitterMs} = pair.designed;
	const limits = timeLimits(measured.network, pair);
	const designed = [`median ${formatDurationMs(rttMs)}`, ...limits.map(formatAcceptanceLimit)].join(
		', ',
	);
	return pairItem(pair, designed, () =>
		sampled(measured, pair, ({run: {samplesMs}}) => {
			if (samplesMs.length < REPLIES_MIN)
				return unmeasuredItem(samplesMs.length === 0 ? NO_ANSWER : 'too few replies');
			const [medianMs, p99Ms] = [statisticOf(samplesMs, 'p50'), statisticOf(samplesMs, 'p99')];
			const values = {
				medianMs,
				p99Ms,
				maxMs: statisticOf(samplesMs, 'max'),
				samples: samplesMs.length,
			};
			const others = limits
				.filter(({metric, statistic}) => metric === 'jitter' || !['p50', 'p99'].includes(statistic))
				.map(
					limit =>
						`${limit.metric === 'jitter' ? 'jitter' : limit.statistic} ${formatDurationMs(timeOf(limit, samplesMs))}`,
				);
			const text = [
				`median ${formatDurationMs(medianMs)}`,
				`p99 ${formatDurationMs(p99Ms)}`,
				...others,
			].join(', ');
			const isSlow =
				medianMs > rttMs + jitterMs + Math.max(HOSTS_MS, rttMs * DELAY_TOLERANCE) ||
				limits.some(limit => !isMet(limit, timeOf(limit, samplesMs)));
			const remedy = 'Find the slow hop, or put the real delay into the design and prove it again.';
			return {...(isSlow ? failedItem(text, remedy) : passedItem(text)), values};
		}),
	);
}

function lossItem(measured: Measured, pair: PingPair): AcceptanceItem {
	const limits = pair.link === null ? [] : requirementsFor(measured.network, 'loss');
	const designed = [percent(pair.designed.lossRatio), ...limits.map(({text}) => text)].join(', ');
	return pairItem(pair, designed, () =>
		sampled(measured, pair, ping => judgeLoss(ping, pair, limits)),
	);
}

/** The losses that are forgiven, because ping stops waiting for its last reply early. */
const STRAY_LOSSES = 1;

export function judgeLoss(
	{sent, received}: Pick<ReportedPing, 'sent' | 'received'>,
	{designed}: PingPair,
	limits: readonly Requirement[],
): ItemMeasurement {
	const lost = sent - received;
	const values = {sent, lost, lossRatio: lost / sent};
	if (received === 0) {
		return {
			...failedItem(NO_ANSWER, 'Check the cables, the VLANs of the switch ports, and firewalls.'),
			values,
		};
	}
	const text = `${lost} of ${sent} lost`;
	const expected = designed.lossRatio * sent;
	// Four standard deviations, since a large cluster has hundreds of pairs.
	const isLossy = lost > expected + 4 * Math.sqrt(expected) + STRAY_LOSSES;
	if (isLossy || limits.some(limit => !isMet(limit, lost / sent))) {
		return {
			...failedItem(text, 'A cable, a transceiver or a full port is behind most loss.'),
			values,
		};
	}
	return limits.some(({value}) => samplesFor(value) > sent)
		? unmeasuredItem(`${sent} packets cannot show so little loss`)
		: {...passedItem(text), values};
}

function mtuItem(measured: Measured, pair: PingPair): AcceptanceItem {
	const {mtuBytes} = pair.designed;
	const judgePing = pingJudgeOf(measured, pair);
	return pairItem(pair, `${mtuBytes} bytes`, () =>
		judgePing(fullSizePing(pair), large =>
			large.received > 0
				? passedItem(`${mtuBytes} bytes`)
				: judgePing(smallPing(pair), small =>
						small.received > 0
							? failedItem(
									'only smaller packets arrive',
									'Raise the MTU of the switch ports and NICs on the way.',
								)
							: unmeasuredItem(NO_ANSWER),
					),
		),
	);
}
