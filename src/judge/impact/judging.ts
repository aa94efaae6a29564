/** Building the impact table, and the rules about votes and guests that checks, repairs and plans share with it. */
export {answerers, isGateway} from './addresses.ts';
export {rowOfElement, rowsOfCombinations} from './beyond.ts';
export {rootLosses} from './causes.ts';
export {coldStartLoss, coldStarts} from './cold-start.ts';
export {FAILURES_JUDGED_MAX, failuresDemanded, violatingPairs} from './combinations.ts';
export {type Forecast, forecastLosses, forecastOf} from './cost.ts';
export {cutOffVoters} from './cut-off-voters.ts';
export {allowsManualTakeover, beyondDemand, demandOn, leftToPeople} from './demands.ts';
export {costOf} from './evidence.ts';
export {findingsOf, type RowFinding} from './findings.ts';
export {type GuestOutage, guestOutagesOf} from './guest-outages.ts';
export {type After, fatesAfter, HA_RESTART_MS} from './guests.ts';
export {limitUsed} from './margin.ts';
export {packetSizes} from './mtu.ts';
export {whoHeld} from './observed/cost.ts';
export {cameToRest, observationsOf, type ObservedFault} from './observed/fault.ts';
export {rowOf} from './row.ts';
export {subjectsOf} from './shares.ts';
export {withSilentCosts} from './silent/costs.ts';
export {singleFailures, wholeClusterDomains} from './single-failures.ts';
export {isOnlySite, type RiskState, standingOf} from './standing.ts';
export {hasNothingToJudge} from './subjects.ts';
export {otherHarmOf, worstOutageOf} from './summary.ts';
export {acceptedRuns, consequencesOf, costsOf, lossesOf} from './table.ts';
export {takeoverVotes, type TakeoverVotes} from './takeover-votes.ts';
export {unfencedFailures} from './unfenced.ts';
export {addressLeftBehind, unreachedLoss, usedGuests} from './users.ts';
export {
	isQuorateAfterBoot,
	isQuorateAlone,
	oneNodeCanKeepQuorum,
	partitionsOf,
	sharesAnything,
} from './votes.ts';
