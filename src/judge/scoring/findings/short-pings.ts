/**
 * A ping that is too short to show spikes gives the engines their delays, but it proves no limit. So whatever the design has against
 * it without such pings stays open with them.
 */
import type {Network} from '../../../model/network/network.types.ts';
import {ifTooSlow} from '../../checks/latency/_way-out.ts';
import type {Latency} from '../latency.schema.ts';
import {latencyOf} from '../latency.ts';
import type {CheckResult} from '../result.types.ts';
import {type FindingDraft, graverFirst, PLAIN} from './draft.ts';
import {delayDrafts} from './of-delays.ts';
import {withTwoMs} from './of-two-ms.ts';
import {findingOfCheck, isOpen, UNTESTED} from './read.ts';
import {STATES} from './schema.ts';
import {withAcceptedChecks} from './accepted-checks.ts';
import {askWithWayOut} from '../../checks/_request.ts';

/** Answers the checks that rest on delays, without any run. */
export type ForecastDelays = (network: Network) => readonly CheckResult[];

type Pinged = {
	readonly network: Network;
	readonly latency: Latency | undefined;
	readonly forecastDelays: ForecastDelays;
};

export function withShortPingsUnproven(
	drafts: readonly FindingDraft[],
	{network, latency, forecastDelays}: Pinged,
): readonly FindingDraft[] {
	const unpinged = withoutShortPings(network);
	if (unpinged === null || latency === undefined) {
		return drafts;
	}
	const still = delayFindings(network, forecastDelays);
	const [lifted] = delayFindings(unpinged, forecastDelays)
		.filter(one => !still.some(other => other.id === one.id && isAsGrave(other, one)))
		.sort(graverFirst);
	if (lifted === undefined || drafts.some(one => one.id !== UNTESTED && isAsGrave(one, lifted))) {
		return drafts;
	}
	const question = drafts.find(({id, unanswered}) => id === 'ring-latency' && unanswered === true);
	const {request: _, ...draft} = question ?? questionAbout(lifted);
	const asked =
		lifted.state === 'blocks'
			? askWithWayOut(latency.settling, ifTooSlow(network))
			: {remedy: latency.settling};
	const raised = {...draft, state: lifted.state, ...asked};
	return [...drafts.filter(other => other !== question), raised];
}

const questionAbout = ({state, text}: FindingDraft): FindingDraft => ({
	...PLAIN,
	id: 'short-ping',
	state,
	unanswered: true,
	title: 'A ping is too short',
	text: `A ping has too few replies to overrule the estimate. ${text}`,
});

const isAsGrave = (one: FindingDraft, other: FindingDraft): boolean =>
	STATES.indexOf(one.state) <= STATES.indexOf(other.state);

/** What blocks or is to decide because of the network's delays. */
function delayFindings(network: Network, forecastDelays: ForecastDelays): readonly FindingDraft[] {
	const checks = forecastDelays(network);
	const ofChecks = checks
		.filter(({status}) => status === 'fail' || status === 'unknown')
		.map(check => ({...findingOfCheck(check), riskPoints: 0}));
	const {accepted} = network.requirements.survival;
	const all = [...withAcceptedChecks(ofChecks, checks, accepted), ...delayDrafts(network)];
	return withTwoMs(all, network, latencyOf(network, checks)).filter(isOpen);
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
					const own = proven.impairments[cable.id];
					return {
						...cable,
						impairment: {aToB: {...aToB, ...own?.aToB}, bToA: {...bToA, ...own?.bToA}},
					};
				}),
				overlays: network.overlays.map(overlay => ({...overlay, ...proven.tunnels[overlay.id]})),
				delays: {...delays, pings: proven.pings},
			};
}
