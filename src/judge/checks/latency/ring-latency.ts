import {maxBy, uniq} from 'es-toolkit/array';
import {formatCommand} from '../../../core/design-commands.ts';
import {bug} from '../../../core/errors.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {RttPair} from '../../../engines/interface/probe.types.ts';
import {atLeast, beyondCablesMs} from '../../../engines/interface/round-trip-bounds.ts';
import {realSpeedText} from '../../../engines/readings/story/real-speed-text.ts';
import type {TunnelCost} from '../../../model/network/queries/tunnel-cost.ts';
import {idleLimitsOf} from '../../../model/network/default-limit.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import type {Check, CheckInput, CheckOutcome} from '../check.types.ts';
import {
	type IdlePair,
	idlePairs,
	rttStatistic,
	tunnelsBetween,
	userspaceSwitches,
} from './_latency.ts';
import {judgeMissedLimit} from './_missed-limit.ts';
import {findCertainMiss, unlessUncertain} from './_within-ranges.ts';
import {
	evidenceOfReadings,
	NO_PATH,
	NOT_TIMED,
	notApplicable,
	passed,
	unknown,
} from '../_outcome.ts';
import {isMet, formatRequirementLimit} from '../_requirements.ts';
import {roundedMs} from '../_words.ts';
import {listed, counted} from '../../../core/text.ts';
import {figures, readCheckFigures} from '../_figures.ts';
import {highEndMs, isFullyPinged} from './_ranges.ts';
import type {Ping} from '../../../model/network/delays/delays.types.ts';
import {describePingEnds} from '../../../model/network/delays/pinged.ts';
import {exceedsForecast, forecastRttMs} from './_forecast.ts';
import {judgedRttMs, ringBudgets} from './_round-trips.ts';
import {allNodesMeet, idleIsKnown} from '../_premises.ts';
import {listSlowPaths} from '../_costs.ts';

const TEXT = {
	byCables: (
		{from, to, rttMs}: {from: string; to: string; rttMs: number},
		{statistic, forecastMs}: {statistic: string; forecastMs: number},
		tunnels: TunnelCost | null,
	) => {
		const adding = `The cables${tunnels === null ? '' : ' and the tunnel'} between ${from} and ${to}`;
		const jitter =
			forecastMs > roundedMs(rttMs)
				? `, and ${formatDurationMs(forecastMs)} (${statistic}) with jitter and the time on the wires`
				: '';
		return `${adding} add ${formatDurationMs(rttMs)} round trip${jitter}`;
	},
	byPing: (ping: Ping) =>
		ping.p99MsMax === null
			? `The ping ${describePingEnds(ping)} took up to ${formatDurationMs(ping.slowestMs)} in ${counted(ping.replies, 'round trip')}`
			: `By the ping ${describePingEnds(ping)}, 99 % of round trips take at most ${formatDurationMs(ping.p99MsMax)}`,
	tooFew: ({received, sent, from, to}: RttPair) =>
		`Only ${received} of ${sent} round trips between ${from} and ${to} came back; ${SAMPLES_MIN} are needed.`,
	measured: ({received, from, to, p50Ms, maxMs}: RttPair, ms: number, statistic: string) =>
		`Of ${received} round trips between ${from} and ${to}, ` +
		`${statistic === 'max' ? 'all' : `${statistic.slice(1)} %`} take at most ${formatDurationMs(ms)} ` +
		`(median ${formatDurationMs(p50Ms ?? 0)}, longest ${formatDurationMs(maxMs ?? 0)})`,
	parts: (ms: number, {tunnelMs}: TunnelCost) =>
		`That is ${formatDurationMs(ms - tunnelMs)} over the cables, and ${formatDurationMs(tunnelMs)} assumed for the tunnel’s software.`,
};

/** The number of round trips that a 99th percentile needs. */
const SAMPLES_MIN = 100;

export const ringLatency: Check = {
	id: 'ring-latency',
	titles: {
		pass: 'Round trips between nodes are within the limit',
		fail: 'Round trips between nodes are too slow',
	},
	category: 'latency',
	source:
		'The requirement’s own source; what latency costs: corosync over delayed cables in the lab.',
	gate: true,
	premises: [allNodesMeet, idleIsKnown],
	figures: {p50Ms: 'time', rttMsMax: 'time'},
	costs: network =>
		listSlowPaths(ringBudgets(network), idleLimitsOf(network.requirements), judgedRttMs),
	judge(input) {
		const {network} = input;
		const requirements = idleLimitsOf(network.requirements);
		if (network.cluster === null || requirements.length === 0) {
			return notApplicable('The design limits no round trips between nodes.');
		}
		return judgeIdle(input, requirements);
	},
};

