/**
 * A ping that is too short to show spikes gives the engines their delays, but it proves no limit. So a finding that the design would have without
 * such pings stays as an open question. For example, ten fast replies do not clear a line whose estimate misses the limit.
 */
import {CHECKS} from '../../checks/index.ts';
import {FINDING_STATES, type Finding} from '../findings/schema.ts';
import type {Facts, Rule} from './rule.types.ts';
import {type Flaw, isFatalFlaw, question} from '../findings/flaw.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {answerChecks} from '../check-result.ts';
import {askWithWayOut} from '../../checks/_request.ts';
import {belowTwoMs} from './two-ms.ts';
import {checksAnswered, ruleOfCheck} from './checks.ts';
import {ifTooSlow} from '../../checks/latency/_speed-advice.ts';
import {isOpenFinding} from '../findings/read.ts';
import {latencyOf} from '../latency.ts';
import {listFindings} from '../findings/list.ts';
import {pingsCount, placesKnown} from './doubtful-delays.ts';

export const pingsLongEnough: Rule = {
	id: 'short-ping',
	titles: {pass: 'No verdict rests on a ping with too few replies'},
	category: 'latency',
	source: 'A p99 needs enough replies to show spikes.',
	gate: false,
	find: findHiddenByPing,
};

function findHiddenByPing(facts: Facts, earlier: readonly Flaw[]): readonly Flaw[] {
	const {network, latency} = facts;
	const unpinged = withoutShortPings(network);
	if (unpinged === null || latency === undefined || earlier.some(isFatalFlaw)) {
		return [];
	}
	const withPings = forecastDelays(facts, network);
	const isAsSevere = (found: Finding, other: Finding): boolean =>
		FINDING_STATES.indexOf(found.state) <= FINDING_STATES.indexOf(other.state);
	const hidden = forecastDelays(facts, unpinged)
		.filter(isOpenFinding)
		.find(
			finding => !withPings.some(other => other.id === finding.id && isAsSevere(other, finding)),
		);
	return hidden === undefined
		? []
		: [
				question({
					id: 'short-ping',
					cause: 'short-ping',
					state: hidden.state,
					title: 'A ping is too short',
					reason: `A ping has too few replies to overrule the estimate. ${hidden.text}`,
					...(hidden.state === 'blocks'
						? askWithWayOut(latency.settling, ifTooSlow(network))
						: {remedy: latency.settling}),
				}),
			];
}

/** Lists the findings that rest on a network's delays, without any run. */
function forecastDelays(facts: Facts, network: Network): readonly Finding[] {
	const input = {network, runs: []};
	const ofDelays = CHECKS.filter(
		({id, category}) => category === 'latency' || id === 'storage-latency',
	);
	const checks = answerChecks(input, ofDelays);
	const rules = [...ofDelays.map(ruleOfCheck), checksAnswered, pingsCount, placesKnown, belowTwoMs];
	return listFindings({...facts, ...input, checks, latency: latencyOf(network, checks)}, rules).map(
		({finding}) => finding,
	);
}

/** Returns `null` if the design has no short ping. */
function withoutShortPings(network: Network): Network | null {
	const {withoutShortPings: proven, ...delays} = network.delays;
	return proven === undefined
		? null
		: {
				...network,
				cables: network.cables.map(cable => {
					const {aToB, bToA} = cable.impairment;
					const provenDelays = proven.impairments[cable.id];
					return {
						...cable,
						impairment: {
							aToB: {...aToB, ...provenDelays?.aToB},
							bToA: {...bToA, ...provenDelays?.bToA},
						},
					};
				}),
				overlays: network.overlays.map(overlay => ({...overlay, ...proven.tunnels[overlay.id]})),
				delays: {...delays, pings: proven.pings},
			};
}
