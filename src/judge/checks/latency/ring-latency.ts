import {bug} from '../../../core/errors.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {RttPair} from '../../../engines/interface/probe.types.ts';
import {atLeast, beyondCablesMs} from '../../../engines/interface/round-trip-bounds.ts';
import {realSpeedText} from '../../../engines/outcome/story/real-speed-text.ts';
import type {TunnelCost} from '../../../model/network/queries/tunnel-cost.ts';
import {idleLimitsOf, isDefaultLimit} from '../../../model/network/default-limit.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import type {Check, CheckInput, CheckOutcome} from '../check.types.ts';
import {slowPathAdvice} from './_distance-advice.ts';
import {
	type IdlePair,
	idlePairs,
	slowestPairs,
	tunnelsBetween,
	userspaceSwitches,
} from './_latency.ts';
import {certainMiss, unlessOpen} from './_within-ranges.ts';
import {evidenceOf, failed, NO_PATH, notApplicable, passed, unknown} from '../_outcome.ts';
import {isMet, limitText, lowestLimit} from '../_requirements.ts';
import {roundedMs, roundLimitMs} from '../_words.ts';
import {listed} from '../../../core/text.ts';
import {figures, figuresOf} from '../_figures.ts';

const TEXT = {
	noLimit: 'The design limits no round trips between nodes.',
	notMeasured: 'No scenario timed round trips between nodes.',
	byCables: (
		{from, to, rttMs}: {from: string; to: string; rttMs: number},
		worstMs: number,
		tunnels: TunnelCost | null,
	) => {
		const adding = `The cables${tunnels === null ? '' : ' and the tunnel'} between ${from} and ${to}`;
		const jitter =
			worstMs > roundedMs(rttMs) ? `, at most ${formatDurationMs(worstMs)} with jitter` : '';
		return `${adding} add ${formatDurationMs(rttMs)} round trip${jitter}`;
	},
	tooFew: ({received, sent, from, to}: RttPair) =>
		`Only ${received} of ${sent} round trips between ${from} and ${to} came back; ${SAMPLES_MIN} are needed.`,
	seeLoss: 'See the checks cluster-forms and packet-loss for the cause.',
	measured: ({received, from, to, p50Ms, maxMs}: RttPair, ms: number, statistic: string) =>
		`Of ${received} round trips between ${from} and ${to}, ` +
		`${statistic === 'max' ? 'all' : `${statistic.slice(1)} %`} take at most ${formatDurationMs(ms)} ` +
		`(median ${formatDurationMs(p50Ms ?? 0)}, longest ${formatDurationMs(maxMs ?? 0)})`,
	skewed: ({from, to}: RttPair, statistic: string, bound: string) =>
		`The host was busy, so the lab shows only that the ${statistic} round trip between ${from} and ${to} is ${bound}`,
	parts: (ms: number, {tunnelMs}: TunnelCost) =>
		`That is ${formatDurationMs(ms - tunnelMs)} over the cables, and ${formatDurationMs(tunnelMs)} assumed for the tunnel’s software.`,
	userspace: (switches: readonly string[]) =>
		`The rest may come from the lab: Open vSwitch forwards in user space at ${listed(switches)}.`,
	simulate: 'Run `ringproof prove --engine simulator` too, or measure on the real switches.',
	remedy: 'Connect the nodes over a path with fewer hops and tunnels, or over faster lines.',
};

const remedyFor = (network: Network): string => slowPathAdvice(network) ?? TEXT.remedy;

/** The number of round trips that a 99th percentile needs. */
const SAMPLES_MIN = 100;

/**
 * The latency that a small cluster may tolerate. Up to about 10 ms may work with few nodes, without a guarantee. Above that,
 * more than three nodes are unlikely to work (pve-docs, pvecm, Network Requirements).
 */
const TOLERATED = {rttMs: 10, members: 3};

/** The manual has said so since it raised its limit to 5 ms, during version 7. The limit of 2 ms had no exception. */
const BEFORE_TOLERANCE = new Set<string | undefined>(['proxmox-ve-5', 'proxmox-ve-6']);

