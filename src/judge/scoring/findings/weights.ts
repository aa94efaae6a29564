/**
 * What a flaw takes from the score. A weight of 1 is one server or switch whose failure stops every guest until somebody acts. Weights only add up,
 * so that harm is never offset by something that passes. An open question weighs as much as the flaw that it may hide.
 */
import type {Network} from '../../../model/network/network.types.ts';
import {failureKind} from '../../../model/network/failure-ids.ts';
import {awaitsRun} from './read.ts';
import type {CheckResult} from '../result.types.ts';
import {HA_RESTART_MS} from '../../../outcome/forecast/guests.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {
	countLostGuests,
	longestPassingMs,
	losesService,
	takesGuests,
} from '../../../outcome/rows.ts';
import {damagesData, needsRepair} from '../../../outcome/severity.ts';
import {about} from '../../../outcome/disruptions.ts';
import {isFrozen} from '../../../outcome/quorum.ts';
import {CATEGORIES, causeOf} from './causes.ts';
import {type Flaw, checkOf, flawOfCheck} from './flaw.ts';
import {sum} from 'es-toolkit/math';

/** How much less often than a device these fail. The factors are a judgement, not failure rates. */
const KIND_FACTORS: Readonly<Record<string, number>> = {
	site: 0.5,
	cable: 0.25,
	uplink: 0.25,
	tunnel: 0.25,
	daemon: 0.1,
	'cold-start': 0.1,
	together: 0.1,
};

/** The weight of lost quorum, with which no guest can start. It adds to that of the guests that stop. */
const LOST_QUORUM_SHARE = 0.3;
/** The weight of a cable failure that resets a healthy node, whose guests are back in minutes. */
const NEEDLESS_RESET_SHARE = 0.5;
/** The weight of damaged data, which is worse than any outage. */
const CORRUPTS_SHARE = 3;
export const weightOfRow = (network: Network, row: Row): number =>
	(KIND_FACTORS[failureKind(row)] ?? 1) * lastingShare(network, row);

/** Returns the share of the guests that a failure stops. Accepting a failure changes the verdict, but not its risk. */
function lastingShare(network: Network, row: Row): number {
	const total = network.workload.services.length;
	// Lost guests already count their storage.
	const isLost = losesService(row, 'addresses') || (total === 0 && losesService(row, 'storage'));
	const share = Math.max(
		damagesData(row) ? CORRUPTS_SHARE : 0,
		isLost ? 1 : 0,
		takesGuests(row) ? countLostGuests(row) / total : 0,
		isNeedlessReset(row) ? NEEDLESS_RESET_SHARE : 0,
	);
	return share + (isFrozen(row) ? LOST_QUORUM_SHARE : 0);
}

function isNeedlessReset(row: Row): boolean {
	const guests = about(row.outcome.disruptions, 'guests');
	return (
		failureKind(row) === 'cable' &&
		!guests.some(needsRepair) &&
		longestPassingMs(guests) >= HA_RESTART_MS
	);
}

/** The least weight of what blocks. */
const BLOCKING_WEIGHT = 2;

/** The weight of a flaw apart from its rows. */
export function weightOfFlaw(found: Flaw): number {
	if (found.cause === 'unanswered-checks') {
		return sum(found.checks.map(weightOfWaitingCheck));
	}
	const {weight = 0} = causeOf(found);
	if (found.state === 'blocks' && found.rows.length === 0) {
		return Math.max(weight, BLOCKING_WEIGHT);
	}
	return checkOf(found)?.isNote === true ? 0 : weight;
}

/** A check that only awaits its run says nothing about this design, so it weighs as much as a risk of its category. */
const weightOfWaitingCheck = (check: CheckResult): number =>
	awaitsRun(check) ? CATEGORIES[check.category].weight : weightOfFlaw(flawOfCheck(check));
