import type {Network} from '../../../model/network/network.types.ts';
import {interchangeableDomains} from '../../../model/network/queries/distinct-failures.ts';
import {hasRttGate, withoutRttGate} from '../../../model/network/rtt-gate.ts';
import {judgedLoadsOf, listTrafficLoads} from '../../../model/workload/traffic/loads.ts';
import {
	healthyRoundTrips,
	linksInUse,
	type LoadedRoundTrip,
	worstRoundTrip,
} from '../../../model/workload/traffic/round-trips.ts';
import {unlimitedOnEveryLink} from '../../../model/workload/traffic/unlimited.ts';
import {asNote} from '../_vendor-rules.ts';
import {RESET_CELLS} from '../_caveats.ts';
import {forCluster, notApplicable, staysFull} from '../_outcome.ts';
import {requirementsFor} from '../_requirements.ts';
import type {Caveat, Check, CheckOutcome, Cost} from '../check.types.ts';
import {findSustainedTrip, type LoadFigures, loadFiguresOf, toLoadValues} from './_load-figures.ts';
import {type NamedTrips, judgeLoadFigures, RESET_TEXT} from './_load-outcome.ts';
import {
	describeLoadCause,
	loadMatters,
	missesUnderLoad,
	resetsNodes,
	unlessHostWasBusy,
} from './_loaded.ts';
import {allNodesMeet, distancesAreKnown, linkIsFast} from '../_premises.ts';
import {failsFor} from '../_costs.ts';
import {FORMS} from '../../../outcome/words/forms.ts';
import {readCheckFigures} from '../_figures.ts';

export const ringUnderLoad: Check = {
	id: 'ring-under-load',
	titles: {
		pass: 'Round trips stay within the limit under load',
		fail: 'Bulk traffic delays corosync beyond the limit',
	},
	category: 'latency',
	source:
		'pve-docs, pvecm, Migration Network: other traffic on corosync’s network disrupts it. A full queue adds its size over the cable’s rate.',
	gate: false,
	premises: [allNodesMeet, distancesAreKnown, linkIsFast],
	figures: {rttMsMax: 'time', fallbackRttMsMax: 'time'},
	costs: listCosts,
	caveats: listLoadCaveats,
	judge: forCluster(input => {
		const {network} = input;
		if (listTrafficLoads(network).length === 0) {
			return notApplicable('The design has no guests or storage whose traffic crosses a cable.');
		}
		const found = loadFiguresOf(input);
		const {reported, ...judged} = judgeLoadFigures(input, found);
		const outcome = withResetWarning(
			network,
			downgradeIfHarmless(network, found, judged),
			reported,
		);
		return {
			...outcome,
			values: {
				...outcome.values,
				...toLoadValues({...found, observed: unlessHostWasBusy(network, found.observed)}),
			},
		};
	}),
};

/**
 * Only a link that stays full resets nodes. So a miss is downgraded to a note if there is no HA, or if rate-limited traffic causes it only in
 * bursts. It is never downgraded if the owner has made the limit mandatory.
 */
function downgradeIfHarmless(
	network: Network,
	{trip}: LoadFigures,
	outcome: CheckOutcome,
): CheckOutcome {
	if (outcome.status !== 'fail' || hasRttGate(network)) {
		return outcome;
	}
	const noted = (why: string) => asNote({...outcome, reason: `${outcome.reason} ${why}`});
	if (trip === null) {
		return asNote(outcome);
	}
	if (!loadMatters(network)) {
		return noted('Without HA, that resets no node.');
	}
	return findSustainedTrip(network, trip) === null ? noted('Such bursts reset no node.') : outcome;
}

/**
 * A mandatory limit can also be missed by loads that reset no node, such as bursts. So the design is judged again without that limit, and any
 * warning of resets is added from there. `reported` holds the loads that the reason already names.
 */
function withResetWarning(
	network: Network,
	outcome: CheckOutcome,
	reported?: NamedTrips,
): CheckOutcome {
	const needsWarning = outcome.status === 'fail' && outcome.flaw !== 'link-stays-full';
	if (!needsWarning || !hasRttGate(network) || !resetsNodes(network)) {
		return outcome;
	}
	const ungated = withoutRttGate(network);
	const ungatedOutcome = ringUnderLoad.judge({network: ungated, runs: []});
	const {flaw} = ungatedOutcome;
	if (flaw === 'link-stays-full' && outcome.gate === true) {
		const isSameLoad = [reported?.trip, reported?.unlimited].some(
			trip => trip !== undefined && describeLoadCause(trip) === ungatedOutcome.values['cause'],
		);
		return {
			...outcome,
			flaw: 'link-stays-full-beyond-limit',
			reason: isSameLoad
				? outcome.reason + RESET_TEXT.watchdog
				: `${outcome.reason} ${ungatedOutcome.reason}`,
		};
	}
	return {
		...outcome,
		...(flaw === 'short-job' && {flaw}),
		reason: outcome.reason + unlimitedWarning(ungated, reported),
	};
}

function unlimitedWarning(network: Network, reported: NamedTrips | undefined): string {
	const unlimited = reported?.unlimited === undefined ? unlimitedOnEveryLink(network) : null;
	return unlimited === null ? '' : ` ${RESET_TEXT.unlimited(unlimited)}`;
}

const LOAD_WARNING = FORMS.cellWarning('load');

/** Warns of the failures that bring bulk traffic onto a corosync link which is fast enough until then. */
function listLoadCaveats(
	network: Network,
	outcome: Pick<CheckOutcome, 'status' | 'flaw' | 'isNote' | 'values'>,
): readonly Caveat[] {
	const isAfterFailure = readCheckFigures(outcome).failure !== undefined;
	if (outcome.status !== 'fail' || !isAfterFailure || outcome.isNote === true) {
		return [];
	}
	const rings = linksInUse(network);
	const limits = requirementsFor(network, 'rtt').filter(limit =>
		rings.every(ring => !missesUnderLoad(healthyRoundTrips(network).get(ring) ?? null, limit)),
	);
	const isTooSlow = (trip: LoadedRoundTrip | null) =>
		limits.some(limit => missesUnderLoad(trip, limit));
	const loads = judgedLoadsOf(network);
	const failures = (limits.length === 0 ? [] : interchangeableDomains(network))
		.filter(([failure = null]) =>
			rings.some(ring => isTooSlow(worstRoundTrip(network, {ring, loads, failure}))),
		)
		.flatMap(group => group.map(({id}) => id));
	return [{failures, cells: {quorum: LOAD_WARNING, ...(staysFull(outcome) && RESET_CELLS)}}];
}

function listCosts(network: Network): readonly Cost[] {
	const limits = requirementsFor(network, 'rtt');
	return linksInUse(network).flatMap(ring =>
		judgedLoadsOf(network).flatMap(load => {
			const trip = worstRoundTrip(network, {ring, loads: [load], failure: null});
			return limits.some(limit => missesUnderLoad(trip, limit))
				? failsFor([`${load.kind} traffic`])
				: [];
		}),
	);
}
