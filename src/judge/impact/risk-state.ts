/**
 * Decides whether the harm of a failure blocks, is accepted, is left for the owner to decide, or is only a note. The owner accepts a risk
 * by its name or by its class, and a purpose that they stated allows some. Harm that only Ringproof's defaults allow is left to decide,
 * and so is lost quorum outside a home.
 */
import {PURPOSES} from '../../model/design/presets/purposes.ts';
import type {Network, SurvivalDemands} from '../../model/network/network.types.ts';
import {guestNamed, restartedGuests} from '../../model/network/queries/moved-guests.ts';
import {findFailure} from '../../outcome/catalogue/failures.ts';
import {isOfKind, coveringFailureId} from '../../model/network/failure-ids.ts';
import {mayFollowRouter} from './demands.ts';
import {isLenientHome, stopsRouterGuest} from '../../outcome/catalogue/home.ts';
import {about, idsOf} from '../../outcome/disruptions.ts';
import {isSinglePoint} from '../../outcome/rows.ts';
import {isOfOwnUsers, needsRepair, stopsMoreThanGuests} from '../../outcome/severity.ts';
import {losesQuorum} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {findById} from '../../core/named-items.ts';

export type RiskState =
	| {readonly state: 'blocks' | 'note'}
	/** `isGuess`: the purpose allows it, but nobody stated that purpose. */
	| {readonly state: 'to-decide'; readonly isGuess: boolean}
	| {
			readonly state: 'accepted';
			readonly by: 'design' | 'purpose';
			readonly because: string | null;
	  };

const TO_DECIDE = {state: 'to-decide', isGuess: false} as const;

/** Returns `null` if there is no risk, because everything recovers by itself and in time. */
export function judgeRiskState(network: Network, row: Row): RiskState | null {
	const {survival} = network.requirements;
	if (row.status === 'violated' || row.status === 'unclear') {
		return {state: 'blocks'};
	}
	const risksQuorum = needsAcceptanceByName(survival, row);
	const lasting = row.outcome.disruptions.filter(needsRepair);
	if (!risksQuorum && row.status === 'survived' && lasting.every(isOfOwnUsers)) {
		return lasting.length === 0 ? null : {state: 'note'};
	}
	const entry = coveringFailureId(row.id);
	if (Object.hasOwn(survival.accepted, entry)) {
		return {state: 'accepted', by: 'design', because: survival.accepted[entry] ?? null};
	}
	if (isOnlySite(network, row)) {
		return {state: 'note'};
	}
	return risksQuorum ? TO_DECIDE : judgeByRequirements(network, row);
}

/** Outside a home, a failure that costs quorum must be listed under `requirements.accept`. A cold start is exempt, as it has no name to list. */
const needsAcceptanceByName = ({purpose}: SurvivalDemands, row: Row): boolean =>
	!purpose.startsWith('home') && row.class !== 'cold-start' && losesQuorum(row);

function judgeByRequirements(network: Network, row: Row): RiskState {
	const riskState = judgeByDemand(network, row);
	return riskState.state === 'to-decide' && isAllowedWithSwitch(network, row)
		? {state: 'accepted', by: 'purpose', because: null}
		: riskState;
}

/** Whether a home loses its router or a cable of its switch, or has no other harm than that its router stops with a node. */
function isAllowedWithSwitch(network: Network, row: Row): boolean {
	if (!isLenientHome(network.requirements.survival)) {
		return false;
	}
	if (findFailure(network, row.id)?.networkPart !== undefined) {
		return true;
	}
	const {disruptions} = row.outcome;
	const others = disruptions.filter(entry => !mayFollowRouter(entry));
	const hasNoHaGuests = row.demand === 'restart' && restartedGuests(network).length === 0;
	return (
		others.length < disruptions.length &&
		stopsRouterGuest(network, disruptions) &&
		!hasNoHaGuests &&
		!others.some(entry => stopsMoreThanGuests(entry) || entry.mark !== undefined)
	);
}

function judgeByDemand(network: Network, row: Row): RiskState {
	if (row.demand === 'restart') {
		// Where some guests are HA-managed, leaving the others out was a choice.
		const isChosen = restartedGuests(network).length > 0 && !isSinglePoint(row);
		return isChosen ? {state: 'note'} : TO_DECIDE;
	}
	// No purpose expects that a guest which HA has restarted stays out of reach.
	const leavesSubnet = row.outcome.disruptions.some(({cause}) => cause.kind === 'other-subnet');
	if (row.demand !== 'accept' && (leavesSubnet || cutsOffSeveralNodes(network, row))) {
		return TO_DECIDE;
	}
	return judgeByClass(network.requirements.survival, row);
}

/** Whether this is the accepted loss of the site that holds every node. It has a row only because some other server, such as an arbiter, is elsewhere. */
export function isOnlySite({cluster, devices}: Network, {id, status}: Row): boolean {
	const siteOf = (name: string) => findById(devices, name)?.site;
	return (
		status === 'accepted' &&
		isOfKind(id, 'site') &&
		cluster?.members.every(({device}) => id === `site:${siteOf(device) ?? ''}`) === true
	);
}

function judgeByClass(survival: SurvivalDemands, row: Row): RiskState {
	if (
		survival.written?.includes(row.class) === true &&
		survival.survive[row.class] === row.demand
	) {
		return {state: 'accepted', by: 'design', because: null};
	}
	if (!purposeAllows(survival, row)) {
		return TO_DECIDE;
	}
	// There are `candidates` only if the purpose was guessed.
	return survival.candidates === undefined
		? {state: 'accepted', by: 'purpose', because: null}
		: {state: 'to-decide', isGuess: true};
}

/** No purpose covers the loss of an array, and the purposes for a company do not cover the loss of a site or a provider. */
function purposeAllows({purpose}: SurvivalDemands, {class: kind, demand}: Row): boolean {
	const isPlace = kind === 'site' || kind === 'provider';
	const isNotCovered = kind === 'array' || (isPlace && purpose.startsWith('company'));
	return purpose === 'none' || (!isNotCovered && PURPOSES[purpose].survive[kind] === demand);
}

/** Whether users lose the running guests of more than one node. A single unreachable node is like a dead one, which every purpose covers. */
function cutsOffSeveralNodes(network: Network, {outcome}: Row): boolean {
	const unreached = idsOf(about(outcome.disruptions, 'users').filter(stopsMoreThanGuests));
	return new Set(unreached.map(name => guestNamed(network, name)?.server)).size > 1;
}