/** Whether missing a limit blocks the design. It does, unless the limit is today's of Proxmox VE, which tolerates the miss in a small cluster. */
function isBinding({cluster, requirements}: Network, limit: Requirement, rttMs: number): boolean {
	return (
		limit.origin !== 'proxmox' ||
		isDefaultLimit(limit) ||
		requirements.profile !== 'pve-current' ||
		BEFORE_TOLERANCE.has(cluster?.preset) ||
		Math.round(rttMs) > TOLERATED.rttMs ||
		(cluster?.members.length ?? 0) > TOLERATED.members
	);
}

/** Says what to write to live with a round trip. In place of the default, that is the platform's profile if it would not block. */
function acceptanceOf(network: Network, limit: Requirement, rttMs: number): string {
	const {metric, statistic, relation} = limit;
	const line = `"${metric}: ${statistic} ${relation} ${roundLimitMs(rttMs)}ms"`;
	if (!isDefaultLimit(limit)) {
		return `To accept this latency, set your own limit in \`requirements.lines\`, such as ${line}.`;
	}
	const platform = lowestLimit(network, 'rtt');
	const isAllowed =
		platform !== undefined && (isMet(platform, rttMs) || !isBinding(network, platform, rttMs));
	const entry = isAllowed ? `profile: ${network.requirements.profile}` : `lines: [${line}]`;
	return `To accept this latency, write \`${entry}\` under \`requirements\`.`;
}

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
	judge(input) {
		const {network} = input;
		const requirements = idleLimitsOf(network.requirements);
		if (network.cluster === null || requirements.length === 0) {
			return notApplicable(TEXT.noLimit);
		}
		return withinRanges(network, requirements, atTypicalDelays(input, requirements));
	},
};

function atTypicalDelays(input: CheckInput, requirements: readonly Requirement[]): CheckOutcome {
	const asked = idlePairs(input);
	if (asked.length > 0) {
		return fromProbes(input, requirements, asked);
	}
	const hasRun = input.runs.some(({status}) => status === 'completed');
	const byDesign = fromDesign(input.network, requirements);
	// Most scenarios time no round trips, and their pipeline must still notice a design that has become too slow.
	return !hasRun || byDesign.status === 'fail'
		? byDesign
		: unknown(TEXT.notMeasured, 'Run the scenario steady-state.');
}

/** A limit is missed for certain if the low ends of the ranges miss it. If only the typical delays do, the answer is open. */
function withinRanges(
	network: Network,
	limits: readonly Requirement[],
	typical: CheckOutcome,
): CheckOutcome {
	const miss = certainMiss(network, limits);
	const {values} = typical;
	const {p99Ms, p99MsMin, rttMsMax} = figuresOf(typical);
	// A run gives a p99 and the forecast a longest round trip. An outcome without an answer may have neither.
	const typicalMs = p99Ms ?? rttMsMax ?? null;
	if (miss === null) {
		// A pass already holds at the lab's upper bound. Only what the host cannot have caused comes on top of the ranges.
		const figureMs = typical.status === 'pass' ? (p99MsMin ?? typicalMs) : typicalMs;
		return figureMs === null ? typical : unlessOpen(network, {limits, figureMs}, typical);
	}
	const {limit, lowMs, reason, pair} = miss;
	const likelyMs = Math.max(lowMs, typicalMs ?? lowMs);
	const texts = {
		reason,
		remedy: remedyFor(network),
		acceptance: acceptanceOf(network, limit, likelyMs),
	};
	return {
		...failed(typical.status === 'fail' ? typical.evidence : 'static', texts, {...values, pair}),
		gate: isBinding(network, limit, likelyMs),
	};
}

