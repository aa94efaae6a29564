/** Whether the answers hold with slower cables. */
import {maxOf} from '../../core/lists.ts';
import {formatRateBps} from '../../core/quantity-text.ts';
import type {Cable, Impairment, Network, Requirement} from '../../model/network/network.types.ts';
import {isRttGate} from '../../model/network/rtt-gate.ts';
import {roundTripInUse, worstWithSizes} from '../../model/workload/traffic/round-trips.ts';
import {requirementsFor} from '../checks/_requirements.ts';
import type {Check} from '../checks/check.types.ts';
import {missesUnderLoad} from '../checks/latency/_loaded.ts';
import {jobsFinishInTime} from '../checks/storage/jobs-finish-in-time.ts';
import type {AssumptionThreshold} from './assumed.schema.ts';
import {extremeSizes} from './queues.ts';
import {roundTripsStay} from './threshold.ts';
import {isForHome} from '../checks/_network.ts';

/** A statement of the result, with a test of whether it still holds for a changed network. */
type Claim = Pick<AssumptionThreshold, 'check' | 'isDemanded'> & {
	readonly words: string;
	readonly holds: (network: Network) => boolean;
};

/** The Ethernet speeds at which the claims are tried, in ascending order. */
const RATES_BPS = [1e9, 2.5e9, 5e9, 10e9, 25e9];

/**
 * Finds the lowest speed of the guessed cables at which the result holds. Returns `null` if it holds at the lowest plausible speed, which is
 * 1 Gbit/s at home and 10 Gbit/s elsewhere. Only `init` guesses more than that.
 */
export function findCableRateThreshold(network: Network): AssumptionThreshold | null {
	const lowestBps = isForHome(network) ? 1e9 : 10e9;
	const guessedFaster = network.cables.filter(
		({id, impairment}) =>
			(impairment.aToB.rateBps ?? 0) > lowestBps && network.guesses['cable-rate'].includes(id),
	);
	if (guessedFaster.length === 0) {
		return null;
	}
	const withRate = (bps: number): Network =>
		withChangedCables(network, guessedFaster, way => ({
			...way,
			rateBps: Math.min(way.rateBps ?? bps, bps),
		}));
	const lost = findLostClaims(network, withRate(lowestBps), [
		...requirementsFor(network, 'rtt').map(loadedRoundTripClaim),
		...requirementsFor(network, 'rtt').filter(isRttGate).map(withLargestQueuesClaim),
		checkPassesClaim(jobsFinishInTime, 'Backups and replications finish in time'),
	]);
	const [claim] = lost;
	if (claim === undefined) {
		return null;
	}
	const guessedBps = maxOf(guessedFaster.map(({impairment}) => impairment.aToB.rateBps ?? 0));
	const changesAt =
		RATES_BPS.find(bps => bps > lowestBps && lost.every(({holds}) => holds(withRate(bps)))) ??
		guessedBps;
	return {
		check: claim.check,
		isDemanded: claim.isDemanded,
		changesAt,
		text: `${claim.words} only if the network has at least ${formatRateBps(changesAt)}.`,
		question: 'Write the real `rate` of the cables, and confirm it under `unconfirmed`.',
	};
}

/** The claims that hold in `network` but not in `worse`. If any of them is required, only the required ones are returned. */
export function findLostClaims(
	network: Network,
	worse: Network,
	claims: readonly Claim[],
): readonly Claim[] {
	const lost = claims.filter(({holds}) => holds(network) && !holds(worse));
	return lost.some(({isDemanded}) => isDemanded) ? lost.filter(({isDemanded}) => isDemanded) : lost;
}

function withChangedCables(
	network: Network,
	cables: readonly Cable[],
	change: (way: Impairment) => Impairment,
): Network {
	const changedCable = ({impairment: {aToB, bToA}, ...cable}: Cable): Cable => ({
		...cable,
		impairment: {aToB: change(aToB), bToA: change(bToA)},
	});
	return {
		...network,
		cables: network.cables.map(cable => (cables.includes(cable) ? changedCable(cable) : cable)),
	};
}

export const loadedRoundTripClaim = (limit: Requirement): Claim => ({
	check: 'ring-under-load',
	isDemanded: isRttGate(limit),
	words: `${roundTripsStay(limit)} under load`,
	holds: network => !missesUnderLoad(roundTripInUse(network), limit),
});

/** A queue's wait is its size over the cable's speed, so a mandatory limit has to hold with both guesses at their worst. */
const withLargestQueuesClaim = (limit: Requirement): Claim => ({
	...loadedRoundTripClaim(limit),
	holds: network => !missesUnderLoad(worstWithSizes(network)(extremeSizes(network).largest), limit),
});

/** The claim that a check does not fail on the design alone, without any run. A failure that is only a note does not count. */
export const checkPassesClaim = ({id, judge}: Check, words: string): Claim => ({
	check: id,
	isDemanded: false,
	words,
	holds(network) {
		const {status, isNote} = judge({network, runs: []});
		return status !== 'fail' || isNote === true;
	},
});
