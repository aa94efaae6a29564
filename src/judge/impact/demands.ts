/** Applies the requirements to the outcome of a failure: which of its disruptions does a demand allow? */
import {isSubset} from 'es-toolkit/array';
import {FAILOVER_IP_MOVES_MS} from '../../model/design/presets/providers.ts';
import type {Survival} from '../../model/design/presets/purposes.ts';
import type {Network, SurvivalDemands} from '../../model/network/network.types.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {demandOn} from '../../outcome/catalogue/demand.ts';
import type {Failure} from '../../outcome/catalogue/failure.types.ts';
import {isLenientHome, stopsRouterGuest} from '../../outcome/catalogue/home.ts';
import {
	durationMs,
	disruptionsOf,
	isRestart,
	spanOf,
	idsOf,
	about,
} from '../../outcome/disruptions.ts';
import {type Forecast, forecastTable} from '../../outcome/forecast/forecast.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {isForbidden} from '../../outcome/rows.ts';
import {consequenceOf, staysDown} from '../../outcome/severity.ts';
import {type Exemption, listExemptions} from './exemptions.ts';
import {guestMachines} from '../../model/workload/guest-machines.ts';
import {lastsTo} from '../../engines/interface/spans.ts';
import {timeMs} from '../../model/network/times.ts';

export type FailureOutcome = Pick<Forecast, 'failure' | 'outcome'>;

/**
 * Returns the disruptions, with a `mark` on those that exceed the demand. HA leaves a guest alone if its node runs but cannot reach its
 * disk or its users. If a cable of that node has failed, that is a risk to decide on and no violation, and the guest is marked to be moved by hand.
 */
export function markDisruptions(
	network: Network,
	failed: FailureOutcome,
	{demand, demands = network.requirements.survival}: Demanded,
): readonly Disruption[] {
	const {disruptions} = failed.outcome;
	const bootMs = awaitedBootMs(network, disruptions);
	const sparesRouter = isLenientHome(demands) && stopsRouterGuest(network, disruptions);
	return listExemptions(network, failed).map(([entry, exemption]) => {
		const isJudged = !sparesRouter || !mayFollowRouter(entry);
		if (isJudged && exceeds(entry, exemption, {demand, demands, bootMs})) {
			return {...entry, mark: 'not-allowed'};
		}
		const isStranded = demand === 'restart' && exemption.startsWith('by-hand');
		return isStranded ? {...entry, mark: 'to-move-by-hand'} : entry;
	});
}

type Demanded = {readonly demand: Survival; readonly demands?: SurvivalDemands};

/** `bootMs` says how much of a disruption is a guest's boot. */
export type Limited = Required<Demanded> & {readonly bootMs: (entry: Disruption) => number};

/** A restart includes the stated boot of its guest. So does whatever waits for a restarted guest that serves it, such as a router or a NAS. */
export function awaitedBootMs(network: Network, all: readonly Disruption[]): Limited['bootMs'] {
	const bootMs = timeMs(network, 'guest-boot');
	const servers = (bootMs === 0 ? [] : guestMachines(network))
		.flatMap(({name}) => disruptionsOf(all, 'guests', name))
		.filter(isRestart);
	return entry =>
		isRestart(entry) || servers.some(restart => lastsTo(spanOf(entry), spanOf(restart).toMs - 1))
			? bootMs
			: 0;
}

export const findViolations = (
	network: Network,
	failed: FailureOutcome,
	demanded: Demanded = {demand: demandOn(network.requirements.survival, failed.failure)},
): readonly Disruption[] => markDisruptions(network, failed, demanded).filter(isForbidden);

/** Whether users may lose a guest just because the guest that is their router has stopped. */
export const mayFollowRouter = ({state, cause}: Disruption): boolean =>
	state === 'unreachable' && cause.kind !== 'other-subnet';