/** Judges the runs' probes, or else the design. Where a simulated run only repeats the forecast, the forecast decides the status. */
function judgeIdle(input: CheckInput, requirements: readonly Requirement[]): CheckOutcome {
	const {network} = input;
	const probedPairs = idlePairs(input);
	if (probedPairs.length === 0) {
		return correctByRanges(network, requirements, judgeWithoutProbes(input, requirements));
	}
	const probed = judgeProbes(input, requirements, probedPairs);
	if (!repeatsForecast(network, probed)) {
		return correctByRanges(network, requirements, probed);
	}
	const forecast = correctByRanges(network, requirements, judgeDesign(network, requirements));
	const values = {...probed.values, ...forecast.values};
	const widest = maxBy(ringBudgets(network), highEndMs);
	if (widest !== undefined && isFullyPinged(widest)) {
		return {...forecast, values};
	}
	const bothPass = forecast.status === 'pass' && probed.status === 'pass';
	return bothPass ? probed : {...forecast, evidence: probed.evidence, values};
}

function judgeWithoutProbes(input: CheckInput, requirements: readonly Requirement[]): CheckOutcome {
	const hasRun = input.runs.some(({status}) => status === 'completed');
	const byDesign = judgeDesign(input.network, requirements);
	// Most scenarios time no round trips, and their pipeline must still notice a design that has become too slow.
	return !hasRun || byDesign.status === 'fail' ? byDesign : NOT_TIMED;
}

/** Whether a simulated run only reproduced the design's delays and pings. The forecast then decides. A run that found a longer path decides itself. */
const repeatsForecast = (network: Network, probed: CheckOutcome): boolean =>
	probed.evidence === 'simulated' &&
	probed.status !== 'unknown' &&
	!exceedsForecast(network, readCheckFigures(probed).p99Ms ?? 0);

/** A limit is missed for certain if the low ends of the ranges miss it. If only the typical delays do, the outcome is `unknown`. */
function correctByRanges(
	network: Network,
	limits: readonly Requirement[],
	typical: CheckOutcome,
): CheckOutcome {
	const {values} = typical;
	const {p99Ms, p99MsMin, rttMsMax} = readCheckFigures(typical);
	// An outcome without an answer may have no figure.
	const typicalMs = p99Ms ?? (rttMsMax === undefined ? null : forecastRttMs(network));
	const miss = findCertainMiss(network, limits, {
		figureMs: p99MsMin ?? p99Ms ?? forecastRttMs(network),
		isInLab: typical.evidence === 'measured',
	});
	if (miss === null) {
		// A pass holds even with the delay that the lab's host may have added. Only the rest of the figure (`p99MsMin`) may raise the ranges.
		const figureMs = typical.status === 'pass' ? (p99MsMin ?? typicalMs) : typicalMs;
		return figureMs === null ? typical : unlessUncertain(network, {limits, figureMs}, typical);
	}
	const {limit, lowMs, reason, pair} = miss;
	const rttMs = Math.max(lowMs, typicalMs ?? lowMs);
	const evidence = typical.status === 'fail' ? typical.evidence : 'static';
	return judgeMissedLimit(network, {limit, rttMs}, {evidence, reason, values: {...values, pair}});
}

/** Judges the latency from the delays of cables and tunnels only, without queues and the switches' processing. */
function judgeDesign(network: Network, requirements: readonly Requirement[]): CheckOutcome {
	const slowest = maxBy(ringBudgets(network), ({rttMsMax}) => rttMsMax);
	if (slowest === undefined) {
		return NO_PATH;
	}
	const {from, to, rttMs, rttMsMax} = slowest;
	const missed = requirements.find(
		requirement => !isMet(requirement, forecastRttMs(network, requirement.statistic)),
	);
	const statistic = (missed ?? requirements[0])?.statistic ?? 'p99';
	const forecastMs = forecastRttMs(network, statistic);
	const values = {
		...figures({rttMs: roundedMs(rttMs), rttMsMax: roundedMs(rttMsMax)}),
		pair: `${from.device} – ${to.device}`,
	};
	const figure = TEXT.byCables(
		{from: from.device, to: to.device, rttMs},
		{statistic, forecastMs},
		tunnelsBetween(network, slowest),
	);
	const widest = maxBy(ringBudgets(network), highEndMs);
	const [ping] = widest !== undefined && isFullyPinged(widest) ? widest.pings : [];
	return missed === undefined
		? passed(
				`${ping === undefined ? figure : TEXT.byPing(ping)}; required: ${formatLimits(requirements)}.`,
				values,
			)
		: judgeMissedLimit(
				network,
				{limit: missed, rttMs: forecastMs},
				{
					evidence: 'static',
					reason: `${figure}; required: ${formatRequirementLimit(missed)}.`,
					values,
				},
			);
}

