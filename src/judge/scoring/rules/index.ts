/** Every source of findings, in the order in which it is asked. Findings of one state keep that order. */
import {CHECKS} from '../../checks/index.ts';
import type {Check} from '../../checks/check.types.ts';
import type {Rule} from './rule.types.ts';
import {assumesNoBestCase, belowTwoMs} from './two-ms.ts';
import {checksAnswered, ruleOfCheck, somethingShown} from './checks.ts';
import {diskPathsReturn} from './disk-paths.ts';
import {edgePortsForward, guestsBootInTime, hostNamesFixed} from './slow-times.ts';
import {expectationsHold, faultsTookPlace} from './scenarios.ts';
import {failureTable} from './failure-table.ts';
import {fencedWithoutPower, guestsDescribed, linkDescribed, pauseTimed} from './gaps.ts';
import {labCameUp} from './not-up.ts';
import {limitsJudged} from './unjudged-limits.ts';
import {namesExist} from './stray-names.ts';
import {needsNoMulticast} from './needs-multicast.ts';
import {pausesWithinTimeout} from './disk-timeout.ts';
import {pingsCount, placesKnown} from './doubtful-delays.ts';
import {pingsLongEnough} from './short-pings.ts';
import {silentFailuresSurvived} from './silent-outage.ts';

export const listRules = (checks: readonly Check[] = CHECKS): readonly Rule[] => [
	expectationsHold,
	...checks.map(ruleOfCheck),
	failureTable,
	checksAnswered,
	labCameUp,
	faultsTookPlace,
	namesExist,
	limitsJudged,
	linkDescribed,
	diskPathsReturn,
	pingsCount,
	placesKnown,
	guestsBootInTime,
	edgePortsForward,
	hostNamesFixed,
	pausesWithinTimeout,
	needsNoMulticast,
	somethingShown,
	guestsDescribed,
	pauseTimed,
	fencedWithoutPower,
	assumesNoBestCase,
	belowTwoMs,
	pingsLongEnough,
	silentFailuresSurvived,
];
