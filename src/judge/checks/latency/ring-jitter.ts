import type {Requirement} from '../../../model/network/network.types.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {RttPair} from '../../../engines/interface/probe.types.ts';
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import type {Ping} from '../../../model/network/delays/delays.types.ts';
import {topMs, describePingEnds} from '../../../model/network/delays/pinged.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {
	evidenceOfReadings,
	failed,
	NOT_TIMED,
	notApplicable,
	passed,
	unknown,
} from '../_outcome.ts';
import {isMet, formatRequirementLimit, requirementsFor} from '../_requirements.ts';
import {roundedMs, SLOW_REPLIES_ADVICE} from '../_words.ts';
import {fallbackLinks} from './_fallback.ts';
import {type IdlePair, idlePairs, rttStatistic} from './_latency.ts';
import {linkBudgets} from './_round-trips.ts';
import {allNodesMeet} from '../_premises.ts';
import {listSlowPaths} from '../_costs.ts';

const TEXT = {
	pinged: (ping: Ping, range: string, limit: Requirement) =>
		`By the ping ${describePingEnds(ping)}, the ${limit.statistic} round trip is ${range} above the median; required: ${formatRequirementLimit(limit)}.`,
};

export const ringJitter: Check = {
	id: 'ring-jitter',
	titles: {
		pass: 'Jitter is within the limit',
		fail: 'Jitter exceeds the limit',
	},
	category: 'latency',
	source: 'The requirement’s own source. Jitter: how far the statistic lies above the median.',
	gate: true,
	premises: [allNodesMeet],
	figures: {jitterMs: 'time'},
	costs: network =>
		listSlowPaths(
			[...linksInUse(network), ...fallbackLinks(network)].flatMap(linkBudgets(network)),
			requirementsFor(network, 'jitter'),
			({jitterMs}) => jitterMs,
		),
	judge(input) {
		const {network} = input;
		const required = requirementsFor(network, 'jitter');
		if (network.cluster === null || required.length === 0) {
			return notApplicable('The design limits no jitter.');
		}
		const links = [...linksInUse(network), ...fallbackLinks(network)];
		const byRuns = judgeRuns(idlePairs(input, links), required);
		const pings = new Set(links.flatMap(linkBudgets(network)).flatMap(budget => budget.pings));
		return byRuns.status === 'fail' ? byRuns : (judgePings([...pings], required) ?? byRuns);
	},
};

function judgeRuns(answers: readonly IdlePair[], required: readonly Requirement[]): CheckOutcome {
	const figures = required.flatMap(line =>
		answers.map(({pair}) => ({line, pair, ms: spreadMs(pair, line.statistic) ?? Infinity})),
	);
	// The figure that is worst relative to its own limit decides.
	const [worst] = figures.sort((a, b) => b.ms / b.line.value - a.ms / a.line.value);
	if (worst === undefined || worst.ms === Infinity) {
		return NOT_TIMED;
	}
	const {line, pair, ms} = worst;
	const evidence = evidenceOfReadings(answers);
	const reason =
		`Between ${pair.from} and ${pair.to}, the ${line.statistic} round trip is ` +
		`${formatDurationMs(ms)} above the median; required: ${formatRequirementLimit(line)}.`;
	const values = {jitterMs: roundedMs(ms), limitMs: line.value};
	return isMet(line, ms)
		? passed(reason, values, evidence)
		: failed({reason, remedy: 'Keep other traffic off the corosync path.'}, values, evidence);
}

/** Judges the design's real pings, whose slow replies no run reproduces. Returns `null` if they certainly meet every limit. */
function judgePings(pings: readonly Ping[], required: readonly Requirement[]): CheckOutcome | null {
	const spreads = required.flatMap(line =>
		pings.map(ping => {
			const isMax = line.statistic === 'max';
			const certainMs = line.statistic === 'p99' ? ping.p99MsMin : ping.usualMs;
			const lowMs = Math.max(0, (isMax ? ping.slowestMs : certainMs) - ping.usualMs);
			const highMs = (isMax ? ping.slowestMs : topMs(ping)) - ping.usualMs;
			return {
				line,
				lowMs,
				highMs,
				reason: TEXT.pinged(ping, formatRoundTrips(lowMs, highMs), line),
			};
		}),
	);
	const missed = spreads.find(({line, lowMs}) => !isMet(line, lowMs));
	if (missed !== undefined) {
		const values = {jitterMs: roundedMs(missed.lowMs), limitMs: missed.line.value};
		return failed({reason: missed.reason, remedy: SLOW_REPLIES_ADVICE}, values);
	}
	const open = spreads.find(({line, highMs}) => !isMet(line, highMs));
	return open === undefined ? null : unknown(open.reason, 'Ping again, with more replies.');
}

function spreadMs(pair: RttPair, statistic: string): number | null {
	const figure = statistic === 'p50' ? null : rttStatistic(pair, statistic);
	return figure === null || pair.p50Ms === null ? null : figure - pair.p50Ms;
}
