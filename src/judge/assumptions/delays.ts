/**
 * Whether the answers hold at the slow end of the published delays, and with any distance that nobody has stated. A budget is the range of one
 * pair's round trip, with the delays (`parts`) that it consists of.
 */
import {sum} from 'es-toolkit/math';
import {maxOf} from '../../core/lists.ts';
import {memoize} from '../../core/memoize.ts';
import {capital} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {DelayPart} from '../../model/network/delays/delays.types.ts';
import {WIRED} from '../../model/network/delays/table.ts';
import type {Network, Requirement} from '../../model/network/network.types.ts';
import {isOwnersLimit, isRttGate} from '../../model/network/rtt-gate.ts';
import {roundTripInUse} from '../../model/workload/traffic/round-trips.ts';
import {isMet, requirementsFor} from '../checks/_requirements.ts';
import {storageLimits} from '../checks/_storage-limit.ts';
import {missesUnderLoad} from '../checks/latency/_loaded.ts';
import {
	describeHowToMeasure,
	describeWidestPart,
	findWidestPart,
	formatDelayRange,
	highEndMs,
	leavesOpen,
} from '../checks/latency/_ranges.ts';
import {findBlamedDistance} from '../checks/latency/_distance-advice.ts';
import {ifTooSlow, adviceForTwoMs} from '../checks/latency/_speed-advice.ts';
import type {AssumptionThreshold} from './assumed.schema.ts';
import {askWithWayOut} from '../checks/_request.ts';
import {
	type PairBudget,
	ringBudgets,
	designedRttMsMax,
	storageBudgets,
	detourBudgets,
	storageDetourBudgets,
} from '../checks/latency/_round-trips.ts';
import {maxBy} from 'es-toolkit/array';
import {nameEnds} from '../checks/_sentences.ts';
import {aimsAtTwoMs} from '../checks/latency/_offered-limit.ts';
import {missesTarget} from '../../model/network/two-ms.ts';

export type DelayAssumptionId = 'cable-delay' | 'line-delay' | 'tunnel-delay';

function assumptionOf({kind}: DelayPart): DelayAssumptionId {
	if (kind === 'tunnel') {
		return 'tunnel-delay';
	}
	return kind === 'cable' ? 'cable-delay' : 'line-delay';
}

/** Describes the widest range of this kind between two nodes, or returns `null` if the design leaves none open. */
export function delayText(network: Network, id: DelayAssumptionId): string | null {
	const open = ringBudgets(network)
		.flatMap(({parts}) => parts)
		.filter(part => assumptionOf(part) === id && ['published', 'unknown'].includes(part.basis));
	const part = maxBy(open, candidate => highEndMs(candidate) - candidate.lowMs);
	if (part === undefined || part.lowMs === part.highMs) {
		return null;
	}
	return part.highMs === null
		? `No upper limit is known for ${part.title}.`
		: `${capital(part.title)} can add ${formatDelayRange(part)} to a round trip.`;
}

/** Returns the answer that changes within the ranges, if a part of this kind decides it. */
export function findDelayThreshold(
	network: Network,
	id: DelayAssumptionId,
): AssumptionThreshold | null {
	const found = findOpenClaim(network);
	const part = found && findWidestPart(found.budget);
	if (!found || !part || assumptionOf(part) !== id) {
		return null;
	}
	const {check, budget, subject, limitMs, isDemanded} = found;
	return {
		check,
		// Between the sites of a provider there may be a continent, so no verdict can rest on such a guess.
		isDemanded: isDemanded || part.kind === 'route',
		changesAt: thresholdValue(id, part, found),
		text: `${capital(subject)} between ${nameEnds(budget)} may exceed ${formatDurationMs(limitMs)}. ${describeWidestPart(budget)}`,
		...askAbout(network, found),
	};
}

/** Asks for the real delay. If even the lowest delay takes half of the limit, it also says what to do should the limit be missed. If 2 ms are missed
 * for certain, it says what would meet them. */
function askAbout(
	network: Network,
	{check, budget, limitMs}: OpenClaim,
): Pick<AssumptionThreshold, 'question' | 'request'> {
	const question = describeHowToMeasure(network, budget);
	const isClose = check === 'ring-latency' && budget.lowMs >= limitMs / 2;
	const isFar = isClose && findBlamedDistance(network) !== null;
	const missesTwoMs =
		check === 'ring-latency' && aimsAtTwoMs(network) && ringBudgets(network).some(missesTarget);
	if (!isFar && !missesTwoMs) {
		return {question};
	}
	const {remedy, request} = askWithWayOut(question, (isFar ? ifTooSlow : adviceForTwoMs)(network));
	return {question: remedy, request};
}

