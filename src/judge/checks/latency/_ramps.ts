/** Reads ramps: scenarios that raise the delay or the loss of corosync's cables step by step, to see at which step the membership breaks. */
import {isSubset, maxBy} from 'es-toolkit/array';
import {formatDurationMs} from '../../../core/units.ts';
import type {Effect} from '../../../engines/interface/effect.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {runTimeline} from '../../../engines/interface/timeline.ts';
import type {Impairment, Network} from '../../../model/network/network.types.ts';
import {maxOf} from '../../../core/lists.ts';
import {joined, listed, oneOrMany} from '../../../core/text.ts';
import {breaksMembership} from '../../../engines/interface/beliefs.ts';
import {cablesBeneathLinks} from '../../../model/network/queries/ports-beneath.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {percent} from '../_words.ts';
import {corosyncLinks} from '../_network.ts';

export type RampStep = {
	readonly run: ScenarioRun;
	/** The setting on each cable. */
	readonly value: number;
	readonly cables: readonly string[];
	readonly lastedMs: number;
	/** The number of pairs of nodes whose probes came back. */
	readonly answeredPairs: number;
	/** The slowest of those pairs' median round trips, or `null` if no probe came back. */
	readonly rttP50Ms: number | null;
	/** A token was lost or a new membership formed while the setting was in force. */
	readonly broke: boolean;
};

/** Returns the steps of a ramp, in the order in which they were tried. */
export function rampSteps(
	network: Network,
	runs: readonly ScenarioRun[],
	setting: keyof Impairment,
): readonly RampStep[] {
	return runs.flatMap(run =>
		runTimeline(network, run).faults.flatMap(({effects, fromMs, toMs}) => {
			const value = settingOf(effects, setting);
			if (value === null) {
				return [];
			}
			const inside = run.events.filter(({atMs}) => atMs > fromMs && atMs <= toMs);
			const pairs = inside.flatMap(event =>
				event.kind === 'probe' && event.result.kind === 'rtt' ? event.result.pairs : [],
			);
			const medians = pairs.flatMap(({p50Ms}) => p50Ms ?? []);
			return [
				{
					run,
					value,
					cables: effects.flatMap(effect => (effect.kind === 'impair' ? effect.cable : [])),
					lastedMs: toMs - fromMs,
					answeredPairs: medians.length,
					rttP50Ms: medians.length === 0 ? null : Math.max(...medians),
					broke: inside.some(breaksMembership),
				},
			];
		}),
	);
}

/** Finds the first step that broke the membership, and the largest smaller value that it survived before. */
export function findRampLimits(steps: readonly RampStep[]) {
	const broken = steps.find(({broke}) => broke);
	const survived = steps
		.slice(0, broken && steps.indexOf(broken))
		.filter(({value}) => value < (broken?.value ?? Infinity));
	return {held: maxBy(survived, ({value}) => value), broken};
}

/** Returns a step's round trip, or `null`. Probes give up after a second, so a longer one is estimated from the last two steps that all pairs answered. */
export function findRoundTripAt(step: RampStep, steps: readonly RampStep[]) {
	const ofRun = steps.filter(({run, rttP50Ms}) => run === step.run && rttP50Ms !== null);
	const pairCount = maxOf(
		ofRun.map(({answeredPairs}) => answeredPairs),
		0,
	);
	const timed = ofRun
		.filter(({answeredPairs}) => answeredPairs === pairCount)
		.map(({value, rttP50Ms}) => ({value, ms: rttP50Ms ?? 0}));
	if (step.rttP50Ms !== null && step.answeredPairs === pairCount) {
		return {ms: step.rttP50Ms, isEstimated: false};
	}
	const [last, before = {value: 0, ms: 0}] = timed.toReversed();
	if (last === undefined || last.value === before.value) {
		return null;
	}
	const slope = (last.ms - before.ms) / (last.value - before.value);
	return {ms: last.ms + slope * (step.value - last.value), isEstimated: true};
}

/** Says what a ramp of delays showed, in round trips if it timed any. It is empty if there is no step. */
export const describeDelayRamp = (network: Network, steps: readonly RampStep[]): string =>
	describeRamp(network, steps, step => {
		const trip = findRoundTripAt(step, steps);
		const figure = formatDurationMs(trip?.ms ?? step.value);
		if (trip === null) {
			return {figure, setting: `${figure} of one-way delay per cable`};
		}
		return trip.isEstimated
			? {figure: `an estimated ${figure}`, setting: `an estimated round trip of ${figure}`}
			: {figure, setting: `a round trip of ${figure}`};
	});

export const describeLossRamp = (network: Network, steps: readonly RampStep[]): string =>
	describeRamp(network, steps, ({value}) => ({
		figure: percent(value),
		setting: `${percent(value)} loss per cable`,
	}));

/** Formats a step's value alone (`figure`: "1 %"), and with its meaning (`setting`: "1 % loss per cable"). */
type StepDescriber = (step: RampStep) => {readonly figure: string; readonly setting: string};

/** Which packets are lost is chance, so this says what the run saw and calls no value safe. */
function describeRamp(
	network: Network,
	steps: readonly RampStep[],
	describeStep: StepDescriber,
): string {
	const {held, broken} = findRampLimits(steps);
	const inFull = (step: RampStep): string =>
		`${describeStep(step).setting} on ${describeImpairedPart(network, step)}`;
	if (held === undefined) {
		return broken === undefined ? '' : `memberships changed at ${inFull(broken)}`;
	}
	const lasted = `memberships lasted through ${formatDurationMs(held.lastedMs)} at ${inFull(held)}`;
	if (broken === undefined) {
		return lasted;
	}
	const isSamePlace = String(held.cables) === String(broken.cables);
	return `${lasted}, and changed at ${isSamePlace ? describeStep(broken).figure : inFull(broken)}`;
}

/** Names the links whose cables a step impaired, or else those cables. "Only" says that corosync had a further link. */
function describeImpairedPart(network: Network, {cables}: RampStep): string {
	const links = workingLinks(network);
	const impaired = corosyncLinks(network).filter(link => {
		const beneath = [...cablesBeneathLinks(network, [link])];
		return beneath.length > 0 && isSubset(cables, beneath);
	});
	if (impaired.length === 0) {
		return listed(cables);
	}
	const numbers = joined(impaired.map(({linkNumber}) => String(linkNumber)));
	const hasOther = links.some(link => !impaired.includes(link));
	return `${oneOrMany(impaired, 'link', 'links')} ${numbers}${hasOther ? ' only' : ''}`;
}

/** Returns the value that all effects give to this setting. It is `null` if they differ or change anything else, as the fault is then no ramp step. */
function settingOf(effects: readonly Effect[], setting: keyof Impairment): number | null {
	const values = effects.map(effect => {
		if (effect.kind !== 'impair') {
			return null;
		}
		const {settings, extraDelay} = effect;
		const changed = {...settings, ...(extraDelay && {oneWayDelayMs: extraDelay.ms})};
		return Object.keys(changed).join() === setting ? changed[setting] : null;
	});
	const [first] = values;
	return typeof first === 'number' && values.every(value => value === first) ? first : null;
}