type JudgedPair = IdlePair & {
	readonly requirement: Requirement;
	readonly ms: number;
	readonly met: boolean;
};

function judgeProbes(
	{network}: CheckInput,
	requirements: readonly Requirement[],
	pairs: readonly IdlePair[],
): CheckOutcome {
	const evidence = evidenceOfReadings(pairs);
	const undersampled = pairs.find(({pair}) => pair.received < SAMPLES_MIN)?.pair;
	if (undersampled !== undefined) {
		return unknown(
			TEXT.tooFew(undersampled),
			'First fix what loses packets between these nodes, or keeps them apart.',
			evidence,
		);
	}
	const worst = requirements.map(requirement => judgeSlowestPair(requirement, pairs));
	const decisive =
		worst.find(({met}) => !met) ?? worst[0] ?? bug('A requirement without a figure.');
	const {pair, ms, requirement, isSkewed} = decisive;
	const values = {
		pair: `${pair.from} – ${pair.to}`,
		samples: pair.received,
		...figures({p50Ms: pair.p50Ms}),
		p95Ms: pair.p95Ms,
		...figures({p99Ms: pair.p99Ms}),
		maxMs: pair.maxMs,
		limitMs: requirement.value,
		...(isSkewed && figures({hostWasBusy: true})),
		...realSpeedValues(pair),
		...(pair.slowMotion !== undefined && figures({p99MsMin: atLeast(pair).p99Ms})),
	};
	const figure = `${figureText(decisive)}; required: ${formatRequirementLimit(requirement)}`;
	const parts = `${partsText(decisive)}${realSpeedSentence(pair)}`;
	if (decisive.met) {
		return passed(`${figure}.${parts}`, values, evidence);
	}
	const labSwitches =
		evidence === 'measured' && pair.slowMotion === undefined ? userspaceSwitches(network) : [];
	const byCables = judgeDesign(network, requirements);
	if (labSwitches.length > 0 && byCables.status === 'pass') {
		return {
			...unknown(
				`${figure}. ${byCables.reason} The rest may come from the lab: Open vSwitch forwards in user space at ${listed(labSwitches)}.`,
				`Run \`${formatCommand('prove', network)} --engine simulator\` too, or measure on the real switches.`,
				evidence,
			),
			awaits: 'trusted-run',
			values,
		};
	}
	const reason = `${figure}.${parts}`;
	return judgeMissedLimit(network, {limit: requirement, rttMs: ms}, {evidence, reason, values});
}

/** Describes a measured figure. If the lab's host was busy, it gives only the bound that decides: the upper for a pass, the lower for a miss. */
function figureText({pair, ms, met, isSkewed, requirement: {statistic}}: JudgedPair): string {
	if (!isSkewed) {
		return TEXT.measured(pair, ms, statistic);
	}
	const bound = met
		? `at most ${formatDurationMs(ms)}`
		: `at least ${formatDurationMs(statisticOf(atLeast(pair), statistic))}`;
	return `The host was busy, so the lab shows only that the ${statistic} round trip between ${pair.from} and ${pair.to} is ${bound}`;
}

const partsText = ({pair, ms, tunnels, isSkewed}: JudgedPair): string =>
	tunnels === null || isSkewed ? '' : ` ${TEXT.parts(ms - beyondCablesMs(pair), tunnels)}`;

function realSpeedValues(pair: RttPair): CheckOutcome['values'] {
	const real = pair.slowMotion?.realSpeed;
	return real === undefined
		? {}
		: {realSpeedP50Ms: real.p50Ms, ...figures({beyondCablesMs: beyondCablesMs(pair)})};
}

function realSpeedSentence(pair: RttPair): string {
	const text = realSpeedText(pair);
	return text === null ? '' : ` At real speed ${text}.`;
}

function judgeSlowestPair(requirement: Requirement, pairs: readonly IdlePair[]): JudgedPair {
	const timed = pairs.map(idle => ({...idle, ms: statisticOf(idle.pair, requirement.statistic)}));
	const worst = maxBy(timed, ({ms}) => ms) ?? bug('A probe without pairs.');
	return {requirement, ...worst, met: isMet(requirement, worst.ms)};
}

function statisticOf(pair: RttPair, statistic: Requirement['statistic']): number {
	return rttStatistic(pair, statistic) ?? bug(`Round trips have no ${statistic}.`);
}

function formatLimits(requirements: readonly Requirement[]): string {
	return uniq(requirements.map(formatRequirementLimit)).join(', ');
}
