import type {Network} from '../../../model/network/network.types.ts';
import {hasRttGate, withoutRttGate} from '../../../model/network/rtt-gate.ts';
import {loadsOf} from '../../../model/workload/traffic/loads.ts';
import {unlimitedOnEveryLink} from '../../../model/workload/traffic/unlimited.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {NO_CLUSTER, notApplicable} from '../_outcome.ts';
import {loadMatters, resetsNodes, unlessSkewed, loadCause} from './_loaded.ts';
import {loadCaveats} from './_load-caveats.ts';
import {asNote} from '../_breach.ts';
import {switches, switchesOf} from '../_switches.ts';
import {keptFull, type LoadFigures, loadFiguresOf, valuesOf} from './_load-figures.ts';
import {outcomeOf, RESET_TEXT, type NamedTrips} from './_load-outcome.ts';

const TEXT = {
	noTraffic: 'The design has no guests or storage whose traffic crosses a cable.',
	onlyBursts: 'Such bursts reset no node.',
	withoutHa: 'Without HA, that resets no node.',
};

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
	caveats: loadCaveats,
	judge(input) {
		const {network} = input;
		if (network.cluster === null) {
			return NO_CLUSTER;
		}
		if (loadsOf(network).length === 0) {
			return notApplicable(TEXT.noTraffic);
		}
		const found = loadFiguresOf(input);
		const {told, ...plain} = outcomeOf(input, found);
		const outcome = withResetWarning(network, inProportion(network, found, plain), told);
		return {
			...outcome,
			values: {
				...outcome.values,
				...valuesOf({...found, observed: unlessSkewed(network, found.observed)}),
			},
		};
	},
};

/**
 * Nodes are reset by a link that stays full. So a delay is only a note without HA, or if limited traffic causes it in
 * bursts. A mandatory limit is held against every delay.
 */
function inProportion(network: Network, {trip}: LoadFigures, outcome: CheckOutcome): CheckOutcome {
	if (outcome.status !== 'fail' || hasRttGate(network)) {
		return outcome;
	}
	const noted = (why: string) => asNote({...outcome, reason: `${outcome.reason} ${why}`});
	if (trip === null) {
		return asNote(outcome);
	}
	if (!loadMatters(network)) {
		return noted(TEXT.withoutHa);
	}
	return keptFull(network, trip) === null ? noted(TEXT.onlyBursts) : outcome;
}

/** A mandatory limit is missed by bursts and what-ifs too, which reset no node. What does reset nodes is the same with and without it. */
function withResetWarning(
	network: Network,
	outcome: CheckOutcome,
	told?: NamedTrips,
): CheckOutcome {
	const needsWarning = outcome.status === 'fail' && switchesOf(outcome).resetsNodes !== true;
	if (!needsWarning || !hasRttGate(network) || !resetsNodes(network)) {
		return outcome;
	}
	const plain = withoutRttGate(network);
	const usual = ringUnderLoad.judge({network: plain, runs: []});
	const {resetsNodes: resets, isShortJob} = switchesOf(usual);
	if (resets === true && outcome.gate === true) {
		const isSameLoad = [told?.trip, told?.unlimited].some(
			trip => trip !== undefined && loadCause(trip) === usual.values['cause'],
		);
		return {
			...outcome,
			reason: isSameLoad
				? outcome.reason + RESET_TEXT.watchdog
				: `${outcome.reason} ${usual.reason}`,
			values: {...outcome.values, ...switches({resetsNodes: true, missesRttGate: true})},
		};
	}
	return {
		...outcome,
		reason: outcome.reason + unlimitedWarning(plain, told),
		values: {...outcome.values, ...(isShortJob === true && switches({isShortJob}))},
	};
}

function unlimitedWarning(network: Network, told: NamedTrips | undefined): string {
	const unlimited = told?.unlimited === undefined ? unlimitedOnEveryLink(network) : null;
	return unlimited === null ? '' : ` ${RESET_TEXT.unlimited(unlimited)}`;
}