function exceeds(entry: Disruption, exemption: Exemption, demanded: Limited): boolean {
	const {demand} = demanded;
	switch (consequenceOf(entry)) {
		case 'unnoticed':
			return false;
		case 'corrupts':
			return true;
		case 'frozen':
			return demand === 'restart' || (demand === 'run' && exemption === 'none');
		case 'interrupted':
			return demand !== 'accept' && (exemption === 'none' || lastsTooLong(entry, demanded));
		case 'down':
			return exemption === 'none'
				? demand !== 'accept'
				: demand === 'restart' && exemption === 'by-hand-for-shared-part';
	}
}

/** Where the guests of a lost node may stay down, they may also take long to restart, unless the owner has set a limit. */
export function lastsTooLong(entry: Disruption, {demand, demands, bootMs}: Limited): boolean {
	const mayStayDown =
		['node-lost', 'address-moves'].includes(entry.cause.kind) &&
		demand !== 'restart' &&
		demands.ownBackWithinMs === undefined;
	return !mayStayDown && durationMs(entry) > allowedInterruptionMs(entry, demands, bootMs);
}

/**
 * Returns how long an interruption may last. That is the purpose's limit, or the owner's if it is longer: a shorter one has a check of its own.
 * That check does not see a rerouted address, so there the owner's limit always applies. Without one, the time that hosters need is added.
 * The purpose's limit ends when HA has started the guest, so a stated boot comes on top.
 */
export function allowedInterruptionMs(
	entry: Disruption,
	{backWithinMs, ownBackWithinMs}: SurvivalDemands,
	bootMs: Limited['bootMs'],
): number {
	const bootedWithinMs = backWithinMs + bootMs(entry);
	return entry.cause.kind === 'address-moves'
		? (ownBackWithinMs ?? bootedWithinMs + FAILOVER_IP_MOVES_MS)
		: Math.max(bootedWithinMs, ownBackWithinMs ?? 0);
}

/**
 * Returns the demand that a failure with this outcome is judged by. A home cluster accepts that a switch stops everything, so a
 * cable that does the same cannot block. Nor can a switch that does no more than the loss of its site may do. Neither holds where the
 * design sets its own level.
 */
export function demandFor(
	network: Network,
	failed: FailureOutcome,
	demands: SurvivalDemands,
): Survival {
	const {failure} = failed;
	const demand = demandOn(demands, failure);
	const isHomeCable =
		['cable', 'uplink', 'one-way'].includes(failure.kind) && isLenientHome(demands);
	if (
		!isHomeCable &&
		(failure.kind !== 'switch' || demands.written?.includes(failure.class) === true)
	) {
		return demand;
	}
	const violations = findViolations(network, failed, {demand, demands});
	const isTolerated = ({subject, ids}: Disruption): boolean =>
		isHomeCable ||
		(subject === 'guest' && isSubset(listLostWithSite(network, failure, demands), ids));
	return violations.length > 0 && violations.every(isTolerated) ? 'accept' : demand;
}

/** The guests that stay down if the site of a part is lost, provided that the cluster has to survive that loss, and does. */
function listLostWithSite(network: Network, {dead}: Failure, demands: SurvivalDemands) {
	const sites = [...dead].map(id => `site:${deviceOf(network, id).site ?? ''}`);
	const site = forecastTable(network)?.find(({failure}) => sites.includes(failure.id));
	const demand = site && demandOn(demands, site.failure);
	return site === undefined ||
		demand === undefined ||
		demand === 'accept' ||
		findViolations(network, site, {demand, demands}).length > 0
		? []
		: idsOf(about(site.outcome.disruptions, 'guests').filter(staysDown));
}

/** Under `two-sites`, guests are started by hand, and lowering the expected votes is part of that work. A level that the design sets applies as written. */
export const allowsManualTakeover = ({purpose, written = []}: SurvivalDemands): boolean =>
	purpose === 'two-sites' && !written.includes('site');

/** Whether the loss of a site is within the level `run` once somebody has lowered the expected votes at the other site. */
export const canTakeOverByHand = (network: Network, {failure, afterTakeover}: Forecast): boolean =>
	afterTakeover !== undefined &&
	findViolations(network, {failure, outcome: afterTakeover}, {demand: 'run'}).length === 0;