/** A limit that holds at the low or the typical delays, but not at the high ones. */
type OpenClaim = Pick<AssumptionThreshold, 'check' | 'isDemanded'> & {
	readonly subject: string;
	readonly budget: PairBudget;
	readonly limitMs: number;
	/** The round trip at the typical delays. */
	readonly typicalMs: number;
};

/** Returns the most important claim that the ranges leave open. One that the owner demanded comes first. */
const findOpenClaim = memoize((network: Network): OpenClaim | null => {
	const limits = requirementsFor(network, 'rtt').toSorted((a, b) => a.value - b.value);
	const claims = [
		...limits.flatMap(limit => idleClaim(network, limit) ?? []),
		...limits.flatMap(limit => loadedClaim(network, limit) ?? detourClaim(network, limit) ?? []),
		...storageLimits(network).flatMap(limit => storageClaim(network, limit) ?? []),
	];
	const first = claims.find(({isDemanded}) => isDemanded) ?? claims[0] ?? null;
	// The default of 2 ms changes nothing about load, detours and storage, so it never hides a claim about them.
	const {defaultLimit} = network.requirements;
	const isAboutIdle = first === null || first.check === 'ring-latency';
	return (
		(defaultLimit !== undefined && isAboutIdle ? idleClaim(network, defaultLimit) : null) ?? first
	);
});

/** Returns the pair whose range reaches furthest beyond a limit that every low end meets. */
const findStraddlingBudget = (budgets: readonly PairBudget[], limit: Requirement) =>
	budgets.every(({lowMs}) => isMet(limit, lowMs))
		? (maxBy(
				budgets.filter(budget => leavesOpen(budget, limit)),
				highEndMs,
			) ?? null)
		: null;

function idleClaim(network: Network, limit: Requirement): OpenClaim | null {
	const budget = findStraddlingBudget(ringBudgets(network), limit);
	return (
		budget && {
			check: 'ring-latency',
			isDemanded: isOwnersLimit(limit),
			subject: 'round trips',
			budget,
			limitMs: limit.value,
			typicalMs: budget.typicalMs,
		}
	);
}

function loadedClaim(network: Network, limit: Requirement): OpenClaim | null {
	const budget = maxBy(ringBudgets(network), highEndMs);
	const trip = roundTripInUse(network);
	if (budget === undefined || trip === null || !isMet(limit, highEndMs(budget))) {
		return null;
	}
	const slowerMs = Math.max(0, highEndMs(budget) - (designedRttMsMax(network) ?? 0));
	return missesUnderLoad(trip, limit) || isMet(limit, trip.rttMs + slowerMs)
		? null
		: {
				check: 'ring-under-load',
				isDemanded: isRttGate(limit),
				subject: 'under load, round trips',
				budget,
				limitMs: limit.value,
				typicalMs: trip.rttMs,
			};
}

function detourClaim(network: Network, limit: Requirement): OpenClaim | null {
	const budget = findStraddlingBudget(detourBudgets(network), limit);
	const holdsAtRest = ringBudgets(network).every(ringBudget => isMet(limit, highEndMs(ringBudget)));
	return budget === null || !holdsAtRest
		? null
		: {
				check: 'figures-after-failure',
				isDemanded: isRttGate(limit),
				subject: 'after a failure, round trips',
				budget,
				limitMs: limit.value,
				typicalMs: budget.typicalMs,
			};
}

function storageClaim(network: Network, limit: Requirement): OpenClaim | null {
	const idle = findStraddlingBudget(storageBudgets(network), limit);
	const detours = isRttGate(limit) ? storageDetourBudgets(network) : [];
	const budget = idle ?? findStraddlingBudget(detours, limit);
	return (
		budget && {
			check: idle === null ? 'figures-after-failure' : 'storage-latency',
			isDemanded: isOwnersLimit(limit),
			subject: `${idle === null ? 'after a failure, ' : ''}the storage’s round trips`,
			budget,
			limitMs: limit.value,
			typicalMs: budget.typicalMs,
		}
	);
}

/**
 * Returns the value at which the limit is reached if only this kind of delay grows: a cable's one-way delay, a tunnel's
 * cost, or the factor on the lines' typical delay.
 */
function thresholdValue(id: DelayAssumptionId, part: DelayPart, claim: OpenClaim): number {
	const ofKind = claim.budget.parts.filter(candidate => assumptionOf(candidate) === id);
	// The tiny minimum only keeps the division below from being by zero.
	const typicalMs = maxOf([sum(ofKind.map(delay => delay.typicalMs)), WIRED.nic.typicalMs / 100]);
	const factor = Math.max(0, typicalMs + claim.limitMs - claim.typicalMs) / typicalMs;
	const unit = {
		'line-delay': 1,
		'cable-delay': WIRED.nic.typicalMs / 2,
		'tunnel-delay': part.typicalMs,
	};
	return Number((factor * unit[id]).toPrecision(2));
}