/** Judges the latency from the delays of cables and tunnels only, without queues and the switches' processing. */
function fromDesign(network: Network, requirements: readonly Requirement[]): CheckOutcome {
	const slowest = slowestPairs(network).toSorted(
		(a, b) => b.rttMs + b.jitterMs - (a.rttMs + a.jitterMs),
	)[0];
	if (slowest === undefined) {
		return NO_PATH;
	}
	const {from, to, rttMs, jitterMs} = slowest;
	const worstMs = roundedMs(rttMs + jitterMs);
	const missed = requirements.find(requirement => !isMet(requirement, worstMs));
	const values = {
		...figures({rttMs: roundedMs(rttMs), rttMsMax: worstMs}),
		pair: `${from.device} – ${to.device}`,
	};
	const figure = TEXT.byCables(
		{from: from.device, to: to.device, rttMs},
		worstMs,
		tunnelsBetween(network, slowest),
	);
	return missed === undefined
		? passed('static', `${figure}; required: ${listOf(requirements)}.`, values)
		: {
				...failed(
					'static',
					{
						reason: `${figure}; required: ${limitText(missed)}.`,
						remedy: remedyFor(network),
						acceptance: acceptanceOf(network, missed, worstMs),
					},
					values,
				),
				gate: isBinding(network, missed, worstMs),
			};
}

type Figure = IdlePair & {
	readonly requirement: Requirement;
	readonly ms: number;
	readonly met: boolean;
};

function fromProbes(
	{network}: CheckInput,
	requirements: readonly Requirement[],
	pairs: readonly IdlePair[],
): CheckOutcome {
	const evidence = evidenceOf(pairs.map(({run}) => run));
	const poor = pairs.find(({pair}) => pair.received < SAMPLES_MIN)?.pair;
	if (poor !== undefined) {
		return unknown(TEXT.tooFew(poor), TEXT.seeLoss, evidence);
	}
	const worst = requirements.map(requirement => worstFor(requirement, pairs));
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
	const figure = `${figureText(decisive)}; required: ${limitText(requirement)}`;
	const parts = `${partsText(decisive)}${realSpeedSentence(pair)}`;
	if (decisive.met) {
		return passed(evidence, `${figure}.${parts}`, values);
	}
	const slow =
		evidence === 'measured' && pair.slowMotion === undefined ? userspaceSwitches(network) : [];
	const byCables = fromDesign(network, requirements);
	if (slow.length > 0 && byCables.status === 'pass') {
		return {
			...unknown(`${figure}. ${byCables.reason} ${TEXT.userspace(slow)}`, TEXT.simulate, evidence),
			values: {...values, ...figures({untrusted: true})},
		};
	}
	const reason = `${figure}.${parts}`;
	return {
		...failed(
			evidence,
			{reason, remedy: remedyFor(network), acceptance: acceptanceOf(network, requirement, ms)},
			values,
		),
		gate: isBinding(network, requirement, ms),
	};
}

/** Describes a measured figure. For skewed round trips it gives only the bound that decides. */
function figureText({pair, ms, met, isSkewed, requirement: {statistic}}: Figure): string {
	if (!isSkewed) {
		return TEXT.measured(pair, ms, statistic);
	}
	const bound = met
		? `at most ${formatDurationMs(ms)}`
		: `at least ${formatDurationMs(statisticOf(atLeast(pair), statistic))}`;
	return TEXT.skewed(pair, statistic, bound);
}

const partsText = ({pair, ms, tunnels, isSkewed}: Figure): string =>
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

function worstFor(requirement: Requirement, pairs: readonly IdlePair[]): Figure {
	const timed = pairs.map(idle => ({...idle, ms: statisticOf(idle.pair, requirement.statistic)}));
	const [worst] = timed.sort((a, b) => b.ms - a.ms);
	if (worst === undefined) {
		bug('A probe without pairs.');
	}
	return {requirement, ...worst, met: isMet(requirement, worst.ms)};
}

function statisticOf(pair: RttPair, statistic: Requirement['statistic']): number {
	const figure = {p50: pair.p50Ms, p95: pair.p95Ms, p99: pair.p99Ms, max: pair.maxMs}[
		statistic as 'p50' | 'p95' | 'p99' | 'max'
	];
	if (figure === null || (figure as number | undefined) === undefined) {
		throw new Error(`Round trips have no ${statistic}.`);
	}
	return figure;
}

function listOf(requirements: readonly Requirement[]): string {
	return [...new Set(requirements.map(limitText))].join(', ');
}
