/**
 * A ping that is too short to show spikes gives the engines their delays, but it proves no limit. So a finding that the design would have without
 * such pings stays as an open question. For example, ten fast replies do not clear a line whose estimate misses the limit.
 */
import type {Network} from '../../../model/network/network.types.ts';
import {ifTooSlow} from '../../checks/latency/_speed-advice.ts';
import type {Latency} from '../latency.schema.ts';
import {latencyOf} from '../latency.ts';
import type {CheckResult} from '../result.types.ts';
import {compareFindingSeverity, type FindingDraft, QUESTION_DEFAULTS} from './draft.ts';
import {delayDrafts} from './of-delays.ts';
import {withTwoMs} from './of-two-ms.ts';
import {findingOfCheck} from './of-one-check.ts';
import {isOpenFinding, UNTESTED} from './read.ts';
import {FINDING_STATES} from './schema.ts';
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
	const withPings = delayFindings(network, forecastDelays);
	const [hiddenByPing] = delayFindings(unpinged, forecastDelays)
		.filter(
			finding => !withPings.some(other => other.id === finding.id && isAsSevere(other, finding)),
		)
		.sort(compareFindingSeverity);
	if (
		hiddenByPing === undefined ||
		drafts.some(existing => existing.id !== UNTESTED && isAsSevere(existing, hiddenByPing))
	) {
		return drafts;
	}
	const question = drafts.find(({id, unanswered}) => id === 'ring-latency' && unanswered === true);
	const {request: _, ...draft} = question ?? questionAbout(hiddenByPing);
	const asked =
		hiddenByPing.state === 'blocks'
			? askWithWayOut(latency.settling, ifTooSlow(network))
			: {remedy: latency.settling};
	const raised = {...draft, state: hiddenByPing.state, ...asked};
	return [...drafts.filter(other => other !== question), raised];
}

const questionAbout = ({state, text}: FindingDraft): FindingDraft => ({
	...QUESTION_DEFAULTS,
	id: 'short-ping',
	state,
	title: 'A ping is too short',
	text: `A ping has too few replies to overrule the estimate. ${text}`,
});

const isAsSevere = (draft: FindingDraft, other: FindingDraft): boolean =>
	FINDING_STATES.indexOf(draft.state) <= FINDING_STATES.indexOf(other.state);

/** What blocks or is to decide because of the network's delays. */
function delayFindings(network: Network, forecastDelays: ForecastDelays): readonly FindingDraft[] {
	const checks = forecastDelays(network);
	const ofChecks = checks
		.filter(({status}) => status === 'fail' || status === 'unknown')
		.map(check => ({...findingOfCheck(check), riskPoints: 0}));
	const {accepted} = network.requirements.survival;
	const all = [...withAcceptedChecks(ofChecks, checks, accepted), ...delayDrafts(network)];
	return withTwoMs(all, network, latencyOf(network, checks)).filter(isOpenFinding);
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
