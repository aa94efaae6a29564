/**
 * How fast the host was while it carried a round of probes, and so how much of a round trip is the lab's own work.
 *
 * Each responder reports how long it took to get a probe from its kernel. That is one hand-over (`hand-overs.ts`), measured on
 * this host at that very time. No delay on the path can lengthen it, so none can pass for the lab's work.
 */
import {sum} from 'es-toolkit/math';
import {maxOf} from '../../../core/lists.ts';
import type {AskedPair, ProbeOutput} from './ask-peers.ts';
import {nearestRank} from './round-trips.ts';

/** How late the lab's processes were. */
export type LateUs = {readonly p50: number; readonly p99: number; readonly max: number};

export type HostPace = {
	readonly handOverUs: {readonly min: number; readonly p50: number};
	/** The worst of the probers, the responders and the patch panel. */
	readonly lateUs: LateUs;
};

/** What the lab's software may have added to a round trip that waited for no processor. */
export type LabWork = {
	/** So much is taken to be the lab's. The rest counts towards a round trip's upper bound. */
	readonly allowedUs: number;
	/** It is certainly no more. The rest counts towards the lower bound too. */
	readonly mostUs: number;
};

/** A host is too slow to tell a delay from its own work beyond these medians. A virtual machine with two cores has 0.01 to 0.06 ms. */
const TOO_SLOW_US = {handOver: 250, late: 1000};

/** A median hand-over beyond this many times the fastest has waited for a processor. On a quiet host it is 1.3 to 3. */
const HAND_OVER_SPREAD_MAX = 3;

/** On idle paths, the measured work was between `min` and `max` times the estimate from hand-overs. `certain` gives its upper bound. */
const ESTIMATE_RATIO = {min: 0.5, max: 1.5, certain: 3};

/** The most that may be allowed beyond the lowest estimate, and so the longest delay that could go unseen. */
const UNSEEN_US_MAX = 350;

/** A round trip passes about this many places that wait for a processor as the lab's probes do. */
export const WAITING_PLACES = 5;

export function hostPace(
	{
		pairs,
		remarks,
	}: {readonly pairs: readonly AskedPair[]; readonly remarks: readonly ProbeOutput[]},
	panel: LateUs,
): HostPace {
	const handOvers = pairs.flatMap(({answer}) => summaryIn(answer, 'turnaroundUs'));
	const probers = remarks.flatMap(remark => summaryIn(remark, 'latenessUs'));
	const typical = (name: 'min' | 'p50'): number =>
		nearestRank(
			handOvers.map(handOver => handOver[name]).toSorted((a, b) => a - b),
			50,
		) ?? 0;
	const worst = (name: keyof LateUs): number =>
		maxOf([panel, ...probers, ...handOvers].map(figures => figures[name]));
	return {
		handOverUs: {min: typical('min'), p50: typical('p50')},
		lateUs: {p50: worst('p50'), p99: worst('p99'), max: worst('max')},
	};
}

type Summary = LateUs & {readonly min: number};

function summaryIn(output: ProbeOutput | null, name: string): readonly Summary[] {
	const summary = output?.[name] as Partial<Summary> | null | undefined;
	return typeof summary?.p50 === 'number' ? [summary as Summary] : [];
}

/** The pace of several rounds together: the mean hand-over, and the worst lateness. */
export function paceOfAll(paces: readonly HostPace[]): HostPace {
	const mean = (name: 'min' | 'p50'): number =>
		sum(paces.map(({handOverUs}) => handOverUs[name])) / paces.length;
	const worst = (name: keyof LateUs): number => maxOf(paces.map(({lateUs}) => lateUs[name]));
	return {
		handOverUs: {min: mean('min'), p50: mean('p50')},
		lateUs: {p50: worst('p50'), p99: worst('p99'), max: worst('max')},
	};
}

/** Whether the host was so slow that the probes queued up behind each other. Even the fastest round trip may then be the host's doing. */
export const isTooSlow = ({handOverUs, lateUs}: HostPace): boolean =>
	handOverUs.p50 > TOO_SLOW_US.handOver || lateUs.p50 > TOO_SLOW_US.late;

const estimateUs = ({handOverUs: {min, p50}}: HostPace, handOvers: number): number =>
	handOvers * Math.min(p50, HAND_OVER_SPREAD_MAX * min);

/** The least that the lab's own work takes in a round trip with so many hand-overs. */
export const leastLabWorkUs = (pace: HostPace, handOvers: number): number =>
	isTooSlow(pace) ? 0 : ESTIMATE_RATIO.min * estimateUs(pace, handOvers);

/** Estimates the lab's own work in a round trip with so many hand-overs. The slower the host is, the further apart are the two figures. */
export function labWork(pace: HostPace, handOvers: number): LabWork {
	const likelyUs = estimateUs(pace, handOvers);
	return {
		allowedUs: Math.min(
			ESTIMATE_RATIO.max * likelyUs,
			ESTIMATE_RATIO.min * likelyUs + UNSEEN_US_MAX,
		),
		mostUs: isTooSlow(pace)
			? Infinity
			: ESTIMATE_RATIO.certain * handOvers * pace.handOverUs.p50 + WAITING_PLACES * pace.lateUs.p50,
	};
}
